"""Find out what became of a request and its response: whether they arrived, were lost, or still wait.

``blames.py`` finds the actions that stopped them. This module predicts nothing: a message that will be lost later
counts as on its way. To ask what had become of a request at an earlier event, pass ``past.as_of(event)``.
"""

from collections.abc import Iterable, Iterator
from enum import Enum, auto
from heapq import merge
from itertools import islice, takewhile

import attrs

from raftviz.core.explain.causes.blames import (
    Blame,
    blame_for,
    blame_for_disk,
    blame_for_stop,
    blame_for_wait,
)
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.event_words.message_words import DECIDING_FIELDS, decision_of
from raftviz.core.explain.findings.copies import is_same_sending
from raftviz.core.reason_words.table import words_for
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.history import FLIGHTS_PER_EVENT, Moment, Part, Record
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import NEVER
from raftviz.raft import messages as raft
from raftviz.raft import reasons as why
from raftviz.raft.addresses import Address
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.reasons import Explanation

RESPONSE_TYPES: dict[type, tuple[type, ...]] = {
    raft.RequestVoteRequest: (raft.RequestVoteResponse,),
    raft.PreVoteRequest: (raft.PreVoteResponse,),
    raft.AppendEntriesRequest: (raft.AppendEntriesResponse,),
    raft.InstallSnapshotRequest: (raft.InstallSnapshotResponse,),
    raft.ReadIndexRequest: (raft.ReadIndexResponse,),
    raft.ClientRequest: (raft.ClientResponse, raft.NotLeader),
    raft.TimeoutNowRequest: (),
}
"""For each type of request, the types of its responses."""

FROM_LEADER = raft.AppendEntriesRequest, raft.InstallSnapshotRequest
"""The requests that copy entries or serve as heartbeats."""

MOST_EXCHANGES = 60

_ANSWERED_LATER = raft.ClientRequest, raft.ReadIndexRequest

_IGNORING = (
    why.IGNORE_STALE_RESPONSE, why.IGNORE_LATE_VOTE, why.IGNORE_LATE_ANSWER, why.STAY_LEADER,
    extensions.IGNORE_VOTE_REQUEST, extensions.IGNORE_LATE_PRE_VOTE, extensions.IGNORE_REMOVED,
    extensions.IGNORE_TIMEOUT_NOW, extensions.NO_READ_INDEX, extensions.READ_FORGOTTEN,
    extensions.IGNORE_PRE_VOTE_REQUEST,
)  # fmt: skip


class Fate(Enum):
    """What has become of a request and its response."""

    COUNTED = auto()
    ARRIVED = auto()
    """The message was handled, but does not count towards a majority."""
    REFUSED = auto()
    LOST = auto()
    ON_ITS_WAY = auto()
    BEING_SAVED = auto()
    CRASHED = auto()
    IGNORED = auto()
    NEVER_SENT = auto()
    UNKNOWN = auto()
    """The recording does not show what became of the message."""


