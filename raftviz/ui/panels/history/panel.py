"""The panel *History*: one list of what has happened, in which each line leads to its moment and to *Why?*."""

from collections.abc import Iterator
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtGui import QAction, QContextMenuEvent

from raftviz.core.explain.captions.caption import Caption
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
from raftviz.ui.base.theme.sizes import DETAIL_PX, ROLE_PX
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.panels.history.branch_controller import BranchController
from raftviz.ui.panels.history.list import HistoryList
from raftviz.ui.panels.history.model import HistoryModel
from raftviz.ui.panels.history.rows import (
    HistoryRowKind,
    Row,
    explained_event,
    with_omitted,
)
from raftviz.ui.stage.caption.widget import CaptionWidget

EMPTY = "Nothing has happened yet. Elections, writes, and failures will appear here."

READING = "Reading events…"


class HistoryView(View):
    """Lists the events of the displayed branch that the user has seen, and all its moves and forks."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context, self._controller = context, context.controller
        self._branches = context.get(BranchController)
        self._caption_widget = context.get(CaptionWidget)
        self._position: tuple[Branch, int] | None = None
        """The branch and the number of events for which the rows were made."""
        self._model = HistoryModel()
        self._rows: list[Row] = []
        """The rows, which include a line for the caption."""
        self._marked_caption: Caption | None = None
        self._omitted: list[str] = []
        self._told_count = 0
        """The last line among this number of events is marked."""
        self.list = HistoryList()
        self.list.chosen.connect(self._choose)
        self.list.link_chosen.connect(self._follow_link)
        self.list.why_wanted.connect(self._ask_why)
        self.list.edit_wanted.connect(self._edit)
        self.list.delete_wanted.connect(self._delete)
        self.branch_name = text_label(tone="muted")
        self.branch_name.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.empty = text_label(EMPTY, tone="muted")
        self.empty.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.heading = text_label(
            panel_title(PanelId.HISTORY), scale=ROLE_PX / DETAIL_PX, bold=True, wraps=False
        )
        parts = (
            row_layout(None, self.heading, 8, (self.branch_name, 1), margins=(0, 0, 6, 2)),
            (self.empty, 1),
            (self.list, 1),
        )
        column_layout(self, *parts, margins=(14, 6, 0, 0), spacing=4)
        self.setFocusProxy(self.list)
        self._connect(context)

    def _connect(self, context: AppContext) -> None:
        self._controller.playback_changed.connect(self._follow_playback)
        self._caption_widget.caption_shown.connect(self._follow_caption)
        self._caption_widget.omitted_changed.connect(self._follow_caption)
        context.arrangement.changed.connect(self._show_heading)
        self._show_heading()

    def _show_heading(self) -> None:
        """Show the heading, unless the panel's frame has a header with the same word."""
        arrangement = self._context.arrangement
        self.heading.setHidden(
            PanelId.HISTORY in arrangement.shown and arrangement.is_closable(PanelId.HISTORY)
        )

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self.list.theme = theme
        self.list.viewport().update()

    def focus_fork(self) -> None:
        """Make the next fork the current row. After the last fork, begin again."""
        forks = [at for at, row in enumerate(self.list.rows) if row.kind is HistoryRowKind.FORK]
        if forks:
            self.list.setCurrentRow(
                next((at for at in forks if at > self.list.currentRow()), forks[0])
            )
            self.list.scrollToItem(self.list.currentItem())

    # Fill the list

    def show_session(self, session: Session) -> None:
        """List the displayed branch, and mark the line of the displayed time."""
        is_passing = session is not self._controller.own_session or session.spoilers.is_slide
        if is_passing and PanelId.HISTORY not in self._context.arrangement.shown:
            return
        if self._model.update(session):
            self.branch_name.setText(f"Branch “{branch_title(session.history, session.branch)}”")
            self.branch_name.setVisible(self._model.has_forks)
        self.empty.setText(READING if self._model.is_reading else EMPTY)
        self._position = session.branch, session.count
        self._mark_caption(session)
        if not session.playback.playing:
            self._context.arrangement.enlarge_selection(is_large=session.is_on_whiteboard)
        self._show_rows()

    def _caption_to_mark(self, session: Session) -> Caption | None:
        return (
            self._caption_widget.caption
            if session.tells_significant_events and not session.is_time_moving
            else None
        )

    def _mark_caption(self, session: Session) -> None:
        self._marked_caption, self._omitted = (
            self._caption_to_mark(session),
            self._caption_widget.omitted,
        )
        self._rows, self._told_count = self._model.marked_rows(session, self._marked_caption)

    def _show_rows(self) -> None:
        session, rows, count = self._controller.session, self._rows, self._told_count
        if self._marked_caption and self._caption_widget.text_without_room:
            rows = with_omitted(rows, count - 1, self._omitted)
        self.empty.setVisible(not rows)
        self.list.setVisible(bool(rows))
        self.list.show_rows(rows, session.count, count)

    def _follow_playback(self) -> None:
        """Shorten the list, because a long one would slow playback down."""
        if self._controller.session.playback.playing:
            self._model.most_lines = MOST_LINES
        self._follow_caption()

    def _follow_caption(self) -> None:
        """Mark the event of the caption. A pause can change this event, although the time stays."""
        session = self._controller.session
        caption = self._caption_to_mark(session)
        is_new = caption is not self._marked_caption or (
            caption and self._omitted != self._caption_widget.omitted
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
            self._go(row)
            if was_present and self._controller.session.cursor == before:
                self._ask_why(row)
        elif isinstance(target, Branch):
            self._switch(target, row.number)
        elif isinstance(target, Bookmark):
            self._branches.go_to(target)
        elif row.kind is HistoryRowKind.EARLIER:
            self._model.most_lines *= 2
            self.show_session(self._controller.session)

    def _go(self, row: Row) -> None:
        if row.kind is HistoryRowKind.MOVE:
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

    def _ask_why(self, row: Row) -> None:
        """Go to the moment of a line, so that the diagram ends there, and explain the line."""
        self._go(row)
        session, number = self._controller.session, explained_event(row)
        own = session.checker.violations_at(session.branch, number + 1) if row.is_violation else []
        subject: PickedEvent | PickedViolation | None = PickedEvent(number)
        if own:
            subject = PickedViolation(session.checker.violations.index(own[-1]))
        elif (
            wave := self._model.wave(session, number)
        ) and self._controller.caption.event in wave.numbers:
            subject = None  # The caption has chosen among the events of this line.
        self._context.show_in_panel(PanelId.WHY, subject)

    def _follow_link(self, row: Row) -> None:
        if isinstance(row.target, Branch):
            self._branches.compare_with(row.target)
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
            if row is not None and row.is_line:
                yield from branches.instant_actions(partial(self._go, row))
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
