"""The fonts, the screen and the text editor of each system."""

import os
import re
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from raftviz.system.platforms import IS_LINUX, IS_MACOS, IS_WINDOWS
from raftviz.system.platforms.other_programs import starting_other_program

_TEXT_FAMILIES = ("Segoe UI", "Helvetica Neue", "Arial", "DejaVu Sans", "Segoe UI Symbol")
_CODE_FAMILIES = ("Consolas", "Menlo", "DejaVu Sans Mono", "Courier New", "Segoe UI Symbol")
_SERIF_FAMILIES = ("Times New Roman", "DejaVu Serif", "Segoe UI Symbol")

NO_FONT_STATUS = 78
"""The exit code with which a child process reports a NoFontError to its parent."""


class NoFontError(Exception):
    """Qt has found no font, and would draw boxes instead of letters."""

    def __init__(self) -> None:
        if IS_LINUX:
            advice = "Install one, such as the fonts-dejavu-core package."
        elif IS_MACOS:
            advice = "Restore the standard fonts in Font Book."
        else:
            advice = "Set the QT_QPA_FONTDIR environment variable to a folder with .ttf files."
        super().__init__(f"can't draw text because no font was found. {advice}")


def font_folder() -> Path | None:
    """Return the folder of the system's fonts, or None if Qt finds them even without a screen."""
    return _windows_folder() / "Fonts" if IS_WINDOWS else None


def font_substitutes() -> dict[str, tuple[str, ...]]:
    """Return the real font families for general names such as "monospace", the best one first.

    On Linux, the system knows the general names. Elsewhere, Qt could use any font for them.
    """
    if IS_LINUX:
        return {}
    return {
        "Sans Serif": _TEXT_FAMILIES,
        "sans-serif": _TEXT_FAMILIES,
        "monospace": _CODE_FAMILIES,
        "serif": _SERIF_FAMILIES,
    }


def has_display() -> bool:
    """Return whether the system offers a screen to this process."""
    return IS_WINDOWS or IS_MACOS or bool(os.environ.keys() & {"DISPLAY", "WAYLAND_DISPLAY"})


def dead_display() -> str | None:
    """Return the value of ``DISPLAY`` if Qt would use this local X server, and it does not run."""
    display = os.environ.get("DISPLAY", "")
    match = re.fullmatch(r"(?:unix)?:(\d+)(?:\.\d+)?", display)
    if IS_WINDOWS or IS_MACOS or match is None or os.environ.get("WAYLAND_DISPLAY"):
        return None
    place = f"/tmp/.X11-unix/X{match[1]}"  # programs connect to a local X server through this file
    import socket  # noqa: PLC0415 - rarely needed

    for address in (f"\0{place}", place):
        with socket.socket(socket.AF_UNIX) as connection:
            try:
                connection.connect(address)
            except OSError:
                continue
            return None
    return display


@starting_other_program()
def open_text_editor(path: Path, open_by_type: Callable[[Path], bool]) -> bool:
    """Open a Python file in the user's editor. Return False if this has certainly failed.

    ``open_by_type`` opens a file with its default program. On Windows and macOS, this program can
    be Python itself, which would run the file instead of showing it.
    """
    import subprocess  # noqa: PLC0415 - slow to import

    if IS_MACOS:
        return subprocess.run(["/usr/bin/open", "-t", str(path)], check=False).returncode == 0
    if not IS_WINDOWS:
        return open_by_type(path)
    start = getattr(os, "startfile")  # noqa: B009 - mypy knows this function only on Windows
    with suppress(OSError):
        start(path, "edit")
        return True
    with suppress(OSError):
        start(_windows_folder() / "notepad.exe", arguments=f'"{path}"')
        return True
    return False


def _windows_folder() -> Path:
    return Path(os.environ.get("SYSTEMROOT", r"C:\Windows"))
