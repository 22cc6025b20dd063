"""Plays the effects of each action in a task, and tells the result of each attempt.

In a challenge or a hunt, an attempt can need several actions at one moment. So there, each action
pauses the clock, and its effects wait for *Play*.
"""

from collections.abc import Callable, Generator
from time import perf_counter
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Signal

from raftviz.core.session.moves import rests
from raftviz.system.generators import result_of
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.widgets.chunked_task import BackgroundTask
from raftviz.ui.teaching.lessons.control.active_lesson import ActiveLesson

if TYPE_CHECKING:
    from raftviz.teaching.lessons.running.attempts import AttemptFeedback
    from raftviz.teaching.lessons.running.hints import OfferedHint
    from raftviz.teaching.lessons.running.look_ahead import Looking, TaskForecast
    from raftviz.teaching.lessons.running.runner import LessonRun
    from raftviz.teaching.lessons.running.task_result import TaskResult

_UNJUDGED_EVENTS = 5
"""During playback, the forecast is calculated again after this number of events."""


class TaskWatcher(QObject):
    """After each action, finished task and pause, simulates ahead while the window has nothing else to do."""

    changed = Signal()
    """Emitted when ``can_play``, ``result``, ``feedback`` or ``hints`` may have changed."""
    hint_shown = Signal()
    """Emitted when another hint has become visible."""

    def __init__(
        self, controller: SessionController, active: ActiveLesson, gives_points: Callable[[], bool]
    ) -> None:
        super().__init__(active)
        self._gives_points = gives_points
        self._controller, self._active = controller, active
        self._attempt: tuple[object, ...] = ()
        """The step, the branch and the student's actions for which the forecast is calculated."""
        self._progress: tuple[object, ...] = ()
        """How far the step has come in this attempt."""
        self._forecast: TaskForecast | None = None
        self._looking: Looking | None = None
        self._judged_count = 0
        """The number of events at the position for which the forecast is calculated."""
        self._plays_on = False
        """Whether the student has acted, and playback waits to learn how far the effects reach."""
        self._pause: object = None
        self._feedback: tuple[object, AttemptFeedback | None] = None, None
        """The position and the forecast of the last feedback, and then this feedback."""
        self._background = BackgroundTask(self, perf_counter, slice_s=0)
        controller.state_changed.connect(self._follow)
        controller.actions.acted.connect(self._acted)
        controller.playback_changed.connect(self.changed)
        controller.playback_changed.connect(self._follow_time)
        active.changed.connect(self._follow)

    @property
    def _run(self) -> "LessonRun | None":
        run = self._active.student_run
        if run is None or run.passages.opened:
            return None
        return run if run.session is self._controller.session else None

    @property
    def _student_starts_clock(self) -> bool:
        run = self._run
        if run is None or run.session.is_on_whiteboard or not run.current.current_tasks:
            return False
        return run.lesson.is_challenge or run.lesson.hides_bug

    @property
    def _effects_wait(self) -> bool:
        """Whether the clock has not run since the student's last action, so the attempt has no result yet."""
        run = self._run
        if run is None or not self._attempt or not self._student_starts_clock:
            return False
        at = run.reveals.present
        has_just_acted = at.count - 1 in run.look_ahead.actions(run.current.student_start, at)
        return has_just_acted and self.result.state == "open"

    @property
    def is_looking(self) -> bool:
        """Whether the simulation ahead is still running."""
        return self._looking is not None

    @property
    def result(self) -> "TaskResult":
        """Whether the student's task is open, won or lost."""
        from raftviz.teaching.lessons.running import task_result  # noqa: PLC0415 - slow to import

        run = self._run
        return task_result.task_result(run, self._forecast) if run else task_result.TaskResult()

    @property
    def feedback(self) -> "AttemptFeedback | None":
        """What has come of the student's attempt. It waits until the picture shows this result."""
        from raftviz.teaching.lessons.running import attempts  # noqa: PLC0415 - slow to import

        run, forecast, session = self._run, self._forecast, self._controller.session
        has_clock = not session.is_on_whiteboard
        if run is None or not self._attempt or not (has_clock or rests(session.moment)):
            return None
        if self._effects_wait:
            return None if self.is_playing else attempts.AttemptFeedback(attempts.PLAY_OR_ACT)
        if has_clock and forecast is None:
            return None
        if has_clock and forecast and self.is_playing:
            # If the student lets the clock run, no pause will come.
            dead_end = None if session.pauses_after else forecast.dead_end
            if dead_end is None or forecast.loss:
                return None
            return attempts.AttemptFeedback(dead_end.sentence, attempts.way_back(forecast))
        key = session.branch, session.count, self._progress, forecast
        if key != self._feedback[0]:
            self._feedback = key, attempts.feedback_of(run, forecast)
        return self._feedback[1]

    @property
    def hints(self) -> "list[OfferedHint]":
        """The hints for the student's position. In homework, they name no move, because a solution costs points."""
        from raftviz.teaching.lessons.running import hints  # noqa: PLC0415 - slow to import

        run = self._active.run
        if run is None or not hints.needs_hints(run.current):
            return []
        step = run.current
        if not run.session.is_on_whiteboard or run.lesson.is_challenge or step.question:
            repairs = self._forecast.repairs if self._forecast else ()
            return [
                *hints.repair_hints(repairs, run.session.history.naming),
                *hints.written_hints(step),
            ]
        next_move = self._forecast.next_move if self._forecast else None
        has_acted = bool(run.look_ahead.actions(step.student_start, run.reveals.present))
        return hints.whiteboard_hints(
            step, next_move, has_acted=has_acted, names_move=not self._gives_points()
        )

    def open_hint(self) -> None:
        """Show the next hint."""
        from raftviz.teaching.lessons.running import hints  # noqa: PLC0415 - slow to import

        run = self._active.run
        if run is not None and hints.open_hint(run.current, self.hints):
            self.hint_shown.emit()

    @property
    def can_play(self) -> bool:
        """Whether the step only needs time to go on."""
        run = self._run
        if run is None:
            return False
        if run.current.action_to_play is not None or run.reveals.plays_action:
            return True
        if run.current.is_done or self.result.state == "lost":
            return False
        is_shown = run.solution.is_demonstrating or run.current.hidden_answer is not None
        return is_shown or self._effects_wait or bool(self._forecast and self._forecast.needs_time)

    @property
    def is_playing(self) -> bool:
        """Whether the playback is running."""
        return self._controller.session.playback.playing

    def play(self) -> None:
        """Play until waiting has finished the task."""
        has_stop = self._run is not None and self._run.reveals.plays_action
        if self._forecast and self._forecast.done_count is not None and not has_stop:
            self._pause_at(self._forecast.done_count)
        self._controller.play()

    def _pause_at(self, count: int) -> None:
        session, branch = self._controller.session, self._controller.session.branch
        self._pause = session.pauses_after = lambda _: (
            session.branch is branch and session.count >= count
        )

    def _play_effects(self, count: int) -> None:
        if self._controller.session.count < count:
            self._pause_at(count)
            if not self._student_starts_clock:
                self._controller.play()
        else:
            self._controller.come_to_rest()

    def try_again(self) -> None:
        """Go back to the moment before the attempt."""
        if (run := self._run) and (feedback := self.feedback) and feedback.retry:
            self._controller.pause()
            run.undo(feedback.retry)
            self._active.update()
            self._controller.refresh()

    def _acted(self) -> None:
        self._follow()
        if self._student_starts_clock:
            self._controller.pause()
        # The clock must not run away from a ``{play}``, which begins where the lesson waits.
        self._plays_on = not (self._run and self._run.awaits_play)

    def _follow(self) -> None:
        """If the situation has changed, begin to simulate ahead."""
        run, session = self._run, self._controller.session
        attempt: tuple[object, ...] = ()
        progress: tuple[object, ...] = ()
        if run is not None and not run.solution.is_demonstrating:
            step, at = run.current, run.reveals.present
            attempt = run.number, at.branch, run.look_ahead.actions(step.student_start, at)
            # A reaction of the lesson changes what follows, so it needs a new forecast too.
            reactions = len(step.waiting_actions)
            progress = step.position, step.block_index, [*step.done_tasks], reactions
        if (attempt, progress) == (self._attempt, self._progress):
            self._follow_time()
            # A move may have come to rest.
            if attempt and (session.is_on_whiteboard or not self.is_playing):
                self.changed.emit()
            return
        # A task that an action has finished at once does not cancel the playback after this action.
        self._plays_on &= attempt == self._attempt
        # But playback would fold a new text before the student reads it, or run past a ``{play}``.
        if run is not None and (run.passages.shows_narration or run.awaits_play):
            self._plays_on = False
        if attempt != self._attempt and session.pauses_after is self._pause:
            session.pauses_after = None
        self._attempt, self._progress, self._forecast, self._looking = attempt, progress, None, None
        if run is not None and attempt:
            self._begin_looking(run, is_paused=False)
        self.changed.emit()

    def _follow_time(self) -> None:
        """With the clock, waiting can also spoil a task. So look again after time has passed."""
        run = self._run
        if run is None or not self._attempt or run.session.is_on_whiteboard or self.is_looking:
            return
        count = run.reveals.present.count
        if self._forecast is None or self._forecast.needs_time or count == self._judged_count:
            return
        is_lost = self._forecast.dead_end and not self._forecast.way
        if is_lost and self.is_playing and count > self._judged_count:
            return
        expected = self._forecast.stop_count or self._judged_count
        is_due = not run.session.playback.playing or count > expected + _UNJUDGED_EVENTS
        if is_due and count >= run.current.position.count:
            self._plays_on = False
            self._begin_looking(run, is_paused=True)

    def _begin_looking(self, run: "LessonRun", *, is_paused: bool) -> None:
        at = run.reveals.present
        self._judged_count = at.count
        self._looking = run.look_ahead.looking(run.current.copy(), at, is_paused=is_paused)
        self._background.begin(self._looking_ahead())

    def finish_looking(self) -> None:
        """Simulate ahead at once, instead of in the background."""
        result_of(self._looking_ahead())

    def _looking_ahead(self) -> Generator[None, None, None]:
        while self._looking is not None:
            self._look(self._looking)
            yield

    def _look(self, looking: "Looking") -> None:
        self._looking = None
        try:
            known, self._looking = next(looking), looking
            if known and known.dead_end:
                self._forecast = known
                self.changed.emit()
            elif known and self._plays_on and known.stop_count is not None:
                self._plays_on = False
                self._play_effects(known.stop_count)
        except StopIteration as end:
            self._forecast, plays_on, self._plays_on = end.value, self._plays_on, False
            if plays_on and end.value.stop_count is not None:
                self._play_effects(end.value.stop_count)
            elif plays_on and self.can_play and not (self.is_playing or self._student_starts_clock):
                self.play()
            self.changed.emit()
            self._follow_time()
