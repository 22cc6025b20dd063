"""The clients' operations in place of the cluster, for a step with ``hide: cluster``."""

from PySide6.QtCore import QRect, Qt
from PySide6.QtGui import QColor, QPainter, QPaintEvent

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.overlay import Overlay
from raftviz.ui.panels.clients.panel import ClientsView
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.lessons.control.controller import LessonController

_KEY = (
    "Each bar runs from request to response. A dashed bar has no response yet. ▸ marks a retry. ● marks a "
    "moment when the operation could have taken effect. A response is red if no order of the operations can "
    "explain it."
)

_TEXT_SCALE = 1.5


class StepOperations(Overlay):
    """Covers the stage while the step of the open lesson hides the cluster."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context.get(Stage).parentWidget() or context.get(Stage))
        self._lessons, self._controller = context.get(LessonController), context.controller
        self._theme = LIGHT
        self.view = ClientsView()
        self.view.chart.fills_stage = True
        self.view.setEnabled(False)  # The events of an operation would name the servers.
        self.view.chart.setToolTip("")
        self.view.chart.setAccessibleDescription("")
        self.view.verdict.hide()  # The lesson gives the verdict.
        self.key = text_label(_KEY, tone="muted")
        column_layout(self, (self.view, 1), self.key, margins=8)
        self.setAttribute(Qt.WidgetAttribute.WA_NoMousePropagation)
        self._controller.state_changed.connect(self._follow_session)
        self._controller.time_advanced.connect(self._follow_session)

    def area(self) -> QRect:
        """Return the stage's card without its border."""
        return super().area().adjusted(6, 6, -6, -6)

    def follow(self, theme: Theme) -> None:
        """Cover or uncover the stage for the current step."""
        self._theme = theme
        self.view.chart.setFont(changed_font(self.font(), _TEXT_SCALE))
        self.view.set_theme(theme)
        self._follow_session()

    def _follow_session(self) -> None:
        run, session = self._lessons.run, self._controller.session
        if run is not None and run.session is session and run.current.step.shows_only_clients:
            self.cover()
            self.view.show_session(session)
        else:
            self.hide()

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        with QPainter(self) as painter:
            painter.fillRect(self.rect(), QColor(self._theme.surface))
