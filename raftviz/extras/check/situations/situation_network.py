"""The network between the tested server and the other servers, in one run of a situation."""

from collections.abc import Callable
from enum import Enum

import attrs

from raftviz.extras.check.dialect.translator import Translator
from raftviz.extras.check.program import CommandApplied, Envelope, Output, ProgramGroup, ValueRead
from raftviz.extras.check.situations.observer import Observer
from raftviz.extras.check.situations.other_servers import OtherServers
from raftviz.extras.check.situations.outcome import NotReachedError
from raftviz.extras.check.transcript import (
    Event,
    EventKind,
    RaftRequest,
    RaftResponse,
    SentMessage,
)
from raftviz.raft.log import Command
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.system.class_fields import with_changes

TESTED = 3
"""The number of the tested server. It is neither the first nor the last, so that wrong loops show."""

_MOST_EVENTS = 20_000
_SHORTEST_WATCH_S = 1.5


@attrs.frozen
class Pace:
    """How long raftviz waits for a program, in seconds."""

    shortest_timeout_s: float
    longest_timeout_s: float
    wait_limit_s: float
    """The time after which something that a correct server must do counts as missing."""
    is_exact: bool
    protects_leader: bool = False
    """Whether the server ignores vote requests until its election timeout has passed (dissertation §4.2.3)."""

    @property
    def moment_s(self) -> float:
        """A time in which a server reacts, but starts no election."""
        return self.shortest_timeout_s / 6

    @property
    def watch_s(self) -> float:
        """How long raftviz watches for an output that must not come. A busy computer can delay it."""
        return max(self.longest_timeout_s, 0.0 if self.is_exact else _SHORTEST_WATCH_S)


class Link(Enum):
    """What happens to the requests of the tested server to another server."""

    CUT = "cut"
    CONNECTED = "connect"
    DELAYED = "delay"
    """The request arrives, but the response waits."""
    BLOCKED = "block"
    """The request waits, and the sender does not learn that it is lost."""
    REJECTING = "pass only rejected entries to"
    VOTING = "pass only vote requests to"


@attrs.define
class AskedRequest:
    """A request to the tested server, with the server's state before it and its response."""

    sent: SentMessage
    request: RaftRequest
    id: int
    time_s: float
    event: int
    values: dict[str, object]
    response: RaftResponse | None = None
    response_s: float = 0.0
    campaigns: int = 0
    """The number of elections that the server had started before its response."""


@attrs.frozen
class _Answer:
    envelope: Envelope
    request: RaftRequest
    response: RaftResponse
    sent: SentMessage


