"""Store which page the *Why* panel shows, and which pages the user visited before and after it."""

from collections.abc import Callable

from raftviz.core.session.selection import (
    Picked,
    PickedClient,
    PickedEntry,
    PickedEvent,
    PickedField,
    PickedLink,
    PickedMessage,
    PickedServer,
    PickedViolation,
    PickedVote,
    Subject,
)
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.network import Flight
from raftviz.raft.addresses import Naming
from raftviz.raft.messages import message_name
from raftviz.system.immutable import value

LONGEST = 200
"""The maximum number of visited pages to store. The oldest pages are removed first."""


def subject_at(moment: Moment, selected: Picked | PickedEvent | None) -> Subject | None:
    """Return what the *Why* panel explains if the user has not opened another page.

    If a server or client is selected, this is the last event that changed the server or client. If
    nothing is selected, it is the last event of the cluster. Before the first event, return None.
    """
    match selected:
        case PickedMessage() | PickedEntry() | PickedVote() | PickedEvent():
            return selected
        case PickedServer(id=part) | PickedClient(id=part):
            last = moment.branch.last_change(part, moment.count)
            if last is not None:
                return PickedEvent(last, max(part, 0))
    return PickedEvent(moment.count - 1) if moment.count else None


@value
class NavigationHistory:
    """The pages that the user has visited in the *Why* panel, and the position of the current page.

    At position 0, the panel shows no visited page. It explains the selected item or the last event.
    """

    steps: tuple[Subject, ...] = ()
    place: int = 0

    @property
    def subject(self) -> Subject | None:
        """The item that the current page explains, such as an event. At position 0, this is None."""
        return self.steps[self.place - 1] if self.place else None

    @property
    def can_go_back(self) -> bool:
        """Whether the history has a previous page."""
        return self.place > 0

    @property
    def can_go_forward(self) -> bool:
        """Whether the history has a next page."""
        return self.place < len(self.steps)

    def visit(self, subject: Subject, seen: Subject | None = None) -> "NavigationHistory":
        """Add a page to the history, and delete all pages after the current one.

        ``subject`` is the item that the new page explains. If the user was at position 0, also add
        the page about ``seen``, so that the user can return to it.
        """
        if subject == self.subject:
            return self
        way = self.steps[: self.place]
        if not self.place and seen is not None and seen != subject:
            way = (seen,)
        way = (*way, subject)[-LONGEST:]
        return NavigationHistory(way, len(way))

    def go_to(self, place: int) -> "NavigationHistory":
        """Move to another position in the history."""
        return NavigationHistory(self.steps, min(max(0, place), len(self.steps)))

    def without_missing(self, is_there: Callable[[Subject], bool]) -> "NavigationHistory":
        """Return a copy without the pages about items that do not exist in the shown branch."""
        steps, place = [], 0
        for at, subject in enumerate(self.steps, 1):
            if is_there(subject):
                steps.append(subject)
                if at <= self.place:
                    place = len(steps)
        if self.subject is not None and not is_there(self.subject):
            place = 0
        return NavigationHistory(tuple(steps), place)


def breadcrumb_text(subject: Subject, flight: Flight | None = None, *, naming: Naming) -> str:  # noqa: PLR0911 - one return for each type
    """Return a short name for a visited page, such as “event 12” or “entry 4 of S2”.

    For the page of a message, ``flight`` is this message.
    """
    match subject:
        case PickedEvent(number=number, server=0):
            return f"event {number + 1:,}"
        case PickedEntry(server=server, index=index):
            return f"entry {index} of {naming.name(server)}"
        case PickedVote(voter=voter, is_pre_vote=is_pre_vote):
            return f"{naming.name(voter)}'s {'pre-vote' if is_pre_vote else 'vote'}"
        case PickedMessage():
            return message_name(flight.message) if flight is not None else "a message"
        case PickedViolation():
            return "violation"
        case (
            PickedEvent(server=part)
            | PickedServer(id=part)
            | PickedClient(id=part)
            | PickedField(owner=part)
        ):
            return naming.name(part)
        case PickedLink(source=source, target=target):
            return f"{naming.name(source)} ↔ {naming.name(target)}"
