"""The text above the student's code: what the function decides, and how to use its arguments."""

from collections.abc import Iterator
from html import escape
from math import ceil

from PySide6.QtCore import QRectF, QSize
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QSizePolicy

from raftviz.teaching.write_raft.exercises import (
    Exercise,
    exercise_of,
    sample_arguments,
    sample_result,
)
from raftviz.teaching.write_raft.starting_code import type_help
from raftviz.teaching.write_raft.value_text import named_arguments, value_text
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import EXERCISE_CODE_POINTS
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.python_code import code_block
from raftviz.ui.base.widgets.safe_html import PageBrowser
from raftviz.ui.base.widgets.whole_contents import page_height

_MOST_KEPT_LINES = 7
"""When room is short, the task stays in view up to this many lines."""


class Prompt(PageBrowser):
    """Takes the height of its text, and scrolls if the code or the outcome needs the room."""

    def __init__(self) -> None:
        super().__init__("What this function decides", margin=0)
        self._paragraphs = 0
        """The number of paragraphs in the task."""
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Maximum)
        self.document().documentLayout().documentSizeChanged.connect(self.updateGeometry)

    def show_exercise(self, rule: str, theme: Theme) -> None:
        """Show a rule's task, a sample call, and the members of the types that it works with."""
        exercise = exercise_of(rule)
        first, *rest = exercise.task.split("\n\n")
        if exercise.section:
            first = f"{first.removesuffix('.')} ({exercise.section})."
        parts = [f'<p style="margin: 0 0 6px 0">{escape(text)}</p>' for text in (first, *rest)]
        self._paragraphs = len(parts)
        if exercise.sample:
            parts.append(code_block(_sample_text(exercise), theme, points=EXERCISE_CODE_POINTS))
        rows = "".join(
            f'<tr><td style="padding-right: 12px">{code_block(code, theme).replace("pre-wrap", "pre")}</td>'
            f'<td style="color: {theme.muted}">{escape(meaning)}</td></tr>'
            for code, meaning in type_help(rule)
        )
        if rows:
            parts.append(f'<table style="margin-top: 6px">{rows}</table>')
        self.setHtml("".join(parts))
        self._hide_cut_line()

    def _lines(self) -> Iterator[QRectF]:
        document = self.document()
        for block in map(document.findBlockByNumber, range(document.blockCount())):
            top, layout = document.documentLayout().blockBoundingRect(block).top(), block.layout()
            for number in range(layout.lineCount()):
                yield layout.lineAt(number).rect().translated(0, top)

    def _hide_cut_line(self) -> None:
        """End the visible text between two lines."""
        room = self.contentsRect().height()
        tops = (line.top() for line in self._lines() if line.top() < room < line.bottom() - 1)
        self.setViewportMargins(0, 0, 0, room - int(min(tops, default=room)))

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._hide_cut_line()

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        return QSize(0, page_height(self))

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        document = self.document()
        last = document.findBlockByNumber(max(0, self._paragraphs - 1))
        task = ceil(document.documentLayout().blockBoundingRect(last).bottom())
        return QSize(0, min(task, _MOST_KEPT_LINES * self.fontMetrics().lineSpacing()))


def _sample_text(exercise: Exercise) -> str:
    """Return the sample with the names that the student's code uses, as *Show where* shows a call."""
    arguments = named_arguments(exercise.rule, sample_arguments(exercise))
    # A line may only break between two arguments.
    values = ", ".join(f"{name} = {value}".replace(" ", "\u00a0") for name, value in arguments)
    return f"# For example, it returns {value_text(sample_result(exercise))} for:\n{values}"
