"""One step in the strip: its small picture, its sentence, and the button *Ask here*."""

from collections.abc import Callable

from PySide6.QtCore import QEvent, Qt, QTimer, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent, QKeySequence, QPainter, QPaintEvent, QPixmap
from PySide6.QtWidgets import QFrame, QPlainTextEdit, QPushButton, QWidget

from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.teaching.slides.story import Story
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import word_scale
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.teaching.slides.editor.hall_picture import HALL_SIZE, HallView

_WIDTH, _MARGIN = 224, 6
_LEFT_OUT_OPACITY = 0.35


class ScaledPicture(QWidget):
    """Shows a picture as large as it fits."""

    def __init__(self) -> None:
        super().__init__()
        self.picture, self._is_pale = QPixmap(), False

    def show_picture(self, picture: QPixmap, *, is_pale: bool) -> None:
        """Replace the picture."""
        self.picture, self._is_pale = picture, is_pale
        self.update()

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        if self.picture.isNull():
            return
        size = self.picture.size().scaled(self.size(), Qt.AspectRatioMode.KeepAspectRatio)
        smooth = Qt.TransformationMode.SmoothTransformation
        small = self.picture.scaled(size * self.devicePixelRatioF(), mode=smooth)
        with QPainter(self) as painter:
            painter.setOpacity(_LEFT_OUT_OPACITY if self._is_pale else 1)
            painter.drawPixmap(0, 0, size.width(), size.height(), small)


class SentenceField(QPlainTextEdit):
    """A field for plain text. The teacher finishes a sentence with Enter, or by leaving the field."""

    finished = Signal()

    def __init__(self, card: QWidget) -> None:
        super().__init__(tabChangesFocus=True)
        self.setFixedHeight(4 * self.fontMetrics().lineSpacing() + 20)
        self._card, self._known = card, ""
        self.is_proposal = False
        """Whether raftviz has written the text, so that typing replaces it."""

    def show_text(self, text: str) -> None:
        """Replace the text, unless the teacher is typing."""
        if self.toPlainText() == self._known != text:
            self.setPlainText(text)
            self._known = self.toPlainText()

    @property
    def is_typed(self) -> bool:
        """Whether the teacher has changed the text since ``take_typed``."""
        return self.toPlainText() != self._known

    def take_typed(self) -> str | None:
        """Return the text if the teacher has changed it since the last call."""
        before, self._known = self._known, self.toPlainText()
        self.document().clearUndoRedoStacks()
        return None if before == self._known else self._known

    def store(self, change: Callable[[str], object]) -> None:
        """Call ``change`` with the text. If it raises, the text stays in the field and still counts as typed."""
        change(self.toPlainText())
        self.take_typed()

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Unless the teacher is typing, leave Undo and Redo to the strip."""
        if isinstance(event, QKeyEvent) and event.type() == QEvent.Type.ShortcutOverride:
            keys, document = QKeySequence.StandardKey, self.document()
            if (event.matches(keys.Undo) and not document.isUndoAvailable()) or (
                event.matches(keys.Redo) and not document.isRedoAvailable()
            ):
                return False
        return super().event(event)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self._card.setFocus()
            self.finished.emit()
        else:
            super().keyPressEvent(event)

    @guarded
    def focusInEvent(self, event: QFocusEvent) -> None:
        super().focusInEvent(event)
        if self.is_proposal and event.reason() != Qt.FocusReason.PopupFocusReason:
            QTimer.singleShot(0, self, self.selectAll)  # The click itself clears the selection.

    @guarded
    def focusOutEvent(self, event: QFocusEvent) -> None:
        super().focusOutEvent(event)
        if event.reason() != Qt.FocusReason.PopupFocusReason:
            self.finished.emit()


class StopCard(QFrame):
    """Shows a step. Its picture and its decisions arrive later than its sentence."""

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        self.setProperty("card", "true")
        self.name, self.is_kept, self.is_vote = "", True, False
        self.is_outcome = False
        """Whether the class has just voted on a decision of this step."""
        self.decisions: list[DecisionQuestion] = []
        self.heading, self.picture = text_label(tone="muted", wraps=False), ScaledPicture()
        self.sentence, self.ask = SentenceField(self), QPushButton(autoDefault=False)
        self.ask.setObjectName("ask-here")
        self.ask.setProperty("small", "true")
        policy = self.ask.sizePolicy()
        policy.setRetainSizeWhenHidden(True)
        self.ask.setSizePolicy(policy)
        self.setFixedWidth(round(_WIDTH * word_scale()))
        self.picture.setFixedHeight(
            (_WIDTH - 2 * _MARGIN) * HALL_SIZE.height() // HALL_SIZE.width()
        )
        foot = row_layout(None, self.heading, None, self.ask)
        column_layout(self, self.picture, self.sentence, foot, margins=_MARGIN, spacing=4)
        self.set_current(is_current=False)

    def show_step(self, story: Story, at: int, *, is_kept: bool) -> None:
        """Show what is known about the step with this index without drawing it."""
        steps = story.steps
        step = steps[at]
        draft, stop = step.part, step.stop
        self.is_kept, self.is_vote = is_kept, bool(stop.state and stop.state.is_asking)
        if step.name != self.name:
            self.decisions, self.picture.picture = [], QPixmap()
        if step.name != self.name or stop.sentence:
            self.sentence.show_text(stop.sentence)
        self.name, self.sentence.is_proposal = step.name, story.is_proposal(step)
        self.is_outcome = (
            isinstance(draft.question, DecisionQuestion) and draft.asked == step.index - 1
        )
        applies = {
            "poll": self.is_vote,
            "answer": self.is_outcome,
            "left out": not is_kept,
            "other branch": draft.can_ask and not draft.is_on_first_branch(step.index),
        }
        marks = [mark for mark in applies if applies[mark]]
        self.heading.setText(" · ".join((str(at + 1), *marks)))
        self.setAccessibleName(", ".join((f"Step {at + 1} of {len(steps)}", *marks)))
        when = ", shown before the poll" if self.is_vote else ""
        self.sentence.setAccessibleName(f"Caption for step {at + 1}{when}")
        self.picture.show_picture(self.picture.picture, is_pale=not is_kept)
        self.ask.setEnabled(draft.can_ask)
        self._show_button()

    def show_view(self, view: HallView, decisions: list[DecisionQuestion]) -> None:
        """Show what the hall sees and reads at this step, and whether it can vote here."""
        self.decisions = decisions
        self.picture.show_picture(view.picture, is_pale=not self.is_kept)
        self.sentence.show_text(view.sentence)
        self.sentence.setPlaceholderText(view.question)
        self.setAccessibleDescription(f"{view.sentence} {view.question}".strip())
        self._show_button()

    def _show_button(self) -> None:
        offered = None if self.is_vote or self.is_outcome else next(iter(self.decisions), None)
        self.ask.setText(f"Ask here: {offered.decision_name}" if offered else "Remove poll")
        self.ask.setToolTip(offered.question if offered else "")
        is_shown = self.ask.isEnabled() and (self.is_vote or offered is not None)
        if not is_shown and self.window().focusWidget() is self.ask:
            self.setFocus()  # Otherwise, Qt moves the focus out of the row.
        self.ask.setVisible(is_shown)

    def set_current(self, *, is_current: bool) -> None:
        """Set whether this is the selected step. Tab visits only that step."""
        set_style_property(self, "focused", "true" if is_current else "")
        policy = Qt.FocusPolicy.StrongFocus if is_current else Qt.FocusPolicy.ClickFocus
        for widget in (self, self.sentence, self.ask):
            widget.setFocusPolicy(policy)
