"""The dialog in which a teacher chooses or opens an exam, looks at it, and saves it."""

from collections.abc import Generator
from functools import partial
from pathlib import Path

import attrs
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QWidget

from raftviz.files.output_file import OutputFile
from raftviz.system.atomic_write import write_atomically
from raftviz.system.unused_path import unused_path
from raftviz.system.word_lists import listed
from raftviz.teaching.exams import exam as exams
from raftviz.teaching.exams.exam_file import exam_path, read_exam
from raftviz.teaching.exams.question import MOST_GROUPS
from raftviz.ui.base.qt.default_program import open_in_default_program
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.missing_font import missing_font_message
from raftviz.ui.base.widgets.buttons import CheckBox, push_button
from raftviz.ui.base.widgets.chunked_task import BackgroundTask
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.dialog import ConfirmDialog, Dialog
from raftviz.ui.base.widgets.input_guard import LimitedField, check_fields
from raftviz.ui.base.widgets.labels import field_label, text_label
from raftviz.ui.base.widgets.layouts import PageArea, column_layout, row_layout
from raftviz.ui.base.widgets.number_input import SpinBox
from raftviz.ui.base.widgets.plain_text import set_plain
from raftviz.ui.teaching.exams.pages import PAPERS, ExamSheet, exam_files, local_paper
from raftviz.ui.teaching.exams.preview import ExamPreview

_FILES = "You'll get an exam for each group, the answer key, and a file for reprinting both."


