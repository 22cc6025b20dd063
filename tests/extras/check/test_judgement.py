"""How the runs of the situations become a report."""

from itertools import chain, repeat

import attrs
import pytest

from raftviz.extras.check import check
from raftviz.extras.check.all_cases import case_of
from raftviz.extras.check.dialect.dialect import MessagePart
from raftviz.extras.check.dialect.learning import learn
from raftviz.extras.check.judgement import Judgement
from raftviz.extras.check.program import Ability, ProgramError, Trouble
from raftviz.extras.check.report import CheckVerdict, LabPart, PartState, Severity
from raftviz.extras.check.report_text import NO_OPS, report_json, report_text
from raftviz.extras.check.situations.catalog import all_situations, situation_named
from raftviz.extras.check.situations.outcome import Result, SituationOutcome, Trait
from raftviz.extras.check.situations.situation_network import Pace
from raftviz.extras.check.transcript import Transcript
from raftviz.raft.messages import RequestVoteRequest
from tests.extras.check.behaviors import MAELSTROM, program_with
from tests.extras.check.correct_programs import PLAIN, REAL_TIME

PASSED = SituationOutcome(Result.PASSED, Transcript(5, 3, 3, ()))
FAILED = attrs.evolve(PASSED, result=Result.FAILED, sentence="S3 made a mistake.")
NOT_REACHED = attrs.evolve(PASSED, result=Result.NOT_REACHED, sentence="The server slept.")
DEADLOCK = ProgramError(Trouble.HANG, "Two lines wait for each other.", is_diagnosed=True)


def troubled(trouble, **changes):
    error = ProgramError(trouble, "The program stopped.", ["last line"])
    return attrs.evolve(PASSED, result=Result.TROUBLE, error=error, **changes)


def report_with(runs, abilities=(), traits=(), others=PASSED):
    judgement = Judgement(frozenset(abilities), frozenset(traits))
    judgement.add_all(
        {case_of(situation): runs.get(situation.id, [others]) for situation in all_situations()}
    )
    return judgement.report("")


def omitted(report):
    return {id_ for omission in report.omissions for id_ in omission.situations}


def test_a_failure_that_repeats_is_a_finding():
    report = report_with({"gap": [FAILED, FAILED]})
    [finding] = report.findings
    assert (report.verdict, finding.rule) == (CheckVerdict.FAULTS, "entries-match")


@pytest.mark.parametrize("later", [PASSED, NOT_REACHED])
def test_a_failure_that_does_not_repeat_is_no_finding(later):
    report = report_with({"gap": [FAILED, later]})
    assert (report.verdict, report.findings, omitted(report)) == (CheckVerdict.CLEAN, (), {"gap"})


def test_notes_alone_are_clean():
    report = report_with({"vote-again": [FAILED, FAILED]})
    assert report.verdict is CheckVerdict.CLEAN
    assert [bool(finding.remark) for finding in report.findings] == [True]


def test_the_worst_finding_comes_first():
    report = report_with(dict.fromkeys(["vote-again", "new-entries", "gap"], (FAILED, FAILED)))
    assert [finding.severity for finding in report.findings] == [*Severity]


def test_a_rule_has_only_its_worst_fault():
    ids = ["vote-for-longer-log", "vote-for-shorter-log", "vote-for-older-log"]
    report = report_with(dict.fromkeys(ids, (FAILED, FAILED)))
    assert [finding.situation for finding in report.findings] == ["vote-for-shorter-log"]


def test_a_failure_that_a_finding_stands_for_is_named():
    ids = ["vote-for-shorter-log", "vote-for-older-log"]
    assert omitted(report_with(dict.fromkeys(ids, (FAILED, FAILED)))) == {"vote-for-older-log"}


def test_a_failure_that_stands_alone_is_not_hidden_by_another_rule():
    alone = attrs.evolve(FAILED, stands_alone=True)
    report = report_with({"vote-twice": [FAILED, FAILED], "vote-survives": [alone, alone]})
    assert len(report.findings) == 2


