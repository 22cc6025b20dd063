"""Tests of the checks that terms never decrease, and that votes and commits are permanent."""

import attrs
import pytest

from raftviz.core.properties.properties import (
    COMMITTED_ENTRIES_KEPT,
    LEADER_APPEND_ONLY,
    MONOTONIC_COMMIT_INDEX,
    MONOTONIC_TERM,
    VOTE_ONCE,
)
from raftviz.core.sim.world import World
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import RequestVoteResponse
from raftviz.raft.server import Persistent
from tests.core.properties.forged_records import (
    WatchedWorld,
    rules_with,
    watched,
    watched_with_leader,
)
from tests.core.sim.worlds import do, run, wait

START_BLANK = rules_with(recovered=lambda found: found or Persistent())
NO_DISK = rules_with(must_persist=lambda before, after: False)
ANY_VOTE = rules_with(may_vote=lambda voted_for, candidate_id: True)


# Terms


def test_a_decreasing_term_is_reported() -> None:
    it = watched_with_leader()
    it.forge(2, current_term=7)
    since = len(it.world.branch) - 1
    it.forge(2, current_term=6)

    violation = it.first(MONOTONIC_TERM)
    assert (violation.servers, violation.earlier) == (frozenset({2}), since)


def test_a_restart_with_an_empty_disk_is_a_decreasing_term() -> None:
    it = watched_with_leader(rules=START_BLANK)
    do(it.world, "damage S2", "crash S2", "restart S2")

    assert it.first(MONOTONIC_TERM).servers == {2}


def test_a_decreasing_term_on_disk_is_reported() -> None:
    it = watched_with_leader()
    it.forge(2, Persistent(0, 0, it.world.hosts[2].disk.durable.log))
    assert it.first(MONOTONIC_TERM).servers == {2}


def test_a_crash_may_lose_a_term_that_was_not_sent() -> None:
    it = watched_with_leader()
    do(it.world, "timeout S2", "crash S2", "restart S2")
    run(it.world, 500)

    assert it.violated == set()


# Votes


def test_a_second_vote_in_a_term_is_reported() -> None:
    it = watched(3, ANY_VOTE)
    do(it.world, "timeout S1", "timeout S2")
    run(it.world, 100)

    violation = it.first(VOTE_ONCE)
    assert {1, 2} <= violation.servers
    assert it.world.branch[violation.earlier].part in violation.servers


def test_losing_a_vote_that_was_sent_is_reported() -> None:
    it = watched(3, NO_DISK)
    do(it.world, "cut S1 <-> S2", "timeout S1")
    wait(it.world, "leader == S1")
    do(it.world, "crash S3", "restart S3", "timeout S2")
    run(it.world, 60)

    assert it.first(VOTE_ONCE).servers == {1, 2, 3}


def test_a_withdrawn_vote_is_reported() -> None:
    it = watched_with_leader()
    assert it.world.hosts[2].server.voted_for == 1
    it.forge(2, voted_for=0)

    assert it.first(VOTE_ONCE).servers == {1, 2}


def test_a_changed_vote_on_disk_is_reported() -> None:
    it = watched_with_leader()
    durable = it.world.hosts[2].disk.durable
    it.forge(2, attrs.evolve(durable, voted_for=3))

    assert it.first(VOTE_ONCE).servers == {1, 2, 3}


def test_a_crash_may_lose_a_vote_that_was_not_sent() -> None:
    it = watched(3, disk_us=(20_000, 20_000))
    do(it.world, "timeout S1")
    wait(it.world, "S3.voted_for == 1")
    do(it.world, "crash S3", "restart S3", "timeout S2")
    run(it.world, 300)

    assert VOTE_ONCE.name not in it.violated


def test_repeating_a_vote_for_the_same_candidate_is_no_violation() -> None:
    it = watched_with_leader()
    it.say(2, 1, RequestVoteResponse(1, vote_granted=True))
    assert it.violated == set()


# Commits


def test_a_decreasing_commit_index_is_reported() -> None:
    it = watched_with_leader()
    it.forge(2, commit_index=1, last_applied=1)

    violation = it.first(MONOTONIC_COMMIT_INDEX)
    assert (violation.servers, violation.index) == (frozenset({2}), 2)
    assert violation.earlier >= 0


