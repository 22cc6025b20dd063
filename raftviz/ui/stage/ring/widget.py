"""The widget with the cluster diagram: its mouse and keyboard input, and what screen readers say."""

from functools import partial

from PySide6 import QtGui
from PySide6.QtCore import QEvent, QPoint, QPointF, QRectF, QSize, Qt, Signal

from raftviz.core.offers.listing import offers_for
from raftviz.core.offers.offer import Offer, possible
from raftviz.core.session.selection import (
    Picked,
    PickedClient,
    PickedMessage,
    PickedServer,
    server_of,
)
from raftviz.ui.base.qt.accessibility import Thing
from raftviz.ui.base.qt.hover import show_tooltip
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_focus import say_entered, say_selected
from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.primitive_painter import paint_primitives
from raftviz.ui.base.theme.primitives import (
    Figure,
    round_stroke,
    rounded,
    segment,
)
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.model.tooltips import item_details, item_lines, message_tip, rules_lines
from raftviz.ui.stage.offer_menu import offer_menu
from raftviz.ui.stage.ring.display import RingDisplay
from raftviz.ui.stage.ring.message_data import MessageSign
from raftviz.ui.stage.ring.screen_reader_text import described_signs
from raftviz.ui.stage.ring.symbol_data import ServerSign
from raftviz.ui.stage.ring.touch.pointer import PointerInput


