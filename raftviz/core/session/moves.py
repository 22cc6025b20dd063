"""Find the moves of the whiteboard among the events of a branch."""

from collections.abc import Iterator

import attrs

from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.actions.types import Action, Whiteboard
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, Moment, Record, State
from raftviz.core.sim.whiteboard import is_at_rest


@attrs.frozen
class PlayedMove:
    """The action in the event ``first``, and its effects up to the moment ``end``."""

    first: int
    act: Action
    end: Moment

    @property
    def before(self) -> State:
        """The position before the move."""
        return self.end.history.state_at(self.end.branch, self.first)

    @property
    def records(self) -> list[tuple[int, Record]]:
        """The events of the move, with their numbers."""
        return [*enumerate(self.end.branch.records(self.first, self.end.count), self.first)]


def moves_until(moment: Moment) -> Iterator[PlayedMove]:
    """Yield the moves since the whiteboard was turned on, newest first. The last one is the switch."""
    branch, end = moment.branch, moment.count
    for number in branch.act_numbers(0, end) if moment.network.is_whiteboard else ():
        event = branch[number].event
        assert isinstance(event, ActionPerformed)
        if event.note:
            continue
        after = attrs.evolve(moment, count=end, time_us=branch.time_at(end))
        yield PlayedMove(number, event.act, after)
        if isinstance(event.act, Whiteboard):
            return
        end = number


def actions_until(moment: Moment) -> list[tuple[int, Action]]:
    """Return all actions up to a moment with their times, in a form that another run can repeat."""
    return [
        (record.time_us, without_message_id(record.event.act))
        for record in reversed([*moment.branch.acts(0, moment.count)])
        if isinstance(record.event, ActionPerformed)
    ]


def last_move(moment: Moment) -> PlayedMove | None:
    """Return the move that is running or has just ended. If the clock runs, return None."""
    return next(moves_until(moment), None)


def end_of_move(branch: Branch, count: int) -> int:
    """Return the position before the next action, or the end of the branch."""
    return min(branch.act_numbers(count, len(branch)), default=len(branch))


def rests(moment: Moment) -> bool:
    """Return whether a moment is on the whiteboard, between two moves."""
    return moment.network.is_whiteboard and is_at_rest(moment.state)


def is_within_move(moment: Moment) -> bool:
    """Return whether a moment is on the whiteboard, and more events follow before the next move."""
    if not moment.network.is_whiteboard:
        return False
    if moment.count == len(moment.branch):
        return not is_at_rest(moment.state)
    event = moment.branch[moment.count].event
    return not isinstance(event, ActionPerformed) or bool(event.note)
