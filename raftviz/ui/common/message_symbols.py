"""What each message looks like: its symbol in the diagram, and its line on the timeline."""

from raftviz.raft import messages as raft
from raftviz.raft.addresses import Naming
from raftviz.ui.common.event_codes import Kind

Shape = str
"""The name of a message's symbol: a key of ``SHAPES``."""

SHAPES: dict[Shape, tuple[Kind, float, float, float]] = {
    "vote": (Kind.VOTE_REQUEST, 1.4, 1.1, 0.92),
    "granted": (Kind.VOTE_GRANTED, 1.4, 1.1, 0.9),
    "refused": (Kind.VOTE_REFUSED, 1.4, 1.1, 0.9),
    "stack": (Kind.ENTRIES, 1.5, 1.15, 1.05),
    "dot": (Kind.HEARTBEAT, 1.15, 0.85, 0.5),
    "accepted": (Kind.ENTRIES_ANSWER, 1.3, 1.0, 0.8),
    "rejected": (Kind.ENTRIES_REFUSED, 1.3, 1.0, 0.8),
    "pre_vote": (Kind.VOTE_REQUEST, 1.4, 1.1, 0.92),
    "pre_granted": (Kind.VOTE_GRANTED, 1.4, 1.1, 0.9),
    "pre_refused": (Kind.VOTE_REFUSED, 1.4, 1.1, 0.9),
    "box": (Kind.OTHER, 1.4, 1.1, 0.92),
    "received": (Kind.OTHER, 1.4, 1.1, 0.92),
    "crown": (Kind.OTHER, 1.4, 1.1, 0.95),
    "lens": (Kind.OTHER, 1.4, 1.1, 1.0),
    "lens_answer": (Kind.OTHER_ANSWER, 1.4, 1.1, 1.0),
    "ask": (Kind.CLIENT_REQUEST, 0.0, 0.0, 0.0),
    "done": (Kind.CLIENT_ANSWER, 0.0, 0.0, 0.0),
    "hint": (Kind.CLIENT_ANSWER, 0.0, 0.0, 0.0),
}
"""For each shape: the line on the timeline, half the width and half the height of the symbol, and the
horizontal position of the term's number. The last three shapes are for messages between clients and
servers.

All lengths are multiples of half the message size. The size of a client's message depends on its text.
"""

_SHAPES_OF: dict[type, tuple[str, Shape, Shape]] = {
    raft.AppendEntriesRequest: ("entries", "stack", "dot"),
    raft.AppendEntriesResponse: ("success", "accepted", "rejected"),
    raft.RequestVoteRequest: ("", "vote", "vote"),
    raft.RequestVoteResponse: ("vote_granted", "granted", "refused"),
    raft.PreVoteRequest: ("", "pre_vote", "pre_vote"),
    raft.PreVoteResponse: ("vote_granted", "pre_granted", "pre_refused"),
    raft.InstallSnapshotRequest: ("", "box", "box"),
    raft.InstallSnapshotResponse: ("", "received", "received"),
    raft.TimeoutNowRequest: ("", "crown", "crown"),
    raft.ReadIndexRequest: ("", "lens", "lens"),
    raft.ReadIndexResponse: ("", "lens_answer", "lens_answer"),
    raft.ClientRequest: ("", "ask", "ask"),
    raft.ClientResponse: ("", "done", "done"),
    raft.NotLeader: ("", "hint", "hint"),
}
"""For each type of message: the field that determines its shape, the shape if this field is true or not
empty, and the shape otherwise.
"""

SHAPED_BY = frozenset(field for field, _, _ in _SHAPES_OF.values() if field)
"""The fields of messages that determine which symbol a message has."""


def shape_of(message: raft.Message) -> Shape:
    """Return the shape of a message's symbol."""
    field, shape, other = _SHAPES_OF[type(message)]
    return shape if not field or getattr(message, field) else other


def text_of(message: raft.Message, naming: Naming) -> str:
    """Return the text in a message's symbol, or an empty text."""
    match message:
        case raft.RequestVoteRequest() | raft.PreVoteRequest():
            return "?"
        case raft.AppendEntriesRequest(entries=entries) if entries:
            return str(len(entries)) if len(entries) < 100 else "99+"
        case raft.ClientRequest(command=command):
            return command.text if len(command.text) <= 6 else command.text[:5] + "…"
        case raft.NotLeader(leader_id=leader):
            return f"{naming.name(leader)}?" if leader else "?"
    return ""
