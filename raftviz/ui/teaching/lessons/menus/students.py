"""Lets the user choose, add and remove students, and reset or export their progress."""

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtWidgets import QLineEdit, QListWidget, QPushButton

from raftviz.system.atomic_write import write_atomically
from raftviz.teaching.lessons.progress.student_progress import ProgressStore, StudentNameError
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.dialog import ConfirmDialog, Dialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.safe_html import PageBrowser
from raftviz.ui.teaching.lessons.control.controller import LessonController

if TYPE_CHECKING:
    from raftviz.teaching.lessons.model.lesson import Lesson

# Modules for reports and tables are imported inside functions, because they are rarely needed.
# ruff: noqa: PLC0415


def visible_name(student: str, student_id: str = "") -> str:
    """Return the name and the id of a student, or another text if the student has not entered a name."""
    name = student or "No name"
    return f"{name} ({student_id})" if student_id else name


class Students:
    """Opens dialogs in which the user manages students and their progress."""

    def __init__(self, context: AppContext, lessons: LessonController) -> None:
        self._context = context
        self._lessons = lessons
        self.is_chosen = False
        """Whether the user has said who they are. Until then, the current student is whoever was here last."""

    @property
    def progress(self) -> ProgressStore:
        """The stored progress of all students."""
        return self._lessons.progress.store

    def show(self, *, add: bool = False) -> None:
        """Open the list of students. If ``add`` is true, move the focus to the field for a new name."""
        dialog = StudentsDialog(self, self._context)
        self._lessons.progress.show_problem()
        self._context.open_dialog(dialog)
        if add:
            dialog.name.setFocus()

    def choose(self, name: str, *, is_chosen: bool = True) -> None:
        """Make a student the current student. Without ``is_chosen``, the user is asked before they work."""
        if name != self.progress.student:
            self._lessons.leave_to_next_student()
        self.progress.student = self._context.preferences.student = name
        self.is_chosen = is_chosen
        self._lessons.changed.emit()
        self._context.controller.show_status(f"Current student: {visible_name(name)}.")

    def ask_to_remove(self, name: str) -> None:
        """Ask whether to remove a student and all progress of this student."""

        def remove() -> str:
            if self.progress.student == name:  # Leaving stores their work once more.
                self._lessons.leave_to_next_student()
            unchanged = ", ".join(map(str, self.progress.remove_student(name)))
            if self.progress.student == name:
                self.choose("", is_chosen=False)
            rest = f" Their work may still be in {unchanged}, which raftviz can't change."
            return f"Removed the student “{visible_name(name)}”.{rest if unchanged else ''}"

        self._ask(
            f"Remove the student “{visible_name(name)}”?",
            "This deletes all of the student's progress, and their drafts and earlier versions in Write Raft. "
            "Their Python files stay on the disk. You can't undo this.",
            "Remove",
            remove,
        )

    def ask_to_forget(self, lesson: "Lesson | None" = None) -> None:
        """Ask whether to reset the current student's progress in one lesson or in all lessons."""
        what = f"in “{lesson.title}”" if lesson else "in all lessons and practice"

        def forget() -> str:
            self.progress.forget(lesson.ids if lesson else None)
            return f"Progress {what} has been reset."

        self._ask(
            f"Reset progress {what}?",
            "This deletes the saved answers, challenge solutions and finished steps for "
            f"“{visible_name(self.progress.student)}”, but not their code in Write Raft. You can't undo this.",
            "Reset",
            forget,
        )

    def _ask(self, question: str, details: str, word: str, do: Callable[[], str]) -> None:
        """Ask before a deletion. ``do`` carries it out and returns the message for the status bar."""

        def confirm() -> None:
            result = do()
            self._lessons.active.forget_suspended()
            self._context.controller.show_status(result)
            self._lessons.progress.show_problem()
            self._lessons.changed.emit()

        answers = ("confirm", word, confirm), ("cancel", "Cancel", lambda: None)
        asking = ConfirmDialog(question, details, answers, self._context.window)
        # The default button is Cancel, because the deletion cannot be undone.
        asking.buttons[-1].setDefault(True)
        asking.buttons[-1].setFocus()
        asking.open()

    def show_report(self) -> None:
        """Show the students' wrong beliefs about Raft, and how many of their answers are correct."""
        from raftviz.teaching.lessons.progress.class_report import class_report, report_text
        from raftviz.ui.base.widgets.markdown import rich_text

        text = report_text(class_report(self._lessons.known_lessons(), [self.progress]))
        self._lessons.progress.show_problem()
        dialog = Dialog("Class report", self._context.window, width=720, height=560)
        page = PageBrowser("Class report")
        # The theme matters only for links and code, and the report contains neither.
        page.setHtml(rich_text(text, LIGHT, {}))
        foot = row_layout(None, None, push_button("Close", dialog.accept))
        column_layout(dialog, (page, 1), foot, margins=(20, 18, 20, 18), spacing=12)
        self._context.open_dialog(dialog)

    def ask_for_table(self) -> None:
        """Ask for a file name, and save the progress of all students as a table."""
        kind = "CSV table (*.csv)"
        self._context.ask_for_new_file("Export progress", kind, "progress.csv", self.write_table)

    def write_table(self, path: Path) -> None:
        """Write the progress to a CSV file, with a row for each student and lesson."""
        table = self.progress.as_csv(lesson.ids for lesson in self._lessons.known_lessons())
        # The byte order mark tells spreadsheets that the file is in UTF-8.
        data = table.encode("utf-8-sig")
        self._context.save_file(path, lambda: write_atomically(path, data))


