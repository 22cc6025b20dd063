"""Recognize a cluster whose leader cannot change any more, so that its future needs no simulation.

If correct servers follow one leader on a reliable and fast network, no further election can begin, and no
property can be violated. Most events of a future would be the heartbeats of such a cluster. The rules here are
cautious: after any action that they do not list, no cluster counts as settled.
"""

from collections.abc import Iterable, Iterator

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment
from raftviz.core.sim.world import World
from raftviz.raft.quorum import is_quorum
from raftviz.raft.server import Candidate, Follower

_TOLERATED = frozenset({
    acts.Crash, acts.Restart, acts.Timeout, acts.Pause, acts.Resume, acts.SendBatch, acts.Compact,
    acts.Request, acts.SetRequests, acts.Wake, acts.Reseed, acts.RedrawTimer,
    acts.Partition, acts.Heal, acts.Cut, acts.Restore,
    acts.Isolate, acts.CrashSite, acts.RestartSite, acts.IsolateSite, acts.PlaceServer,
    acts.SetLoss, acts.SetDuplication, acts.SetReorder, acts.SetLatency,
    acts.Drop, acts.Duplicate, acts.Delay, acts.Deliver, acts.Hold, acts.Release,
})  # fmt: skip
"""The actions that change neither the algorithm, nor the members, nor the timing of servers and disks."""


_HARMLESS = _TOLERATED | {
    acts.SetElectionTimeout, acts.SetHeartbeat, acts.SetDisk, acts.SetLoad, acts.SetOption,
}  # fmt: skip
"""The actions that Raft's safety doesn't depend on, unless they make reads unsafe."""


def is_safe(moment: Moment, later: Iterable[acts.Action]) -> bool:
    """Return whether Raft guarantees its properties after this moment, if only these actions follow."""
    actions = [*_actions_before(moment), *later]
    reads = [act.value for act in actions if type(act) is acts.SetOption and act.name == "reads"]
    return _is_plain(moment, reads) and _HARMLESS.issuperset(map(type, actions))


def _is_plain(moment: Moment, reads: Iterable[object] = ()) -> bool:
    history, settings = moment.history, moment.history.settings
    is_odd = history.needs_own_rules or settings.variants or settings.start or settings.drift
    return not is_odd and {settings.options.reads, *reads} <= {"log", "index"}


def _actions_before(moment: Moment) -> Iterator[acts.Action]:
    events = (record.event for record in moment.branch.acts(0, moment.count))
    return (event.act for event in events if isinstance(event, ActionPerformed))


def longest_silence_us(moment: Moment) -> int | None:
    """Return the longest time between two heartbeats at a follower, in any future of this moment.

    Return None if a leader could be replaced, or if a property could be violated.
    """
    history, network = moment.history, moment.state.network
    settings, qualities = history.settings, network.all_qualities
    is_reliable = not (network.cuts or network.groups or any(quality.loss for quality in qualities))
    if not (_is_plain(moment) and is_reliable):
        return None
    if not _TOLERATED.issuperset(map(type, _actions_before(moment))):
        return None
    # The time includes the response, which CheckQuorum waits for.
    round_trip_us = 2 * max(quality.slowest_us for quality in qualities) + 4 * settings.disk_us[1]
    silence_us = settings.heartbeat_us + round_trip_us
    return (
        silence_us if silence_us < settings.election_timeout_us[0] - settings.heartbeat_us else None
    )


def is_settled(world: World, silence_us: int) -> bool:
    """Return whether the cluster has a leader whose next heartbeat reaches all running members in time."""
    leader = leader_of(world.hosts)
    if leader is None:
        return False
    members, term = world.cluster.configuration_of(leader.server), leader.server.current_term
    for host in world.hosts.values():
        server = host.server
        if server.current_term > term:
            return False
        if host is not leader and host.is_up and host.id in members.members:
            # A candidate of the same term cannot win, and steps down at the heartbeat.
            role = type(server.role)
            waits = role is Follower or (role is Candidate and server.current_term == term)
            if not waits or host.timer_us <= world.time_us + silence_us:
                return False
    return is_quorum([host.id for host in world.hosts.values() if host.is_up], members)
