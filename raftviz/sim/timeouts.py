"""The durations for which the timers of the servers run: election timeouts and heartbeat intervals."""

from raftviz.sim.host import Host
from raftviz.sim.keyed_random import KeyedRandom, Purpose
from raftviz.sim.settings import Settings


class Timeouts:
    """The timeouts of a simulation.

    If the clock of a server is too fast or too slow, all timeouts of this server are shorter or
    longer.
    """

    def __init__(self, settings: Settings, chance: KeyedRandom) -> None:
        self._settings = settings
        self._chance = chance
        servers = range(1, settings.servers + 1)
        self.heartbeat_us = {n: self._with_drift(n, settings.heartbeat_us) for n in servers}
        """The time between two heartbeats of each server, if the server is the leader."""
        shortest_us, longest_us = settings.election_timeout_us
        self.shortest_us = {n: self._with_drift(n, shortest_us) for n in servers}
        """The shortest election timeout of each server."""
        self._election_us = {
            n: chance.series(shortest_us, longest_us, Purpose.ELECTION_TIMEOUT, n, 0)
            for n in servers
        }

    def draw(self, server: int, now_us: int) -> int:
        """Return a random election timeout for a timer that ``server`` sets now (§5.2)."""
        drawn = self._election_us[server](now_us, 0)
        return self._with_drift(server, drawn) if self._settings.drift else drawn

    def heard_recently(self, host: Host, now_us: int) -> bool:
        """Return whether a working leader set the timer less than the shortest election timeout ago."""
        return host.timer_by_leader and now_us - host.timer_from_us < self.shortest_us[host.id]

    def _with_drift(self, server: int, duration_us: int) -> int:
        """Return how long ``duration_us`` takes if the server measures this time with its own clock."""
        drift = self._settings.drift
        if not drift:
            return duration_us
        thousandth = self._chance.between(-1000, 1000, Purpose.DRIFT, server, 0, 0)
        return max(1, round(duration_us * (1 + drift * thousandth / 1000)))
