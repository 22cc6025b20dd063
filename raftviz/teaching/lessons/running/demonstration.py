"""The solution of a step, which a lesson simulates for the student.

The whole solution of a step is simulated first, because its actions must happen at exact times. The student then
watches the recorded events. During playback, the lesson marks each task as done when the student sees it happen.
"""

from collections.abc import Iterator

from raftviz.core.session.moves import rests
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.events import ActionPerformed
from raftviz.teaching.lessons.running.step_progress import StepProgress


class Demonstration:
    """The recorded solution of a step of a lesson, which the student watches.

    ``states`` lists how the student's progress changes during the solution. Each item consists of a
    position in the session, and the progress that the lesson shows from this position on.
    If they end at an explanation within the step, ``rest`` performs the rest of the solution.
    """

    def __init__(
        self,
        session: Session,
        states: list[tuple[Cursor, StepProgress]],
        rest: Iterator[None] | None,
    ) -> None:
        self._session, self.rest = session, rest
        self.end, self._last = states[-1]
        self._shown = states[0][0].count
        """The number of events that the student has seen."""
        self.is_at_action = False
        """Whether the student has just seen an action of the solution."""
        self._states = [
            # If the solution has not answered a question yet, show the next state, in which the
            # question is answered.
            (at, following if state.question is not None else state)
            for (at, state), (_, following) in zip(states, [*states[1:], states[-1]], strict=True)
        ]
        if len(states) > 1 and states[-2][1].question is not None:
            self._states.pop()  # This answer is explained at once, so its picture must not lag.

    def waits_at(self, step: StepProgress) -> bool:
        """Return whether the solution has stopped at an explanation, and the student has not taken over."""
        is_same = (step.passage, len(step.answers)) == (self._last.passage, len(self._last.answers))
        return self.rest is not None and not self._states and is_same

    @property
    def is_watched(self) -> bool:
        """Whether the student is still watching the solution."""
        return bool(self._states) and self._session.branch is self._states[0][0].branch

    def reached(self) -> list[StepProgress]:
        """Return the changes of the student's progress since the last call.

        If the solution continues on another branch, switch to that branch. At the end, go to the exact
        position at which the solution ended, because the next step begins there.

        Several actions can have the same simulated time. The function returns after each of them, so
        that the student sees one action at a time.
        """
        found = []
        self.is_at_action = False
        while self.is_watched:
            at, state = self._states[0]
            # After the last event of a move, no step can reach a later time.
            is_early = self._session.cursor.time_us < at.time_us and not rests(self._session.moment)
            if self._session.count < at.count or is_early:
                break
            self._states.pop(0)
            found.append(state)
            following = self._states[0][0].branch if self._states else None
            if following is None:
                self._session.restore_cursor(self.end)
            elif following is not at.branch:
                self._session.restore_cursor(Cursor(following, following.fork, following.forked_us))
            elif self._follows_action(at):
                self._session.restore_cursor(at)
                self.is_at_action = True
                break
        return found

    def _follows_action(self, at: Cursor) -> bool:
        """Return whether the student has just seen an action of the solution.

        This action happened after the previous call, and before the position ``at``.
        """
        following = self._states[0][0]
        if (following.count, following.time_us) == (at.count, at.time_us):
            # Wait for the next state, because it also contains the tasks that this action finished.
            return False
        events = range(self._shown, at.count)
        self._shown = at.count
        return any(isinstance(at.branch[number].event, ActionPerformed) for number in events)
