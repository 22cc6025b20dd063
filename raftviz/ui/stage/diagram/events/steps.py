"""The events that need room in a diagram, each with an estimate of its width.

A run can have thousands of pages, and a layout of each would take minutes. So pages are cut by these estimates.
"""

from bisect import bisect_left
from operator import attrgetter
from typing import NamedTuple

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.sim.events import Acted, Wrote
from raftviz.core.sim.history import Branch, Record
from raftviz.ui.stage.diagram.events.draft import QUIET
from raftviz.ui.stage.diagram.events.messages import RESPONSES, ended_flight
from raftviz.ui.stage.diagram.events.recent import ChangeIndex

_WIDTHS = {
    Kind.ELECTION: 5.0, Kind.PRE_ELECTION: 5.0, Kind.WIN: 6.0, Kind.COMMIT: 4.0, Kind.APPEND: 4.0,
    Kind.STEP_DOWN: 5.0, Kind.COPY: 1.0, Kind.VOTE: 1.0, Kind.DELETION: 4.0,
}  # fmt: skip


class DrawnStep(NamedTuple):
    """An event that a diagram may draw. Its ``width`` is a multiple of the text size."""

    number: int
    origin: int
    """The event in which the request was sent that leads to this one, or else ``number``."""
    width: float


class StepIndex(ChangeIndex):
    """The changes of a branch, and the ends of the messages that these changes have sent."""

    def __init__(self, branch: Branch, parent: "StepIndex | None") -> None:
        super().__init__(branch, parent)
        self.steps: list[DrawnStep] = parent.steps[: parent.place(branch.fork)] if parent else []

    def place(self, count: int) -> int:
        """Return the number of steps among the first ``count`` events."""
        return bisect_left(self.steps, count, key=attrgetter("number"))

    def _note(self, number: int, record: Record) -> None:
        super()._note(number, record)
        kinds, origin = kinds_of(record), self._origin(number, record)
        is_action = isinstance(record.event, Acted)
        if is_action or Kind.KNOWN_COMMIT in kinds or not kinds <= QUIET or self._is_change(origin):
            width = 4.0 * is_action + sum(_WIDTHS.get(kind, 0.3) for kind in kinds)
            self.steps.append(DrawnStep(number, origin, width))

    def _is_change(self, number: int) -> bool:
        return self.last(1, number + 1) == [number]

    def _origin(self, number: int, record: Record) -> int:
        if isinstance(record.event, Wrote) and 0 <= record.cause < number:
            return self._origin(record.cause, self.branch[record.cause])
        if (flight := ended_flight(record)) is None:
            return number
        sending = self.branch[flight.cause]
        if isinstance(flight.message, RESPONSES) or isinstance(sending.event, Wrote):
            return self._origin(flight.cause, sending)
        return flight.cause
