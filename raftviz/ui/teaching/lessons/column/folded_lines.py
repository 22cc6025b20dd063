"""The folded texts of a step, behind one line. Only the premise of the open work stays whole."""

from collections.abc import Sequence

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFrame, QPushButton

from raftviz.system.platforms.keyboard import native_keys
from raftviz.teaching.lessons.markup.pointer_marks import pointers_in
from raftviz.teaching.lessons.model.blocks import Prose
from raftviz.teaching.lessons.model.passages import (
    folded_line,
    has_only_words,
    lasting_paragraphs,
    plain_paragraphs,
)
from raftviz.teaching.lessons.running.folding import Folding
from raftviz.teaching.lessons.running.passage_texts import PassageText
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import StepProgress
from raftviz.teaching.lessons.running.task_result import is_won, only_plays
from raftviz.ui.base.qt.announcements import UNSPOKEN
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.text_wrap import shortened_to_fit, wrapped_lines
from raftviz.ui.base.widgets.buttons import WrappingButton
from raftviz.ui.base.widgets.labels import READING_SCALE
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.teaching.lessons.control.controller import LessonController

_MEANINGS = {"↶": "Text", "✓": "Done", "✗": "Wrong answer"}


def premise_of(step: StepProgress, folding: Folding) -> list[PassageText]:
    """Return the texts on which the open work builds: all since the student last solved or answered something."""
    premise: list[PassageText] = []
    for text in folding.texts:
        if text.is_result and not only_plays(step, step.block_at(text.blocks[0])):
            premise = []
        else:
            premise.append(text)
    return [] if step.is_done else premise


class FoldedLine(WrappingButton):
    """Opens a text with its picture. While the text is open, the button is checked."""

    def __init__(
        self, text: PassageText, run: LessonRun, lessons: LessonController, *, is_premise: bool
    ) -> None:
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
        is_opened = run.passages.opened is not None and run.passages.opened.text == text
        self.is_whole = is_premise and not is_opened and all(map(has_only_words, blocks))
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
        if is_opened:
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
    """A heading that opens the list of its texts. Those of the ``premise`` are always visible."""

    def __init__(
        self,
        title: str,
        texts: Sequence[PassageText],
        run: LessonRun,
        lessons: LessonController,
        premise: Sequence[PassageText] = (),
    ) -> None:
        super().__init__()
        self.setProperty(UNSPOKEN, "true")
        self.setObjectName("folded-lines")
        self.setAccessibleName(f"{title} passages")
        self.title, self.is_open = title, False
        lines = [FoldedLine(text, run, lessons, is_premise=text in premise) for text in texts]
        self._folded = [line for line in lines if line.passage_text not in premise]
        self.heading = QPushButton()
        self.heading.setFont(changed_font(self.font(), READING_SCALE))
        self.heading.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.heading.setCursor(Qt.CursorShape.PointingHandCursor)
        self.heading.clicked.connect(lambda: self.set_open(is_open=not self.is_open))
        column_layout(self, self.heading, *lines, margins=(0, 0, 0, 6), spacing=2)
        self.heading.setVisible(bool(self._folded))
        self.set_open(is_open=any(line.isChecked() for line in self._folded))

    def set_open(self, *, is_open: bool) -> None:
        """Show a line for each folded text, or only the heading."""
        self.is_open = is_open
        self.heading.setText(f"{'▾' if is_open else '▸'}  {self.title} ({len(self._folded)})")
        verb = "Hide" if is_open else "Show"
        self.heading.setAccessibleName(f"{verb} the {self.title.lower()} passages")
        for line in self._folded:
            line.setVisible(is_open)
