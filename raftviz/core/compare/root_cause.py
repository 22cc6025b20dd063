"""Find out why an event differs between two branches.

If an event differs, the state before the event or the received message must also differ. So an earlier
difference is the cause. This earlier difference also has a cause, and so on. The first cause is an
action of the user in only one branch, or different settings.
"""

from collections.abc import Iterator
from enum import Enum

import attrs

from raftviz.core.compare.event_differences import Comparison, Side
from raftviz.core.compare.event_equality import are_counterpart_flights
from raftviz.core.compare.state_differences import SETTINGS, StateField, differing_fields, value_of
from raftviz.core.sim.actions.types import MessageAction
from raftviz.core.sim.events import Acted, Applied, Delivered, Lost, TimedOut, Woke, Wrote
from raftviz.core.sim.history import FLIGHTS_PER_EVENT, NETWORK, Part, Record
from raftviz.core.sim.links.network import Flight
from raftviz.raft.addresses import Address


class CauseKind(Enum):
    """How an earlier difference caused another difference."""

    ACT = "act"
    """The difference is an action of the user in only one branch, so there is no earlier cause."""
    START = "start"
    """The cause is that the branches have different settings or different initial states."""
    SENT = "sent"
    """The cause is an earlier event that sent a message in only one branch, or with different
    content.
    """
    FATE = "fate"
    """The cause is that the user delayed, dropped or delivered a message in only one branch."""
    LINK = "link"
    """The cause is that the user changed a network link in only one branch."""
    STATE = "state"
    """The cause is an earlier event that changed a server, a client or the network in only one
    branch.
    """


@attrs.frozen
class CauseLink:
    """The cause of a difference. ``to`` is the index of the earlier difference that caused it.

    If there is no earlier difference, ``to`` is None. If the cause is a value of a server, a client
    or the network, ``part`` and ``field`` say which value.
    """

    why: CauseKind
    to: int | None = None
    part: Address = NETWORK
    field: StateField | None = None


def cause_chain(comparison: Comparison, index: int) -> Iterator[tuple[int, CauseLink]]:
    """Yield a difference with its cause, then this cause with its own cause, and so on.

    The causes are computed one by one, because there can be more than 10,000 of them.
    """
    at: int | None = index
    while at is not None:
        link = cause(comparison, at)
        yield at, link
        at = link.to


def cause(comparison: Comparison, index: int) -> CauseLink:
    """Return the cause of a difference."""
    left, right = comparison.records(index)
    if (left is None) != (right is None):
        only = left or right
        if only is not None and isinstance(only.event, Acted):
            return CauseLink(CauseKind.ACT)
    return _cause_in_message(comparison, index) or _cause_in_state(comparison, index)


def cause_of_field(
    comparison: Comparison, before: int, part: Address, field: StateField
) -> CauseLink:
    """Return why a value of a server, a client or the network differs between the branches.

    Only consider differences with an index below ``before``.
    """
    for index in comparison.changes_of(part, before):
        for record in comparison.records(index):
            if (
                record is not None
                and record.part == part
                and value_of(record.before, field) != value_of(record.after, field)
            ):
                return CauseLink(CauseKind.STATE, index, part, field)
    return CauseLink(CauseKind.START, None, part, field)


# Find causes in the received message


def _cause_in_message(comparison: Comparison, index: int) -> CauseLink | None:
    """If an event differs because of a message, return why this message differs, is late or is missing.

    Otherwise, return None.
    """
    left, right = comparison.records(index)
    f, g = _flight_of(left), _flight_of(right)
    if f is None and g is None:
        return None
    side = Side.LEFT if f is not None else Side.RIGHT
    flight = f or g
    assert flight is not None
    if f is not None and g is not None:
        if f.message != g.message:
            return _sending(comparison, index, side, flight)
        if _ending_of(left) == _ending_of(right):
            # The same message arrived in both branches. So the cause is a difference between the
            # states of the servers.
            return None
        twin: Flight | None = g
    else:
        twin = counterpart_flight(comparison, side, flight)
    if twin is None:
        return _sending(comparison, index, side, flight)
    return _cause_of_ending(comparison, index, side, flight, twin)


def _flight_of(record: Record | None) -> Flight | None:
    event = record.event if record is not None else None
    return event.flight if isinstance(event, Delivered | Lost) else None


def _ending_of(record: Record | None) -> tuple[object, ...]:
    event = record.event if record is not None else None
    if isinstance(event, Delivered):
        return (Delivered, event.waits)
    return (Lost, event.why) if isinstance(event, Lost) else ()


def counterpart_flight(comparison: Comparison, side: Side, flight: Flight) -> Flight | None:
    """Return the matching message in the other branch, or None if it was not sent there."""
    number = flight.id // FLIGHTS_PER_EVENT
    if number < comparison.shared:
        return flight
    there = comparison.partner(side, number)
    if there is None:
        return None
    alike = [
        f for f in _sent_flights(comparison, side, number) if are_counterpart_flights(f, flight)
    ]
    place = [f.id for f in alike].index(flight.id)
    twins = [
        f
        for f in _sent_flights(comparison, side.other, there)
        if are_counterpart_flights(f, flight)
    ]
    return twins[place] if place < len(twins) else None