def test_panics_at_one_line_are_one_finding():
    def panic(index):
        error = ProgramError(Trouble.CRASH, f"It panics at raft.go:7: out of range [{index}].")
        return 2 * [attrs.evolve(PASSED, result=Result.TROUBLE, error=error)]

    assert len(report_with({"gap": panic(-1), "vote-twice": panic(-2)}).findings) == 1


def test_a_failure_with_a_failed_cause_is_omitted():
    report = report_with(dict.fromkeys(["vote-twice", "vote-survives"], (FAILED, FAILED)))
    assert [finding.situation for finding in report.findings] == ["vote-twice"]
    assert omitted(report) == {"vote-survives"}


@pytest.mark.parametrize(
    ("abilities", "traits", "severity"),
    [
        ((), (), Severity.NOTE),
        ((), Trait, Severity.SAFETY),
        ([Ability.APPLY], Trait, Severity.NOTE),
    ],
)
def test_the_severity_can_depend_on_the_program(abilities, traits, severity):
    report = report_with({"heartbeat-with-other-term": [FAILED, FAILED]}, abilities, traits)
    assert [finding.severity for finding in report.findings] == [severity]


def test_a_crash_in_several_situations_is_one_finding_with_the_last_lines():
    crashes = [troubled(Trouble.CRASH)] * 2
    [finding] = report_with(dict.fromkeys(["gap", "conflict"], crashes)).findings
    assert (finding.severity, finding.lines) == (Severity.LIVENESS, ("last line",))


@pytest.mark.parametrize(
    "runs", [[troubled(Trouble.CRASH, has_begun=False)] * 3, [troubled(Trouble.HANG)]]
)
def test_a_trouble_that_breaks_no_rule_prevents_a_clean_verdict(runs):
    report = report_with({"gap": runs})
    assert (report.verdict, report.findings, len(report.problems)) == (
        CheckVerdict.NOT_UNDERSTOOD,
        (),
        1,
    )


def test_a_diagnosed_hang_that_repeats_is_a_finding():
    hang = attrs.evolve(PASSED, result=Result.TROUBLE, error=DEADLOCK)
    [finding] = report_with({"gap": [hang, hang]}).findings
    assert (finding.severity, finding.is_stop) == (Severity.LIVENESS, True)


@pytest.mark.parametrize(
    ("second", "verdict"),
    [
        (DEADLOCK, CheckVerdict.FAULTS),
        (ProgramError(Trouble.HANG, "Silence."), CheckVerdict.NOT_UNDERSTOOD),
    ],
)
def test_a_diagnosed_hang_in_the_first_run_must_repeat(monkeypatch, second, verdict):
    errors = iter([DEADLOCK, second])

    def fail(*_):
        raise next(errors)

    monkeypatch.setattr(check, "learn", fail)
    assert check.check_program(PLAIN).verdict is verdict


def test_a_trouble_hides_no_fault():
    report = report_with({"gap": [troubled(Trouble.HANG)], "conflict": [FAILED, FAILED]})
    assert (report.verdict, len(report.problems)) == (CheckVerdict.FAULTS, 1)


def test_only_the_part_with_the_fault_is_faulty():
    assert [*report_with({"gap": [FAILED, FAILED]}).parts.values()] == [
        PartState.PASSED,
        PartState.FAULTY,
        PartState.PASSED,
        PartState.NOT_CHECKED,
    ]


def test_a_part_with_a_note_has_passed():
    assert report_with({"vote-again": [FAILED] * 2}).parts[LabPart.ELECTIONS] is PartState.PASSED


@pytest.mark.parametrize(
    ("outcome", "state"),
    [(troubled(Trouble.UNFINISHED), PartState.NOT_BEGUN), (NOT_REACHED, PartState.NOT_CHECKED)],
)
def test_a_part_without_judged_situations_has_not_passed(outcome, state):
    restarts = {
        situation.id: [outcome]
        for situation in all_situations()
        if Ability.RESTART in situation.needs
    }
    assert report_with(restarts).parts[LabPart.PERSISTENCE] is state


