"""Creates the ``QApplication``, the central object of Qt, with or without a screen."""

import os
import sys

from PySide6.QtCore import QMessageLogContext, QtMsgType, qInstallMessageHandler
from PySide6.QtGui import QFont, QFontMetrics, QIcon
from PySide6.QtWidgets import QApplication

from raftviz.resources import asset_path
from raftviz.system.platforms import desktop
from raftviz.system.platforms.letter_case import use_english_letter_case

_SCREENLESS = ("offscreen", "minimal", "vnc")

_IGNORED_WARNINGS = ("propagateSizeHints", "Cannot find font directory", "font family aliases")


def has_screen() -> bool:
    """Return whether Qt can show windows on a screen."""
    platform = os.environ.get("QT_QPA_PLATFORM", "")
    if platform:
        return platform.split(":")[0] not in _SCREENLESS
    return desktop.has_display()


def dead_display_sentence() -> str | None:
    """Return an error message if the variable ``DISPLAY`` names a screen that does not exist.

    Otherwise, return None. Without this check, Qt would end the process without an explanation.
    """
    display = None if os.environ.get("QT_QPA_PLATFORM") else desktop.dead_display()
    if display is None:
        return None
    return (
        f"The DISPLAY environment variable is set to {display}, but there's no such display. Set it to one "
        "that exists, or unset it to run without a window."
    )


def _print_qt_message(kind: QtMsgType, _: QMessageLogContext, message: str) -> None:
    """Print a message of Qt. Ignore the warnings that do not help a user without a screen."""
    if not any(words in message for words in _IGNORED_WARNINGS):
        sys.stderr.write(f"{kind.name}: {message}\n")


def prepare_fonts() -> None:
    """Tell Qt which fonts to use without a screen. Call this before the QApplication is created."""
    if (folder := desktop.font_folder()) is not None:
        os.environ.setdefault("QT_QPA_FONTDIR", str(folder))
    for name, families in desktop.font_substitutes().items():
        QFont.insertSubstitutions(name, list(families))


def application(*, screen: bool) -> QApplication:
    """Return the QApplication. If it does not exist, create it.

    If ``screen`` is False, Qt draws the windows in memory only. It then raises NoFontError if
    there is no font.
    """
    if not screen:
        # Keep the options of a platform that is already chosen, such as the sizes of virtual screens.
        if not os.environ.get("QT_QPA_PLATFORM", "").startswith("offscreen:"):
            os.environ["QT_QPA_PLATFORM"] = "offscreen"
        qInstallMessageHandler(_print_qt_message)
    existing = QApplication.instance()
    if isinstance(existing, QApplication):
        return existing
    prepare_fonts()
    made = QApplication(["raftviz"])
    use_english_letter_case()
    if not screen and not QFontMetrics(made.font()).inFont("a"):
        raise desktop.NoFontError
    made.setApplicationName("raftviz")
    made.setOrganizationName("raftviz")
    made.setDesktopFileName("raftviz")  # Wayland uses this name to find the icon of the window.
    made.setWindowIcon(QIcon(str(asset_path("desktop", "raftviz.svg"))))
    # Fusion is the only built-in style of Qt that uses all colors of a palette.
    made.setStyle("Fusion")
    return made