class ClusterCanvas(RingDisplay):
    """Shows the cluster diagram, and lets the user select objects and plan partitions."""

    picked = Signal(object)
    """Emitted with the object that the user clicked, or with None for the background."""
    context_wanted = Signal(object, QPoint)
    """Emitted to open the context menu of an object, or of the background (None).

    The second argument is the position on the screen.
    """
    command_wanted = Signal(str)
    """Emitted with the id of a command that the user chose in the diagram or in a screen reader."""
    offer_taken = Signal(object)
    """Emitted with the ``Offer`` that the user chose in a screen reader."""
    buttons_wanted = Signal()
    """Emitted when the user presses Enter to reach the actions of the selected object."""

    def __init__(self) -> None:
        super().__init__()
        self.is_in_lesson = False
        self._by_keys = False
        self.pointer = PointerInput(self)
        self.pointer.clicked.connect(self._click)
        self.setMouseTracking(True)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setAccessibleName(self.tr("Cluster"))

    # Painting

    @guarded
    def paintEvent(self, event: QtGui.QPaintEvent) -> None:  # noqa: ARG002
        """Paint the diagram, the line that the user is drawing, and the focus frame."""
        with QtGui.QPainter(self) as p:
            self._paint_picture(p)
            if self.pointer.stroke is not None:
                paint_stroke(p, self.pointer.stroke, self._theme)
            if self._by_keys and self.hasFocus():
                paint_focus(p, self.size(), self._theme)

    # Handle mouse input and support screen readers

    def accessible_things(self) -> list[Thing]:
        """Return all objects that screen readers can read, such as servers and messages."""
        picture, frame = self.picture, self._frame
        if picture is None or frame is None:
            return []
        moment, things = frame.state.moment, []
        details_of = partial(item_details, frame.state, self._time_us)
        for sign, words in described_signs(picture, details_of):
            picked = sign.picked
            offers = [] if moment.secrecy.hides_cluster else possible(offers_for(moment, picked))
            runs = {offer.label: partial(self._run, picked, offer) for offer in offers}
            pick, is_selected = partial(self._pick, picked), picked == picture.selected
            thing = Thing(picked, words, sign.box, pick, runs, selected=is_selected)
            things.append(self.answers.thing(thing, picked))
        if (rules := picture.rules) is not None:
            words = "\n".join((rules.words, *rules_lines(moment)))
            things.append(
                Thing("rules", words, rules.box, partial(self.command_wanted.emit, "variants"))
            )
        return things

    def _run(self, found: Picked, offer: Offer) -> None:
        self._pick(found)
        if offer.is_group:
            offer_menu(offer.choices, self.offer_taken.emit, self).popup(
                self.mapToGlobal(self.rect().center())
            )
        else:
            self.offer_taken.emit(offer)

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Show tooltips. Keep all keys of a drag, and the number keys of a plan, from the window."""
        if self.answers.handle(event):
            return True
        is_shortcut = event.type() is QEvent.Type.ShortcutOverride
        if (
            is_shortcut
            and isinstance(event, QtGui.QKeyEvent)
            and (self.pointer.is_pressed or self.planner.server_of(event))
        ):
            event.accept()
            return True
        return show_tooltip(self, event, self.tip_at, self._receiver_at) or super().event(event)

    def tip_at(self, where: QPointF) -> str:
        """Return the tooltip of the object at a point of the widget, or "" for an empty area."""
        if self._frame is None:
            return ""
        state = self._frame.state
        if self._is_on_rules(where):
            return "\n".join((*rules_lines(state.moment), "Click to turn bugs on or off"))
        found = self.picked_at(where)
        if isinstance(found, PickedMessage) and not self.only_answers:
            flight = state.cluster.flights[found.flight_id]
            can_drop = self.pointer.draggable(found) is not None
            return message_tip(state, self._time_us, flight, can_drop=can_drop)
        return self.answers.words(found, item_lines(state, self._time_us, found)) if found else ""

    def _receiver_at(self, where: QPointF) -> QRectF | None:
        """Return the area of the server or client to which the message at a point travels."""
        picture = self.picture
        sign = picture.sign(self.picked_at(where)) if picture else None
        if picture is None or not isinstance(sign, MessageSign):
            return None
        target = sign.trajectory.look.target
        receiver = picture.sign(PickedServer(target) if target > 0 else PickedClient(target))
        return QRectF(*receiver.box) if receiver else None

    @guarded
    def mousePressEvent(self, event: QtGui.QMouseEvent) -> None:
        """Begin a click, a drag or a line. Any other button cancels it."""
        self.pointer.cancel()
        if event.button() is Qt.MouseButton.LeftButton:
            self._by_keys = False
            self.pointer.press(event.position())
            self.update()

    @guarded
    def mouseMoveEvent(self, event: QtGui.QMouseEvent) -> None:
        here = event.position()
        if self.pointer.is_pressed:
            self.pointer.move(here)
        else:
            self.pointer.point_at(here, is_clickable=self._is_on_rules(here))

    @guarded
    def leaveEvent(self, event: QEvent) -> None:  # noqa: ARG002
        if not self.pointer.is_pressed:
            self.pointer.point_at(None)

    def _is_on_rules(self, where: QPointF) -> bool:
        """Return whether a point is on the badge that shows the enabled bugs."""
        mark = self.picture.rules if self.picture is not None else None
        return mark is not None and mark.box.contains(where.x(), where.y())

    @guarded
    def mouseReleaseEvent(self, event: QtGui.QMouseEvent) -> None:
        if event.button() is Qt.MouseButton.LeftButton:
            self.pointer.release(event.position())

    def _click(self, where: QPointF, found: Picked | None) -> None:
        if self.only_answers:
            self.answers.choose(found)
        elif self.planner.is_active:
            if isinstance(found, PickedServer):
                self.planner.move_server(found.id)
        elif self._is_on_rules(where):
            self.command_wanted.emit("variants")
        else:
            self._pick(found)

    def _pick(self, found: Picked | None) -> None:
        if not self.only_answers:
            self.set_selected(found)
            self.picked.emit(found)

    @guarded
    def contextMenuEvent(self, event: QtGui.QContextMenuEvent) -> None:
        """Open the context menu of the object under the mouse.

        The menu key opens the context menu of the selected object.
        """
        if self.only_answers:
            return
        if event.reason() is QtGui.QContextMenuEvent.Reason.Keyboard:
            server = self._selected_server()
            where = QPointF(server.x, server.y).toPoint() if server else self.rect().center()
            self.context_wanted.emit(self._selected, self.mapToGlobal(where))
        else:
            self.context_wanted.emit(self.picked_at(QPointF(event.pos())), event.globalPos())

    # Handle keyboard input

    def _selected_server(self) -> ServerSign | None:
        signs, chosen = self.picture.servers if self.picture else (), server_of(self._selected)
        return next((sign for sign in signs if sign.id == chosen), None)

    def _select_neighbor(self, step: int, *, wrap: bool) -> bool:
        """Select the next server on the ring, or the previous server if ``step`` is -1.

        After the last server, select the first one. If ``wrap`` is False, return False instead.
        """
        picture = self.picture
        if picture is None or not picture.servers or self.only_answers:
            return False
        numbers = [sign.id for sign in picture.servers]
        server = self._selected_server()
        first_place = 0 if step > 0 else -1
        place = numbers.index(server.id) + step if server else first_place
        if server and not wrap and not 0 <= place < len(numbers):
            return False
        self._by_keys = True
        self._pick(PickedServer(numbers[place % len(numbers)]))
        return True

    @guarded
    def keyPressEvent(self, event: QtGui.QKeyEvent) -> None:
        """Handle the arrow keys, which select servers, the keys for a planned partition, Esc and Enter."""
        step = _STEPS.get(Qt.Key(event.key()))
        if self.pointer.is_pressed:
            if event.key() == Qt.Key.Key_Escape:
                self.pointer.cancel()
        elif step is not None:
            self._select_neighbor(step, wrap=True)
        elif self.planner.press_key(event):
            return
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.buttons_wanted.emit()
        else:
            super().keyPressEvent(event)

    @guarded(default=False)
    def focusNextPrevChild(self, forward: bool) -> bool:  # noqa: FBT001 - defined by Qt
        """Select the next server with Tab. After the last server, focus the next widget."""
        if self._by_keys and self._select_neighbor(1 if forward else -1, wrap=False):
            return True
        return super().focusNextPrevChild(forward)

    @guarded
    def focusInEvent(self, event: QtGui.QFocusEvent) -> None:
        """If the focus came from the keyboard, show the focus frame and select a server."""
        reason, backwards = event.reason(), Qt.FocusReason.BacktabFocusReason
        keys = (Qt.FocusReason.TabFocusReason, backwards, Qt.FocusReason.ShortcutFocusReason)
        # A widget that vanishes passes the focus on as Tab does. The main window then blocks the signals.
        is_passed_on = self.signalsBlocked() or (self._moment and self._moment.staging.is_slide)
        self._by_keys = reason in keys and not is_passed_on
        if self._by_keys and not self.only_answers:
            say_entered(self)
            if server := self._selected_server():
                say_selected(self, PickedServer(server.id))
            else:
                self._select_neighbor(-1 if reason is backwards else 1, wrap=True)
        super().focusInEvent(event)

    @guarded
    def focusOutEvent(self, event: QtGui.QFocusEvent) -> None:
        """Hide the focus frame and cancel a drag."""
        self._by_keys = False
        self.pointer.cancel()
        super().focusOutEvent(event)


_STEPS = dict.fromkeys((Qt.Key.Key_Right, Qt.Key.Key_Down), 1)
_STEPS |= dict.fromkeys((Qt.Key.Key_Left, Qt.Key.Key_Up), -1)


def paint_stroke(p: QtGui.QPainter, stroke: LineSegment, theme: Theme) -> None:
    """Paint the line with which the user separates two groups of servers."""
    p.setRenderHint(QtGui.QPainter.RenderHint.Antialiasing)
    dashed = round_stroke(theme.accent, 3.2, 3, 2.2)
    paint_primitives(p, [Figure(segment(stroke[:2], stroke[2:]), dashed)])


def paint_focus(p: QtGui.QPainter, size: QSize, theme: Theme) -> None:
    """Paint a frame that shows that the diagram has the keyboard focus."""
    frame = Box(2, 2, size.width() - 4, size.height() - 4)
    paint_primitives(p, [Figure(rounded(frame, 8), round_stroke(theme.accent, 2))])
