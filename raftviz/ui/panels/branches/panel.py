"""The branches panel, with the branch tree above the list of bookmarks."""

from collections.abc import Mapping

from PySide6.QtCore import QEvent, QSignalBlocker, Qt
from PySide6.QtGui import QAction, QContextMenuEvent, QKeyEvent
from PySide6.QtWidgets import QAbstractItemView, QLabel, QTreeWidget, QTreeWidgetItem, QWidget

from raftviz.core.compare.leaderless_time import LeaderlessTime, leaderless_text
from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.branch_tree import branch_tree_of, end_us
from raftviz.core.session.edits import bookmark_at_cursor
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Branch
from raftviz.core.sim.units import ms_text
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.menu_keys import keep_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.icons import branch_icon
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import action_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.one_scroll_bar import OneScrollBar
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.panels.branches.controller import BranchController
from raftviz.ui.panels.branches.tree_widget import OWN_KEYS, BranchTreeWidget

_MOST_GAPS = 4
"""The maximum number of branches whose time without a leader is shown."""

_ONE_BRANCH = (
    "There is only one branch. To create another branch, go to an earlier time. Then press N, or "
    "perform an action, such as a crash."
)
_NO_BRANCHES = (
    "Real clusters and recordings have only one branch. To create branches, use a simulation."
)
_NO_BOOKMARK = native_keys(
    "There are no bookmarks. Press Ctrl+D to bookmark the displayed time, or right-click the "
    "timeline."
)


class BranchPanel(View):
    """Shows the branches and bookmarks of a session."""

    follows_time = True

    def __init__(self, branches: BranchController, actions: Mapping[str, QAction]) -> None:
        super().__init__()
        self.tree = BranchTreeWidget(branches)
        self.bookmarks = BookmarkList(branches)
        self._only = _hint(_ONE_BRANCH)
        self._none = _hint(_NO_BOOKMARK)
        self._gaps = _hint("")
        self._leaderless: list[LeaderlessTime] = []
        self.area = OneScrollBar(
            _heading("Branches", actions["open-branch"]),
            (self.tree, self.tree.whole_height),
            self._only,
            self._gaps,
            _heading("Bookmarks", actions["bookmark"]),
            (self.bookmarks, self.bookmarks.whole_height),
            self._none,
        )
        column_layout(self, self.area, margins=(8, 2, 8, 8))
        self.tree.rows_changed.connect(self.area.fit)
        self.tree.row_wanted.connect(lambda y: self.area.reveal(self.tree, y))
        self.bookmarks.currentItemChanged.connect(self._reveal_bookmark)
        self.setFocusProxy(self.tree)

    def show_session(self, session: Session) -> None:
        """Show the current state of a session."""
        self.tree.show_session(session)
        self.bookmarks.show_session(session)
        self._only.setText(_NO_BRANCHES if session.is_recording else _ONE_BRANCH)
        self._only.setVisible(len(session.history.visible) == 1)
        self._none.setVisible(not session.bookmarks)
        self._show_gaps(session)
        self.area.fit()

    def _reveal_bookmark(self, item: QTreeWidgetItem | None) -> None:
        if item is not None:
            self.area.reveal(self.bookmarks, self.bookmarks.visualItemRect(item).center().y())

    def _show_gaps(self, session: Session) -> None:
        """Say which branch lost more time without a leader. The times of all branches are comparable."""
        branches = session.history.visible[:_MOST_GAPS]
        # A recording does not always say which server was the leader.
        is_known = len(branches) > 1 and not session.is_recording
        self._gaps.setVisible(is_known)
        if not is_known:
            return
        if [leaderless_time.branch for leaderless_time in self._leaderless] != branches:
            self._leaderless = [LeaderlessTime(session.history, branch) for branch in branches]
        start_us = min(branch.forked_us for branch in branches if branch.parent)
        text = leaderless_text(self._leaderless, start_us, min(map(end_us, branches)))
        self._gaps.setText(f"Time without a leader since {ms_text(start_us, 0)} ms: {text}")

    def look_at(self, thing: object) -> None:
        """Open the input field for the name of a branch."""
        if isinstance(thing, Branch):
            self.tree.rename(thing)

    def set_theme(self, theme: Theme) -> None:
        """Paint in the colors of ``theme``."""
        self.tree.set_theme(theme)
        self.bookmarks.set_theme(theme)


def _hint(words: str) -> QLabel:
    label = text_label(words, tone="muted")
    label.setContentsMargins(10, 2, 10, 6)
    return label


def _heading(title: str, action: QAction) -> QWidget:
    """Create the title of a list, with a button."""
    heading = QWidget()
    button = action_button(action)
    button.setToolButtonStyle(Qt.ToolButtonStyle.ToolButtonTextBesideIcon)
    head = text_label(title, bold=True, wraps=False)
    row_layout(heading, head, None, button, margins=(10, 8, 4, 4))
    return heading


