"""Find the moves of the whiteboard among the events of a branch, and repeat actions in another run."""

from collections.abc import Iterator

import attrs

from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.actions.types import Action, Drop, Whiteboard
from raftviz.core.sim.events import ActionPerformed, Lost
from raftviz.core.sim.history import Branch, Moment, Record, State
from raftviz.core.sim.whiteboard import is_at_rest
from raftviz.core.sim.world import World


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


def drops_until(branch: Branch, count: int) -> list[int]:
    """Return the events in which messages were dropped one after the other, directly before a position."""
    losses = []
    while count >= 2 and isinstance(branch[count - 1].event, Lost):
        cause = branch[count - 2].event
        if not (isinstance(cause, ActionPerformed) and isinstance(cause.act, Drop)):
            break
        losses.append(count - 1)
        count -= 2
    return losses[::-1]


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


def run_as_far_as(world: World, original: Moment, delay_us: int) -> None:
    """Continue a repetition up to a moment of the original run, behind which it lags by ``delay_us``."""
    time_us = original.time_us + delay_us
    if rests(original):
        # Without the bug, the previous move can need more messages.
        world.finish_move()
        time_us = max(time_us, world.time_us)
    world.run_until_before(time_us)
    # Other events can happen at the same time as an action. In both runs, perform the action after
    # the same number of these events.
    before = _events_at(original.branch, original.count, original.time_us)
    while _events_at(world.branch, len(world.branch), time_us) < before:
        if world.next_us() > time_us:
            break
        world.step()


def _events_at(branch: Branch, count: int, time_us: int) -> int:
    """Return how many of the first ``count`` events happened at this time. Do not count actions."""
    first = branch.count_at(time_us - 1)
    return sum(not isinstance(branch[at].event, ActionPerformed) for at in range(first, count))
