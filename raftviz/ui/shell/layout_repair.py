"""Returns panels that are missing in a saved layout.

In layouts from earlier versions of raftviz, the end of a presentation can have closed the panels of its
last slide. Such a layout does not say whether the user closed a panel. So raftviz opens the panels once,
and only in layouts in which a slide is the likely cause.
"""

from PySide6.QtCore import Qt

from raftviz.ui.common.layout_names import LESSON
from raftviz.ui.shell.docks import move_home
from raftviz.ui.shell.panel_table import PANELS
from raftviz.ui.shell.window_parts import WindowParts


def reopen_lost_panels(window: WindowParts, layout: str) -> None:
    """Open the default panels in the layout for lessons and plans, and in a layout without the logs."""
    if layout == LESSON or window.docks["logs"].isHidden():
        for row in PANELS:
            if not row.is_on_demand:
                window.docks[row.id].show()


def dock_missing_panels(window: WindowParts) -> None:
    """Give each panel that has no position in the current layout its default position."""
    for row in PANELS:
        dock = window.docks[row.id]
        is_missing = window.dockWidgetArea(dock) == Qt.DockWidgetArea.NoDockWidgetArea
        if is_missing and not dock.isFloating():
            move_home(window, dock)
            dock.setHidden(row.is_on_demand)
