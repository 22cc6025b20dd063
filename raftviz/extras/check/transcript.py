"""What happened in one run of a situation, with the messages in raftviz's own words."""

from collections.abc import Iterable, Iterator, Sequence
from enum import StrEnum

import attrs

from raftviz.raft.log import Command, Entry
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    InstallSnapshotRequest,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.server import Server

RaftRequest = RequestVoteRequest | AppendEntriesRequest
RaftResponse = RequestVoteResponse | AppendEntriesResponse
RaftMessage = RaftRequest | RaftResponse

MOST_UNSEEN = 10
"""The number of entries, such as no-ops, that a leader may have appended without sending them."""


@attrs.frozen
class OtherMessage:
    """A message that raftviz passes on without understanding it, with the program's name and values."""

    name: str
    values: str = ""
    term: int = -1
    """The term in the message, or -1 if it is unknown."""


AnyMessage = RaftMessage | InstallSnapshotRequest | OtherMessage


@attrs.frozen(eq=False)
class SentMessage:
    """A message with its sender and receiver. Equal messages that were sent twice are two objects."""

    sender: int
    receiver: int
    message: AnyMessage


class EventKind(StrEnum):
    """What happened to a server."""

    TIMEOUT = "timeout"
    """The server started an election, or sent requests as a leader."""
    DELIVER = "deliver"
    """The server received ``Event.message``. A duplicate is received a second time."""
    LOSE = "lose"
    """``Event.message`` to the server was lost. A message that is neither received nor lost is delayed."""
    WRITE = "write"
    """A client gave ``Event.command`` to the server."""
    APPLY = "apply"
    """The program applied ``Event.command`` at ``Event.index``, or confirmed it to the client."""
    SNAPSHOT = "snapshot"
    """The service gave the program a snapshot up to ``Event.index``."""
    APPLY_SNAPSHOT = "apply snapshot"
    """The program gave the service a snapshot up to ``Event.index``."""
    CALL = "call"
    """The service called the program. ``Event.text`` says what the program did: “returned … from Start”."""
    READ = "read"
    """The program answered a read request with the value that ``Event.command`` wrote."""
    RESTART = "restart"
    """The program crashed and restarted."""


@attrs.frozen
class Event:
    """An event of one server. ``state`` is its state afterwards, and is None for the program."""

    kind: EventKind
    server: int
    time_s: float
    message: SentMessage | None = None
    sends: tuple[SentMessage, ...] = ()
    state: Server | None = None
    command: Command | None = None
    index: int = 0
    """The index of an entry or of the end of a snapshot, or 0 if it is unknown."""
    text: str = ""
    count: int = 1
    """The number of commands that the server received or applied in a row. ``command`` is the last one."""

    @property
    def is_unanswered(self) -> bool:
        """Whether the server received a request here, and never responded."""
        received = self.message.message if self.message and self.kind is EventKind.DELIVER else None
        return isinstance(received, RaftRequest | InstallSnapshotRequest) and not self.sends


@attrs.frozen
class Transcript:
    """The events in their order. If the program has made a mistake, the last event proves it."""

    size: int
    tested: int
    """The server that runs the program. Among copies, it is the one that made the mistake."""
    first_term: int
    """The term in which the other servers begin, as followers with empty logs."""
    events: tuple[Event, ...]
    begin: int = 0
    """The position of the first event of the situation. The earlier events only prepare it."""
    probe: int | None = None
    """The position from which the events only find out the state of the tested server."""
    guilty: int | None = None
    """The position of the event in which the mistake happened. None means the tested server's last event before the probe."""
    lost: tuple[Entry, ...] = ()
    """The entries that the tested server must have, and no longer has after the guilty event."""
    has_copies: bool = False
    """Whether all servers run the program."""

    @property
    def guilty_position(self) -> int:
        """The position of the event in which the mistake happened, or -1 if there are no events."""
        if self.guilty is not None and self.guilty < len(self.events):
            return self.guilty
        before = self.events[: self.probe]
        own: Iterable[int] = (
            at
            for at, event in enumerate(before)
            if event.server == self.tested and event.kind is not EventKind.LOSE
        )
        if self.has_copies:
            own = _without_routine(before, own)
        return max(own, default=len(before) - 1)


def _without_routine(events: Sequence[Event], positions: Iterable[int]) -> Iterator[int]:
    """Copies keep running after a mistake. Skip their heartbeats, and the requests after a server has stopped."""
    commit_index, is_silent = 0, False
    for at in positions:
        event = events[at]
        messages = [message.message for message in (event.message, *event.sends) if message]
        is_routine = bool(messages) and all(map(_is_routine, messages))
        if event.message and isinstance(request := event.message.message, AppendEntriesRequest):
            is_routine &= request.leader_commit <= commit_index
            commit_index = max(commit_index, request.leader_commit)
        if not (is_silent if event.is_unanswered else is_routine):
            yield at
        is_silent = event.is_unanswered if event.message else is_silent


def _is_routine(message: AnyMessage) -> bool:
    if isinstance(message, AppendEntriesRequest):
        return not message.entries
    return isinstance(message, AppendEntriesResponse) and message.success
