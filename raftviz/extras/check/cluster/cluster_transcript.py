"""Translate the record of a cluster of copies into a transcript."""

import re
from collections.abc import Container, Sequence
from contextlib import suppress

import attrs
from msgspec.structs import replace

from raftviz.extras.check.dialect.dialect import Dialect
from raftviz.extras.check.dialect.reading import read_message
from raftviz.extras.check.go_lab.service import (
    EntryApplied,
    ServiceEvent,
    SnapshotApplied,
    SnapshotTaken,
)
from raftviz.extras.check.message_text import is_about_snapshot
from raftviz.extras.check.program import Envelope, ProgramError, command_of
from raftviz.extras.check.transcript import (
    AnyMessage,
    Event,
    EventKind,
    OtherMessage,
    RaftMessage,
    SentMessage,
    Transcript,
)
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    InstallSnapshotRequest,
)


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


def is_install(envelope: Envelope) -> bool:
    """Return whether a message is an InstallSnapshot request."""
    name = envelope.type.lower()
    is_response = envelope.reply_to is not None or "reply" in name or "resp" in name
    return not is_response and is_about_snapshot(OtherMessage(name))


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
    snapshots = {
        event.index
        for event in recorded
        if isinstance(event, Event) and event.kind is EventKind.SNAPSHOT
    }
    for event in recorded:
        if isinstance(event, Event):
            if events and event is not recorded[-1] and _continues(events[-1], event):
                events[-1] = attrs.evolve(event, count=events[-1].count + 1)
            else:
                events.append(event)
            continue
        envelope = event.envelope
        sent = messages.get(id(envelope)) or SentMessage(
            envelope.sender, envelope.receiver, _shown_message(dialect, envelope, snapshots)
        )
        if event.kind is not EventKind.TIMEOUT:
            arrivals[envelope.id] = len(events)
            events.append(Event(event.kind, envelope.receiver, event.time_s, sent))
        elif envelope.reply_to is not None and envelope.reply_to in arrivals:
            at = arrivals[envelope.reply_to]
            sent = _with_match_index(sent, events[at].message)
            events[at] = attrs.evolve(events[at], sends=(sent,))
        else:
            events.append(Event(event.kind, envelope.sender, event.time_s, sends=(sent,)))
        messages[id(envelope)] = sent
    # A request that arrives after its call has failed was only late.
    arrived = {event.message for event in events if event.kind is EventKind.DELIVER}
    return tuple(
        event
        for event in events
        if event.kind is not EventKind.LOSE or event.message not in arrived
    )


def with_stopped_server(transcript: Transcript) -> Transcript:
    """A crash or a hang names no server. Blame one that no longer responds, or else the last one that acted."""
    events = [
        (at, event)
        for at, event in enumerate(transcript.events)
        if event.kind is not EventKind.LOSE
    ]
    is_silent = {event.server: event.is_unanswered for _, event in events if event.message}
    if is_silent.get(transcript.tested) or not events:
        return transcript
    if silent := [server for server in is_silent if is_silent[server]]:
        return attrs.evolve(transcript, tested=silent[0])
    at, last = events[-1]
    return attrs.evolve(transcript, tested=last.server, guilty=at)


def _continues(previous: Event, event: Event) -> bool:
    is_next = event.kind is EventKind.APPLY and event.index == previous.index + 1
    is_similar = previous.kind is event.kind and previous.server == event.server
    return is_similar and (is_next or event.kind is EventKind.WRITE)


def _shown_message(dialect: Dialect, envelope: Envelope, snapshots: Container[int]) -> AnyMessage:
    """Read InstallSnapshot only if it has the names of Figure 13, and an index that a service gave."""
    message = message_in(dialect, envelope)
    if not (isinstance(message, OtherMessage) and is_about_snapshot(message)):
        return message
    numbers = {name: value for name, value in envelope.body.items() if type(value) is int}
    term, index, last_term = (
        next((value for name, value in numbers.items() if re.fullmatch(pattern, name.lower())), -1)
        for pattern in ("term", "last_?include.*index", "last_?include.*term")
    )
    if envelope.reply_to is None and index in snapshots and min(term, last_term) >= 0:
        return InstallSnapshotRequest(term, envelope.sender, index, last_term, 0, "", done=True)
    return attrs.evolve(message, term=term)


def _with_match_index(sent: SentMessage, asked: SentMessage | None) -> SentMessage:
    request, response = asked and asked.message, sent.message
    if (
        isinstance(request, AppendEntriesRequest)
        and isinstance(response, AppendEntriesResponse)
        and response.success
    ):
        response = replace(response, match_index=request.last_new_index)
    return attrs.evolve(sent, message=response)
