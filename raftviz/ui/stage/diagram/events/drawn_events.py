"""The events that need room in a diagram, each with an estimate of its width.

A run can have thousands of pages, and a layout of each would take minutes. So later pages are cut by these estimates.
"""

from bisect import bisect_left
from operator import attrgetter
from typing import NamedTuple

from raftviz.core.changes.change import SAVES
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import changes_of, kinds_of
from raftviz.core.session.branch_index import BranchIndex
from raftviz.core.sim.events import ActionPerformed, TimedOut, Wrote
from raftviz.core.sim.history import Branch, Record
from raftviz.raft.extensions.reasons import ASK_PRE_VOTES
from raftviz.ui.stage.diagram.events.draft import QUIET, is_routine
from raftviz.ui.stage.diagram.events.marks import ELECTIONS, REFUSALS
from raftviz.ui.stage.diagram.events.messages import ELECTING, RESPONSES, ended_flight

_WIDTHS = {
    **dict.fromkeys((Kind.VOTE, Kind.KNOWN_COMMIT, Kind.COMMIT, Kind.DETAIL), 4.0),
    **dict.fromkeys((Kind.WIN, Kind.COPY, Kind.APPEND, Kind.DECISION, Kind.STEP_DOWN, Kind.PRE_VOTE, *ELECTIONS), 2.2),
    **dict.fromkeys((*REFUSALS, Kind.BACK_OFF, Kind.REPEATED_VOTE), 4.5),
    **dict.fromkeys((Kind.DELETION, Kind.INSTALL), 10.0),
}  # fmt: skip
"""For each kind, about the mean width of its first event in a broadcast. Further ones stand below it."""

_OTHER_WIDTH, _ACTION_WIDTH = 0.25, 2.5

_DELAY_WIDTH = 5.0
"""A message the user held back has its own arrow and label."""

_WITHOUT_LEADER = {
    *ELECTIONS, *QUIET, Kind.REFUSAL, Kind.PRE_REFUSAL, Kind.REDIRECT, Kind.DECISION, Kind.VOTE, Kind.REPEATED_VOTE,
    Kind.PRE_VOTE, Kind.GIVE_UP, Kind.STOP_ASKING, Kind.TERM, Kind.OWN_VOTE,
} - {Kind.KNOWN_COMMIT, Kind.REQUEST}  # fmt: skip
"""All that happens while elections fail."""


class DrawnEvent(NamedTuple):
    """An event that a diagram may draw, with its main change. Its ``width`` is a multiple of the text size."""

    number: int
    origin: int
    """The event in which the request was sent that leads to this one, or else ``number``."""
    width: float
    kind: Kind
    is_action: bool = False
    is_electing: bool = True
    """Whether it changes at most terms, votes and candidates."""
    opens_round: bool = False
    """Whether it is a timeout while no other election is under way."""


class DrawnEventIndex(BranchIndex):
    """The changes of a branch, and the ends of the messages that these changes have sent."""

    def __init__(self, branch: Branch, parent: "DrawnEventIndex | None") -> None:
        super().__init__(branch, parent)
        self.drawn_events: list[DrawnEvent] = (
            parent.drawn_events[: parent.place(branch.fork)] if parent else []
        )
        self.changes: set[int] = (
            {it for it in parent.changes if it < branch.fork} if parent else set()
        )
        """The numbers of the events that change something."""
        self._refusals: set[tuple[int, Kind]] = set()
        """Which server has refused what since the last change. A diagram omits the repeats."""

    def place(self, count: int) -> int:
        """Return the number of drawn events among the first ``count`` events."""
        return bisect_left(self.drawn_events, count, key=attrgetter("number"))

    def _note(self, number: int, record: Record) -> None:
        origin, is_action = self._origin(number, record), isinstance(record.event, ActionPerformed)
        if is_routine(record) and origin not in self.changes:
            return
        kinds = {change.kind for change in changes_of(record)}
        kinds |= {Kind.PRE_ELECTION} if record.has(ASK_PRE_VOTES) else set()
        kind = min(kinds, default=Kind.DETAIL)
        is_quiet = kinds <= QUIET or kinds_of(record) <= QUIET
        if is_action or kinds & {Kind.PRE_ELECTION, Kind.REQUEST} or not is_quiet:
            self.changes.add(number)
            self._refusals.clear()
        elif kind in REFUSALS and (record.part, kind) not in self._refusals:
            self._refusals.add((record.part, kind))
        elif kind in SAVES or not (Kind.KNOWN_COMMIT in kinds or origin in self.changes):
            return
        is_further = any((it.origin, it.kind) == (origin, kind) for it in self.drawn_events[-8:])
        width = _OTHER_WIDTH if is_further else _WIDTHS.get(kind, _OTHER_WIDTH)
        width = _ACTION_WIDTH if is_action else width
        if (flight := ended_flight(record)) and flight.since_us >= 0:
            width += _DELAY_WIDTH
        is_timeout = kind in ELECTIONS and isinstance(record.event, TimedOut)
        is_electing = kinds <= _WITHOUT_LEADER and not is_action
        opens_round = is_timeout and not self._is_voting(number)
        self.drawn_events.append(
            DrawnEvent(number, origin, width, kind, is_action, is_electing, opens_round)
        )

    def _is_voting(self, count: int) -> bool:
        """Return whether a request for a vote or a response is in flight, or the last timeout waits for a disk."""
        if self.drawn_events and self.drawn_events[-1].kind is Kind.ELECTION:
            last = self.branch[self.drawn_events[-1].number]
            if not last.flights and self.branch[count].part != last.part:
                return True
        return any(isinstance(it.message, ELECTING) for it in self.branch.flights(count).values())

    def _origin(self, number: int, record: Record) -> int:
        if isinstance(record.event, Wrote) and 0 <= record.cause < number:
            return self._origin(record.cause, self.branch[record.cause])
        if (flight := ended_flight(record)) is None:
            return number
        sending = self.branch[flight.cause]
        if isinstance(flight.message, RESPONSES) or isinstance(sending.event, Wrote):
            return self._origin(flight.cause, sending)
        return flight.cause
