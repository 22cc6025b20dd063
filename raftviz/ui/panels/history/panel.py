"""The panel *History*: one list of what has happened, in which each line leads to its event and opens."""

from bisect import bisect_right
from collections.abc import Iterator
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QAction, QContextMenuEvent

from raftviz.core.explain.captions.point import StagePoint
from raftviz.core.explain.events.outcomes import explained_count
from raftviz.core.explain.history.branch_titles import branch_title
from raftviz.core.explain.history.chronicle import MOST_LINES
from raftviz.core.reference.panel_titles import PanelId, panel_title
from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.selection import PickedEvent, PickedViolation
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.session.waves import Wave
from raftviz.core.sim.history import Branch
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.arrangement import Place
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.panels.history.branch_controller import BranchController
from raftviz.ui.panels.history.explanation import Explanation
from raftviz.ui.panels.history.list import HistoryList
from raftviz.ui.panels.history.model import HistoryModel
from raftviz.ui.panels.history.rows import (
    Kind,
    Row,
    explained_event,
    line_of,
    wave_rows,
    with_omitted,
)
from raftviz.ui.stage.caption.widget import Caption

EMPTY = "Nothing has happened yet. Press Space to play. Elections, writes and failures then appear here."

READING = "Reading the events…"


class HistoryView(View):
    """Lists the events of the displayed branch that the user has seen, and all its moves and forks."""

    highlighted = Signal(object)
    """Emitted with the items that the open explanation is about."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context, self._controller = context, context.controller
        self._branches = context.get(BranchController)
        self._caption = context.get(Caption)
        self._position: tuple[Branch, int] | None = None
        """The branch and the number of events for which the rows were made."""
        self._model = HistoryModel()
        self._rows: list[Row] = []
        """The rows without an explanation. They include a line for the caption."""
        self._marked_point: StagePoint | None = None
        self._omitted: list[str] = []
        self._told_count = 0
        """The last line among this number of events is marked."""
        self._is_seen = False
        self._selected_before: object = None
        self._followed: object = None
        """The event whose rule the explanation has shown by itself."""
        self._is_rule_named = False
        self.explanation = explanation = Explanation()
        for signal in ("event_wanted", "rule_wanted", "word_wanted", "said"):
            getattr(explanation, signal).connect(getattr(self, signal))
        explanation.changed.connect(self._show_explanation)
        self._open = Mode(
            "Close the explanation", lambda: explanation.walk.place > 0, explanation.shut
        )
        self.list = HistoryList(explanation)
        self.list.chosen.connect(self._choose)
        self.list.link_chosen.connect(self._follow_link)
        self.list.toggled.connect(self._toggle)
        self.list.edit_wanted.connect(self._edit)
        self.list.delete_wanted.connect(self._delete)
        self.branch_name = text_label(tone="muted", scale=0.9)
        self.branch_name.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.empty = text_label(EMPTY, tone="muted")
        self.empty.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.heading = text_label(
            panel_title(PanelId.HISTORY).upper(), tone="muted", scale=0.8, bold=True, wraps=False
        )
        parts = (
            row_layout(None, self.heading, 8, (self.branch_name, 1), margins=(0, 0, 6, 2)),
            (self.empty, 1),
            (self.list, 1),
        )
        column_layout(self, *parts, margins=(14, 10, 6, 6), spacing=4)
        self.setFocusProxy(self.list)
        self._connect(context)

    def _connect(self, context: AppContext) -> None:
        self._controller.playback_changed.connect(self._follow_playback)
        self._controller.selection_changed.connect(self._share_column)
        self._controller.explained_moment_changed.connect(self._explain_rule)
        self._caption.point_shown.connect(self._follow_caption)
        self._caption.omitted_changed.connect(self._follow_caption)
        context.arrangement.changed.connect(self._show_heading)
        context.arrangement.changed.connect(self._follow_step)
        self._follow_step()

    def _show_heading(self) -> None:
        """Show the heading, unless the card has a header with the same word."""
        arrangement = self._context.arrangement
        self.heading.setHidden(
            PanelId.HISTORY in arrangement.shown and arrangement.is_closable(PanelId.HISTORY)
        )

    def _share_column(self) -> None:
        """Give room to an open explanation until the next selection, or else to a whiteboard's answers."""
        is_read = self.explanation.page and self._controller.selected == self._selected_before
        other = Place.SELECTION if self._controller.session.is_on_whiteboard else None
        self._context.arrangement.give_room(Place.HISTORY if is_read else other)

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self.list.theme = self.explanation.theme = theme
        self.list.viewport().update()

    def show_seen(self, *, seen: bool) -> None:
        """Highlight the explained items only while the panel is visible."""
        self._is_seen = seen
        self._show_heading()
        self.explanation.show_seen(seen=seen)
        self._highlight()

    def look_at(self, thing: object) -> None:
        """Pause, and explain an item, such as an event, a message, a log entry or a field."""
        self._controller.pause()
        self._selected_before = self._controller.selected
        told = explained_count(self._controller.explained_moment) - 1
        self.explanation.caption = told, self._caption.text_without_room
        self.explanation.look_at(thing)
        self._context.modes.enter(self._open, has_hint=True)

    def follow_rules(self) -> None:
        """Pause, and show the rule and the steps of each decision to which the user steps."""
        self._controller.pause()
        self._selected_before = self._controller.selected
        self.explanation.shows_rule, self._followed = True, None
        self._explain_rule()
        self._context.modes.enter(self._open, has_hint=True)

    def _follow_step(self) -> None:
        """Show the rules for as long as a step of a lesson or a slide asks for them."""
        if (is_named := self._context.arrangement.names_rules) != self._is_rule_named:
            self.explanation.shut()
            self._is_rule_named = self.explanation.shows_rule = is_named
            self._followed = None
            self._explain_rule()

    def _explain_rule(self) -> None:
        """Move an explanation with a rule to the event that the sentence below the stage is about."""
        if not self.explanation.shows_rule or self._controller.session.playback.playing:
            return
        moment = self._controller.explained_moment
        count = explained_count(moment)
        if count and self._followed != (moment.branch, count):
            self._followed = moment.branch, count
            self.explanation.show_session(self._controller.session)
            self.explanation.look_at(PickedEvent(count - 1))

    def follow(self, *, is_effect: bool) -> None:
        """Explain the cause or the effect that has the focus, or else the first one."""
        page, row = self.explanation.page, self.list.current
        kind = Kind.EFFECT if is_effect else Kind.CAUSE
        if row is not None and row.kind is kind and row.target:
            self.look_at(row.target)
        elif page is not None:
            links = page.effects if is_effect else page.causes
            self.look_at(next((link.target for link in links if link.target), None))

    def focus_fork(self) -> None:
        """Make the next fork the current row. After the last fork, begin again."""
        forks = [at for at, row in enumerate(self.list.rows) if row.kind is Kind.FORK]
        if forks:
            self.list.setCurrentRow(
                next((at for at in forks if at > self.list.currentRow()), forks[0])
            )
            self.list.scrollToItem(self.list.currentItem())

    # Fill the list

    def show_session(self, session: Session) -> None:
        """List the displayed branch, and mark the line of the displayed time."""
        if self._model.update(session):
            self.branch_name.setText(f"Branch “{branch_title(session.history, session.branch)}”")
            self.branch_name.setVisible(self._model.has_forks)
        self.empty.setText(READING if self._model.is_reading else EMPTY)
        self._position = session.branch, session.count
        self._mark_caption(session)
        self.explanation.show_session(session)
        if not session.playback.playing:
            self._share_column()
        self._show_rows()

    def _point_to_mark(self, session: Session) -> StagePoint | None:
        return self._caption.point if session.tells_news and not session.is_time_moving else None

    def _mark_caption(self, session: Session) -> None:
        self._marked_point, self._omitted = self._point_to_mark(session), self._caption.omitted
        self._rows, self._told_count = self._model.marked_rows(session, self._marked_point)

    def _show_rows(self) -> None:
        """Show the rows, with the explanation below the line of its event, or where this line would be."""
        session = self._controller.session
        rows, count, open_row = self._rows, self._told_count, -1
        if self.explanation.label.accessibleName():
            page = self.explanation.page
            number = count - 1 if page is None else page.event
            at = bisect_right(rows, number, key=lambda row: row.number)
            is_event = page and isinstance(page.subject, PickedEvent)
            wave = self._model.wave(session, number) if is_event else None
            if page is not None:
                open_row = line_of(rows, number, wave)
            at = open_row + 1 or at
            term = rows[max(at - 1, 0)].term if rows else 0
            events = wave_rows(wave, term) if wave and open_row >= 0 else []
            rows = [*rows[:at], *events, *self.explanation.rows(number, term), *rows[at:]]
        elif self._marked_point and self._caption.text_without_room:
            rows = with_omitted(rows, count - 1, self._omitted)
        self.empty.setVisible(not rows)
        self.list.setVisible(bool(rows))
        self.list.show_rows(rows, session.count, count, open_row)

    def _show_explanation(self) -> None:
        if self.explanation.label.hasFocus() or self.explanation.diagram.hasFocus():
            self.list.setFocus()
        self._share_column()
        self._show_rows()
        self._highlight()
        self._context.update_actions()

    def _highlight(self) -> None:
        page = self.explanation.page if self._is_seen else None
        self.highlighted.emit(frozenset() if page is None else page.highlighted)

    def _follow_playback(self) -> None:
        """Close what is open, because a long list would slow playback down."""
        if self._controller.session.playback.playing:
            self._model.most_lines, self._followed = MOST_LINES, None
            self.explanation.turn(-self.explanation.walk.place)
        self._explain_rule()
        self._follow_caption()

    def _follow_caption(self) -> None:
        """Mark the event of the caption. A pause can change this event, although the time stays."""
        session = self._controller.session
        point = self._point_to_mark(session)
        is_new = point is not self._marked_point or (
            point and self._omitted != self._caption.omitted
        )
        if is_new and self._position == (session.branch, session.count):
            self._mark_caption(session)
            self._show_rows()

    # Act on a row

    def _choose(self, row: Row) -> None:
        target, rows = row.target, self.list.rows
        if row.is_line:
            before, was_present = (
                self._controller.session.cursor,
                rows[self.list.present_row] == row,
            )
            was_open = self.explanation.page is not None and rows[self.list.open_row] != row
            self._go(row)
            has_stayed = was_present and self._controller.session.cursor == before
            if has_stayed or (was_open and not self.explanation.shows_rule):
                self._toggle(row)
        elif isinstance(target, Branch):
            self._switch(target, row.number)
        elif isinstance(target, Bookmark):
            self._branches.go_to(target)
        elif row.kind is Kind.EARLIER:
            self._model.most_lines *= 2
            self.show_session(self._controller.session)
        elif row.kind is Kind.MORE:
            self.explanation.show_more(target)
        elif row.kind is Kind.REASON:
            self.explanation.go_there()
        elif target is not None:
            self.look_at(target)

    def _go(self, row: Row) -> None:
        if row.kind is Kind.MOVE:
            self._go_past_move(self._controller.session.branch, row.number + 1)
        elif wave := self._model.wave(self._controller.session, row.number):
            self._controller.travel(partial(self._go_past_wave, wave))
        else:
            self._controller.show_event(row.number)

    def _go_past_wave(self, wave: Wave) -> None:
        session = self._controller.session
        session.seek_event(wave.end.count - 1)
        session.has_passed_events = True

    def _go_past_move(self, branch: Branch, count: int) -> None:
        session = self._controller.session

        def go() -> None:
            session.restore_cursor(Cursor(branch, count, branch.time_at(count)))
            session.finish_move()

        self._controller.travel(go)

    def _switch(self, branch: Branch, fork: int) -> None:
        """Show another branch: at the same time, or on the whiteboard after its first different move."""
        if self._controller.session.history.network_at(branch, fork).is_whiteboard:
            self._go_past_move(branch, min(fork + 1, len(branch)))
        else:
            self._branches.look_at(branch)

    def _toggle(self, row: Row) -> None:
        """Open a line, or close it if it is open."""
        number, at = explained_event(row), self.list.open_row
        if at >= 0 and explained_event(self.list.rows[at]) == number:
            self.explanation.shut()
            return
        session = self._controller.session
        own = session.checker.violations_at(session.branch, number + 1) if row.is_violation else []
        if own:
            self.look_at(PickedViolation(session.checker.violations.index(own[-1])))
        else:
            self.look_at(PickedEvent(number))

    def _follow_link(self, row: Row) -> None:
        if isinstance(row.target, Branch):
            self._branches.compare_with(row.target)
        elif row.kind is Kind.WAVE_EVENT:
            self.look_at(row.target)
        elif row.link:
            self._model.unfolded ^= {row.target}
            self.show_session(self._controller.session)
        else:
            self._edit(row)

    def _edit(self, row: Row) -> None:
        if isinstance(row.target, Branch):
            self._branches.describe(row.target)
        elif isinstance(row.target, Bookmark):
            self._branches.change_bookmark(row.target)

    def _delete(self, row: Row) -> None:
        if isinstance(row.target, Branch):
            self._branches.delete(row.target)
        elif isinstance(row.target, Bookmark):
            self._branches.delete_bookmark(row.target)

    def menu_actions(self, row: Row | None) -> Iterator[QAction]:
        """Yield the context menu of a row. Unless the row has a name, it includes the displayed branch."""
        branches, target = self._branches, row and row.target
        if isinstance(target, Branch):
            yield from branches.branch_actions(target)
        elif isinstance(target, Bookmark):
            yield from branches.bookmark_actions([target])
        else:
            if isinstance(target, PickedEvent):
                yield from branches.instant_actions(
                    partial(self._controller.seek_event, target.number)
                )
            elif row is not None and row.is_line:
                yield from branches.instant_actions(partial(self._go, row))
            elif row is not None and self.explanation.page is not None:
                yield from branches.instant_actions(self.explanation.go_there)
            here = self._controller.session.branch
            yield branches.submenu("This branch", branches.branch_actions(here))

    @guarded
    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        """Open the context menu of the row under the pointer, or of the current row after the menu key."""
        at = self.list.indexAt(self.list.viewport().mapFromGlobal(event.globalPos())).row()
        if event.reason() is QContextMenuEvent.Reason.Keyboard:
            at = self.list.currentRow()
        row = self.list.rows[at] if at >= 0 else None
        self._branches.pop_up(self.menu_actions(row), event.globalPos())
