"""Explanations of a follower that has lost the data on its disk (dissertation §3.8)."""

from functools import cache

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.properties.durability import lost_entries_advice
from raftviz.core.session.selection import PickedEvent
from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.history import Moment
from raftviz.core.sim.world import World
from raftviz.raft import reasons as why
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.reasons import Reason
from tests.as_text import as_text
from tests.core.explain.answer_texts import answer_lines, ask_why
from tests.core.properties.forged_records import WatchedWorld, watched_with_leader
from tests.core.sim.worlds import do, led_by, run, wait

ADVICE = str(lost_entries_advice(leader=1, follower=3, naming=STANDARD_NAMING))


@cache
def emptied() -> WatchedWorld:
    """Return a run in which S3 restarts with an empty disk. The leader S1 already counts its entries."""
    it = watched_with_leader()
    do(it.world, "variant-on corrupt_state_ignored", "crash S3", "damage S3", "restart S3")
    do(it.world, "variant-off corrupt_state_ignored")
    run(it.world, 500)
    return it


def advice_in(world: World, reason: Reason) -> list[bool]:
    """For each event with this reason, return whether its page says how to repair S3."""
    causality = CausalityIndex(world.history, world.branch)
    now = Moment(world.history, world.branch, len(world.branch), world.time_us)
    pages = [
        as_text(ask_why(causality, now, PickedEvent(number)))
        for number, record in enumerate(world.branch.records())
        if any(because.reason is reason for because in record.because)
    ]
    return [any(ADVICE in line for line in answer_lines(page)) for page in pages if page]


@pytest.mark.parametrize("reason", [faults.START_EMPTY, why.REJECT_MISSING, why.IGNORE_REJECTION])
def test_the_pages_of_both_servers_say_how_to_repair_the_follower(reason: Reason) -> None:
    found = advice_in(emptied().world, reason)
    assert found
    assert all(found)


def test_the_violation_says_how_to_repair_the_follower() -> None:
    told = [violation.explanation for violation in emptied().checker.violations]
    assert [ADVICE in explanation for explanation in told].count(True) == 1


def test_a_late_rejection_is_not_explained_by_lost_entries() -> None:
    world = led_by(1, 3)
    do(world, "crash S3", "request x=1 to S1")
    wait(world, "S2.commit_index == 2")
    do(world, "partition S1 | S2 S3")
    run(world, 30)
    do(world, "restart S3", "timeout S2")
    wait(world, "leader == S2 and in_flight(AppendEntriesResponse) == 1")
    do(world, "hold AppendEntriesResponse S3 -> S2")
    wait(world, "match_index(S3) == 3")
    do(world, "release AppendEntriesResponse S3 -> S2")
    run(world, 50)
    assert advice_in(world, why.IGNORE_REJECTION) == [False]
    assert not any(advice_in(world, why.REJECT_MISSING))


def test_a_follower_that_joins_again_as_a_new_member_is_repaired() -> None:
    history = emptied().world.history
    world = World.at(history, new_branch="joined again")
    do(world, "members S1 S2")
    wait(world, "S1.commit_index == 3")
    do(world, "members S1 S2 S3")
    wait(world, "S3.last_log_index == S1.last_log_index", 500)