@attrs.frozen
class Exchange:
    """A request from ``sender`` to ``receiver``, its response, and the ``fate`` of the one that got furthest.

    | fate | meaning |
    |---|---|
    | ``COUNTED`` | an agreeing response has reached the sender, which has not ignored it |
    | ``REFUSED`` | a refusal has reached the sender. A refusal with another fate has ``agrees`` False |
    | ``ARRIVED`` | the request has arrived, and has no response yet or needs none |
    | ``LOST`` | the network has lost the message |
    | ``CRASHED`` | the message met a crashed server, or a crash kept it from being sent |
    | ``ON_ITS_WAY`` | the message is in flight, is held, or ``waits`` at a paused server |
    | ``BEING_SAVED`` | the message waits for the disk of its sender |
    | ``IGNORED`` | the message has arrived, and was ignored for the ``reason`` |
    | ``NEVER_SENT`` | there is no such request |
    """

    sender: Address
    receiver: Address
    fate: Fate
    request: Flight | None = None
    """None if the request was not sent, or if a recording lacks it."""
    response: Flight | None = None
    """None until the response is sent."""
    concerns_response: bool = False
    """Whether ``fate`` describes the response instead of the request."""
    agrees: bool | None = None
    """Whether the receiver accepted the request, even if its response was never sent. None if it has not decided."""
    arrived: int = -1
    """The event in which the receiver handled the request."""
    ended: int = -1
    """The event that decided the fate: an arrival, a loss or a crash. It is -1 while the message is pending."""
    waits: bool = False
    reason: Explanation | None = None
    """The recorded reason why the receiver refused the request, or else why a message was ignored."""
    blamed: Blame = ()
    """The actions that stopped the message, or kept it from being sent."""

    @property
    def sent(self) -> int:
        """The event that sent the request, or -1."""
        return self.request.cause if self.request else -1

    @property
    def flight(self) -> Flight | None:
        """The message that ``fate`` describes, or None if it was not sent."""
        return self.response if self.concerns_response else self.request

    @property
    def events(self) -> tuple[int, ...]:
        """The events in which the messages were sent, arrived or were lost, in order."""
        responded = self.response.cause if self.response else -1
        return tuple(sorted({self.sent, self.arrived, responded, self.ended} - {-1}))

    @property
    def is_stopped(self) -> bool:
        """Whether a message was lost, or whether an action keeps it waiting."""
        return self.fate in (Fate.LOST, Fate.CRASHED) or bool(self.blamed)

    @property
    def is_stale(self) -> bool:
        """Whether a leader's request arrived, but was rejected because a later term had begun."""
        told = self.reason
        return (
            told is not None and told.reason is why.REJECT_STALE_LEADER and told.form != "exception"
        )


def exchange_of(past: RunPast, request: Flight) -> Exchange:
    """Return what has become of a request. Given a response, return the exchange to which the response belongs."""
    if type(request.message) not in RESPONSE_TYPES:
        return _exchange_of_response(past, request)
    begun = Exchange(request.source, request.target, Fate.UNKNOWN, request)
    exchange = _followed(past, begun, request)
    if exchange.fate is not Fate.ARRIVED:
        return exchange
    return _with_response(past, attrs.evolve(exchange, arrived=exchange.ended), request)


def exchange_at(past: RunPast, event: int) -> Exchange | None:
    """Return the exchange of the message that arrived or was lost in an event, if there is one."""
    happened = past.record(event).event if event >= 0 else None
    return exchange_of(past, happened.flight) if isinstance(happened, Delivered | Lost) else None


def exchanges_between(
    past: RunPast,
    sender: Address,
    receiver: Address,
    since: int = 0,
    types: Iterable[type] = RESPONSE_TYPES,
) -> Iterator[Exchange]:
    """Yield the exchanges of the requests that were sent in the event ``since`` or later, the latest first.

    A duplicated request has its own exchange, but a copy that was stopped is omitted if another one wasn't.
    If no request was sent, ``unsent_exchange`` finds out why.
    """
    facts, count = past.index.facts, past.moment.count
    sent = merge(
        *(facts.backwards((kind, sender, receiver), count) for kind in types), reverse=True
    )
    for _, flight_id in islice(takewhile(lambda found: found[0] >= since, sent), MOST_EXCHANGES):
        request = _as_sent(past, flight_id)
        exchange = exchange_of(past, request)
        twins = (exchange_of(past, it) for it in copies_of(past, request) if it is not request)
        if not _is_request_stopped(exchange) or all(map(_is_request_stopped, twins)):
            yield exchange


def copies_of(past: RunPast, flight: Flight) -> list[Flight]:
    """Return a message as it was sent, and the duplicates that the network or an action has made of it."""
    if flight.cause < 0:
        return [flight]
    later = past.index.facts.forwards(("duplicated", flight.cause), 0, past.moment.count)
    flights = *past.record(flight.cause).flights, *(_as_sent(past, copy) for _, copy in later)
    return [other for other in flights if is_same_sending(other, flight)] or [flight]


