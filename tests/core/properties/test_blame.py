"""Tests of the causes that violations name: broken assumptions, enabled bugs and local reads."""

import pytest

from raftviz.core.properties.assumptions import MAYBE, NOT_THE_ALGORITHM, STABLE_STORAGE
from raftviz.core.properties.checker import Checker
from raftviz.core.recordings.reader import RecordingReader
from raftviz.raft.cluster import Options
from tests.core.properties.client_requests import stale_read
from tests.core.properties.forged_records import watched_with_leader
from tests.core.recordings.recording_builder import write_recording
from tests.core.sim.worlds import do, run, wait

LOCAL = Options(reads="local")


def wipe(world, server):
    do(world, f"crash {server}", f"wipe {server}", f"restart {server}")


def repaired_wipe(world, server):
    wipe(world, server)
    run(world, 600)


def read_from_old_leader(world):
    do(world, "partition S1", "timeout S2")
    wait(world, "leader == S2")
    do(world, "request x=2 to S2 from C2")
    run(world, 120)
    do(world, "request get x to S1 from C3")
    run(world, 40)


def elect_without_entry(world, *actions):
    """Commit an entry on S1 and S3, crash both, and let S2 ask S3 for its vote."""
    do(world, "crash S2", "request y=2 to S1")
    wait(world, "committed y=2")
    do(world, "crash S1", "crash S3", *actions, "restart S2", "restart S3", "timeout S2")
    wait(world, "leader == S2")


def recorded_violation(it):
    lines, checkers = write_recording(it.world.history).splitlines(keepends=True), []

    def watch(history):
        checkers.append(Checker(history))
        return checkers[0]

    for _ in RecordingReader(lambda: lines, watch).read():
        pass
    return checkers[0].violations[0]


def test_a_repaired_wipe_is_not_blamed_for_a_local_read():
    it = watched_with_leader(3, options=LOCAL)
    repaired_wipe(it.world, "S3")
    read_from_old_leader(it.world)
    (violation,) = it.checker.violations
    assert violation.assumption is None
    assert "reads=local" in violation.explanation


def test_a_wipe_that_is_not_repaired_is_not_blamed_for_a_local_read():
    it = watched_with_leader(5)
    do(it.world, "crash S5", "wipe S5", "option reads local")
    read_from_old_leader(it.world)
    (violation,) = it.checker.violations
    assert violation.assumption is None
    assert "reads=local" in violation.explanation


def test_a_repaired_wipe_is_not_blamed_for_a_bug():
    it = watched_with_leader(3, variants=("commit_any_term",))
    repaired_wipe(it.world, "S3")
    elect_without_entry(it.world, "variant-on no_log_check")
    violation = it.checker.violations[0]
    assert violation.assumption is None
    assert "no_log_check" in violation.explanation
    assert "commit_any_term" not in violation.explanation


def test_a_wipe_is_not_blamed_if_the_bug_alone_has_the_same_effect():
    it = watched_with_leader(3, variants=("no_log_check",))
    elect_without_entry(it.world, "wipe S3")
    assert it.checker.violations[0].assumption is None


def test_a_hidden_bug_is_not_named():
    it = watched_with_leader(3, variants=("no_log_check",))
    it.world.history.hidden_variants = frozenset({"no_log_check"})
    elect_without_entry(it.world, "wipe S3")
    assert "no_log_check" not in it.checker.violations[0].explanation


def test_a_bug_without_an_effect_does_not_excuse_the_wipe():
    it = watched_with_leader(3, variants=("commit_any_term",))
    elect_without_entry(it.world, "wipe S3")
    assert NOT_THE_ALGORITHM in it.checker.violations[0].explanation


@pytest.mark.parametrize("is_repaired", [True, False])
def test_of_two_wipes_only_the_needed_one_is_named(is_repaired):
    it = watched_with_leader(3)
    if is_repaired:
        repaired_wipe(it.world, "S2")
    elect_without_entry(it.world, "wipe S3", *([] if is_repaired else ["wipe S1"]))
    cause = it.checker.violations[0].assumption.cause
    assert [name for name in ("S1", "S2", "S3") if name in cause] == ["S3"]


def test_a_recording_does_not_blame_a_repaired_wipe():
    it = watched_with_leader(3, options=LOCAL)
    repaired_wipe(it.world, "S3")
    read_from_old_leader(it.world)
    assert recorded_violation(it).assumption is None


def test_a_recording_says_that_the_cause_is_not_known():
    it = watched_with_leader(3)
    elect_without_entry(it.world, "wipe S3")
    violation = recorded_violation(it)
    assert violation.assumption.name == STABLE_STORAGE
    assert MAYBE in violation.explanation


def test_a_fast_clock_is_not_blamed_if_its_server_never_voted():
    for violation in stale_read("crash S4", "clock 300% for S4", "clock 50% for S1", servers=5):
        assert "S4" not in violation.assumption.cause


def test_a_wrong_clock_is_not_blamed_if_the_bug_alone_has_the_same_effect():
    found = stale_read("clock 50% for S1", variants=("lease_never_ends",))
    assert found[0].assumption is None
