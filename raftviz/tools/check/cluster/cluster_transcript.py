"""Record a cluster of copies, and tell the run as one of its servers has seen it."""

from contextlib import suppress

import attrs

from raftviz.raft.log import Command
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.tools.check.dialect.dialect import Dialect
from raftviz.tools.check.dialect.reading import read_message
from raftviz.tools.check.program import Envelope, ProgramError
from raftviz.tools.check.transcript import (
    Event,
    EventKind,
    RaftMessage,
    RaftRequest,
    SentMessage,
    Transcript,
)


@attrs.frozen
class ClusterEvent:
    """An event in the program's words. The kind ``TIMEOUT`` means that the server sent the envelope."""

    kind: EventKind
    server: int
    time_s: float
    envelope: Envelope | None = None
    command: Command | None = None


def message_in(dialect: Dialect, envelope: Envelope) -> RaftMessage | None:
    """Return the message, or None for one that raftviz cannot read, such as InstallSnapshot."""
    with suppress(ProgramError):
        return read_message(dialect, envelope)
    return None


def transcript_of(
    recorded: list[ClusterEvent], dialect: Dialect, size: int, tested: int
) -> Transcript:
    """Return the events of one server."""
    events: list[Event] = []
    arrivals: dict[int | None, int] = {}
    for one in recorded:
        envelope = one.envelope
        if one.server != tested:
            continue
        if envelope is None:
            events.append(Event(one.kind, tested, one.time_s, command=one.command))
        elif message := message_in(dialect, envelope):
            sent = SentMessage(envelope.sender, envelope.receiver, message)
            if one.kind is not EventKind.TIMEOUT:
                arrivals[envelope.id] = len(events)
                events.append(Event(one.kind, tested, one.time_s, sent))
            elif isinstance(message, RaftRequest):
                events.append(Event(one.kind, tested, one.time_s, sends=(sent,)))
            elif envelope.reply_to is not None and envelope.reply_to in arrivals:
                at = arrivals[envelope.reply_to]
                events[at] = _with_response(events[at], sent)
    return Transcript(size, tested, 0, tuple(events))


def _with_response(arrival: Event, sent: SentMessage) -> Event:
    request, response = arrival.message and arrival.message.message, sent.message
    if (
        isinstance(request, AppendEntriesRequest)
        and isinstance(response, AppendEntriesResponse)
        and response.success
    ):
        response = attrs.evolve(response, match_index=request.last_new_index)
    return attrs.evolve(arrival, sends=(attrs.evolve(sent, message=response),))
