"""Measures the effect of the settings: how long requests take, and how often the cluster has a leader."""

from collections import deque

from raftviz.core.compare.leaderless_time import WorkingLeaders
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.history import NETWORK, Branch, Moment, Record
from raftviz.core.sim.units import duration_words

MOST_EVENTS = 4_000
"""After a jump in time, only so many events are read. Dragging the timeline then stays smooth."""

_REQUESTS = 3
"""The number of response times that are shown."""


class Effects:
    """Follows the displayed time. During playback, it reads each event only once."""

    def __init__(self) -> None:
        self.took_us: deque[int] = deque(maxlen=_REQUESTS)
        """The response times of the last requests, the oldest first."""
        self._branch: Branch | None = None
        self._count = 0
        self._working: WorkingLeaders | None = None
        self._since_us = self._read_us = self._led_us = 0

    @property
    def _leaders(self) -> list[int]:
        return self._working.servers if self._working else []

    def follow(self, moment: Moment) -> None:
        """Read the events up to a moment."""
        branch, count = moment.branch, moment.count
        if branch is not self._branch or not 0 <= count - self._count <= MOST_EVENTS:
            self._begin(Moment(moment.history, branch, max(0, count - MOST_EVENTS), 0))
        for record in branch.records(self._count, count):
            self._read(record)
        self._count = count

    def _begin(self, moment: Moment) -> None:
        self._branch, self._count = moment.branch, moment.count
        self._working = WorkingLeaders(moment.history, moment.state)
        self._since_us = self._read_us = moment.branch.time_at(moment.count)
        self._led_us = 0
        self.took_us.clear()

    def _read(self, record: Record) -> None:
        before, after = record.before, record.after
        if self._leaders:
            self._led_us += record.time_us - self._read_us
        self._read_us = record.time_us
        assert self._working is not None
        self._working.read(record)
        if isinstance(after, Client):
            if isinstance(before, Client) and before.operation and after.answered > before.answered:
                self.took_us.append(record.time_us - before.operation.invoked_us)
        elif record.part == NETWORK and after is not before:
            self._since_us, self._led_us = record.time_us, 0

    def leader_share(self, time_us: int) -> float:
        """Return the fraction of the time since the last change of the settings in which a leader could work."""
        if time_us <= self._since_us:
            return float(bool(self._leaders))
        led_us = self._led_us + (time_us - self._read_us if self._leaders else 0)
        return led_us / (time_us - self._since_us)

    def requests_text(self, moment: Moment) -> str:
        """Return how long the current request has waited, and the last response times, the latest first."""
        times = [duration_words(took_us) for took_us in reversed(self.took_us)]
        clients = moment.state.clients.values()
        if sent := [client.operation.invoked_us for client in clients if client.operation]:
            waited = duration_words(max(0, moment.time_us - min(sent)))
            earlier = ", ".join(times[: _REQUESTS - 1])
            return f"waiting for {waited}" + (f" (before: {earlier})" if earlier else "")
        return ", ".join(times) or "no writes yet"

    def leader_text(self, moment: Moment) -> str:
        """Return the leader, and for which part of the time the cluster had a leader."""
        now = moment.naming.names(sorted(self._leaders)) if self._leaders else "none"
        if moment.time_us <= self._since_us:
            return now
        share = self.leader_share(moment.time_us)
        span = duration_words(moment.time_us - self._since_us)
        return f"{now} (the cluster had a leader for {share:.0%} of the last {span})"
