"""A new cluster with the settings of a slide, another number of servers, and a leader."""

from collections.abc import Callable

import attrs

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import play_move
from raftviz.core.sim.actions.possible_moves import connected_members, election_attempts, reachable
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World, new_history
from raftviz.raft.quorum import majority
from raftviz.tools.consequences.future import is_quiet

SIZES = ("One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine")
"""The possible numbers of servers. In a list, the digit of each choice is its number."""

_MOST_EVENTS = 1_500
"""How many events a what-if simulates while it waits for something, such as a leader."""


def run_to(world: World, is_wanted: Callable[[Record], object]) -> Record | None:
    """Simulate up to the first wanted event, and return it. If it does not come soon, return None."""
    for _ in range(_MOST_EVENTS):
        record = world.step()
        if record is None or is_wanted(record):
            return record
    return None


def fresh_cluster(settings: Settings, servers: int, *, is_whiteboard: bool) -> Moment:
    """Return a cluster after its first election. All servers are members, and none has a bug."""
    fresh = attrs.evolve(settings.with_size(servers), members=0, start={}, variants=())
    world = World.at(new_history(fresh))
    if is_whiteboard:
        play_move(world, acts.Whiteboard(is_on=True))
        for _ in election_attempts(world, 1):
            play_move(world, acts.Elect(1, connected_members(world, 1) or None))
        if followers := reachable(world, acts.Copy, 1):
            play_move(world, acts.Copy(1, followers))
    else:
        play_move(world, acts.Timeout(1))
        run_to(world, lambda _: leader_of(world.hosts) and is_quiet(world))
    return world.moment


def size_sentence(servers: int) -> str:
    """Say how many servers are a majority, and how many can fail."""
    needed = majority(servers)
    spare = servers - needed
    failures = {0: "can't tolerate any failures", 1: "can tolerate 1 failure"}.get(
        spare, f"can tolerate {spare} failures"
    )
    sentence = f"A majority is {needed} out of {servers}, so the cluster {failures}."
    if servers % 2 == 0:
        sentence += f" That's no better than a cluster of {servers - 1}."
    return sentence
