"""Choose what *Why?* explains for a selection."""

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


def subject_at(moment: Moment, selected: Picked | PickedEvent | None) -> Subject | None:
    """Return what the command *Why?* explains.

    If a server is selected, this is the last event that changed the server. If
    nothing is selected, it is the last event of the cluster. Before the first event, return None.
    """
    match selected:
        case PickedMessage() | PickedEntry() | PickedVote() | PickedEvent() | PickedClient():
            return selected
        case PickedCommit() if (event := commit_event(moment, selected)) is not None:
            return PickedEvent(event)
        case PickedMachine(server=server) if server in moment.state.hosts:
            return PickedField(server, "last_applied")
        case PickedServer(id=part):
            last = moment.branch.last_change(part, moment.count)
            if last is not None:
                return PickedEvent(last)
    return PickedEvent(moment.count - 1) if moment.count else None
