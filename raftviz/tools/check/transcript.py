"""What happened in one run of a situation, with the messages in raftviz's own words."""

from enum import StrEnum

import attrs

from raftviz.raft.log import Command
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.server import Server

RaftRequest = RequestVoteRequest | AppendEntriesRequest
RaftResponse = RequestVoteResponse | AppendEntriesResponse
RaftMessage = RaftRequest | RaftResponse

MOST_UNSEEN = 10
"""The number of entries, such as no-ops, that a leader may have appended without sending them."""


@attrs.frozen(eq=False)
class SentMessage:
    """A message with its sender and receiver. Equal messages that were sent twice are two objects."""

    sender: int
    receiver: int
    message: RaftMessage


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
    """The tested server applied ``Event.command``, or confirmed it to the client."""
    READ = "read"
    """The tested server answered a read request with the value that ``Event.command`` wrote."""
    RESTART = "restart"
    """The tested server crashed and restarted."""


@attrs.frozen
class Event:
    """An event of one server. ``state`` is its state afterwards, and is None for the tested server."""

    kind: EventKind
    server: int
    time_s: float
    message: SentMessage | None = None
    sends: tuple[SentMessage, ...] = ()
    state: Server | None = None
    command: Command | None = None


@attrs.frozen
class Transcript:
    """The events in their order. If the program has made a mistake, the last event shows it."""

    size: int
    tested: int
    first_term: int
    """The term in which the other servers begin, as followers with empty logs."""
    events: tuple[Event, ...]