def test_a_crash_that_another_part_explains_leaves_its_part_unchecked():
    report = report_with(dict.fromkeys(["gap", "vote-survives"], [troubled(Trouble.CRASH)] * 2))
    assert report.parts[LabPart.PERSISTENCE] is PartState.NOT_CHECKED
    assert omitted(report) == {"vote-survives"}


def test_an_outcome_can_name_its_own_rule_and_severity():
    loss = attrs.evolve(FAILED, rule="keep-committed", severity=Severity.SAFETY)
    [finding] = report_with({"vote-again": [loss, loss]}).findings
    assert (finding.rule, finding.severity) == (loss.rule, loss.severity)


def test_too_few_reached_situations_give_no_verdict():
    assert report_with({"gap": [PASSED]}, others=NOT_REACHED).verdict is CheckVerdict.NOT_UNDERSTOOD


@pytest.mark.parametrize(
    ("outcomes", "is_exact", "count"),
    [
        ([PASSED], True, 1),
        ([FAILED], True, 2),
        ([FAILED, PASSED], True, 3),
        ([FAILED, PASSED], False, 2),
        ([FAILED, NOT_REACHED], False, 3),
        ([NOT_REACHED], True, 3),
        ([NOT_REACHED], False, 2),
        ([troubled(Trouble.HANG)], True, 1),
    ],
)
def test_a_situation_is_repeated_only_while_the_result_is_in_doubt(outcomes, is_exact, count):
    following = chain(outcomes, repeat(outcomes[-1]))
    case = attrs.evolve(case_of(situation_named("gap")), run=lambda *_: next(following))
    pace = Pace(1, 2, 6, is_exact)
    assert len(check.run_until_sure(case, None, None, pace)) == count


@pytest.mark.slow
def test_raftviz_passes_each_situation_that_the_abilities_allow():
    report = check.check_program(attrs.evolve(PLAIN, abilities=MAELSTROM))
    impossible = {
        situation.id
        for situation in all_situations()
        if situation.needs & (set(Ability) - MAELSTROM)
    }
    assert (report.verdict, report.findings, report.problems) == (CheckVerdict.CLEAN, (), ())
    assert omitted(report) == impossible | {check.CONVERSATIONS.id}


@pytest.mark.slow
def test_a_program_without_entries_is_unfinished_but_its_votes_are_judged():
    dialect = learn(PLAIN)
    layouts = {
        part: layout for part, layout in dialect.layouts.items() if part is not MessagePart.ENTRY
    }
    dialect = attrs.evolve(dialect, layouts=layouts)
    report = check.judge(program_with(may_vote=lambda *_: True), dialect)
    assert [problem.trouble for problem in report.problems] == [Trouble.UNFINISHED]
    assert [finding.rule for finding in report.findings] == ["vote-once"]


@pytest.mark.parametrize("program", [PLAIN, REAL_TIME], ids=["virtual time", "real time"])
def test_a_program_that_only_votes_is_not_accused(program):
    dialect = learn(program)
    layouts = {
        part: dialect.layouts[part]
        for part in (MessagePart.VOTE_REQUEST, MessagePart.VOTE_RESPONSE)
    }
    report = check.judge(program, attrs.evolve(dialect, layouts=layouts))
    assert (report.verdict, report.findings) == (CheckVerdict.CLEAN, ())


@pytest.mark.slow
def test_a_crash_of_a_program_is_blamed_on_the_rule_of_its_situation():
    def crashes(turn):
        if turn.gets_stale(RequestVoteRequest):
            raise IndexError("no such term")

    [finding] = check.judge(program_with(crashes), learn(PLAIN)).findings
    assert finding.rule == "refuse-old-candidate"
    assert "no such term" in finding.lines[-1]


@pytest.mark.parametrize("abilities", [(), (Ability.SERVICE,)])
@pytest.mark.parametrize("traits", [(), (Trait.APPENDS_NO_OPS,)])
def test_only_a_go_lab_with_no_ops_is_warned_of_its_tests(abilities, traits):
    report = report_with({}, abilities, traits)
    for text in (report_text(report), report_json(report)["limits"]):
        assert (NO_OPS in text) == bool(abilities and traits)
