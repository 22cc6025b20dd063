"""The service above a Go lab: applyCh, Start and GetState."""

import threading

import pytest

from raftviz.extras.check.cluster.apply_watcher import ApplyError, ApplyWatcher
from raftviz.extras.check.cluster.lab_interface_checks import service_cases
from raftviz.extras.check.dialect.learning import learn
from raftviz.extras.check.go_lab import built_lab
from raftviz.extras.check.go_lab.service import EntryApplied, Restarted, SnapshotApplied, Started
from raftviz.extras.check.report import Severity
from raftviz.extras.check.situations.outcome import Result
from tests.extras.check.go_labs import GO_RAFT, SWITCH, place_of, require_go

FIRST, SECOND = EntryApplied(1, 1, 11), EntryApplied(1, 2, 12)


def snapshot(index, values, *, was_asked=False):
    return SnapshotApplied(1, index, 1, len(values), values, was_asked)


def watch(events):
    watcher = ApplyWatcher()
    for event in events:
        watcher.see(event)
    return watcher


@pytest.mark.parametrize(
    "events",
    [
        [FIRST, Restarted(1, 0), FIRST, SECOND],
        [Restarted(1, 1), snapshot(1, [11]), SECOND],
        [snapshot(1, [11], was_asked=True), FIRST, SECOND],
        [EntryApplied(1, 0, 0), FIRST, SECOND],
        [Started(2, 13, 2, 1, is_leader=True), FIRST, SECOND],
    ],
)
def test_a_correct_stream_is_accepted(events):
    assert watch(events).last[1] == 2


@pytest.mark.parametrize(
    "events",
    [
        [SECOND],
        [FIRST, FIRST],
        [FIRST, EntryApplied(2, 1, 12)],
        [FIRST, Restarted(1, 0), SECOND],
        [FIRST, SECOND, snapshot(1, [11])],
        [snapshot(2, [11])],
        [snapshot(1, [])],
        [Started(1, 11, 2, 1, is_leader=True), FIRST],
        [FIRST, Started(1, 11, 2, 1, is_leader=True)],
    ],
)
def test_a_wrong_stream_is_refused(events):
    with pytest.raises(ApplyError):
        watch(events)


@pytest.fixture(scope="module")
def run_case():
    require_go()
    with built_lab(GO_RAFT, threading.Event()) as program:
        dialect, cases = learn(program), {case.id: case for case in service_cases(program)}
        yield lambda name: cases[name].run(program, dialect, None)


@pytest.mark.long
@pytest.mark.parametrize(
    ("bug", "case"),
    [
        ("candidate-claims-lead", "get-state"),
        ("follower-claims-start", "start-results"),
        ("start-index-too-high", "concurrent-starts"),
        ("start-index-after-unlock", "concurrent-starts"),
        ("start-in-two-steps", "calls-during-step-down"),
        ("start-merges-commands", "start-without-majority"),
        ("start-waits-for-commit", "start-without-majority"),
    ],
)
def test_a_wrong_call_fails_its_case(run_case, monkeypatch, bug, case):
    monkeypatch.setenv(SWITCH, bug)
    assert run_case(case).result is Result.FAILED


@pytest.mark.long
@pytest.mark.parametrize("bug", ["skip-slow-reader", "apply-twice", "apply-in-goroutines"])
def test_a_wrong_entry_violates_safety(run_case, monkeypatch, bug):
    monkeypatch.setenv(SWITCH, bug)
    outcome = run_case("slow-reader")
    assert (outcome.rule, outcome.severity) == ("apply", Severity.SAFETY)


@pytest.mark.long
def test_a_repeated_deadlock_names_the_mutex_and_the_lines(run_case, monkeypatch):
    monkeypatch.setenv(SWITCH, "apply-with-mutex")
    _, error = (run_case("calls-from-reader").error for _ in range(2))
    assert error.is_diagnosed
    for words in ("rf.mu", *map(place_of, ("applier-locks", "applier-sends", "reader-waits"))):
        assert words in str(error)


@pytest.mark.long
def test_waiting_for_a_slow_reader_with_the_mutex_is_no_deadlock(run_case, monkeypatch):
    monkeypatch.setenv(SWITCH, "apply-with-mutex")
    assert run_case("slow-reader").result is Result.PASSED
