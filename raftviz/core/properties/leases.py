"""Find out why a lease was unsafe, although the leader followed the rules (dissertation §6.4.1).

A leader assumes that no other server votes before the lease ends. This is true if all clocks are nearly
correct, and if all servers use leases with an election timeout that is not shorter than the leader's.
"""

from collections.abc import Iterator

from raftviz.core.properties.branch_facts import BranchFacts
from raftviz.core.properties.properties import BrokenAssumption
from raftviz.core.sim.history import NETWORK
from raftviz.core.sim.host import Host
from raftviz.core.sim.keyed_random import KeyedRandom
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.server_settings import ServerSettings, settings_of, speed_words, with_timers
from raftviz.core.sim.timeouts import Timeouts
from raftviz.core.sim.units import US_PER_S, ms_words
from raftviz.raft.extensions.reasons import READ_WITH_LEASE
from raftviz.raft.server import Leader

CLOCKS = "bounded clock error"
SAME_LEASES = "the same lease settings on all servers"

_Timing = tuple[Network, Timeouts]
"""The settings during a part of a lease, and the timers that result from them."""


def broken_lease(facts: BranchFacts, number: int) -> BrokenAssumption | None:
    """If a leader answered a read with a lease in this event, return the assumption that made it unsafe.

    Return None if the settings keep leases safe, or if a bug let the leader use an expired lease. Only
    the servers that had already moved on to a later term can have made the lease unsafe.
    """
    recording = facts.history.recording
    if number < 0 or (recording and "drift" in recording.untold):
        return None
    record, settings = facts.branch[number], facts.history.settings
    host = record.before
    if not isinstance(host, Host) or all(b.reason != READ_WITH_LEASE for b in record.because):
        return None
    leader, tasks = host.id, host.server.as_leader.tasks
    own = settings_of(settings, facts.history.network_at(facts.branch, number), leader)
    beats = with_timers(settings, own).cluster.lease_beats
    if tasks.beats >= tasks.lease_until:
        return None
    settings = settings.grown_to(len(facts.history.servers_at(facts.branch, number)))
    timings = [
        (network, Timeouts(settings, KeyedRandom(settings.seed), network))
        for network in _networks_since(facts, number, leader, tasks.lease_until - beats)
    ]
    lease_us = beats * max(timeouts.heartbeat_us[leader] for _, timeouts in timings)
    configuration = host.server.log.configuration or facts.initial_configuration
    early = [
        (server, (network, timeouts))
        for server in configuration.members
        for network, timeouts in timings
        if facts.history.host_at(facts.branch, server, number).server.current_term
        > host.server.current_term
        and (
            timeouts.shortest_us[server] < lease_us
            or network.current_options(settings.options, server).reads != "lease"
        )
    ]
    if not early:
        return None
    return _wrong_clocks(facts, leader, timings, early) or _other_settings(
        facts, leader, own, early
    )


def _networks_since(facts: BranchFacts, number: int, leader: int, beat: int) -> Iterator[Network]:
    """Yield the networks from event ``number`` back to the leader's heartbeat with the number ``beat``."""
    yield facts.history.network_at(facts.branch, number)
    for earlier in range(number - 1, -1, -1):
        record = facts.branch[earlier]
        before = record.before
        if record.part == NETWORK and isinstance(before, Network) and record.after is not before:
            yield before
        elif record.part == leader and isinstance(before, Host):
            role = before.server.role
            if not isinstance(role, Leader) or role.tasks.beats < beat:
                return


def _wrong_clocks(
    facts: BranchFacts, leader: int, timings: list[_Timing], early: list[tuple[int, _Timing]]
) -> BrokenAssumption | None:
    """Name a leader whose clock was too slow, and the followers in ``early`` whose clocks were too fast."""
    bound = facts.history.settings.options.clock_drift
    slowest = min(_speed(timeouts, leader) for _, timeouts in timings)
    speeds = {leader: slowest} if slowest < round(1 - bound, 6) else {}
    for server, (_, timeouts) in early:
        if (speed := _speed(timeouts, server)) > round(1 + bound, 6):
            speeds.setdefault(server, speed)
    if not speeds:
        return None
    name = facts.history.naming.name
    clocks = (f"{name(server)}'s clock ran at {speed_words(at)}" for server, at in speeds.items())
    return BrokenAssumption(
        CLOCKS,
        f"{', and '.join(clocks)} of the correct speed, but {name(leader)}'s lease assumes an error of at most "
        f"{speed_words(bound)}",
    )


def _speed(timeouts: Timeouts, server: int) -> float:
    """Return the speed of a server's clock, including its drift."""
    return round(US_PER_S / timeouts.real_us(server, US_PER_S), 4)


def _other_settings(
    facts: BranchFacts, leader: int, own: ServerSettings, early: list[tuple[int, _Timing]]
) -> BrokenAssumption | None:
    """Name the followers in ``early`` that use no leases, or a shorter election timeout than the leader."""
    name, assumed_us = facts.history.naming.name, own.election_timeout_us[0]
    causes: dict[int, str] = {}
    for server, (network, _) in early:
        other = settings_of(facts.history.settings, network, server)
        if other.options.reads != "lease":
            causes.setdefault(server, f"{name(server)} wasn't using leases")
        elif (shortest_us := other.election_timeout_us[0]) < assumed_us:
            words = f"{name(server)}'s shortest election timeout was {ms_words(shortest_us)}"
            causes.setdefault(server, words)
    if not causes:
        return None
    return BrokenAssumption(
        SAME_LEASES,
        f"{', and '.join(causes.values())}, but {name(leader)}'s lease assumes that no server votes for "
        f"{ms_words(assumed_us)} after a heartbeat",
    )
