"""Puts the buttons for unplanned questions below the stage of the main window."""

from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.teaching.classes.plans import ClassPlans
from raftviz.ui.teaching.classes.what_if.bar import WhatIfBar
from raftviz.ui.teaching.lessons.controller import LessonController


class ProjectedBar(WhatIfBar):
    """Exists while a plan is open. With two screens, only the teacher's screen has these buttons."""

    def __init__(self, window: WindowParts) -> None:
        context = window.context
        self._plans, self._audience = (
            context.get(ClassPlans),
            context.get(LessonController).audience,
        )
        show, card = self._plans.show, window.cluster_dock.card.layout()
        assert show is not None
        assert card is not None
        super().__init__(context, show.detours, window.stage)
        card.addWidget(self)
        for signal in (self._plans.changed, self._audience.changed, show.detours.changed):
            signal.connect(self._show_if_needed)
        context.session.said.connect(self._say)
        show.ended.connect(self.deleteLater)
        self.hide()

    def _show_if_needed(self) -> None:
        is_wanted = self._detours.is_presented() or self._detours.current is not None
        self.setVisible(is_wanted and not self._audience.votes_elsewhere)

    def _say(self, text: str) -> None:
        self.show_status(text if self._plans.is_presenting else "")
