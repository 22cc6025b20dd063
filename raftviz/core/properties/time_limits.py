"""How long servers may need, according to their timeouts, clocks and disks."""

from collections.abc import Iterable

from raftviz.core.sim.host import Host
from raftviz.core.sim.server_settings import ServerSettings, settings_of
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import World
from raftviz.raft.server import Leader

TIMELY = 10
"""The shortest election timeout must be at least this many times as long as the message latency
(§5.6).
"""

_MOST_ELECTIONS = 50
"""The most elections that are expected before a server wins. Some timeouts prevent every election."""


def settings_in_force(world: World) -> list[ServerSettings]:
    """Return the current settings of each server."""
    return [settings_of(world.settings, world.network, server) for server in world.hosts]


def max_election_us(world: World) -> int:
    """Return how many µs the cluster may need to elect a leader.

    This is the longest timer of a server, multiplied by the expected number of elections. If
    messages and disk writes are slow, split votes are frequent, so more elections are expected.
    """
    servers = settings_in_force(world)
    round_us = 2 * (max(own.disk_us[1] for own in servers) + world.network.longest_latency_us)
    return max(max(_elections_us(own, round_us), round_us + own.apply_us) for own in servers)


def _elections_us(own: ServerSettings, round_us: int) -> int:
    shortest, longest = (own.real_us(end) for end in own.election_timeout_us)
    elections = min(1 + round_us // max(1, min(shortest, longest - shortest)), _MOST_ELECTIONS)
    return max(longest * elections, own.real_us(own.heartbeat_us))


def busy_until_us(hosts: Iterable[Host], *, with_elections: bool = True) -> int:
    """Return when the running timers, writes and applies end. A change of the settings does not affect them."""
    ends = [0]
    for host in hosts:
        ends += [write.done_us for write in host.disk.writes]
        ends += [pending.due_us for pending in host.applies[-1:]]
        if with_elections or isinstance(host.server.role, Leader):
            ends.append(host.timer_us)
    return max(end for end in ends if end < NEVER)


def is_timely(settings: Settings) -> bool:
    """Return whether a cluster with these settings and a fast network soon has a stable leader (§5.6).

    The election timeouts must be random, and long enough for the two disk writes of an election. A
    heartbeat must arrive before nearly all of them.
    """
    shortest, longest = settings.election_timeout_us
    latency_us, spread_us = shortest // TIMELY, longest - shortest
    heartbeat_us = settings.heartbeat_us * (1 + settings.drift) + latency_us
    return (
        2 * spread_us >= latency_us
        and 2 * (settings.disk_us[1] + latency_us) < longest
        and heartbeat_us <= (shortest + spread_us // TIMELY) * (1 - settings.drift)
    )
