"""Arranges the panels that a lesson step needs, so that they are visible together with the lesson.

If a panel would cover the lesson, the timeline or another panel of the step, the panel is moved beside
the timeline. When the next step begins, all panels return to their old positions.
"""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QDockWidget

from raftviz.ui.base.widgets.dock import Dock
from raftviz.ui.shell.docks import is_docked, move_home, resize_docks, settle, tab_index, tabify
from raftviz.ui.shell.panel_sizes import RoomBelow
from raftviz.ui.shell.panel_table import PANELS, PanelPlace, PanelRow
from raftviz.ui.shell.window_parts import WindowParts

_FOR_TIMELINE, _FOR_ROWS = RoomBelow(165), RoomBelow(290)
"""The room for a step that names only the timeline, or other panels from below the stage."""

_FOR_SIDE_PANEL = RoomBelow(290, leaves=430, leaves_half=False)
_FOR_CHART = RoomBelow(360, leaves=350, leaves_half=False)
"""The room for panels from beside the stage, which are useless in a low area. The chart is the wide one."""

_MOST_MOVED = 2
"""The number of panels that fit beside the timeline."""


class StepPanels:
    """Makes the panels that a lesson step needs visible. After the step, moves the panels back."""

    def __init__(self, window: WindowParts) -> None:
        self._window = window
        self._moved: dict[Dock, list[QDockWidget]] = {}
        """The docks that were moved for the current step, each with all tabs of its old position."""
        self._opened: list[Dock] = []
        """The docks of the panels that were opened for the current step of a lesson."""
        self.room: RoomBelow | None = None
        """The room that the step needs below the stage, or None."""

    def show(self, panels: tuple[str, ...]) -> None:
        """Show the lesson, the timeline if it is open, and the panels with these ids at the same time."""
        self.put_back()
        window = self._window
        lesson, timeline = window.docks["lessons"], window.docks["timeline"]
        named = [window.docks[panel] for panel in dict.fromkeys(panels) if panel in window.docks]
        self._opened = [dock for dock in named if dock.isHidden()]
        for dock in self._opened:
            dock.show()
        settle()
        visible: list[QDockWidget] = [timeline, lesson]
        for dock in (dock for dock in named if dock not in (timeline, lesson)):
            is_covered = bool(set(visible) & set(window.tabifiedDockWidgets(dock)))
            if is_covered and len(self._moved) < _MOST_MOVED:
                self._move_below_stage(dock)
            dock.raise_()
            visible.append(dock)
        timeline.raise_()
        lesson.raise_()
        rows = {dock: _row(window, dock) for dock in named}
        self.room = _room_for(
            [
                row
                for d, row in rows.items()
                if d in self._moved or row.place is PanelPlace.BELOW_STAGE
            ]
        )
        if self._moved:
            self._share_width([timeline, *self._moved])

    def _move_below_stage(self, dock: Dock) -> None:
        """Show a panel beside the timeline."""
        window = self._window
        tabs = self._moved[dock] = window.tabifiedDockWidgets(dock)
        tabs.insert(tab_index(window, dock), dock)
        window.removeDockWidget(dock)
        if is_docked(window, window.beside_timeline):
            window.splitDockWidget(window.beside_timeline, dock, Qt.Orientation.Horizontal)
        else:
            window.splitDockWidget(window.cluster_dock, dock, Qt.Orientation.Vertical)
        dock.show()
        dock.show_handle(shown=True)
        settle()

    def _share_width(self, row: list[Dock]) -> None:
        """Divide the width of the stage among the docks below it. The timeline is the first dock."""
        window = self._window
        # Rows of servers or clients have little height, so they need the width.
        panels = [_row(window, dock) for dock in row[1:]]
        has_rows = [panel.place for panel in panels] == [PanelPlace.BELOW_STAGE]
        parts = [3, *(7 if panel.is_wide or has_rows else 3 for panel in panels)]
        widths = [window.cluster_dock.width() * part // sum(parts) for part in parts]
        resize_docks(window, row, widths, Qt.Orientation.Horizontal)

    def put_back(self) -> None:
        """Undo the changes that the lesson step made to the panels.

        Call this method before a layout is saved or restored. Otherwise, it would later change the wrong
        layout.
        """
        while self._moved:
            dock, tabs = self._moved.popitem()
            dock.show_handle(shown=False)
            self._move_back(dock, tabs)
            settle()
        for dock in self._opened:
            dock.hide()
        self._opened, self.room = [], None

    def _move_back(self, dock: Dock, old_tabs: list[QDockWidget]) -> None:
        """Give a dock its old tab. If its old neighbors have left the window, use its default position."""
        window = self._window
        tabs = [other for other in old_tabs if other is dock or is_docked(window, other)]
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


def _room_for(below: list[PanelRow]) -> RoomBelow | None:
    """Return the room for the panels that a step shows below the stage."""
    if any(row.is_wide for row in below):
        return _FOR_CHART
    if any(row.place is PanelPlace.BESIDE_STAGE for row in below):
        return _FOR_SIDE_PANEL
    if any(row.id != "timeline" for row in below):
        return _FOR_ROWS
    return _FOR_TIMELINE if below else None


def _row(window: WindowParts, dock: Dock) -> PanelRow:
    """Return the entry of ``PANELS`` for the panel in a dock."""
    return next(row for row in PANELS if window.docks[row.id] is dock)