class StudentsDialog(Dialog):
    """The list of students, with buttons to choose, add and remove a student."""

    def __init__(self, students: Students, context: AppContext) -> None:
        super().__init__("Students", context.window, width=420)
        self._students = students
        self.names = QListWidget()
        self.names.setAccessibleName("Students")

        self.name = QLineEdit()
        self.name.setPlaceholderText("New student")
        self.name.setAccessibleName("New student's name")
        self.name.returnPressed.connect(self._add)
        self.add = self._button("Add", self._add)
        self.error = text_label(tone="broken")
        self.error.setMinimumHeight(self.fontMetrics().lineSpacing())
        self.forget = self._button("Reset all progress…", students.ask_to_forget, closes=True)
        self.table = self._button("Export progress…", students.ask_for_table, closes=True)
        remove = self._button("Remove…", lambda: students.ask_to_remove(self.current), closes=True)
        self.choose = self._button("Choose", lambda: students.choose(self.current), closes=True)
        self.choose.setProperty("primary", "true")
        self.names.itemActivated.connect(self.choose.click)
        column_layout(
            self,
            text_label("Choose a student. Each student's progress is saved on this computer."),
            (self.names, 1),
            row_layout(None, (self.name, 1), self.add),
            self.error,
            row_layout(None, self.forget, self.table, None),
            row_layout(None, remove, None, self._button("Close", self.reject), self.choose),
            margins=(20, 18, 20, 18),
            spacing=10,
        )
        self._fill(students.progress.student)
        self.names.setFocus()

    def _button(self, words: str, do: Callable[[], object], *, closes: bool = False) -> QPushButton:
        """Return a button that ignores Enter, because the list and the name field use this key.

        If ``closes`` is true, the button first closes the dialog, because ``do`` can open another one.
        """

        def run() -> None:
            if closes:
                self.accept()
            do()

        button = push_button(words, run)
        button.setAutoDefault(False)
        return button

    def _fill(self, current: str) -> None:
        store = self._students.progress
        self._listed = students = ["", *filter(None, store.students())]
        self.names.clear()
        self.names.addItems([visible_name(name, store.student_id(name)) for name in students])
        self.names.setCurrentRow(students.index(current) if current in students else 0)

    @property
    def current(self) -> str:
        """The name of the selected student. The student in the first row has no name."""
        return self._listed[max(0, self.names.currentRow())]

    def _add(self) -> None:
        try:
            name = self._students.progress.add_student(self.name.text())
        except StudentNameError as error:
            words = str(error)
            self.error.setText(f"{words[:1].upper()}{words[1:]}.")
            return
        self.error.clear()
        self.name.clear()
        self._fill(name)
        self.names.setFocus()
