"""The widget with the branch tree. A click shows a branch, and a double-click renames it."""

from functools import partial
from math import ceil

from PySide6.QtCore import QEvent, QPointF, QRectF, QSize, Qt, Signal
from PySide6.QtGui import (
    QContextMenuEvent,
    QKeyEvent,
    QMouseEvent,
    QPainter,
    QResizeEvent,
    QShowEvent,
)

from raftviz.core.session.bookmarks import bookmarks_text
from raftviz.core.session.branch_tree import shape_of
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Branch
from raftviz.system.plurals import counted
from raftviz.ui.base.qt.accessibility import Thing
from raftviz.ui.base.qt.hover import show_clickable
from raftviz.ui.base.qt.menu_keys import keep_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.widgets.inline_editor import InlineEditor
from raftviz.ui.base.widgets.painted_area import PaintedArea
from raftviz.ui.panels.branches import layout
from raftviz.ui.panels.branches.controller import BranchController
from raftviz.ui.panels.branches.painter import paint_tree, tree_sizes

OWN_KEYS = (
    Qt.Key.Key_Delete,
    Qt.Key.Key_Backspace,
    Qt.Key.Key_F2,
    Qt.Key.Key_Return,
    Qt.Key.Key_Enter,
)
"""The keys that the branches panel uses itself, although they are also shortcuts of the window."""


