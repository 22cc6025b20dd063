"""Give the events of a transcript times at which a person can watch them.

In a transcript, messages take no time, and waits take seconds. Here, all messages take equally long, and all
waits are short. The requests of one broadcast travel together, but each server keeps the order of its events.
"""

from collections import defaultdict
from collections.abc import Container, Iterator, Sequence

import attrs

from raftviz.extras.check.excerpt import news_in
from raftviz.extras.check.message_text import is_about_snapshot
from raftviz.extras.check.transcript import Event, EventKind, SentMessage, Transcript
from raftviz.raft.messages import InstallSnapshotRequest

FLIGHT_US = 12_000
"""The time that a message needs if it is not delayed."""

PAUSE_US = 8_000
"""The time before an event that no message causes."""

LONG_PAUSE_US = 20_000
"""The time before a restart or a late guilty message, in which earlier messages leave the stage."""

_STEP_US = 500
"""The time between two events of one server."""

_FEWEST_NAMED = 20
"""A recording says where it leaves out at least this number of events."""

_MOST_EVENTS = 90
"""Of a longer excerpt, a recording shows only the end."""


@attrs.define(eq=False)
class TimedEvent:
    """An event with its time in the recording.

    ``omitted`` are the events of its server since its previous shown event. ``left_out`` is the number of
    omitted events of all servers, if it is worth naming.
    """

    event: Event
    omitted: Sequence[Event] = ()
    left_out: int = 0
    time_us: int = 0


def timed_events(transcript: Transcript) -> tuple[Sequence[Event], list[TimedEvent]]:
    """Return the events before the recording, and the excerpt up to the mistake in the order of its times."""
    whole = transcript.events[: transcript.guilty_position + 1]
    kept = {id(event) for event in news_in(attrs.evolve(transcript, events=whole))}
    begin = _begin(transcript, whole, kept)
    events = _with_broadcasts(whole[begin:], kept)
    if not transcript.has_copies:
        events = [*_with_losses(events, transcript.tested)]
    sent_us: dict[SentMessage, int] = {}
    server_us: dict[int, int] = {}
    start_us = end_us = 0
    for timed in events:
        event, message = timed.event, timed.event.message
        if message is None:
            down_us = LONG_PAUSE_US if event.kind is EventKind.RESTART else 0
            start_us = timed.time_us = end_us + PAUSE_US + down_us
        elif event.kind is EventKind.LOSE:
            timed.time_us = sent_us.get(message, end_us) + FLIGHT_US // 2
        else:
            is_late = sent_us.setdefault(message, 0) < start_us
            earliest_us = (end_us if is_late else server_us.get(event.server, 0)) + _STEP_US
            earliest_us += LONG_PAUSE_US if is_late and timed is events[-1] else 0
            timed.time_us = max(sent_us[message] + FLIGHT_US, earliest_us)
        if timed is events[-1]:
            timed.time_us = max(timed.time_us, end_us)
        if event.kind is not EventKind.LOSE:
            server_us[event.server] = timed.time_us
        sent_us.update(dict.fromkeys(event.sends, timed.time_us))
        end_us = max(end_us, timed.time_us)
    return whole[:begin], sorted(events, key=lambda timed: timed.time_us)


def _begin(transcript: Transcript, events: Sequence[Event], kept: Container[int]) -> int:
    """Return the position of the first shown event. What the other servers do among themselves is skipped."""
    shown = [at for at, event in enumerate(events) if id(event) in kept]
    shown = [at for at in shown if at >= transcript.begin] or shown
    involved = (
        at
        for at in shown[-_MOST_EVENTS:]
        if transcript.tested
        in (events[at].server, *(message.receiver for message in events[at].sends))
    )
    return next(involved, max(shown, default=0))


def _with_broadcasts(whole: Sequence[Event], kept: Container[int]) -> list[TimedEvent]:
    """Join the requests that a server sends to several servers in one event."""
    omitted, left_out = defaultdict[int, list[Event]](list), 0
    events: list[TimedEvent] = []
    start: TimedEvent | None = None
    for event in whole:
        if id(event) not in kept:
            omitted[event.server].append(event)
            left_out += 1
        elif event.kind is EventKind.LOSE:
            events.append(TimedEvent(event))
        elif event.message is not None:
            events.append(TimedEvent(event, omitted.pop(event.server, ())))
        elif install := _install_of(event, events):
            install.event = attrs.evolve(install.event, index=event.index)
            if event is whole[-1]:
                del events[events.index(install) + 1 :]
        elif start and _belongs_to(start.event, event, is_next=start is events[-1]):
            start.event = attrs.evolve(start.event, sends=start.event.sends + event.sends)
        else:
            named = left_out if left_out >= _FEWEST_NAMED else 0
            start = TimedEvent(event, omitted.pop(event.server, ()), named)
            events.append(start)
            left_out = 0
    while events and events[-1].event.kind is EventKind.LOSE:
        events.pop()  # The last requests stay on their way, because they show the mistake.
    return events


def _install_of(event: Event, earlier: Sequence[TimedEvent]) -> TimedEvent | None:
    """If a server applies a snapshot directly after it has arrived, return the arrival, which then shows both."""
    for timed in reversed(earlier) if event.kind is EventKind.APPLY_SNAPSHOT else ():
        happened = timed.event
        if happened.server == event.server and happened.kind is not EventKind.LOSE:
            request = happened.message.message if happened.message and happened.sends else None
            if isinstance(request, InstallSnapshotRequest):
                is_install = request.last_included_index == event.index
            else:
                is_install = request is not None and is_about_snapshot(request)
            return timed if is_install and not happened.index else None
    return None


def _belongs_to(start: Event, event: Event, *, is_next: bool) -> bool:
    if not (start.kind is event.kind is EventKind.TIMEOUT and start.server == event.server):
        return False
    if not (start.sends and event.sends):  # A candidate first times out, and then sends.
        return bool(event.sends) and is_next and start.state == event.state
    first, sent = start.sends[0].message, event.sends[0]
    is_similar = type(first) is type(sent.message) and first.term == sent.message.term
    is_new_receiver = all(message.receiver != sent.receiver for message in start.sends)
    return is_new_receiver and (first == sent.message or (is_next and is_similar))


def _with_losses(events: Sequence[TimedEvent], tested: int) -> Iterator[TimedEvent]:
    """A response to one of raftviz's servers that never arrives is lost, unless it is the last message."""
    ended = {timed.event.message for timed in events}
    for timed in events:
        yield timed
        if timed.event.message is not None and timed is not events[-1]:
            for sent in timed.event.sends:
                if sent not in ended and sent.receiver != tested:
                    yield TimedEvent(Event(EventKind.LOSE, sent.receiver, timed.event.time_s, sent))
