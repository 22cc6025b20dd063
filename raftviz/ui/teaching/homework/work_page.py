"""The page with one student's answers, runs and code, on which the teacher can change the points."""

from collections.abc import Callable, Generator
from functools import partial

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtWidgets import QFrame, QGridLayout, QLabel, QPushButton, QWidget

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.assignment import AssignmentItem
from raftviz.teaching.homework.grade_table import empty_total_reason
from raftviz.teaching.homework.gradebook import Gradebook, GradeRow
from raftviz.teaching.homework.student_work import AnsweredQuestion, ItemWork, TaskRun, work_on
from raftviz.teaching.lessons.library.source import LessonNotFoundError
from raftviz.teaching.slides.class_plan import ENDING
from raftviz.ui.base.files.controller import nothing
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import CODE_POINTS, mono_font
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.buttons import link_button, push_button
from raftviz.ui.base.widgets.dialog import ConfirmDialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import StretchingPageArea, column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.teaching.homework.grade_tables import points_note
from raftviz.ui.teaching.homework.grading_job import GradingJob
from raftviz.ui.teaching.homework.points_dialog import PointsDialog

_NO_KEY = f"To see the correct answers, grade with the teacher's file, which ends in {ENDING}."

_MARKS = {
    True: ("✓", "good", "correct"),
    False: ("✗", "broken", "no points"),
    None: ("–", "muted", "not graded"),
}
"""The symbol, its color and its name for screen readers, by whether a question or a task gives points."""


class ItemCard(QFrame):
    """Shows one item: its points, the teacher's change, and the student's work."""

    play_wanted = Signal(object)
    """Emitted with the ``TaskRun`` that the teacher wants to watch."""

    def __init__(
        self,
        item: AssignmentItem,
        work: ItemWork,
        change: Callable[[], object],
        undo: Callable[[], object],
    ) -> None:
        super().__init__()
        self.setProperty("card", "true")
        self._item, self._work = item, work
        self.points, self.note = text_label(bold=True, wraps=False), text_label()
        self.changing = push_button("Change points…", change)
        self.changing.setProperty("small", "true")
        self.changing.setAccessibleDescription(item.title)
        self.undoing = link_button(
            "Undo change", undo, tip="Go back to the points raftviz calculated."
        )
        self.playing: list[QPushButton] = []
        self._grid = QGridLayout()
        self._grid.setColumnStretch(1, 1)
        self._grid.setVerticalSpacing(5)
        for row, part in enumerate(work.parts):
            self._add_part(row, part)
        column = column_layout(
            self,
            row_layout(
                None, (text_label(item.title, bold=True), 1), self.points, self.changing, spacing=12
            ),
            row_layout(None, (self.note, 1), self.undoing),
            self._grid,
            margins=(14, 10, 14, 12),
            spacing=6,
        )
        if work.code:
            code = _selectable(text_label(work.code.expandtabs(4).strip()))
            code.setFont(mono_font(CODE_POINTS))
            code.setMinimumWidth(1)  # A long line must not widen the page.
            column.addWidget(code)

    def _add_part(self, row: int, part: AnsweredQuestion | TaskRun) -> None:
        if isinstance(part, TaskRun):
            is_good, title = part.is_done, part.task
            detail = "" if is_good else _missing_text(part, "The student didn't finish this task.")
            if part.session is not None:
                play = push_button("Play run", partial(self.play_wanted.emit, part))
                play.setProperty("small", "true")
                play.setAccessibleDescription(title)
                self.playing.append(play)
                self._grid.addWidget(play, row, 2, Qt.AlignmentFlag.AlignTop)
        else:
            is_good, title, detail = part.is_correct, part.question, _answer_text(part)
        symbol, tone, name = _MARKS[None if self._work.note and not is_good else is_good]
        mark = text_label(symbol, tone=tone, wraps=False)
        mark.setAccessibleName(name)
        texts = (
            ("" if title == self._item.title else title, "muted" if detail else ""),
            (detail, ""),
        )
        labels = [_selectable(text_label(text, tone=tone)) for text, tone in texts if text]
        # With this margin, the first line is level with the text of a button.
        for column, widgets in enumerate(([mark], labels)):
            cell = column_layout(None, *widgets, margins=(0, 4, 0, 0), spacing=2)
            self._grid.addLayout(cell, row, column)
        mark.setAlignment(Qt.AlignmentFlag.AlignTop)

    def show_points(self, row: GradeRow, at: int) -> None:
        """Show the points of the item, which has this index in the row."""
        points, is_changed = row.points[at], row.changes[at] is not None
        self.points.setText(f"{'–' if points is None else f'{points:g}'} of {self._item.points}")
        note = points_note(row, at) if is_changed else self._work.note or points_note(row, at)
        self.note.setText(note)
        self.note.setVisible(bool(note))
        set_style_property(self.note, "tone", "accent" if is_changed else "muted")
        if self.undoing.hasFocus():
            self.changing.setFocus()
        # A change is stored under the student's id, so it has to wait until only one student has that id.
        self.changing.setEnabled(not row.is_undecided)
        self.undoing.setVisible(is_changed and not row.is_undecided)


def _selectable(label: QLabel) -> QLabel:
    label.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
    return label


def _missing_text(part: AnsweredQuestion | TaskRun, otherwise: str) -> str:
    return "The student saw the solution first." if part.is_shown else otherwise


