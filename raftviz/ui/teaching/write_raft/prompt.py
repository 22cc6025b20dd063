"""The text above the student's code: what the function decides, and how to use its arguments."""

from html import escape

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QSizePolicy

from raftviz.teaching.write_raft.exercises import exercise_of
from raftviz.teaching.write_raft.starting_code import sample_of, type_help
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.python_code import code_block
from raftviz.ui.base.widgets.safe_html import PageBrowser
from raftviz.ui.base.widgets.whole_contents import page_height

_FEWEST_LINES = 3


class Prompt(PageBrowser):
    """Takes the height of its text, and scrolls if the code or the outcome needs the room."""

    def __init__(self) -> None:
        super().__init__("What this function decides", margin=0)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Maximum)
        self.document().documentLayout().documentSizeChanged.connect(self.updateGeometry)

    def show_exercise(self, rule: str, theme: Theme) -> None:
        """Show a rule's task, a sample call, and the members of the types that it works with."""
        exercise = exercise_of(rule)
        first, *rest = exercise.task.split("\n\n")
        if exercise.section:
            first = f"{first.removesuffix('.')} ({exercise.section})."
        parts = [f'<p style="margin: 0 0 6px 0">{escape(text)}</p>' for text in (first, *rest)]
        if exercise.sample:
            parts.append(code_block(sample_of(exercise), theme))
        rows = "".join(
            f'<tr><td style="padding-right: 12px">{code_block(code, theme).replace("pre-wrap", "pre")}</td>'
            f'<td style="color: {theme.muted}">{escape(meaning)}</td></tr>'
            for code, meaning in type_help(rule)
        )
        if rows:
            parts.append(f'<table style="margin-top: 6px">{rows}</table>')
        self.setHtml("".join(parts))

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        return QSize(0, page_height(self))

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        return QSize(0, min(page_height(self), _FEWEST_LINES * self.fontMetrics().lineSpacing()))