class ExamDialog(Dialog):
    """Shows the choices at the left, and the pages of one group at the right.

    The exam in a ``file`` keeps its topics, questions and groups. Raises ScriptError if it cannot be read.
    """

    def __init__(self, context: AppContext, file: Path | None = None) -> None:
        opened = read_exam(file) if file else None
        super().__init__(
            file.name if file else "Print an exam", context.window, width=1060, height=720
        )
        self._context, self._replaced, self._opened = context, list[int](), opened
        self._seed, self._saved = exams.random_seed(), Path(file or "exam").with_suffix(".pdf")
        self._cache: exams.QuestionCache = {}
        self._drawing = BackgroundTask(self, context.controller.clock, lambda _: self._show(), ())
        self.exam: exams.Exam | None = None
        self.title = LimitedField(exams.LONGEST_TITLE, opened.title if opened else exams.TITLE)
        self.topics = {name: CheckBox(title) for name, (title, _) in exams.EXAM_SUBJECTS.items()}
        self.questions = SpinBox(
            1, exams.MOST_QUESTIONS, exams.QUESTIONS, "Each question has three parts."
        )
        self.groups = SpinBox(
            1,
            MOST_GROUPS,
            exams.GROUPS,
            "With three groups or fewer, no two groups have all the same answers to a question.",
        )
        self.others = push_button(
            "New questions",
            self._draw_others,
            tip="Replace all the questions with new random ones.",
        )
        self.paper = ComboBox("Paper", ((paper, paper) for paper in PAPERS), local_paper())
        self.group, self.key = ComboBox("Preview"), CheckBox("Show answer key")
        self.group.setSizeAdjustPolicy(ComboBox.SizeAdjustPolicy.AdjustToContents)
        self.preview, self.note = ExamPreview(self.replace), text_label()
        self.undo = push_button(
            "Undo replace", self._undo, tip="Bring back the last question you replaced."
        )
        self._open = push_button(
            "Open exam", self._open_sheets, tip="Open the PDF so you can print it."
        )
        self._save = push_button("Save…", self.ask_to_save)
        self._save.setProperty("primary", "true")
        self._arrange()
        if opened:
            self.questions.setValue(len(opened.questions))
        for name, box in self.topics.items():
            box.setChecked(name in exams.USUAL_TOPICS)
            box.toggled.connect(self._start_again)
        for number in (self.questions, self.groups):
            number.valueChanged.connect(self._draw)
        shown = (self.title.textChanged, self.paper.activated, self.group.activated)
        for changed in (*shown, self.key.toggled):
            changed.connect(self._show)
        self.finished.connect(self._drawing.stop)
        self._draw()

    def _arrange(self) -> None:
        form, choices, pages = QGridLayout(), QWidget(self), PageArea()
        fields = {"Questions": self.questions, "Groups": self.groups}
        for row, (text, field) in enumerate(fields.items()):
            form.addWidget(field_label(text, field), row, 0)
            form.addWidget(field, row, 1)
        topics = (text_label("Topics", bold=True), *self.topics.values())
        column_layout(choices, *topics, 6, form, self.others, None, margins=(0, 6, 8, 0), spacing=6)
        choices.setHidden(self._opened is not None)
        pages.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOn)
        pages.setAccessibleName("Pages")
        pages.setWidget(self.preview)
        shown = row_layout(
            None, field_label("Preview", self.group), self.group, self.key, None, self.undo
        )
        paper = field_label("Paper", self.paper), self.paper
        close = push_button("Close", self.reject)
        column_layout(
            self,
            row_layout(None, field_label("Title", self.title), (self.title, 1), *paper),
            (row_layout(None, choices, (column_layout(None, shown, (pages, 1)), 1)), 1),
            row_layout(None, (self.note, 1), self._open, close, self._save),
            margins=18,
            spacing=10,
        )
        for button in (self._open, close, self.undo, self.others):
            button.setAutoDefault(False)
        self._save.setDefault(True)
        self.title.selectAll()
        self.title.setFocus()

    def replace(self, number: int) -> None:
        """Replace the question with this number in all groups."""
        self._replaced.append(number)
        self._draw()

    def _undo(self) -> None:
        while self._replaced and self._replaced.pop() > self.questions.value():
            pass
        self._draw()

    def _draw_others(self) -> None:
        self._seed = exams.random_seed()
        self._start_again()

    def _start_again(self) -> None:
        self._replaced.clear()
        self._draw()

    def _chosen(self) -> exams.ExamChoices:
        if self._opened:
            return self._opened.choices(self._seed, (*self._replaced,))
        if topics := tuple(name for name, box in self.topics.items() if box.isChecked()):
            self.questions.setMaximum(exams.most_questions(topics))
        count = self.questions.value()
        replaced = tuple(number for number in self._replaced if number <= count)
        return exams.ExamChoices(topics, count, self.groups.value(), self._seed, replaced)

    def _draw(self) -> None:
        """Draw the questions in the background. The previous pages stay visible meanwhile."""
        self.exam = None
        self._drawing.stop()
        self._save.setEnabled(False)
        choices = self._chosen()
        if not (choices.topics or choices.saved):
            self.preview.show_sheet(None)
            self._tell("Choose at least one topic.", "broken")
            return
        self.undo.setEnabled(bool(choices.replaced))

        def drawing() -> Generator[None, None, None]:
            self.exam = yield from exams.drawing_exam(choices, self._cache)

        self._tell("Preparing the questions…")
        self._drawing.begin_now(drawing())

    def _show(self) -> None:
        if self.exam is None:
            return
        self.exam = attrs.evolve(self.exam, title=self.title.text())
        groups = self.exam.groups
        group = max(0, min(self.group.currentIndex(), groups - 1))
        if self.group.count() != groups:
            self.group.clear()
            self.group.addItems([*map(exams.group_name, range(groups))])
            self.group.setCurrentIndex(group)
        file, paper = exam_path(self._saved).name, self.paper.currentText()
        self.preview.show_sheet(ExamSheet(self.exam, file, paper, group, self.key.isChecked()))
        self._save.setEnabled(True)
        omitted = ", ".join(
            exams.EXAM_SUBJECTS[name][0] for name in self._chosen().omitted_topics()
        )
        self._tell(f"Add more questions to cover these topics: {omitted}." if omitted else _FILES)

    def _tell(self, text: str, tone: str = "muted") -> None:
        self._open.hide()
        set_plain(self.note, text)
        self.note.setProperty("tone", tone)
        self.note.style().polish(self.note)

    def ask_to_save(self) -> None:
        """Ask for the file of the sheets, and save the exam."""
        if check_fields(self):
            self._ask_for_file(self._saved)

    def _ask_for_file(self, sheets: Path) -> None:
        self._context.ask_for_new_file("Save exam", "PDF (*.pdf)", str(sheets), self.save, self)

    def save(self, path: Path) -> None:
        """Save the exam, the sheets and the key. The file dialog has asked only about the sheets."""
        assert self.exam is not None
        files = exam_files(self.exam, path, self.paper.currentText())
        beside = (file for file in files if file.path != path and file.path.exists())
        if existing := [file.path.name for file in beside if not file.is_writable()]:
            replace = ("replace", "Replace", partial(self._write, path, files))
            other = unused_path(exam_path(path)).with_suffix(path.suffix)
            rename = ("rename", "Choose another name…", partial(self._ask_for_file, other))
            answers = (rename, replace, ("cancel", "Cancel", lambda: None))
            details = (
                "The exam file and answer key are saved next to the PDF. If you overwrite a different exam, "
                "you won't be able to reprint it."
            )
            ConfirmDialog(f"Replace {listed(existing)}?", details, answers, self).open()
        else:
            self._write(path, files)

    def _write(self, path: Path, files: dict[OutputFile, bytes]) -> None:
        current = next(iter(files))
        try:
            for file in files:
                current = file
                file.check(force=True)
            for file, data in files.items():
                current = file
                write_atomically(file.path, data)
        except OSError as error:
            self._tell(f"Can't write {current.path}: {error.strerror or error}.", "broken")
        else:
            self._saved = path
            self._context.preferences.add_recent(str(exam_path(path).absolute()))
            self._show()
            assert self.exam is not None
            saved = f"Saved {listed(file.path.name for file in files)} to {path.parent}."
            self._tell(f"{saved} {missing_font_message(self.exam.title)}".rstrip(), "")
            self._open.show()

    def _open_sheets(self) -> None:
        if not open_in_default_program(self._saved):
            self._tell(f"No program on this computer can open {self._saved}.", "broken")
