"""Performs the student's commands in the open lesson: answer, go to another step, ask for help."""

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Qt, Signal

from raftviz.system.input_errors import ScriptError
from raftviz.ui.base.activities import Activities
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.answer_forms import SelectedAnswer
from raftviz.ui.base.widgets.chunked_task import BackgroundTask
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.teaching.lessons.control.active_lesson import ActiveLesson
from raftviz.ui.teaching.lessons.control.fix_controller import FixController
from raftviz.ui.teaching.lessons.control.homework_step import first_value, open_steps
from raftviz.ui.teaching.lessons.control.losses import Loss, loss_dialog
from raftviz.ui.teaching.lessons.control.progress_recorder import ProgressRecorder
from raftviz.ui.teaching.lessons.control.session_follower import ACTION_S
from raftviz.ui.teaching.lessons.control.side_trips import SideTrips
from raftviz.ui.tools.futures.commands import open_outcomes

if TYPE_CHECKING:
    from raftviz.core.session.undo import Cursor
    from raftviz.core.sim.history import Moment
    from raftviz.teaching.lessons.model.blocks import MeasurementTask
    from raftviz.teaching.lessons.running.passage_texts import PassageText
    from raftviz.teaching.lessons.running.runner import LessonRun
    from raftviz.teaching.lessons.running.step_progress import Answer, Poll
    from raftviz.tools.futures.question import FuturesQuestion

CONTINUE, RETURN = "Continue", "Return"

_PAUSE_MS = 30
"""The time between two parts of the work in the background, in which the window can respond."""


def _plays_mistake(run: "LessonRun", answer: "Answer") -> bool:
    """Return whether the story of a wrong decision comes before Raft's answer."""
    if run.is_slide or run.lesson.is_test or answer.decision is None:
        return False
    is_chosen = not answer.by_lesson and answer.value in answer.decision.answers
    return is_chosen and not answer.is_right and answer.departure is None


def _earns_retry(run: "LessonRun", mistake: "Answer") -> bool:
    """Return whether a wrong answer is incomplete or has a story, so that the student tries again."""
    from raftviz.ui.teaching.student_decisions.played_idea import refutation  # noqa: PLC0415 - slow to import

    if mistake.question.kind == "several" and run.current.tried(mistake.question):
        return False  # No combination of marks can be ruled out, so the tries might never end.
    return mistake.is_incomplete or _plays_mistake(run, mistake) or bool(refutation(mistake, run))


