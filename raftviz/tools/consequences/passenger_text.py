"""Say what becomes of the passengers of a story if the server gives Raft's answer."""

from raftviz.core.explain.findings.receipts import receipt_for
from raftviz.core.explain.moves.story_links import again_words, repeated_bookings
from raftviz.core.sim.branch_statistics import is_leading
from raftviz.core.sim.clients.client import Client, Operation
from raftviz.core.sim.history import Moment
from raftviz.raft.addresses import name
from raftviz.raft.state_machine import passenger_of
from raftviz.system.text_rules import for_display
from raftviz.system.word_lists import listed


def passenger_sentences(
    start: Moment, yours: Moment, rafts: Moment, me: int, told: str
) -> list[str]:
    """Return the fate of each passenger who books or is served in one of the runs, except the one ``told``."""
    bookings = _bookings(start, yours) | _bookings(start, rafts)
    bookings.pop(told, None)
    repeats = repeated_bookings(start, rafts)
    seats: dict[str, str] = {}
    unserved: dict[str, list[str]] = {}
    for passenger, booking in sorted(bookings.items()):
        receipt = receipt_for(rafts, booking.command)
        if receipt and receipt.passenger:
            seats[for_display(passenger)] = receipt.result
        else:
            unserved.setdefault(_obstacle(booking, rafts, me), []).append(for_display(passenger))
    sentences = []
    for has_repeated in (False, True):
        if group := [passenger for passenger in seats if (passenger in repeats) == has_repeated]:
            again = f"{again_words(group)} and " if has_repeated else ""
            gets = "get their tickets" if group[1:] else f"gets {seats[group[0]]}"
            sentences.append(f"{listed(group)} {again}{gets}.")
    for obstacle, group in unserved.items():
        lacks = "don't have tickets" if group[1:] else "doesn't have a ticket"
        sentences.append(f"{listed(group)} {lacks}{obstacle}.")
    return sentences


def _bookings(start: Moment, end: Moment) -> dict[str, Operation]:
    """Return the bookings that begin or end between two moments, by their passengers."""
    found = {}
    for record in end.branch.records(start.count, end.count):
        old, new = (
            client.operation if isinstance(client, Client) else None
            for client in (record.before, record.after)
        )
        if old and new and old.command == new.command:
            continue
        if (booking := new or old) and (passenger := passenger_of(booking.command.text)):
            found[passenger] = booking
    return found


def _obstacle(booking: Operation, moment: Moment, me: int) -> str:
    """Return the end of the sentence about a booking without a ticket."""
    client = moment.state.clients.get(booking.command.client)
    waiting = client.operation if client else None
    asked = waiting.asked if waiting and waiting.command == booking.command else booking.asked
    if is_leading(moment.state.hosts[asked]):
        return " yet"
    subject = "you aren't" if asked == me else f"{name(asked)} isn't"
    return f" because {subject} the leader"
