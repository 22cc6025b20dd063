"""The tables of the grades: the students' points, the wrong answers of the class, and what to check."""

from collections.abc import Iterable, Sequence
from functools import partial

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import (
    QHeaderView,
    QPushButton,
    QStyledItemDelegate,
    QStyleOptionViewItem,
    QTableWidget,
    QTableWidgetItem,
    QWidget,
)

from raftviz.system.text_rules import alphabetical
from raftviz.system.wide_text import width_in_letters
from raftviz.teaching.homework.gradebook import (
    Effort,
    Gradebook,
    GradeRow,
    ProblemCause,
    QuestionSummary,
)
from raftviz.teaching.homework.submission_files import distinct_names
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.text_wrap import line_parts, shortened_to_fit, wrapped_lines
from raftviz.ui.base.widgets.buttons import option_button
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.plain_text import as_sentence

FIRST_ITEM = 3
"""The index of the first item's column in the table of the students."""

_STUDENT = Qt.ItemDataRole.UserRole
_OPENING_KEYS = (Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_Space)

_EFFORTS = {
    Effort.NONE: "The student's file has no answers, finished tasks or code for this item.",
    Effort.SHOWN: "The student saw a solution before answering a question or finishing a task.",
}

_HEADING_LETTERS = range(14, 41)
"""The lengths of a line in the title of a column. The shortest with which the whole title fits is used."""
_HEADING_LINES = 3
_SUBJECT_LETTERS = 28
_PADDING_PX = 6


class _SortedCell(QTableWidgetItem):
    """A cell that is sorted by its number, if it has one, and then alphabetically."""

    def __init__(self, text: str, number: float = -1, tip: str = "") -> None:
        super().__init__(text)
        self.setToolTip(tip)
        self.key = number, alphabetical(text)

    @guarded(default=False)
    def __lt__(self, other: QTableWidgetItem) -> bool:
        return isinstance(other, _SortedCell) and self.key < other.key


Cell = str | float | _SortedCell


