"""Stores the open assignment, and opens its items, its list and the dialogs for handing in and grading."""

from collections.abc import Callable, Generator, Sequence
from contextlib import suppress
from functools import cached_property, partial
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, QTimer
from PySide6.QtWidgets import QFileDialog

from raftviz.core.reference.panel_titles import PanelId
from raftviz.files.document_kind import is_assignment_page
from raftviz.files.scenario_files import path_exists
from raftviz.system.input_errors import ScriptError
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.progress.student_progress import is_unnamed
from raftviz.ui.base.files.controller import DocumentController, nothing
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.plain_text import as_sentence, with_full_stop
from raftviz.ui.teaching.homework.bar import HomeworkBar
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.control.homework_step import OpenedItem, open_steps
from raftviz.ui.teaching.lessons.control.stakes import Stakes
from raftviz.ui.teaching.lessons.menus.students import Students
from raftviz.ui.teaching.slides.plans import ClassPlans

if TYPE_CHECKING:
    from raftviz.teaching.homework.assignment import Assignment, AssignmentItem
    from raftviz.teaching.lessons.model.lesson import Lesson
    from raftviz.ui.teaching.homework.grading_controller import GradingController
    from raftviz.ui.teaching.homework.model import ItemState

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415


class HomeworkController(QObject):
    """The setting ``homework`` names the open assignment. Each command reads this file again."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context.window)
        self._context, self._preferences = context, context.preferences
        self._lessons, self._filing = context.get(LessonController), context.get(DocumentController)
        self.assignment: Assignment | None = None
        self.bar: HomeworkBar | None = None
        self._student = self._lessons.progress.store.student
        self._students = context.get(Students)
        self._seen_lesson: Lesson | None = None
        self._is_lesson_unclaimed = False
        self._lessons.progress.awaits_student = self._awaits_student
        self._path_at_start = self._preferences.homework
        self._lessons.changed.connect(self._follow_student)
        self._lessons.changed.connect(self._ask_before_lesson)
        self._lessons.lab.files.with_student = self._ask_before_code
        self._lessons.lab.attacks.is_in_old_assignment = self._grades_without_attacks
        self._lessons.active.stakes = Stakes(
            homework_steps=lambda: self._counted_steps(self._own_lesson),
            steps_at_stake=lambda: self._steps_at_stake(self._own_lesson),
            is_open_homework=lambda lesson: bool(self._steps_at_stake(lesson)),
            has_page=lambda: self._is_page,
            follows_page=lambda: self._lessons.is_homework and self._is_page,
        )
        if self._preferences.homework and path_exists(self._preferences.homework):
            self._show_bar(_title_of(Path(self._preferences.homework)))
        elif self._preferences.homework:
            self._preferences.homework = ""

    # Open and close an assignment

    def open_plan(self, name: str) -> None:
        """Open a class plan as homework if it has points. Otherwise, show its slides."""
        from raftviz.teaching.slides.class_plan import read_plan, read_plan_bytes

        try:
            has_points = read_plan(read_plan_bytes(Path(name))).has_points
        except (OSError, ScriptError):
            has_points = is_assignment_page(name)  # Both ways of opening report the error.
        (self.open if has_points else self._context.get(ClassPlans).open)(name)

    def open(self, name: str) -> None:
        """Ask who works on an assignment. Only then open it and show its list."""
        path = Path(name).absolute()
        if (assignment := self._read(path)) is None:
            return

        def take() -> None:
            self._take(path, assignment)
            self._preferences.add_recent(str(path))

        self._students.is_chosen = False
        self._show_who_dialog(assignment, self._list_items, accepted=take)

    def _read(self, path: Path) -> "Assignment | None":
        """Return the assignment in a file. If it has an error, say so and return None."""
        from raftviz.teaching.homework.assignment import read_assignment
        from raftviz.teaching.slides.class_plan import read_plan_bytes

        try:
            data = read_plan_bytes(path)
            if self.assignment is None or data != self.assignment.data:
                return read_assignment(data)
        except (OSError, ScriptError) as error:
            edit = (
                "edit",
                "Show slides",
                partial(self._context.get(ClassPlans).open, str(path)),
            )
            self._filing.ask(
                f"Couldn't open “{path.name}” as homework.",
                as_sentence(str(getattr(error, "strerror", None) or error)),
                *(
                    [edit]
                    if isinstance(error, ScriptError) and not is_assignment_page(path)
                    else []
                ),
                ("close", "Close", nothing),
            )
            return None
        return self.assignment

    def _take(self, path: Path, assignment: "Assignment") -> None:
        """Make this the open assignment."""
        was_at_stake = self._lessons.hides_solutions
        if self._preferences.homework not in ("", str(path)):
            self._lessons.active.forget_suspended()
        self.assignment, self._preferences.homework = assignment, str(path)
        if self._students.is_chosen:
            self._assign(assignment)
        if was_at_stake and not self._lessons.hides_solutions:
            self._lessons.close()  # It belongs to the previous assignment. See ``close``.
        self._show_bar(assignment.title)
        self._lessons.changed.emit()

    def _assign(self, assignment: "Assignment") -> None:
        """From now on, the current student's first tries count for this assignment."""
        from raftviz.teaching.homework.opening import open_assignment

        store = self._lessons.progress.store
        was_open, self._path_at_start = self._preferences.homework == self._path_at_start, ""
        if reopened := open_assignment(store, assignment, was_open=was_open):
            self._lessons.active.discard(reopened)  # The run would store its failed tries again.

    def _follow_student(self) -> None:
        """If another student was chosen, give the open assignment to this student."""
        student = self._lessons.progress.store.student
        if self._students.is_chosen and student != self._student:
            self._student = student
            if assignment := self._open_assignment():
                self._assign(assignment)

    def _open_assignment(self) -> "Assignment | None":
        """Return the open assignment. After a restart, read its file."""
        if self.assignment is None and self._preferences.homework:
            from raftviz.teaching.homework.assignment import read_assignment
            from raftviz.teaching.slides.class_plan import read_plan_bytes

            try:
                self.assignment = read_assignment(read_plan_bytes(Path(self._preferences.homework)))
            except (OSError, ScriptError):
                return None  # The list of the homework reports the error.
        return self.assignment

    def _show_bar(self, title: str) -> None:
        self.bar = self.bar or HomeworkBar(self._context, self.close, self.change_student)
        self._lessons.homework_title = title
        self.bar.title.show_text(title)
        self.bar.show()

    def close(self) -> None:
        """Stop offering the assignment. The student's work stays stored."""
        if self._lessons.hides_solutions:
            self._lessons.close()  # Otherwise, the lesson would no longer ask before it costs points.
        self._lessons.active.forget_suspended()
        self.assignment, self._preferences.homework = None, ""
        self._lessons.opened_item = None
        self._lessons.changed.emit()
        if self.bar is not None:
            self.bar.hide()

    # Ask who is at the computer

    def change_student(self) -> None:
        """Ask who is working on the open assignment, and show their list."""
        self._students.is_chosen = False
        self.show_list()

    def _ask_who(self, then: Callable[[], object]) -> None:
        """Ask who the user is. If they don't say, close the lesson, so that nobody else gets their answers."""

        def give_up() -> None:
            if self._own_lesson is not None:
                self._lessons.close()

        self._show_who_dialog(self._open_assignment(), then, rejected=give_up)

    def _show_who_dialog(
        self,
        assignment: "Assignment | None",
        then: Callable[[], object],
        *,
        accepted: Callable[[], object] = nothing,
        rejected: Callable[[], object] = nothing,
    ) -> None:
        """``accepted`` is called before the student is chosen, and ``then`` once they have the assignment."""
        from raftviz.ui.teaching.homework.identity_dialog import WhoDialog

        def go_on() -> None:
            self._is_lesson_unclaimed = False
            # ``_follow_student`` can't tell two students without a name apart.
            if assignment:
                self._assign(assignment)
            then()

        def ask() -> None:
            dialog = WhoDialog(self._context, assignment, go_on)
            dialog.accepted.connect(accepted)
            dialog.rejected.connect(rejected)
            self._context.open_dialog(dialog)

        if self._context.window.isVisible():
            ask()
        else:  # At startup, the window would cover the dialog.
            QTimer.singleShot(0, self, ask)

    def _ask_before_lesson(self) -> None:
        """Ask who has opened a lesson, if it's homework or several students use this computer."""
        lessons, lesson, path = self._lessons, self._own_lesson, self._lessons.path
        if lesson is self._seen_lesson:
            return
        self._is_lesson_unclaimed = lesson is not None and self._awaits_student(lesson)
        self._seen_lesson = lesson

        def reopen() -> None:
            if lessons.run is None and path is not None:  # It had the last student's work.
                lessons.resume(str(path))

        if self._is_lesson_unclaimed:
            self._ask_who(reopen)

    def _awaits_student(self, lesson: "Lesson") -> bool:
        if self._students.is_chosen:
            return False
        if lesson is self._seen_lesson:
            return self._is_lesson_unclaimed
        return self._is_shared or bool(self._counted_steps(lesson))

    def _grades_without_attacks(self, rule: str) -> bool:
        assignment = self._open_assignment()
        return assignment is not None and assignment.grades_without_attacks(rule)

    def _ask_before_code(self, then: Callable[[], object]) -> None:
        """Ask who is opening a file in *Write Raft*, because it would show or join the last student's code."""
        if self._students.is_chosen or not (self._is_shared or self._preferences.homework):
            then()
        else:
            self._lessons.lab.close_file()
            self._ask_who(then)

    @property
    def _is_shared(self) -> bool:
        students = self._lessons.progress.store.students()
        return len([name for name in students if not is_unnamed(name)]) > 1

    # Show the list, and open its items

    def show_list(self) -> None:
        """Show the items of the open assignment. If none is open, ask for its file."""
        if not self._preferences.homework:
            kinds = "Assignments (*.html *.htm *.md);;All files (*)"
            dialog = QFileDialog(
                self._context.window, "Open assignment", self._filing.folder, kinds
            )
            dialog.setFileMode(QFileDialog.FileMode.ExistingFile)
            dialog.fileSelected.connect(self.open)
            self._context.open_dialog(dialog)
        else:
            self._with_student(self._list_items)

    def _with_student(self, then: Callable[[], object]) -> None:
        """Read the assignment again, and call ``then`` once the user has said who they are."""
        path = Path(self._preferences.homework)
        if (assignment := self._read(path)) is None:
            return
        self._take(path, assignment)
        if self._students.is_chosen:
            then()
        else:
            self._ask_who(then)

    def _list_items(self) -> None:
        from raftviz.ui.teaching.homework.item_list import ItemList

        create = partial(ItemList, self._context, self.open_item, self.hand_in, self.change_student)
        self._compute(lambda *parts: self._context.open_dialog(create(*parts)))

    def _compute(self, then: "Callable[[Assignment, list[ItemState]], object]") -> None:
        """Replay the student's work in the same way as the teacher's raftviz. Then call ``then``."""
        from raftviz.teaching.lessons.library.source import LessonNotFoundError
        from raftviz.ui.teaching.homework.model import item_state

        assignment, states = self.assignment, []
        assert assignment is not None

        def steps() -> Generator[None, None, None]:
            for item in assignment.items:
                states.append(item_state(self._lessons.progress.store, item))
                yield

        self._context.controller.pause()
        self._context.run_task(
            "Adding up your points…",
            steps(),
            done=lambda: then(assignment, states),
            failed=self._show_error,
            failures=(LessonNotFoundError,),
            progress=lambda: len(states) / len(assignment.items),
        )

    def open_item(self, item: "AssignmentItem") -> None:
        """Open an item where the student has stopped. Before a test, ask for the student's name and id."""
        from raftviz.teaching.homework.assignment import ItemKind
        from raftviz.ui.teaching.homework.identity_dialog import ask_before_test

        student_id = self._lessons.progress.store.student_id()
        start = partial(self._filing.keep_before, partial(self._start_lesson, item))
        if item.kind is ItemKind.EXERCISE:
            self._lessons.lab.open_exercise(item.rule)
        elif item.kind is not ItemKind.TEST:
            start()
        elif student_id:
            preparing = item.preparing(student_id)
            self._context.run_task(f"Preparing the {item.question_noun}s…", preparing, done=start)
        else:
            ask_before_test(self._context, item, partial(self.open_item, item))

    def _start_lesson(self, item: "AssignmentItem") -> None:
        from raftviz.teaching.homework.assignment import ItemKind
        from raftviz.teaching.lessons.library.source import LessonNotFoundError
        from raftviz.ui.teaching.homework.model import next_step, text_of

        lessons, store = self._lessons, self._lessons.progress.store
        assert self.assignment is not None
        number = self.assignment.items.index(item) + 1
        caption = f"Homework item {number} · {counted(item.points, 'point')}"
        try:
            text = text_of(store, item)
            steps = item.steps_of(lesson := text.parse())
            is_question = item.kind is ItemKind.QUESTION
            has_recap = not (is_question or item.step or item.is_page)
            is_page_test = item.is_page and item.kind is ItemKind.TEST
            can_put_off = is_page_test and bool(self._steps_at_stake(lesson))
            lessons.opened_item = OpenedItem(
                text, item.title, caption, steps, is_question, has_recap, can_put_off
            )
            first = next_step(store, lesson, steps)
            # A place after this step would skip work that can still give points.
            if not lessons.active.resume(text, lesson.ids.steps[steps[0] : first + 1]):
                lessons.active.start(text, first)
        except LessonNotFoundError as error:
            self._show_error(error)
        else:
            from raftviz.ui.teaching.lessons.column.panel import LessonPanel

            self._context.open_panel(PanelId.LESSON, LessonPanel).focus_step()

    # Tell which steps give points

    @property
    def _own_lesson(self) -> "Lesson | None":
        """The open lesson, unless a slide shows it."""
        run = self._lessons.active.student_run
        return None if run is None or self._lessons.active.text is None else run.lesson

    def _counted_steps(self, lesson: "Lesson | None") -> set[int]:
        """Return the indexes of the steps of a lesson that give points."""
        if lesson is None or (assignment := self._open_assignment()) is None:
            return set()
        from raftviz.ui.teaching.homework.model import counted_steps

        return counted_steps(assignment, lesson, self._lessons.progress.store.student_id())

    @property
    def _is_page(self) -> bool:
        return self.assignment is not None and self.assignment.is_page

    def _steps_at_stake(self, lesson: "Lesson | None") -> set[int]:
        counted_steps = self._counted_steps(lesson)
        if lesson is None or not counted_steps:
            return set()
        store = self._lessons.progress.store
        return counted_steps & open_steps(store, lesson, with_tasks=not self._is_page)

    def unsolved_lessons(self) -> "list[Lesson]":
        """Return the lessons that can still give points. This generates no test."""
        if (assignment := self._open_assignment()) is None:
            return []
        from raftviz.teaching.homework.assignment import ItemKind
        from raftviz.teaching.lessons.library.source import LessonNotFoundError

        lessons, student_id = [], self._lessons.progress.store.student_id()
        for item in assignment.items:
            if item.kind not in (ItemKind.TEST, ItemKind.EXERCISE):
                with suppress(LessonNotFoundError):  # The list of the homework reports the error.
                    if self._steps_at_stake(lesson := item.lesson_for(student_id)):
                        lessons.append(lesson)
        return lessons

    def _show_error(self, error: Exception) -> None:
        self._context.controller.show_status(
            with_full_stop(f"There's an error in the assignment: {error}")
        )

    # Hand in and grade

    def hand_in(self) -> None:
        """Ask for the student's name and id, and then for the name of the file to write."""
        from raftviz.ui.teaching.homework.identity_dialog import ask_to_hand_in

        ask = partial(ask_to_hand_in, self._context, self.show_list)
        self._with_student(partial(self._compute, ask))

    def grade(self, files: Sequence[str] = ()) -> None:
        """Ask which assignment and which files to grade. ``files`` is a suggestion."""
        self._context.controller.pause()
        self.grading.open(files)

    @cached_property
    def grading(self) -> "GradingController":
        """The teacher's side of homework, which is created when it is first needed."""
        from raftviz.ui.teaching.homework.grading_controller import GradingController

        return GradingController(self._context)


def _title_of(path: Path) -> str:
    """Return the title of an assignment. If its file has an error, return the name of the file."""
    from raftviz.teaching.slides.class_plan import read_plan, read_plan_bytes

    try:
        return read_plan(read_plan_bytes(path)).title or path.name
    except (OSError, ScriptError):
        return path.name
