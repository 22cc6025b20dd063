"""Wraps and shortens texts where no widget of Qt does it.

Chinese, Japanese and Thai have no spaces between words, so Qt decides where a line can end.
"""

import re
from collections.abc import Callable, Iterator
from functools import lru_cache

from PySide6.QtCore import QTextBoundaryFinder

_Boundary = QTextBoundaryFinder.BoundaryType

_SPACES = re.compile(r"[^\S\xa0\u202f]+")
"""White space, except no-break spaces."""

_INSIDE_WORD = re.compile(r"[!-~–\xad][!-~]")
"""Two characters that should stay in one line, as in “no-op” and “150–300”."""

_USUAL_WORD = "x" * 14
"""A word of this width stays whole even if it does not fit."""


@lru_cache(maxsize=1024)
def line_parts(text: str) -> tuple[str, ...]:
    """Split a text wherever a line can end. A space belongs to the part before it."""
    parts: list[str] = []
    for part in _split(text, _Boundary.Line):
        if parts and _INSIDE_WORD.match(parts[-1][-1] + part[0]):
            parts[-1] += part
        else:
            parts.append(part)
    return tuple(parts)


def wrapped_lines(text: str, room: float, width_of: Callable[[str], float]) -> list[str]:
    """Break a text into lines for a width of ``room``. A very long word continues in the next line."""
    widest = max(room, width_of(_USUAL_WORD))
    lines = [""]
    for part in _fitting_parts(single_spaced(text), lambda part: width_of(part) <= widest):
        if lines[-1] and width_of((lines[-1] + part).rstrip()) > room:
            lines.append(part)
        else:
            lines[-1] += part
    return [line.strip() for line in lines]


def shortened_to_fit(text: str, fits: Callable[[str], bool], ellipsis: str = "…") -> str:
    """Return the text if it fits, and otherwise its longest beginning that fits with the ellipsis."""
    if fits(text):
        return text
    parts = [*_fitting_parts(text, lambda part: len(part) <= len(_USUAL_WORD) or fits(part))]
    while len(parts) > 1 and not fits(text):
        parts.pop()
        text = "".join(parts).rstrip() + ellipsis
    return text


def single_spaced(text: str) -> str:
    """Return a text in one line, without repeated spaces."""
    return _SPACES.sub(" ", text).strip()


def _fitting_parts(text: str, fits: Callable[[str], bool]) -> Iterator[str]:
    """Yield the ``line_parts``. Split those that do not fit at hyphens, or else between letters."""
    for word in line_parts(text):
        if fits(word.rstrip()):
            yield word
            continue
        for part in _split(word, _Boundary.Line):
            yield from [part] if fits(part.rstrip()) else _split(part, _Boundary.Grapheme)


def _split(text: str, boundary: QTextBoundaryFinder.BoundaryType) -> Iterator[str]:
    # Qt counts in units of UTF-16, of which an emoji or a rare ideograph has two.
    units = text.encode("utf-16-le", "replace")
    finder, start = QTextBoundaryFinder(boundary, units.decode("utf-16-le")), 0
    while (end := finder.toNextBoundary()) > start:
        yield units[2 * start : 2 * end].decode("utf-16-le")
        start = end
