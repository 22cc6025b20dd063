"""Lets the user press the buttons of the rows with the mouse, the keyboard or a screen reader."""

from collections.abc import Callable
from functools import partial

import attrs
from PySide6.QtCore import QEvent, QObject, QPoint, QPointF, Qt, Signal
from PySide6.QtGui import QAccessible, QContextMenuEvent, QFocusEvent, QKeyEvent, QMouseEvent
from PySide6.QtWidgets import QApplication, QMenu

from raftviz.core.analysis.position import HIGHEST_TERM
from raftviz.core.analysis.position_edits import PositionEdit
from raftviz.core.offers.clients import write_offer
from raftviz.core.offers.listing import offers_for
from raftviz.core.offers.members import leaders_changes
from raftviz.core.offers.mishaps import may_go_wrong, mishap_offers
from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.actions import types as acts
from raftviz.ui.base.qt.accessibility import Thing
from raftviz.ui.base.qt.hover import show_clickable
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_focus import say_selected
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.widgets.key_field import KeyField
from raftviz.ui.base.widgets.number_input import NumberValidator, number_in
from raftviz.ui.base.widgets.painted_area import PaintedArea
from raftviz.ui.stage.logs.moves.offers import MoveOffer, MoveOffers
from raftviz.ui.stage.logs.pieces import Piece
from raftviz.ui.stage.model.cards.moves import CardMoves
from raftviz.ui.stage.model.cards.offers import BoardCommand, MishapChoice
from raftviz.ui.stage.offer_menu import offer_menu

_Key = Qt.Key

_TAB_REASONS = Qt.FocusReason.TabFocusReason, Qt.FocusReason.BacktabFocusReason

_NO_MISHAP = "This move doesn't send any messages you could lose or hold."


