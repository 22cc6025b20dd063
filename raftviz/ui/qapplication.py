"""Creates the ``QApplication``, the central object of Qt, with or without a screen."""

import os
import re
import sys

from PySide6.QtCore import QMessageLogContext, QtMsgType, qInstallMessageHandler
from PySide6.QtGui import QIcon
from PySide6.QtWidgets import QApplication

from raftviz.resources import asset_path
from raftviz.system.garbage_collection import limit_pauses
from raftviz.ui.common.faster_imports import make_imports_faster

_SCREENLESS = ("offscreen", "minimal", "vnc")


def has_screen() -> bool:
    """Return whether Qt can show windows on a screen."""
    platform = os.environ.get("QT_QPA_PLATFORM", "")
    if platform:
        return platform.split(":")[0] not in _SCREENLESS
    needs_server = sys.platform not in ("win32", "darwin")
    return not needs_server or bool(os.environ.keys() & {"DISPLAY", "WAYLAND_DISPLAY"})


def dead_display_sentence() -> str | None:
    """Return an error message if the variable ``DISPLAY`` names a screen that does not exist.

    Otherwise, return None. Without this check, Qt would end the process without an explanation.
    """
    display = os.environ.get("DISPLAY", "")
    match = re.fullmatch(r"(?:unix)?:(\d+)(?:\.\d+)?", display)
    if match is None or os.environ.get("WAYLAND_DISPLAY") or os.environ.get("QT_QPA_PLATFORM"):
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
    return (
        f"The environment variable DISPLAY is {display}, but this screen does not exist. Set "
        "DISPLAY to an existing screen, or unset it to run without a window."
    )


def _print_qt_message(kind: QtMsgType, _: QMessageLogContext, message: str) -> None:
    """Print a message of Qt. Ignore a warning that does not matter without a screen."""
    if "propagateSizeHints" not in message:
        sys.stderr.write(f"{kind.name}: {message}\n")


def application(*, screen: bool) -> QApplication:
    """Return the QApplication. If it does not exist, create it.

    If ``screen`` is False, Qt draws the windows in memory only.
    """
    if not screen:
        # Keep the options of a platform that is already chosen, such as the sizes of virtual screens.
        if not os.environ.get("QT_QPA_PLATFORM", "").startswith("offscreen:"):
            os.environ["QT_QPA_PLATFORM"] = "offscreen"
        qInstallMessageHandler(_print_qt_message)
        make_imports_faster()
        # numpy would start a busy thread for each processor, for matrix products that raftviz does not need.
        os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
    existing = QApplication.instance()
    if isinstance(existing, QApplication):
        return existing
    limit_pauses()
    made = QApplication(["raftviz"])
    made.setApplicationName("raftviz")
    made.setOrganizationName("raftviz")
    made.setDesktopFileName("raftviz")  # Wayland uses this name to find the icon of the window.
    made.setWindowIcon(QIcon(str(asset_path("desktop", "raftviz.svg"))))
    # Fusion is the only built-in style of Qt that uses all colors of a palette.
    made.setStyle("Fusion")
    return made
