"""Follows the mouse in the cluster diagram: pointing, clicking, dragging objects and drawing lines."""

from collections.abc import Callable
from functools import partial

import attrs
from PySide6.QtCore import QObject, QPointF, Qt, Signal
from PySide6.QtWidgets import QApplication

from raftviz.core.session.selection import (
    Picked,
    PickedClient,
    PickedLink,
    PickedMessage,
    PickedServer,
    PickedSite,
    server_of,
)
from raftviz.core.sim.actions.types import Copy, Drop, Partition, PlaceServer, ReachVoters
from raftviz.ui.base.qt.hover import show_clickable
from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.stage.ring.display import RingDisplay
from raftviz.ui.stage.ring.planned_partition import groups_split_by
from raftviz.ui.stage.ring.touch import drag_actions as effects

_HINT_GAP = 6


@attrs.frozen
class _Press:
    """Where the user has pressed the mouse button, the object there, and the object that a drag moves."""

    at: QPointF
    found: Picked | None
    dragged: effects.Draggable | None
    can_draw: bool
    """Whether the line of a partition can begin here."""


class PointerInput(QObject):
    """Turns the mouse events of a diagram into clicks, actions and planned partitions."""

    clicked = Signal(QPointF, object)
    """Emitted with the position of a click, and with the object there or None."""
    held = Signal(bool)
    """Emitted when the user presses or releases the mouse button. In between, the time must stand still."""

    def __init__(self, canvas: RingDisplay) -> None:
        super().__init__(canvas)
        self._canvas = canvas
        self.can_perform: Callable[[type], bool] = lambda _: True
        """A function that returns whether the user can perform a kind of action now."""
        self.card_at: Callable[[QPointF], int] = lambda _: 0
        """A function that returns the server whose card is at a point beside the diagram, or 0."""
        self.draws_partitions = True
        """Whether a drag on empty space draws the line of a partition."""
        self._hovered: Picked | None = None
        self._press: _Press | None = None
        self.is_dragging = False
        """Whether the user is dragging an object or drawing a line."""
        self.stroke: LineSegment | None = None
        """The line that the user is drawing."""
        self.hint = text_label(wraps=False)
        self.hint.setParent(canvas)
        self.hint.setObjectName("hint")
        self.hint.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.hint.hide()

    @property
    def is_pressed(self) -> bool:
        """Whether the user holds the mouse button down."""
        return self._press is not None

    def draggable(self, found: Picked | None) -> effects.Draggable | None:
        """Return the object that moves if the user drags ``found``. A vote moves its candidate."""
        moment = self._canvas.moment
        if moment is None or self._canvas.only_answers:
            return None
        if isinstance(found, PickedMessage):
            is_free = found.flight_id in moment.state.flights and not self._canvas.planner.is_active
            return found if is_free and self.can_perform(Drop) else None
        server = server_of(found)
        kinds = (Partition, ReachVoters, Copy) if moment.network.is_whiteboard else (Partition,)
        can_move = len(moment.state.hosts) > 1 and any(map(self.can_perform, kinds))
        can_move |= bool(moment.network.sites) and self.can_perform(PlaceServer)
        return PickedServer(server) if server and can_move else None

    # Pointing

    def point_at(self, at: QPointF | None, *, is_clickable: bool = False) -> None:
        """Show that the object at a point can be touched. None means that the mouse has left."""
        canvas, found = self._canvas, None if at is None else self._canvas.picked_at(at)
        if canvas.only_answers:
            show_clickable(canvas, canvas.answers.point_at(found))
            return
        if self.draggable(found):
            canvas.setCursor(Qt.CursorShape.OpenHandCursor)
        else:
            show_clickable(canvas, is_clickable or found is not None)
        before, self._hovered = self._hovered, found
        if found != before:
            canvas.set_hovered(found)

    # Clicking and dragging

    def _aimed_at(self, at: QPointF) -> Picked | None:
        """Return the object at a point, or the marked message that has moved on from there."""
        found = self._canvas.picked_at(at)
        is_missed = found is None or isinstance(found, PickedLink | PickedMessage | PickedSite)
        is_marked = isinstance(self.draggable(self._hovered), PickedMessage)
        return self._hovered if is_missed and is_marked else found

    def takes_drag(self, at: QPointF) -> bool:
        """Return whether a drag from a point moves an object, or changes the partition being planned."""
        return self._canvas.planner.is_active or self.draggable(self._aimed_at(at)) is not None

    def press(self, at: QPointF) -> None:
        """Take hold of the object at a point."""
        found = self._aimed_at(at)
        is_empty = not isinstance(found, PickedServer | PickedClient | PickedMessage)
        can_draw = is_empty and self.draws_partitions
        can_draw |= isinstance(found, PickedMessage) and self._canvas.planner.is_active
        self._press = _Press(at, found, self.draggable(found), can_draw)
        self.held.emit(True)  # noqa: FBT003 - a signal has no keywords

    def move(self, at: QPointF) -> None:
        """Move the dragged object or the end of the line, and say what releasing does."""
        canvas, press = self._canvas, self._press
        moment, picture = canvas.moment, canvas.picture
        if press is None or moment is None or picture is None or not self._has_begun(press, at):
            return
        path, reach = _path(press, at), 20.0
        x, y = min(max(at.x(), 0), canvas.width()), min(max(at.y(), 0), canvas.height())
        if press.dragged is None:
            self.stroke, words = path, effects.line_hint(moment, picture, path)
            is_ready = bool(groups_split_by(picture, path))
        else:
            words, run = self._effect(press.dragged, path)
            is_ready, sign = run is not None, picture.sign(press.dragged)
            reach = max(reach, sign.box.h / 2 + 4 if sign else 0)
        canvas.set_dragged(press.dragged, x, y)
        self._show_hint(words, Box.around(x, y, reach, reach), is_ready=is_ready)

    def _has_begun(self, press: _Press, at: QPointF) -> bool:
        """Return whether the user is dragging."""
        is_far = (at - press.at).manhattanLength() >= QApplication.startDragDistance()
        can_draw = press.can_draw and self.can_perform(Partition) and not self._canvas.only_answers
        if is_far and not self.is_dragging and (press.dragged or can_draw):
            self.is_dragging = True
            self.point_at(None)
            shapes = Qt.CursorShape
            self._canvas.setCursor(shapes.ClosedHandCursor if press.dragged else shapes.CrossCursor)
        return self.is_dragging

    def _effect(
        self, dragged: effects.Draggable, path: LineSegment
    ) -> tuple[str, Callable[[], None] | None]:
        """Return the hint for a dragged object, and the function that releasing it calls."""
        canvas = self._canvas
        moment, picture, planner = canvas.moment, canvas.picture, canvas.planner
        if moment is None or picture is None or picture.sign(dragged) is None:
            return "", None
        if planner.is_active and isinstance(dragged, PickedServer):
            words = f"{moment.naming.name(dragged.id)} to the other side"
            if not effects.leaves_side(picture, dragged.id, path):
                return f"Drag {words}", None
            return f"Release to move {words}", lambda: planner.move_server(dragged.id)
        card = self.card_at(QPointF(path.x2, path.y2)) if moment.network.is_whiteboard else 0
        effect = effects.drag_effect(moment, picture, dragged, path, card)
        return effect.hint, partial(canvas.acted.emit, effect.action) if effect.action else None

    def _show_hint(self, words: str, anchor: Box, *, is_ready: bool) -> None:
        """Show a hint above the pointer. At the top of the diagram, show it below the pointer."""
        hint = self.hint
        hint.setText(words)
        set_style_property(hint, "ready", is_ready)
        hint.adjustSize()
        x = min(anchor.x + (anchor.w - hint.width()) / 2, self._canvas.width() - hint.width())
        above = anchor.y - hint.height() - _HINT_GAP
        y = above if above > 0 else anchor.y + anchor.h + _HINT_GAP
        hint.move(max(0, round(x)), round(y))
        hint.setVisible(bool(words))

    def release(self, at: QPointF) -> None:
        """Finish a click, a drag or a line."""
        canvas, press, was_dragging = self._canvas, self._press, self.is_dragging
        self.cancel()
        if press is None or canvas.picture is None:
            return
        if not was_dragging:
            self.clicked.emit(press.at, press.found)
        elif press.dragged is None:
            canvas.planner.divide(groups_split_by(canvas.picture, _path(press, at)))
        elif run := self._effect(press.dragged, _path(press, at))[1]:
            run()

    def cancel(self) -> None:
        """Let go of the object or the line, without any effect."""
        if self._press is None:
            return
        was_dragging, self.is_dragging = self.is_dragging, False
        self._press = self.stroke = None
        if was_dragging:
            self.hint.hide()
            self._canvas.unsetCursor()
            self._canvas.set_dragged(None)
        self.held.emit(False)  # noqa: FBT003 - a signal has no keywords


def _path(press: _Press, at: QPointF) -> LineSegment:
    return LineSegment(press.at.x(), press.at.y(), at.x(), at.y())
