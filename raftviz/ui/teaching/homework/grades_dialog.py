"""Shows the grades of a class, its wrong answers, and the files that were not graded."""

import textwrap
from collections.abc import Iterable, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtWidgets import (
    QHeaderView,
    QMenu,
    QPushButton,
    QTableWidget,
    QTableWidgetItem,
    QTabWidget,
)

from raftviz.files.scenario_files import file_name_for
from raftviz.system.atomic_write import write_atomically
from raftviz.system.plurals import counted
from raftviz.system.text_rules import alphabetical
from raftviz.teaching.homework.grade_table import TableForm, as_csv
from raftviz.teaching.homework.gradebook import Effort, Gradebook, QuestionSummary
from raftviz.teaching.lessons.progress.evidence import Forfeit
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.dialog import Dialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import as_sentence

_FORMS = {
    TableForm.SPREADSHEET: "For a spreadsheet…",
    TableForm.MOODLE: "For Moodle…",
    TableForm.CANVAS: "For Canvas…",
}

_HEADING_LETTERS = range(14, 41)
"""The lengths of a line in the title of a column. The shortest with which the whole title fits is used."""
_HEADING_LINES = 3


class _Item(QTableWidgetItem):
    """A cell that is sorted by its number, if it has one, and then alphabetically."""

    def __init__(self, text: str, number: float = -1, tip: str = "") -> None:
        super().__init__(text)
        self.setToolTip(tip)
        self.key = number, alphabetical(text)

    @guarded(default=False)
    def __lt__(self, other: QTableWidgetItem) -> bool:
        return isinstance(other, _Item) and self.key < other.key


Cell = str | float | _Item


class GradesDialog(Dialog):
    """Has three tables: ``grades``, ``mistakes`` and ``problems``. ``save`` writes the first one."""

    def __init__(self, context: AppContext, book: Gradebook) -> None:
        super().__init__("Grades", context.window, width=980, height=600)
        self._context, self.book = context, book
        self.grades = _grade_table(book)
        self.mistakes = _table(
            (
                "Item",
                "Question",
                "Wrong",
                "Solution\nseen",
                "No answer",
                "Wrong answers and\nmisconceptions",
            ),
            (_mistake_row(one) for one in book.questions if one.wrong or one.shown),
            stretched=(0, 1, 5),
        )
        self.problems = _table(
            ("File", "Graded", "Cause"),
            (
                (one.file, "yes" if one.is_graded else "no", as_sentence(one.sentence))
                for one in book.problems
            ),
            stretched=(0, 2),
        )
        self.tabs = QTabWidget(documentMode=True)
        for title, table in (
            ("Students", self.grades),
            ("Questions with mistakes", self.mistakes),
            ("Files to check", self.problems),
        ):
            table.setAccessibleName(title)
            self.tabs.addTab(table, f"{title} ({table.rowCount()})")
        if not book.rows:
            self.tabs.setCurrentWidget(self.problems)
        self.saving = QPushButton("Save as CSV")
        self.saving.setProperty("primary", "true")
        self.saving.setEnabled(bool(book.rows))
        self.forms = QMenu(self.saving)
        for form, text in _FORMS.items():
            self.forms.addAction(text, partial(self._ask_for_file, form)).setObjectName(form)
        self.saving.setMenu(self.forms)
        self.warning = text_label(_warning(book), tone="broken")
        self.warning.setHidden(not self.warning.text())
        self.saved = text_label(tone="muted")
        column_layout(
            self,
            text_label(book.title, scale=1.3, bold=True),
            text_label(_summary(book), tone="muted"),
            self.warning,
            (self.tabs, 1),
            row_layout(None, (self.saved, 1), push_button("Close", self.reject), self.saving),
            margins=(20, 18, 20, 18),
            spacing=8,
        )

    def _ask_for_file(self, form: TableForm) -> None:
        ending = "grades" if form is TableForm.SPREADSHEET else form
        name = f"{file_name_for(self.book.title)}-{ending}.csv"
        save = partial(self.save, form)
        self._context.ask_for_new_file("Save grades", "CSV table (*.csv)", name, save, self)

    def save(self, form: TableForm, path: Path) -> None:
        """Write the grades to a file. Show the result here, because the dialog can cover the status bar."""
        try:
            write_atomically(path, as_csv(self.book, form))
        except OSError as error:
            self.saved.setText(
                f"The table could not be saved to {path}: {error.strerror or error}."
            )
        else:
            self.saved.setText(f"The table was saved as {path.name}.")
            self._context.session.show_saved_file(path)


def _summary(book: Gradebook) -> str:
    if not book.rows:
        return "No homework for this assignment was found."
    students = counted(len(book.rows), "student")
    if book.has_unchecked_code:
        return students
    average = sum(row.total for row in book.rows) / len(book.rows)
    return f"{students}, on average {round(average, 1):g} of {book.possible:g} points"


