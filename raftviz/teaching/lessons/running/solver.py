"""Do the tasks of a step and answer its questions, as its solution describes."""

from collections.abc import Iterator, Mapping

from raftviz.core.scenario.syntax_tree import NumberedStatement, RunUntilTime
from raftviz.core.session.session import Session
from raftviz.teaching.lessons.model.blocks import Solution
from raftviz.teaching.lessons.model.lesson import LessonStep
from raftviz.teaching.lessons.running.block_runner import BlockRunner
from raftviz.teaching.lessons.running.question_runner import QuestionRunner
from raftviz.teaching.lessons.running.run_progress import RunProgress
from raftviz.teaching.lessons.running.step_observer import StepObserver
from raftviz.teaching.lessons.running.step_progress import Answer


class StepSolver:
    """Acts like a student who makes no mistakes."""

    def __init__(
        self,
        session: Session,
        progress: RunProgress,
        blocks: BlockRunner,
        questions: QuestionRunner,
        observer: StepObserver,
    ) -> None:
        self._session, self._progress, self._blocks = session, progress, blocks
        self._questions, self._observer = questions, observer

    def solving(
        self, step: LessonStep, delay_us: int, given: Mapping[int, Answer]
    ) -> Iterator[None]:
        """Perform the solution of a step, and answer its questions correctly. Yield after each change.

        After each statement and each answer, continue the simulation for ``delay_us``.
        ``given`` has answers to repeat instead of the correct ones, by the indexes of their blocks.
        """
        yield from self._answering(delay_us, given)
        for solution in step.all(Solution):
            for placed in solution.statements:
                self._blocks.perform((placed,), solving=True)
                self._wait(delay_us)
                yield
                self._observer.observe()
                yield
                yield from self._answering(delay_us, given)

    def _answering(self, delay_us: int, given: Mapping[int, Answer]) -> Iterator[None]:
        """Answer the current questions correctly, and continue the simulation until the answers are visible.

        Measurements count as finished, because they do not change the cluster.
        """
        while True:
            step = self._progress.current  # A slide replaces the progress between two changes.
            question = step.question
            if step.open_fix:
                self._blocks.finish_fix()
                yield
                continue
            if not (question or step.open_measurements or step.action_to_play):
                return
            if self._blocks.play():
                self._observer.skip_events()
                yield
                continue
            if question is None:
                self._observer.accept_measurements(step.open_measurements)
                yield
                continue
            if own := given.get(step.block_index):
                self._questions.answer(own.value)
            else:
                correct = self._questions.correct_answer(question).value
                self._questions.answer(-1.0 if correct is None else correct, by_lesson=True)
            yield
            waiting = self._progress.current.hidden_answer
            if waiting is not None:
                self._blocks.perform(
                    (NumberedStatement(RunUntilTime(waiting.correct.time_us), question.line),)
                )
                self._wait(delay_us)
                yield
                self._observer.observe()
                yield

    def _wait(self, duration_us: int) -> None:
        if duration_us and not self._session.is_on_whiteboard:
            self._session.advance_to(self._session.time_us + duration_us)
