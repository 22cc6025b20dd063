"""Shows the entries that move from the leader's tally in the ring to the committed log above the cards."""

from collections.abc import Iterator

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.primitive_painter import QtTypeface, paint_primitives
from raftviz.ui.base.theme.primitives import Figure, Point
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.commit_course import CommitCourse, commit_course
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.headings import committed_tiles
from raftviz.ui.stage.logs.pieces import CommittedLook
from raftviz.ui.stage.logs.widget import LogsView
from raftviz.ui.stage.model.commit_motions import (
    CommitMotion,
    commit_motion,
    full_tally,
    remaining_way,
)
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.ring.exit_route import obstacles_in
from raftviz.ui.stage.ring.layout_types import RingLayout
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.tally_layout import tally_signs
from raftviz.ui.stage.ring.widget import ClusterCanvas

_LEAST_FRAMES = 6
"""If playback leaves a motion fewer frames, its tile would only flicker. It is then at its place at once."""

_DELAY = 0.16
"""The part of its way by which a tile follows the previous one of the same commit."""


class MovingEntries(QWidget):
    """Lies over the stage, and is only as large as its tiles. Clicks pass through it."""

    def __init__(self, stage: QWidget, canvas: ClusterCanvas, logs: LogsView) -> None:
        super().__init__(stage)
        self._canvas, self._logs = canvas, logs
        self.theme = LIGHT
        self.tiles: dict[CommittedLook, Box] = {}
        """The tiles that are on their way, with their present places on the stage."""
        self._commits: dict[CommitMotion, dict[CommittedLook, Box]] = {}
        self._commits_of: tuple[object, ...] = ()
        self._courses: dict[tuple[CommitMotion, RingLayout], list[CommitCourse]] = {}
        self._gap = Box(0, 0, 0, 0)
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
            bounds |= QRectF(*box.grown(2, 2))
        self._logs.set_arriving(frozenset(tiles))
        self.setGeometry(bounds.toAlignedRect())
        self.setVisible(bool(tiles))
        self.update()

    def _moving_tiles(self, frame: StageFrame) -> Iterator[tuple[CommittedLook, Box]]:
        self._find_commits(frame)
        for motion, tiles in self._commits.items():
            if not ((rest := remaining_way(motion, frame)) and (picture := self._canvas.picture)):
                continue
            if (motion, picture.plan) not in self._courses:
                self._courses[motion, picture.plan] = [*self._new_courses(frame, motion, picture)]
            courses = self._courses[motion, picture.plan]
            first = (1 - rest) * (1 + _DELAY * (len(tiles) - 1))
            for at, look in enumerate(tiles):
                if (part := max(0, first - _DELAY * at)) < 1:
                    yield look, courses[at].box_at(part)

    def _new_courses(
        self, frame: StageFrame, motion: CommitMotion, picture: ClusterPicture
    ) -> Iterator[CommitCourse]:
        start = self._origin(frame, motion, picture.plan)
        obstacles = tuple(obstacles_in(picture, motion.leader))
        ring, side = Box(0, 0, *self._canvas.diagram_size), picture.plan.side_of(motion.leader)
        for look, place in self._commits[motion].items():
            yield commit_course(start, ring, obstacles, self._gap, place, size=look.size, side=side)

    def _find_commits(self, frame: StageFrame) -> None:
        """Group the visible tiles of the committed log by the event that has committed them."""
        table, x, y = self._logs.table, self._logs.x(), self._logs.y()
        if table is None:
            return
        grid = self._logs.grid
        of = frame.state.moment.branch, frame.state.details, table.committed, grid, x, y
        if of == self._commits_of:
            return
        self._commits_of, self._commits, self._courses = of, {}, {}
        card, bottom = grid.card(grid.places.visible[0]), 0.0
        for look, box in committed_tiles(table, grid).items():
            bottom = max(bottom, box.y + box.h)
            if motion := commit_motion(frame.state, look.index, look.term):
                self._commits.setdefault(motion, {})[look] = box.moved(x, y)
        # The gap includes the border of the card, but none of its contents.
        self._gap = Box(x, y + bottom + 0.5, card.w, card.y + 1 - bottom)

    def _origin(self, frame: StageFrame, motion: CommitMotion, plan: RingLayout) -> Point:
        """Return the center of the full tally. Without a tally, return a point beside the leader."""
        if signs := tally_signs(plan, full_tally(frame.state, motion), frame.state.servers):
            return signs[0].box.at(0.5, 0.5)
        x, y = plan.center(motion.leader)
        dx, dy = LineSegment(x, y, self._gap.x, self._gap.y).direction
        return x + plan.reach * dx, y + plan.reach * dy

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        """Paint the tiles. A flat tile has no text."""
        typeface = QtTypeface(self._logs.font().family())
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.translate(-self.pos())
            for look, box in self.tiles.items():
                drawing = [*draw_look(look, box, self.theme, typeface)] if box.h > 1 else []
                if min(box.w, box.h) < look.size:
                    drawing = [part for part in drawing if isinstance(part, Figure)]
                paint_primitives(painter, drawing)
