"""What the search for a harm tries while the clock runs.

These are an election, a write, a crash, a heartbeat, and a network that heals or splits.
"""

from collections.abc import Iterator
from functools import partial

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.possible_moves import election_attempts, next_request
from raftviz.core.sim.branch_statistics import is_leading
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.host import CRASHED
from raftviz.core.sim.world import World
from raftviz.tools.consequences.attempts import (
    Attempt,
    crash_and_restart,
    has_quorum,
    play,
    possible_voters,
    reached,
)
from raftviz.tools.consequences.future import Future


def first_attempts(world: World, decision: OpenDecision) -> Iterator[Attempt]:
    """Yield the ways to continue while the effects of the decision are still on their way."""
    me, sender = decision.server.id, decision.flight.source
    yield Future.settle
    if world.hosts[me].disk.writes:
        yield partial(crash_and_restart, me)
    if not world.network.groups:
        for group in ((me,), (*sorted((me, sender)),)):
            yield partial(play, acts.Partition((group,)))


def later_attempts(world: World) -> Iterator[Attempt]:
    """Yield the ways to continue in a quiet cluster."""
    leaders = [host for host in world.hosts.values() if is_leading(host)]
    for host in leaders:
        if has_quorum(world, host, reached(world, host.id)):
            yield partial(_write, host.id)
        yield partial(_heartbeat, host.id)
    for host in world.hosts.values():
        if not is_leading(host) and has_quorum(world, host, possible_voters(world, host)):
            yield partial(_elect, host.id)
    if world.network.groups or world.network.cuts:
        yield partial(play, acts.Heal())
    for host in world.hosts.values():
        if host.status is CRASHED:
            yield partial(play, acts.Restart(host.id))


def _write(leader: int, future: Future) -> None:
    future.play(next_request(future.world, leader))


def _heartbeat(leader: int, future: Future) -> None:
    future.begin(None)
    future.run(future.world.hosts[leader].timer_us)
    future.settle()


def _elect(candidate: int, future: Future) -> None:
    """Let a server win an election. It restarts voters and heals the network only if it must."""
    world = future.world
    host = world.hosts[candidate]
    voters = possible_voters(world, host)
    must_heal = not has_quorum(world, host, voters & reached(world, candidate, needs_up=False))
    for other in [*world.hosts.values()]:
        # Students expect no election while a leader works. But a leader of the new term is a rival.
        is_in_way = must_heal or not world.network.is_cut(other.id, candidate)
        is_rival = other.server.current_term == host.server.current_term + 1
        is_needed = not has_quorum(world, host, voters - {other.id})
        if is_leading(other) and is_in_way and not (is_rival or is_needed):
            future.play(acts.Crash(other.id))
            voters.discard(other.id)
    if must_heal:
        future.play(acts.Heal())
    for server in sorted(voters, key=lambda voter: voter != candidate):
        is_enough = has_quorum(world, host, voters & reached(world, candidate))
        if world.hosts[server].status is CRASHED and (server == candidate or not is_enough):
            future.play(acts.Restart(server))
    for _ in election_attempts(world, candidate):
        future.play(acts.Timeout(candidate))
