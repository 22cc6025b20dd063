"""Count what became of the clients' writes, and find the longest stall.

A write has *succeeded* if its client got the result. It has *failed* if it can never happen: servers rejected
every attempt, and also every copy that the network made of one. If a client gives up on any other write, the
result is *unknown*. Only the clients of a load give up.

A *stall* lasts from when a client starts waiting, or from a success that leaves others waiting, to the next success.
"""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterable, Sequence
from operator import attrgetter
from typing import NamedTuple
from weakref import proxy, ref

import attrs

from raftviz.core.sim.clients.client import Client, Operation
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment, Record, State
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import NEVER
from raftviz.raft.addresses import Address
from raftviz.raft.log import Command
from raftviz.raft.messages import ClientRequest
from raftviz.raft.reasons import SEND_TO_LEADER
from raftviz.raft.state_machine import SESSION_EXPIRED, session_limit
from raftviz.system.measured import Measured


class Stall(NamedTuple):
    """A time in which clients waited and no write succeeded. If it ``is_cut_off``, no success has ended it."""

    start_us: int = 0
    end_us: int = 0
    is_cut_off: bool = False

    @property
    def length_us(self) -> Measured:
        """How long the stall lasted, or at least lasts."""
        return Measured.of(self.end_us - self.start_us, is_cut_off=self.is_cut_off)


@attrs.frozen
class WriteCounts:
    """What has become of the writes up to some time. ``latencies_us`` has one value for each success."""

    succeeded: int = 0
    failed: int = 0
    unknown: int = 0
    open: int = 0
    latencies_us: tuple[int, ...] = ()
    stall: Stall = attrs.field(factory=Stall)
    """The longest stall."""
    stalled_since_us: int | None = None
    """When the stall began that hasn't ended yet, if there is one. It needn't be the longest."""
    has_load: bool = False
    """Whether any of the writes belongs to a load."""

    @property
    def ended(self) -> int:
        """The number of writes that are no longer open."""
        return self.succeeded + self.failed + self.unknown


@attrs.define
class _OpenRequest:
    """An open request. It ``is_counted`` if it's a write that began after the reader's start."""

    began_us: int
    site: str
    is_write: bool
    is_counted: bool
    command: Command
    copies: set[int] = attrs.field(factory=set)
    """The messages that have carried the command, and that no server has rejected."""


class _Tally:
    """The times at which the writes of some clients began and ended, so that any time can be looked up."""

    def __init__(self) -> None:
        self.began_us: list[int] = []
        self.succeeded_us: list[int] = []
        self.failed_us: list[int] = []
        self.unknown_us: list[int] = []
        self.latencies_us: list[int] = []
        self.waiting = 0
        self.load_us = NEVER
        """When the first write of a load began."""
        self._stalls: list[Stall] = []
        self._longest: list[Stall] = []
        """For each of the ``_stalls``, the longest one so far."""
        self._stalled_us: int | None = None
        self._waiting_writes = 0

    def begin(self, request: _OpenRequest, now_us: int) -> None:
        self.waiting += 1
        if request.is_write:
            self._waiting_writes += 1
        if request.is_counted:
            self.began_us.append(now_us)
        if self._stalled_us is None:
            self._stalled_us = now_us

    def end(
        self, request: _OpenRequest, now_us: int, *, has_succeeded: bool, has_failed: bool
    ) -> None:
        self.waiting -= 1
        if request.is_write:
            self._waiting_writes -= 1
        # A server can answer some reads alone, so they say nothing about the writes that wait.
        if has_succeeded and (request.is_write or not self._waiting_writes):
            self.end_stall(now_us, is_cut_off=False)
        if not request.is_counted:
            return
        if has_succeeded:
            self.succeeded_us.append(now_us)
            self.latencies_us.append(now_us - request.began_us)
        else:
            (self.failed_us if has_failed else self.unknown_us).append(now_us)

    def end_stall(self, now_us: int, *, is_cut_off: bool) -> None:
        if self._stalled_us is not None:
            stall = Stall(self._stalled_us, now_us, is_cut_off)
            self._stalls.append(stall)
            self._longest.append(max((*self._longest[-1:], stall), key=_length_us))
        self._stalled_us = now_us if self.waiting else None

    def counts(self, time_us: int) -> WriteCounts:
        began, succeeded, failed, unknown = (
            bisect_right(times, time_us)
            for times in (self.began_us, self.succeeded_us, self.failed_us, self.unknown_us)
        )
        over = bisect_right(self._stalls, time_us, key=attrgetter("end_us"))
        longest = self._longest[over - 1] if over else Stall()
        since_us = self._stalls[over].start_us if over < len(self._stalls) else self._stalled_us
        if since_us is None or since_us > time_us:
            since_us = None
        else:
            longest = max(longest, Stall(since_us, time_us, is_cut_off=True), key=_length_us)
        still_open = began - succeeded - failed - unknown
        latencies_us = tuple(self.latencies_us[:succeeded])
        has_load = self.load_us <= time_us
        return WriteCounts(
            succeeded, failed, unknown, still_open, latencies_us, longest, since_us, has_load
        )


def _length_us(stall: Stall) -> int:
    return stall.end_us - stall.start_us


