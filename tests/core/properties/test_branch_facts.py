"""Tests that a branch includes the commits from before its start."""

import pytest

from raftviz.core.properties.branch_facts import BranchFacts, Fact
from raftviz.core.sim.history import Branch
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import new_history
from tests.core.sim.worlds import a_world, do

HISTORY = new_history(Settings())
NETWORK = HISTORY.start.network


def test_a_branch_contains_the_entries_committed_before_its_start() -> None:
    root = Branch(0, "main", None, 0, 0)
    parent = BranchFacts(HISTORY, root, None, {}, NETWORK)
    for index, event in ((1, 10), (2, 20), (3, 30)):
        parent.note_commit(index, event)
    known = {
        fork: BranchFacts(
            HISTORY, Branch(1, "other", root, fork, 0), parent, {}, NETWORK
        ).committed()
        for fork in (10, 11, 20, 25, 31)
    }
    assert known == {10: 0, 11: 1, 20: 1, 25: 2, 31: 3}


def test_a_nested_branch_ignores_commits_after_the_start_of_its_parent() -> None:
    root = Branch(0, "main", None, 0, 0)
    parent = BranchFacts(HISTORY, root, None, {}, NETWORK)
    parent.note_commit(1, 10)
    parent.note_commit(2, 20)
    middle = Branch(1, "middle", root, 15, 0)
    child = BranchFacts(
        HISTORY,
        Branch(2, "child", middle, 40, 0),
        BranchFacts(HISTORY, middle, parent, {}, NETWORK),
        {},
        NETWORK,
    )
    assert child.committed() == 1


@pytest.mark.parametrize(("fork", "is_found"), [(10, False), (11, True)])
def test_a_branch_knows_only_the_facts_from_before_its_start(fork: int, is_found: bool) -> None:
    root = Branch(0, "main", None, 0, 0)
    parent = BranchFacts(HISTORY, root, None, {}, NETWORK)
    parent.first("leader", 1, server=1, event=10)
    child = BranchFacts(HISTORY, Branch(1, "other", root, fork, 0), parent, {}, NETWORK)
    assert (child.find("leader") is not None) is is_found


def test_a_branch_keeps_its_own_first_fact() -> None:
    root = Branch(0, "main", None, 0, 0)
    parent = BranchFacts(HISTORY, root, None, {}, NETWORK)
    child = BranchFacts(HISTORY, Branch(1, "other", root, 5, 0), parent, {}, NETWORK)
    child.first("leader", 1, server=1, event=10)
    assert child.first("leader", 2, server=2, event=11) == child.find("leader") == Fact(1, 1, 10)


def test_a_change_in_the_first_event_is_found() -> None:
    world = a_world(3)
    do(world, "timeout S1")
    facts = BranchFacts(world.history, world.branch, None, {}, NETWORK)
    assert facts.last_change(1, "server.current_term", 1) == 0
