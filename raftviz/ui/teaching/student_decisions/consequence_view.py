"""The numbered story of a story player, and the one button that leads through it."""

from collections.abc import Callable

from PySide6.QtCore import QEvent, Qt, QTimer, Signal
from PySide6.QtWidgets import QFrame, QScrollArea, QWidget

from raftviz.ui.base.qt.announcements import UNSPOKEN
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.buttons import WrappingButton
from raftviz.ui.base.widgets.labels import PROSE_SCALE, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.stories.player import StoryPlayer
from raftviz.ui.stories.story import SideStory

WATCH = "Watch what happens"
SKIP = "Skip to the end"
BOTH_ENDINGS = "Show both endings"
SAME_BAD_LUCK = "Try Raft's answer with the same bad luck"


class _SentenceRow(QFrame):
    """A numbered sentence. It calls ``point`` with its ``move`` when the pointer enters, and with 0 when it leaves."""

    def __init__(self, mark: str, sentence: str, move: int, point: Callable[[int], object]) -> None:
        super().__init__()
        self._move, self._point = move, point
        number = text_label(mark, scale=PROSE_SCALE, wraps=False)
        number.setProperty(UNSPOKEN, "true")
        words = text_label(sentence, scale=PROSE_SCALE)
        row_layout(self, number, (words, 1), margins=0, spacing=6)
        for label in (number, words):
            label.setAlignment(Qt.AlignmentFlag.AlignTop)

    @guarded
    def enterEvent(self, _: QEvent) -> None:
        self._point(self._move)

    @guarded
    def leaveEvent(self, _: QEvent) -> None:
        self._point(0)


class GrowingStory(QWidget):
    """Adds the sentence of each move when the picture has shown it, and the outcome after the last one."""

    move_pointed = Signal(int)

    def __init__(self) -> None:
        super().__init__()
        self.rows: dict[int, QWidget] = {}
        """The sentences by the numbers of their moves."""
        self.sentences: list[str] = []
        self._opening = text_label(scale=PROSE_SCALE)
        self.outcome = text_label(tone="strong", scale=PROSE_SCALE)
        self._moves = column_layout(None, margins=0, spacing=6)
        column_layout(self, self._opening, self._moves, self.outcome, margins=0, spacing=8)

    def tell(self, story: SideStory, moves: int, *, shows_endings: bool) -> None:
        """Show the story up to this move. While the stage ``shows_endings``, it has the outcome."""
        self._opening.setText(story.opening)
        for move, sentence in enumerate(story.run.texts[:moves], 1):
            if not sentence or move in self.rows:
                continue
            at = len(self.sentences)
            self.sentences.append(sentence)
            mark = story.numbers[at] if story.numbers else f"{at + 1}."
            self.rows[move] = row = _SentenceRow(mark, sentence, move, self.move_pointed.emit)
            self._moves.addWidget(row)
            row.show()
        if shows_endings:
            self.outcome.clear()
        elif moves == story.moves:
            self.outcome.setText(story.endings[0].text if story.endings else story.outcome)
        for label in (self._opening, self.outcome):
            label.setVisible(bool(label.text()))

    def mark_move(self, number: int) -> None:
        """Tint the sentence of the move with this number, or none for 0."""
        for move, row in self.rows.items():
            set_style_property(row, "pointed", move == number)


class ConsequenceView(QWidget):
    """Shows the state of a story player, which can outlive this widget.

    The widgets of the ``conclusion`` appear when the story is finished, and then the button calls ``go_on``.
    """

    def __init__(
        self,
        player: StoryPlayer,
        go_on: Callable[[], object],
        *conclusion: QWidget,
        go_on_text: str = "Continue",
        tells_moves: bool = True,
    ) -> None:
        super().__init__()
        self._player, self._go_on, self._conclusion = player, go_on, conclusion
        self._go_on_text, self._tells_moves = go_on_text, tells_moves
        self.story = GrowingStory()
        self.main = WrappingButton("")
        self.main.clicked.connect(self._press)
        column_layout(self, *self._parts(), margins=0, spacing=8)
        self.setFocusProxy(self.main)
        self._shown = "", 0
        self._wants_focus = False
        self._scroller = QTimer(self, singleShot=True, interval=30)
        self._scroller.timeout.connect(self._scroll)
        self.story.move_pointed.connect(player.point_at_move)
        player.move_pointed.connect(self.story.mark_move)
        player.changed.connect(self._refresh)
        self._refresh()

    def _parts(self) -> list[QWidget]:
        return [self.story, *self._conclusion, self.main]

    @property
    def _is_over(self) -> bool:
        return self._player.is_finished

    def _press(self) -> None:
        if self._is_over:
            self._go_on()
        else:
            self._player.go_on()

    def _button_text(self, story: SideStory) -> str:
        player, endings = self._player, SAME_BAD_LUCK if story.has_bad_luck else BOTH_ENDINGS
        if player.is_finished:
            return self._go_on_text
        if player.is_at_turn:
            return endings if story.run.turning_stop == story.moves else "Play the rest"
        if not player.has_begun:
            return endings if story.skips_moves else WATCH
        if story.turning_texts and not player.has_turned:
            return "Skip to the first difference"
        return SKIP

    def _refresh(self) -> None:
        player, found = self._player, self._player.story
        text = self._button_text(found) if found else "Working out what happens…"
        description = " ".join(found.turning_texts) if found and player.is_at_turn else ""
        if player.endings is not None:
            description = player.endings.accessibleDescription()
        self.main.setText(text)
        self.main.setAccessibleName(text)
        self.main.setAccessibleDescription(description)
        self.main.setEnabled(found is not None)
        is_playing = player.has_begun and not (self._is_over or player.is_at_turn)
        set_style_property(self.main, "primary", not is_playing)
        self._tell(found)
        for widget in self._conclusion:
            widget.setVisible(self._is_over)
        if (text, player.told_moves) != self._shown:
            self._wants_focus |= text != self._shown[0]
            self._scroller.start()
        self._shown = text, player.told_moves

    def _tell(self, story: SideStory | None) -> None:
        player = self._player
        self.story.setVisible(bool(story) and self._tells_moves and player.is_on_stage)
        if story:
            self.story.tell(story, player.told_moves, shows_endings=player.endings is not None)

    def _scroll(self) -> None:
        """Keep the button visible. The keys must press it, and not go to the next question."""
        if self._wants_focus:
            self._wants_focus = False
            self.main.setFocus()
        area = self.parentWidget()
        while area is not None and not isinstance(area, QScrollArea):
            area = area.parentWidget()
        if area is not None:
            area.ensureWidgetVisible(self.main, 0, 4)
