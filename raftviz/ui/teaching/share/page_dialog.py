"""The dialog *Share*, which saves a run as a page."""

from collections.abc import Callable, Sequence
from pathlib import Path

import attrs
from PySide6.QtWidgets import QCheckBox, QDialogButtonBox, QFormLayout, QLineEdit

from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.sim.units import ms
from raftviz.files.scenario_files import file_name_for
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.sharing import shared_run
from raftviz.teaching.lessons.sharing.run_choices import omission_text, with_choices
from raftviz.teaching.lessons.sharing.shared_run import SharedRun, ShareError
from raftviz.ui.base.files.controller import UNTITLED, DocumentController, nothing
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.teaching.lessons.controller import LessonController
from raftviz.ui.teaching.lessons.question_chooser import QuestionChooser
from raftviz.ui.teaching.share.dialog import run_export, time_boxes
from raftviz.ui.teaching.share.page import PageExport

_CONTENTS = {
    "step": (
        "This step of the lesson",
        (
            "Readers answer the questions of the step, and then watch what happens. The page contains no other "
            "steps and no notes for teachers."
        ),
    ),
    "whole": (
        "The whole run",
        (
            "The page also contains all bookmarks and notes, and offers the other branches as choices. If you "
            "open it in raftviz, you can continue from here."
        ),
    ),
    "part": (
        "A part of the run",
        "The page contains only the events between these times. raftviz opens it as a recording.",
    ),
}

_AFTER_ANSWER_US = ms(50)
"""How long a run continues after the answer to its question, so that readers can see the effects."""


class ShareDialog(ScrollingDialog):
    """Asks what a page shows, and calls ``save`` with the result."""

    def __init__(
        self, context: AppContext, save: Callable[[str, Sequence[SharedRun]], object]
    ) -> None:
        super().__init__("Share", context.window, width=500)
        lessons = context.get(LessonController)
        self._save, self._lesson = save, None if lessons.hides_solutions else lessons.run
        session, beside = context.session.session, context.session.comparing.beside
        self._sides: Sequence[HistoryCursor] = beside.cursors if beside else (session,)
        self._title = session.title or UNTITLED
        kinds = [kind for kind in _CONTENTS if kind != "step" or self._lesson]
        self.contents = ComboBox("Contents", [(_CONTENTS[kind][0], kind) for kind in kinds])
        self.title = QLineEdit(maxLength=200)
        self.start, self.end = time_boxes(session, "page")
        self.question = QuestionChooser(self._sides[0].moment)
        self.faults = QCheckBox("Readers can crash or isolate each server")
        self._can_add_faults = len(self._sides) == 1 and not session.is_recording
        form = self._form = QFormLayout()
        form.addRow("Contents", self.contents)
        form.addRow("Title", self.title)
        form.addRow("From", self.start)
        form.addRow("To", self.end)
        now = session.history.times.when("at", session.time_us, 0)
        form.addRow(f"Ask{now}", self.question)
        form.addRow(f"Choices{now}", self.faults)
        self._about, self.fault = text_label(tone="muted"), text_label(tone="broken")
        self.buttons = QDialogButtonBox(QDialogButtonBox.StandardButton.Cancel)
        self.buttons.addButton("Save page…", QDialogButtonBox.ButtonRole.AcceptRole)
        self.buttons.accepted.connect(self._accept)
        self.buttons.rejected.connect(self.reject)
        about = text_label(
            "Save one file that plays in every browser, without raftviz and without a network."
        )
        self.fill(about, form, self._about, self.fault, None, foot=(self.buttons,))
        self.contents.currentIndexChanged.connect(self._show_fields)
        self._show_fields()

    def _show_fields(self) -> None:
        kind, lesson = self.contents.currentData(), self._lesson
        for field, is_shown in (
            (self.start, kind == "part"),
            (self.end, kind == "part"),
            (self.question, kind != "step"),
            (self.faults, kind != "step" and self._can_add_faults),
        ):
            self._form.setRowVisible(field, is_shown)
        step = f": {lesson.current.step.title}" if lesson and kind == "step" else ""
        self.title.setPlaceholderText(self._title + step)
        self._about.setText(_CONTENTS[kind][1])
        self.fault.hide()

    def _shared(self) -> SharedRun:
        kind = self.contents.currentData()
        if kind == "step" and self._lesson:
            level = self._sides[0].spoilers.level
            return shared_run.shared_step(self._lesson.lesson, self._lesson.number, level)
        faults_at = self._sides[0].cursor if self.faults.isChecked() else None
        return with_choices(self._shared_session(kind), faults_at)

    def _shared_session(self, kind: str) -> SharedRun:
        first, question = self._sides[0], self.question.question()
        times = [ms(box.value()) for box in (self.start, self.end)] if kind == "part" else []
        if question is None:
            return shared_run.shared_session(self._sides, "", *times)
        prediction = shared_run.predicted(first, first.cursor, question)
        end_us = int(first.simulate_until(prediction.known.time_us + _AFTER_ANSWER_US))
        if times:
            times = [min(times[0], first.time_us), max(times[1], end_us)]
        shared = shared_run.shared_session(self._sides, "", *times)
        return attrs.evolve(shared, passages=(prediction,))

    def _accept(self) -> None:
        try:
            shared = self._shared()
        except (ShareError, ScriptError) as error:
            self.fault.setText(as_sentence(str(error)))
            self.fault.show()
            return
        title = self.title.text().strip() or self.title.placeholderText()
        self.accept()
        self._save(title, [attrs.evolve(shared, title=title)])


def save_page(context: AppContext, title: str, runs: Sequence[SharedRun]) -> None:
    """Ask for a file name, and save a page. If the page lacks choices, say so first."""

    def save(path: Path) -> None:
        export = PageExport(title, runs, path)
        run_export(context, "page", export, lambda: context.session.show_saved_file(path))

    def ask() -> None:
        name = f"{file_name_for(title)}.html"
        context.ask_for_new_file("Save page", "Web page (*.html)", name, save)

    if omission := omission_text(runs):
        answers = ("save-page", "Save page…", ask), ("cancel", "Cancel", nothing)
        context.get(DocumentController).ask(
            "Save the page without all choices?", omission, *answers
        )
    else:
        ask()


def ask_for_page(context: AppContext) -> None:
    """Show the dialog, ask for a file name, and save the page."""
    context.session.pause()
    context.open_dialog(ShareDialog(context, lambda title, runs: save_page(context, title, runs)))
