"""The times in which a server led, and those in which a server knew no leader."""

from typing import Literal

import attrs

from raftviz.extras.report.conclusions.evidence import CitedLine

Ending = Literal["", "follower", "no-majority", "stop", "start"]


@attrs.define
class Leadership:
    """The time in which a server was the leader of a term. If no line shows the term, it is 0."""

    leader: int
    term: int
    first: CitedLine
    last: CitedLine
    """The last line that shows the server as the leader."""
    is_own: bool = False
    """Whether the log of the leader shows this. Otherwise, only lines that name it do."""
    is_followed: bool = False
    """Whether ``last`` is certainly the line of another server."""
    is_victory: bool = False
    """Whether ``first`` is the moment of the victory. Otherwise, the victory was earlier."""
    is_announced: bool = False
    """Whether a line names the leader. Otherwise, the logs contain only a message from it."""
    end: CitedLine | None = None
    """The first line of the leader after it lost its role."""
    why: Ending = ""
    stop: CitedLine | None = None
    """The line in which the leader was told to stop."""
    hand_over: CitedLine | None = None
    """The last line in which the leader began to transfer its role."""
    resignation: CitedLine | None = None
    """The line in which the leader says that it gives up its role within its term."""
    successor: int = 0
    has_lost_majority: bool = False
    """Whether it gave up without a majority, also after it was told to stop."""
    removal: CitedLine | None = None
    """The first line of this leadership at which the leader knew that it was no member."""
    is_stalled: bool = False
    """Whether ``first`` is about a late heartbeat or a newer term. The leader can have been replaced long before."""
    common_closings: set[CitedLine] = attrs.Factory(set)
    """The lines about a closed connection to the leader that a second server confirms at once."""


@attrs.define
class LeaderlessView:
    """A time in which one server knew no leader: at least from ``first`` to ``last``."""

    first: CitedLine
    last: CitedLine
    last_leader: int = 0
    followed: int = 0
    """The last leader that a line of this process named before the view, or 0."""
    earlier: CitedLine | None = None
    """The first line of an earlier view, if the server can have followed a leader since then, but names none."""
    end: CitedLine | None = None
    """The line after which the server knew a leader or can have known one."""
    is_end_seen: bool = False
    """Whether the server was a candidate until ``end``."""
    is_cut: bool = False
    """Whether the lines after ``last`` are missing."""
    next_leader: int = 0
    led_term: int = 0
    """The term that the server led until this view began, or 0."""
    asked_term: int = 0
    """The term for which it first asked for votes, or 0."""
    attempts: int = 0
    """How often its election timer expired."""
    has_pre_votes: bool = False
    asked: set[int] = attrs.Factory(set)
    answered: set[int] = attrs.Factory(set)

    @property
    def server(self) -> int:
        """The server whose view this is."""
        return self.first.server
