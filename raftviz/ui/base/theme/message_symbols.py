"""The kinds of messages: each has a row in the legend, and a line on the timeline."""

from raftviz.raft import messages as raft
from raftviz.ui.base.theme.event_codes import MessageCode

Shape = str
"""The name of a kind of message: a key of ``SHAPES``."""

SHAPES: dict[Shape, MessageCode] = {
    "vote": MessageCode.VOTE_REQUEST,
    "granted": MessageCode.VOTE_GRANTED,
    "refused": MessageCode.VOTE_REFUSED,
    "stack": MessageCode.ENTRIES,
    "dot": MessageCode.HEARTBEAT,
    "accepted": MessageCode.ENTRIES_ANSWER,
    "rejected": MessageCode.ENTRIES_REFUSED,
    "pre_vote": MessageCode.VOTE_REQUEST,
    "pre_granted": MessageCode.VOTE_GRANTED,
    "pre_refused": MessageCode.VOTE_REFUSED,
    "box": MessageCode.OTHER,
    "received": MessageCode.OTHER_ANSWER,
    "crown": MessageCode.OTHER,
    "lens": MessageCode.OTHER,
    "lens_answer": MessageCode.OTHER_ANSWER,
    "ask": MessageCode.CLIENT_REQUEST,
    "done": MessageCode.CLIENT_ANSWER,
    "hint": MessageCode.CLIENT_REFUSED,
}
"""For each kind of message, its line on the timeline."""

REQUESTS = frozenset({"vote", "stack", "dot", "pre_vote", "box", "crown", "lens", "ask"})
"""The kinds of requests. All other messages are responses."""

REFUSALS = frozenset({"refused", "rejected", "pre_refused", "hint"})
"""The kinds of responses that say no."""

_SHAPES_OF: dict[type, tuple[Shape, ...]] = {
    raft.AppendEntriesRequest: ("stack", "dot"),
    raft.AppendEntriesResponse: ("accepted", "rejected"),
    raft.RequestVoteRequest: ("vote",),
    raft.RequestVoteResponse: ("granted", "refused"),
    raft.PreVoteRequest: ("pre_vote",),
    raft.PreVoteResponse: ("pre_granted", "pre_refused"),
    raft.InstallSnapshotRequest: ("box",),
    raft.InstallSnapshotResponse: ("received",),
    raft.TimeoutNowRequest: ("crown",),
    raft.ReadIndexRequest: ("lens",),
    raft.ReadIndexResponse: ("lens_answer",),
    raft.ClientRequest: ("ask",),
    raft.ClientResponse: ("done",),
    raft.NotLeader: ("hint",),
}
"""The shapes of each type of message. A second shape is for a heartbeat or a refusal."""


def shape_of(message: raft.Message) -> Shape:
    """Return the shape of a message's symbol."""
    shapes = _SHAPES_OF[type(message)]
    return shapes[0] if raft.entries_of(message) or raft.agreement_of(message) else shapes[-1]