def _sent_flights(comparison: Comparison, side: Side, number: int) -> list[Flight]:
    """Return the messages that were first sent in this event.

    If the event delayed or held a message that was sent earlier, this message is left out.
    """
    flights = comparison.branch_on(side).branch[number].flights
    return [f for f in flights if f.id // FLIGHTS_PER_EVENT == number]


def _sending(comparison: Comparison, index: int, side: Side, flight: Flight) -> CauseLink | None:
    sender = comparison.of_event(side, flight.id // FLIGHTS_PER_EVENT)
    return CauseLink(CauseKind.SENT, sender) if sender is not None and sender < index else None


def _cause_of_ending(
    comparison: Comparison, index: int, side: Side, flight: Flight, twin: Flight
) -> CauseLink | None:
    """Return why a message arrived in one branch, but not at the same time in the other branch."""
    sent = comparison[index].at(side), comparison[index].at(side.other)
    first = flight.id // FLIGHTS_PER_EVENT, twin.id // FLIGHTS_PER_EVENT
    ids = {side: flight.id, side.other: twin.id}
    begin = comparison.differences_before(*(first if side is Side.LEFT else first[::-1]))
    for earlier in range(index - 1, begin - 1, -1):
        records = comparison.records(earlier)
        for where, record in zip((Side.LEFT, Side.RIGHT), records, strict=True):
            if record is not None and _acts_on(record, ids[where]):
                return CauseLink(CauseKind.FATE, earlier)
    receiver = _states_before(comparison, sent, side, flight.target)
    if StateField("status") in differing_fields(*receiver):
        return cause_of_field(comparison, index, flight.target, StateField("status"))
    for field in differing_fields(*_states_before(comparison, first, side, NETWORK)):
        if field in SETTINGS:
            continue
        link = cause_of_field(comparison, begin, NETWORK, field)
        return CauseLink(CauseKind.LINK, link.to, NETWORK, field)
    sender = _sending(comparison, index, side, flight)
    return sender or _cause_of_copy(comparison, index, begin, flight)


def _cause_of_copy(
    comparison: Comparison, index: int, begin: int, flight: Flight
) -> CauseLink | None:
    """Return the latest difference that affects a message with the same sender, receiver and time.

    Such messages cannot be told apart, so the comparison may have confused them.
    """
    for earlier in range(index - 1, begin - 1, -1):
        for record in comparison.records(earlier):
            if record is None:
                continue
            ended = _flight_of(record)
            flights = (*record.flights, ended) if ended else record.flights
            if any(are_counterpart_flights(copy, flight) for copy in flights):
                return CauseLink(CauseKind.FATE, earlier)
    return None


def _acts_on(record: Record, flight_id: int) -> bool:
    """Return whether an event is an action that changed what happens to this message."""
    event = record.event
    if not isinstance(event, Acted):
        return False
    if isinstance(event.act, MessageAction):
        return not event.note and event.act.choice.id == flight_id
    return any(flight.id == flight_id for flight in record.flights)


# Find causes in the state before the event


def _states_before(
    comparison: Comparison, counts: tuple[int, int], side: Side, part: Address
) -> tuple[Part | None, Part | None]:
    """Return the states of a server, a client or the network in the two branches.

    The first state is from the branch on ``side``. ``counts`` says how many events happened in each
    branch before these states.
    """
    lines = comparison.branch_on(side), comparison.branch_on(side.other)
    here, there = (
        line.history.part_at(line.branch, part, count)
        for line, count in zip(lines, counts, strict=True)
    )
    return here, there


def _cause_in_state(comparison: Comparison, index: int) -> CauseLink:
    difference = comparison[index]
    counts = difference.left, difference.right
    records = comparison.records(index)
    for record in records:
        if record is not None:
            found = _states_before(comparison, counts, Side.LEFT, record.part)
            fields = differing_fields(*found)
            if fields:
                field = _most_relevant_field(record, fields)
                return cause_of_field(comparison, index, record.part, field)
    for field in differing_fields(*_states_before(comparison, counts, Side.LEFT, NETWORK)):
        if field in SETTINGS:
            return cause_of_field(comparison, index, NETWORK, field)
    if comparison.left.history is not comparison.right.history and not index:
        return CauseLink(CauseKind.START)
    return _cause_in_any_state(comparison, index)


def _most_relevant_field(record: Record, fields: tuple[StateField, ...]) -> StateField:
    """Return the field that is the most likely reason why the event differs."""
    if isinstance(record.event, Woke) and record.event.address < 0:
        for field in fields:
            if value_of(record.before, field) == record.time_us:
                return field
    first = _FIRST.get(type(record.event), ())
    return next((field for name in first for field in fields if field.name == name), fields[0])


_FIRST: dict[type, tuple[str, ...]] = {
    TimedOut: ("status", "timer"),
    Wrote: ("status", "writes", "disk_full"),
    Woke: ("status", "batch_us"),
    Applied: ("status", "applies"),
}
"""For some types of events, the fields of the server or client that usually explain why two events
differ.
"""


def _cause_in_any_state(comparison: Comparison, index: int) -> CauseLink:
    """Return the latest difference in the state of any server, any client or the network.

    Sometimes the changed server had the same state in both branches. For example, ``crash leader``
    crashes a different server in each branch if the leaders differ.
    """
    difference = comparison[index]
    counts = difference.left, difference.right
    parts = {*comparison.left.history.start.hosts, *comparison.right.history.start.hosts, NETWORK}
    for line, count in zip((comparison.left, comparison.right), counts, strict=True):
        parts |= line.branch.parts(count)
    links = [
        cause_of_field(comparison, index, part, fields[0])
        for part in sorted(parts)
        if (fields := differing_fields(*_states_before(comparison, counts, Side.LEFT, part)))
    ]
    latest = max(links, key=lambda link: -1 if link.to is None else link.to, default=None)
    if latest is not None:
        return latest
    # All servers, all clients and the network are in the same state in both branches. So the
    # difference must be in the messages in flight.
    return CauseLink(CauseKind.STATE, index - 1) if index else CauseLink(CauseKind.START)
