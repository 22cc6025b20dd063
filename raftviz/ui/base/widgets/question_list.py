"""A column of links to the *Why?* questions about the displayed time."""

from collections.abc import Sequence

from PySide6.QtCore import QEvent, QSize, Qt, Signal
from PySide6.QtWidgets import QWidget

from raftviz.core.explain.pages.answer import WhyQuestion
from raftviz.ui.base.qt.menu_keys import keep_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.buttons import WrappingButton
from raftviz.ui.base.widgets.layouts import column_layout

_ROWS = 6


class QuestionLink(WrappingButton):
    """A line in a list of questions."""

    padding_px = 14

    def __init__(self, text: str, least_lines: int = 1) -> None:
        super().__init__(text)
        self._least_lines = least_lines
        self.setProperty("question", "true")

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        """Add the height of the lines that a short text leaves free."""
        lines = max(len(self._lines(self.width() - self.padding_px)), 1)
        free_lines = max(self._least_lines - lines, 0)
        return super().sizeHint() + QSize(0, free_lines * self.fontMetrics().lineSpacing())

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Let Up and Down move the focus through the list."""
        return keep_keys(event, (Qt.Key.Key_Up, Qt.Key.Key_Down)) or super().event(event)

    def nextCheckState(self) -> None:
        """Do not toggle on a click, because the list decides which question is checked."""


class QuestionList(QWidget):
    """Shows a link for each question, in a row that has room for ``least_lines`` lines or more."""

    asked = Signal(object)
    """Emitted with the subject of the question that the user has chosen."""

    def __init__(self, least_lines: int = 1) -> None:
        super().__init__()
        self.setAccessibleName("Questions about this moment")
        self.questions: Sequence[WhyQuestion | None] = ()
        self.links = [QuestionLink("", least_lines) for _ in range(_ROWS)]
        column_layout(self, *self.links, margins=0, spacing=0)
        for row, link in enumerate(self.links):
            link.clicked.connect(lambda _=False, row=row: self._ask(row))
            link.hide()

    def _ask(self, row: int) -> None:
        if question := self.questions[row]:
            self.asked.emit(question.subject)

    def show_questions(
        self, questions: Sequence[WhyQuestion | None], current: WhyQuestion | None = None
    ) -> None:
        """Show these questions, and mark the ``current`` one. None leaves a row empty."""
        if not (questions or self.questions):
            return
        self.questions = questions
        for link, question in zip(self.links, questions, strict=False):
            if (title := str(question.title) if question else "") != link.text():
                link.setText(title)
                link.setAccessibleName(title)
            link.setEnabled(question is not None)
            link.setCheckable(current is not None and question is current)
            link.setChecked(question is current)
        for row, link in enumerate(self.links):
            link.setVisible(row < len(questions))
