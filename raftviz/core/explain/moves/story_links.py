"""Tell the links of a story: facts that are no changes, but without which the next change would surprise."""

from collections.abc import Iterator, Sequence

from raftviz.core.changes.change import Change
from raftviz.core.explain.event_words.clauses import EventClause, Voice, finished, shared
from raftviz.core.explain.event_words.entry_words import distinct_entries_words
from raftviz.core.explain.findings.receipts import receipts_at
from raftviz.core.explain.harms.harm_text import entry_words
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import (
    AppendEntriesResponse,
    ClientRequest,
    RequestVoteResponse,
    entries_of,
)
from raftviz.raft.state_machine import passenger_of
from raftviz.system.text_rules import for_display
from raftviz.system.word_lists import listed

ONLY_IF_BROKEN = "entries like these can only differ if a rule is broken"

_SEEMS_EQUAL = (
    "{me} {acknowledges|acknowledge} {sent} but {keeps|keep} {kept} because both have index {index} and term "
    "{term}"
)
_IS_MISTAKEN = (
    "{me} {mistakes|mistake} {sent} for {kept} because both have the same position and term"
)
"""``_SEEMS_EQUAL`` for students who do not know how logs are compared."""
_GOES_BACK = "after each rejection, {me} {sends|send} earlier entries"
_IN_SNAPSHOT = (
    "{me} {skips|skip} {sent} at index {index} without checking because the request starts inside {its} "
    "snapshot{s}"
)


def story_links(before: Moment, after: Moment, voice: Voice) -> Iterator[tuple[int, EventClause]]:
    """Yield the links of a move, each with the number of the event before whose changes it belongs."""
    if repeats := repeated_bookings(before, after):
        passengers = sorted(repeats)
        yield min(repeats.values()), finished(f"{listed(passengers)} {again_words(passengers)}")
    yield from _responses_after_crash(before, after, voice)
    if found := [*_false_confirmations(before, after)]:
        first = found[0][0]
        for clause in shared(clause for _, clause in found):
            yield first, clause


def repeated_bookings(before: Moment, after: Moment) -> dict[str, int]:
    """Return the waiting passengers who ask again, with the events in which a leader appends their bookings."""
    waiting = {it.operation.command for it in before.state.clients.values() if it.operation}
    return {
        for_display(passenger): number
        for number, flight, old, new in _arrivals(before, after)
        if isinstance(flight.message, ClientRequest) and flight.message.command in waiting
        if flight.cause >= before.count and new.last_index > old.last_index
        if (passenger := passenger_of(flight.message.command.text))
    }


def again_words(passengers: Sequence[str]) -> str:
    """Return the predicate for passengers who repeat their requests."""
    return "retry their bookings" if passengers[1:] else "retries the booking"


def missing_at_winner(win: Change, before: Moment) -> Iterator[EventClause]:
    """Tell which confirmed entries a new leader lacks."""
    log = win.server.log
    missing = {
        entry.index: entry
        for receipt in receipts_at(before)
        if (entry := receipt.entry) and entry.index > log.snapshot_index and entry.term < win.term
        if log.term_at(entry.index) != entry.term
    }
    if missing:
        entries = distinct_entries_words([missing[index] for index in sorted(missing)])
        yield EventClause(
            (win.server.id,), "{me} {starts|start} leading without {entries}", {"entries": entries}
        )


def _arrivals(before: Moment, after: Moment) -> Iterator[tuple[int, Flight, Log, Log]]:
    """Yield each event in which a running server receives a message, with its old and its new log."""
    for number, record in enumerate(after.branch.records(before.count, after.count), before.count):
        event, old, new = record.event, record.before, record.after
        if not (isinstance(old, Host) and isinstance(new, Host)):
            continue
        if isinstance(event, Delivered) and old.is_up:
            yield number, event.flight, old.server.log, new.server.log


def _responses_after_crash(
    before: Moment, after: Moment, voice: Voice
) -> Iterator[tuple[int, EventClause]]:
    """Tell that the reader's response arrives although the reader's server has crashed."""
    own = after.state.hosts.get(voice.you)
    if own is None or own.is_up:
        return
    for number, flight, _, _ in _arrivals(before, after):
        is_response = isinstance(flight.message, AppendEntriesResponse | RequestVoteResponse)
        if is_response and flight.source == voice.you:
            yield number, EventClause((flight.target,), "your response still reaches {me}")


def _false_confirmations(before: Moment, after: Moment) -> Iterator[tuple[int, EventClause]]:
    """Tell why a follower confirms an entry although it keeps another one at this index."""
    for number, flight, old, new in _arrivals(before, after):
        entries, follower = entries_of(flight.message), (flight.target,)
        sent = next((entry for entry in entries if _has_rival(new, entry)), None)
        if sent is None or not any(
            response.success and response.match_index >= sent.index
            for response in _responses(flight, after, number, after.count)
        ):
            continue
        values = {"sent": entry_words(sent), "index": sent.index, "term": sent.term}
        if sent.index <= old.snapshot_index:
            if not all(it.success for it in _responses(flight, after, before.count, number)):
                yield number, EventClause((flight.source,), _GOES_BACK)
            yield number, EventClause(follower, _IN_SNAPSHOT, values)
        elif old.term_at(sent.index) == sent.term:
            values["kept"] = entry_words(old[sent.index])
            if "log_checks" in after.secrecy.untaught:
                yield number, EventClause(follower, _IS_MISTAKEN, values)
            else:
                yield number, EventClause(follower, _SEEMS_EQUAL, values)
                yield number, finished(ONLY_IF_BROKEN)


def _has_rival(log: Log, entry: Entry) -> bool:
    """Return whether a log or its snapshot is known to have another entry at the same index."""
    if own := log.slice_with_compacted(entry.index, entry.index):
        return own[0] != entry
    return log.term_at(entry.index) not in (None, entry.term)


def _responses(
    request: Flight, moment: Moment, first: int, end: int
) -> Iterator[AppendEntriesResponse]:
    """Yield what the receiver of a request responds to its sender in a range of events."""
    for record in moment.branch.records(first, end):
        for flight in record.flights:
            goes_back = (flight.source, flight.target) == (request.target, request.source)
            if goes_back and isinstance(flight.message, AppendEntriesResponse):
                yield flight.message
