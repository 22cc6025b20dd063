"""Describe the events of a transcript in words, with the values of the messages."""

import attrs

from raftviz.extras.check.transcript import AnyMessage, Event, EventKind, OtherMessage
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    InstallSnapshotRequest,
    RequestVoteRequest,
    RequestVoteResponse,
    message_name,
)
from raftviz.raft.phrases import entries_text

_MOST_ENTRIES = 4


def message_text(message: AnyMessage) -> str:
    """Return a message with its values: “RequestVote, term 5, last entry 1 of term 4”."""
    if isinstance(message, OtherMessage):
        return ", ".join(filter(None, (message.name, message.values)))
    if isinstance(message, InstallSnapshotRequest):
        values = f"up to entry {message.last_included_index} (term {message.last_included_term})"
    elif isinstance(message, RequestVoteRequest):
        values = f"last entry {message.last_log_index} (term {message.last_log_term})"
    elif isinstance(message, AppendEntriesRequest):
        entries = [f"{entry.text} (term {entry.term})" for entry in message.entries[:_MOST_ENTRIES]]
        entries += ["…"] if message.entries[_MOST_ENTRIES:] else []
        values = (
            f"previous entry {message.prev_log_index} (term {message.prev_log_term}), entries "
            f"[{', '.join(entries)}], commit index {message.leader_commit}"
        )
    else:
        if isinstance(message, AppendEntriesResponse):
            result = (
                f"accepted up to entry {message.match_index}" if message.success else "rejected"
            )
        else:
            result = "vote granted" if message.vote_granted else "vote denied"
        return result if message.term < 0 else f"{result}, term {message.term}"
    return f"{message_name(message)}, term {message.term}, {values}"


def is_about_snapshot(message: AnyMessage) -> bool:
    """Return whether a message is InstallSnapshot or the response to it."""
    if isinstance(message, OtherMessage):
        return "snap" in message.name.lower() or "install" in message.name.lower()
    return isinstance(message, InstallSnapshotRequest)


def is_known(message: AnyMessage) -> bool:
    """Return whether raftviz knows at least the type of a message, so that the stage can draw it."""
    return not isinstance(message, OtherMessage) or is_about_snapshot(message)


def decision_text(event: Event) -> str:
    """Return how a server responded to a request, as a sentence. Without a response, return an empty text."""
    if event.message is None or not event.sends:
        return ""
    request, response = event.message.message, event.sends[0].message
    server, sender = f"S{event.server}", f"S{event.message.sender}"
    if isinstance(response, RequestVoteResponse):
        did = "voted for" if response.vote_granted else "refused to vote for"
        return f"{server} {did} {sender} in term {request.term}."
    if is_about_snapshot(request):
        applied = f" and {action_text(attrs.evolve(event, kind=EventKind.APPLY_SNAPSHOT))}"
        return f"{server} received InstallSnapshot from {sender}{applied if event.index else ''}."
    if not (
        isinstance(request, AppendEntriesRequest) and isinstance(response, AppendEntriesResponse)
    ):
        return ""
    entries = entries_text(request.prev_log_index + 1, request.last_new_index)
    did = "accepted" if response.success else "rejected"
    what = entries if request.entries else "a heartbeat"
    what = f"{what} ({request.entries[0].text})" if len(request.entries) == 1 else what
    return f"{server} {did} {what} from {sender}, the leader of term {request.term}."


def action_text(event: Event) -> str:
    """Return what a server did in an event without messages, such as “applied x=1”, or an empty text."""
    command = event.command.text if event.command else "no value"
    place = f" at index {event.index}" if event.index else ""
    if event.count > 1 and event.kind is EventKind.APPLY:
        return f"applied {entries_text(event.index - event.count + 1, event.index)}"
    if event.count > 1:
        return f"received {event.count} commands from clients, ending with {command}"
    return event.text or {
        EventKind.WRITE: f"received the command {command} from a client",
        EventKind.APPLY: f"applied {command}{place}",
        EventKind.SNAPSHOT: f"received a snapshot up to entry {event.index} from its service",
        EventKind.APPLY_SNAPSHOT: f"applied a snapshot up to entry {event.index}",
        EventKind.READ: f"answered a read request with {command}",
        EventKind.RESTART: "crashed and restarted",
    }.get(event.kind, "")
