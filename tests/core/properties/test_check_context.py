"""Tests of the look-ups and comparisons that several checks use."""

import pytest
from msgspec.structs import replace

from raftviz.core.properties.branch_facts import BranchFacts
from raftviz.core.properties.check_context import (
    is_correct,
    log_holds,
    note_initial_facts,
    same_state,
)
from raftviz.raft.log import Log
from raftviz.raft.state_machine import Replica
from tests.core.sim.worlds import a_world
from tests.raft.builders import server

EXPECTED = Replica(sessions={-1: (2, "ok"), -2: (1, "ok")})


@pytest.mark.parametrize(
    ("sessions", "correct"),
    [
        ({-2: (1, "ok")}, True),
        ({-1: (1, "older"), -2: (1, "ok")}, True),
        ({-1: (2, "wrong"), -2: (1, "ok")}, False),
        ({-1: (3, "ok"), -2: (1, "ok")}, False),
    ],
)
def test_results_for_clients_can_be_missing_or_older_but_not_wrong(
    sessions: dict[int, tuple[int, str]], correct: bool
) -> None:
    assert is_correct(Replica(sessions=sessions), EXPECTED) is correct


def test_the_same_state_needs_equal_results_for_clients() -> None:
    assert same_state(Replica(sessions=dict(EXPECTED.sessions)), EXPECTED)
    assert not same_state(Replica(), EXPECTED)


def test_a_snapshot_holds_its_last_entry_only_with_the_same_term() -> None:
    log = Log.of_terms(1, 2).compact(2)
    assert [log_holds(log, 2, term) for term in (1, 2)] == [False, True]


def facts_at_start() -> BranchFacts:
    """Return the facts about a cluster in which only S2 has committed and applied two entries."""
    world = a_world(3)
    hosts = dict(world.hosts)
    hosts[2] = replace(hosts[2], server=server(3, (1, 3), me=2, commit=2))
    facts = BranchFacts(world.history, world.branch, None, hosts, world.history.start.network)
    note_initial_facts(facts, list(hosts.values()), -1)
    return facts


def test_the_highest_commit_index_at_the_start_counts_as_committed() -> None:
    assert facts_at_start().committed() == 2


def test_the_state_at_the_start_is_stored_with_the_term_of_its_entry() -> None:
    assert facts_at_start().find(("replica", 2, 3)).server == 2
