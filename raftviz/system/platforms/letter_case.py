"""Make the C library convert between upper and lower case as in English.

PySide finds the method ``setInterval`` for ``QTimer(interval=1)`` with the C function ``toupper``. In Turkish
and some other languages, the capital of "i" is not "I", so PySide does not find the method.
"""

import locale
import re
from contextlib import suppress

_NEUTRAL_LOCALES = ("C.UTF-8", "en_US.UTF-8", "C")
"""Locales in which the capital of "i" is "I", the best one first. Only the last one exists on all systems."""


def use_english_letter_case() -> None:
    """If the locale has another capital of "i", use the character rules of a neutral locale.

    Call this after the QApplication is created, because Qt then sets the locale again. Python's encoding of
    file names does not change, and child processes still get the user's locale.
    """
    # Other locales stay, because they also decide which letters the dead keys of a keyboard produce.
    # With the flag LOCALE, the module re asks the C library.
    if re.fullmatch(b"I", b"i", re.IGNORECASE | re.LOCALE):
        return
    for name in _NEUTRAL_LOCALES:
        with suppress(locale.Error):
            locale.setlocale(locale.LC_CTYPE, name)
            return
