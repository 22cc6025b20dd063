"""For each reason that says that a message was sent, a text for a message that still waits for the disk."""

from collections.abc import Mapping, Sequence

from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.raft import messages
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.reasons import Explanation, Reason

_INTENTIONS: Mapping[Reason, tuple[type, str]] = {
    why.RESEND_VOTE_REQUESTS: (messages.RequestVoteRequest, "ask all <servers> for their <votes>"),
    why.RESEND_ENTRIES: (messages.AppendEntriesRequest, "send a request to each <follower>"),
    why.SEND_HEARTBEAT: (messages.AppendEntriesRequest, "send a request to each <follower>"),
    why.SEND_BATCH: (messages.AppendEntriesRequest, "send {new_entries_count} to each <follower>"),
    extensions.ASK_PRE_VOTES: (messages.PreVoteRequest, "ask all <servers> for pre-<votes>"),
    extensions.GRANT_PRE_VOTE: (messages.PreVoteResponse, "send its pre-<vote> to {other}"),
    extensions.ASK_READ_INDEX: (messages.ReadIndexRequest, "ask {leader} for a read index"),
}
"""The type of each reason's messages, and their purpose."""

UNSENT = {
    reason: f"{{me}} must wait for its disk before it can {purpose}."
    for reason, (_, purpose) in _INTENTIONS.items()
}


def unless_sent(because: Explanation, host: Host, sent: Sequence[Flight]) -> Explanation:
    """Reword an explanation if one of its receivers gets no message before ``host`` has finished a write."""
    if because.reason not in _INTENTIONS:
        return because
    kind, _ = _INTENTIONS[because.reason]
    held = (pair for write in host.disk.writes for pair in write.messages)
    receivers = {target for target, message in held if type(message) is kind}
    receivers -= {flight.target for flight in sent if type(flight.message) is kind}
    other = because.values.get("other", because.values.get("leader"))
    waits = other in receivers if other else bool(receivers)
    return because.with_wording(UNSENT[because.reason]) if waits else because
