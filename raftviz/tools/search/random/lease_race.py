"""Try to elect a second leader during a lease, and then read from the first one (dissertation §6.4.1).

Independent random actions hardly ever test a lease. It lasts about 100 ms, and in this time a run needs a
partition, an election, a write and a read, in this order. This module always performs these four steps. What
happens before them is random: the servers on which the lease relies receive late messages, or restart.
"""

from raftviz.core.properties.liveness import heal_all, send_write, unused_client
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.targets import held_flights, selector_of
from raftviz.core.sim.links.network import HeldFlight
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft.messages import VOTE_REQUESTS, entries_of
from raftviz.tools.search.random.random_user import RandomSource

_FAST_US = (ms(1), ms(2))
"""The latency, and the duration of a disk write."""

_ROUND_US = ms(20)
"""The time that is enough for an election, or for a client's command."""


def race_against_lease(rng: RandomSource, world: World) -> None:
    """Perform the actions in a new cluster. It needs three members, and a state machine with reads."""
    voters = [*world.settings.configuration.voters]
    read = next(filter(world.settings.options.blank.is_read, ("get x", "get")), None)
    if len(voters) < 3 or read is None:
        return
    _use_leases(world)
    leader, *others = (voters.pop(rng.between(0, len(voters) - 1)) for _ in range(len(voters)))
    needed = (len(others) + 1) // 2
    supporters, rivals = others[:needed], others[needed:]
    if rng.happens(70):
        perform(world, acts.Timeout(rng.one_of(others)))
        _wait(world, 2 * _ROUND_US)
        perform(world, acts.TransferLeadership(leader))
    else:
        perform(world, acts.Timeout(leader))
    holds_entries = rng.happens(70)
    # With an even number of servers, the leader needs the vote of one supporter.
    late = supporters[: len(rivals)]
    _hold_requests(world, leader, late, 2 * _ROUND_US, holds_entries=holds_entries)
    for rival in rivals:
        perform(world, acts.Cut(leader, rival, both=True))
    silence_us = rng.between(*Settings().election_timeout_us)
    _hold_requests(world, leader, late, silence_us, holds_entries=holds_entries)
    _disturb(rng, world, supporters)
    perform(world, acts.Partition(((leader,),)))
    perform(world, acts.Timeout(rivals[0]))
    _wait(world, _ROUND_US)
    send_write(world, unused_client(world), rivals[0])
    _wait(world, _ROUND_US)
    perform(world, acts.Request(read, leader, unused_client(world)))
    _wait(world, _ROUND_US)


def _use_leases(world: World) -> None:
    """Enable leases, with a network and disks that are fast enough for an election during a lease."""
    heal_all(world)
    for action in (
        acts.SetOption("reads", "lease"),
        acts.SetElectionTimeout(Settings().election_timeout_us),
        acts.SetLatency(_FAST_US),
        acts.SetDisk(_FAST_US),
    ):
        perform(world, action)


def _wait(world: World, duration_us: int) -> None:
    world.run_until(world.time_us + duration_us)


def _hold_requests(
    world: World, leader: int, receivers: list[int], duration_us: int, *, holds_entries: bool
) -> None:
    """Continue the run, and hold the leader's vote requests to these servers. Heartbeats always arrive.

    A server that has the leader's no-op entry rejects its late vote request. So entries can be held, too.
    """
    end_us = world.time_us + duration_us
    while world.next_us() <= end_us:
        world.run_until(world.next_us())
        for flight in tuple(world.flights.values()):
            is_moving = not isinstance(flight, HeldFlight)
            if is_moving and flight.source == leader and flight.target in receivers:
                message = flight.message
                if isinstance(message, VOTE_REQUESTS) or (holds_entries and entries_of(message)):
                    perform(world, acts.Hold(selector_of(flight)))
    world.run_until(end_us)


def _disturb(rng: RandomSource, world: World, supporters: list[int]) -> None:
    """Restart some of the servers that have confirmed the lease, and deliver some of the held messages."""
    for server in supporters:
        if rng.happens(25):
            perform(world, acts.Crash(server))
            perform(world, acts.Restart(server))
    for flight in held_flights(world):
        if rng.happens(80 if isinstance(flight.message, VOTE_REQUESTS) else 10):
            perform(world, acts.Deliver(selector_of(flight)))
