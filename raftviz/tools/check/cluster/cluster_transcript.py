"""Translate the record of a cluster of copies into a transcript."""

from collections.abc import Sequence
from contextlib import suppress

import attrs

from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.tools.check.dialect.dialect import Dialect
from raftviz.tools.check.dialect.reading import read_message
from raftviz.tools.check.go_lab.service import (
    EntryApplied,
    ServiceEvent,
    SnapshotApplied,
    SnapshotTaken,
)
from raftviz.tools.check.program import Envelope, ProgramError, command_of
from raftviz.tools.check.transcript import Event, EventKind, OtherMessage, RaftMessage, SentMessage


@attrs.frozen
class MessageEvent:
    """An event of a message in the program's words. The kind ``TIMEOUT`` means that it was sent."""

    kind: EventKind
    time_s: float
    envelope: Envelope


def message_in(dialect: Dialect, envelope: Envelope) -> RaftMessage | OtherMessage:
    """Return the message in an envelope. InstallSnapshot is an ``OtherMessage``."""
    with suppress(ProgramError):
        if message := read_message(dialect, envelope):
            return message
    numbers = (f"{name} {value}" for name, value in envelope.body.items() if isinstance(value, int))
    return OtherMessage(envelope.type.removeprefix("Raft.").replace(".", " "), ", ".join(numbers))


def service_event(seen: ServiceEvent, time_s: float) -> Event | None:
    """Return the event for what a service has seen, if a transcript shows it."""
    if isinstance(seen, EntryApplied):
        command = command_of(seen.value)
        return Event(EventKind.APPLY, seen.server, time_s, command=command, index=seen.index)
    if isinstance(seen, SnapshotApplied | SnapshotTaken):
        kind = EventKind.SNAPSHOT if isinstance(seen, SnapshotTaken) else EventKind.APPLY_SNAPSHOT
        return Event(kind, seen.server, time_s, index=seen.index)
    return None


def events_of(recorded: Sequence[Event | MessageEvent], dialect: Dialect) -> tuple[Event, ...]:
    """Return the events. A response belongs to the event in which its request arrived."""
    events: list[Event] = []
    messages: dict[int, SentMessage] = {}
    arrivals: dict[int | None, int] = {}
    for one in recorded:
        if isinstance(one, Event):
            events.append(one)
            continue
        envelope = one.envelope
        sent = messages.get(id(envelope)) or SentMessage(
            envelope.sender, envelope.receiver, message_in(dialect, envelope)
        )
        if one.kind is not EventKind.TIMEOUT:
            arrivals[envelope.id] = len(events)
            events.append(Event(one.kind, envelope.receiver, one.time_s, sent))
        elif envelope.reply_to is not None and envelope.reply_to in arrivals:
            at = arrivals[envelope.reply_to]
            sent = _with_match_index(sent, events[at].message)
            events[at] = attrs.evolve(events[at], sends=(sent,))
        else:
            events.append(Event(one.kind, envelope.sender, one.time_s, sends=(sent,)))
        messages[id(envelope)] = sent
    return tuple(events)


def _with_match_index(sent: SentMessage, asked: SentMessage | None) -> SentMessage:
    request, response = asked and asked.message, sent.message
    if (
        isinstance(request, AppendEntriesRequest)
        and isinstance(response, AppendEntriesResponse)
        and response.success
    ):
        response = attrs.evolve(response, match_index=request.last_new_index)
    return attrs.evolve(sent, message=response)
