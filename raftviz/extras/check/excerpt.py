"""Leave the repetitions out of a transcript, such as hundreds of equal heartbeats."""

from collections import defaultdict
from collections.abc import Hashable, Iterator, Sequence

import attrs

from raftviz.extras.check.message_text import is_known
from raftviz.extras.check.transcript import Event, EventKind, SentMessage, Transcript
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    RequestVoteResponse,
)

_FIRST, _LAST = 3, 2
"""Of a series of similar requests, such as elections in rising terms, so many stay at its two ends."""

_PROOFS = 2
"""The number of different events after the mistake that stay."""

Exchange = list[Event]
"""The events of a request and its response, or a single event without messages."""


def excerpt_of(transcript: Transcript) -> list[Event]:
    """Return the events up to the mistake that show something new, and then the last ones, which prove it."""
    end, tested = transcript.guilty_position + 1, transcript.tested
    later = [event for event in transcript.events[end:] if event.server == tested]
    later = [event for event in later if event.kind is not EventKind.LOSE]
    later = [event for event in later if event.sends] or later
    proofs = [*dict.fromkeys(_content(event) for event in reversed(later))][:_PROOFS]
    proof = [event for event in later if _content(event) in proofs]
    return [
        *news_in(attrs.evolve(transcript, events=transcript.events[:end])),
        *proof[-transcript.size :],
    ]


def _content(event: Event) -> Hashable:
    """Return what the requests of one broadcast have in common."""
    return event.message or event.command, *(sent.message for sent in event.sends)


def news_in(transcript: Transcript) -> list[Event]:
    """Return the events that show something new, and the last event. A request stays with its response."""
    series = defaultdict[Hashable, dict[Hashable, list[Exchange]]](dict)
    for exchange in _exchanges(transcript.events):
        if all(is_known(sent.message) for sent in exchange[0].sends):
            kind, content = _keys(exchange)
            series[kind].setdefault(content, []).append(exchange)
    kept = {id(event) for event in _necessary(transcript)}
    for contents in series.values():
        groups = [*contents.values()]
        for group in (*groups[:_FIRST], *groups[_FIRST:][-_LAST:]):
            is_plain = transcript.has_copies and not any(map(_is_setback, group[0]))
            examples = group[:1] if is_plain else _examples(group, transcript.tested)
            kept.update(id(example[0]) for example in examples)
    for exchange in _exchanges(transcript.events):
        if not kept.isdisjoint(map(id, exchange)):
            kept.update(map(id, exchange))
    return [event for event in transcript.events if id(event) in kept]


def _exchanges(events: Sequence[Event]) -> list[Exchange]:
    exchanges: list[Exchange] = []
    by_message: dict[SentMessage | None, Exchange] = {}
    for event in events:
        exchange = by_message.get(event.message, [])
        if not exchange:
            exchanges.append(exchange)
        exchange.append(event)
        by_message.update(dict.fromkeys(event.sends, exchange))
    return exchanges


def _keys(exchange: Exchange) -> tuple[Hashable, Hashable]:
    """Return what similar exchanges have in common, and what equal exchanges also have in common."""
    first = exchange[0]
    messages = [sent.message for event in exchange for sent in event.sends]
    if not messages:
        values = first.state and first.state.current_term, first.index
        return (first.kind, first.server, first.command, first.text), values
    request = messages[0]
    term = request.term if isinstance(request, AppendEntriesRequest) else None
    results = [
        message.success for message in messages if isinstance(message, AppendEntriesResponse)
    ]
    results += [
        message.vote_granted for message in messages if isinstance(message, RequestVoteResponse)
    ]
    way = [(event.kind, event.server) for event in exchange]
    return (first.sends[0].receiver, term, *results, *way), tuple(messages)


def _is_setback(event: Event) -> bool:
    """Among copies, the repetition of an exchange matters only if it gets no entries accepted."""
    responses = [sent.message for sent in event.sends if event.message]
    return any(
        not (isinstance(message, AppendEntriesResponse) and message.success)
        for message in responses
    )


def _examples(equal: Sequence[Exchange], tested: int) -> Sequence[Exchange]:
    """A second example shows that the exchange repeats. The last one shows when a timer was reset."""
    if any(event.server == tested and event.kind is not EventKind.TIMEOUT for event in equal[0]):
        is_request_to_it = len(equal[0]) > 1 and equal[0][1].server == tested
        return [*equal[:2], equal[-1]] if is_request_to_it else equal[:2]
    return equal[:1]


def _necessary(transcript: Transcript) -> Iterator[Event]:
    """Yield the restarts, the events that change a log or a commit index, and the last event."""
    known: dict[int, object] = {}
    for event in transcript.events:
        if event.kind is EventKind.RESTART:
            yield event
        elif event.state is not None:
            now = event.state.log, event.state.commit_index
            if known.get(event.server) != now:
                yield event
            known[event.server] = now
    yield from transcript.events[-1:]
