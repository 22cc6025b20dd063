"""The widget that shows a row for each server, with its state, its log and its buttons."""

from collections.abc import Callable, Mapping

from PySide6.QtCore import QEvent, QPointF, QRect, QRectF, Qt, Signal
from PySide6.QtGui import (
    QFocusEvent,
    QKeyEvent,
    QMouseEvent,
    QPainter,
    QResizeEvent,
    QWheelEvent,
)
from PySide6.QtWidgets import QToolButton

from raftviz.core.analysis.answers import PositionAnswers
from raftviz.core.explain.findings.committed_entries import commits_at
from raftviz.core.reference.panel_titles import panel_title
from raftviz.core.session.selection import (
    Picked,
    PickedCommit,
    PickedEntry,
    PickedMachine,
    PickedServer,
    server_of,
)
from raftviz.core.sim.actions.action import MISHAP
from raftviz.core.sim.actions.types import Action, Elect
from raftviz.core.sim.history import Moment
from raftviz.core.sim.needs import CardControl
from raftviz.raft.log import Log
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.accessibility import Thing
from raftviz.ui.base.qt.hover import show_clickable
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_events import set_description
from raftviz.ui.base.qt.wheel import WheelScroller
from raftviz.ui.base.session.picture_input import PictureInput
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.widgets.buttons import tool_button
from raftviz.ui.base.widgets.painted_area import PaintedArea, set_scroll_range
from raftviz.ui.stage.logs import layout
from raftviz.ui.stage.logs.card_picture import CardPicture
from raftviz.ui.stage.logs.contents import CardContents, key_of
from raftviz.ui.stage.logs.grid import LogGrid, LogsRoom, StepRoom
from raftviz.ui.stage.logs.line_reserve import LineReserve, needed_lines
from raftviz.ui.stage.logs.marks import answer_marks, differing, user_marks
from raftviz.ui.stage.logs.motions import card_motions
from raftviz.ui.stage.logs.moves.input import RowsInput
from raftviz.ui.stage.logs.moves.offers import MoveOffers, visible_cards, with_buttons
from raftviz.ui.stage.logs.painter import logs_room
from raftviz.ui.stage.logs.pieces import Piece
from raftviz.ui.stage.logs.position_marks import fate_pieces
from raftviz.ui.stage.logs.renderer import LogsRenderer
from raftviz.ui.stage.logs.reserved_room import ReservedCards
from raftviz.ui.stage.logs.rooms import lesson_room, slide_room
from raftviz.ui.stage.logs.scene import logs_pieces, signs_last
from raftviz.ui.stage.logs.words import table_words
from raftviz.ui.stage.model.cards.candidacies import with_candidacies
from raftviz.ui.stage.model.cards.figures import with_all_servers
from raftviz.ui.stage.model.cards.moves import CardMoves
from raftviz.ui.stage.model.cards.table import LogsTable, RowBuilder, logs_table
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.motion.player import MotionPlayer


