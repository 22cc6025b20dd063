"""Opens the student's file in the student's own editor."""

import os
import sys
from pathlib import Path

from PySide6.QtCore import QUrl
from PySide6.QtGui import QDesktopServices


def edit_file(path: Path) -> str:
    """Open a Python file in the user's editor. Return a message that says how to open it without raftviz.

    There is always a message, because desktops on Linux report success even if they have no editor.
    """
    if _start_editor(path):
        return f"If no editor appears, open this file in an editor of your choice: {path}"
    return f"No editor was found. Open this file in an editor of your choice: {path}"


def _start_editor(path: Path) -> bool:
    """Open a Python file in the user's editor. Return False if this has certainly failed.

    On Windows and macOS, the default program for Python files can be Python itself, which would run the
    file instead of showing it.
    """
    if sys.platform == "win32":
        try:
            os.startfile(path, "edit")
        except OSError:
            return False
        return True
    if sys.platform == "darwin":
        import subprocess  # noqa: PLC0415 - slow to import, and needed only on macOS

        return subprocess.run(["/usr/bin/open", "-t", str(path)], check=False).returncode == 0
    return QDesktopServices.openUrl(QUrl.fromLocalFile(str(path)))
