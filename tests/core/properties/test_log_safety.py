"""Tests of the check that the log and the indexes of a server are consistent."""

from typing import Any

import pytest

from raftviz.core.properties.properties import (
    LEADER_COMPLETENESS,
    LOG_MATCHING,
    ORDERING,
    STATE_MACHINE_SAFETY,
)
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.server import Candidate
from tests.core.properties.forged_records import watched, watched_with_leader
from tests.core.sim.worlds import do, run
from tests.raft.builders import leader

INCONSISTENT: dict[str, dict[str, Any]] = {
    "commit index beyond the log": {"commit_index": 3},
    "last applied beyond the commit index": {"last_applied": 3},
    "snapshot beyond last applied": {
        "log": Log(snapshot_index=3, snapshot_term=1),
        "commit_index": 3,
    },
    "entry with a later term than the server": {
        "log": Log([Entry(1, 1), Entry(2, 1), Entry(3, 2)]),
    },
    "decreasing terms": {"current_term": 2, "log": Log([Entry(1, 1), Entry(2, 2), Entry(3, 1)])},
}


@pytest.mark.parametrize("changes", INCONSISTENT.values(), ids=INCONSISTENT)
def test_a_server_with_an_inconsistent_log_or_index_is_reported(changes: dict[str, Any]) -> None:
    it = watched_with_leader()
    it.forge(2, **changes)

    violation = it.first(ORDERING)
    assert violation.servers == {2}
    assert violation.event == len(it.world.branch) - 1
    assert violation.index > 0


def test_a_violation_names_the_previous_event_that_changed_the_server() -> None:
    it = watched_with_leader()
    it.forge(2, current_term=2)
    since = len(it.world.branch) - 1
    do(it.world, "pause S3")
    it.forge(2, commit_index=9)

    assert it.first(ORDERING).earlier == since


def test_the_same_inconsistency_is_reported_once() -> None:
    it = watched_with_leader()
    it.forge(2, commit_index=9)
    it.forge(2, current_term=5)
    it.forge(2, role=Candidate(frozenset({2})))

    assert [v.property for v in it.checker.violations].count(ORDERING) == 1


def test_crashes_and_snapshots_violate_no_property() -> None:
    it = watched_with_leader()
    do(it.world, "compact S2", "crash S2", "restart S2", "crash S1", "restart S1", "timeout S3")
    run(it.world, 500)

    assert it.violated == set()


def test_an_explanation_names_each_server_once() -> None:
    it = watched_with_leader()
    it.forge(1, last_applied=0)
    it.forge(1, log=Log([Entry(1, 9)]), last_applied=1)

    assert it.first(STATE_MACHINE_SAFETY).explanation.count("S1") == 1


def test_a_single_different_log_is_no_violation() -> None:
    it = watched()
    it.forge(2, log=Log([Entry(1, 0)]))
    assert it.violated == set()


def test_the_first_new_entry_is_compared_with_the_entry_before_it() -> None:
    it = watched()
    it.forge(2, current_term=2, log=Log.of_terms(2))
    it.forge(2, log=Log.of_terms(2, 1))
    assert it.first(ORDERING).index == 2


def test_equal_indexes_are_not_named_as_the_inconsistency() -> None:
    it = watched_with_leader()
    it.forge(2, log=it.world.hosts[2].server.log.append((Entry(3, 7),)), commit_index=3)
    assert it.first(ORDERING).index == 3
    assert "7" in it.first(ORDERING).explanation


def test_a_new_leader_is_compared_with_the_last_commit_of_an_earlier_term() -> None:
    """The commit of entry 2 is from the new leader's own term, so it says nothing about that leader."""
    it = watched()
    it.forge(1, current_term=1, log=Log.of_terms(1), commit_index=1)
    it.forge(1, current_term=2, log=Log.of_terms(1, 2), commit_index=2)
    it.forge(2, current_term=2, role=leader(me=2).role)
    assert it.first(LEADER_COMPLETENESS).index == 1


def test_a_follower_in_a_higher_term_may_lack_a_committed_entry() -> None:
    it = watched()
    it.forge(2, current_term=5)
    it.forge(1, current_term=1, log=Log.of_terms(1), commit_index=1)
    assert LEADER_COMPLETENESS.name not in it.violated


def test_a_late_commit_is_compared_with_the_leader_of_a_higher_term() -> None:
    it = watched()
    it.forge(2, current_term=5, role=leader(me=2).role)
    it.forge(1, current_term=1, log=Log.of_terms(1), commit_index=1)
    assert LEADER_COMPLETENESS.name in it.violated


def test_a_late_commit_names_the_election_of_the_leader_as_the_earlier_event() -> None:
    it = watched()
    it.forge(2, current_term=5, role=leader(me=2).role)
    election = len(it.world.branch) - 1
    it.forge(1, current_term=1, log=Log.of_terms(1), commit_index=1)
    assert it.first(LEADER_COMPLETENESS).earlier == election


def test_no_violation_names_its_own_event_as_the_earlier_event() -> None:
    it = watched()
    log = Log(Entry(index, 1, Command("y=1", -5, 1)) for index in (1, 2))
    it.forge(1, current_term=1, log=log, commit_index=2, last_applied=2)
    assert {violation.earlier for violation in it.checker.violations} == {-1}


def test_the_entry_after_a_snapshot_is_compared_with_the_term_of_the_snapshot() -> None:
    it, log = watched(), Log.of_terms(1, 1, 1, 2)
    it.forge(1, current_term=2, log=log)
    it.forge(2, current_term=2, log=log.compact(2).without_shared_memory())
    assert LOG_MATCHING.name not in it.violated


def test_entries_after_a_compacted_entry_with_an_unknown_predecessor_are_compared() -> None:
    it = watched()
    it.forge(1, current_term=1, log=Log.of_terms(1, 1, 1))
    it.forge(2, current_term=1, log=Log.of_terms(1, 1).append((Entry(3, 1),)).compact(2))
    assert it.first(LOG_MATCHING).index == 3
