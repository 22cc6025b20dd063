"""Predict how many events a long wait will have, so that a scenario that can't fit is refused early.

The rate so far only says something about the future if the cluster is steady: its leader can't be
replaced, and no backlog makes it busier than it will be later. Any other cluster gets no prediction.
"""

from raftviz.core.sim.history import Moment
from raftviz.core.sim.settling import is_settled, longest_silence_us
from raftviz.core.sim.world import World

_HEARTBEATS = 100
"""Events come in bursts, so a rate only holds over at least this many heartbeat intervals."""

_SURE_SHARE = 2 / 3
"""The share of the measured rate that the prediction counts on. A steady rate varies by a few percent."""

_USUAL_LAG = 2
"""The number of entries that a server can be behind without having a backlog."""


class EventForecast:
    """Measures the rate of events between calls of ``least_events``."""

    def __init__(self) -> None:
        self._steady: Moment | None = None
        """The moment since which the cluster has been steady."""

    def least_events(self, world: World, end_us: int) -> float:
        """Return how many more events are sure to happen without an action until ``end_us``, or 0."""
        start, now = self._steady, world.moment
        if (
            not start
            or start.branch is not now.branch
            or any(now.branch.acts(start.count, now.count))
        ):
            self._steady = now if _is_steady(world) else None
            return 0
        span_us, left_us = now.time_us - start.time_us, end_us - now.time_us
        if min(span_us, left_us) < _HEARTBEATS * world.settings.heartbeat_us:
            return 0
        return _SURE_SHARE * (now.count - start.count) * left_us / span_us


def _is_steady(world: World) -> bool:
    # A follower can drop a read, and its client then sends nothing until it times out.
    if world.settings.options.reads != "log" or world.network.load:
        return False
    if any(client.operation and not client.every_us for client in world.clients.values()):
        return False
    silence_us = longest_silence_us(world.moment)
    if silence_us is None or not is_settled(world, silence_us):
        return False
    running = [host.server for host in world.hosts.values() if host.is_up]
    last_index = max(server.log.last_index for server in running)
    return all(last_index - server.last_applied <= _USUAL_LAG for server in running)
