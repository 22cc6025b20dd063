"""The *Write Raft* panel. It shows the workbench, a duel, or the check of a whole implementation."""

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from raftviz import extras_loader
from raftviz.core.session.session import Session
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.teaching.write_raft.controller import LabController
from raftviz.ui.teaching.write_raft.duel_card import DuelCard
from raftviz.ui.teaching.write_raft.workbench import Workbench


class LabView(View):
    """Shows one of its three pages."""

    practice_wanted = Signal(str)
    """Emitted with the id of a topic to practice."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self.lab = context.get(LabController)
        self._theme: Theme = LIGHT
        self.workbench = Workbench(context)
        self.duel = DuelCard(context, self.lab.duels)
        self.check_page: extras_loader.CheckPage | None = None
        self._pages = column_layout(self, self.workbench, self.duel, margins=0)
        self.lab.changed.connect(self.refresh)
        self.refresh()

    def show_session(self, session: Session) -> None:  # noqa: ARG002 - the controller knows the session
        """Update the panel, because the session may be a duel or the student's cluster."""
        self.refresh()

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme``."""
        self._theme = theme
        self.workbench.set_theme(theme)
        if self.check_page is not None:
            self.check_page.set_theme(theme)
        self.refresh()

    def look_at(self, thing: object) -> None:
        """Open the exercise for a rule, such as ``may_vote``."""
        self.lab.open_exercise(str(thing))

    def refresh(self) -> None:
        """Show the page for what the student is doing."""
        shown = self._current_page()
        for page in (self.workbench, self.duel, self.check_page):
            if page is not None:
                page.setVisible(page is shown)
        self.setFocusProxy(shown)
        if shown is self.duel:
            self.duel.refresh(self._theme)
        elif shown is self.workbench:
            self.workbench.refresh()

    def _current_page(self) -> QWidget:
        checks = self.lab.checks
        if checks is None or checks.runs.target is None:
            return self.duel if self.lab.duels.cluster.is_shown else self.workbench
        if self.check_page is None:
            self.check_page = extras_loader.check_page_class()(
                checks, self.rule_wanted.emit, self.practice_wanted.emit
            )
            self.check_page.set_theme(self._theme)
            self._pages.addWidget(self.check_page)
        return self.check_page