class BranchTreeWidget(PaintedArea):
    """Shows all branches of a session on a shared time axis."""

    rows_changed = Signal()
    """Emitted when the number or the height of the rows has changed."""
    row_wanted = Signal(int)
    """Emitted with the vertical position of a row that must be visible."""

    def __init__(self, branches: BranchController) -> None:
        super().__init__()
        self._branches = branches
        self._style = Style.of(self._theme, self.font())
        self._session: Session | None = None
        self._index: layout.TreeIndex | None = None
        scale = layout.branch_scale(0, 0, 0, 0)
        self._picture = layout.TreePicture(tree_sizes(self._style, 0), scale, (), 0)
        self._here: Branch | None = None
        self._editor = InlineEditor(self.viewport())
        self._editor.named.connect(self._named)
        self._editor.left.connect(self.setFocus)
        self._renamed: Branch | None = None
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setAccessibleName("Branches")

    # Update the tree

    def show_session(self, session: Session) -> None:
        """Show the branches of a session, and mark the displayed time."""
        self._session = session
        if self.isVisible():
            self._renew()

    def _restyle(self) -> None:
        self._style = Style.of(self._theme, self.font())
        self._renew()

    def _renew(self) -> None:
        session = self._session
        if session is None:
            return
        history, violations = session.history, session.known_violations
        index = self._index
        shape = shape_of(history, session.known_bookmarks, len(violations))
        if index is None or index.history is not history or index.shape != shape:
            index = self._index = layout.TreeIndex(history, session.known_bookmarks, violations)
            self._here = None
        sizes = tree_sizes(self._style, self.viewport().width())
        before = self._picture
        self._picture = layout.tree_picture(index, session.branch, session.time_us, sizes)
        if (len(before.rows), before.sizes.row) != (len(self._picture.rows), sizes.row):
            self.rows_changed.emit()
        bar = self.verticalScrollBar()
        room = self.viewport().height() - sizes.axis
        bar.setPageStep(max(1, int(room)))
        bar.setSingleStep(int(sizes.row))
        bar.setRange(0, max(0, int(len(self._picture.rows) * sizes.row - room)))
        if session.branch is not self._here:
            self._here = session.branch
            self._bring_into_view(self._here)
        self._place_editor()
        if self._picture != before:
            self.viewport().update()

    def _bring_into_view(self, branch: Branch) -> None:
        row = self._row_of(branch)
        if row is None:
            return
        bar, page = self.verticalScrollBar(), self.verticalScrollBar().pageStep()
        top, bottom = int(row.box.y), int(row.box.y + row.box.h)
        if not bar.value() <= top <= bottom <= bar.value() + page:
            bar.setValue(top - (page - int(row.box.h)) // 2)
        self.row_wanted.emit(round(row.y + self._top))
        words = f"{counted(len(self._picture.rows), 'branch')}. Current branch: “{row.name}” ({row.detail})."
        self.setAccessibleDescription(words)

    def whole_height(self) -> int:
        """Return the height in pixels at which the tree needs no scroll bar."""
        sizes = self._picture.sizes
        return ceil(sizes.axis + len(self._picture.rows) * sizes.row) + 2 * self.frameWidth()

    @property
    def _top(self) -> float:
        """The vertical position of the first row in the widget. It changes when the user scrolls."""
        return self._picture.sizes.axis - self.verticalScrollBar().value()

    def _row_of(self, branch: Branch) -> layout.TreeRow | None:
        return next((row for row in self._picture.rows if row.branch is branch), None)

    # Renaming

    def rename(self, branch: Branch, typed: str = "") -> None:
        """Open the input field for a branch's name.

        If the user has just entered a name that is not allowed, ``typed`` is this name.
        """
        self._renew()
        self._bring_into_view(branch)
        if self._row_of(branch) is not None:
            self._renamed = branch
            self._editor.edit(branch.name, typed)
            self._place_editor()

    def _place_editor(self) -> None:
        row = self._row_of(self._renamed) if self._renamed and self._editor.isVisible() else None
        if row is not None:
            high = self._editor.sizeHint().height()
            left, top = int(row.name_box.x - 4), int(row.y + self._top - high / 2)
            self._editor.setGeometry(left, top, int(row.name_box.w + 8), high)

    def _named(self, name: str) -> None:
        branch = self._renamed
        if branch is not None and not self._branches.edit_label(branch, name=name):
            self.rename(branch, name)

    # Handle Qt events and calculate size hints

    def sizeHint(self) -> QSize:
        """Return the preferred size, with room for six branches."""
        return QSize(420, 280)

    def minimumSizeHint(self) -> QSize:
        """Return the minimum size, with room for two branches."""
        return QSize(240, 110)

    @guarded
    def showEvent(self, event: QShowEvent) -> None:
        """Update the tree when it appears, because a hidden tree is not updated."""
        super().showEvent(event)
        self._renew()

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:  # noqa: ARG002
        """Calculate the layout of the tree for the new width."""
        self._renew()

    @guarded
    def scrollContentsBy(self, dx: int, dy: int) -> None:
        """Scroll the tree, and move the input field for a branch's name with the tree."""
        super().scrollContentsBy(dx, dy)
        self._place_editor()

    def _paint(self, painter: QPainter, area: QRectF) -> None:
        top, axis = self.verticalScrollBar().value(), self._picture.sizes.axis
        part = QRectF(0, top, area.width(), area.height() - axis)
        paint_tree(painter, self._picture, self._style, part)

    # Handle mouse and keyboard input

    def hit(self, position: QPointF) -> layout.TreeHit | None:
        """Return the branch, flag or button at a position in the widget, or None."""
        if position.y() < self._picture.sizes.axis:
            return None
        return self._picture.hit(position.x(), position.y() - self._top)

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Show the clicked branch or bookmark. A click on *Compare* starts a comparison instead."""
        if event.button() != Qt.MouseButton.LeftButton:
            return
        match self.hit(event.position()):
            case layout.TreeRow(branch=branch):
                self._branches.look_at(branch)
            case layout.TreeFlag(marked=marked):
                self._branches.go_to(marked[0])
            case layout.CompareButton(branch=branch):
                self._branches.compare_with(branch)

    @guarded
    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Open the input field for the name of the double-clicked branch."""
        found = self.hit(event.position())
        if event.button() == Qt.MouseButton.LeftButton and isinstance(found, layout.TreeRow):
            self.rename(found.branch)

    @guarded
    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Show a hand as the mouse pointer over items that can be clicked."""
        show_clickable(self.viewport(), self.hit(event.position()) is not None)

    @guarded
    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        """Open the context menu of the item under the mouse.

        If the user pressed the menu key, open the context menu of the current branch.
        """
        if event.reason() is QContextMenuEvent.Reason.Keyboard:
            row = self._row_of(self._here) if self._here else None
            if row is not None:
                place = QPointF(row.name_box.x, row.y + self._top).toPoint()
                at = self.viewport().mapToGlobal(place)
                self._branches.pop_up(self._branches.branch_actions(row.branch), at)
            return
        match self.hit(QPointF(event.pos())):
            case layout.TreeRow(branch=branch) | layout.CompareButton(branch=branch):
                self._branches.pop_up(self._branches.branch_actions(branch), event.globalPos())
            case layout.TreeFlag(marked=marked):
                self._branches.pop_up(self._branches.bookmark_actions(marked), event.globalPos())

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Select a branch with Up and Down, rename it with Enter or F2, and delete it with Delete or Backspace."""
        rows, here = self._picture.rows, self._here
        at = next((n for n, row in enumerate(rows) if row.branch is here), None)
        if at is None or here is None:
            event.ignore()
            return
        match event.key():
            case Qt.Key.Key_Up | Qt.Key.Key_Down:
                step = 1 if event.key() == Qt.Key.Key_Down else -1
                self._branches.look_at(rows[min(max(at + step, 0), len(rows) - 1)].branch)
            case Qt.Key.Key_Return | Qt.Key.Key_Enter | Qt.Key.Key_F2:
                self.rename(here)
            case Qt.Key.Key_Delete | Qt.Key.Key_Backspace:
                self._branches.delete(here)
            case _:
                event.ignore()

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Let this widget handle Enter, F2, Delete and Backspace, which would otherwise trigger shortcuts."""
        return keep_keys(event, OWN_KEYS) or super().event(event)

    def accessible_things(self) -> list[Thing]:
        """Return the names and descriptions of all branches for screen readers."""
        if self._index is None:
            return []
        things = []
        for row in self._picture.rows:
            words = layout.row_words(self._index, row.branch)
            box = row.box.moved(0, self._top)
            look = partial(self._branches.look_at, row.branch)
            others = {
                "Compare": partial(self._branches.compare_with, row.branch),
                "Rename": partial(self.rename, row.branch),
                "Delete": partial(self._branches.delete, row.branch),
            }
            things.append(Thing(row.branch.number, words, box, look, others, selected=row.here))
        return things

    def words_at(self, position: QPointF) -> str:
        """Return the tooltip for a position in the widget, or "" if there is no item at this position."""
        match self.hit(position):
            case layout.TreeRow(branch=branch) if self._index is not None:
                return layout.row_words(self._index, branch)
            case layout.TreeFlag(marked=marked):
                return bookmarks_text(marked, self._picture.times)
            case layout.CompareButton(branch=branch):
                return f"Compare “{branch.name}” with the current branch"
            case _:
                return ""
