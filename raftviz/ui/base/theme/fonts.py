"""Fonts that use the text size from the user's settings.

All text sizes derive from the application's font. The size of a point differs between systems: the
usual font has 9 points on Windows, and 13 points with almost the same height on macOS.
"""

from PySide6.QtGui import QFont, QFontDatabase, QGuiApplication

from raftviz.ui.base.theme.sizes import DETAIL_PX

CODE_POINTS = 8.5
"""The normal text size of source code, for ``mono_font``."""

EXERCISE_CODE_POINTS, TYPED_CODE_POINTS = 9.5, 10.5
"""The text size of the code around an exercise, and of the code that the student types."""

_REFERENCE_POINTS = 9

_scale = [1.0]


def set_word_scale(scale: float) -> None:
    """Store the current text size. 1 is the normal size, and 2 is twice as large."""
    _scale[0] = scale


def word_scale() -> float:
    """Return the current text size. 1 is the normal size, and 2 is twice as large."""
    return _scale[0]


def mono_font(size: float) -> QFont:
    """Return the system's fixed-width font.

    ``size`` is the size in points if the application's font has 9 points. It grows with that font.

    All digits have the same width. The text after a number therefore does not move when the number
    changes.
    """
    font = QFontDatabase.systemFont(QFontDatabase.SystemFont.FixedFont)
    font.setPointSizeF(size * QGuiApplication.font().pointSizeF() / _REFERENCE_POINTS)
    return font


def changed_font(font: QFont, scale: float = 1.0, *, bold: bool | None = None) -> QFont:
    """Return a copy of a font whose size is multiplied by ``scale``. ``bold`` can make it bold.

    The size of a font is in points, or in pixels for some Qt widgets.
    """
    changed = QFont(font)
    if bold is not None:
        changed.setBold(bold)
    if font.pointSizeF() > 0:
        changed.setPointSizeF(font.pointSizeF() * scale)
    else:
        changed.setPixelSize(max(1, round(font.pixelSize() * scale)))
    return changed


def sized_font(pixels: float, *, bold: bool | None = None) -> QFont:
    """Return the application's font in one of the sizes in ``sizes.py``. It grows with the user's text size."""
    return changed_font(QGuiApplication.font(), pixels / DETAIL_PX, bold=bold)