def unsent_exchange(
    past: RunPast, sender: int, receiver: int, types: tuple[type, ...], since: int = NEVER
) -> Exchange:
    """Return an exchange without messages, whose fate says why ``sender`` has sent no request.

    The request may wait for the disk, or the sender may have crashed or been paused in the event ``since`` or later.
    Pass ``since`` only if a running server would have sent the request. Without such a cause, the fate is
    ``NEVER_SENT``, or ``UNKNOWN`` in an incomplete recording. On the whiteboard, ``NEVER_SENT`` also covers the
    requests that no move let through.
    """
    history, stop = past.moment.history, past.stopped_at(sender)
    if waiting_for_disk(past.host(sender), receiver, types):
        return Exchange(sender, receiver, Fate.BEING_SAVED, blamed=blame_for_disk(past, sender))
    if stop >= max(since, 0):
        fate = Fate.CRASHED if past.host(sender).status is Status.CRASHED else Fate.NEVER_SENT
        return Exchange(sender, receiver, fate, ended=stop, blamed=blame_for_stop(past, sender))
    is_told = history.recording is None or (history.recording.complete and not history.is_from_logs)
    return Exchange(sender, receiver, Fate.NEVER_SENT if is_told else Fate.UNKNOWN)


def request_arrival(moment: Moment, response: Flight) -> int:
    """Return the event in which a server handled the request to which it sent this response at once, or -1."""
    decision = decision_of(moment, response)
    request = _handled(moment.branch[decision]) if decision >= 0 else None
    if request is None or request.source != response.target:
        return -1
    types = RESPONSE_TYPES.get(type(request.message), ())
    return decision if type(response.message) in types else -1


def saved_responses(arrival: Record, request: Flight) -> list[raft.Message]:
    """Return the responses to a request that wait for the disk after its arrival."""
    types = RESPONSE_TYPES.get(type(request.message), ())
    earlier = waiting_for_disk(arrival.before, request.source, types)
    return waiting_for_disk(arrival.after, request.source, types)[len(earlier) :]


def _is_request_stopped(exchange: Exchange) -> bool:
    return exchange.is_stopped and exchange.arrived < 0


