"""The list of all lessons, with the student's progress in each lesson."""

from functools import partial
from itertools import groupby
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtGui import QAction, QResizeEvent
from PySide6.QtWidgets import QLayout, QPushButton, QSizePolicy, QWidget

from raftviz.lessons import weekly_bug
from raftviz.lessons.catalog import all_lessons, read_file
from raftviz.lessons.final_test.numbers import MINUTES, QUESTIONS, ids_of_test, title_of_test
from raftviz.lessons.model import Lesson
from raftviz.lessons.outline import lesson_numbers
from raftviz.lessons.source import weekly_bug_source
from raftviz.lessons.student_progress import LessonProgress
from raftviz.raft.plurals import counted
from raftviz.ui.common.qt_guard import guarded
from raftviz.ui.lessons.controller import LessonController
from raftviz.ui.lessons.final_tests import open_final_test
from raftviz.ui.lessons.students import Students, visible_name
from raftviz.ui.session.app_context import AppContext
from raftviz.ui.widgets.buttons import BUTTON_PADDING_PX, push_button
from raftviz.ui.widgets.labels import text_label
from raftviz.ui.widgets.layouts import StretchingPageArea, add_items, column_layout, row_layout
from raftviz.ui.widgets.plain_text import literal, with_full_stop

_APART = 5 * " "
_LONGEST = 26
"""The maximum length of the text on the button with the student's name, in characters."""


