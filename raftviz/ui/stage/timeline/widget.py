"""The timeline widget. It emits signals for the user's clicks and does not change the session."""

from collections.abc import Sequence
from functools import partial
from typing import TYPE_CHECKING

import attrs
from PySide6.QtCore import QEvent, QPointF, QRectF, Qt, QTimer, Signal
from PySide6.QtGui import QColor, QMouseEvent, QPainter, QResizeEvent, QShowEvent

from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.reference.panel_titles import panel_title
from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.branch_index import SLICE, Indexes
from raftviz.core.session.selection import Picked, PickedMessage, server_of
from raftviz.core.sim.history import History, Moment
from raftviz.core.sim.units import NEVER
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.accessibility import Thing
from raftviz.ui.base.qt.hover import show_clickable
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.time_axis import TimeScale
from raftviz.ui.base.widgets.pixmap_cache import PixmapCache
from raftviz.ui.base.widgets.time_chart import TimeChart
from raftviz.ui.stage.timeline.bookmark_flags import FlagSign
from raftviz.ui.stage.timeline.chart_cache import PaintedChart
from raftviz.ui.stage.timeline.click_target import ClickTarget

if TYPE_CHECKING:
    from raftviz.ui.stage.timeline.index import TimelineIndex
    from raftviz.ui.stage.timeline.labels import Violation
    from raftviz.ui.stage.timeline.renderer import Found, TimelineRenderer

# Importing numpy takes as long as importing the rest of raftviz. The first frame shows no events,
# so it does not need numpy. Import the modules that need numpy only after this frame.
# ruff: noqa: PLC0415

HINT = native_keys(
    "Drag to move through time. Scroll to zoom. Double-click to show the whole branch.\n"
    "Press F8 for the legend."
)

_FIRST_US_PER_PX = 420.0
"""The initial zoom in µs per pixel. It shows one election and the first heartbeats."""


def _secrets(moment: Moment) -> tuple[int, bool]:
    """Return the number of events that the timeline may reveal, and whether it shows terms."""
    known_count = moment.known_count if moment.known_count < len(moment.branch) else NEVER
    return known_count, moment.secrecy.shows_terms