class StepController(QObject):
    """Passes each command to the ``LessonRun``, and then plays or pauses the simulation."""

    answering = Signal()
    """Emitted before an answer is taken, so that a detour from a slide can end."""
    answered_on_slide = Signal()
    """Emitted when the user answers the question of a slide that is not a lesson."""

    def __init__(
        self,
        context: AppContext,
        active: ActiveLesson,
        progress: ProgressRecorder,
        side_trips: SideTrips,
        fixes: FixController,
    ) -> None:
        super().__init__(active)
        self._context, self._controller = context, context.controller
        self._active, self._progress = active, progress
        self._side_trips, self._fixes = side_trips, fixes
        self._selected: tuple[Cursor | None, int, SelectedAnswer] = None, 0, SelectedAnswer()
        active.changed.connect(self._repeat_first_answer, Qt.ConnectionType.QueuedConnection)
        self._preparation = BackgroundTask(
            self, self._controller.clock, slice_s=0, pause_ms=_PAUSE_MS
        )
        active.changed.connect(self._prepare_verdict)
        side_trips.passed_harmlessly.connect(self._explain_instead_of_retry)

    def _prepare_verdict(self) -> None:
        """While the student reads a question, run the solutions with which the answer will be compared."""
        self._preparation.abandon()
        if (run := self._active.student_run) and run.current.question:
            self._preparation.begin(run.guard.preparing(run.number, run.current))

    @property
    def _run(self) -> "LessonRun | None":
        return self._active.run

    @property
    def needs_return(self) -> bool:
        """Whether the open question is about another cluster, so that it takes no answer now."""
        run = self._run
        if run is None or run.current.question_departure is None:
            return False
        return run.current.block_index in run.current.posed or not run.is_slide

    @property
    def selected_answer(self) -> SelectedAnswer:
        """The answer to the open question that is not confirmed yet. It outlasts a redraw, and ends with the step."""
        assert self._run is not None
        step, (start, block, _) = self._run.current, self._selected
        if step.start is not start or step.block_index != block:
            self._selected = step.start, step.block_index, SelectedAnswer()
        return self._selected[2]

    def answer(self, value: float, poll: "Poll | None" = None) -> None:
        """Answer the question. Then play the simulation up to the event that decides the answer."""
        self.answering.emit()
        if poll is not None and self._context.get(Activities).stage_owner.plays_vote():
            return
        is_vote_on_case = poll and self._run and self._run.is_slide and self._run.current.case
        if self._active.text is None or is_vote_on_case:
            self.answered_on_slide.emit()
        elif poll is not None and self._run is not None:
            self._confirm_loss("vote", {self._run.number}, lambda: self._answer(value, poll))
        elif not self.needs_return:
            self._answer(value, None)

    def _answer(self, value: float, poll: "Poll | None") -> None:
        if (run := self._run) is not None and run.current.question is not None:
            with self._context.batch():
                self._take_answer(run, value, poll)

    def _take_answer(self, run: "LessonRun", value: float, poll: "Poll | None") -> None:
        self._side_trips.close()
        run.prepare_answer()
        if not (run.is_slide or run.questions.check_verdict()):
            self._active.update()
            return
        case, follows_page = run.current.case, self._active.stakes.follows_page()
        has_one_try = run.is_slide or run.lesson.is_test or (follows_page and not case)
        answer = run.questions.answer(
            value, poll, may_retry=not has_one_try, has_story=partial(_earns_retry, run)
        )
        given = answer or run.current.wrong_tries[-1].answer
        if answer is None and given.is_incomplete:
            self.selected_answer.value = value
        if _plays_mistake(run, given):
            if answer is not None:
                run.reveals.show_stop(answer)
            self._side_trips.play_mistake(given)
        elif answer is not None:
            self._reveal(run, answer)
        elif case:
            self.show_move(case.accusation(value).move)
            self._active.update()
        elif not self._side_trips.play_mistake(given):
            self._active.update()
            self._controller.refresh()

    def _explain_instead_of_retry(self, mistake: "Answer") -> None:
        if (run := self._run) is not None:
            with self._context.batch():
                run.prepare_answer()
                if answer := run.questions.answer(mistake.value):
                    run.reveals.show_stop(answer)
                self._active.update()
                self._controller.refresh()

    def _reveal(self, run: "LessonRun", answer: "Answer") -> None:
        run.reveals.expect(answer)
        is_decision = answer.decision is not None
        if is_decision:  # The lesson may already wait at the next decision.
            run.reveals.show_stop(answer)
        elif answer.is_revealed and not run.is_slide:
            run.passages.show_explanation()
        # The page of a homework plays only an author's ideas, and the window must show the same.
        may_play = not self._active.stakes.follows_page() or answer.question.idea(answer.value)
        if may_play and not is_decision and self._side_trips.play_mistake(answer):
            return
        self._active.update()
        # The lesson may have performed actions after the answer, so update the window.
        self._controller.refresh()
        if not answer.is_revealed:
            self._controller.play()
        elif is_decision and not run.is_slide:
            self._play_to_verdict(answer)
            if answer.is_own and not answer.is_right and answer.departure is None:
                self._side_trips.offer(answer)

    def _repeat_first_answer(self) -> None:
        """In homework with a page, show the result of an answered question instead of asking it again."""
        run = self._run
        if run is None or (question := run.current.question) is None:
            return
        # In a case, students try again until they find the move.
        if run.current.case or not self._active.stakes.follows_page():
            return
        is_playing = run.solution.is_demonstrating or run.reveals.plays_action
        is_busy = is_playing or run.current.question_departure
        value = (
            None
            if is_busy or run.passages.opened
            else first_value(self._progress.store, run.lesson, question)
        )
        if value is not None:
            self._answer(value, None)

    def show_move(self, move: int) -> None:
        """Show the position after the move with this index in the step's case."""
        if self._run is not None:
            at = self._run.current.position_after(move)
            self._controller.go(at.branch, at.count, at.time_us)

    def watch_again(self, answer: "Answer") -> None:
        """Play from a question to the event that decides its answer. The progress does not change."""
        self._side_trips.close()
        if self._run is not None:
            self._run.passages.close()
        self._play_to_verdict(answer)
        self._controller.hold(ACTION_S)

    def _play_to_verdict(self, answer: "Answer") -> None:
        if self._run is not None and self._run.reveals.rewind(answer):
            self._active.changed.emit()
            self._controller.pause()
            self._controller.refresh()
            self._controller.play()

    def skip_to_verdict(self) -> bool:
        """If a verdict waits for its deciding event, show both at once. Return whether one has waited."""
        if (run := self._run) is None or (answer := run.reveals.approached) is None:
            return False
        self._controller.pause()
        run.reveals.show_stop(answer)
        self._active.update()
        self._controller.refresh()
        return True

    def open_passage(self, text: "PassageText") -> None:
        """Show a folded text with its picture."""
        self._side_trips.close()
        self._controller.comparing.stop()
        self._controller.pause()
        if self._run is not None:
            self._run.open_passage(text)
            self._show_passage()

    @property
    def reading_text(self) -> str:
        """The text of the button for ``read_on``, or an empty text if it would do nothing."""
        if (run := self._run) is None:
            return ""
        if run.passages.opened or self._side_trips.attempt:
            return RETURN
        if self._side_trips.decided:
            return CONTINUE
        waits = run.passages.waits or run.reveals.approached or run.solution.waits
        return CONTINUE if waits else ""

    def read_on(self) -> bool:
        """Return from an earlier passage, or show the text or solution that waits. Otherwise, return False."""
        if (run := self._run) is None or not self.reading_text:
            return False
        if run.passages.opened or self._side_trips.attempt:
            self._side_trips.close()
            run.passages.close()
            self._show_passage()
        elif self._side_trips.decided:
            self._side_trips.continue_story()
        elif run.solution.waits and not (run.passages.waits or run.reveals.approached):
            self._show(lambda run: run.solution.resume())
        elif not self.skip_to_verdict():
            self._side_trips.go_on()
        return True

    def _show_passage(self) -> None:
        self._controller.show_status("")
        self._controller.come_to_rest()
        self._active.changed.emit()
        self._controller.refresh()

    def play_action(self) -> None:
        """Play the part of a history that waits for a click."""
        self._side_trips.close()
        if (run := self._run) is None or (start := run.play_action()) is None:
            return
        self._controller.pause()
        run.reveals.replay_from(start)
        self._active.update()
        self._controller.refresh()
        if run.reveals.is_behind:
            self._controller.play()

    def play_on(self) -> None:
        """After a skipped move, play the rest of an answer, a history or a solution."""
        run = self._active.student_run
        if run is None or run.session is not self._controller.session:
            return
        if run.current.hidden_answer or run.reveals.plays_action or run.solution.is_demonstrating:
            self._controller.play()

    def skip_exercises(self) -> None:
        """Store a finished step, even if the student has not written its optional rules."""
        if self._run is not None and (rules := self._run.current.step.exercises):
            self._progress.save(self._run, rules)

    def next(self) -> None:
        """Go to the next step if the current step is finished."""
        self.skip_exercises()
        if self._run is not None and self._run.next_without_detour():
            with self._context.batch():
                self._controller.suggest_speed(None)
                self._controller.show_status("")
                self._moved(self._run)

    def go_to_open_question(self) -> None:
        """Go to the next unanswered question of a test. Those that were put off follow the last one."""
        if run := self._run:
            others = sorted(self._active.stakes.steps_at_stake() - {run.number})
            self.go(next((at for at in others if at > run.number), others[0]))

    def go(self, number: int) -> None:
        """Go to the step with this index. The steps on the way stay open.

        The exceptions are homework and a hunt, whose later steps would give the answers away. They ask first.
        """
        if (run := self._run) is None or not 0 <= number < len(run.lesson.steps):
            return
        stakes = self._active.stakes
        at_stake = self._open_steps(run) if run.lesson.candidates else stakes.steps_at_stake()
        lost = at_stake & run.steps_skipped_by_going(number)

        def skip() -> None:
            self.begin_at(number)
            self._progress.save_skipped(run, lost)
            self._active.update()

        if lost:
            self._confirm_loss("skip", lost, skip)
        else:
            self.begin_at(number)

    def begin_at(self, number: int) -> None:
        """Go to a step at no cost. A step that was skipped starts over, so its solution stays hidden."""

        def move(run: "LessonRun") -> None:
            run.go(number)
            is_open = number in self._open_steps(run) or (run.current.step.fix and not run.is_slide)
            if run.current.is_skipped and is_open:
                run.reset()

        if self._run is not None and 0 <= number < len(self._run.lesson.steps):
            self._try(move)

    def _open_steps(self, run: "LessonRun") -> set[int]:
        """Return the indexes of the steps in which the student can still score. A slide has none."""
        return set() if run.is_slide else open_steps(self._progress.store, run.lesson)

    def back(self) -> None:
        """Go to the previous step."""
        if self._run is not None:
            self.go(self._run.number - 1)

    def reset(self) -> None:
        """Restart the current step of the lesson."""
        self._try(lambda run: run.reset())

    def return_to_question(self) -> None:
        """Leave a detour for the position that the open question is about."""
        if self._run is not None:
            self._run.blocks.repeat_view_directive()
        self._try(lambda run: run.return_to_question())

    def show_me(self) -> None:
        """Restart the current step of the lesson, and play the solution of this step.

        If the step waits for a measurement, start this measurement instead. A test shows no solutions.
        """
        if self._run is not None and self._run.lesson.is_test:
            self._controller.show_status("You can't see solutions in a test.")
            return
        if (run := self._active.student_run) and run.current.step.fix:
            self._fixes.show_me()
            return
        tasks = self._run.current.open_measurements if self._run else {}
        if self._run is not None and tasks and not self._run.current.slider_task:
            self._measure(self._run, tasks[min(tasks)])
            return
        if self._run is not None and self.can_play_tasks:
            self._progress.save_shown_tasks(self._run)
            self._show(lambda run: run.show_tasks())
        elif self._run is not None and self._run.solution.waits and not self._run.passages.opened:
            self.read_on()
        elif self._run is not None:
            solve = partial(self._show, lambda run: run.show_solution(pauses=True))
            self._confirm_loss("solution", {self._run.number}, solve)

    def _confirm_loss(self, loss: Loss, steps: set[int], go_on: Callable[[], None]) -> None:
        """Call ``go_on``, after which the steps with these indexes give no points.

        If this skips steps, or costs points or later results of a challenge, ask first.
        """
        run, window, stakes = self._run, self._context.window, self._active.stakes
        costs_points = not steps.isdisjoint(stakes.steps_at_stake())
        if costs_points and stakes.has_page() and loss != "vote":
            self._controller.show_status(
                "That would reveal the answer to a homework question. Answer it first."
            )
            return
        ends = loss == "solution" and run is not None and self._progress.solution_ends_results(run)
        if costs_points or ends or loss == "skip":
            self._controller.pause()
            loss_dialog(loss, go_on, window, costs_points=costs_points, ends_results=ends).open()
        else:
            go_on()

    @property
    def can_play_tasks(self) -> bool:
        """Whether tasks are open that give no points, so that the lesson can do them for the student."""
        run = self._run
        if run is None or run.solution.is_demonstrating or run.reveals.plays_action:
            return False
        return bool(run.current.current_tasks) and self._active.stakes.follows_page()

    def _show(self, solve: "Callable[[LessonRun], None]") -> None:
        self._try(solve)
        if (run := self._run) and not run.current.is_done and run.solution.is_demonstrating:
            self._controller.play()
            self._controller.hold(ACTION_S)

    def _measure(self, run: "LessonRun", task: "MeasurementTask") -> None:
        from raftviz.teaching.lessons.model.blocks import FuturesTask, GraphTask  # noqa: PLC0415 - slow to import

        if isinstance(task, GraphTask):
            open_outcomes(self._context).measure(task.graph)
        elif isinstance(task, FuturesTask):
            position = run.current.position
            self._controller.pause()
            self._controller.go(position.branch, position.count, position.time_us)
            open_outcomes(self._context).ask(task.question)

    def _try(self, move: "Callable[[LessonRun], None]") -> None:
        if self._run is None:
            return
        with self._context.batch():
            # The next step can have its own speed, so remove the speed of the previous step.
            self._controller.suggest_speed(None)
            self._controller.show_status("")
            try:
                move(self._run)
            except ScriptError as error:
                self._controller.show_status(
                    with_full_stop(f"There's an error in this step: {error}")
                )
            self._moved(self._run)

    def _moved(self, run: "LessonRun") -> None:
        self._controller.pause()
        self._selected = None, 0, SelectedAnswer()
        self._active.view.forget(run)
        self._active.update()
        self._controller.refresh()

    def wanted_measurement(self) -> "str | FuturesQuestion | None":
        """Return the title of the graph, or the question about futures, that an open task waits for."""
        from raftviz.teaching.lessons.model.blocks import FuturesTask, GraphTask  # noqa: PLC0415 - slow to import

        for task in self._run.current.open_measurements.values() if self._run else ():
            if isinstance(task, GraphTask):
                return task.graph
            if isinstance(task, FuturesTask):
                return task.question
        return None

    def accept_measurement(self, graph: str) -> None:
        """Finish the tasks that wait for the graph of election timeouts with this title."""
        from raftviz.teaching.lessons.model.blocks import GraphTask  # noqa: PLC0415 - slow to import

        tasks = self._run.current.open_measurements if self._run else {}
        self.accept(
            [at for at, t in tasks.items() if isinstance(t, GraphTask) and t.graph == graph]
        )

    def accept_futures(self, moment: "Moment", question: "FuturesQuestion") -> None:
        """Finish the tasks that wait for these futures. If the tasks wait for others, say why."""
        from raftviz.teaching.lessons.running.futures_goals import obstacles  # noqa: PLC0415 - slow to import

        found = obstacles(self._run.current, moment, question) if self._run else {}
        if found and all(found.values()):
            self._controller.show_status(found[min(found)])
        self.accept([at for at, obstacle in found.items() if not obstacle])

    def accept(self, tasks: list[int], positions: tuple[int, ...] = ()) -> None:
        """Finish the measurements with these indexes. For sliders, ``positions`` meet their goal."""
        if self._run is not None and tasks:
            self._run.passages.close()
            self._run.observer.accept_measurements(tasks, positions)
            self._active.update()
            self._controller.refresh()
