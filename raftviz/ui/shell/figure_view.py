"""Shows the figure of a slide in place of the stage."""

from collections.abc import Callable

from PySide6.QtCore import QPointF, QRectF
from PySide6.QtGui import QColor, QMouseEvent, QPainter, QPaintEvent

from raftviz.core.session.detour import Detour
from raftviz.core.session.selection import Picked, PickedServer
from raftviz.core.session.staged_diagram import diagram_of
from raftviz.teaching.slides.stop_pages import longest_log
from raftviz.ui.base.qt.hover import show_clickable
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.widgets.overlay import Overlay
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.stage.model.cards.figures import figure_table
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.teaching.export.figure_painter import paint_figure
from raftviz.ui.teaching.slides.plans import ClassPlans

_MARGIN = 16


class FigureView(Overlay):
    """Covers the stage while the window shows a figure. It exists while a plan is open."""

    def __init__(
        self, window: WindowParts, point_at: Callable[[Picked | None], None], spotlight: Overlay
    ) -> None:
        """Create the view. ``point_at`` receives what the teacher points at, and ``spotlight`` stays on top."""
        super().__init__(window.stage)
        self._spotlight = spotlight
        self.setAccessibleName("Figure")
        self._window, self._controller = window, window.context.controller
        plans = window.context.get(ClassPlans)
        assert plans.show is not None
        self._show, self._point_at = plans.show, point_at
        self.setMouseTracking(True)
        self.server_boxes: dict[int, Box] = {}
        """Where each server was last painted."""
        self._columns = 0
        self._labels: tuple[str, ...] = ()
        controller = self._controller
        self._signals = (
            controller.state_changed,
            controller.time_advanced,
            controller.playback_changed,
            plans.slide_shown,
            plans.show.detours.changed,
            plans.show.pointer.changed,
            window.canvas.planner.toggled,
        )
        for signal in self._signals:
            signal.connect(self._follow)
        plans.show.ended.connect(self._remove)

    def _remove(self) -> None:
        for signal in self._signals:
            signal.disconnect(self._follow)
        self._controller.own_session.spoilers.add_diagram = None  # The run can stay open.
        self._window.stage.show_moment(self._controller.session.moment)
        self._window.stage.set_pointing(pointing=False)
        self.hide()
        self.deleteLater()

    @guarded
    def _follow(self) -> None:
        self._cover_or_hide()
        if isinstance(detour := self._show.detours.current, Detour):
            detour.is_figure = not self.isHidden()

    def _cover_or_hide(self) -> None:
        """Cover the stage if the slide asks for a figure, and a figure can explain the shown run."""
        session, detour = self._controller.session, self._show.detours.current
        shown, origin = self._show.shown, self._show.detours.origin
        is_other_run = bool(self._show.detours.title)
        is_pointing = self._show.pointer.is_active
        self._window.stage.set_pointing(pointing=is_pointing)
        if (
            shown is None
            or shown.session is not origin
            or shown.picture != "figure"
            or is_other_run
            or (diagram_of(session.moment) and not is_pointing)
        ):
            self.hide()
            return
        stop = None if detour or session.playback.playing else shown.current_stop
        self.setAccessibleDescription(stop.sentence if stop else "")
        # With the clock, the effects of an action depend on timers and messages, which a figure omits.
        is_on_slide = any(stop.cursor.branch is session.branch for stop in shown.stops)
        if (is_on_slide or session.is_on_whiteboard) and not self._window.canvas.planner.is_active:
            self._columns, self._labels = longest_log(shown), shown.labels
            self.cover()
            self._spotlight.raise_()
            self.update()
        else:
            self.hide()

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        theme, session, detours = self._window.theme, self._controller.session, self._show.detours
        state = still_frame(session.moment, session.violations).state
        table = figure_table(state, self._labels)
        area = QRectF(self.rect()).adjusted(_MARGIN, _MARGIN, -_MARGIN, -_MARGIN)
        pointed = self._controller.selected if self._show.pointer.is_active else None
        with QPainter(self) as painter:
            painter.fillRect(self.rect(), QColor(theme.surface))
            self.server_boxes = paint_figure(
                painter, area, table, self._columns, theme, detours.answers, pointed=pointed
            )

    def _server_at(self, at: QPointF) -> int:
        boxes = self.server_boxes.items()
        return next((server for server, box in boxes if box.contains(at.x(), at.y())), 0)

    @guarded
    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        show_clickable(self, bool(self._server_at(event.position())))

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Choose the clicked server if the bar asks for one. Otherwise offer its actions, or those of the cluster."""
        if server := self._server_at(event.position()):
            if not self._show.pointer.choose_server(PickedServer(server)):
                self._point_at(PickedServer(server))
        elif self._show.pointer.is_active:
            self._show.pointer.end()
        else:
            self._point_at(None)
