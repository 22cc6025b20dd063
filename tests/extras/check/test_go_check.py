"""The whole check, with our own Raft in Go."""

import threading

import pytest

from raftviz.extras.check import all_cases, check
from raftviz.extras.check.dialect.learning import learn
from raftviz.extras.check.go_lab import built_lab
from raftviz.extras.check.judgement import is_failure
from raftviz.extras.check.program import Trouble
from raftviz.extras.check.report import CheckVerdict, Severity
from raftviz.extras.check.situations.catalog import all_situations, situation_named
from raftviz.extras.check.situations.outcome import Result
from raftviz.extras.check.situations.runner import run_situation
from tests.extras.check.go_labs import GO_RAFT, SWITCH, place_of, require_go

RULES_OF_BUGS = {
    "accept-old-leader": "refuse-old-leader",
    "always-truncate": "store-entries",
    "commit-old-terms": "own-term-only",
    "commit-with-minority": "commit",
    "count-old-votes": "ignore-stale",
    "heartbeat-clears-vote": "vote-once",
    "heartbeat-keeps-timer": "hear-leader",
    "heartbeat-unchecked": "entries-match",
    "keep-conflicts": "replace-entries",
    "lead-with-minority": "win",
    "leader-ignores-term": "step-down",
    "log-not-saved": "persist-first",
    "longer-log-wins": "up-to-date",
    "match-from-log": "count-copies",
    "never-back-off": "back-off",
    "previous-term-unchecked": "entries-match",
    "save-after-responding": "persist-first",
    "vote-for-any-log": "up-to-date",
    "vote-in-old-term": "refuse-old-candidate",
    "vote-not-saved": "persist-first",
    "vote-twice": "vote-once",
}


@pytest.fixture(scope="module")
def program():
    require_go()
    with built_lab(GO_RAFT, threading.Event()) as built:
        yield built


@pytest.fixture(scope="module")
def dialect_and_pace(program):
    dialect = learn(program)
    return dialect, check.pace_of(program, dialect)


@pytest.mark.long
def test_a_correct_lab_has_no_finding(monkeypatch):
    require_go()
    monkeypatch.setenv(SWITCH, "no-op")
    report = check.check(GO_RAFT)
    assert (report.verdict, report.findings, report.problems) == (CheckVerdict.CLEAN, (), ())
    assert report.is_lab_with_no_ops
    assert len(report.passed) > 0.9 * len(all_situations())


@pytest.mark.long
def test_a_lab_with_one_bug_has_one_finding(monkeypatch):
    require_go()
    monkeypatch.setenv(SWITCH, "commit-old-terms")
    report = check.check(GO_RAFT)
    assert report.verdict is CheckVerdict.FAULTS
    assert [(finding.rule, finding.severity) for finding in report.findings] == [
        ("own-term-only", Severity.SAFETY)
    ]


@pytest.mark.long
@pytest.mark.parametrize(
    ("bug", "name"),
    [
        ("back-up-slowly", "repair-long-conflict"),
        ("delete-conflicting-term", "entries-after-rejection"),
        ("lead-with-half", "win-with-half"),
        ("same-length-not-saved", "replaced-entry-survives"),
        ("wait-for-votes", "next-election-despite-silence"),
    ],
)
def test_a_rare_bug_fails_its_situation(program, dialect_and_pace, monkeypatch, bug, name):
    situation = situation_named(name)
    assert run_situation(situation, program, *dialect_and_pace).result is Result.PASSED
    monkeypatch.setenv(SWITCH, bug)
    assert run_situation(situation, program, *dialect_and_pace).result is Result.FAILED


@pytest.mark.long
@pytest.mark.parametrize(("bug", "rule"), RULES_OF_BUGS.items())
def test_a_bug_fails_a_situation_of_its_rule(program, dialect_and_pace, monkeypatch, bug, rule):
    monkeypatch.setenv(SWITCH, bug)
    assert any(
        sum(map(is_failure, check.run_until_sure(situation, program, *dialect_and_pace))) > 1
        for situation in all_situations()
        if situation.rule == rule and situation.severity is not Severity.NOTE
    )


@pytest.mark.long
def test_a_panic_before_the_situations_is_no_finding_and_names_its_line(program, monkeypatch):
    monkeypatch.setenv(SWITCH, "panic")
    report = check.check_program(program)
    assert report.findings == ()
    [problem] = report.problems
    assert (problem.trouble, place_of("panic") in problem.sentence) == (Trouble.CRASH, True)


@pytest.mark.long
def test_a_deadlock_is_a_finding_that_names_its_line(program, monkeypatch):
    monkeypatch.setenv(SWITCH, "deadlock")
    report = check.check_program(program)
    assert [place_of("deadlock") in finding.sentence for finding in report.findings] == [True]
    assert report.problems == ()


@pytest.mark.long
@pytest.mark.parametrize("switch", ["unfinished", "only-elections"])
def test_an_unfinished_lab_is_not_accused(program, monkeypatch, switch):
    monkeypatch.setenv(SWITCH, switch)
    report = check.check_program(program)
    assert report.findings == ()
    assert [problem.trouble for problem in report.problems] == [Trouble.UNFINISHED]


@pytest.mark.long
def test_a_lab_that_sleeps_until_its_deadline_starts_elections(program, monkeypatch):
    monkeypatch.setenv(SWITCH, "sleep-until-deadline")
    assert learn(program).election_timeouts_s


@pytest.mark.long
@pytest.mark.parametrize("habit", ["one-way-votes", "packed-entries"])
def test_a_lab_with_unusual_calls_is_understood(program, dialect_and_pace, monkeypatch, habit):
    monkeypatch.setenv(SWITCH, habit)
    dialect, (_, pace) = learn(program), dialect_and_pace
    for name in ("win-with-majority", "conflict", "send-command"):
        [outcome] = check.run_until_sure(situation_named(name), program, dialect, pace)
        assert outcome.result is Result.PASSED


@pytest.mark.long
def test_a_lab_with_encoded_commands_is_not_understood(program, monkeypatch):
    monkeypatch.setenv(SWITCH, "encoded-commands")
    report = check.check_program(program)
    assert (report.verdict, report.findings) == (CheckVerdict.NOT_UNDERSTOOD, ())
    assert [problem.trouble for problem in report.problems] == [Trouble.NOT_UNDERSTOOD]


@pytest.mark.long
def test_copies_show_a_fault_of_a_lab_that_is_not_understood(program, monkeypatch):
    monkeypatch.setenv(SWITCH, "apply-twice")
    monkeypatch.setattr(all_cases, "snapshot_cases", lambda _: [])  # This saves time.
    report = check.check_program(program, '[append_request.fields]\nLeaderId = "unknown"')
    assert [problem.trouble for problem in report.problems] == [Trouble.NOT_UNDERSTOOD]
    assert (report.verdict, report.findings[0].rule) == (CheckVerdict.FAULTS, "apply")
