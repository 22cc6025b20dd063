"""Leads a session to moments at which a test creates a second branch."""

from raftviz.core.sim.links.network import Flight
from raftviz.raft.messages import AppendEntriesResponse
from tests.ui.user import Person


def acknowledgement(person: Person, index: int) -> Flight | None:
    """Return an AppendEntries response in flight that acknowledges an entry."""
    found = [
        flight
        for flight in person.state.flights.values()
        if isinstance(flight.message, AppendEntriesResponse) and flight.message.match_index >= index
    ]
    return found[0] if found else None


def request_with_one_follower(person: Person) -> Flight:
    """Cut off one follower and send a request.

    Return the one acknowledgement that would commit it.
    """
    leader = person.elect()
    cut_off = next(server for server in person.state.hosts if server != leader)
    person.press(str(cut_off))
    person.press("Shift+X")
    person.press("Esc")
    person.press("C")
    index = person.leader().server.log.last_index + 1
    for _ in range(200):
        if flight := acknowledgement(person, index):
            return flight
        person.press("Alt+Shift+Right")
    raise AssertionError("no follower acknowledged the entry")


def go_on_and_rewind(person: Person) -> None:
    """Let the simulation run for a while, and return to the previous time."""
    count = person.session.count
    person.press("Space")
    person.wait(4.0, frames=40)
    person.press("Space")
    while person.session.count > count:
        person.press("Alt+Shift+Left")
