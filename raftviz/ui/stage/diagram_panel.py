"""The panel *Diagram*: the last broadcasts, or on the whiteboard the last moves.

While the panel has the whole window, it shows as much of the run as fits, or a period that the user has chosen.
"""

from bisect import bisect_right
from functools import partial

import attrs
from PySide6.QtCore import Qt, QTimer
from PySide6.QtWidgets import QMenu, QWidget

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.branch_index import SLICE, Indexes
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.session import Session
from raftviz.core.session.waves import only_saves, wave_at
from raftviz.core.sim.history import History, Moment
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.stage.diagram.events.periods import named_periods, period_scope
from raftviz.ui.stage.diagram.events.recent import ChangeIndex, recent_scope
from raftviz.ui.stage.diagram.events.scope import DiagramScope, StoryOutline
from raftviz.ui.stage.diagram.widgets.moves_view import moves_scope
from raftviz.ui.stage.diagram.widgets.period_view import PeriodView
from raftviz.ui.stage.diagram.widgets.view import NO_EVENTS

STEADY_S = 3.0
"""While time passes without a hold, a diagram stays for at least this number of real seconds."""

_MOST_FOLLOWING = 127
"""*Later* tries to fit at most this number of changes."""

_CHOOSE = "Choose a period"
_HINT = native_keys("Drag to zoom in, or use Shift+Left, Shift+Right and Enter.")


class RecentDiagram(View):
    """Follows the steps and holds of the run. A click on a message selects it, even after its arrival."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context, self._controller = context, context.controller
        self.diagram = PeriodView(LIGHT)
        self.diagram.uses_enter = True
        self._period: range | None = None
        self._chosen_in: object = None
        """The branch and the hidden details at the time when the period was chosen."""
        self._earlier = small_button(
            "earlier-period", "Earlier", self._show_earlier, "Show the events before these."
        )
        self._later = small_button(
            "later-period", "Later", self._show_later, "Show the events after these."
        )
        self._all = small_button(
            "whole-run", "Show all", self._show_all, "Zoom out, and follow the run again."
        )
        self._chooser = small_button(
            "choose-period", _CHOOSE, lambda: None, "Show only one election or term."
        )
        self._menu, self._bar = QMenu(self), QWidget()
        self._chooser.setMenu(self._menu)
        self._menu.aboutToShow.connect(self._fill_menu)
        buttons = self._chooser, self._earlier, self._later, self._all
        hint = text_label(_HINT, tone="muted")
        hint.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        row_layout(self._bar, *buttons, (hint, 1), margins=(12, 6, 12, 6), spacing=6)
        column_layout(self, self._bar, (self.diagram, 1), margins=0, spacing=0)
        self._bar.hide()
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
        self.diagram.period_chosen.connect(self._show_period)
        context.arrangement.changed.connect(self._follow_size)

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of a theme."""
        self.diagram.set_theme(theme)

    @guarded
    def _follow(self) -> None:
        self._context.panels[PanelId.DIAGRAM].show_session(self._controller.session)

    def _follow_size(self) -> None:
        if (is_large := self._context.arrangement.is_diagram_large) != self.diagram.can_choose:
            self.diagram.can_choose = is_large
            self._bar.setVisible(is_large)
            self._show_all()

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
        self._follow_size()
        now = session.moment
        if self._period and (
            self._chosen_in != (now.branch, now.secrecy) or now.count < self._period.stop
        ):
            self._period = self._drawn = None
        self._show_buttons()
        if self._period:
            return
        if session.is_on_whiteboard and not self.diagram.can_choose:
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
            if self.diagram.can_choose and end.count:
                scope = self._scope_of(range(end.count))
            else:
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
        # A slide has the actions in its bar, and Selection would shrink an enlarged diagram.
        if not (arrangement.situation.is_slide or arrangement.is_diagram_large):
            arrangement.open(PanelId.SELECTION)

    # Periods

    @property
    def _index(self) -> ChangeIndex:
        session = self._controller.session
        return self._indexes.of(session.branch, session.count)

    @property
    def _drawn_events(self) -> range:
        """The range of the drawn events. It omits events for which the diagram has no room."""
        if not (sheet := self.diagram.sheet) or not sheet.panels:
            return range(0)
        diagram = sheet.panels[0].places.diagram
        return range(diagram.since, diagram.scope.end.count)

    def _show_buttons(self) -> None:
        self._all.setEnabled(self._period is not None)
        self._later.setEnabled(
            bool(self._period and self._period.stop < self._controller.session.count)
        )
        if not self._period:
            self._chooser.setText(_CHOOSE)

    def _fill_menu(self) -> None:
        self._menu.clear()
        for title, period in named_periods(self._controller.session.moment, self._index).items():
            self._menu.addAction(title, partial(self._show_period, period, title))
        if self._menu.isEmpty():
            self._menu.addAction("No terms to show").setEnabled(False)

    def _scope_of(self, period: range) -> DiagramScope:
        """Return the scope of a period. On the whiteboard, it has the numbers of the moves."""
        session = self._controller.session
        scope = period_scope(session.moment, period, session.violations, self._index)
        if not scope.end.network.is_whiteboard:
            return scope
        moves = moves_scope(scope.end, (), period.stop).story
        skipped = max(0, bisect_right(moves.stops, period.start) - 1)
        return attrs.evolve(
            scope, story=StoryOutline(moves.stops[skipped:], moves.numbers[skipped:])
        )

    def _show_period(self, period: range, title: str = _CHOOSE) -> None:
        now = self._controller.session.moment
        if self._period is None:
            mode = Mode("Show all of the diagram", lambda: self._period is not None, self._show_all)
            self._context.modes.enter(mode, has_hint=True)
        self._period, self._chosen_in = period, (now.branch, now.secrecy)
        self.diagram.show_recent(self._scope_of(period), NO_EVENTS)
        self._chooser.setText(title)
        self._show_buttons()
        self._context.update_actions()

    def _show_all(self) -> None:
        self._period = self._drawn = None
        self._follow()

    def _show_earlier(self) -> None:
        first = self._drawn_events.start
        if self._index.last(2, first)[1:]:  # The first change can be the choice of the whiteboard.
            self._show_period(range(first))
        else:
            self._controller.said.emit("The diagram already begins at the start of the run.")

    def _show_later(self) -> None:
        """Show as many of the following events as fit."""
        first, count = self._drawn_events.stop, self._controller.session.count
        changes = self._index.last(count, count)
        stops = [*changes[bisect_right(changes, first) :], count]

        def is_too_long(stop: int) -> bool:
            self._show_period(range(first, stop))
            return not (self.diagram.sheet and self.diagram.sheet.is_whole)

        fitting = bisect_right(stops[:_MOST_FOLLOWING], 0, key=is_too_long)
        self._show_period(range(first, stops[max(0, fitting - 1)]))
