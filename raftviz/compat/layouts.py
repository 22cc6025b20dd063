"""Reads which panels were open in a layout of an earlier version of raftviz.

Versions 0, 1 and 2 of the layouts are results of ``QMainWindow.saveState``. For each panel, they have a
marker, the length of its name, the name in UTF-16, and flags. Version 0 has titles instead of ids.
"""

import re

from raftviz.teaching.lessons.model.panel_names import panel_id

_PREFIX = "dock-".encode("utf-16-be")
_PANEL = re.compile(rb"\xfb\0\0\0." + _PREFIX + rb"((?:\0[ -~])+)([\0-\3])", re.DOTALL)
_IS_OPEN = 1


def open_panels_of(layout: bytes) -> list[str]:
    """Return the ids of the open panels."""
    names = (name for name, flags in _PANEL.findall(layout) if flags[0] & _IS_OPEN)
    return [panel for name in names if (panel := panel_id(name.decode("utf-16-be")))]
