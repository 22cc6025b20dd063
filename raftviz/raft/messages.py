"""The messages between servers and clients. The names of their fields come from the paper (Figure 2, §8).

The simulated network stores the sender and the receiver of each message: see ``Flight`` in
``raftviz.core.sim.links.network``. Some messages also contain ``candidate_id`` or ``leader_id``, as in the paper.
"""

from typing import get_args

import attrs
import msgspec

from raftviz.raft.addresses import Address
from raftviz.raft.attrs_adapter import works_with_attrs
from raftviz.raft.log import Command, Entry
from raftviz.raft.quorum import Configuration


@attrs.frozen
class RequestVoteRequest:
    """A candidate requests a vote (Figure 2, RequestVote RPC).

    ``leadership_transfer`` is true if the leader asked the candidate to take over (dissertation §3.10).
    """

    term: int
    candidate_id: int
    last_log_index: int
    last_log_term: int
    leadership_transfer: bool = False


@attrs.frozen
class RequestVoteResponse:
    """The response to a vote request. If ``term`` is higher, the candidate becomes a follower."""

    term: int
    vote_granted: bool


@attrs.frozen
class PreVoteRequest:
    """Before an election, a server asks whether it would get a vote in the next term (dissertation §9.6).

    ``term`` is the next term. The server has not incremented its current term yet.
    """

    term: int
    candidate_id: int
    last_log_index: int
    last_log_term: int


@attrs.frozen
class PreVoteResponse:
    """The response to a PreVote request: whether the sender would vote for the other server.

    If ``vote_granted`` is true, ``term`` is the term of the request. Otherwise, ``term`` is the
    current term of the sender.
    """

    term: int
    vote_granted: bool


@works_with_attrs
class AppendEntriesRequest(msgspec.Struct, frozen=True, gc=False):
    """A leader sends log entries to a follower (Figure 2, AppendEntries RPC).

    A request without entries is a heartbeat. If the leader must confirm for a read request that it is
    still the leader, it numbers its heartbeats. ``round`` is this number, or 0 (dissertation §6.4).
    """

    term: int
    leader_id: int
    prev_log_index: int
    prev_log_term: int
    entries: tuple[Entry, ...]
    leader_commit: int
    round: int = 0

    @property
    def last_new_index(self) -> int:
        """The index of the last entry in this request.

        If the request has no entries, this is ``prev_log_index``.
        """
        return self.prev_log_index + len(self.entries)


@works_with_attrs
class AppendEntriesResponse(msgspec.Struct, frozen=True, gc=False):
    """The response to an AppendEntries request.

    If the request was successful, ``match_index`` is the index of the last entry in the request. So
    a late response never confirms entries that were sent later.

    If the follower rejected the request, ``conflict_index`` and ``conflict_term`` let the leader
    skip all entries of a term at once (§5.3, end). ``conflict_term`` is 0 if the follower's log is
    too short.

    ``round`` has the same value as in the request.
    """

    term: int
    success: bool
    match_index: int = 0
    conflict_index: int = 0
    conflict_term: int = 0
    round: int = 0


@attrs.frozen
class InstallSnapshotRequest:
    """A leader sends a part of its snapshot to a follower that lacks old entries (Figure 13).

    ``offset`` is the position of ``data`` in the text of the snapshot. ``done`` is true for the last
    part. ``configuration`` contains the members after the last entry, or None if they have never
    changed (dissertation §5, Figure 5.3).
    """

    term: int
    leader_id: int
    last_included_index: int
    last_included_term: int
    offset: int
    data: str
    done: bool
    configuration: Configuration | None = None


@attrs.frozen
class InstallSnapshotResponse:
    """The response to a part of a snapshot.

    ``offset`` is the number of bytes that the follower has received so far. ``installed`` is true
    if the follower now has all entries that the snapshot replaces.
    """

    term: int
    last_included_index: int
    offset: int
    installed: bool


@attrs.frozen
class TimeoutNowRequest:
    """A leader asks another server to start an election at once (dissertation §3.10)."""

    term: int
    leader_id: int


