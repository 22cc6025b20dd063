"""A change, and the kinds of changes."""

from enum import IntEnum, auto

import msgspec

from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.raft.addresses import Address
from raftviz.raft.log import Entry
from raftviz.raft.reasons import Explanation
from raftviz.raft.server import Server


class ChangeKind(IntEnum):
    """What can change in an event. The most important kinds come first, and no file stores their numbers."""

    CRASH = auto()
    SHUTDOWN = auto()
    RESTART = auto()
    PAUSE = auto()
    RESUME = auto()
    UNKNOWN_STATUS = auto()
    DISK_REPLACED = auto()
    WIN = auto()
    STEP_DOWN = auto()
    DELETION = auto()
    COMMIT = auto()
    ELECTION = auto()
    PRE_ELECTION = auto()
    INSTALL = auto()
    REFUSAL = auto()
    PRE_REFUSAL = auto()
    REJECTION = auto()
    RESEND = auto()  # Only earlier events show this, so ``changes_of`` never returns it.
    DECISION = auto()  # a recorded reason that explains no other change
    REQUEST = auto()
    RETRY = auto()
    RESPONSE = auto()
    REDIRECT = auto()
    VOTE = auto()
    REPEATED_VOTE = auto()
    PRE_VOTE = auto()
    APPEND = auto()  # by a leader
    COPY = auto()  # A follower appends the entries of a leader.
    BACK_OFF = auto()
    GIVE_UP = auto()
    STOP_ASKING = auto()
    CONFIRMATION = auto()
    KNOWN_COMMIT = auto()
    COMMIT_INDEX = auto()  # The index has moved, but covers no further entry of the log.
    SNAPSHOT = auto()
    LOST_TERM = auto()
    LOST_VOTE = auto()
    LOST_ENTRIES = auto()
    KEPT_VOTE = auto()  # A bug has carried a vote into a later term.
    TERM = auto()
    OWN_VOTE = auto()
    SAVED_ENTRIES = auto()
    SAVED_SNAPSHOT = auto()
    SAVED_VOTE = auto()
    SAVED_TERM = auto()
    FINISHED_WRITE = auto()  # It has added none of these to the disk.
    LOST_MESSAGE = auto()
    DETAIL = auto()  # another visible part of the state, such as a tally or the state machine


INTERRUPTIONS = frozenset(kind for kind in ChangeKind if kind <= ChangeKind.DISK_REPLACED)
"""What happens to a server from outside of Raft."""

SAVES = frozenset(
    kind for kind in ChangeKind if ChangeKind.SAVED_ENTRIES <= kind <= ChangeKind.FINISHED_WRITE
)

REVEALING = frozenset({ChangeKind.LOST_VOTE, ChangeKind.KEPT_VOTE})
"""The words for these changes would name the mistake of a hidden bug."""

NEW_ROLES = frozenset({
    ChangeKind.WIN, ChangeKind.STEP_DOWN, ChangeKind.ELECTION, ChangeKind.PRE_ELECTION,
    ChangeKind.GIVE_UP, ChangeKind.STOP_ASKING,
})  # fmt: skip


class Change(msgspec.Struct, frozen=True, gc=False):
    """What the event ``number`` has done to ``servers``: one server or client, unless changes were merged."""

    kind: ChangeKind
    number: int
    record: Record
    servers: tuple[Address, ...]
    because: Explanation | None = None
    """The recorded reason. A recording can lack it."""
    entries: tuple[Entry, ...] = ()
    value: int = 0
    """The candidate of a vote, the new commit index, or the last index of a snapshot."""

    @property
    def source(self) -> Address:
        """The sender of the message that has arrived in the event, or 0."""
        event = self.record.event
        return event.flight.source if isinstance(event, Delivered) else 0

    @property
    def server(self) -> Server:
        """The server after the event. The changes of clients and messages have none."""
        assert isinstance(self.record.after, Host)
        return self.record.after.server

    @property
    def term(self) -> int:
        """The term of the server after the event, or 0."""
        return self.server.current_term if isinstance(self.record.after, Host) else 0

    @property
    def counted(self) -> frozenset[int] | None:
        """The servers that were counted for a win or a commit, or None if they are unknown."""
        values = self.because.values if self.because else {}
        counted = values.get("granted", values.get("holders"))
        return counted if isinstance(counted, frozenset) else None