class BookmarkList(QTreeWidget):
    """A list with each bookmark's name, time, branch and note."""

    def __init__(self, branches: BranchController) -> None:
        super().__init__()
        self._branches = branches
        self._theme = LIGHT
        self._shown: tuple[object, ...] = ()
        self._marked: list[Bookmark] = []
        self.setHeaderLabels(["Name", "Time", "Note"])
        self.setRootIsDecorated(False)
        self.setUniformRowHeights(True)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        self.setAccessibleName("Bookmarks")
        self.setAccessibleDescription(
            native_keys(
                "Press Enter to go to a bookmark, Shift+Enter to edit it, or Backspace to delete it."
            )
        )
        self.itemClicked.connect(lambda item: branches.go_to(self._of(item)))

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme`` for the symbol of each bookmark's branch."""
        self._theme, self._shown = theme, ()

    def show_session(self, session: Session) -> None:
        """Show the bookmarks of all existing branches. Select the bookmark at the displayed time."""
        seen = tuple((b.number, b.name, b.label.color) for b in session.history.visible)
        shown = (session.history, session.known_bookmarks, seen)
        if shown != self._shown:
            self._shown = shown
            self._fill(session)
        here = bookmark_at_cursor(session)
        if here is not self.current() and (here is not None or not self.hasFocus()):
            with QSignalBlocker(self):
                row = self._marked.index(here) if here else -1
                self.setCurrentIndex(self.model().index(row, 0))

    def _fill(self, session: Session) -> None:
        tree = branch_tree_of(session.history)
        places = [(m, tree.owner(m.branch, m.count, m.time_us)) for m in session.known_bookmarks]
        seen = [(mark, branch) for mark, branch in places if branch is not None]
        seen.sort(key=lambda place: (place[0].time_us, place[0].name))
        self._marked = [mark for mark, _ in seen]
        colors = {branch.label.color for _, branch in seen}
        signs = {color: branch_icon(self._theme, color) for color in colors}
        with QSignalBlocker(self):
            self.clear()
            rows, times = [], session.history.times
            longest = times.text(max((mark.time_us for mark, _ in seen), default=0))
            self.setColumnWidth(1, self.fontMetrics().horizontalAdvance(longest) + 26)
            self.setColumnWidth(0, self.fontMetrics().averageCharWidth() * 22)
            for mark, branch in seen:
                first = mark.note.splitlines()[0] if mark.note else ""
                row = QTreeWidgetItem([mark.name, times.text(mark.time_us), first])
                row.setIcon(0, signs[branch.label.color])
                row.setTextAlignment(1, Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
                words = f"“{mark.name}” on the branch “{branch.name}”\n{mark.note}".strip()
                for column in range(3):
                    row.setToolTip(column, words)
                rows.append(row)
            self.addTopLevelItems(rows)

    def whole_height(self) -> int:
        """Return the height in pixels at which the list needs no scroll bar."""
        rows = self.topLevelItemCount() * self.sizeHintForRow(0)
        return self.header().sizeHint().height() + rows + 2 * self.frameWidth() + 2

    def current(self) -> Bookmark | None:
        """The selected bookmark, or None."""
        item = self.currentItem()
        return self._of(item) if item is not None else None

    def _of(self, item: QTreeWidgetItem) -> Bookmark:
        return self._marked[self.indexOfTopLevelItem(item)]

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Let this list handle Enter, F2, Delete and Backspace, which would otherwise trigger shortcuts."""
        return keep_keys(event, OWN_KEYS) or super().event(event)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Go to the selected bookmark (Enter), edit it (Shift+Enter, F2) or delete it (Delete, Backspace)."""
        chosen, branches = self.current(), self._branches
        has_shift = event.modifiers() & Qt.KeyboardModifier.ShiftModifier
        match event.key():
            case Qt.Key.Key_Return | Qt.Key.Key_Enter if chosen is not None:
                (branches.change_bookmark if has_shift else branches.go_to)(chosen)
            case Qt.Key.Key_F2 if chosen is not None:
                branches.change_bookmark(chosen)
            case Qt.Key.Key_Delete | Qt.Key.Key_Backspace if chosen is not None:
                branches.delete_bookmark(chosen)
            case _:
                super().keyPressEvent(event)

    @guarded
    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        """Open the context menu of the bookmark under the mouse.

        If the user pressed the menu key, open the context menu of the selected bookmark.
        """
        where = self.viewport().mapFromGlobal(event.globalPos())
        if event.reason() is QContextMenuEvent.Reason.Keyboard:
            where = self.visualRect(self.currentIndex()).center()
        item = self.itemAt(where)
        actions = self._branches.bookmark_actions([self._of(item)] if item else [])
        self._branches.pop_up(actions, self.viewport().mapToGlobal(where))
