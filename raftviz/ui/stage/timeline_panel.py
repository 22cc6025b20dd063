"""The panel *Timeline*. On the whiteboard, milliseconds mean nothing, so it shows the moves instead of the chart."""

from typing import TYPE_CHECKING

from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QStackedWidget, QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.stage.timeline.widget import TimelineView

if TYPE_CHECKING:
    from raftviz.ui.stage.diagram.widgets.moves_view import MovesView


class TimelinePanel(QStackedWidget):
    """Shows the chart or the ``moves``, whose widget is created when it is first needed."""

    def __init__(self, controller: SessionController, chart: TimelineView) -> None:
        super().__init__()
        self._controller, self._chart, self._theme = controller, chart, LIGHT
        self.moves: MovesView | None = None
        self.addWidget(chart)
        self.setFocusProxy(chart)
        controller.session_changed.connect(self._follow_session)
        controller.state_changed.connect(self._follow_session)
        controller.playback_changed.connect(self._follow_session)

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of a theme."""
        self._theme = theme
        self._chart.set_theme(theme)
        if self.moves is not None:
            self.moves.set_theme(theme)

    def _follow_session(self) -> None:
        session = self._controller.session
        if not session.is_on_whiteboard:
            self._show_page(self._chart)
        elif self.isVisible():
            from raftviz.ui.stage.diagram.widgets.moves_view import MovesView  # noqa: PLC0415 - slow import

            if self.moves is None:
                self.moves = MovesView(self._theme)
                self.addWidget(self.moves)
            self._show_page(self.moves)
            self.moves.show_session(session)

    def _show_page(self, page: QWidget) -> None:
        if page is not self.currentWidget():
            self.setCurrentWidget(page)
            self.setFocusProxy(page)

    @guarded
    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._follow_session()