class LessonCatalog(QWidget):
    """Shows a button for each lesson, and an error message for each lesson that cannot be read."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._lessons = context.get(LessonController)
        self.buttons: dict[str, QPushButton] = {}
        self.replays: dict[str, QPushButton] = {}
        choose = context.actions["students"]
        self.student = push_button("", choose.trigger, tip=choose.statusTip())
        self.own = push_button(
            "My lessons…", self._show_own, tip="Write and edit your own lessons."
        )
        self.problem = text_label(tone="broken")
        self._area = StretchingPageArea()
        column_layout(
            self,
            text_label("Lessons", scale=1.7, bold=True, wraps=False),
            text_label(
                "Each lesson takes a few minutes. You predict what the servers will do, and then watch them.",
                tone="muted",
            ),
            row_layout(None, self.own, self.student, None, margins=0),
            self.problem,
            (self._area, 1),
            margins=0,
        )

    def _show_own(self) -> None:
        from raftviz.ui.lessons.own_lessons import MyLessonsDialog  # noqa: PLC0415 - rarely needed

        self._context.open_dialog(MyLessonsDialog(self._context))

    def refresh(self) -> None:
        """Read the lessons and the student's progress again."""
        store, folder = self._lessons.progress.store, self._context.preferences.lesson_folder
        metrics, words = self.fontMetrics(), f"Student: {visible_name(store.student)}"
        room = metrics.averageCharWidth() * _LONGEST
        self.student.setText(literal(metrics.elidedText(words, Qt.TextElideMode.ElideRight, room)))
        page = QWidget()
        column = column_layout(page, margins=(0, 6, 12, 6), spacing=6)

        def add_part(title: str, *rows: QWidget | QLayout) -> None:
            column.addSpacing(6)
            add_items(column, text_label(title, tone="accent"), *rows)

        self.buttons, self.replays = {}, {}
        found = all_lessons(self._context.preferences.lesson_folders)
        numbers = lesson_numbers()
        lessons = [one.lesson for one in found if one.lesson is not None]
        for part, group in groupby(lessons, lambda lesson: lesson.part):
            add_part(part, *(self._row(lesson, numbers.get(lesson.name, 0)) for lesson in group))
        weekly = read_file(weekly_bug_source(weekly_bug.today()))
        add_part(weekly.part, self._row(weekly, 0))
        add_part("Final test", self._test_row())
        faults = [*filter(None, (_folder_fault(folder), *(one.fault for one in found)))]
        if faults:
            labels = (text_label(with_full_stop(fault), tone="broken") for fault in faults)
            add_part("Lessons with errors", *labels)
        column.addStretch(1)
        self._area.show_page(page)
        self.problem.setText(store.problem)
        self.problem.setVisible(bool(store.problem))

    def _row(self, lesson: Lesson, number: int) -> QLayout:
        """Create the row of a lesson in the list. ``number`` is 0 for challenges and the user's own lessons.

        If the student has solved the challenge of this lesson, the row also has a button that plays
        the student's solution.
        """
        progress = self._lessons.progress.store.standing(lesson.ids)
        state = _progress_text(len(progress.steps), len(lesson.steps), lesson.minutes)
        if progress.best:
            state = f"✓ best: {counted(progress.best, 'action')}"
        button = _LessonButton(f"{number}. {lesson.title}" if number else lesson.title, state)
        # The button may be too narrow for the title, so the tooltip also contains the title.
        topics = f"\nTopics: {', '.join(lesson.goals)}" if lesson.goals else ""
        button.setToolTip(f"{lesson.title}{topics}")
        button.clicked.connect(lambda: self._lessons.ask_to_open(lesson.name))
        self.buttons[lesson.name] = button
        if progress != LessonProgress():
            forget = QAction("Reset progress in this lesson…", button)
            students = self._context.get(Students)
            forget.triggered.connect(lambda _=False: students.ask_to_forget(lesson))
            button.addAction(forget)
            button.setContextMenuPolicy(Qt.ContextMenuPolicy.ActionsContextMenu)
        row = row_layout(None, (button, 1), spacing=6)
        if progress.best:
            replay = partial(self._lessons.progress.replay, lesson)
            again = push_button("Replay", replay, tip="Play your best solution.")
            again.setAccessibleName(f"Replay your best solution: {lesson.title}")
            self.replays[lesson.name] = again
            row.addWidget(again)
        return row

    def _test_row(self) -> QLayout:
        """Create the row of the final test, with a second button that starts another test."""
        number = self._context.preferences.final_test
        done = len(self._lessons.progress.store.standing(ids_of_test(number)).steps)
        title = title_of_test(number) if number else "Questions on all lessons"
        self.test = _LessonButton(title, _progress_text(done, QUESTIONS, MINUTES))
        self.test.setToolTip(
            "Answer ten questions. Each question is about a cluster that is new to you."
        )
        self.test.clicked.connect(lambda: open_final_test(self._context))
        self.other_test = push_button(
            "Other test…",
            self._context.actions["final-test"].trigger,
            tip="Start a test with new questions, or with the same questions as your class.",
        )
        return row_layout(None, (self.test, 1), self.other_test, spacing=6)


def _progress_text(done: int, steps: int, minutes: int) -> str:
    return "✓" if done >= steps else f"{done} of {steps}" if done else f"{minutes} min"


def _folder_fault(folder: str) -> str:
    """Return an error message if the folder with the user's own lessons cannot be used, or an empty text."""
    try:
        is_there = not folder or Path(folder).is_dir()
    except (OSError, ValueError):
        is_there = False
    return "" if is_there else f"the folder {folder} was not found; choose another folder"


class _LessonButton(QPushButton):
    """A button with the title of a lesson and the student's progress. Long titles are shortened."""

    def __init__(self, title: str, state: str) -> None:
        super().__init__(literal(f"{title}{_APART}{state}"))
        self._title, self._state = title, f"{_APART}{state}"
        self.setProperty("choice", "true")
        self.setAccessibleName(f"{title}, {state}")
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """If the title of the lesson is longer than the button, shorten it."""
        super().resizeEvent(event)
        metrics = self.fontMetrics()
        room = event.size().width() - BUTTON_PADDING_PX - metrics.horizontalAdvance(self._state)
        title = metrics.elidedText(self._title, Qt.TextElideMode.ElideRight, max(40, room))
        self.setText(literal(title + self._state))