class SituationNetwork:
    """Passes messages between the tested server and the others, and records the events."""

    def __init__(self, group: ProgramGroup, translator: Translator, size: int, pace: Pace) -> None:
        self.group, self.translator, self.pace = group, translator, pace
        self.events: list[Event] = []
        self.others = OtherServers(size, TESTED, self.events, lambda: group.time_s)
        self.seen = Observer(TESTED, self.others, self.events)
        self.links = dict.fromkeys(self.others.servers, Link.CUT)
        self.questions: list[AskedRequest] = []
        self.delayed_request: SentMessage | None = None
        self.values_read: list[Command | None] = []
        self.has_timed_out = True
        """Whether no request has reached the server since its start or its last election."""
        self.unknown_requests = 0
        """The number of requests of extensions, such as PreVote."""
        self.probe: int | None = None
        """The position from which the events only find out the state of the server."""
        self._delayed: list[_Answer] = []
        self._delivered: list[_Answer] = []

    def record(self, kind: EventKind, command: Command | None = None) -> None:
        """Record an event of the tested server."""
        self.events.append(Event(kind, TESTED, self.group.time_s, command=command))

    def wait(
        self, seconds: float, until: Callable[[], object] = bool, *, may_campaign: bool = False
    ) -> bool:
        """Pass on messages for this time, and return whether ``until`` became true before.

        Raises NotReachedError if the server starts an election, unless ``may_campaign`` is true.
        """
        end_s, campaigns = self.group.time_s + seconds, len(self.seen.campaigns)
        while not until():
            left_s = end_s - self.group.time_s
            if left_s < 1e-6:
                return False
            outputs = self.group.wait(left_s)
            read_s = self.group.time_s
            self._handle(outputs)
            if (busy_s := self.group.time_s - read_s) > self.pace.moment_s:
                end_s += busy_s  # The server has waited for raftviz, which may have started a copy.
            if len(self.seen.campaigns) > campaigns:
                self.has_timed_out = True
                if not may_campaign:
                    raise NotReachedError("started an election in the middle of the situation")
            if len(self.events) > _MOST_EVENTS:
                raise NotReachedError(f"sent more than {_MOST_EVENTS // 4:,} messages")
        return True

    def wait_for_campaign(self, until: Callable[[], object] = bool) -> bool:
        """Return whether the server starts another election before ``until`` is true."""
        campaigns, count = self.seen.campaigns, len(self.seen.campaigns)
        self.wait(
            self.pace.wait_limit_s, lambda: len(campaigns) > count or until(), may_campaign=True
        )
        return len(campaigns) > count

    def ask(self, sent: SentMessage) -> AskedRequest:
        """Deliver a request to the tested server, without waiting for its response."""
        request, seen = sent.message, self.seen
        assert isinstance(request, RaftRequest)
        values = _values_of(sent.sender, request, seen)
        id_ = self.group.send(self.translator.request(sent.sender, TESTED, request))
        question = AskedRequest(sent, request, id_, self.group.time_s, len(self.events), values)
        self.questions.append(question)
        self.events.append(Event(EventKind.DELIVER, TESTED, question.time_s, sent))
        seen.received_request(request)
        self.has_timed_out = False
        return question

    def deliver_responses(self, *, again: bool = False) -> None:
        """Deliver the delayed responses, or duplicates of those that have arrived."""
        answers = [*(self._delivered if again else self._delayed)]
        if not answers:
            raise NotReachedError("didn't send a request, so there was no response to delay")
        self._delayed.clear()
        for answer in answers:
            self._deliver(answer)

    def _handle(self, outputs: list[Output]) -> None:
        """Read all outputs before the first response, because the server sent them without knowing it.

        In real time, equal requests pile up while raftviz is busy. Only the last one arrives. Otherwise
        the server would still read old responses when the situation ends.
        """
        requests = [request for output in outputs if (request := self._read(output))]
        latest = {(sent.receiver, sent.message): sent for _, sent in requests if sent}
        for envelope, sent in requests:
            if sent is None:
                self._pass_unknown(envelope)
            elif self.pace.is_exact or latest[sent.receiver, sent.message] is sent:
                self._pass(envelope, sent)
            else:
                self._lose(envelope, sent)

    def _read(self, output: Output) -> tuple[Envelope, SentMessage | None] | None:
        """Record an output. If it is a request, return it."""
        if isinstance(output, CommandApplied):
            self.record(EventKind.APPLY, output.command)
            self.seen.has_applied(output.command)
        elif isinstance(output, ValueRead):
            self.record(EventKind.READ, output.command)
            self.values_read.append(output.command)
        elif output.receiver in self.links:
            message = self.translator.read(output)
            if message is None:
                return (output, None) if output.reply_to is None else None
            sent = SentMessage(TESTED, output.receiver, message)
            if isinstance(message, RaftRequest):
                self.events.append(
                    Event(EventKind.TIMEOUT, TESTED, self.group.time_s, sends=(sent,))
                )
                self.seen.requested(output.receiver, message)
                return output, sent
            self._read_response(output, message)
        return None

    def _read_response(self, envelope: Envelope, response: RaftResponse) -> None:
        """Without ids, a response belongs to the latest request of its receiver."""
        is_append = isinstance(response, AppendEntriesResponse)
        for question in reversed(self.questions):
            if (
                question.sent.sender == envelope.receiver
                and isinstance(question.request, AppendEntriesRequest) == is_append
                and envelope.reply_to in (None, question.id)
            ):
                if question.response is None:
                    self._note_response(question, response)
                return

    def _note_response(self, question: AskedRequest, response: RaftResponse) -> None:
        request, sender = question.request, question.sent.sender
        if is_positive(response):
            # Some programs send no term, or the term that they had before the request.
            response = with_changes(response, term=max(response.term, request.term))
            if isinstance(request, AppendEntriesRequest):
                index = request.last_new_index
                response = AppendEntriesResponse(response.term, success=True, match_index=index)
        question.response, question.response_s = response, self.group.time_s
        question.campaigns = len(self.seen.campaigns)
        sends = (SentMessage(TESTED, sender, response),)
        self.events[question.event] = attrs.evolve(self.events[question.event], sends=sends)
        self.seen.responded(sender, request, response)

    def _pass(self, envelope: Envelope, sent: SentMessage) -> None:
        link, request = self.links[sent.receiver], sent.message
        assert isinstance(request, RaftRequest)
        is_append = isinstance(request, AppendEntriesRequest)
        if link is Link.BLOCKED:
            return
        if (
            link is Link.CUT
            or (isinstance(request, AppendEntriesRequest) and request.prev_log_index < 0)
            or (link is Link.VOTING and is_append)
            or (link is Link.REJECTING and is_append and self.others.would_accept(sent))
        ):
            self._lose(envelope, sent)
            return
        answered = self.others.answer(sent)
        response = answered.message
        assert isinstance(response, RaftResponse)
        worded = self.translator.response(envelope, response, self.others[sent.receiver])
        if worded is None:
            raise NotReachedError(
                "needs a response that raftviz can't write in your message format"
            )
        answer = _Answer(worded, request, response, answered)
        if link is Link.DELAYED:
            self._delayed.append(answer)
        else:
            self._deliver(answer)

    def _lose(self, envelope: Envelope, sent: SentMessage) -> None:
        self.group.lose(envelope)
        self.events.append(Event(EventKind.LOSE, sent.receiver, self.group.time_s, sent))

    def _pass_unknown(self, envelope: Envelope) -> None:
        """A request of an extension, such as PreVote, gets the response of a copy of the program."""
        self.unknown_requests += 1
        response = self.translator.other_response(envelope)
        if response is None:
            self.group.lose(envelope)
        else:
            self.group.send(response)

    def _deliver(self, answer: _Answer) -> None:
        self.group.send(answer.envelope)
        self._delivered.append(answer)
        self.events.append(Event(EventKind.DELIVER, TESTED, self.group.time_s, answer.sent))
        self.seen.received_response(answer.sent.sender, answer.request, answer.response)


def is_positive(response: RaftResponse | None) -> bool:
    """Return whether a response grants a vote or accepts entries."""
    if isinstance(response, AppendEntriesResponse):
        return response.success
    return response is not None and response.vote_granted


def _values_of(sender: int, request: RaftRequest, seen: Observer) -> dict[str, object]:
    """Return the values that the sentence of a situation can use."""
    if isinstance(request, AppendEntriesRequest):
        index, term = request.prev_log_index, request.prev_log_term
        more = {"leader_commit": request.leader_commit, "last_new_index": request.last_new_index}
    else:
        index, term, more = request.last_log_index, request.last_log_term, {}
    return {
        "sender": f"S{sender}",
        "request_term": request.term,
        "their_index": index,
        "their_term": term,
        "own_term": seen.term,
        "voted_for": f"S{seen.voted_for}",
        "last_index": seen.log.last_index,
        "last_term": seen.log.last_term,
        "term_there": seen.log.term_at(index),
        **more,
    }
