"""A summary's lines of Figure 2 in place of the cluster, where they have room."""

from PySide6.QtCore import QRect, Qt
from PySide6.QtGui import QPalette
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.layouts import StretchingPageArea, column_layout
from raftviz.ui.base.widgets.overlay import Overlay
from raftviz.ui.panels.rules.excerpt import FigureExcerpt
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.lessons.control.controller import LessonController


class StepRules(Overlay):
    """Covers the stage while the step of the open lesson needs only its lines."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context.get(Stage).parentWidget() or context.get(Stage))
        self._lessons = context.get(LessonController)
        self._shown: object = None
        self.page = StretchingPageArea()
        self.page.setAccessibleName("Lines of Figure 2")
        column_layout(self, self.page, margins=0)
        self.setAutoFillBackground(True)
        self.setBackgroundRole(QPalette.ColorRole.Base)
        self.setAttribute(Qt.WidgetAttribute.WA_NoMousePropagation)

    def area(self) -> QRect:
        """Return the stage's card without its border."""
        return super().area().adjusted(6, 6, -6, -6)

    def follow(self, theme: Theme) -> None:
        """Cover or uncover the stage for the current step."""
        lessons, run = self._lessons, self._lessons.run
        if run is None or not lessons.rules_cover_stage:
            self.hide()
            return
        if (shown := (run.current.step.rule_ids, theme)) != self._shown:
            self._shown, page = shown, QWidget()
            lines = FigureExcerpt(run.current.step.rule_ids, theme, lessons.side_trips.show_rule)
            column_layout(page, lines, None, margins=8)
            self.page.show_page(page)
        self.cover()
