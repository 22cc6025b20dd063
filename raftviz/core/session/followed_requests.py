"""Follow the requests that the user has typed, until their clients have a response.

Playback is slow while a message that such a request has caused is in flight. Playback pauses at the
response. A leader without a majority never responds, and the client then tries the other servers. This
would hide that the first server failed, so playback also pauses at the client's first timeout.
"""

from collections.abc import Iterator
from typing import TYPE_CHECKING

from raftviz.core.session.selection import Picked, PickedClient, PickedEntry
from raftviz.core.sim.clients.client import IGNORE_HINT, WAIT_FOR_LEADER, Client
from raftviz.core.sim.events import TimedOut, Woke
from raftviz.core.sim.history import Branch, Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import US_PER_MS, US_PER_S
from raftviz.raft.log import Command

if TYPE_CHECKING:
    from raftviz.core.session.history_cursor import HistoryCursor

MESSAGE_S = 1.3
"""The number of real seconds in which playback shows each message of a followed request."""

WAITING_SPEED = 0.1
"""The highest speed while no message of a followed request is in flight, in simulated seconds per second."""

_SLOW_ATTEMPTS = 6
"""Playback shows only the first attempts of a client slowly. Without a majority, the attempts never end."""


class FollowedRequest:
    """Reads the events of a branch that belong to the request in the event ``number``."""

    def __init__(self, branch: Branch, number: int) -> None:
        self.branch, self.number = branch, number
        self.client = branch[number].part
        self.timeout: int | None = None
        """The number of the event in which the client first gave up waiting for a server."""
        self.response: int | None = None
        """The number of the event in which the client received its response."""
        self.entries: set[PickedEntry] = set()
        """The copies of the command that servers have stored."""
        self._read = number
        self._command: Command | None = None
        self._is_slow = True
        self._is_unanswered = False
        """Whether the server that the client asked last has sent nothing back."""
        self._effects: set[int] = set()
        """The numbers of the events that the request has caused, directly or indirectly."""
        self._slow: list[tuple[int, int, float]] = []
        """The start and the end of each period with a message of the request, and the speed in it."""

    def read(self, count: int) -> None:
        """Read the first ``count`` events of the branch."""
        while self._read < count and self.response is None:
            self._note(self._read, self.branch[self._read])
            self._read += 1

    def _note(self, number: int, record: Record) -> None:
        after = record.after
        if isinstance(after, Client) and after.id == self.client:
            self._note_client(number, record, after)
        elif isinstance(after, Host):
            self._note_entries(record, after)
        is_effect = record.cause in self._effects and not isinstance(record.event, TimedOut)
        if not self._is_slow:
            return
        if is_effect or record.part == self.client:
            self._effects.add(number)
        for flight in record.flights:
            if number in self._effects or flight.target == self.client:
                now, duration_us = record.time_us, max(flight.arrives_us - record.time_us, 0)
                # Stay slow a little longer, because the receiver writes to its disk before it responds.
                speed = max(duration_us, US_PER_MS) / US_PER_S / MESSAGE_S
                self._slow.append((now, now + duration_us * 5 // 4, speed))

    def _note_client(self, number: int, record: Record, client: Client) -> None:
        if client.operation is None:
            self.response = number
            return
        self._command = client.operation.command
        self._is_slow = client.operation.attempts <= _SLOW_ATTEMPTS
        if isinstance(record.event, Woke) and self._is_unanswered and self.timeout is None:
            self.timeout = number
        if record.flights:
            self._is_unanswered = True
        elif any(because.reason in (WAIT_FOR_LEADER, IGNORE_HINT) for because in record.because):
            self._is_unanswered = False

    def _note_entries(self, record: Record, host: Host) -> None:
        log, before = host.server.log, record.before
        if isinstance(before, Host) and before.server.log is not log:
            for entry in log.slice(log.last_common_index(before.server.log) + 1, log.last_index):
                if entry.command == self._command:
                    self.entries.add(PickedEntry(host.id, entry.index, entry.term))

    def speed_limit(self, time_us: float) -> float:
        """Return the highest playback speed at this time, in simulated seconds per real second."""
        speeds = [speed for start_us, end_us, speed in self._slow if start_us <= time_us < end_us]
        return min(speeds, default=WAITING_SPEED)


class FollowedRequests:
    """The requests that playback follows. Going back to a time before a request ends the following."""

    def __init__(self, cursor: "HistoryCursor") -> None:
        self._cursor = cursor
        self._requests: list[FollowedRequest] = []

    def __bool__(self) -> bool:
        return bool(self._requests)

    def add(self) -> None:
        """Follow the request that a client sent in the last event before the displayed time."""
        self._requests.append(FollowedRequest(self._cursor.branch, self._cursor.count - 1))

    def clear(self) -> None:
        """Stop following all requests."""
        self._requests.clear()

    def _current(self) -> list[FollowedRequest]:
        """Return the requests that have no response, or that received it in the last event."""
        branch, count, current = self._cursor.branch, self._cursor.count, []
        for known in self._requests:
            if known.number < min(count, branch.shared_with(known.branch)):
                request = known if known.branch is branch else FollowedRequest(branch, known.number)
                request.read(count)
                if request.response is None or count <= request.response + 1:
                    current.append(request)
        self._requests = current
        return current

    def speed_limit(self) -> float | None:
        """Return the highest speed now, in simulated seconds per real second, or None if there is no limit."""
        return min(
            (request.speed_limit(self._cursor.time_us) for request in self._current()), default=None
        )

    def reason_to_pause(self) -> str:
        """Return a sentence that says why playback pauses after the last event, or an empty text."""
        last = self._cursor.count - 1
        for request in self._current():
            if last in (request.response, request.timeout):
                return _reason(self._cursor.moment, request)
        return ""

    def highlighted(self) -> frozenset[Picked]:
        """Return the clients of the requests, and their entries in the logs at the displayed time."""
        return frozenset(
            thing for request in self._current() for thing in _things(self._cursor.moment, request)
        )


def _things(moment: Moment, request: FollowedRequest) -> Iterator[Picked]:
    yield PickedClient(request.client)
    for entry in request.entries:
        log = moment.history.host_at(moment.branch, entry.server, moment.count).server.log
        if log.term_at(entry.index) == entry.term:
            yield entry


def _reason(moment: Moment, request: FollowedRequest) -> str:
    record, client = moment.branch[moment.count - 1], moment.naming.name(request.client)
    if request.response == moment.count - 1:
        return f"Paused: {client} has its response."
    assert isinstance(record.before, Client)
    assert record.before.operation is not None
    server = moment.naming.name(record.before.operation.asked)
    tried = moment.naming.name(record.flights[0].target)
    again = " again" if tried == server else ""
    return f"Paused: {server} has not responded in time.\n{client} now tries {tried}{again}."
