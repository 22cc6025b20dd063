"""Stores what the current student has done in the open lesson."""

from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING
from weakref import ref

from raftviz.teaching.lessons.model.evidence import Forfeit, is_task_id, step_ids
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.parsing.editions import UNSTORED, edition_of, work_keys
from raftviz.teaching.lessons.progress.place import LessonPlace
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.teaching.lessons.control.unsaved_progress import UnsavedProgress

if TYPE_CHECKING:
    from raftviz.teaching.lessons.library.source import LessonText
    from raftviz.teaching.lessons.model.lesson import Lesson, LessonHead
    from raftviz.teaching.lessons.running.challenge import ActionCount
    from raftviz.teaching.lessons.running.runner import LessonRun

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415


class ProgressRecorder:
    """Stores finished steps, answers and the best solutions of challenges of the current student."""

    def __init__(self, store: ProgressStore, context: AppContext) -> None:
        self.store = store
        """The stored progress of all students."""
        self.unsaved = UnsavedProgress(store.file, context)
        self.awaits_student: Callable[[Lesson], bool] = lambda _: False
        """Whether the user has yet to say who opened a lesson. Until then, nothing is stored."""
        self._context = context
        self._controller = context.controller
        self._stored_result: ActionCount | None = None
        self._shown_problem = ""
        self._pauses = 0
        self._stored_code: object = None
        self._stored_place: object = None

    def answers(self, run: "LessonRun") -> dict[str, bool]:
        """Return the ids of the answered questions, and whether the first answer to each was correct."""
        ids = run.lesson.ids
        return {
            id_: right for id_, right in self.store.answers(ids).items() if id_ in ids.questions
        }

    def place(self, text: "LessonText") -> LessonPlace | None:
        """Return where the student has left a lesson, or None.

        Raises LessonNotFoundError if the file contains no text.
        """
        from raftviz.teaching.lessons.library.source import errors_of
        from raftviz.teaching.lessons.progress.carried_places import find_place

        with errors_of(text.source):
            return find_place(self.store, text)

    def save_place(self, run: "LessonRun", text: "LessonText") -> None:
        """Store where the student is, if this has changed."""
        from raftviz.teaching.lessons.progress.resuming import place_of

        if not self._stores(run) or run.is_slide:
            return
        place = place_of(run)
        # An unchanged run is not stored again after a reset of the progress, or for the next student.
        if (ref(run), place) != self._stored_place:
            self._stored_place = ref(run), place
            self.store.set_place(text.name, edition_of(text.data), place)

    def draw_number(self, lesson: "LessonHead") -> int:
        """Return the number that determines which bug the lesson hides from the student."""
        from raftviz.teaching.lessons.library.catalog import all_lessons
        from raftviz.teaching.lessons.running.hidden_variants import draw_number, explained_variants

        if not lesson.candidates:
            return 0
        # If the student has not entered a name, use the name of the student's home folder.
        student = self.store.student or Path.home().name
        files = all_lessons(self._context.preferences.lesson_folders)
        explained = explained_variants(file.lesson for file in files if file.lesson)
        found = self.store.found_bugs(LessonIds(lesson.name, lesson.former_names))
        return draw_number(student, lesson, found, explained)

    @contextmanager
    def paused(self) -> Iterator[None]:
        """Store nothing inside the ``with`` block."""
        self._pauses += 1
        try:
            yield
        finally:
            self._pauses -= 1

    def _stores(self, run: "LessonRun") -> bool:
        if self._pauses or run.lesson.name == UNSTORED:
            return False
        return run.is_slide or not self.awaits_student(run.lesson)

    def save_found_bug(self, lesson: "Lesson") -> None:
        """Store that the student has found the hidden bug of a lesson."""
        if not self._pauses:
            self.store.found_bug(lesson.name, lesson.hidden_variant)

    def save(self, run: "LessonRun", rules: Collection[str]) -> None:
        """Store the student's answers and tasks in the current step, and the step if it is finished.

        In a lesson that has only exercises, a step waits until they are among the written or skipped ``rules``.
        """
        from raftviz.teaching.lessons.progress.work_recorder import record_work

        if not self._stores(run):
            return
        record_work(self.store, run)
        waits = not run.lesson.has_work and not run.current.step.exercises.issubset(rules)
        if run.lesson.is_challenge:
            self._save_solution(run)
        elif run.current.is_done and not waits:
            self.store.step_done(run.lesson.name, run.current.step.id)
        self.store.settle(run.lesson.ids)
        self.show_problem()

    def save_skipped(self, run: "LessonRun", numbers: Collection[int]) -> None:
        """Store that the steps with these indexes earn nothing if the lesson has solved them."""
        from raftviz.teaching.lessons.progress.work_recorder import record_solved

        steps = (step for number, step in run.steps.items() if number in numbers)
        if self._stores(run) and record_solved(self.store, run, steps):
            self._controller.show_status(
                "The steps you skipped were solved for you, so they no longer count toward your score."
            )

    def save_shown_tasks(self, run: "LessonRun") -> None:
        """Store that the open tasks earn nothing in other homework, because the lesson does them now."""
        tasks = filter(is_task_id, step_ids(run.current.step))
        self.store.evidence.forfeit(work_keys(run.lesson), tasks, Forfeit.SHOW_ME)

    def save_code(self, rules: Collection[str], text: str) -> None:
        """Store the student's Python file for each rule in it that has passed all tests."""
        code = self.store.student, frozenset(rules), text
        if code != self._stored_code:
            self._stored_code = code
            for rule in rules:
                self.store.evidence.set_code(rule, text)

    def show_problem(self) -> None:
        """If the progress cannot be saved, show the error. Show the same error only once."""
        problem = self.store.problem
        if problem and problem != self._shown_problem:
            self._controller.show_status(problem)
        self._shown_problem = problem

    # Store solutions of challenges

    def solution_ends_results(self, run: "LessonRun") -> bool:
        """Return whether this is a challenge whose wins are stored now, but not after “Show me”."""
        from raftviz.teaching.lessons.progress.work_recorder import has_seen_solution

        lesson = run.lesson
        if not (lesson.is_challenge and self._stores(run)) or run.is_slide:
            return False
        stays_open = not lesson.lists_moves and self.store.progress_in(lesson.ids).best
        return not (stays_open or has_seen_solution(self.store, lesson))

    def _save_solution(self, run: "LessonRun") -> None:
        """Store the student's solution of a challenge if it is the best one so far."""
        from raftviz.files.session_writer import UnwritableError
        from raftviz.teaching.lessons.progress.work_recorder import has_seen_solution
        from raftviz.teaching.lessons.running.challenge import solution_text

        result, end = run.observer.challenge_result, run.progress.latest_success
        if end is None or result is None or result.by_lesson or result is self._stored_result:
            return
        self._stored_result = result
        self.store.step_done(run.lesson.name, run.current.step.id)
        if has_seen_solution(self.store, run.lesson):
            self._controller.show_status(
                "You used “Show me”, so this solution doesn't count toward your score."
            )
            return
        try:
            text = solution_text(run.session, run.lesson.title, run.current.start, end)
        except UnwritableError as error:
            self._controller.show_status(with_full_stop(f"Couldn't save your solution: {error}"))
            return
        self.store.challenge_done(run.lesson.name, result.acts, text)
