"""Store which explanation *History* shows, and which pages the user visited before and after it."""

from collections.abc import Callable

import attrs

from raftviz.core.explain.findings.committed_entries import commit_event
from raftviz.core.session.selection import (
    Picked,
    PickedClient,
    PickedCommit,
    PickedEntry,
    PickedEvent,
    PickedField,
    PickedMachine,
    PickedMessage,
    PickedServer,
    PickedVote,
    Subject,
)
from raftviz.core.sim.history import Moment

LONGEST = 200
"""The maximum number of visited pages to store. The oldest pages are removed first."""


def subject_at(moment: Moment, selected: Picked | PickedEvent | None) -> Subject | None:
    """Return what the command *Why?* explains.

    If a server or client is selected, this is the last event that changed the server or client. If
    nothing is selected, it is the last event of the cluster. Before the first event, return None.
    """
    match selected:
        case PickedMessage() | PickedEntry() | PickedVote() | PickedEvent():
            return selected
        case PickedCommit() if (event := commit_event(moment, selected)) is not None:
            return PickedEvent(event)
        case PickedMachine(server=server) if server in moment.state.hosts:
            return PickedField(server, "last_applied")
        case PickedServer(id=part) | PickedClient(id=part):
            last = moment.branch.last_change(part, moment.count)
            if last is not None:
                return PickedEvent(last)
    return PickedEvent(moment.count - 1) if moment.count else None


@attrs.frozen
class NavigationHistory:
    """The pages that the user has visited in *History*, and the position of the current page.

    At position 0, no page is open.
    """

    steps: tuple[Subject, ...] = ()
    place: int = 0

    @property
    def subject(self) -> Subject | None:
        """The item that the current page explains, such as an event. At position 0, this is None."""
        return self.steps[self.place - 1] if self.place else None

    def visit(self, subject: Subject) -> "NavigationHistory":
        """Add a page to the history, and delete all pages after the current one."""
        if subject == self.subject:
            return self
        way = (*self.steps[: self.place], subject)[-LONGEST:]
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
