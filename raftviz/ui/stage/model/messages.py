"""What the ring shows of one message: its kind, its words and its progress.

A crowded ring has no room for words. Its messages get none, which saves most of the work.
"""

from typing import NamedTuple

import msgspec
from msgspec.structs import replace

from raftviz.core.explain.event_words.message_words import (
    DECIDING_FIELDS,
    MessageWords,
    index_span,
    stage_words,
)
from raftviz.core.explain.events.subject import SentenceSubject
from raftviz.core.sim.events import Delivered, Lost, Wrote
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.core.sim.links.routes import CUT_PLACE
from raftviz.raft.addresses import Address
from raftviz.raft.messages import message_name, term_of
from raftviz.ui.base.theme.message_symbols import REQUESTS, Shape, shape_of
from raftviz.ui.stage.model.load_figures import shown_address
from raftviz.ui.stage.model.state import StageState, is_shown

UNKNOWN_REQUEST, UNKNOWN_RESPONSE = "request", "response"
"""The shapes of messages whose deciding field a recording lacks."""

ROUTINE_SHAPES = frozenset({"dot", "accepted"})
"""Without words, messages of these shapes count as heartbeats."""

_NAMING_CANDIDATES = {"vote": "vote for {}?", "refused": "no to {}", "pre_refused": "no to {}"}
"""The curves of rivals cross and run side by side, so these tokens say which candidate they're about."""

_LONGEST_CANDIDATE = 4
"""A recording can have longer names of servers, for which a token has no room."""


class MessageState(msgspec.Struct, frozen=True, gc=False, eq=False):
    """A message that has made ``progress`` from 0 to 1 at ``since_us``, and gains ``rate`` per microsecond.

    A tag names its term. The last three fields describe its past, on which the course of its token depends.
    """

    id: int
    link: tuple[Address, Address]
    shape: Shape
    term: int
    words: MessageWords | None
    has_tag: bool
    is_held: bool
    is_cut: bool
    since_us: int
    progress: float
    rate: float
    has_passed_tear: bool = False
    """Whether a partition came too late to stop it. Its curve then begins at the tear."""
    last_part: float = 1.0
    """The progress at which it arrives or is lost."""
    burst: int | None = None
    """The number of events before its burst, if it belongs to one."""
    before_hold: "MessageState | None" = None
    tagged_us: int | None = None
    """The time at which it got its tag, if it was sent without one."""


class LostMessage(NamedTuple):
    """A message with the time and the description of its loss."""

    message: MessageState
    time_us: int
    about: str


def shown_term(host: Host) -> int:
    """Return the term of a server, also if it has crashed. Return 0 if the term is unknown."""
    server = host.disk.durable if host.status is CRASHED else host.server
    return 0 if "current_term" in host.unknown else server.current_term


def has_tag(state: StageState, flight: Flight, receiver: Host | None) -> bool:
    """On a stage with terms, return whether a token names its term, because its receiver has a higher one.

    If a student decides about the message, it always names its term. Otherwise, the tag would be a hint.
    """
    term = term_of(flight.message)
    if not term or receiver is None or "term" in flight.unknown:
        return False
    return state.moment.secrecy.hides_cluster or term < shown_term(receiver)


def message_state(
    state: StageState, flight: Flight, receiver: Host | None = None, *, has_words: bool
) -> MessageState:
    """Return what the ring shows of a message. Without the state of its ``receiver``, it has no tag."""
    shape, is_held = shape_of(flight.message), type(flight) is HeldFlight
    if flight.unknown & DECIDING_FIELDS:
        shape = UNKNOWN_REQUEST if shape in REQUESTS else UNKNOWN_RESPONSE
    words, is_tagged = None, False
    if has_words:
        has_terms = "terms" in state.details
        words = stage_words(state.moment, flight, has_terms=has_terms)
        if (label := _NAMING_CANDIDATES.get(shape)) and not words.is_refusal_by_term:
            name = state.moment.naming.name(flight.source if shape == "vote" else flight.target)
            if len(name) <= _LONGEST_CANDIDATE:
                words = replace(words, long_label=label.format(name))
        words = _named(words, flight, state) if "rpc_names" in state.details else words
        is_tagged = has_terms and has_tag(state, flight, receiver)
    sent = flight.caught if isinstance(flight, HeldFlight) else flight
    link, start, scale = (flight.source, flight.target), 0.0, 1.0
    if min(link) < 0:
        sites = state.backdrop.network.sites
        link = shown_address(flight.source, sites), shown_address(flight.target, sites)
    # A cut curve ends at the barrier, which the message reaches when it is lost.
    is_cut = sent.lost_why == "cut" and state.backdrop.network.is_cut(*link)
    if is_cut and sent.lost_us is not None:
        scale = 1 / max(0.01, sent.position(sent.lost_us))
    if has_passed := sent.lost_us is None and _is_torn(state, *link):
        start, scale = CUT_PLACE, 1 / (1 - CUT_PLACE)
    term = 0 if "term" in flight.unknown else term_of(flight.message)
    if term and state.details.isdisjoint(("terms", "roles")):  # All servers have the first color.
        term = 1
        if words:
            words = replace(words, entries=tuple(replace(it, term=1) for it in words.entries))
    since = flight.since_us if flight.since_us >= 0 else flight.sent_us
    left_us = flight.arrives_us - since
    rate = (1.0 - flight.progress) / left_us if left_us > 0 and not is_held else 0.0
    motion = since, scale * ((flight.progress if left_us > 0 else 1.0) - start), scale * rate
    last_part = 1.0 if sent.lost_us is None else scale * sent.position(sent.lost_us)
    return MessageState(
        flight.id,
        link,
        shape,
        term,
        words,
        is_tagged,
        is_held,
        is_cut,
        *motion,
        has_passed,
        last_part,
    )


