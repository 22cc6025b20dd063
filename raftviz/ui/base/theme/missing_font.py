"""Tell the user which font a text needs. Without this font, Qt silently draws boxes."""

import unicodedata

from PySide6.QtGui import QFontMetrics, QGuiApplication

from raftviz.system.platforms import IS_LINUX
from raftviz.system.wide_text import is_wide


def can_draw(letter: str) -> bool:
    """Return whether any installed font contains a letter."""
    return QFontMetrics(QGuiApplication.font()).inFontUcs4(ord(letter))


def is_emoji(sign: str) -> bool:
    """Return whether a character is a small picture, such as ✅."""
    return is_wide(sign) and unicodedata.category(sign) == "So"


def missing_font_message(text: str) -> str:
    """If a letter or an emoji of a text cannot be drawn, return which font to install. Otherwise, return ""."""
    signs = (sign for sign in dict.fromkeys(text) if not sign.isascii())
    letters = (sign for sign in signs if sign.isalpha() or is_emoji(sign))
    missing = next((letter for letter in letters if not can_draw(letter)), None)
    if missing is None:
        return ""
    if is_emoji(missing):
        script, font, package = "emoji", "Noto Color Emoji", "fonts-noto-color-emoji"
    elif is_wide(missing):
        script, font, package = "Chinese, Japanese or Korean", "Noto Sans CJK", "fonts-noto-cjk"
    else:
        script = unicodedata.name(missing, "rare").split()[0].capitalize()
        font, package = "Noto Sans", "fonts-noto-core"
    example = f"{font} (package {package})" if IS_LINUX else font
    return f"You don't have a font for {script} text. Install one, such as {example}, and restart raftviz."
