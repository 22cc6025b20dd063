"""The kinds of messages: each has a row in the legend, and a line on the timeline."""

from raftviz.raft import messages as raft
from raftviz.ui.base.theme.event_codes import Kind

Shape = str
"""The name of a kind of message: a key of ``SHAPES``."""

SHAPES: dict[Shape, Kind] = {
    "vote": Kind.VOTE_REQUEST,
    "granted": Kind.VOTE_GRANTED,
    "refused": Kind.VOTE_REFUSED,
    "stack": Kind.ENTRIES,
    "dot": Kind.HEARTBEAT,
    "accepted": Kind.ENTRIES_ANSWER,
    "rejected": Kind.ENTRIES_REFUSED,
    "pre_vote": Kind.VOTE_REQUEST,
    "pre_granted": Kind.VOTE_GRANTED,
    "pre_refused": Kind.VOTE_REFUSED,
    "box": Kind.OTHER,
    "received": Kind.OTHER_ANSWER,
    "crown": Kind.OTHER,
    "lens": Kind.OTHER,
    "lens_answer": Kind.OTHER_ANSWER,
    "ask": Kind.CLIENT_REQUEST,
    "done": Kind.CLIENT_ANSWER,
    "hint": Kind.CLIENT_REFUSED,
}
"""For each kind of message, its line on the timeline."""

REQUESTS = frozenset({"vote", "stack", "dot", "pre_vote", "box", "crown", "lens", "ask"})
"""The kinds of requests. All other messages are responses."""

REFUSALS = frozenset({"refused", "rejected", "pre_refused", "hint"})
"""The kinds of responses that say no."""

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


def shape_of(message: raft.Message) -> Shape:
    """Return the shape of a message's symbol."""
    field, shape, other = _SHAPES_OF[type(message)]
    return shape if not field or getattr(message, field) else other
