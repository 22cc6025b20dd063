"""The row of a story's steps. It draws their pictures in the background."""

from collections.abc import Generator
from time import perf_counter

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent, QPixmap, QResizeEvent, QWheelEvent
from PySide6.QtWidgets import QApplication, QFrame, QScrollArea, QWidget

from raftviz.teaching.slides.story import Story, StoryStep
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.chunked_task import BackgroundTask
from raftviz.ui.teaching.slides.editor.hall_picture import HallPicture
from raftviz.ui.teaching.slides.editor.stop_card import StopCard

_GAP = 8

_NEAR = 16
"""Only this many steps around the middle of the view have a picture, because pictures need much memory."""


class StopRow(QScrollArea):
    """Shows a card for each step. ``current`` is the index of the selected one."""

    current_changed = Signal()
    """Emitted when another step is selected, or when the picture of the selected step has arrived."""
    typed = Signal()
    asked = Signal(StopCard)

    def __init__(self, context: AppContext, draft: Story, parent: QWidget) -> None:
        super().__init__(parent)
        self.setAccessibleName("Story steps")
        self.setAccessibleDescription(
            "Use the Left and Right keys to select a step, and Enter to edit its caption."
        )
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self._page, self._hall, self._draft = QWidget(), HallPicture(context, self), draft
        self.setWidget(self._page)
        self.cards: dict[int, StopCard] = {}
        """The cards by the indexes of their steps. A step gets its card when it comes near the view."""
        self.current = 0
        self._drawn: set[int] = set()
        self._is_paused = False
        self.drawing = BackgroundTask(self, perf_counter)
        self.horizontalScrollBar().valueChanged.connect(self._draw)
        application = QApplication.instance()
        assert isinstance(application, QApplication)
        application.focusChanged.connect(self._follow_focus)

    @property
    def card(self) -> StopCard:
        """The card of the selected step."""
        return self.card_at(self.current)

    @property
    def step(self) -> StoryStep:
        """The selected step."""
        return self._draft.steps[self.current]

    def pause(self) -> None:
        """Draw nothing until the next ``show_draft``, because drawing moves the story's run."""
        self._is_paused = True
        self.drawing.stop()

    def show_draft(self, draft: Story) -> None:
        """Show a version of the story. If it has a new vote, select the vote."""
        before, self._draft, self._is_paused = self._draft, draft, False
        if [part.prepared for part in draft.parts] != [part.prepared for part in before.parts]:
            self._drawn.clear()
        places, kept = {stop.name: at for at, stop in enumerate(draft.steps)}, draft.kept
        # Leaving a field changes the story before Qt reports where the focus has gone.
        old, self.current = [*self.cards.values()], self._step_with(self.window().focusWidget())
        self.cards = {places[card.name]: card for card in old if card.name in places}
        selected = before.steps[self.current].name
        self.current = places.get(selected, min(self.current, len(draft.steps) - 1))
        for at, card in self.cards.items():
            self._fill(card, at, is_kept=at in kept)
        width, height = self.card.width() + _GAP, self.card.height()
        self._page.resize(len(draft.steps) * width - _GAP, height)
        self.setFixedHeight(height + self.horizontalScrollBar().sizeHint().height() + _GAP // 2)
        self.horizontalScrollBar().setSingleStep(width // 3)
        known = {before.steps[at].name for at in before.votes}
        if added := [at for at in draft.votes if draft.steps[at].name not in known]:
            self.select(added[0])
        else:
            self.select(self.current, scrolls=len(draft.steps) != len(before.steps))
        for card in {*old} - {*self.cards.values()}:
            card.hide()
            card.deleteLater()

    def card_at(self, at: int) -> StopCard:
        """Return the card of the step with this index."""
        if at not in self.cards:
            card = self.cards[at] = StopCard(self._page)
            card.sentence.finished.connect(self.typed)
            card.ask.clicked.connect(lambda: self.asked.emit(card))
            self._fill(card, at, is_kept=at in self._draft.kept)
            card.show()
        return self.cards[at]

    def _fill(self, card: StopCard, at: int, *, is_kept: bool) -> None:
        card.show_step(self._draft, at, is_kept=is_kept)
        height = self._page.height() if len(self.cards) > 1 else card.sizeHint().height()
        card.setGeometry(at * (card.width() + _GAP), 0, card.width(), height)

    def select(self, at: int, *, scrolls: bool = True) -> None:
        """Select the step with this index. If a step has the focus, the focus follows."""
        self.current = max(0, min(at, len(self._draft.steps) - 1))
        card, focus = self.card, self.window().focusWidget()
        for other in self.cards.values():
            other.set_current(is_current=other is card)
        if self.isAncestorOf(focus) and not card.isAncestorOf(focus):
            card.setFocus()
        if scrolls:
            self.ensureVisible(card.geometry().center().x(), 0, 3 * card.width() // 2 + _GAP, 0)
        self._draw()
        self.current_changed.emit()

    @guarded
    def _follow_focus(self, _old: QWidget | None, new: QWidget | None) -> None:
        if (at := self._step_with(new)) != self.current:
            self.select(at, scrolls=False)  # A pressed button must stay below the pointer.

    def _step_with(self, focus: QWidget | None) -> int:
        """Return the index of the step whose card has this widget, or else that of the selected step."""
        found = (at for at, card in self.cards.items() if focus and card.isAncestorOf(focus))
        return next(found, self.current)

    def _draw(self) -> None:
        if not (self._is_paused or self.drawing.isActive()):
            self.drawing.begin(self._drawing())

    def _missing(self) -> list[int]:
        """Return the steps that need a picture, the most urgent one first. Forget distant pictures."""
        x = self.horizontalScrollBar().value() + self.width() // 2
        middle, steps = x // (self.card.width() + _GAP), range(len(self._draft.steps))
        order = sorted(steps, key=lambda at: (at != self.current, abs(at - middle)))
        for at in self.cards.keys() & order[_NEAR:]:
            self._drawn.discard(at)
            self.cards[at].picture.picture = QPixmap()
        return [at for at in order[:_NEAR] if at not in self._drawn]

    def _drawing(self) -> Generator[None, None, None]:
        draft = self._draft
        while missing := self._missing():
            for at in missing:
                self.card_at(at)
            at = missing[0]
            step = draft.steps[at]
            view = yield from self._hall.drawing(
                step.part.prepared, step.stop, draft.layout_of(step)
            )
            self.cards[at].show_view(view, step.part.decisions(step.index))
            self._drawn.add(at)
            if at == self.current:
                self.current_changed.emit()
            yield

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        if self.cards:
            self.select(self.current)

    @guarded
    def wheelEvent(self, event: QWheelEvent) -> None:
        """Scroll sideways, also with a wheel that only turns up and down."""
        bar, turn = self.horizontalScrollBar(), event.angleDelta()
        bar.setValue(bar.value() - 2 * (turn.x() or turn.y()))

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        targets: dict[int, int] = {
            Qt.Key.Key_Left: self.current - 1,
            Qt.Key.Key_Right: self.current + 1,
            Qt.Key.Key_Home: 0,
            Qt.Key.Key_End: len(self._draft.steps),
        }
        is_enter = event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter)
        if event.key() in targets and not self.card.sentence.hasFocus():
            self.select(targets[event.key()])
        elif is_enter and self.card.ask.hasFocus():
            self.card.ask.click()
        elif is_enter:
            self.card.sentence.setFocus()
            self.card.sentence.selectAll()
        else:
            event.ignore()