@attrs.frozen
class ReadIndexRequest:
    """A follower asks the leader which entries are committed, to answer a read request (dissertation §6.4).

    The leader responds with an index. The follower answers the read request when it has applied the
    entry with this index.
    """

    term: int
    command: Command


@attrs.frozen
class ReadIndexResponse:
    """The leader tells a follower which entry it must apply before it answers a read request.

    See dissertation §6.4.
    """

    term: int
    command: Command
    read_index: int


@attrs.frozen
class ClientRequest:
    """A client asks a server to execute ``command`` (§8)."""

    command: Command


@works_with_attrs
class ClientResponse(msgspec.Struct, frozen=True, gc=False):
    """The response to a client after the cluster has committed and executed the command."""

    serial: int
    result: str


@attrs.frozen
class NotLeader:
    """The response to a client whose request arrived at a server that is not the leader.

    ``leader_id`` is the leader that this server knows, or 0 if it knows none (§8).
    """

    serial: int
    leader_id: int


ServerMessage = (
    RequestVoteRequest
    | RequestVoteResponse
    | PreVoteRequest
    | PreVoteResponse
    | TimeoutNowRequest
    | ReadIndexRequest
    | ReadIndexResponse
    | AppendEntriesRequest
    | AppendEntriesResponse
    | InstallSnapshotRequest
    | InstallSnapshotResponse
)
Message = ServerMessage | ClientRequest | ClientResponse | NotLeader

Outgoing = tuple[tuple[Address, Message], ...]
"""Messages that a server sends, each with its receiver."""

VOTE_REQUESTS = (RequestVoteRequest, PreVoteRequest)
"""Messages in which a server asks for a vote.

A server ignores these messages while it receives heartbeats from a leader (dissertation §4.2.3).
"""


def is_about_votes(message: Message) -> bool:
    """Return whether a message is a request for a vote or a pre-vote, or the response to one."""
    kinds = RequestVoteRequest, RequestVoteResponse, PreVoteRequest, PreVoteResponse
    return isinstance(message, kinds)


def message_name(message: Message) -> str:
    """Return the name that the Raft paper uses for this type of message, such as ``RequestVote``."""
    return _NAMES.get(type(message)) or type(message).__name__


_NAMES: dict[type, str] = {
    RequestVoteRequest: "RequestVote",
    PreVoteRequest: "PreVote",
    TimeoutNowRequest: "TimeoutNow",
    ReadIndexRequest: "ReadIndex",
    AppendEntriesRequest: "AppendEntries",
    InstallSnapshotRequest: "InstallSnapshot",
}

MESSAGE_TYPES: dict[str, type[Message]] = {
    _NAMES.get(kind) or kind.__name__: kind for kind in get_args(Message)
}
"""The classes of all messages, by the names that ``message_name`` returns."""


def term_of(message: Message) -> int:
    """Return the term of a message between servers. For a message from or to a client, return 0."""
    return 0 if isinstance(message, (ClientRequest, ClientResponse, NotLeader)) else message.term


def entries_of(message: Message) -> tuple[Entry, ...]:
    """Return the log entries that a message contains."""
    return message.entries if isinstance(message, AppendEntriesRequest) else ()


def round_of(message: Message) -> int:
    """Return the number of the heartbeat that a read request waits for, or 0 (dissertation §6.4)."""
    return message.round if isinstance(message, AppendEntriesRequest | AppendEntriesResponse) else 0


def agreement_of(message: Message) -> bool | None:
    """Return whether a response grants a vote or accepts entries. For other messages, return None."""
    if isinstance(message, (RequestVoteResponse, PreVoteResponse)):
        return message.vote_granted
    return message.success if isinstance(message, AppendEntriesResponse) else None


def carries_data(message: Message) -> bool:
    """Return whether a message contains entries, or a part of a snapshot."""
    return bool(entries_of(message)) or isinstance(message, InstallSnapshotRequest)
