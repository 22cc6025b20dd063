"""A column of links to the *Why?* questions about the displayed time."""

from collections.abc import Sequence

from PySide6.QtCore import QEvent, Qt, Signal
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QWidget

from raftviz.core.explain.pages.answer import WhyQuestion
from raftviz.ui.base.qt.menu_keys import keep_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.buttons import WrappingButton
from raftviz.ui.base.widgets.layouts import column_layout

_ROWS = 6


class _QuestionLink(WrappingButton):
    padding_px = 14

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Let Up and Down move the focus through the list."""
        return keep_keys(event, (Qt.Key.Key_Up, Qt.Key.Key_Down)) or super().event(event)

    def nextCheckState(self) -> None:
        """Do not toggle on a click, because the list decides which question is checked."""


class QuestionList(QWidget):
    """Shows a link for each question, and a last one for the command ``tutor``. Without questions, it is empty."""

    asked = Signal(object)
    """Emitted with the subject of the question that the user has chosen."""

    def __init__(self, tutor: QAction) -> None:
        super().__init__()
        self.setAccessibleName("Questions about this moment")
        self.questions: Sequence[WhyQuestion] = ()
        self.links = [_QuestionLink("") for _ in range(_ROWS)]
        self.tutor_link = _QuestionLink("Another question? Copy this run for a tutor")
        self.tutor_link.setProperty("question", "true")
        self.tutor_link.clicked.connect(tutor.trigger)
        self.tutor_link.hide()
        self._tutor = tutor
        tutor.enabledChanged.connect(self._show_tutor_link)
        column_layout(self, *self.links, self.tutor_link, margins=0, spacing=0)
        for row, link in enumerate(self.links):
            link.setProperty("question", "true")
            link.clicked.connect(lambda _=False, row=row: self._ask(row))
            link.hide()

    def _show_tutor_link(self) -> None:
        self.tutor_link.setVisible(bool(self.questions) and self._tutor.isEnabled())

    def _ask(self, row: int) -> None:
        self.asked.emit(self.questions[row].subject)

    def show_questions(
        self, questions: Sequence[WhyQuestion], current: WhyQuestion | None = None
    ) -> None:
        """Show these questions, and mark the ``current`` one."""
        if not (questions or self.questions):
            return
        self.questions = questions
        for link, question in zip(self.links, questions, strict=False):
            if (title := str(question.title)) != link.text():
                link.setText(title)
                link.setAccessibleName(title)
            link.setCheckable(question is current)
            link.setChecked(question is current)
        for row, link in enumerate(self.links):
            link.setVisible(row < len(questions))
        self._show_tutor_link()
