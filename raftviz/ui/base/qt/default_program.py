"""Opens a file or a web page in the program that the user's desktop has for it."""

from pathlib import Path

from PySide6.QtCore import QUrl
from PySide6.QtGui import QDesktopServices

from raftviz.system.platforms.other_programs import starting_other_program


def open_in_default_program(target: Path | QUrl) -> bool:
    """Open a file or an address. Return False if this has certainly failed."""
    url = QUrl.fromLocalFile(str(target)) if isinstance(target, Path) else target
    with starting_other_program():
        return QDesktopServices.openUrl(url)  # noqa: TID251