def _warning(book: Gradebook) -> str:
    sentences = []
    if skipped := sum(not one.is_graded for one in book.problems):
        sentences.append(f"Not graded: {counted(skipped, 'file')}. See “Files to check”.")
    if book.has_unchecked_code:
        sentences.append("Empty cells stand for code that was not checked.")
    return " ".join(sentences)


def _grade_table(book: Gradebook) -> QTableWidget:
    items = [_heading(column.title, column.possible) for column in book.columns]
    table = _table(
        ("Student id", "Name", _heading("Total", book.possible), *items),
        (
            (
                row.student_id,
                row.name,
                "" if row.final_total is None else row.total,
                *map(_points_cell, row.points, row.efforts, row.forfeits),
            )
            for row in book.rows
        ),
    )
    for at, column in enumerate(book.columns, 3):
        if header := table.horizontalHeaderItem(at):
            header.setToolTip(column.title)
    table.horizontalHeader().setSortIndicator(-1, Qt.SortOrder.AscendingOrder)
    table.setSortingEnabled(True)
    _narrow_columns(table)
    return table


def _narrow_columns(table: QTableWidget) -> None:
    """Fit the columns to their texts. Qt would add the height of the header for the arrow of the order."""
    header = table.horizontalHeader()
    header.setSectionResizeMode(QHeaderView.ResizeMode.Interactive)
    table.ensurePolished()
    metrics = header.fontMetrics()
    for at in range(table.columnCount()):
        title = metrics.size(0, table.model().headerData(at, Qt.Orientation.Horizontal)).width()
        table.setColumnWidth(at, max(title + 2 * metrics.height(), table.sizeHintForColumn(at) + 4))


def _heading(title: str, possible: float) -> str:
    """Return the title of a narrow column. Only a very long title is shortened."""
    for width in _HEADING_LETTERS:
        lines = textwrap.wrap(title, width, break_long_words=False)
        if len(lines) <= _HEADING_LINES and all(len(line) <= width for line in lines):
            break
    else:
        lines = textwrap.wrap(title, width, max_lines=_HEADING_LINES, placeholder="…")
    return "\n".join((*lines, f"of {possible:g}"))


def _points_cell(points: float | None, effort: Effort, forfeits: Sequence[Forfeit]) -> Cell:
    if points is None:
        return _Item("", tip="The student's code was not checked.")
    if effort is Effort.NONE:
        return _Item(
            "no work", tip="The file contains no answer, finished task or code for this item."
        )
    if forfeits:
        tip = "The student saw a solution before answering a question or finishing a task."
        return _Item(f"{points:g} ({', '.join(forfeits)})", points, tip)
    return points


def _mistake_row(question: QuestionSummary) -> tuple[Cell, ...]:
    answers = (
        f"{one.count} × “{one.answer}”" + (one.misconception and f": {one.misconception}")
        for one in question.wrong_answers
    )
    wrong = f"{question.wrong} of {question.asked}"
    counts = wrong, question.shown, question.unanswered - question.shown
    return question.item_title, question.question, *counts, "\n".join(answers)


def _table(
    headings: Sequence[str], rows: Iterable[Sequence[Cell]], stretched: Sequence[int] = ()
) -> QTableWidget:
    """Return a table that cannot be edited. The texts of the columns in ``stretched`` are wrapped."""
    listed = [*rows]
    table = QTableWidget(len(listed), len(headings))
    table.setHorizontalHeaderLabels(headings)
    table.setEditTriggers(QTableWidget.EditTrigger.NoEditTriggers)
    table.setSelectionBehavior(QTableWidget.SelectionBehavior.SelectRows)
    table.setVerticalScrollMode(QTableWidget.ScrollMode.ScrollPerPixel)
    table.setStyleSheet("QTableView::item { padding: 3px 6px; }")
    table.setTabKeyNavigation(False)
    table.setWordWrap(bool(stretched))
    table.verticalHeader().hide()
    for row, cells in enumerate(listed):
        for column, cell in enumerate(cells):
            table.setItem(row, column, _item(cell))
    header = table.horizontalHeader()
    header.setDefaultAlignment(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignBottom)
    header.setSectionResizeMode(QHeaderView.ResizeMode.ResizeToContents)
    if stretched:
        table.verticalHeader().setSectionResizeMode(QHeaderView.ResizeMode.ResizeToContents)
    for column in stretched:
        header.setSectionResizeMode(column, QHeaderView.ResizeMode.Stretch)
    return table


def _item(cell: Cell) -> _Item:
    if isinstance(cell, _Item):
        return cell
    return _Item(cell) if isinstance(cell, str) else _Item(f"{cell:g}", cell)
