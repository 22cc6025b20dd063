"""The durations for which the timers of the servers run: election timeouts and heartbeat intervals."""

from collections.abc import Iterable, Iterator
from itertools import takewhile

from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.keyed_random import KeyedRandom, Purpose
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.server_settings import settings_of, with_timers
from raftviz.core.sim.settings import Settings
from raftviz.raft.extensions.leader_protection import is_current_response, leader_may_work
from raftviz.raft.messages import VOTE_REQUESTS, Message
from raftviz.raft.server import Server


class Timeouts:
    """The timeouts of a simulation.

    If the clock of a server is too fast or too slow, all timeouts of this server are shorter or
    longer.
    """

    def __init__(self, settings: Settings, chance: KeyedRandom, network: Network) -> None:
        self._settings = settings
        self._chance = chance
        usual = settings_of(settings, network)
        self._own = own = {
            n: settings_of(settings, network, n) if n in network.overrides else usual
            for n in range(1, settings.servers + 1)
        }
        self._has_wrong_clock = bool(settings.drift) or any(it.clock != 1 for it in own.values())
        self.heartbeat_us = {n: self.real_us(n, it.heartbeat_us) for n, it in own.items()}
        """The time between two heartbeats of each server, if the server is the leader."""
        self.shortest_us = {n: self.real_us(n, it.election_timeout_us[0]) for n, it in own.items()}
        """The shortest election timeout of each server."""
        self._election_us = {
            n: chance.series(*it.election_timeout_us, Purpose.ELECTION_TIMEOUT, n, 0)
            for n, it in own.items()
        }

    def batch_us(self, server: int) -> int:
        """Return how long a leader collects commands before it sends them."""
        return self._own[server].real_us(self._settings.batch_us)

    def draw(self, server: int, now_us: int) -> int:
        """Return a random election timeout for a timer that ``server`` sets now (§5.2)."""
        drawn = self._election_us[server](now_us, 0)
        return self.real_us(server, drawn) if self._has_wrong_clock else drawn

    def redraw(self, host: Host, now_us: int) -> int:
        """Return another random end for a running election timer, with the same start.

        All ends after ``now_us`` are equally likely. If no such end is possible, return the present end.
        """
        server, start_us = host.id, host.timer_from_us
        first_us = max(start_us + self.shortest_us[server], now_us + 1)
        last_us = start_us + self.real_us(server, self._own[server].election_timeout_us[1])
        if first_us > last_us:
            return host.timer_us
        return self._chance.between(first_us, last_us, Purpose.REDRAW, server, 0, now_us)

    def heard_recently(self, host: Host, now_us: int) -> bool:
        """Return whether the server heard from a leader less than the shortest election timeout ago."""
        return host.heard_us is not None and now_us - host.heard_us < self.shortest_us[host.id]

    def believes_in_leader(
        self, host: Host, request: Message, now_us: int, earlier: Iterable[Record]
    ) -> bool:
        """Return ``Received.heard_recently`` for a message. ``earlier`` are the events before it, newest first."""
        if not isinstance(request, VOTE_REQUESTS) or not self.heard_recently(host, now_us):
            return False
        if not self._settings.limits_protection:
            return True
        members = host.server.log.configuration or self._settings.configuration
        responders = self._responders(host.server, now_us, earlier)
        return leader_may_work(
            host.server,
            members,
            request,
            responders,
            ignores_removed=self._settings.ignores_removed,
        )

    def _responders(self, leader: Server, now_us: int, earlier: Iterable[Record]) -> Iterator[int]:
        """Yield the servers that have recently responded to a leader.

        Leaders receive few vote requests. So this search costs less than noting each response in the host.
        """
        own = with_timers(self._settings, self._own[leader.id])
        since_us = now_us - self.real_us(leader.id, own.quorum_timeout_us)
        for record in takewhile(lambda record: record.time_us > since_us, earlier):
            event = record.event
            if (
                record.part == leader.id
                and isinstance(event, Delivered)
                and is_current_response(leader, event.flight.message)
            ):
                yield event.flight.source

    def real_us(self, server: int, duration_us: int) -> int:
        """Return how long ``duration_us`` takes if the server measures this time with its own clock."""
        duration_us, drift = self._own[server].real_us(duration_us), self._settings.drift
        if not drift:
            return duration_us
        # The error belongs to the clock, so the action “reseed” does not change it.
        thousandth = KeyedRandom(self._settings.seed).between(
            -1000, 1000, Purpose.DRIFT, server, 0, 0
        )
        return max(1, round(duration_us * (1 + drift * thousandth / 1000)))
