"""Shows the figure of a slide in place of the stage."""

from PySide6.QtCore import QRectF
from PySide6.QtGui import QColor, QPainter, QPaintEvent

from raftviz.teaching.lessons.slides.stop_pages import longest_log
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.overlay import Overlay
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.teaching.classes.plans import ClassPlans
from raftviz.ui.teaching.share.figure_painter import paint_figure_and_texts
from raftviz.ui.teaching.share.slide_text_column import TextColumn

_MARGIN = 16


class StopView(Overlay):
    """Covers the stage while the window shows a figure. It exists while a plan is open."""

    def __init__(self, window: WindowParts) -> None:
        super().__init__(window.stage)
        self.setAccessibleName("Figure")
        self._window, self._controller = window, window.context.session
        self._plans = plans = window.context.get(ClassPlans)
        self._columns = 0
        self._labels: tuple[str, ...] = ()
        controller = self._controller
        self._signals = (
            controller.state_changed,
            controller.time_advanced,
            controller.playback_changed,
            plans.slide_shown,
        )
        for signal in self._signals:
            signal.connect(self._follow)
        assert plans.show is not None
        plans.show.ended.connect(self._remove)

    def _remove(self) -> None:
        for signal in self._signals:
            signal.disconnect(self._follow)
        self.hide()
        self.deleteLater()

    @guarded
    def _follow(self) -> None:
        show, session = self._plans.show, self._controller.session
        shown = show.shown if show and show.shown and show.shown.session is session else None
        stop = shown.current_stop if shown and not session.playback.playing else None
        self.setAccessibleDescription(stop.sentence if stop else "")
        # After an action of the teacher, the class must see its effects in the whole cluster.
        is_on_slide = shown and any(stop.cursor.branch is session.branch for stop in shown.stops)
        if shown and is_on_slide and shown.picture == "figure":
            self._columns, self._labels = longest_log(shown), shown.labels
            self.cover()
            self.update()
        else:
            self.hide()

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        theme, session = self._window.theme, self._controller.session
        state = still_frame(session.moment, session.violations).state
        area = QRectF(self.rect()).adjusted(_MARGIN, _MARGIN, -_MARGIN, -_MARGIN)
        with QPainter(self) as painter:
            painter.fillRect(self.rect(), QColor(theme.surface))
            texts = TextColumn([], theme)
            paint_figure_and_texts(painter, area, state, self._columns, self._labels, texts)