class LogsView(PaintedArea):
    """The logs of all servers at one point of the simulation.

    Entries with the same index are in the same column.
    """

    SIZE = (390, 410)
    PAINTS_BACKGROUND = True

    picked = Signal(object)
    """Emitted when the user selects an entry or a server, with a mouse click or the arrow keys."""
    scrolled = Signal(int)
    """Emitted when the user scrolls horizontally. The argument is the scroll position in columns."""

    def __init__(self) -> None:
        """Create an empty view, which has no table and no grid until it gets a frame."""
        super().__init__()
        self._slide_zoom: float | None = None
        self.reserved: ReservedCards | None = None
        """The room for all stops of a slide. It applies from the next frame on."""
        self.is_in_lesson = self._explains_timer = False
        self.reserve = LineReserve(self, self._fit)
        self._step_room: StepRoom | None = None
        self._step_needs_mishaps, self._step_needs_moves = False, True
        self._unneeded_in_step: frozenset[CardControl] = frozenset()
        self.answers = PictureInput(self, (PickedEntry, PickedServer), self._show_answers, key_of)
        self.moves = RowsInput(self, self._repaint)
        self.moves.top_passed.connect(self._select_newest_commit)
        self.moves.move_wanted.connect(self._deselect)
        self.moves.offer_taken.connect(lambda offer: self._deselect(offer.action))
        self.offers_moves = False
        """Whether the rows have buttons. Connect the signals of ``moves``, too."""
        self.offers_skip: Callable[[], bool] = lambda: False
        """Returns whether the button “Skip” stays although the moves are hidden."""
        self.adds_servers = False
        """Whether “Add a server” stands below the rows, except in a lesson."""
        self._is_editing = False
        self._solved: tuple[PositionAnswers, Moment] | None = None
        self._style = Style.of(self._theme, self.font())
        self._renderer = LogsRenderer(self._style)
        self._grid: LogGrid | None = None
        self.table: LogsTable | None = None
        self._rows = RowBuilder()
        self.motions = MotionPlayer[CardPicture]()
        self._picture: CardPicture | None = None
        """What the frames of a motion share."""
        self._fitted: tuple[object, ...] = ()
        self._buttons: list[Piece] = []
        self._arranged: list[Piece] = []
        self._arranged_of: tuple[object, ...] = ()
        self._frame: StageFrame | None = None
        self._is_in_view = True
        self._picked: Picked | None = None
        self._highlights: dict[str, frozenset[Picked]] = {}
        self._follows = True
        self._moves_itself = False
        self._reach = 0
        self._others: Mapping[int, Log] = {}
        self._shown: tuple[int, ...] = ()
        self.setAccessibleName(panel_title("logs"))
        self.horizontalScrollBar().valueChanged.connect(self._scrolled)
        self.verticalScrollBar().valueChanged.connect(self._fit)
        self._button = self._create_newest_button()
        self._wheel = WheelScroller()
        self._apply_theme()

    def _create_newest_button(self) -> QToolButton:
        tip = native_keys("Keep the newest entries in view   End")
        button = tool_button("Newest →", tip=tip, name="Follow the newest entry")
        button.setParent(self.viewport())
        button.setCursor(Qt.CursorShape.PointingHandCursor)
        button.clicked.connect(self.follow_head)
        button.hide()
        return button

    # Update the displayed data

    def show_frame(self, frame: StageFrame) -> None:
        """Show the logs of a frame. If only the time has changed, this is fast."""
        before, self._frame = self._frame, frame
        if before is None or frame.state.moment.history is not before.state.moment.history:
            self._follows = True
            self.reserve.clear()
        if before is None or before.state is not frame.state or before.subject != frame.subject:
            self._read(frame)
        if self.table and self.table.at_time(frame.time_us) is not self.table:
            self._repaint()  # A write fills up between two events.

    def _read(self, frame: StageFrame) -> None:
        adds_indexes = "indexes" not in self._unneeded
        self.table = logs_table(
            frame.state, frame.subject, self._picked, self._rows, adds_indexes=adds_indexes
        )
        if (self.reserved or self.is_in_lesson) and self.table.you:
            self.table = with_all_servers(self.table, frame.state)
        if solved := self._shown_solution:
            is_asked = not (self._entry or self.is_in_lesson)
            self.table = with_candidacies(
                frame.state, self.table, solved, self._selected if is_asked else 0
            )
        if self._grid is None or self._basis(self.table) != self._fitted:
            self._fit()
        else:  # Most events, such as heartbeats, change no card.
            self._offer_moves(self.table)
            if self.moves.pieces() != self._buttons:
                self._repaint()
        self._describe()

    def set_in_view(self, *, in_view: bool) -> None:
        """Set whether the stage shows the cards. If it does not, screen readers get nothing from them."""
        if in_view != self._is_in_view:
            self._is_in_view = in_view
            self._describe()

    def _describe(self) -> None:
        words = table_words(self.table) if self.table and self._is_in_view else ""
        set_description(self, words)

    def set_editing(self, *, editing: bool) -> None:
        """Set whether clicks on a whiteboard edit its position, instead of making moves."""
        self._is_editing = editing
        self._fit()

    def set_solved(self, answers: PositionAnswers | None, moment: Moment | None = None) -> None:
        """Let a whiteboard show the answers about the position at a moment. None removes them."""
        self._solved = (answers, moment) if answers and moment else None
        if self._frame is not None:
            self._read(self._frame)

    @property
    def _shown_solution(self) -> PositionAnswers | None:
        if self._solved is None or self._frame is None or not self._frame.state.is_whiteboard:
            return None
        (answers, moment), shown = self._solved, self._frame.state.moment
        return answers if (moment.branch, moment.count) == (shown.branch, shown.count) else None

    def set_highlighted(self, highlighted: frozenset[Picked], by: str = "") -> None:
        """Highlight entries. This replaces the earlier highlights of the feature ``by``."""
        self._highlights[by] = highlighted
        self._repaint()

    def _show_answers(self) -> None:
        if isinstance(pointed := self.answers.pointed, PickedEntry):
            self._bring_into_view(pointed.index)
        self._fit()

    @property
    def _asked(self) -> tuple[int, ...]:
        """The indexes of the entries that can answer the question. Those with a verdict come first."""
        question, marks = self.answers.question, self.answers.marks
        candidates = question.candidates if question else ()
        entries = [(it not in marks, it.index) for it in candidates if isinstance(it, PickedEntry)]
        return tuple([index for _, index in sorted(entries)])

    def _folded_at(self, x: float) -> int:
        """Return the nearest index of the question in the fold at ``x``, or 0."""
        columns = self._grid.shape.columns if self._grid else ()
        for fold in (it for it in columns if it.is_fold and it.x <= x < it.x + it.w):
            hidden = [index for index in self._asked if fold.first <= index <= fold.last]
            return (max if fold.first == 1 else min)(hidden, default=0)
        return 0

    @property
    def _only_answers(self) -> bool:
        return self.answers.question is not None or bool(self.table and self.table.you)

    def _repaint(self) -> None:
        self._picture = None
        self.viewport().update()

    def _restyle(self) -> None:
        self._style = Style.of(self._theme, self.font())
        self._apply_theme()
        self._fit()

    def set_selected(self, selected: Picked | None) -> None:
        """Outline a server or an entry. For a leader or its request, show next_index and match_index."""
        self._picked = selected
        if self._frame is not None:
            self._read(self._frame)
        if isinstance(selected, PickedEntry | PickedCommit):
            self._bring_into_view(selected.index)
        if self._selected:
            self.show_servers((self._selected,))
        self._fit()

    @property
    def _selected(self) -> int:
        return server_of(self._picked) or 0

    @property
    def _entry(self) -> int:
        return self._picked.index if isinstance(self._picked, PickedEntry) else 0

    def show_servers(self, servers: tuple[int, ...]) -> None:
        """Scroll until the rows of these servers are visible. If not all rows fit, show the first one."""
        self._shown = servers
        down, rows = self.verticalScrollBar(), self.table.rows if self.table else ()
        for at in reversed([at for at, row in enumerate(rows) if row.server in servers]):
            down.setValue(min(max(down.value(), at + 1 - len(self.grid.places.visible)), at))

    def _bring_into_view(self, index: int) -> None:
        if self._grid is not None and index not in self._grid.indexes:
            self._scroll_to(index)

    def _scroll_to(self, index: int) -> None:
        self._follows, self._moves_itself, across = False, True, self.horizontalScrollBar()
        wanted = index - 1 - self._skipped - self.grid.column_count // 2
        across.setValue(min(max(0, wanted), across.maximum()))
        self._moves_itself = False
        self.scrolled.emit(across.value())
        self._fit()

    def follow_head(self) -> None:
        """Scroll to the newest entries. Continue to do this when new entries appear."""
        self._follows = True
        self._fit()

    def compare_with(self, others: Mapping[int, Log]) -> None:
        """Outline the entries that differ from these logs of another branch. Both get the same columns."""
        if others != self._others:
            self._others = others
            self._reach = max([log.last_index for log in others.values()], default=0)
            self._fit()

    def _apply_theme(self) -> None:
        theme, self._renderer = self._style.theme, LogsRenderer(self._style)
        self._button.setFont(self._style.small)
        sheet = (
            f"QToolButton {{ color: {theme.accent}; background: {theme.accent_soft};"
            f" border: 1px solid {theme.accent}; border-radius: 4px; padding: 1px 6px; }}"
            f" QToolButton:hover, QToolButton:focus {{ border-width: 2px; padding: 0px 5px; }}"
        )
        self._button.setStyleSheet(sheet)
        self._place_button()

    # Scrolling

    @property
    def grid(self) -> LogGrid:
        """The current positions of rows and columns. The view must show a frame."""
        assert self._grid is not None
        return self._grid

    @property
    def _last_index(self) -> int:
        return max(self.table.last_index if self.table else 0, self._reach)

    @property
    def _skipped(self) -> int:
        return layout.skipped_indexes(self._last_index)

    def set_slide_zoom(self, zoom: float | None) -> None:
        """Show the logs as a slide, with texts that are larger by this factor. None ends this."""
        self._slide_zoom = zoom
        self._fit()

    def set_step_room(self, room: StepRoom | None) -> None:
        """Keep one size of the cards for a lesson's step. After None, they grow with their contents."""
        if room != self._step_room:
            self._step_room = room
            self._fit()

    def set_mishaps_needed(self, *, needed: bool) -> None:
        """Set whether the step of a lesson offers to lose or hold the messages of a move."""
        if needed != self._step_needs_mishaps:
            self._step_needs_mishaps = needed
            self._fit()

    def set_timer_explained(self, *, explained: bool) -> None:
        """Set whether the key explains the arc of an election timer."""
        if explained != self._explains_timer:
            self._explains_timer = explained
            self._fit()

    def set_moves_needed(self, *, needed: bool) -> None:
        """Set whether the cards offer moves in the current step of a lesson."""
        if needed != self._step_needs_moves:
            self._step_needs_moves = needed
            self._fit()

    def set_unneeded(self, controls: frozenset[CardControl]) -> None:
        """Set what the cards leave out in the current step of a lesson."""
        if controls != self._unneeded_in_step:
            self._unneeded_in_step = controls
            if self._frame is not None:
                self._read(self._frame)

    @property
    def _unneeded(self) -> frozenset[CardControl]:
        return self._unneeded_in_step if self.is_in_lesson else frozenset()

    def _basis(self, table: LogsTable) -> tuple[object, ...]:
        """Return all that a new frame can change in the picture, except the buttons."""
        return (
            table,
            self._room(table),
            self.reserved,
            self._follows,
            self._shown_solution,
        )

    def _room(self, table: LogsTable) -> LogsRoom:
        state = self._frame.state if self._frame and self.offers_moves else None
        has_buttons = bool(state and not state.moment.history.is_recording and not table.you)
        height = self.contentsRect().height() - self._bar_height
        room = logs_room(self.viewport().width(), height, self._style)
        room = room._replace(has_buttons=has_buttons, explains_timer=self._explains_timer)
        if self._step_room:
            room = room._replace(step=self._step_room)
        elif not self.reserved:  # A reserved room already has the lines of all stops.
            room = room._replace(used_lines=self.reserve.lines)
        if self.is_in_lesson:
            room = lesson_room(room)
        if self._slide_zoom is not None:
            return slide_room(room._replace(size=round(room.size * self._slide_zoom)))
        if not (state and state.is_whiteboard and has_buttons and not self._is_editing):
            return room
        if not self.is_in_lesson:
            return room._replace(has_mishaps=not state.moment.staging.hides_moves)
        if self._step_needs_mishaps and MISHAP not in state.moment.permissions.forbidden:
            return room._replace(has_mishaps=True, most_links=0)
        return room

    def least_height(self, servers: int) -> int:
        """Return the height in which the cards of this many servers need no scrolling."""
        size = logs_room(0, 0, self._style).least
        return layout.least_height(servers, size) + self._bar_height

    @property
    def _bar_height(self) -> int:
        """The scroll bar always has its room, so that no card moves when the first entry is folded."""
        across = self.horizontalScrollBar()
        return min(across.sizeHint().height(), across.maximumHeight())

    def _fit(self) -> None:
        """Calculate the grid and the ranges of the scroll bars, which count columns and rows.

        Until the user scrolls, the most interesting entries stay visible.
        """
        table, skipped = self.table, self._skipped
        if table is None or self._moves_itself:
            return
        room, across, down = self._room(table), self.horizontalScrollBar(), self.verticalScrollBar()
        grid = self._grid_for(table, room, (None, down.value()))
        # A folded log can be scrolled by one column at least.
        has_fold = any(column.is_fold for column in grid.shape.columns)
        count, rows = grid.column_count, len(grid.places.visible)
        farthest = max(1, self._last_index - count - skipped) if has_fold else 0
        self._moves_itself = True
        set_scroll_range(across, max(1, count - 1), 1, farthest)
        set_scroll_range(down, rows, 1, len(table.rows) - rows)
        self._follows |= not farthest
        if self._follows:
            across.setValue(farthest)
        else:
            scroll = skipped + across.value(), down.value()
            grid = self._grid_for(table, room, scroll)
        self._moves_itself = False
        self._grid = grid
        self._fitted = self._basis(table)
        self._offer_moves(table)
        self._place_button()
        self._repaint()

    def _grid_for(
        self, table: LogsTable, room: LogsRoom, scroll: tuple[int | None, int]
    ) -> LogGrid:
        if self.reserved and not room.has_menus:
            return self.reserved.grid(table, room, scroll, self._asked)
        return layout.grid_for(table, room, self._reach, scroll, self._asked)

    def _offer_moves(self, table: LogsTable) -> None:
        grid, placed = self.grid, self.moves.offers
        self.moves.model = self.moves.offers = None
        state = self._frame.state if self._frame and grid.room.has_menus else None
        staging = state.moment.staging if state and not self._only_answers else None
        is_needed = self._step_needs_moves or not self.is_in_lesson
        is_free = staging and (self.offers_skip() if staging.hides_moves else is_needed)
        if state and is_free:
            adds = (self.adds_servers and not self.is_in_lesson) or self._is_editing
            is_guided = self.is_in_lesson and not self._step_needs_mishaps
            model = CardMoves(
                state,
                table,
                self._selected,
                is_editing=self._is_editing,
                is_guided=is_guided,
                unneeded=self._unneeded,
            )
            offers = model.offers(visible_cards(table, grid), adds_servers=adds)
            if placed is None or placed.basis != (offers, table, grid):
                placed = MoveOffers(offers, table, grid)
            self.moves.model, self.moves.offers = model, placed
        has_buttons = bool(self.moves.offers and self.moves.offers.needs_line)
        self.reserve.keep(max(needed_lines(table, grid), has_buttons))

    def _scrolled(self, value: int) -> None:
        """Scroll the logs. If the newest entries are now visible, also show new entries from now on."""
        if not self._moves_itself:
            self.scrolled.emit(value)
            self._follows = value >= self.horizontalScrollBar().maximum()
            self._fit()

    def _place_button(self) -> None:
        """Place the button “Newest” before the label of the band, if it is needed."""
        self._button.setVisible(not self._follows)
        size, places = self._button.sizeHint(), self._grid.places if self._grid else None
        top = max(0, round(places.top) - size.height()) if places else 0
        self._button.setGeometry(QRect(0, top, size.width(), size.height()))

    # Handle Qt events

    def _paint(self, painter: QPainter, area: QRectF) -> None:
        if self._grid is None:
            self._renderer.paint(painter, area, [])
            return
        if self._picture is None or not self.motions.is_busy:
            self._picture = CardPicture(self.pieces(), self._grid, QtTypeface(self.font().family()))
        cast = self.motions.cast(self._picture, self._grid.layout, card_motions)
        self._renderer.paint(painter, area, self._picture.pieces, cast)

    def pieces(self) -> list[Piece]:
        """Return all that the view paints, in this order."""
        table, grid = self.table, self._grid
        if table is None or grid is None:
            return []
        highlighted = frozenset[Picked]().union(*self._highlights.values())
        highlighted |= {*differing(table, grid, self._others)}
        solved = self._shown_solution
        table = table.at_time(self._frame.time_us) if self._frame else table
        if (of := (table, grid)) != self._arranged_of:
            self._arranged, self._arranged_of = logs_pieces(table, grid), of
        selected = self._selected, self._entry
        fates = fate_pieces(solved, grid, selected, table.focus.deletions) if solved else ()
        marks = user_marks(table, grid, highlighted, self._picked)
        self._buttons = self.moves.pieces()
        return [
            *signs_last(with_buttons(self._arranged, [*self._buttons, *marks, *fates])),
            *answer_marks(table, grid, self.answers.marks, self.answers.pointed),
        ]

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:  # noqa: ARG002
        """Adjust the scroll bars to the new size.

        The servers to which ``show_servers`` has scrolled stay visible.
        """
        self._fit()
        self.show_servers(self._shown)

    # Handle mouse and keyboard input

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Select the object at the mouse position, or open a fold that hides answers."""
        if event.button() != Qt.MouseButton.LeftButton:
            return
        if index := self._folded_at(event.position().x()):
            self._scroll_to(index)
        elif found := self.picked_at(event.position()):
            self._pick(found)

    def _deselect(self, move: Action) -> None:
        """Deselect a dragged tile, whose outline would distract. Let a new candidate act instead of its rival."""
        if self._entry or (isinstance(move, Elect) and self._selected not in (0, move.sender)):
            self.picked.emit(None)

    def _pick(self, found: Picked) -> None:
        (self.answers.choose if self._only_answers else self.picked.emit)(found)

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """During a question, the keys move between the entries that can answer it."""
        is_input = isinstance(event, QKeyEvent | QFocusEvent)
        return (is_input and self.answers.handle(event)) or super().event(event)

    @guarded
    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Point at an answer, a state machine or a fold."""
        found = self.picked_at(event.position())
        is_target = self.answers.point_at(found) or isinstance(found, PickedMachine)
        show_clickable(self.viewport(), is_target or bool(self._folded_at(event.position().x())))

    @guarded
    def leaveEvent(self, event: QEvent) -> None:  # noqa: ARG002
        """Stop pointing at an answer."""
        self.answers.point_at(None)

    def picked_at(self, position: QPointF) -> Picked | None:
        """Return the entry, state machine or server at a position in the widget."""
        contents = self._contents
        return contents.picked_at(position) if contents else None

    @property
    def _contents(self) -> CardContents | None:
        if self._frame is None or self.table is None or self._grid is None:
            return None
        state = self._frame.state
        return CardContents(state, self.table, self._grid, self.answers, self._only_answers)

    def _context_at(self, at: QPointF | None) -> tuple[object, QPointF]:
        if self._only_answers:
            return None, QPointF()
        if at is not None:
            return self.picked_at(at), at
        rows = self.table.rows if self.table is not None else ()
        chosen = [
            layout.item_in_row(row, self._entry) for row in rows if row.server == self._selected
        ]
        commit = self._picked if isinstance(self._picked, PickedCommit) else None
        return next(iter(chosen), commit), QPointF(self.viewport().rect().center())

    @guarded
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Do nothing, because an entry was already selected when the user pressed the button."""
        event.accept()

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Scroll with End, Page Up and Page Down, and select a row with Up and Down."""
        across = self.horizontalScrollBar()
        match event.key():
            case Qt.Key.Key_End:
                self.follow_head()
            case Qt.Key.Key_PageUp:
                across.setValue(across.value() - across.pageStep())
            case Qt.Key.Key_PageDown:
                across.setValue(across.value() + across.pageStep())
            case Qt.Key.Key_Up | Qt.Key.Key_Down if self.table is not None:
                if not self._only_answers:
                    step = 1 if event.key() == Qt.Key.Key_Down else -1
                    self._select_next_row(self.table, step)
            case _:
                event.ignore()

    def _select_next_row(self, table: LogsTable, step: int) -> None:
        """Select the server above or below the selection. Above the first one is the band."""
        servers = [row.server for row in table.rows]
        at = servers.index(self._selected) + step if self._selected in servers else 0
        stays_above = step < 0 and isinstance(self._picked, PickedCommit)
        if table.committed.last_index and (at < 0 or stays_above):
            self._select_newest_commit()
        else:
            self.picked.emit(PickedServer(servers[min(max(at, 0), len(servers) - 1)]))

    def _select_newest_commit(self) -> None:
        if self.table and (last := self.table.committed.last_index):
            self.picked.emit(commits_at(self.table.committed, last)[-1])

    @guarded
    def wheelEvent(self, event: QWheelEvent) -> None:
        """Scroll the logs horizontally.

        If Shift is pressed or if all columns are visible, scroll vertically instead.
        """
        across, down = self.horizontalScrollBar(), self.verticalScrollBar()
        vertical = event.modifiers() & Qt.KeyboardModifier.ShiftModifier and down.maximum() > 0
        bar = down if vertical or across.maximum() == 0 else across
        self._wheel.scroll(bar, event, steps_per_notch=2)

    def accessible_things(self) -> list[Thing]:
        """Return the visible servers and entries for screen readers."""
        contents = self._contents
        if contents is None or not self._is_in_view:
            return []
        return contents.things(self._pick) + self.moves.things()

    def words_at(self, position: QPointF) -> str:
        """Return a tooltip that describes the log entry or the server at this position.

        If there is nothing at this position, return an empty text.
        """
        if (contents := self._contents) is None:
            return ""
        if offer := self.moves.offer_at(position):
            return self.moves.tooltip(offer)
        return contents.words_at(position)
