"""The folded texts of a step, with one line each."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFrame

from raftviz.system.platforms.keyboard import native_keys
from raftviz.teaching.lessons.passages import folded_line
from raftviz.teaching.lessons.running.passage_texts import PassageText
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.task_result import is_won, only_plays
from raftviz.ui.base.qt.announcements import UNSPOKEN
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.widgets.buttons import WrappingButton
from raftviz.ui.base.widgets.labels import READING_SCALE, text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.teaching.lessons.controller import LessonController

_MEANINGS = {"↶": "Text", "✓": "Done", "✗": "Answered wrongly"}


class FoldedLine(WrappingButton):
    """Opens a text with its picture. While the text is open, the button is checked."""

    def __init__(self, text: PassageText, run: LessonRun, lessons: LessonController) -> None:
        words = native_keys(folded_line(map(run.current.block_at, text.blocks)))
        is_watched = only_plays(run.current, run.current.block_at(text.blocks[0]))
        mark = "✓" if text.is_result and not is_watched else "↶"
        if (answer := run.current.answers.get(text.blocks[0])) and not answer.is_right:
            is_guess = answer.question.is_guess and not lessons.is_homework
            mark = "✗" if answer.is_scored and not is_guess else "↶"
        super().__init__(f"{mark}  {words}")
        self.passage_text = text
        self.setProperty("won", is_won(run.current, text.blocks[0]))
        self.setFont(changed_font(self.font(), READING_SCALE))
        self.setAccessibleName(f"{_MEANINGS[mark]}: {words}")
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setCheckable(True)
        if run.passages.opened and run.passages.opened.text == text:
            self.setChecked(True)
            self.setToolTip("Return to where you were.")
            self.clicked.connect(lessons.steps.read_on)
        else:
            self.setToolTip("Show this passage with its picture.")
            self.clicked.connect(lambda _=False: lessons.steps.open_passage(text))

    def _lines(self, room: int) -> list[str]:
        return [self.fontMetrics().elidedText(self.text(), Qt.TextElideMode.ElideRight, room)]


class FoldedLines(QFrame):
    """The lines below their heading."""

    def __init__(
        self, title: str, texts: list[PassageText], run: LessonRun, lessons: LessonController
    ) -> None:
        super().__init__()
        self.setProperty(UNSPOKEN, "true")
        self.setObjectName("folded-lines")
        self.setAccessibleName(f"{title} passages")
        heading = text_label(title, tone="muted", bold=True, wraps=False)
        lines = (FoldedLine(text, run, lessons) for text in texts)
        column_layout(self, heading, *lines, margins=(0, 4, 0, 8), spacing=2)
