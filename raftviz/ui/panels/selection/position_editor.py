"""The field with the position as text. Each edit, here or on the whiteboard, opens a new whiteboard."""

from contextlib import nullcontext, suppress
from functools import partial
from weakref import WeakKeyDictionary

from PySide6.QtCore import QEvent, QSignalBlocker, QTimer, Signal
from PySide6.QtWidgets import QPlainTextEdit, QWidget

from raftviz.core.analysis.clusters import NoPositionError, position_at, stated_position
from raftviz.core.analysis.position import Position
from raftviz.core.analysis.position_edits import PositionEdit
from raftviz.core.analysis.position_text import position_text, read_position
from raftviz.core.session.positions import position_session
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Edit
from raftviz.system.input_errors import ScriptError
from raftviz.ui.base.activities import (
    Activities,
)
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.stage.widget import Stage

_PAUSE_MS = 350
"""The text is read when the user has stopped typing for this time."""

_LINES = 5


class PositionEditor(QWidget):
    """Shows the position of the displayed moment, and opens the one that the user types, pastes or clicks."""

    changed = Signal()
    """Emitted when the text has been read."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context, self._controller = context, context.controller
        self._logs = context.get(Stage).logs
        self._typed: WeakKeyDictionary[Session, tuple[int, Position]] = WeakKeyDictionary()
        """For each whiteboard that the user has set up, the number of events of the setup, and its position."""
        self._shown: Position | None = None
        self._series: tuple[Session, ...] = ()
        """The whiteboards that have followed each other by edits."""
        self._written_in: Session | None = None
        self._is_editing = False
        self.mistake = ""
        """Why the text is no position, or an empty text."""
        self.text = QPlainTextEdit(
            tabChangesFocus=True, placeholderText="Type logs like “S1: 1 1 2”"
        )
        self.text.setAccessibleName("The terms in each log")
        self.text.setLineWrapMode(QPlainTextEdit.LineWrapMode.NoWrap)
        self._pause = QTimer(self, singleShot=True, interval=_PAUSE_MS)
        self._pause.timeout.connect(self.read)
        self.text.textChanged.connect(self._wait_for_pause)
        self.text.setToolTip(
            "Type or paste logs, starting with S1's. You can add “leader”, “down”, or “term 4”."
        )
        self.editing = small_button(
            "edit", "Edit tiles", self._follow_editing, "Click tiles and servers to change them"
        )
        self.editing.setCheckable(True)
        self._logs.moves.edit_wanted.connect(self._edit)
        column_layout(self, self.text, margins=0)
        self._fit()

    def _fit(self) -> None:
        self.text.setFixedHeight(_LINES * self.fontMetrics().lineSpacing() + 20)

    @guarded
    def changeEvent(self, event: QEvent) -> None:
        super().changeEvent(event)
        if event.type() == QEvent.Type.FontChange:
            self._fit()

    @property
    def typed(self) -> Position | None:
        """The position as the user gave it, if no move has changed it. It knows which terms were left open."""
        session = self._controller.session
        count, position = self._typed.get(session, (0, None))
        return position if count == session.count else None

    @property
    def has_opened_session(self) -> bool:
        """Whether an edit of the position, or its undo, has opened the current session."""
        return self._controller.own_session in self._series

    @property
    def _is_unfinished(self) -> bool:
        """Whether the user has typed a text in this run that isn't a position yet."""
        is_here = self._written_in is self._controller.session
        is_open = self.mistake or self._pause.isActive()
        return bool(is_here and is_open and self.text.toPlainText().strip())

    def _wait_for_pause(self) -> None:
        self._written_in = self._controller.session
        self._pause.start()

    def follow(self) -> None:
        """Show the position of the displayed moment, unless the text already means it."""
        try:
            position, around = position_at(self._controller.session.moment)
            shown = self.typed or (None if around.skipped else stated_position(position))
        except NoPositionError:
            shown = self.typed
        session = self._controller.session
        can_edit = session.is_on_whiteboard and not session.staging.permissions.is_strict
        self.editing.setVisible(shown is not None and can_edit)
        self._follow_editing()
        if shown != self._shown and not self._is_unfinished:
            self._shown, self.mistake = shown, ""
            with suppress(ScriptError):
                if read_position(self.text.toPlainText()) == shown:
                    return
            with QSignalBlocker(self.text):
                self.text.setPlainText(position_text(shown) if shown else "")

    def _follow_editing(self) -> None:
        is_editing = self.editing.isChecked() and not self.editing.isHidden()
        if is_editing != self._is_editing:
            self._is_editing = is_editing
            self._logs.set_editing(editing=is_editing)

    def stop(self) -> None:
        """Let clicks on the whiteboard make moves again."""
        self._pause.stop()
        self.editing.setChecked(False)
        self._follow_editing()

    def read(self) -> None:
        """Open the position in the text. After a mistake, the text and the whiteboard stay."""
        self._pause.stop()
        try:
            position, self.mistake = read_position(self.text.toPlainText()), ""
        except ScriptError as error:
            self.mistake = f"Can't read these logs: {error}."
        else:
            if position != self.typed:
                self.open(position)
        self.changed.emit()

    def _edit(self, edit: PositionEdit) -> None:
        if self._shown is not None:
            self.open(edit.applied_to(self._shown))

    def open(self, position: Position) -> None:
        """Open a whiteboard with a position, and with the changed rules of the user's previous whiteboard.

        *Undo* leads back to the previous whiteboard, with its moves.
        """
        before = self._controller.own_session
        is_own = not before.spoilers.has_author and not before.history.is_bug_hunt
        keeps_rules = is_own and before.is_on_whiteboard and before.moment.named_variants
        session = position_session(position, before.moment.network.variants if keeps_rules else ())
        earlier = self._series
        if before not in earlier:
            earlier = (before,) if before.is_on_whiteboard else ()
        self._typed[session] = session.count, position
        show = partial(self._show, (*earlier, session))
        self._context.get(DocumentController).keep_before(show, tells=not earlier)

    def _show(self, series: tuple[Session, ...]) -> None:
        is_edit, self._series = self._controller.own_session in self._series, series
        with self._context.get(Activities).within() if is_edit else nullcontext():
            self._controller.open(series[-1])
        if series[:-1]:
            # Opening a session clears the undo stack, which must not happen while the stack runs an undo.
            back = partial(QTimer.singleShot, 0, self, partial(self._show, series[:-1]))
            series[-1].on_edit(Edit("edit the position", back, lambda: None))
        self._context.update_actions()