def _answer_text(part: AnsweredQuestion) -> str:
    given = f"Student's answer: {part.given}" if part.given else _missing_text(part, "No answer.")
    return given if part.is_correct or not part.right else f"{given}\nCorrect answer: {part.right}"


class WorkPage(QWidget):
    """Shows a card for each item of the assignment."""

    changed = Signal()
    """Emitted when the teacher has changed points."""
    left = Signal()
    """Emitted when the teacher wants to see all students again."""
    moved = Signal(int)
    """Emitted with 1 or -1 when the teacher wants to see the next or the previous student."""
    play_wanted = Signal(str, object)
    """Emitted with the student's name and the ``TaskRun`` that the teacher wants to watch."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.student_id = ""
        self.cards: list[ItemCard] = []
        self._name, self._total = text_label(scale=1.3, bold=True), text_label(scale=1.3, bold=True)
        self._total.setWordWrap(False)
        self._place = text_label(tone="muted", wraps=False)
        self.back = push_button("‹ All students", self.left.emit, tip="Go back to the table (Esc).")
        self.previous = push_button("Previous", partial(self.moved.emit, -1))
        self.next = push_button("Next", partial(self.moved.emit, 1))
        self._area = StretchingPageArea()
        column_layout(
            self,
            row_layout(None, self.back, None, self._place, self.previous, self.next),
            row_layout(None, (self._name, 1), self._total),
            (self._area, 1),
            margins=(20, 18, 20, 18),
            spacing=8,
        )

    def load(
        self,
        job: GradingJob,
        book: Gradebook,
        student_id: str,
        item: int,
        then: Callable[[], object],
    ) -> None:
        """Replay a student's work and call ``then``. Show the item with this index."""
        files = job.results.graded_files(book, _row_of(book, student_id))
        works: list[ItemWork] = []

        def steps() -> Generator[None, None, None]:
            for assignment_item, file in zip(job.assignment.items, files, strict=True):
                work = work_on(job.assignment, file, assignment_item.id) if file else ItemWork()
                works.append(work if job.shows_key else work.without_key())
                yield

        def done() -> None:
            self.student_id = student_id
            self._show_cards(job, works)
            self.show_points(book)
            is_browsing = self.isVisible()
            then()
            if not is_browsing:
                self._area.setFocus()
            if item > 0:
                QTimer.singleShot(0, card := self.cards[item], lambda: self._scroll_to(card))

        self._context.run_task(
            "Replaying the student's work…",
            steps(),
            done=done,
            failed=partial(self._show_error, "Couldn't show the student's work."),
            failures=(LessonNotFoundError,),
            progress=lambda: len(works) / len(files),
        )

    def _show_cards(self, job: GradingJob, works: list[ItemWork]) -> None:
        self.cards = [
            ItemCard(item, work, partial(self._ask, job, at), partial(self._undo, job, at))
            for at, (item, work) in enumerate(zip(job.assignment.items, works, strict=True))
        ]
        for card in self.cards:
            card.play_wanted.connect(lambda run: self.play_wanted.emit(self._row.name, run))
        page, self.facts = QWidget(), _selectable(text_label(tone="muted"))
        notes = [] if job.shows_key else [text_label(_NO_KEY, tone="muted")]
        column_layout(page, self.facts, *notes, *self.cards, None, margins=0, spacing=8)
        self._area.show_page(page)

    def _scroll_to(self, card: ItemCard) -> None:
        self._area.verticalScrollBar().setValue(card.y())

    def show_place(self, at: int, count: int) -> None:
        """Show which of the students this is."""
        self._place.setText(f"Student {at + 1} of {count}")

    def show_points(self, book: Gradebook) -> None:
        """Show the student's points and facts in these grades."""
        row = self._row = _row_of(book, self.student_id)
        total = "–" if row.final_total is None else f"{row.total:g}"
        self._name.setText(f"{row.name} ({row.student_id})")
        self._name.setToolTip(row.file)
        self._total.setText(f"{total} of {book.possible:g}")
        problems = book.problems_apart_from(book.split_work)
        facts = [fact.sentence for fact in problems if fact.student_id == row.key]
        facts += (split.sentence for split in book.split_work if split.student_id == row.key)
        if row.is_undecided:
            facts.append(
                f"{empty_total_reason(row)}. Open the “To check” tab and say whose files these are"
            )
        self.facts.setText("\n".join(map(as_sentence, facts)))
        self.facts.setVisible(bool(self.facts.text()))
        for at, card in enumerate(self.cards):
            card.show_points(row, at)

    def _ask(self, job: GradingJob, at: int) -> None:
        dialog = PointsDialog(self.window(), job, self._row, at)
        dialog.accepted.connect(self.changed)
        self._context.open_dialog(dialog)

    def _undo(self, job: GradingJob, at: int) -> None:
        try:
            job.change(self._row, at, None)
        except ScriptError as error:
            self._show_error("Couldn't undo the change.", error)
        else:
            self.changed.emit()

    def _show_error(self, result: str, error: Exception) -> None:
        close = "close", "Close", nothing
        ConfirmDialog(result, as_sentence(str(error)), [close], self.window()).open()


def _row_of(book: Gradebook, student_id: str) -> GradeRow:
    return next(row for row in book.rows if row.key == student_id)
