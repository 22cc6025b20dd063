"""Convert a user's actions to statements for a lesson file.

The statements contain the time between the actions, not the absolute time. So they also work if the
step of the lesson begins at another time.
"""

from collections.abc import Iterator

from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch
from raftviz.core.sim.units import instant_text
from raftviz.core.sim.world import World
from raftviz.raft.cluster import Cluster
from raftviz.teaching.lessons.running.challenge import Part, is_in

ELSEWHERE = "you have to be past the point where you started recording; go to a later time on the same branch"


class RecordError(ValueError):
    """The actions cannot be written as statements. The message says why."""


class RecordedActions:
    """The actions that the user has performed since this object was created.

    Actions that were undone, or that are on another branch, are not included.
    """

    def __init__(self, session: Session) -> None:
        self.session = session
        self.start: Cursor = session.cursor

    def count(self, excluded: list[Part]) -> int:
        """Return how many actions the user has performed.

        ``excluded`` contains ranges of events that the lesson caused, not the user.
        """
        try:
            return len(self._acts(excluded))
        except RecordError:
            return 0

    def lines(self, excluded: list[Part], *, to_the_end: bool = False) -> list[str]:
        """Convert the recorded actions to statements of the scenario language.

        ``excluded`` contains ranges of events that the lesson caused, not the user. If ``to_the_end``
        is true, add a statement that continues the simulation until the current time. Raises
        RecordError.
        """
        found = self._acts(excluded)
        lines: list[str] = []
        time_us, count = int(self.start.time_us), self.start.count
        for number in found:
            lines += self._waiting(time_us, count, number)
            record = self.session.branch[number]
            assert isinstance(record.event, ActionPerformed)
            lines.append(act_to_text(without_message_id(record.event.act)))
            time_us, count = record.time_us, number + 1
        if to_the_end and self.session.time_us > time_us:
            lines.append(f"run {instant_text(self.session.time_us - time_us)}")
        return lines

    def _acts(self, excluded: list[Part]) -> list[int]:
        """Return the event numbers of the user's actions.

        ``excluded`` contains ranges of events that the lesson caused, not the user.
        """
        session, start = self.session, self.start
        branch = session.branch
        if min(branch.shared_with(start.branch), session.count) < start.count:
            raise RecordError(ELSEWHERE)
        return [
            number
            for number in reversed([*branch.act_numbers(start.count, session.count)])
            if isinstance(event := branch[number].event, ActionPerformed)
            and not event.note
            and not is_in(number, branch, excluded)
        ]

    def _waiting(self, time_us: int, count: int, number: int) -> Iterator[str]:
        """Yield statements that continue the simulation until just before the next action.

        ``number`` is the event number of the action. Before these statements, the simulation is at
        the time ``time_us``, and ``count`` events have happened.
        """
        branch = self.session.branch
        then_us = branch[number].time_us
        if then_us < time_us:
            raise RecordError(ELSEWHERE)
        if then_us == time_us:
            first = count
        elif self._is_settled(number, then_us):
            yield f"run {instant_text(then_us - time_us)}"
            return
        else:
            # Other events follow the action at the same simulated time. So run until just before
            # this time, and then perform single steps up to the action.
            first = max(count, branch.count_at(then_us - 1))
            if then_us - 1 > time_us:
                yield f"run {instant_text(then_us - 1 - time_us)}"
        happened = sum(_is_simulated(branch, other) for other in range(first, number))
        if happened:
            yield f"step {happened}"

    def _is_settled(self, count: int, time_us: int) -> bool:
        """Return whether no more events happen up to ``time_us``.

        ``count`` is the number of events that have already happened.
        """
        history, branch = self.session.history, self.session.branch
        state = history.state_at(branch, count, time_us)
        # Simulate on a copy of the cluster to find the time of the next event. The history does not
        # change.
        settings = history.settings
        cluster = Cluster.of_size(settings.servers, settings.options)
        return World(history, branch, state, cluster, None).next_us() > time_us


_TWICE = (acts.Drop, acts.Deliver, acts.Decide, acts.FinishWrite, acts.Wake)
"""Types of actions that add two events to the history: the action, and then the effect of the
action.
"""


def _is_simulated(branch: Branch, number: int) -> bool:
    """Return whether this event happened without an action of the user."""
    if isinstance(branch[number].event, ActionPerformed):
        return False
    before = branch[number - 1].event if number else None
    return not (
        isinstance(before, ActionPerformed) and not before.note and isinstance(before.act, _TWICE)
    )
