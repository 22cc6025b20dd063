"""The panel *Diagram*: the last broadcasts, or on the whiteboard the last moves."""

import attrs
from PySide6.QtCore import QTimer

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.branch_index import SLICE, Indexes
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.session import Session
from raftviz.core.session.waves import only_saves, wave_at
from raftviz.core.sim.history import History, Moment
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.stage.diagram.events.recent import ChangeIndex, recent_scope
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.widgets.moves_view import MovesView
from raftviz.ui.stage.diagram.widgets.view import NO_EVENTS

STEADY_S = 3.0
"""While time passes without a hold, a diagram stays for at least this number of real seconds."""


class RecentDiagram(View):
    """Follows the steps and holds of the run. A click on a message selects it, even after its arrival."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context, self._controller = context, context.controller
        self.diagram = MovesView(LIGHT)
        self.diagram.uses_enter = True
        column_layout(self, self.diagram, margins=0)
        self.setFocusProxy(self.diagram)
        self._history: History | None = None
        self._indexes = Indexes(ChangeIndex)
        self._drawn: Moment | None = None
        self._drawn_s = 0.0
        self._reader = QTimer(self, singleShot=True)
        self._reader.timeout.connect(self._follow)
        self._controller.hold_changed.connect(self._follow)
        self._controller.playback_changed.connect(self._follow)
        self.diagram.event_chosen.connect(lambda: self._controller.select(None))
        self.diagram.message_chosen.connect(self._select)

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of a theme."""
        self.diagram.set_theme(theme)

    @guarded
    def _follow(self) -> None:
        self._context.panels[PanelId.DIAGRAM].show_session(self._controller.session)

    def let_go(self) -> None:
        """Stop reading a long run."""
        self._reader.stop()

    def show_session(self, session: Session) -> None:
        """Show what has happened up to the displayed time."""
        if session.history is not self._history:
            self._history, self._indexes = session.history, Indexes(ChangeIndex)
            self._drawn = None
            self.diagram.show_recent(DiagramScope(session.moment, session.count), NO_EVENTS)
        if not self._context.panels[PanelId.DIAGRAM].is_seen:
            return
        if session.is_on_whiteboard:
            self._drawn = None
            self.diagram.show_session(session)
        else:
            self._show_broadcasts(session)

    def _show_broadcasts(self, session: Session) -> None:
        end, index = session.moment, self._indexes.read_on(session.branch, SLICE, session.count)
        if index is None:
            progress = self._indexes.progress_text(end.branch)
            self._drawn = None
            self.diagram.show_recent(DiagramScope(end, end.count), progress)
            self._reader.start(0)
        elif not (session.is_time_moving and self._can_stay(end)):
            self._drawn, self._drawn_s = end, self._controller.clock()
            scope = recent_scope(end, session.violations, index)
            self.diagram.show_recent(attrs.evolve(scope, step=self._step(end)), NO_EVENTS)

    def _can_stay(self, now: Moment) -> bool:
        """Return whether the diagram shows the past of a moment, and is fresh."""
        drawn = self._drawn
        if drawn is None or drawn.count > now.count:
            return False
        if (drawn.branch, drawn.secrecy) != (now.branch, now.secrecy):
            return False
        return self._controller.clock() - self._drawn_s < STEADY_S

    def _step(self, end: Moment) -> tuple[int, ...]:
        """Return the events that the headline tells. A disk write has the mark of its cause."""
        told = self._controller.subject_event
        if told is None or told >= end.count:
            return ()
        wave = wave_at(moment_after(end, told + 1), until=end.count)
        numbers, branch = wave.numbers if wave else (told,), end.branch
        return tuple(branch[at].cause if only_saves(branch[at]) else at for at in numbers)

    def _select(self, flight_id: int) -> None:
        self._controller.select_drawn_message(flight_id)
        arrangement = self._context.arrangement
        if not arrangement.situation.is_slide:  # A slide has the actions in its bar.
            arrangement.open(PanelId.SELECTION)
