"""The diagram of the latest moves on the whiteboard, or of a page."""

from bisect import bisect_left
from collections.abc import Sequence

from raftviz.core.changes.change import ChangeKind
from raftviz.core.properties.properties import Violation
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.moves import is_within_move, last_move, moves_until
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Whiteboard
from raftviz.core.sim.history import Moment
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.lanes import lane_state
from raftviz.ui.stage.diagram.events.scope import DiagramScope, StoryOutline
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.frame import frame_of
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes
from raftviz.ui.stage.diagram.widgets.view import DiagramView

NO_MOVES = "Your moves and their messages will appear here."

_MOST_MOVES = 12


def moves_scope(
    end: Moment, violations: Sequence[Violation], most: int, first: int = 0
) -> DiagramScope:
    """Return the scope of the last ``most`` moves. Their numbers count from the event ``first`` on."""
    moves = (move for move in moves_until(end) if not isinstance(move.act, Whiteboard))
    starts = sorted(move.first for move in moves if move.first >= first)
    if not starts:
        return DiagramScope(end, end.count)
    stops, numbers = (*starts[-most:], end.count), range(1, len(starts) + 1)[-most:]
    story = StoryOutline(stops, tuple(map(str, numbers)))
    return DiagramScope(end, stops[0], tuple(violations), story=story)


def fitting_moves(
    end: Moment,
    violations: Sequence[Violation],
    width: float,
    height: float,
    sizes: DiagramSizes,
    first: int = 0,
) -> DiagramScope:
    """Return as many of the last moves as fit beside the logs, which tell the terms, and at least one."""

    def is_too_many(count: int) -> bool:
        draft = DiagramDraft(moves_scope(end, violations, count, first))
        sheet = lay_out([draft], width, height, sizes)
        logs = frame_of([draft.diagram()], width, height, sizes, None).log_columns
        return not sheet.is_whole or sheet.log_columns != logs

    counts = range(2, len(moves_scope(end, (), _MOST_MOVES, first).story.numbers) + 1)
    return moves_scope(end, violations, 1 + bisect_left(counts, 1, key=is_too_many), first)


class MovesView(DiagramView):
    """Shows the moves up to the displayed one. A move that is playing appears when it has ended."""

    def __init__(self, theme: Theme) -> None:
        super().__init__(theme)
        self._shown: tuple[Moment, list[Violation]] | DiagramScope | None = None
        self._fitted_for: object = None
        self._scrolled_for: object = None
        self.empty_text = NO_MOVES
        self.first = 0
        """The event at which the first shown move can begin."""

    def show_session(self, session: Session) -> None:
        """Show the moves of a session that is on the whiteboard."""
        end = session.moment
        if session.is_time_moving and is_within_move(end) and (move := last_move(end)):
            end = moment_after(end, move.first)
        shown = end, [violation for violation in session.violations if violation.event < end.count]
        if shown != self._shown:
            self._shown, self.empty_text = shown, NO_MOVES
            self.update()

    def show_recent(self, scope: DiagramScope, empty_text: str) -> None:
        """Show a page or a period of a run. Its events are read when it is painted."""
        if (scope, empty_text) != (self._shown, self.empty_text):
            self._shown, self.empty_text = scope, empty_text
            self.update()

    @property
    def room(self) -> tuple[int, float, DiagramSizes]:
        """The width and the height that a diagram has beside a scroll bar, and the sizes of its text."""
        return self.width() - self._bar.sizeHint().width(), self._row_top, self._sizes

    @property
    def sheet(self) -> DiagramSheet | None:
        """The diagram of the moves that fit into the widget's present size."""
        room = self.room
        if self._shown and self._fitted_for != (self._shown, room):
            self._fitted_for = self._shown, room
            scope, key = self._shown, self._selected_key
            if not isinstance(scope, DiagramScope):
                end, violations = scope
                scope = fitting_moves(end, violations, *room, self.first)
            goes_on = any(shown.end.branch is scope.end.branch for shown in self._scopes)
            self.show_scopes([scope])
            self._selected_key = key if goes_on else None
        return super().sheet

    def _lay_out(self) -> None:
        """If the page, leaders or room have changed, scroll so that all lanes show, or else the newest leaders."""
        super()._lay_out()
        for panel in self._sheet.panels if self._sheet else ():
            diagram, ys = panel.places.diagram, panel.places.ys
            wins = (mark.number + 1 for mark in diagram.marks if mark.kind is ChangeKind.WIN)
            end = diagram.scope.end
            counts = diagram.since, *wins, end.count
            states = ((lane_state(end, lane, at), y) for at in counts for lane, y in ys.items())
            leaders = sorted({(it.term, y) for it, y in states if it and it.leads})
            situation = leaders, diagram.scope.is_page and diagram.since, self.size()
            if ys and self._scrolled_for != situation:
                shown, margin = [*ys.values()], 2 * self._sizes.font
                room = max(0, self.height() - 2 * margin)
                if max(shown) - min(shown) > room:
                    shown = [y for _, y in leaders] or shown[:1]
                while max(shown) - min(shown) > room:
                    del shown[0]
                # The lowest lane can use the row for the reason, which is empty without a selection.
                top = min(max(shown) + margin - self._row_top, min(shown) - margin)
                self._bar.setValue(round(top))
            self._scrolled_for = situation