def _as_sent(past: RunPast, flight_id: int) -> Flight:
    flights = past.record(flight_id // FLIGHTS_PER_EVENT).flights
    return next(flight for flight in flights if flight.id == flight_id)


def _followed(past: RunPast, exchange: Exchange, flight: Flight) -> Exchange:
    """Return the exchange with its fate set to what became of ``flight``. A handled message counts as ``ARRIVED``."""
    moment = past.moment
    if flying := moment.branch.flights(moment.count).get(flight.id):
        blamed = blame_for_wait(past, flying, flight.arrives_us)
        return attrs.evolve(exchange, fate=Fate.ON_ITS_WAY, ended=-1, blamed=blamed)
    # A message that is held, or waits at a paused server, ends soon after its last change.
    first = max(flight.id // FLIGHTS_PER_EVENT, past.last_change("changed in flight", flight.id), 0)
    end = next((at for at in range(first, moment.count) if past.record(at).ended == flight.id), -1)
    match past.record(end).event if end >= 0 else None:
        case Delivered(waits=True):
            crash = past.first_after(("status", flight.target), end)
            if crash >= 0:
                return _crashed(past, exchange, crash)
            blamed = blame_for_stop(past, flight.target)
            return attrs.evolve(
                exchange, fate=Fate.ON_ITS_WAY, ended=end, waits=True, blamed=blamed
            )
        case Delivered():
            return attrs.evolve(exchange, fate=Fate.ARRIVED, ended=end)
        case Lost(why=cause) if cause != "untold":
            fate = Fate.CRASHED if cause == "crashed" else Fate.LOST
            return attrs.evolve(exchange, fate=fate, ended=end, blamed=blame_for(past, end))
    return attrs.evolve(exchange, fate=Fate.UNKNOWN, ended=-1)


def _crashed(past: RunPast, exchange: Exchange, crash: int) -> Exchange:
    blamed = blame_for_stop(past.as_of(crash), past.record(crash).part)
    return attrs.evolve(exchange, fate=Fate.CRASHED, ended=crash, blamed=blamed)


def _with_response(past: RunPast, exchange: Exchange, request: Flight) -> Exchange:
    """Complete an exchange whose request has arrived: add the response and what became of it."""
    record, types = past.record(exchange.arrived), RESPONSE_TYPES[type(request.message)]
    if ignored := record.find(*_IGNORING):
        return attrs.evolve(exchange, fate=Fate.IGNORED, reason=ignored)
    if isinstance(request.message, _ANSWERED_LATER):
        return _with_later_response(past, exchange, request)
    if responses := _sent_in(past, exchange.arrived, request.source, types):
        return _with_sent_response(past, exchange, responses[0])
    if saved := saved_responses(record, request):
        ahead = len(waiting_for_disk(record.before, request.source, types))
        return _with_saved_response(past, _decided(past, exchange, saved[0]), saved[0], ahead)
    if isinstance(record.after, Host) and record.after.status is Status.CRASHED:
        return _crashed(past, attrs.evolve(exchange, concerns_response=True), exchange.arrived)
    is_untold = types and past.moment.history.is_recording
    return (
        attrs.evolve(exchange, fate=Fate.UNKNOWN, concerns_response=True) if is_untold else exchange
    )


def _with_saved_response(
    past: RunPast, exchange: Exchange, message: raft.Message, ahead: int
) -> Exchange:
    """Add the fate of a response that had to wait for the disk.

    ``ahead`` is the number of responses of the same type and to the same server that were waiting before it.
    """
    server, types = exchange.receiver, (type(message),)
    changes = past.index.facts.forwards(("writes", server), exchange.arrived + 1, past.moment.count)
    for number, _ in changes:
        record = past.record(number)
        if isinstance(record.after, Host) and record.after.status is Status.CRASHED:
            return _crashed(past, exchange, number)
        old, new = (
            waiting_for_disk(host, exchange.sender, types) for host in (record.before, record.after)
        )
        if ahead < len(old) - len(new):
            sent = _sent_in(past, number, exchange.sender, types)
            if not (own := [flight for flight in sent if flight.message == message]):
                return attrs.evolve(exchange, fate=Fate.UNKNOWN, ended=-1)
            same = (flight for flight in own if flight.message is message)
            return _with_sent_response(past, exchange, next(same, own[0]))
        ahead -= max(0, len(old) - len(new))
    blamed = blame_for_disk(past, server)
    return attrs.evolve(exchange, fate=Fate.BEING_SAVED, ended=-1, blamed=blamed)


def _with_later_response(past: RunPast, exchange: Exchange, request: Flight) -> Exchange:
    """Find the response to a command or a read, which a server sends when it has the result."""
    server, types = exchange.receiver, RESPONSE_TYPES[type(request.message)]
    stops = past.index.facts.forwards(("status", server), exchange.arrived, past.moment.count)
    crashes = (at for at, _ in stops if past.as_of(at).host(server).status is Status.CRASHED)
    crash = next(crashes, past.moment.count)
    keys = ((kind, server, request.source) for kind in types)
    sent = merge(*(past.index.facts.forwards(key, exchange.arrived, crash) for key in keys))
    for number, flight_id in islice(sent, MOST_EXCHANGES):
        response = _as_sent(past, flight_id)
        if _serial(response) == _serial(request):
            asked = _handled(past.record(number))
            if number != exchange.arrived and asked and asked.message == request.message:
                return exchange  # This response answers a repetition of the request.
            return _with_sent_response(past, exchange, response)
    if crash < past.moment.count and past.first_after(("role", server), exchange.arrived) == crash:
        return _crashed(past, attrs.evolve(exchange, concerns_response=True), crash)
    return exchange


def _with_sent_response(past: RunPast, exchange: Exchange, response: Flight) -> Exchange:
    """Add the fate of a sent response to an exchange. If the response was duplicated, use the first copy to arrive."""
    endings = (_with_own_response(past, exchange, flight) for flight in copies_of(past, response))
    return min(endings, key=lambda end: (end.is_stopped, end.ended < 0, end.ended))


def _with_own_response(past: RunPast, exchange: Exchange, response: Flight) -> Exchange:
    exchange = attrs.evolve(_decided(past, exchange, response.message), response=response)
    if response.unknown & DECIDING_FIELDS:
        exchange = attrs.evolve(exchange, agrees=None)
    exchange = _followed(past, exchange, response)
    if exchange.fate is not Fate.ARRIVED:
        return exchange
    if exchange.agrees is False:
        return attrs.evolve(exchange, fate=Fate.REFUSED)
    if ignored := past.record(exchange.ended).find(*_IGNORING):
        return attrs.evolve(exchange, fate=Fate.IGNORED, reason=ignored)
    return attrs.evolve(exchange, fate=Fate.COUNTED if exchange.agrees else Fate.UNKNOWN)


def _decided(past: RunPast, exchange: Exchange, response: raft.Message) -> Exchange:
    """Return the exchange with the receiver's decision: whether it agreed, and otherwise why it refused."""
    because = past.record(exchange.arrived).because if exchange.arrived >= 0 else ()
    refusals = (
        told
        for told in because
        if words_for(told.reason).reply or told.reason is why.SEND_TO_LEADER
    )
    reason, agrees = next(refusals, None), raft.agreement_of(response)
    if agrees is None:
        agrees = reason is None and not isinstance(response, raft.NotLeader)
    reason = None if agrees else reason
    return attrs.evolve(exchange, concerns_response=True, agrees=agrees, reason=reason)


def _exchange_of_response(past: RunPast, response: Flight) -> Exchange:
    kind = next(kind for kind, types in RESPONSE_TYPES.items() if type(response.message) in types)
    exchange = Exchange(response.target, response.source, Fate.UNKNOWN)
    if kind in _ANSWERED_LATER:
        then = past.as_of(response.cause)
        for asked in exchanges_between(then, response.target, response.source, 0, (kind,)):
            if asked.request and asked.arrived >= 0 and _serial(asked.request) == _serial(response):
                exchange = attrs.evolve(exchange, request=asked.request, arrived=asked.arrived)
                break
    elif (arrived := request_arrival(past.moment, response)) >= 0:
        exchange = attrs.evolve(exchange, request=_handled(past.record(arrived)), arrived=arrived)
    return _with_own_response(past, exchange, response)


def _handled(record: Record) -> Flight | None:
    return record.event.flight if isinstance(record.event, Delivered) else None


def _serial(flight: Flight) -> int:
    """Return the serial number of the client's command that a message is about."""
    match flight.message:
        case raft.ClientRequest() | raft.ReadIndexRequest() | raft.ReadIndexResponse() as message:
            return message.command.serial
        case raft.ClientResponse(serial=serial) | raft.NotLeader(serial=serial):
            return serial
    return 0


def _sent_in(past: RunPast, event: int, target: Address, types: tuple[type, ...]) -> list[Flight]:
    flights = (flight for flight in past.record(event).flights if flight.cause == event)
    return [sent for sent in flights if sent.target == target and type(sent.message) in types]


def waiting_for_disk(
    host: Part | None, target: Address, types: tuple[type, ...]
) -> list[raft.Message]:
    """Return the messages to a server that wait for the disk of a host, the oldest first."""
    writes = host.disk.writes if isinstance(host, Host) else ()
    addressed = (addressed for write in writes for addressed in write.messages)
    return [message for to, message in addressed if to == target and type(message) in types]
