"""Numbers that stand for the kinds of messages, and for the roles and the status of servers.

The timeline stores these numbers in integer columns.
"""

from enum import IntEnum
from typing import Self


class MessageCode(IntEnum):
    """The kind of a message: its number, and the style of its line on the timeline.

    ``width`` is in pixels, and ``strength`` is the opacity from 0 to 1. ``end`` is the symbol at
    the end of the line: ``"arrow"``, ``"bar"`` (for a rejection), ``"dot"`` (for a client's result), or
    ``""`` for no symbol. Heartbeats and their responses have the lowest numbers.
    """

    width: float
    strength: float
    end: str

    def __new__(cls, number: int, width: float = 0, strength: float = 0, end: str = "") -> Self:
        """Return the kind with this number and this line style."""
        kind = int.__new__(cls, number)
        kind._value_ = number
        kind.width, kind.strength, kind.end = width, strength, end
        return kind

    HEARTBEAT = 0, 1.0, 0.28
    HEARTBEAT_ANSWER = 1, 1.0, 0.2
    ENTRIES = 2, 1.7, 1.0, "arrow"
    ENTRIES_ANSWER = 3, 1.0, 0.75
    ENTRIES_REFUSED = 4, 1.0, 0.85, "bar"
    VOTE_REQUEST = 5, 1.0, 0.9, "arrow"
    VOTE_GRANTED = 6, 1.0, 0.85
    VOTE_REFUSED = 7, 1.0, 0.5, "bar"
    CLIENT_REQUEST = 8, 1.0, 0.75, "arrow"
    CLIENT_ANSWER = 9, 1.0, 0.75, "dot"
    OTHER = 10, 1.6, 1.0, "arrow"
    OTHER_ANSWER = 11, 1.0, 0.75
    CLIENT_REFUSED = 12, 1.0, 0.75, "bar"


class MessageFate(IntEnum):
    """What happened to a message: for example, whether it was delivered or lost."""

    FLYING = 0
    ARRIVED = 1
    WAITS = 2
    LOST = 3
    SENT_ON = 4
    UNTOLD = 5
    """It is unknown what happened to the message, because the recording does not contain it."""


class RoleCode(IntEnum):
    """The role of a server as a number."""

    FOLLOWER = 0
    CANDIDATE = 1
    LEADER = 2
    UNKNOWN = 3
    PRE_CANDIDATE = 4
    LEARNER = 5
    NOT_A_MEMBER = 6


ROLE_WORDS = {role: role.name.lower().replace("_", " ") for role in RoleCode} | {
    RoleCode.UNKNOWN: "role unknown",
    RoleCode.PRE_CANDIDATE: "pre-candidate",
}
"""The name that the window shows for each role of a server."""


class StatusCode(IntEnum):
    """The status of a server as a number."""

    UP = 0
    CRASHED = 1
    PAUSED = 2
    UNKNOWN = 3
    STOPPED = 4


DOWN = (StatusCode.CRASHED, StatusCode.STOPPED)
"""The status of a server whose process has ended."""
