"""Opens the student's file in the student's own editor."""

from pathlib import Path

from raftviz.system.platforms.desktop import open_text_editor
from raftviz.ui.base.qt.default_program import open_in_default_program


def edit_file(path: Path) -> str:
    """Open a file in the user's editor. Return a message that says how to open it without raftviz.

    There is always a message, because desktops on Linux report success even if they have no editor.
    """
    if open_text_editor(path, open_in_default_program):
        return f"If an editor doesn't appear, open this file yourself: {path}"
    return f"Couldn't find an editor. Open this file yourself: {path}"