def _named(words: MessageWords, flight: Flight, state: StageState) -> MessageWords:
    """Return the words of a message. A server's request gets its RPC's name, such as “AppendEntries #3”.

    The name takes two lines, because a wide token would cover its neighbors.
    """
    is_rpc = flight.source > 0 and shape_of(flight.message) in REQUESTS
    if not is_rpc or (words.is_routine and "heartbeats" not in state.details):
        return words
    name = message_name(flight.message)
    second_word = next((at for at in range(1, len(name)) if name[at].isupper()), None)
    label = f"{name[:second_word]}\n{name[second_word:]}" if second_word else name
    if words.entries:
        label += f" {index_span(words.entries[0].index, words.entries[-1].index)}"
    return replace(words, label=label, long_label="", entries=(), is_routine=False, is_named=True)


def _is_torn(state: StageState, source: Address, target: Address) -> bool:
    """Return whether the tear of a real partition runs between two servers."""
    backdrop = state.backdrop
    if not backdrop.ring_groups or backdrop.is_planned or min(source, target) < 0:
        return False
    are_apart = backdrop.side_number(source) != backdrop.side_number(target)
    return are_apart and backdrop.network.is_cut(source, target)


def faint_messages(state: StageState, subject: SentenceSubject) -> set[int]:
    """Return the ids of the messages in flight that do not belong to the wave of a subject.

    A message belongs to it if the wave has sent it, or has received another message of the same broadcast.
    """
    moment = state.moment
    if not subject.wave or subject.wave[-1] >= moment.count or moment.secrecy.hides_marks:
        return set()
    records = [moment.branch[number] for number in subject.wave]
    sent = {flight.id for record in records for flight in record.flights}
    events = (record.event for record in records)
    broadcasts = {event.flight.cause for event in events if isinstance(event, Delivered | Lost)}
    flights = state.cluster.flights.values()
    return {flight.id for flight in flights if flight.cause not in broadcasts} - sent


def subject_messages(state: StageState, subject: SentenceSubject) -> set[int]:
    """Return the ids of the messages in flight that keep their words among many: those of a sentence."""
    flights, events = state.cluster.flights, {subject.number, *subject.wave}
    if needs_all_words(state):
        return set(flights)
    causes = {flight.cause for flight in flights.values()}
    causes = {cause for cause in causes if not events.isdisjoint(sending_events(state, cause))}
    return {flight.id for flight in flights.values() if flight.cause in causes}


def sending_events(state: StageState, cause: int) -> tuple[int, ...]:
    """Return the event that sent a message. If it waited for the disk, also the event that began the write."""
    record = state.moment.branch[cause] if 0 <= cause < state.moment.count else None
    return (cause, record.cause) if record and isinstance(record.event, Wrote) else (cause,)


def needs_all_words(state: StageState) -> bool:
    """Return whether no token may shrink, because a question or an author's link can be about any of them."""
    return state.moment.secrecy.hides_marks or bool(state.moment.secrecy.quotes)


def shown_messages(state: StageState, messages: list[MessageState]) -> list[MessageState]:
    """Return the messages, without the heartbeats and the responses to clients that a lesson hides."""
    if state.moment.secrecy.hides_responses:
        messages = [message for message in messages if message.link[1] > 0]
    if "heartbeats" in state.details:
        return messages
    return [message for message in messages if not _is_routine(message)]


def _is_routine(message: MessageState) -> bool:
    return message.words.is_routine if message.words else message.shape in ROUTINE_SHAPES


def _is_superseded(lost: Flight, number: int, moment: Moment) -> bool:
    """Return whether the link has carried a new message since the loss. A cross would seem to mark that one."""
    if moment.network.is_whiteboard:  # The picture shows a whole move.
        return False
    events = (moment.branch[later].event for later in range(number, moment.count))
    return any(
        isinstance(event, Delivered)
        and event.flight.cause > number
        and (event.flight.source, event.flight.target) == (lost.source, lost.target)
        for event in events
    )


def lost_message(state: StageState, number: int, *, has_words: bool) -> LostMessage | None:
    """Return the message that was lost in the event with this index, or None."""
    moment = state.moment
    record = moment.branch[number] if 0 <= number < moment.count else None
    if record is None or type(record.event) is not Lost or record.event.why == "untold":
        return None
    flight, cluster = record.event.flight, state.cluster
    has_ends = {flight.source, flight.target} <= {*cluster.hosts, *cluster.clients}
    if not (has_ends and is_shown(flight, state.details)) or _is_superseded(flight, number, moment):
        return None
    for message in shown_messages(state, [message_state(state, flight, has_words=has_words)]):
        source, target = map(moment.naming.name, (flight.source, flight.target))
        about = f"Lost: {message_name(flight.message)} from {source} to {target}"
        return LostMessage(message, record.time_us, about)
    return None
