"""The folded texts of a step, with one line each. An earlier text stays whole if it can."""

from PySide6.QtCore import QSize, Qt
from PySide6.QtWidgets import QFrame

from raftviz.system.platforms.keyboard import native_keys
from raftviz.teaching.lessons.markup.pointer_marks import pointers_in
from raftviz.teaching.lessons.model.blocks import Prose
from raftviz.teaching.lessons.model.passages import (
    folded_line,
    has_only_words,
    lasting_paragraphs,
    plain_paragraphs,
)
from raftviz.teaching.lessons.running.passage_texts import PassageText
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.task_result import is_won, only_plays
from raftviz.ui.base.qt.announcements import UNSPOKEN
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.text_wrap import shortened_to_fit, wrapped_lines
from raftviz.ui.base.widgets.buttons import BUTTON_PADDING_PX, WrappingButton
from raftviz.ui.base.widgets.labels import READING_SCALE, text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.teaching.lessons.control.controller import LessonController

EARLIER = "Earlier"

_MEANINGS = {"↶": "Text", "✓": "Done", "✗": "Wrong answer"}


class FoldedLine(WrappingButton):
    """Opens a text with its picture. While the text is open, the button is checked."""

    def __init__(self, text: PassageText, run: LessonRun, lessons: LessonController) -> None:
        """Create the line for a text. It begins with ✓ or ✗ for a result, and otherwise with ↶."""
        blocks = [*map(run.current.block_at, text.blocks)]
        words = native_keys(folded_line(blocks))
        is_watched = only_plays(run.current, run.current.block_at(text.blocks[0]))
        mark = "✓" if text.is_result and not is_watched else "↶"
        if (answer := run.current.answers.get(text.blocks[0])) and not answer.is_right:
            is_guess = answer.question.is_guess and not lessons.is_homework
            mark = "✗" if answer.is_scored and not is_guess else "↶"
        super().__init__(f"{mark}  {words}")
        self.passage_text = text
        self.is_whole = False
        self.has_only_words = all(map(has_only_words, blocks))
        sources = (
            block.text if isinstance(block, Prose) else block.linked_text for block in blocks
        )
        self.links = [link for source in sources for link, _ in pointers_in(source)]
        self.stale_links: set[str] = set()
        self._blocks = blocks
        self._mark, self._paragraphs = f"{mark}  ", [*map(native_keys, plain_paragraphs(blocks))]
        self.setProperty("won", is_won(run.current, text.blocks[0]))
        self.setFont(changed_font(self.font(), READING_SCALE))
        self.setAccessibleName(f"{_MEANINGS[mark]}: {words}")
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setCheckable(True)
        if run.passages.opened and run.passages.opened.text == text:
            self.setChecked(True)
            self.setToolTip("Go back to where you were.")
            self.clicked.connect(lessons.steps.read_on)
        else:
            self.setToolTip("Show this passage and its picture again.")
            self.clicked.connect(lambda _=False: lessons.steps.open_passage(text))

    def set_stale_links(self, links: set[str]) -> None:
        """Leave out the sentences with these links, which the picture no longer shows."""
        if links != self.stale_links:
            self.stale_links = links
            self._paragraphs = [*map(native_keys, lasting_paragraphs(self._blocks, links))]
            self._wrap()

    def set_whole(self, *, whole: bool) -> None:
        """Show all lasting sentences, or only one line."""
        self.is_whole = whole
        self._wrap()

    def added_height(self, width: int) -> int:
        """Return how many pixels the whole text needs below its first line, in a button of this width."""
        metrics, lines = self.fontMetrics(), self._whole_lines(width - BUTTON_PADDING_PX)
        return metrics.size(0, "\n".join(lines)).height() - metrics.size(0, self._mark).height()

    def _whole_lines(self, room: int) -> list[str]:
        width_of = self.fontMetrics().horizontalAdvance
        margin = width_of(self._mark)
        indent = " " * round(margin / width_of(" "))
        lines = (
            line
            for paragraph in self._paragraphs
            for line in wrapped_lines(paragraph, room - margin, width_of)
        )
        return [(indent if at else self._mark) + line for at, line in enumerate(lines)]

    def _lines(self, room: int) -> list[str]:
        if self.is_whole:
            return self._whole_lines(room)
        width_of = self.fontMetrics().horizontalAdvance
        return [shortened_to_fit(self.text(), lambda text: width_of(text) <= room)]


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
        self.title = title
        self._lines = [FoldedLine(text, run, lessons) for text in texts]
        column_layout(self, heading, *self._lines, margins=(0, 4, 0, 8), spacing=2)

    def fit(self, room: QSize, *, may_open: bool) -> None:
        """Keep texts whole as far as the room allows.

        Prose gets the room before finished work, and a newer text before an older one.
        """
        added = sum(line.added_height(line.width()) for line in self._lines if line.is_whole)
        spare = room.height() - self.sizeHint().height() + added
        newest_first = reversed(self._lines)
        for line in sorted(newest_first, key=lambda line: line.passage_text.is_result):
            height = line.added_height(room.width())
            fits = line.has_only_words and not line.isChecked() and height <= spare
            is_whole = fits and (line.is_whole or may_open)
            if is_whole:
                spare -= height
            if is_whole != line.is_whole:
                line.set_whole(whole=is_whole)
                self.updateGeometry()
