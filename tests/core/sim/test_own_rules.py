"""Worlds in which functions of the user replace rules of the algorithm."""

from collections.abc import Callable
from typing import Any

import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import MONOTONIC_COMMIT_INDEX, NO_PANIC
from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.sim.fault_reasons import OWN_RULE
from raftviz.core.sim.host import Status
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World, new_history
from raftviz.raft.reasons import GRANT_VOTE, Reason
from raftviz.raft.rules import RULES
from tests.core.sim.worlds import do, run, wait


def world_with(**own_rules: Callable[..., Any]) -> World:
    """Return a cluster of three servers that uses these rules. S1 has committed an entry before."""
    history = new_history(Settings(3, seed=1))
    world = World.at(history)
    do(world, "timeout S1")
    wait(world, "leader == S1 and S2.commit_index > 0 and S3.commit_index > 0")
    history.own_rules = own_rules
    return World.at(history, watcher=Checker(history))


def first_violation(world: World) -> str:
    assert isinstance(world.watcher, Checker)
    return world.watcher.violations[0].property.name


def test_a_server_stops_if_a_wrong_rule_causes_an_error_in_the_algorithm() -> None:
    world = world_with(entries_match=lambda *_: True)
    do(world, "partition S2 | S1 S3", "request x=1")
    run(world, 100)
    # The new leader assumes that S2 stores the entry, too.
    do(world, "timeout S3")
    run(world, 100)
    do(world, "heal", "request x=2")
    run(world, 200)
    assert first_violation(world) == NO_PANIC.name
    assert world.hosts[2].status is Status.CRASHED


@pytest.mark.parametrize("rule", ["commit_index_from", "leader_commit_index"])
def test_a_wrong_rule_can_decrease_the_commit_index(rule: str) -> None:
    world = world_with(**{rule: lambda *_: 0})
    do(world, "request x=1")
    run(world, 200)
    assert first_violation(world) == MONOTONIC_COMMIT_INDEX.name


def explanations(world: World, reason: Reason) -> list[str]:
    """Return the explanations of the last event that has this reason."""
    events = [
        record.because
        for record in world.branch.records()
        if any(because.reason is reason for because in record.because)
    ]
    return [reason_sentence(because) for because in events[-1]]


def test_the_explanation_of_a_wrong_vote_names_the_wrong_rule() -> None:
    world = world_with(may_vote=lambda *_: True)
    do(world, "partition S1 | S2 S3", "timeout S2", "timeout S3")
    run(world, 100)
    wrong, *others = explanations(world, OWN_RULE)
    assert "may_vote" in wrong
    assert "True" in wrong
    assert "False" not in wrong
    assert not any("hadn't voted" in other for other in others)


def test_the_explanation_of_a_wrong_commit_index_names_the_wrong_rule() -> None:
    world = world_with(commit_index_from=lambda request, log, commit_index: log.last_index)
    do(world, "request x=1")
    run(world, 100)
    told = " ".join(explanations(world, OWN_RULE))
    assert "commit_index_from" in told
    assert "learned" not in told


def test_a_correct_rule_keeps_the_usual_explanation() -> None:
    world = world_with(may_vote=RULES.may_vote)
    do(world, "timeout S2")
    run(world, 100)
    assert not any(
        because.reason is OWN_RULE
        for record in world.branch.records()
        for because in record.because
    )
    assert any("hadn't voted" in told for told in explanations(world, GRANT_VOTE))
