"""Shows the entries that move from the leader's tally in the ring to the committed log above the cards.

The committed log has an entry from its commit on, because a ticket can arrive before the motion ends.
The moving tile is a copy that lands on it.

Shared pages and still pictures have no moving copy.
"""

from collections.abc import Iterator

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.entry_tile import corner_of
from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.primitive_painter import QtTypeface, paint_primitives
from raftviz.ui.base.theme.primitives import Figure, Point, Stroke, rounded
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.commit_course import CommitCourse, Discs, commit_course
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.headings import committed_tiles
from raftviz.ui.stage.logs.pieces import CommittedLook
from raftviz.ui.stage.logs.widget import LogsView
from raftviz.ui.stage.model.commit_motions import CommitMotion, full_tally, running_motions
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.ring.layout_types import RingLayout
from raftviz.ui.stage.ring.tally_layout import tally_signs
from raftviz.ui.stage.ring.widget import ClusterCanvas

_LEAST_FRAMES = 6
"""If playback leaves a motion fewer frames, its tile would only flicker. It is then not shown."""

_DELAY = 0.16
"""The part of its way by which a tile follows the previous one of the same commit."""

_MARGIN = 8
"""The room for the rim and the shadow around a tile, in pixels."""


class MovingEntries(QWidget):
    """Lies over the stage, and is only as large as its tiles. Clicks pass through it."""

    def __init__(self, stage: QWidget, canvas: ClusterCanvas, logs: LogsView) -> None:
        super().__init__(stage)
        self._canvas, self._logs = canvas, logs
        self.theme = LIGHT
        self.tiles: dict[CommittedLook, Box] = {}
        """The tiles that are on their way, with their present places on the stage."""
        self._time_us = self._step_us = 0.0
        self.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.hide()

    def show_frame(self, frame: StageFrame) -> None:
        """Place the tiles for the frame that the ring and the cards already show."""
        if frame.time_us != self._time_us:
            self._time_us, self._step_us = frame.time_us, abs(frame.time_us - self._time_us)
        is_slow = frame.is_still or _LEAST_FRAMES * self._step_us <= frame.clock.duration_us
        state = frame.state
        can_move = frame.clock.settled < state.moment.count and not state.moment.secrecy.hides_cards
        tiles = dict(self._moving_tiles(frame)) if is_slow and can_move else {}
        if tiles == self.tiles:
            return
        self.tiles, bounds = tiles, QRectF()
        for box in tiles.values():
            bounds |= QRectF(*box.grown(_MARGIN, _MARGIN))
        self.setGeometry(bounds.toAlignedRect())
        self.setVisible(bool(tiles))
        self.update()

    def _moving_tiles(self, frame: StageFrame) -> Iterator[tuple[CommittedLook, Box]]:
        for motion in running_motions(frame):
            courses = self._courses_for(frame, motion)
            first = (1 - frame.clock.remaining(motion.start)) * (1 + _DELAY * (len(courses) - 1))
            for at, (look, course) in enumerate(courses.items()):
                if (part := max(0, first - _DELAY * at)) < 1:
                    yield look, course.box_at(part)

    def _courses_for(
        self, frame: StageFrame, motion: CommitMotion
    ) -> dict[CommittedLook, CommitCourse]:
        """Return the courses of the visible tiles of a commit."""
        logs, state, picture = self._logs, frame.state, self._canvas.picture
        if logs.table is None or picture is None:
            return {}
        table, grid, plan, x, y = logs.table, logs.grid, picture.plan, logs.x(), logs.y()
        start, committed = self._origin(frame, motion, plan), state.moment.committed
        discs = Discs(tuple(map(plan.center, plan.servers)), plan.radius)
        columns = Box(x + grid.shape.left, y, logs.width() - grid.shape.left, logs.height())
        return {
            look: commit_course(start, box.moved(x, y), look.size, discs, columns)
            for look, box in committed_tiles(table, grid).items()
            if committed.event_of(look.index, look.term) == motion.start.number
        }

    def _origin(self, frame: StageFrame, motion: CommitMotion, plan: RingLayout) -> Point:
        """Return the end of the full tally. Without a tally, return a point beside the leader."""
        state = frame.state
        if signs := tally_signs(plan, full_tally(state, motion), state.servers, state.clients):
            return signs[0].box.grown(-1, 0).at(1, 0.5)
        x, y = plan.center(motion.leader)
        dx, dy = LineSegment(x, y, self._logs.x(), self._logs.y()).direction
        return x + plan.reach * dx, y + plan.reach * dy

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        """Paint the tiles, with the first one of a commit on top."""
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.translate(-self.pos())
            for look, box in reversed(self.tiles.items()):
                self._paint_lifted(painter, look, box)

    def _paint_lifted(self, painter: QPainter, look: CommittedLook, box: Box) -> None:
        """Paint a tile with a rim and a shadow, so that it does not seem to change what it passes."""
        theme, typeface = self.theme, QtTypeface(self._logs.font().family())
        rim, corner = box.grown(2.5, 2.5), corner_of(box) + 2.5
        shadow = Figure(rounded(rim.moved(3, 4), corner), fill=theme.text, opacity=0.3)
        border = Figure(rounded(rim, corner), Stroke(theme.text, 1), theme.surface)
        paint_primitives(painter, [shadow, border, *draw_look(look, box, theme, typeface)])