class TimelineView(TimeChart):
    """The diagram of the servers and messages of one branch over time.

    A line marks the current time.
    """

    SIZE, LEAST_SIZE = (900, 220), (200, 84)  # five servers

    message_picked = Signal("qlonglong")  # type: ignore[arg-type]  # IDs can exceed 32 bits
    """Emitted when the user clicks a message. The argument is the id of the message."""
    event_picked = Signal(int)
    """Emitted when the user clicks an action or a change of a server's state, such as an election.

    The argument is the number of the event.
    """
    bookmark_picked = Signal(object)
    """Emitted when the user clicks a bookmark. The argument is this ``Bookmark``."""

    _first_painted = Signal()

    def __init__(self) -> None:
        """Create an empty timeline, which has no branch to show yet."""
        super().__init__(_FIRST_US_PER_PX)
        self._chart, self._kept = PaintedChart(), PixmapCache()
        self._history: History | None = None
        self._indexes: Indexes[TimelineIndex] | None = None
        self._index: TimelineIndex | None = None
        """The index of the shown branch, or None while events must still be read."""
        self._progress_text = ""
        """How many events have been read. If all events have been read, this text is empty."""
        self._next_slice = QTimer(self, singleShot=True)
        self._next_slice.timeout.connect(self._read_on)
        self._ready = self._is_playing = False
        self._is_opening = False
        """Whether the timeline still has to scroll to the last thing that happened."""
        self._first: Moment | None = None
        """The moment without events that the timeline shows as soon as it becomes visible."""
        self._first_painted.connect(self._show_first, Qt.ConnectionType.QueuedConnection)
        self._violations: tuple[Violation, ...] = ()
        self._marked: Sequence[Bookmark] = ()
        self._flagged: tuple[Bookmark, ...] = ()
        """The bookmarks that have a flag."""
        self._flagged_for: tuple[object, ...] = ()
        self.shows_bookmarks = True
        self._selected: Picked | None = None
        self._renderer: TimelineRenderer | None = None
        self._hovered: Found | None = None
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setAccessibleName(panel_title("timeline"))
        self.setAccessibleDescription(HINT)

    # Update the displayed data

    def show_moment(self, moment: Moment) -> None:
        """Show the branch of ``moment``, with a vertical line at the time of ``moment``."""
        if moment.history is not self._history:
            self._history, self._indexes = moment.history, None
            self._moment = self._index = None
            self._reset_window()
        if not self._ready and not len(moment.branch):
            self._first = moment
            self.viewport().update()
            return
        from raftviz.ui.stage.timeline.index import timeline_indexes

        self._ready, self._first = True, None
        before, self._moment = self._moment, moment
        if self._indexes is None:
            self._indexes = timeline_indexes(moment.history)
        if not self._next_slice.isActive():  # otherwise, ``_read_on`` reads the next events soon
            self._index, self._progress_text = self._indexes.read_on(moment.branch, SLICE), ""
            if self._index is None:
                self._progress_text = self._indexes.progress_text(moment.branch)
                self._next_slice.start(0)
        same = before is not None and before.branch is moment.branch
        at_end = moment.count >= len(moment.branch)
        end_us = max(moment.branch.forked_us, moment.branch.time_at(len(moment.branch)))
        head = max(end_us, moment.time_us if at_end else 0, self.head_us if same else 0)
        self._window.begins_us = moment.branch.begins_us
        self._window.show(moment.time_us, head, self._grain())
        if self._is_opening and self._index is not None:
            self._is_opening = False
            self._open(self._index, moment)
        # The name of a bookmark often says how the run ends.
        marked = self._marked if self.shows_bookmarks and not moment.secrecy.hides_marks else ()
        if (key := (moment.branch, tuple(marked))) != self._flagged_for:
            self._flagged_for = key
            self._flagged = tuple(flag for flag in marked if flag.is_on(moment.branch))
        renderer = self._renderer
        if (
            renderer is None
            or not same
            or renderer.index is not self._index
            or renderer.scale is not self.scale
            or (renderer.known_count, renderer.shows_terms) != _secrets(moment)
            or not renderer.still_shows(
                head, len(renderer.index), self._flagged, roughly=self._is_playing
            )
        ):
            self._forget()
        self.viewport().update()

    def show_last_activity(self) -> None:
        """Show the last thing that happened, and not the heartbeats after it."""
        self._is_opening = self._moment is not None
        self._read_on()

    def _open(self, index: "TimelineIndex", moment: Moment) -> None:
        begins_us = moment.branch.begins_us
        if moment.history.is_from_logs:  # logs contain no idle heartbeats
            self._window.open_on(begins_us, self.head_us)
        else:
            first_us, last_us = index.last_activity(moment.count) or (begins_us, begins_us)
            self._window.open_on(first_us, last_us, index.legible_us(last_us))

    @guarded
    def _read_on(self) -> None:
        if self._moment is not None:
            self.show_moment(self._moment)

    @guarded
    def _show_first(self) -> None:
        """Paint the empty timeline, because the user has opened it before the first event."""
        if self._first is not None:
            self._ready = True
            self.show_moment(self._first)

    def _restyle(self) -> None:
        super()._restyle()
        self._kept = PixmapCache()
        self._forget()

    def set_violations(self, violations: "Sequence[Violation]") -> None:
        """Mark the times at which properties of Raft are violated.

        Each violation has a time in µs, the ids of the servers that violate the property,
        and the name of the property.
        """
        if tuple(violations) != self._violations:
            self._violations = tuple(violations)
            self._forget()

    def set_playing(self, *, playing: bool) -> None:
        """Set whether time passes. Only then may a long run wait for its next pixel to show new events."""
        if playing != self._is_playing:
            self._is_playing = playing
            self._forget()

    def set_bookmarks(self, marked: Sequence[Bookmark]) -> None:
        """Set the bookmarks to show."""
        self._marked = marked

    def set_selected(self, selected: Picked | None) -> None:
        """Mark the name of the selected server, or show the selected message."""
        if selected != self._selected:
            self._selected = selected
            self.viewport().update()

    @property
    def scale(self) -> TimeScale:
        """The visible time range."""
        return self._window.scale

    @property
    def head_us(self) -> int:
        """The end of the simulated time in µs."""
        return self._window.head_us

    def look_like(self, scale: TimeScale) -> None:
        """Show this time range."""
        if scale != self.scale:
            self._window.look(scale)
            self._forget()

    def read_with(self, history: History, indexes: "Indexes[TimelineIndex]") -> None:
        """Use the events of a history that have been read already."""
        self._history, self._indexes = history, indexes
        self._moment = self._index = None

    def _grain(self) -> int:
        """Return the smallest distance by which the timeline can scroll without becoming blurred.

        If the scale factor of the screen is 1.5, for example, this distance is 2 pixels.
        """
        ratio = self.devicePixelRatioF()
        return next((grain for grain in (1, 2, 4) if (grain * ratio).is_integer()), 1)

    def _window_changed(self) -> None:
        """Paint the new time range."""
        self._forget()

    def _forget(self) -> None:
        self._renderer = None
        self._hovered = None
        self.viewport().update()

    def _shown(self) -> "TimelineRenderer | None":
        """Return the object that paints the timeline.

        If nothing has been shown yet, or if events must still be read, return None.
        """
        ratio = self.devicePixelRatioF()
        if self._moment is None or self._index is None:
            return None
        if self._renderer is None or self._renderer.ratio != ratio:
            from raftviz.ui.stage.timeline.renderer import TimelineRenderer

            index, height = self._index, self.viewport().height()
            look = (self.scale, self._style, height, ratio, self._chart, self._kept)
            signs = (self._violations, self._flagged)
            self._renderer = TimelineRenderer(
                index, self.head_us, *look, *signs, *_secrets(self._moment)
            )
            is_complete = (
                self._renderer.picture.has_heartbeats and not self._renderer.picture.streams
            )
            self.setToolTip(HINT if is_complete else f"Zoom in to see all messages.\n{HINT}")
        return self._renderer

    # Handle Qt events

    def _paint(self, painter: QPainter, area: QRectF) -> None:
        if self._progress_text:
            painter.setPen(QColor(self._style.theme.muted))
            painter.drawText(area, Qt.AlignmentFlag.AlignCenter, self._progress_text)
            return
        renderer = self._shown()
        if renderer is None or self._moment is None:
            self._first_painted.emit()
            return
        message = self._selected.flight_id if isinstance(self._selected, PickedMessage) else None
        renderer.paint(painter, self._moment, self._hovered, message)
        if server := server_of(self._selected):
            renderer.paint_selected(painter, server)

    @guarded
    def showEvent(self, event: QShowEvent) -> None:
        """Open on the last thing that happened, unless time passes."""
        super().showEvent(event)
        if not event.spontaneous() and not self._is_playing:
            self.show_last_activity()

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Paint the timeline in its new size."""
        super().resizeEvent(event)
        self._forget()

    # Handle mouse and keyboard input

    def _context_at(self, at: QPointF | None) -> tuple[object, QPointF]:
        """Return the ``ClickTarget`` at a position, or at the current time if ``at`` is None."""
        renderer, moment = self._shown(), self._moment
        if renderer is None or moment is None or (at is not None and at.x() < self._style.gutter):
            return None, QPointF()
        if at is None:
            x = self._style.gutter + min(max(self.scale.x(moment.time_us), 0), self.scale.width)
            return ClickTarget(moment.time_us), QPointF(x, renderer.picture.lanes.bottom)
        target = renderer.click_target(self._found(at), self._time_at(at))
        if target.event is not None:
            target = attrs.evolve(target, words=self.words_at(at).partition("\n")[0])
        return target, at

    @guarded
    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """If the user double-clicks an empty area, zoom out to show the whole branch."""
        found = self._found(event.position())
        if event.button() == Qt.MouseButton.LeftButton and not isinstance(found, FlagSign):
            self._fit_after_double_click()

    @guarded
    def leaveEvent(self, event: QEvent) -> None:  # noqa: ARG002
        """When the mouse leaves the timeline, highlight nothing."""
        self._hovered = None
        self.viewport().update()

    def accessible_things(self) -> list[Thing]:
        """Return the visible actions and bookmarks for screen readers."""
        renderer = self._shown()
        if renderer is None or self._moment is None:
            return []
        plain = partial(shown_text, moment=self._moment)
        return [
            Thing(
                key,
                plain(words),
                box.moved(self._style.gutter, 0),
                partial(self._pick, renderer, found),
            )
            for key, words, box, found in renderer.accessible_items(self._moment)
        ]

    def words_at(self, position: QPointF) -> str:
        """Return the tooltip for a position in the widget. In an empty area, return an empty text."""
        renderer = self._shown()
        if renderer is None or self._moment is None:
            return ""
        words = renderer.words_at(position.x(), position.y(), self._moment)
        return shown_text(words, self._moment)

    def _is_free(self, at: QPointF) -> bool:
        """Return whether there is nothing to select at a position.

        A click then only changes the current time.
        """
        return self._found(at) is None

    def _found(self, position: QPointF) -> "Found | None":
        renderer = self._shown()
        if renderer is None or self._moment is None:
            return None
        return renderer.hit(position.x(), position.y(), self._moment)

    def _point_at(self, at: QPointF) -> None:
        found = self._found(at)
        show_clickable(self.viewport(), found is not None)
        if found != self._hovered:
            self._hovered = found
            self.viewport().update()

    def _scrub_to(self, at: QPointF) -> None:
        """Go to the time at a position of the timeline.

        If the user has clicked the name of a server, do nothing.
        """
        begins_on_name = not self._window.is_dragged and at.x() < self._style.gutter - 20
        if self._shown() is not None and not begins_on_name:
            super()._scrub_to(at)

    def _click(self, at: QPointF) -> None:
        renderer, found = self._shown(), self._found(at)
        if renderer is not None and found is not None:
            self._pick(renderer, found)

    def _pick(self, renderer: "TimelineRenderer", found: "Found") -> None:
        target = renderer.click_target(found, 0)
        if target.flight is not None:
            self.message_picked.emit(target.flight)
        elif target.marked:
            self.bookmark_picked.emit(target.marked[0])
        elif target.event is not None:
            self.event_picked.emit(target.event)
