"""The five kinds of harm that a passenger or an onlooker can see.

A run can violate many properties, such as Commit Quorum, before anything goes wrong for a client. A changed rule
is called unsafe only if one of these five things happens.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from enum import Enum

import attrs

from raftviz.core.explain.findings.receipts import Receipt, receipt_in, receipts_at
from raftviz.core.properties import properties
from raftviz.core.properties.lost_tickets import first_with_ticket, lost_bookings
from raftviz.core.properties.properties import Property, Violation
from raftviz.core.sim.history import Moment
from raftviz.raft.log import Command
from raftviz.raft.state_machine import passenger_of

_PRONOUNS = {
    **dict.fromkeys(("Ann", "Eve", "Fay"), "her"),
    **dict.fromkeys(("Bob", "Cy", "Dan", "Gus", "Hal", "Ian", "Joe"), "his"),
}

_BEHIND_A_LOSS = (
    properties.LEADER_COMPLETENESS,
    properties.STATE_MACHINE_SAFETY,
    properties.APPLIED_IN_ORDER,
    properties.CORRECT_RESPONSES,
    properties.COMMITTED_ENTRIES_KEPT,
    properties.LINEARIZABILITY,
    properties.DURABLE_COMMITS,
)
"""The properties whose violation can cost a booking. The first violated one is named."""


class HarmKind(Enum):
    """A kind of harm. Its value is the goal of a user who wants to cause it."""

    LOST_BOOKING = "Make a passenger lose a ticket."
    EXECUTED_TWICE = "Make a command run twice."
    STALE_READ = "Make a client read a stale value."
    TWO_LEADERS = "Get two leaders in the same term."
    DIFFERENT_COMMANDS = "Make two servers apply different commands at the same index."


@attrs.frozen
class VisibleHarm:
    """What has gone wrong, as a clause such as “Bob loses his seat”, and the property that this violates."""

    kind: HarmKind
    clause: str
    violated: Property


def visible_harm(moment: Moment, violations: Sequence[Violation]) -> VisibleHarm | None:
    """Return the harm that a run has reached at a moment, or None. Each torn ticket is a harm.

    Violations after a broken assumption, such as a wiped disk, do not count.
    """
    return next(_harms(moment, violations, counts_torn_tickets=True), None)


def concluding_harm(moment: Moment, violations: Sequence[Violation]) -> VisibleHarm | None:
    """Return the visible harm with which a story can end, or None.

    After a ticket is torn, a story continues until the booking is gone or replaced, to show the consequence.
    """
    return next(_harms(moment, violations, counts_torn_tickets=False), None)


def ticket_words(passenger: str, noun: str = "ticket") -> str:
    """Return “his ticket”, “her ticket” or “the ticket”, or the same with another noun."""
    return f"{_PRONOUNS.get(passenger, 'the')} {noun}"


def _harms(
    moment: Moment, violations: Sequence[Violation], *, counts_torn_tickets: bool
) -> Iterator[VisibleHarm]:
    """Yield the harms, beginning with those that a passenger notices."""
    past = [found for found in violations if found.event < moment.count and not found.assumption]
    first = {violation.property: violation for violation in reversed(past)}
    cause = next((known for known in _BEHIND_A_LOSS if known in first), None)
    lost = lost_bookings(moment, past) if cause else ()
    if cause:
        for clause in _replaced_bookings(moment, lost):
            yield VisibleHarm(HarmKind.LOST_BOOKING, clause, cause)
    wrong = first.get(properties.LINEARIZABILITY)
    if twice := first.get(properties.EXACTLY_ONCE_EXECUTION, wrong):
        for clause in _double_bookings(moment):
            yield VisibleHarm(HarmKind.EXECUTED_TWICE, clause, twice.property)
    if again := first.get(properties.EXACTLY_ONCE_EXECUTION):
        yield VisibleHarm(HarmKind.EXECUTED_TWICE, "a command runs twice", again.property)
    if wrong:
        receipt = receipt_in(moment.branch, wrong.event)
        if receipt and _is_read(moment, receipt):
            yield VisibleHarm(HarmKind.STALE_READ, "a client reads a stale value", wrong.property)
    if cause and counts_torn_tickets and (booking := first_with_ticket(moment, lost)):
        passenger = passenger_of(booking.text)
        clause = _loss_clause(passenger)
        if cause == properties.COMMITTED_ENTRIES_KEPT:  # The leader still has the booking.
            clause = f"a server deletes {passenger}'s confirmed booking"
        yield VisibleHarm(HarmKind.LOST_BOOKING, clause, cause)
    yield from _disagreements(moment, first)


def _disagreements(moment: Moment, first: dict[Property, Violation]) -> Iterator[VisibleHarm]:
    """Yield the harms that only a comparison of the servers shows."""
    if rivals := first.get(properties.ELECTION_SAFETY):
        leaders = moment.naming.names(rivals.servers)
        yield VisibleHarm(
            HarmKind.TWO_LEADERS, f"{leaders} are both leaders in the same term", rivals.property
        )
    if different := first.get(properties.STATE_MACHINE_SAFETY):
        clause = f"servers apply different commands at index {different.index}"
        yield VisibleHarm(HarmKind.DIFFERENT_COMMANDS, clause, different.property)


def _loss_clause(passenger: str) -> str:
    return f"{passenger} loses {ticket_words(passenger, 'seat')}"


def _replaced_bookings(moment: Moment, lost: Sequence[Command]) -> Iterator[str]:
    """Yield a clause for each confirmed booking whose entry is gone, or whose seat another passenger got."""
    owners: dict[str, str] = {}
    for receipt in receipts_at(moment):
        passenger = passenger_of(receipt.command.text)
        if receipt.is_broken and receipt.passenger:
            if receipt.command in lost:
                yield _loss_clause(passenger)
        elif receipt.is_broken and not _is_read(moment, receipt):
            yield f"the confirmed command “{receipt.command.text}” is lost"
        elif passenger and receipt.result.startswith("seat"):
            owner = owners.setdefault(receipt.result, passenger)
            if owner != passenger:
                yield f"{owner} and {passenger} get the same seat"


def _double_bookings(moment: Moment) -> Iterator[str]:
    """Yield a clause for each passenger who has more seats than bookings on some server."""
    for host in moment.state.hosts.values():
        log = host.server.log
        commands = {entry.command for entry in log.slice_with_compacted(1, log.last_index)}
        bookings = Counter(passenger_of(command.text) for command in commands if command)
        for passenger, seats in Counter(host.server.replica.values.values()).items():
            if seats > bookings[passenger] > 0:
                yield f"{passenger} gets two seats"


def _is_read(moment: Moment, receipt: Receipt) -> bool:
    return moment.history.settings.options.blank.is_read(receipt.command.text)
