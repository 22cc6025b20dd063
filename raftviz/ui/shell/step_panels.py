"""Arranges the panels that a lesson step needs, so that they are visible together with the lesson.

If a panel would cover the lesson or another panel, the panel is moved beside the logs. Wide panels
share the place of the logs instead. When the next step begins, all panels return to their old
positions.
"""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QDockWidget

from raftviz.ui.shell.docks import is_docked, move_home, resize_docks, settle, tab_index, tabify
from raftviz.ui.shell.panel_table import PANELS, PanelRow
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.widgets.dock import SEPARATOR, Dock

_HEIGHT = 290
"""The height in pixels of a panel that is moved below the cluster, if the window is high enough."""


class StepPanels:
    """Makes the panels that a lesson step needs visible. After the step, moves the panels back."""

    def __init__(self, window: WindowParts) -> None:
        self._window = window
        self._moved: Dock | None = None
        """The dock of the panel that was moved for the current step, or None."""
        self._tabs: list[QDockWidget] = []
        """The tabs among which the moved dock was, in their order. They include this dock."""
        self._height_below = 0
        """The height of the panels below the cluster before a panel was moved there.

        If no panel was moved there, the value is 0.
        """
        self.opened: list[Dock] = []
        """The docks of the panels that were opened for the current step of a lesson."""

    def show(self, panels: tuple[str, ...]) -> None:
        """Show the lesson and the panels with these ids at the same time."""
        self.put_back()
        window, lesson = self._window, self._window.docks["lessons"]
        visible: list[QDockWidget] = [lesson]
        for dock in [window.docks[panel] for panel in panels if panel in window.docks]:
            if dock.isHidden():
                self.opened.append(dock)
                dock.show()
            is_covered = bool(set(visible) & set(window.tabifiedDockWidgets(dock)))
            if is_covered and self._moved is None:
                self._move_below_cluster(dock)
            dock.raise_()
            visible.append(dock)
        lesson.raise_()

    @property
    def has_changed_docks(self) -> bool:
        """Whether the current step of a lesson has moved or opened panels.

        If a step has changed the panels, the layout is not saved.
        """
        return self._moved is not None or bool(self.opened)

    def _move_below_cluster(self, dock: Dock) -> None:
        """Show a panel beside the logs, or a wide panel as a tab. Then set the height of this area."""
        window = self._window
        # Qt does not update the size of a dock while it is hidden behind another tab. So use the
        # dock in front.
        front = self._front_below_cluster()
        top = window.cluster_dock.geometry().bottom() + SEPARATOR
        self._moved, self._height_below = dock, front.geometry().bottom() - top
        self._tabs = window.tabifiedDockWidgets(dock)
        self._tabs.insert(tab_index(window, dock), dock)
        # The user can have moved the logs to a window of their own, or to the tabs of this dock.
        if _row(window, dock).is_wide and is_docked(window, front) and front not in self._tabs:
            tabify(window, front, dock)
        else:
            window.removeDockWidget(dock)
            if is_docked(window, window.beside_logs):
                window.splitDockWidget(window.beside_logs, dock, Qt.Orientation.Horizontal)
            else:
                window.splitDockWidget(window.cluster_dock, dock, Qt.Orientation.Vertical)
            dock.show()
            dock.show_handle(shown=True)
            settle()
            resize_docks(window, [front, dock], [1, 1], Qt.Orientation.Horizontal)
        settle()
        resize_docks(window, [dock], [_HEIGHT], Qt.Orientation.Vertical)

    def _front_below_cluster(self) -> QDockWidget:
        """Return the dock of the visible panel in the area of the logs."""
        logs = self._window.docks["logs"]
        together = (logs, *self._window.tabifiedDockWidgets(logs))
        return next((one for one in together if not one.visibleRegion().isEmpty()), logs)

    def put_back(self) -> None:
        """Undo the changes that the lesson step made to the panels.

        Call this method before a layout is saved or restored. Otherwise, it would later change the wrong
        layout.
        """
        if self._moved is not None:
            self._moved.show_handle(shown=False)
            self._move_back(self._moved)
            self._moved = None
        if self._height_below:
            settle()
            logs, height = self._window.docks["logs"], self._height_below
            resize_docks(self._window, [logs], [height], Qt.Orientation.Vertical)
            self._height_below = 0
        for dock in self.opened:
            dock.hide()
        self.opened.clear()

    def _move_back(self, dock: Dock) -> None:
        """Give a dock its old tab. If its old neighbors have left the window, use its default position."""
        window = self._window
        tabs = [other for other in self._tabs if other is dock or is_docked(window, other)]
        first = next((other for other in tabs if other is not dock), None)
        # If the user has closed the moved panel, only the tab returns.
        dock.show()
        if first is None:
            move_home(window, dock)
            return
        together = {first, *window.tabifiedDockWidgets(first)} - {dock}
        in_front = [other for other in together if not other.visibleRegion().isEmpty()]
        tabify(window, first, dock)
        # Qt adds the dock as the last tab. Move the tabs that belong after it to the end.
        for other in tabs[tabs.index(dock) + 1 :]:
            if other in together:
                tabify(window, dock, other)
        for front in in_front:
            front.raise_()


def _row(window: WindowParts, dock: Dock) -> PanelRow:
    """Return the entry of ``PANELS`` for the panel in a dock."""
    return next(row for row in PANELS if window.docks[row.id] is dock)