class RowsInput(QObject):
    """Takes those events of the logs that are about moves. Without ``offers``, it takes none."""

    top_passed = Signal()
    """Emitted when the user presses Up in the first row."""
    move_wanted = Signal(object)
    """Emitted with the action that the user has chosen."""
    offer_taken = Signal(object)
    """Emitted with the ``Offer`` that the user has chosen in a menu."""
    edit_wanted = Signal(object)
    """Emitted with a ``PositionEdit``."""
    command_wanted = Signal(str)
    """Emitted with the id of a command of the window."""
    skip_wanted = Signal()
    """Emitted when the user wants to see the end of the running move."""
    menu_opening = Signal()
    """Emitted before the menu of a card is filled. A receiver can change the position."""
    _term_outdated = Signal()

    def __init__(self, view: PaintedArea, repaint: Callable[[], None]) -> None:
        super().__init__(view)
        self._view, self._repaint = view, repaint
        self.offers: MoveOffers | None = None
        self.model: CardMoves | None = None
        """The model that has found the ``offers``."""
        self._focused: tuple[int, str] | None = None
        """The key of the offer that the keyboard has chosen."""
        self._mouse: QPointF | None = None
        self._pressed: QPointF | None = None
        self._dragged: tuple[int, int] | None = None
        """The server and the index of the tile that the user drags."""
        self._term_state: object = None
        """The state of the cluster in which the last field for a term was opened."""
        view.installEventFilter(self)
        view.viewport().installEventFilter(self)

    # What the picture shows

    def offer_at(self, at: QPointF | None) -> MoveOffer | None:
        """Return the offer at a position."""
        if at is None or self.offers is None:
            return None
        return next(
            (offer for offer in self.offers.all if offer.box.contains(at.x(), at.y())), None
        )

    def takes_drag(self, at: QPointF) -> bool:
        """Return whether a position is on a button, or on a tile that can be dragged."""
        return bool(self.offer_at(at) or self._tile_at(at))

    def _server_at(self, at: QPointF | None) -> int:
        row = self.offers.grid.row_at(at.y()) if self.offers and at is not None else None
        return self.offers.table.rows[row].server if self.offers and row is not None else 0

    @property
    def _focused_offer(self) -> MoveOffer | None:
        """The offer with the focus. If a move has removed it, the first one of its row."""
        if self.offers is None or self._focused is None:
            return None
        in_row = [offer for offer in self.offers.all if offer.server == self._focused[0]]
        return min(in_row, key=lambda offer: offer.key != self._focused, default=None)

    def pieces(self) -> list[Piece]:
        """Return the buttons and slots, and what the move under the pointer would send."""
        offers, model, mouse = self.offers, self.model, self._mouse
        if offers is None or model is None:
            return []
        if self._dragged and mouse is not None and self._tile_at(self._pressed) == self._dragged:
            (leader, index), server = self._dragged, self._server_at(mouse)
            preview = model.preview(model.copy(leader, server, index) if server else None)
            if entry := model.draggable_entry(leader, index):
                tile = offers.dragged_tile(leader, entry, mouse.x(), mouse.y())
                return [*offers.pieces(None, 0, preview), tile]
        if pointed := self._focused_offer or self.offer_at(mouse):
            return [*offers.pieces(pointed, pointed.server, model.preview(pointed.move))]
        return [*offers.pieces(None, self._server_at(mouse))]

    def words(self, offer: MoveOffer) -> str:
        """Return what an offer does."""
        assert self.model is not None
        return self.model.title(offer.server, offer.move)

    def tooltip(self, offer: MoveOffer) -> str:
        """Return what an offer does, and how to let it go wrong."""
        if self.model and may_go_wrong(offer.move, self.model.state.moment):
            return f"{self.words(offer)}\nRight-click to make this move go wrong."
        return self.words(offer)

    def _spoken_words(self, offer: MoveOffer) -> str:
        """Lessons call the button for a write by its sign, so its description has the sign."""
        is_write = offer.place == "write"
        return f"{self.words(offer)}\nThe “+” on the card" if is_write else self.words(offer)

    def things(self) -> list[Thing]:
        """Return the offers as buttons for screen readers."""
        role, focused = QAccessible.Role.Button, self._focused_offer
        return [
            Thing(
                offer.key,
                self._spoken_words(offer),
                offer.box,
                partial(self._take, offer),
                {},
                role,
                offer == focused,
            )
            for offer in (self.offers.all if self.offers else ())
        ]

    def _take(self, offer: MoveOffer) -> None:
        if offer.move is BoardCommand.SKIP:
            self.skip_wanted.emit()
        elif offer.move is BoardCommand.ADD_SERVER:
            self.command_wanted.emit("add-server")
        elif offer.move is BoardCommand.CHANGE_MEMBERS:
            self.command_wanted.emit("change-members")
        elif offer.move is BoardCommand.WRITE and self.model:
            self.move_wanted.emit(write_offer(self.model.state.moment, offer.server).action)
        elif offer.move in (BoardCommand.MENU, BoardCommand.LEADERS_CHANGE):
            self._open_card_menu(offer)
        elif isinstance(offer.move, MishapChoice):
            self._offer_mishaps(offer, offer.move.move)
        elif not isinstance(offer.move, PositionEdit):
            self.move_wanted.emit(offer.move)
        elif offer.move.term is None:
            self.edit_wanted.emit(offer.move)
        else:
            self._ask_term(offer.move, offer.box)

    def _open_card_menu(self, offer: MoveOffer) -> None:
        self.menu_opening.emit()
        if self.model:
            moment = self.model.state.moment
            if offer.move is BoardCommand.LEADERS_CHANGE:
                listed = leaders_changes(moment, offer.server)
            else:
                listed = offers_for(moment, PickedServer(offer.server))
            self._open_below(offer, offer_menu(listed, self.offer_taken.emit, self._view))

    def _offer_mishaps(self, offer: MoveOffer, move: acts.Action) -> None:
        assert self.model is not None
        moment = self.model.state.moment
        menu = offer_menu(mishap_offers(moment, [move]), self.offer_taken.emit, self._view)
        if menu.isEmpty():
            menu.addAction(_NO_MISHAP).setEnabled(False)
        self._open_below(offer, menu)

    def _open_below(self, offer: MoveOffer, menu: QMenu) -> None:
        menu.popup(self._view.viewport().mapToGlobal(QPoint(*map(round, offer.box.at(0, 1)))))

    @property
    def _state(self) -> object:
        return self.model and self.model.state.moment.state

    def _ask_term(self, edit: PositionEdit, box: Box) -> None:
        """Cover a tile or a server with a field for its term. Enter or a click elsewhere accepts it.

        A text that's no term stays until the user corrects it, presses Esc, or changes the position.
        """
        self._term_outdated.emit()
        self._term_state = self._state
        field = KeyField(str(edit.term), self._view.viewport())
        field.setAccessibleName(edit.title)
        field.setValidator(NumberValidator(field, HIGHEST_TERM))
        field.setAlignment(Qt.AlignmentFlag.AlignCenter)
        field.setGeometry(*map(round, box))

        def close(*, accepts: bool) -> None:
            field.blockSignals(True)  # noqa: FBT003 - defined by Qt
            self._view.setFocus()
            field.hide()
            field.deleteLater()
            if accepts:
                self.edit_wanted.emit(attrs.evolve(edit, term=number_in(field.text()) or None))

        field.entered.connect(lambda: close(accepts=True))
        field.editingFinished.connect(lambda: close(accepts=True))
        self._term_outdated.connect(field.cancelled)
        field.cancelled.connect(lambda: close(accepts=False))
        field.show()
        field.setFocus()
        field.selectAll()

    # Events

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.Paint and self._term_state is not self._state:
            self._term_outdated.emit()
        if isinstance(event, QFocusEvent) and event.gotFocus() and event.reason() in _TAB_REASONS:
            self._focused = None  # Otherwise Tab would skip the offers up to the last used one.
            self._repaint()
        if isinstance(event, QContextMenuEvent):
            return self._handle_context_menu(event)
        if not isinstance(event, QKeyEvent | QMouseEvent) and event.type() != QEvent.Type.Leave:
            return False
        if self.offers is None:
            return False
        if isinstance(event, QKeyEvent):
            return self._handle_key(self.offers, event)
        if isinstance(event, QMouseEvent):
            return watched is not self._view and self._handle_mouse(event)
        self._mouse = None
        self._repaint()
        return False

    def _handle_context_menu(self, event: QContextMenuEvent) -> bool:
        by_key = event.reason() is QContextMenuEvent.Reason.Keyboard
        offer = self._focused_offer if by_key else self.offer_at(QPointF(event.pos()))
        if not (offer and self.model and may_go_wrong(offer.move, self.model.state.moment)):
            return False
        self._offer_mishaps(offer, offer.move)
        return True

    def _handle_mouse(self, event: QMouseEvent) -> bool:
        at, before = event.position(), self._mouse
        offer, self._mouse = self.offer_at(at), at
        if event.type() == QEvent.Type.MouseMove:
            pressed = self._pressed
            if (
                pressed is not None
                and (at - pressed).manhattanLength() >= QApplication.startDragDistance()
            ):
                self._dragged = self._tile_at(pressed)
            show_clickable(self._view.viewport(), offer is not None)
            is_same = offer == self.offer_at(before) and self._server_at(at) == self._server_at(
                before
            )
            if self._dragged or not is_same:
                self._focused = None
                self._repaint()
            return True
        if event.button() != Qt.MouseButton.LeftButton:
            return False
        if event.type() == QEvent.Type.MouseButtonRelease:
            self._release(at)
            return True
        self._pressed, self._focused = at, None
        self._view.note_input(by_keys=False)
        return offer is not None

    def _release(self, at: QPointF) -> None:
        dragged, pressed, offer = self._dragged, self._pressed, self.offer_at(at)
        # Until the mouse moves again, no preview of the next move covers the result of this one.
        self._dragged = self._pressed = self._mouse = None
        self._repaint()
        if dragged and self.model:
            (sender, index), server = dragged, self._server_at(at)
            if server not in (0, sender):
                # If the move is impossible, the session says why.
                move = self.model.copy(sender, server, index) or acts.Copy(sender, (server,), index)
                self.move_wanted.emit(move)
        elif offer is not None and offer == self.offer_at(pressed):
            self._take(offer)

    def _tile_at(self, at: QPointF | None) -> tuple[int, int] | None:
        """Return the server and the index of the tile that can be dragged at a position."""
        server = self._server_at(at)
        if self.offers is None or self.model is None or at is None or not server:
            return None
        index = self.offers.grid.index_at(at.x())
        return (server, index) if self.model.draggable_entry(server, index) else None

    def _handle_key(self, offers: MoveOffers, event: QKeyEvent) -> bool:
        """Go to another offer with Tab, to another row with Up and Down, and make the move with Enter."""
        key, focused = event.key(), self._focused_offer
        if key in (_Key.Key_Return, _Key.Key_Enter) and focused:
            event.accept()  # also instead of a shortcut
            if event.type() == QEvent.Type.KeyPress:
                self._take(focused)
            return True
        steps: dict[int, int] = {
            _Key.Key_Tab: 1,
            _Key.Key_Down: 1,
            _Key.Key_Backtab: -1,
            _Key.Key_Up: -1,
        }
        if event.type() != QEvent.Type.KeyPress or key not in steps:
            return False
        is_whiteboard = self.model and self.model.state.is_whiteboard
        if not (focused or is_whiteboard or key in (_Key.Key_Tab, _Key.Key_Backtab)):
            return False  # With the clock, the arrows select servers.
        ordered = offers.all[:: steps[key]]
        following = ordered[ordered.index(focused) + 1 :] if focused else ordered
        if focused and key in (_Key.Key_Up, _Key.Key_Down):
            servers = (offer.server for offer in following if offer.server != focused.server)
            self._focused = next(servers, focused.server), focused.key[1]
            if key == _Key.Key_Up and self._focused[0] == focused.server:
                self.top_passed.emit()
        else:
            self._focused = following[0].key if following else None
        self._repaint()
        if chosen := self._focused_offer:
            say_selected(self._view, chosen.key)
        return chosen is not None
