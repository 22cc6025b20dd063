"""The options for exporting a run as a page."""

from collections.abc import Generator, Sequence

import attrs
from PySide6.QtWidgets import QLineEdit

from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.sim.units import ms
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.sharing import shared_run
from raftviz.teaching.lessons.sharing.run_choices import with_choices
from raftviz.teaching.lessons.sharing.shared_run import SharedRun, ShareError
from raftviz.ui.base.files.controller import UNTITLED
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.buttons import CheckBox
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.teaching.export.export_form import ExportForm
from raftviz.ui.teaching.export.saving import save_page
from raftviz.ui.teaching.export.time_box import time_boxes
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.polls.question_chooser import QuestionChooser

_CONTENTS = {
    "step": (
        "This step of the lesson",
        (
            "Readers answer this step's questions and then watch what happens. The page leaves out the other "
            "steps and the teacher's notes."
        ),
    ),
    "lesson": (
        "The whole lesson",
        (
            "Readers go through every step, answer the questions, and watch the tasks being solved. The page "
            "includes the lesson's glossary but not the teacher's notes."
        ),
    ),
    "whole": (
        "The whole run",
        (
            "The page includes all your bookmarks and lets readers choose the other branches. Notes you typed "
            "stay private. Open the page in raftviz to continue from here."
        ),
    ),
    "part": (
        "Part of the run",
        "The page only includes events between these two times. In raftviz, it opens as a recording.",
    ),
}

_OF_LESSON = ("step", "lesson")

_AFTER_ANSWER_US = ms(50)
"""How long a run continues after the answer to its question, so that readers can see the effects."""


class PageForm(ExportForm):
    """Asks what a page shows."""

    def __init__(self, context: AppContext) -> None:
        """Create the fields. The contents that need a lesson are offered only if its solutions may be shown."""
        super().__init__(
            context, "Save a single file that plays in any browser, even without raftviz."
        )
        lessons = context.get(LessonController)
        self._lesson = None if lessons.hides_solutions else lessons.run
        session, beside = context.controller.session, context.controller.comparing.beside
        self._sides: Sequence[HistoryCursor] = beside.cursors if beside else (session,)
        self._title = session.title or UNTITLED
        kinds = [kind for kind in _CONTENTS if kind not in _OF_LESSON or self._lesson]
        self.contents = ComboBox("Contents", [(_CONTENTS[kind][0], kind) for kind in kinds])
        self.title = QLineEdit()
        self.start, self.end = time_boxes(session, "page")
        self.question = QuestionChooser(self._sides[0].moment)
        self.faults = CheckBox("Let readers crash or isolate any server")
        self._can_add_faults = len(self._sides) == 1 and not session.is_recording
        form = self.rows
        form.addRow("Contents", self.contents)
        form.addRow("Title", self.title)
        form.addRow("From", self.start)
        form.addRow("To", self.end)
        now = session.history.times.when("at", session.time_us, 0)
        form.addRow(f"Ask{now}", self.question)
        form.addRow(f"Choices{now}", self.faults)
        self.fault = text_label(tone="broken")
        form.addRow(self.fault)
        self.contents.currentIndexChanged.connect(self._show_fields)
        self._show_fields()

    def _show_fields(self) -> None:
        kind, lesson = self.contents.currentData(), self._lesson
        for field, is_shown in (
            (self.start, kind == "part"),
            (self.end, kind == "part"),
            (self.question, kind not in _OF_LESSON),
            (self.faults, kind not in _OF_LESSON and self._can_add_faults),
        ):
            self.rows.setRowVisible(field, is_shown)
        step = f": {lesson.current.step.title}" if lesson and kind == "step" else ""
        self.title.setPlaceholderText(self._title + step)
        self.note.setText(_CONTENTS[kind][1])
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

    def save(self) -> None:
        """Ask for a file name, and save the page. If an option is wrong, say so instead."""
        title = self.title.text().strip() or self.title.placeholderText()
        if self.contents.currentData() == "lesson" and self._lesson:
            self.confirmed.emit()
            _save_lesson(self.context, title, self._lesson.lesson)
            return
        try:
            shared = self._shared()
        except (ShareError, ScriptError) as error:
            self.fault.setText(as_sentence(str(error)))
            self.fault.show()
            return
        self.confirmed.emit()
        save_page(self.context, title, [attrs.evolve(shared, title=title)])


def _save_lesson(context: AppContext, title: str, lesson: Lesson) -> None:
    """Solve all steps of a lesson. Then ask for a file name, and save them as one page."""
    runs: list[SharedRun] = []
    titled = attrs.evolve(lesson, title=title)

    def solving() -> Generator[None, None, None]:
        for number in range(len(lesson.steps)):
            runs.append(shared_run.shared_step(titled, number, context.controller.level))
            yield

    context.run_task(
        "Reading the lesson…",
        solving(),
        done=lambda: save_page(context, title, runs),
        failed=lambda error: context.controller.show_status(as_sentence(str(error))),
        failures=(ScriptError,),
    )
