"""How a server reacts to an input: its new state, its messages, its timer and its disk write."""

from collections.abc import Iterable
from enum import Enum

import msgspec
from msgspec.structs import replace

from raftviz.raft import messages as message_types
from raftviz.raft.addresses import Address
from raftviz.raft.attrs_adapter import works_with_attrs
from raftviz.raft.messages import AppendEntriesRequest, Message, Outgoing
from raftviz.raft.reasons import Because, Reason, explain
from raftviz.raft.server import Persistent, Server


class Timer(Enum):
    """What a server does with its timer after an event.

    Followers and candidates use the timer for elections. Leaders use the same timer for heartbeats.
    """

    KEEP = "keep"
    """The timer does not change."""
    ELECTION = "election"
    """The timer restarts with a new random election timeout (§5.2)."""
    FOLLOW = "follow"
    """The timer restarts as with ``ELECTION``, because the current leader sent a message.

    For the shortest election timeout, the server believes that this leader is working (§6).
    """
    SAME = "same"
    """The timer restarts with the same timeout as before."""
    HEARTBEAT = "heartbeat"
    """The timer restarts with the heartbeat interval (§5.2)."""


# Python reads a module variable ten times as fast as an enum member.
KEEP, ELECTION, HEARTBEAT = Timer.KEEP, Timer.ELECTION, Timer.HEARTBEAT
FOLLOW, SAME = Timer.FOLLOW, Timer.SAME


@works_with_attrs
class Transition(msgspec.Struct, frozen=True, gc=False):
    """How a server reacts to an input: its new state, and what the simulator must do.

    - ``because`` explains the reaction in at least one sentence.
    - ``messages`` are the messages to send, each with its receiver. While the server writes to its
      disk, ``split_messages`` says which of them must wait.
    - ``persist`` is the state to write to disk, or None.
    - ``batch`` is true if the leader waits for more commands before it sends them to the followers.
      After a short time, the simulator must tell the leader to send them.
    """

    server: Server
    because: Because
    messages: Outgoing = ()
    timer: Timer = KEEP
    persist: Persistent | None = None
    batch: bool = False


def without_messages(server: Server, reason: Reason, **values: object) -> Transition:
    """Return the reaction of a server that sends no message, for example because it ignores a response."""
    return Transition(server, explain(reason, server.id, **values))


def split_messages(
    server: Server, messages: Outgoing, durable: Persistent, waiting: Iterable[Address] = ()
) -> tuple[Outgoing, Outgoing]:
    """Return the messages that a server can send now, and the messages that must wait for its disk.

    ``durable`` is the state on the disk. ``waiting`` contains the receivers of earlier messages that
    still wait. Later messages to these receivers wait, too, so that the order stays the same.
    """
    now, later, behind = [], [], set(waiting)
    for addressed in messages:
        target, message = addressed
        if target in behind or must_wait(server, target, message, durable):
            later.append(addressed)
            behind.add(target)
        else:
            now.append(addressed)
    return tuple(now), tuple(later)


def split_new_entries(transition: Transition, durable: Persistent) -> tuple[Outgoing, Outgoing]:
    """Return the messages without and with entries that the leader has not stored on its disk yet.

    Without the option ``parallel_write``, a leader stores an entry before it sends it, as many real leaders
    do. So a leader whose disk hangs commits nothing. But its heartbeats continue, so it remains the leader.
    """
    stored = durable.log.last_index
    old: list[tuple[Address, Message]] = []
    new: list[tuple[Address, Message]] = []
    is_heartbeat = transition.timer is HEARTBEAT and transition.persist is None
    for addressed in transition.messages:
        target, message = addressed
        if not isinstance(message, AppendEntriesRequest) or message.last_new_index <= stored:
            old.append(addressed)
            continue
        if message.entries:
            new.append(addressed)
        if is_heartbeat:
            old.append((target, _without_new_entries(message, durable)))
    return tuple(old), tuple(new)


def _without_new_entries(
    request: AppendEntriesRequest, durable: Persistent
) -> AppendEntriesRequest:
    """Return the request with only those entries that are on the leader's disk."""
    log = durable.log
    if request.prev_log_index > log.last_index:
        request = replace(
            request, prev_log_index=log.last_index, prev_log_term=log.last_term, entries=()
        )
    stored = tuple(entry for entry in request.entries if entry.index <= log.last_index)
    return replace(request, entries=stored)


def must_wait(server: Server, target: Address, message: Message, durable: Persistent) -> bool:
    """Return whether a message confirms something that is not on the sender's disk yet (Figure 2).

    After a crash, the server would not know what it has confirmed:

    - a higher term. The server could follow the leader of an earlier term again.
    - a vote, such as the vote of a candidate for itself. The server could vote twice in a term.
    - entries or a snapshot. Leaders count these copies, so committed entries could be lost.

    All other messages can be sent during a disk write. For example, a leader may send new entries while
    it writes them to its own disk (dissertation §10.2.1; see ``split_new_entries``). A response to a
    client is about committed entries, which a majority already has on disk. A pre-vote is not binding.
    """
    if isinstance(message, _WITHOUT_TERM) or (
        # The response to a successful request contains the term of the request, not of the sender.
        isinstance(message, message_types.PreVoteResponse) and message.vote_granted
    ):
        return False
    if message.term != durable.current_term:
        return message.term > durable.current_term
    if type(message) is message_types.AppendEntriesResponse:
        return message.success and not _has_entries(durable, server, message.match_index)
    if type(message) is message_types.InstallSnapshotResponse:
        return message.installed and not _has_entries(durable, server, message.last_included_index)
    if type(message) is message_types.RequestVoteResponse:
        return message.vote_granted and durable.voted_for != target
    return type(message) is message_types.RequestVoteRequest and durable.voted_for != server.id


def _has_entries(durable: Persistent, server: Server, index: int) -> bool:
    """Return whether the disk has the server's entries up to ``index``. It is enough to compare the last term."""
    term = durable.log.term_at(index)
    return term is not None and term == server.log.term_at(index)


_WITHOUT_TERM = (
    message_types.ClientRequest
    | message_types.ClientResponse
    | message_types.NotLeader
    | message_types.PreVoteRequest
)
"""The messages that do not contain the current term of their sender."""
