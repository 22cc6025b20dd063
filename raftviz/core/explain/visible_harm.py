"""The five kinds of harm that a passenger or an onlooker can see.

A run can violate many properties, such as Commit Quorum, before anything goes wrong for a client. A changed rule
is called unsafe only if one of these five things happens.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from enum import Enum

import attrs

from raftviz.core.explain.receipts import Receipt, receipt_in, receipts_at
from raftviz.core.properties import properties
from raftviz.core.properties.properties import Property, Violation
from raftviz.core.sim.history import Moment
from raftviz.raft.log import Entry
from raftviz.raft.state_machine import passenger_of

_PRONOUNS = {
    **dict.fromkeys(("Ann", "Eve", "Fay"), "her"),
    **dict.fromkeys(("Bob", "Cy", "Dan", "Gus", "Ian", "Joe"), "his"),
}

_BEHIND_A_LOSS = (
    properties.LEADER_COMPLETENESS,
    properties.STATE_MACHINE_SAFETY,
    properties.APPLIED_IN_ORDER,
    properties.CORRECT_RESPONSES,
    properties.COMMITTED_ENTRIES_KEPT,
    properties.LINEARIZABILITY,
)
"""The properties whose violation can cost a booking. The first violated one is named."""


class HarmKind(Enum):
    """A kind of harm. Its value is the goal of a user who wants to cause it."""

    LOST_BOOKING = "Make a passenger lose a ticket."
    EXECUTED_TWICE = "Make a command run twice."
    STALE_READ = "Make a client read an old value."
    TWO_LEADERS = "Make two servers lead the same term."
    DIFFERENT_COMMANDS = "Make two servers apply different commands at one index."


@attrs.frozen
class VisibleHarm:
    """What has gone wrong, as a clause such as “Bob loses his ticket”, and the property that this violates."""

    kind: HarmKind
    clause: str
    violated: Property


def visible_harm(moment: Moment, violations: Sequence[Violation]) -> VisibleHarm | None:
    """Return the harm that a run has reached at a moment, or None.

    Violations after a broken assumption, such as a wiped disk, do not count.
    """
    first: dict[Property, Violation] = {}
    for violation in violations:
        if violation.event < moment.count and not violation.assumption:
            first.setdefault(violation.property, violation)
    return next(_harms(moment, first), None)


def ticket_words(passenger: str) -> str:
    """Return “his ticket”, “her ticket” or “the ticket”."""
    return f"{_PRONOUNS.get(passenger, 'the')} ticket"


def entry_name(entry: Entry) -> str:
    """Return an entry in a few words. A booking has the name of its passenger."""
    if entry.configuration is not None:
        return "the joint entry" if entry.configuration.outgoing else "the list of members"
    if entry.command is None:
        return "the no-op"
    return passenger_of(entry.text) or f"“{entry.text}”"


def _harms(moment: Moment, first: dict[Property, Violation]) -> Iterator[VisibleHarm]:
    """Yield the harms, beginning with those that a passenger notices."""
    if cause := next((known for known in _BEHIND_A_LOSS if known in first), None):
        yield from (
            VisibleHarm(HarmKind.LOST_BOOKING, clause, cause) for clause in _lost_bookings(moment)
        )
    wrong = first.get(properties.LINEARIZABILITY)
    if twice := first.get(properties.EXACTLY_ONCE_EXECUTION, wrong):
        for clause in _double_bookings(moment):
            yield VisibleHarm(HarmKind.EXECUTED_TWICE, clause, twice.property)
    if again := first.get(properties.EXACTLY_ONCE_EXECUTION):
        yield VisibleHarm(HarmKind.EXECUTED_TWICE, "a command runs twice", again.property)
    if wrong:
        receipt = receipt_in(moment.branch, wrong.event)
        if receipt and _is_read(moment, receipt):
            yield VisibleHarm(HarmKind.STALE_READ, "a client reads an old value", wrong.property)
    if rivals := first.get(properties.ELECTION_SAFETY):
        leaders = moment.naming.names(rivals.servers)
        yield VisibleHarm(HarmKind.TWO_LEADERS, f"{leaders} lead the same term", rivals.property)
    if different := first.get(properties.STATE_MACHINE_SAFETY):
        clause = f"servers apply different commands at index {different.index}"
        yield VisibleHarm(HarmKind.DIFFERENT_COMMANDS, clause, different.property)


def _lost_bookings(moment: Moment) -> Iterator[str]:
    """Yield a clause for each confirmed booking whose entry is gone, or whose seat another passenger got."""
    owners: dict[str, str] = {}
    for receipt in receipts_at(moment):
        passenger = passenger_of(receipt.command.text)
        if passenger and receipt.is_broken:
            yield f"{passenger} loses {ticket_words(passenger)}"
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