def test_a_restart_may_reset_the_commit_index() -> None:
    it = watched_with_leader()
    do(it.world, "crash S2", "restart S2")
    assert it.world.hosts[2].server.commit_index == 0
    assert it.violated == set()


# Committed entries


def test_a_committed_entry_that_is_removed_is_reported() -> None:
    it = watched_with_leader()
    log = it.world.hosts[2].server.log
    it.forge(2, log=log.truncate_from(2), commit_index=1, last_applied=1)

    violation = it.first(COMMITTED_ENTRIES_KEPT)
    assert violation.index == 2
    assert violation.servers == {1, 2}
    assert it.world.branch[violation.earlier].part == 1


def test_a_committed_entry_that_a_disk_loses_is_reported() -> None:
    it = watched_with_leader()
    durable = it.world.hosts[3].disk.durable
    it.forge(3, attrs.evolve(durable, log=durable.log.truncate_from(1)))

    assert it.first(COMMITTED_ENTRIES_KEPT).index == 1


def test_a_snapshot_that_is_lost_is_reported() -> None:
    it = watched_with_leader()
    do(it.world, "compact S2")
    run(it.world, 20)
    it.forge(2, log=Log(), commit_index=0, last_applied=0, snapshot=None)

    assert it.first(COMMITTED_ENTRIES_KEPT).index == 1


def test_an_uncommitted_entry_may_be_deleted() -> None:
    it = watched_with_leader()
    log = it.world.hosts[2].server.log
    it.forge(2, log=log.append((Entry(3, 1),)))
    it.forge(2, log=log)
    do(it.world, "crash S3", "restart S3")

    assert it.violated == set()


def test_an_entry_that_is_committed_only_in_another_branch_may_be_deleted() -> None:
    it = watched_with_leader()
    world = it.world
    fork = len(world.branch)
    do(world, "request y=1 to S1 from C7")
    wait(world, "committed y=1")
    other = World.at(world.history, world.branch, count=fork, watcher=it.checker)
    twin = WatchedWorld(other, it.checker)
    log = other.hosts[2].server.log
    twin.forge(2, log=log.append((Entry(3, 1),)))
    twin.forge(2, log=log)
    assert COMMITTED_ENTRIES_KEPT.name not in it.violated

    twin.forge(2, log=log.truncate_from(2), commit_index=1, last_applied=1)
    violation = it.first(COMMITTED_ENTRIES_KEPT)
    assert (violation.branch, violation.index) == (other.branch.number, 2)
    assert violation.earlier < fork
    assert it.checker.violations_at(world.branch, len(world.branch)) == []


@pytest.mark.parametrize(("term", "is_violated"), [(1, True), (2, False)])
def test_a_leader_must_keep_its_entries_only_within_one_term(term: int, is_violated: bool) -> None:
    it = watched_with_leader()
    it.forge(1, current_term=term, log=it.world.hosts[1].server.log.truncate_from(2))
    assert (LEADER_APPEND_ONLY.name in it.violated) is is_violated


def test_a_snapshot_may_replace_a_log_that_ends_with_the_same_committed_entry() -> None:
    it = watched_with_leader()
    it.forge(2, log=Log(snapshot_index=2, snapshot_term=1))
    assert COMMITTED_ENTRIES_KEPT.name not in it.violated


def test_a_disk_that_lags_behind_the_commits_has_lost_nothing() -> None:
    it, log = watched(), Log.of_terms(1, 1, 1)
    it.forge(1, current_term=1, log=log, commit_index=2)
    it.forge(2, current_term=1, log=log)
    it.forge(2, Persistent(1, log=log.truncate_from(2)), log=log.truncate_from(3))
    assert COMMITTED_ENTRIES_KEPT.name not in it.violated


def test_losing_the_last_entry_of_a_snapshot_is_reported() -> None:
    it = watched_with_leader()
    log = it.world.hosts[2].server.log
    it.forge(2, log=log.compact(2))
    it.forge(2, log=log.truncate_from(2))
    assert it.first(COMMITTED_ENTRIES_KEPT).index == 2