class _PaddedCells(QStyledItemDelegate):
    """Measures a wrapped text without the padding. Otherwise, Qt can cut its last line."""

    @guarded(default=QSize())
    def sizeHint(
        self, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> QSize:
        narrow = QStyleOptionViewItem(option)
        narrow.rect = option.rect.adjusted(_PADDING_PX, 0, -_PADDING_PX, 0)
        return super().sizeHint(narrow, index)


class _ReadOnlyTable(QTableWidget):
    """A table that cannot be edited. The texts of the columns in ``stretched`` are wrapped."""

    student_chosen = Signal(str, int)
    """Emitted after a click or Enter in a student's row, with the student's id and the column."""

    def __init__(self, name: str, stretched: Sequence[int] = ()) -> None:
        super().__init__()
        self._stretched = stretched
        self.setAccessibleName(name)
        self.setEditTriggers(QTableWidget.EditTrigger.NoEditTriggers)
        self.setSelectionBehavior(QTableWidget.SelectionBehavior.SelectRows)
        self.setSelectionMode(QTableWidget.SelectionMode.SingleSelection)
        self.setVerticalScrollMode(QTableWidget.ScrollMode.ScrollPerPixel)
        self.setStyleSheet(f"QTableView::item {{ padding: 3px {_PADDING_PX}px; }}")
        self.setTabKeyNavigation(False)
        self.setWordWrap(bool(stretched))
        self.verticalHeader().hide()
        if stretched:
            self.setItemDelegate(_PaddedCells(self))
            self.verticalHeader().setSectionResizeMode(QHeaderView.ResizeMode.ResizeToContents)
        header = self.horizontalHeader()
        header.setDefaultAlignment(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignBottom)
        header.setHighlightSections(False)
        header.setSortIndicator(-1, Qt.SortOrder.AscendingOrder)
        self.cellClicked.connect(self._choose)

    @property
    def student_ids(self) -> list[str]:
        """The id of the student in each row, or an empty text, in the displayed order."""
        return [self.model().index(row, 0).data(_STUDENT) for row in range(self.rowCount())]

    def show_book(self, book: Gradebook) -> None:
        """Show this table's part of the grades."""
        raise NotImplementedError

    def _fill(self, headings: Sequence[str], rows: Iterable[tuple[str, Sequence[Cell]]]) -> None:
        """Replace the contents. Each row is a student's id and the cells."""
        listed, header = [*rows], self.horizontalHeader()
        # Otherwise, Qt would measure all rows again after each cell.
        self.setRowCount(0)
        header.setSectionResizeMode(QHeaderView.ResizeMode.Interactive)
        self.setColumnCount(len(headings))
        self.setRowCount(len(listed))
        self.setHorizontalHeaderLabels(headings)
        for row, (student_id, cells) in enumerate(listed):
            for column, item in enumerate(map(_item, cells)):
                item.setData(_STUDENT, student_id)
                self.setItem(row, column, item)
        if self._stretched:
            header.setSectionResizeMode(QHeaderView.ResizeMode.ResizeToContents)
        for column in self._stretched:
            header.setSectionResizeMode(column, QHeaderView.ResizeMode.Stretch)

    def _choose(self, row: int, column: int) -> None:
        if row >= 0 and (student_id := self.student_ids[row]):
            self.student_chosen.emit(student_id, column)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in _OPENING_KEYS:
            self._choose(self.currentRow(), self.currentColumn())
        else:
            super().keyPressEvent(event)


class StudentTable(_ReadOnlyTable):
    """Has a row for each student, and a column for each item."""

    def __init__(self) -> None:
        super().__init__("Students")
        self.earlier: dict[str, float | None] = {}
        """The students' totals before the teacher graded again."""
        self.viewport().setCursor(Qt.CursorShape.PointingHandCursor)

    def show_book(self, book: Gradebook) -> None:
        """Show these grades in the order that the teacher has chosen."""
        items = [_heading(column.title, column.possible) for column in book.columns]
        self.setSortingEnabled(False)
        self._fill(
            ("Student ID", "Name", _heading("Total", book.possible), *items),
            ((row.key, _student_row(row, self.earlier)) for row in book.rows),
        )
        for at, column in enumerate(book.columns, FIRST_ITEM):
            if header := self.horizontalHeaderItem(at):
                header.setToolTip(column.title)
        self.setSortingEnabled(True)
        _narrow_columns(self)


class MistakeTable(_ReadOnlyTable):
    """Has a row for each question that a student has not answered correctly."""

    def __init__(self) -> None:
        super().__init__("Questions with mistakes", stretched=(0, 1, 5))

    def show_book(self, book: Gradebook) -> None:
        """Show the questions of these grades."""
        counts = "Wrong", "Solution\nseen", "No answer"
        self._fill(
            ("Item", "Question", *counts, "Wrong answers and\nmisconceptions"),
            (
                ("", _mistake_row(summary))
                for summary in book.questions
                if summary.wrong or summary.shown
            ),
        )


class FactTable(_ReadOnlyTable):
    """Lists what the teacher should know about students, files and items."""

    best_results_toggled = Signal(object)
    """Emitted with a ``SplitWork`` to use its gains. If it has none, the teacher takes the points back."""
    decision_wanted = Signal(object)
    """Emitted with a ``SharedId`` when the teacher wants to say whose files it's in."""

    def __init__(self) -> None:
        super().__init__("To check", stretched=(1,))
        self.buttons: dict[str, QPushButton] = {}
        """The buttons for best results and shared ids, by the ids."""
        self.setShowGrid(False)
        self.setAlternatingRowColors(True)
        self.horizontalHeader().hide()
        self.verticalHeader().setMinimumSectionSize(2 * self.fontMetrics().height())

    def show_book(self, book: Gradebook) -> None:
        """Show the facts of these grades. Each begins with its student, or else with its file."""
        names, rows = {row.key: row.name for row in book.rows}, []
        files = distinct_names(
            [*(row.file for row in book.rows), *(problem.file for problem in book.problems)]
        )
        counting = {row.key: row.file for row in book.rows}
        for shared in book.shared_ids:
            subject = f"Student ID {shared.authors[0].typed_id}"
            rows.append(("", _fact_cells(subject, as_sentence(shared.sentence))))
        for split in book.split_work:
            cells = _fact_cells(names[split.student_id], as_sentence(split.sentence))
            rows.append((split.student_id, cells))
        for problem in sorted(
            book.problems_apart_from(book.split_work),
            key=lambda problem: problem.cause is ProblemCause.MISSING,
        ):
            subject = names.get(problem.student_id) or files[problem.file]
            subject = subject or problem.cause.capitalize()
            start = "" if problem.is_graded else "Not counted. "
            sentence = start + as_sentence(problem.sentence)
            is_other_file = problem.file not in ("", counting.get(problem.student_id, problem.file))
            if is_other_file and problem.cause is not ProblemCause.DUPLICATE:
                sentence = f"{files[problem.file]}\n{sentence}"
            rows.append((problem.student_id, _fact_cells(subject, sentence, problem.file)))
        actions = ["Action"] if book.split_work or book.shared_ids else []
        self._fill(("Student or file", "Details", *actions), rows)
        self.buttons = {}
        for at, shared in enumerate(book.shared_ids):
            text = "Decide…" if shared.is_open else "Change…"
            button = option_button(text, partial(self.decision_wanted.emit, shared))
            self._add_button(at, button, f"ID {shared.authors[0].typed_id}")
        for at, split in enumerate(book.split_work, len(book.shared_ids)):
            if split.gains or split.is_taken:
                text = "Use best results" if split.gains else "Undo change"
                button = option_button(text, partial(self.best_results_toggled.emit, split))
                self._add_button(at, button, split.student_id)

    def _add_button(self, row: int, button: QPushButton, key: str) -> None:
        button.setAccessibleDescription(self.model().index(row, 0).data())
        cell, item = QWidget(), _SortedCell("")
        row_layout(cell, button, margins=0)
        self.setCellWidget(row, 2, cell)
        item.setSizeHint(button.sizeHint() + QSize(2 * _PADDING_PX, 2 * _PADDING_PX))
        self.setItem(row, 2, item)
        QWidget.setTabOrder([self, *self.buttons.values()][-1], button)
        self.buttons[key] = button


def _fact_cells(subject: str, sentence: str, tip: str = "") -> list[_SortedCell]:
    lines = wrapped_lines(subject, _SUBJECT_LETTERS, width_in_letters)
    return [_SortedCell(text, tip=tip) for text in ("\n".join(lines), sentence)]


def _narrow_columns(table: QTableWidget) -> None:
    """Fit the columns to their texts. Qt would add the height of the header for the arrow of the order."""
    header = table.horizontalHeader()
    table.ensurePolished()
    metrics = header.fontMetrics()
    for at in range(table.columnCount()):
        title = metrics.size(0, table.model().headerData(at, Qt.Orientation.Horizontal)).width()
        table.setColumnWidth(at, max(title + 2 * metrics.height(), table.sizeHintForColumn(at) + 4))


def _heading(title: str, possible: float) -> str:
    """Return the title of a narrow column. Only a very long title is shortened."""

    def fits(text: str, width: int = _HEADING_LETTERS[-1]) -> bool:
        return len(wrapped_lines(text, width, width_in_letters)) <= _HEADING_LINES

    title = shortened_to_fit(title, fits)
    longest_word = max((width_in_letters(part.rstrip()) for part in line_parts(title)), default=0)
    widths = (width for width in _HEADING_LETTERS if width >= longest_word and fits(title, width))
    lines = wrapped_lines(title, next(widths, _HEADING_LETTERS[-1]), width_in_letters)
    return "\n".join((*lines, f"of {possible:g}"))


def _student_row(row: GradeRow, earlier: dict[str, float | None]) -> tuple[Cell, ...]:
    points, before = row.final_total, earlier.get(row.key)
    text = "" if points is None else f"{points:g}"
    if row.is_undecided:
        text = "shared ID"
    elif not (text or row.file):
        text = "not graded" if row.has_refused_upload else "no file"
    notes = ["late"] if row.is_late else []
    if before not in (None, points):
        notes.append(f"was {before:g}")
    text += f" ({', '.join(notes)})" if notes else ""
    total = _SortedCell(text.strip(), -1 if points is None else points)
    return (
        row.student_id,
        row.name,
        total,
        *(_points_cell(row, at) for at in range(len(row.points))),
    )


def _points_cell(row: GradeRow, at: int) -> Cell:
    points, tip = row.points[at], points_note(row, at)
    if points is None:
        return _SortedCell("item changed" if row.outdated[at] else "", tip=tip)
    if row.changes[at]:
        return _SortedCell(f"{points:g} (changed)", points, tip)
    if row.efforts[at] is Effort.NONE:
        return _SortedCell("no work", tip=tip)
    forfeits = ", ".join(row.forfeits[at])
    return _SortedCell(f"{points:g}" + (forfeits and f" ({forfeits})"), points, tip)


def points_note(row: GradeRow, at: int) -> str:
    """Return what the teacher must know about a student's points for an item, or an empty text."""
    if change := row.changes[at]:
        computed = row.computed[at]
        start = (
            "You set the score" if computed is None else f"You changed the score from {computed:g}"
        )
        return f"{start} to {row.points[at]:g}." + (change.remark and f" Remark: {change.remark}")
    if not row.file:
        return ""
    if row.outdated[at]:
        return "This item doesn't match the version the student had."
    if row.points[at] is None:
        return "This work hasn't been checked, so it doesn't have a score yet."
    return _EFFORTS.get(row.efforts[at], "")


def _mistake_row(question: QuestionSummary) -> tuple[Cell, ...]:
    answers = (
        f"{answer.count} × “{answer.answer}”"
        + (answer.misconception and f": {answer.misconception}")
        for answer in question.wrong_answers
    )
    wrong = f"{question.wrong} of {question.asked}"
    counts = wrong, question.shown, question.unanswered - question.shown
    return question.item_title, question.question, *counts, "\n".join(answers)


def _item(cell: Cell) -> _SortedCell:
    if isinstance(cell, _SortedCell):
        return cell
    return _SortedCell(cell) if isinstance(cell, str) else _SortedCell(f"{cell:g}", cell)
