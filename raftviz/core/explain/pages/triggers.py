"""Name what has triggered an event, so that the user can ask *Why?* about the trigger in turn."""

from collections.abc import Iterator

from raftviz.core.explain.causes.blames import (
    action_of,
    action_words,
    blame_for,
    blame_for_stop,
    cause_words,
)
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.event_words.event_text import event_sentence, message_description
from raftviz.core.explain.event_words.message_words import decision_of
from raftviz.core.explain.pages.answer import WhySentence
from raftviz.core.sim.events import Applied, Delivered, Lost, TimedOut, Woke, Wrote
from raftviz.core.sim.links.network import Flight
from raftviz.raft.sentences import about_message, say


def triggers_of(past: RunPast, number: int) -> Iterator[WhySentence]:
    """Yield sentences about the message, the timer or the disk write that triggered an event."""
    record, naming = past.record(number), past.moment.naming
    cause = (record.cause,) if record.cause >= 0 else ()
    match record.event:
        case Delivered(flight=flight) | Lost(flight=flight):
            yield from _of_message(past, flight, number)
        case Wrote() if cause:
            began = past.record(record.cause)
            if action_of(began):
                text = say("The write was triggered by {it}.", it=action_words(past, *cause))
            else:
                text = say("The write started when {it}.", it=event_sentence(began, naming).clause)
            yield WhySentence(text, cause)
        case TimedOut() | Woke() | Applied():
            yield WhySentence(event_sentence(record, naming), cause)


def blamed_for_event(past: RunPast, number: int) -> tuple[int, ...]:
    """Return the actions because of which the message of an event was lost, or has to wait."""
    event = past.record(number).event
    if isinstance(event, Delivered) and event.waits:
        return blame_for_stop(past.as_of(number), event.flight.target)
    return blame_for(past, number)


def _of_message(past: RunPast, flight: Flight, number: int) -> Iterator[WhySentence]:
    if blamed := blamed_for_event(past, number):
        text = say("The message didn't get through {cause}.", cause=cause_words(past, *blamed))
        yield WhySentence(text, blamed)
    sent = decision_of(past.moment, flight)
    sent = sent if sent >= 0 else past.record(number).cause
    words = (
        "a request" if flight.source < 0 else message_description(flight.message, flight.unknown)
    )
    message = about_message(words, flight.id)
    text = past.say("Before that, {me} had sent {message}.", me=flight.source, message=message)
    yield WhySentence(text, (sent,) if sent >= 0 else ())
    changes = past.index.facts.backwards(("changed in flight", flight.id), number)
    actions = sorted(at for at, _ in changes if action_of(past.record(at)))
    if actions and not blamed:
        text = say("The message was affected by {actions}.", actions=action_words(past, *actions))
        yield WhySentence(text, (*actions,))
