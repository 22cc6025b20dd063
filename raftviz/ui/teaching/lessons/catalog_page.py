"""The list of all lessons, with the student's progress in each lesson."""

from collections.abc import Sequence
from functools import partial
from itertools import groupby
from pathlib import Path
from typing import TypeVar

from PySide6.QtCore import QCoreApplication, QEvent, QSize, Qt, Signal
from PySide6.QtGui import QAction, QShowEvent
from PySide6.QtWidgets import QLayout, QPushButton, QWidget

from raftviz.system.plurals import counted
from raftviz.teaching.lessons import weekly_bug
from raftviz.teaching.lessons.catalog import all_lessons, read_file
from raftviz.teaching.lessons.final_test.numbers import (
    MINUTES,
    QUESTIONS,
    ids_of_test,
    title_of_test,
)
from raftviz.teaching.lessons.model import Lesson
from raftviz.teaching.lessons.parsing.outline import lesson_numbers
from raftviz.teaching.lessons.progress.student_progress import LessonProgress
from raftviz.teaching.lessons.source import weekly_bug_source
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import word_scale
from raftviz.ui.base.widgets.buttons import WrappingButton, link_button, push_button
from raftviz.ui.base.widgets.dialog import Dialog
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import StretchingPageArea, column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import literal, with_full_stop
from raftviz.ui.teaching.lessons.controller import LessonController
from raftviz.ui.teaching.lessons.final_tests import open_final_test
from raftviz.ui.teaching.lessons.students import Students, visible_name

ABOUT = (
    "Each lesson takes a few minutes. You predict what the servers will do, and then watch them."
)

Row = TypeVar("Row")

_COLUMN_PX, _MOST_COLUMNS = 400, 3
_LONGEST = 26
"""The maximum length of the text on the button with the student's name, in characters."""


class LessonCatalog(QWidget):
    """Shows a button for each lesson, and an error message for each lesson that cannot be read."""

    chosen = Signal()
    """Emitted when the user clicks a lesson or a test, before it opens."""

    def __init__(self, context: AppContext, columns: int = 1) -> None:
        super().__init__()
        self._context, self._columns = context, columns
        self._lessons = context.get(LessonController)
        self.buttons: dict[str, QPushButton] = {}
        self.replays: dict[str, QPushButton] = {}
        choose = context.actions["students"]
        self.student = push_button("", choose.trigger, tip=choose.statusTip())
        self.own = push_button(
            "My lessons…", self._show_own, tip="Write and edit your own lessons."
        )
        self.overview = push_button(
            "All on one page…", self._show_overview, tip="Show all lessons in a large window."
        )
        self.overview.setProperty("primary", "true")
        for button in (self.overview, self.student, self.own):
            button.setProperty("small", "true")
        self.tools = FlowRow(self.overview, self.student, self.own)
        self.problem = text_label(tone="broken")
        self.area = StretchingPageArea()
        column_layout(self, self.tools, self.problem, (self.area, 1), margins=0)

    def _show_overview(self) -> None:
        self._context.open_dialog(LessonOverview(self._context))

    def _show_own(self) -> None:
        from raftviz.ui.teaching.lessons.writing.own_lessons import MyLessonsDialog  # noqa: PLC0415 - rarely needed

        self._context.open_dialog(MyLessonsDialog(self._context))

    def refresh(self) -> None:
        """Read the lessons and the student's progress again."""
        store, folder = self._lessons.progress.store, self._context.preferences.lesson_folder
        metrics, words = self.fontMetrics(), f"Student: {visible_name(store.student)}"
        room = metrics.averageCharWidth() * _LONGEST
        self.student.setText(literal(metrics.elidedText(words, Qt.TextElideMode.ElideRight, room)))
        parts: list[list[QWidget | QLayout]] = []

        def add_part(title: str, *rows: QWidget | QLayout) -> None:
            heading = text_label(title, tone="accent")
            heading.setContentsMargins(6, 8, 0, 2)
            parts.append([heading, *rows])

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
        page = QWidget()
        columns = (
            column_layout(None, *rows, None, spacing=0) for rows in in_columns(parts, self._columns)
        )
        row_layout(page, *((column, 1) for column in columns), margins=0, spacing=18)
        self.area.show_page(page)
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
        topics = f"\nTopics: {', '.join(lesson.goals)}" if lesson.goals else ""
        button.setToolTip(f"{lesson.title}{topics}")
        button.clicked.connect(self.chosen)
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
            again = link_button("Replay", replay, tip="Play your best solution.")
            again.clicked.connect(self.chosen)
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
        self.test.clicked.connect(self.chosen)
        self.test.clicked.connect(lambda: open_final_test(self._context))
        self.other_test = link_button(
            "Other test…",
            self._context.actions["final-test"].trigger,
            tip="Start a test with new questions, or with the same questions as your class.",
        )
        self.other_test.clicked.connect(self.chosen)
        return column_layout(
            None, self.test, (self.other_test, 0, Qt.AlignmentFlag.AlignLeft), spacing=0
        )


def _progress_text(done: int, steps: int, minutes: int) -> str:
    return "✓" if done >= steps else f"{done} of {steps}" if done else f"{minutes} min"


def _folder_fault(folder: str) -> str:
    """Return an error message if the folder with the user's own lessons cannot be used, or an empty text."""
    try:
        is_there = not folder or Path(folder).is_dir()
    except (OSError, ValueError):
        is_there = False
    return "" if is_there else f"the folder {folder} was not found; choose another folder"


def in_columns(parts: Sequence[list[Row]], most: int) -> list[list[Row]]:
    """Divide parts into at most ``most`` columns, which are as short as possible. No part is split."""
    longest = max(map(len, parts))
    while True:
        columns: list[list[Row]] = [[]]
        for part in parts:
            if len(columns[-1]) + len(part) > longest:
                columns.append([])
            columns[-1] += part
        if len(columns) <= most:
            return columns
        longest += 1


class LessonOverview(Dialog):
    """Shows all lessons on one page, in columns."""

    def __init__(self, context: AppContext) -> None:
        room = context.window.width() / word_scale()
        columns = max(1, min(round(room / _COLUMN_PX), _MOST_COLUMNS))
        super().__init__("All lessons", context.window, width=columns * _COLUMN_PX)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.catalog = LessonCatalog(context, columns)
        self.catalog.tools.hide()
        self.catalog.chosen.connect(self.accept)
        self.catalog.refresh()
        about = text_label(ABOUT, tone="muted")
        foot = row_layout(None, 6, (about, 1), push_button("Close", self.reject))
        column_layout(self, (self.catalog, 1), foot, margins=(14, 6, 14, 12))

    def preferred_size(self) -> QSize:
        """Return the size at which the lessons do not need to scroll."""
        page = self.catalog.area.widget()
        assert page is not None
        return super().preferred_size() + QSize(0, page.sizeHint().height())

    @guarded
    def showEvent(self, event: QShowEvent) -> None:
        """Find the size twice, because the height of a title depends on the width of its column."""
        super().showEvent(event)
        QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest.value)
        super().showEvent(event)


class _LessonButton(WrappingButton):
    """A row with the title of a lesson, and the student's progress at its right end."""

    def __init__(self, title: str, state: str) -> None:
        super().__init__(title)
        self.setProperty("row", "true")
        self.setAutoDefault(False)
        self.setAccessibleName(f"{title}, {state}")
        self.state = text_label(state, tone="muted", wraps=False)
        row_layout(self, None, self.state, margins=(0, 0, 6, 0))

    def _lines(self, room: int) -> list[str]:
        return super()._lines(room + 6 - self.state.sizeHint().width())