class WriteReader:
    """Reads the events that follow a ``start``, each once, and knows the counts for any time among them.

    Writes that are already open at the start aren't counted, but they can begin or end a stall.
    """

    def __init__(self, settings: Settings, start: State) -> None:
        self._is_read = settings.options.blank.is_read
        self._network = start.network
        self._open: dict[Address, _OpenRequest] = {}
        self._all = _Tally()
        self._sites: dict[str, _Tally] = defaultdict(_Tally)
        for client in start.clients.values():
            if client.operation:
                self._begin(client, client.operation, start.time_us, is_new=False)

    def counts(self, time_us: int, site: str | None = None) -> WriteCounts:
        """Return the counts of all clients, or those of one site. All events up to this time must be read."""
        return (self._all if site is None else self._sites[site]).counts(time_us)

    @property
    def has_load(self) -> bool:
        """Whether a load has sent a write in the events read so far."""
        return self._all.load_us < NEVER

    def ending_times(self) -> tuple[Sequence[int], Sequence[int], Sequence[int]]:
        """Return when the writes succeeded, when they failed, and when they got an unknown result."""
        return self._all.succeeded_us, self._all.failed_us, self._all.unknown_us

    def read(self, records: Iterable[Record]) -> None:
        """Note the next events."""
        for record in records:
            if record.part > 0:
                event = record.event
                if type(event) is Delivered and event.flight.source < 0:
                    self._note_arrival(record, event)
                continue
            if isinstance(record.after, Client):
                self._note_client(record, record.after)
            elif isinstance(record.after, Network) and record.after is not self._network:
                self._network = record.after
                self._note_rest(record.time_us)
            for flight in record.flights:
                if request := self._request_in(flight.source, flight.message):
                    request.copies.add(flight.id)

    def _request_in(self, sender: Address, message: object) -> _OpenRequest | None:
        request = self._open.get(sender)
        is_same = request and type(message) is ClientRequest and message.command == request.command
        return request if is_same else None

    def _note_arrival(self, record: Record, event: Delivered) -> None:
        flight = event.flight
        request = self._request_in(flight.source, flight.message)
        if request and record.has(SEND_TO_LEADER):
            request.copies.discard(flight.id)

    def _note_client(self, record: Record, client: Client) -> None:
        request, operation = self._open.get(client.id), client.operation
        if request and operation and session_limit(request.command.text):
            if operation.command != request.command:
                request.command, request.copies = operation.command, set()
            return
        if request and operation and operation.command == request.command:
            return
        if request and isinstance(record.before, Client):
            self._end(request, record.before, client, record.time_us)
        if operation:
            self._begin(client, operation, record.time_us, is_new=True)

    def _begin(self, client: Client, operation: Operation, now_us: int, *, is_new: bool) -> None:
        is_write = not self._is_read(client.waiting or operation.command.text)
        site = self._network.sites.site_of(client.id)
        request = _OpenRequest(now_us, site, is_write, is_write and is_new, operation.command)
        self._open[client.id] = request
        for tally in (self._all, self._sites[site]):
            tally.begin(request, now_us)
            if client.load:
                tally.load_us = min(tally.load_us, now_us)

    def _end(self, request: _OpenRequest, before: Client, after: Client, now_us: int) -> None:
        del self._open[after.id]
        is_answered = after.answered > before.answered
        has_succeeded = is_answered and after.last_result != SESSION_EXPIRED
        # The response that a session has expired rejects one more copy.
        is_rejected = len(request.copies) == (1 if is_answered else 0)
        notes, operation = after.load, before.operation
        knows = bool(notes and operation and notes.rejections >= operation.attempts)
        has_failed = bool(before.waiting) or (
            is_rejected and (knows or (is_answered and not notes))
        )
        for tally in (self._all, self._sites[request.site]):
            tally.end(request, now_us, has_succeeded=has_succeeded, has_failed=has_failed)
        if not has_succeeded:
            self._note_rest(now_us)

    def _note_rest(self, now_us: int) -> None:
        """If nobody waits or will try again, we can't tell how long a stall would have lasted."""
        if not self._network.load:
            for tally in (self._all, *self._sites.values()):
                if not tally.waiting:
                    tally.end_stall(now_us, is_cut_off=True)


class BranchWrites:
    """The counts at any moment of a run. While the moments stay on one branch, each event is read once."""

    def __init__(self) -> None:
        self._reader: WriteReader | None = None
        self._last: Moment | None = None

    def counts(self, moment: Moment, site: str | None = None) -> WriteCounts:
        """Return the counts of all clients, or those of one site, from the start to this moment."""
        history, branch, last = moment.history, moment.branch, self._last
        if self._reader is None or last is None or last.branch is not branch:
            self._reader, last = WriteReader(history.settings, history.start), None
        if last is None or last.count < moment.count:
            self._reader.read(branch.records(last.count if last else 0, moment.count))
            self._last = moment
        return self._reader.counts(moment.time_us, site)


def counts_at(moment: Moment, site: str | None = None) -> WriteCounts:
    """Return the counts up to a moment, from a reader that all views of its run share."""
    history = moment.history
    if history.writes is None or history.writes[0]() is not history:
        history.writes = ref(history), BranchWrites()
    writes: BranchWrites = history.writes[1]
    # A reference cycle would keep a closed run in memory.
    return writes.counts(attrs.evolve(moment, history=proxy(history)), site)
