"""Stores drawing primitives as the paths and texts that the script of a shared page paints.

Equal parts are stored only once. A page needs no images, which its security policy forbids.
"""

import re
from collections.abc import Callable, Hashable, Iterator
from functools import cache, lru_cache
from operator import attrgetter
from typing import Any, NamedTuple, cast

import attrs
import msgspec
from PySide6.QtGui import QFont, QFontInfo

from raftviz.ui.base.theme import sizes
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import qt_path
from raftviz.ui.base.theme.primitives import (
    Contour,
    Drawing,
    Hatch,
    Label,
    Primitive,
    Stroke,
)
from raftviz.ui.base.theme.theme import DARK, LIGHT, Theme

THEMES = (LIGHT, DARK)
"""A page uses the theme that the reader's system prefers."""

_STYLE_SIZES = {
    "title_size": sizes.TITLE_PX,
    "caption_size": sizes.CAPTION_PX,
    "role_size": sizes.ROLE_PX,
    "detail_size": sizes.DETAIL_PX,
    "floor_corner": sizes.FLOOR_CORNER_PX,
    "card_corner": sizes.CARD_CORNER_PX,
}
"""The sizes of the window in pixels, by their names in the styles of a page."""

ThemedDrawing = Callable[[Theme], Drawing]

_STRAIGHT = {"move": "M", "line": "L", "close": "Z"}
"""The letters of the steps that need no conversion by Qt."""

_NUMBER = re.compile(r"([0-9]+)")
_STUB = re.compile(r"([0-9]*)…([0-9]*)")
_ZEROS = str.maketrans("123456789", "0" * 9)

_HATCH_PIXELS = {
    "diagonal": [(7 - y, y) for y in range(8)],
    "dotted": [(x - y % 4, y) for y in (0, 2, 4, 6) for x in (3, 7)],
}
"""The colored pixels of each hatch, in a tile of 8 by 8 pixels."""


class Table:
    """Gives each different value a number. ``rows`` contains the values in the order of their numbers."""

    def __init__(self, *first: Hashable) -> None:
        self._numbers: dict[Hashable, int] = {value: at for at, value in enumerate(first)}
        self.rows: list[Any] = [*first]

    def __len__(self) -> int:
        return len(self._numbers)

    def number(self, value: Hashable) -> int:
        """Return the number of a value. If the value is new, add it."""
        number = self._numbers.setdefault(value, len(self.rows))
        if number == len(self.rows):
            self.rows.append(value)
        return number


class ValueTrack(list[object]):
    """The changes of a value: pairs of a number of events and the value after these events."""

    def observe(self, count: int, value: object) -> None:
        """Add a value if it differs from the previous one."""
        if not self or self[-1] != value:
            self.extend((count, value))


class _Sample(NamedTuple):
    """A painted symbol: the numbers in the texts of its key, those in its painted texts, and its parts."""

    given: list[str]
    painted: list[str]
    looks: list[list[int]]
    fixed: frozenset[str]
    """The other numbers in the key, such as a term. A painted number can be one of them."""
    stubs: list[tuple[str, str]]
    """The digits before and after each “…” in the painted texts that differ from those of the key."""
    box: list[float]

    def changes(self, numbers: list[str]) -> dict[str, str] | None:
        """Return which numbers to replace to get the symbol with other numbers, or None if this is unclear."""
        pairs, changes = [*zip(self.given, numbers, strict=True)], {}
        for old, new in pairs:
            if old != new:
                painted, changes[old] = self.painted.count(old), new
                is_clear = pairs.count((old, new)) == self.given.count(old) == painted
                if painted and (not is_clear or old in self.fixed):
                    return None
                for head, tail in self.stubs:
                    is_same = old.startswith(head) == new.startswith(head) and old != head
                    if not is_same or (tail and not painted) or old == tail:
                        return None
        return changes


def _without_digits(key: object, texts: list[str]) -> Hashable:
    """Return a key in whose texts all digits are 0. Add the original texts to ``texts``."""
    if isinstance(key, tuple):
        parts = [*key]
    elif read := _reader(cast("Hashable", type(key))):
        parts = [*read(key)]
    else:
        return _without_digits((key,), texts) if type(key) is str else key
    for at, part in enumerate(parts):
        if type(part) is str:
            texts.append(part)
            parts[at] = part.translate(_ZEROS)
        elif type(part) not in _PLAIN:
            parts[at] = _without_digits(part, texts)
    return tuple(parts)


def _whole_numbers(pattern: object) -> Iterator[str]:
    """Yield the whole numbers in a key, except for 0, which stands for a missing value."""
    if type(pattern) is int and pattern:
        yield str(pattern)
    elif type(pattern) is tuple or type(pattern) is frozenset:
        for part in pattern:
            yield from _whole_numbers(part)


@cache
def _reader(kind: Hashable) -> Callable[[object], tuple[object, ...]] | None:
    """Return the function that returns the class and the compared fields of an object, if it has fields."""
    if isinstance(kind, type) and issubclass(kind, msgspec.Struct):
        return attrgetter("__class__", *kind.__struct_fields__)
    names = [field.name for field in getattr(kind, "__attrs_attrs__", ()) if field.eq]
    return attrgetter("__class__", *names) if names else None


_PLAIN = frozenset({int, float, bool, type, type(None)})


class Drawings:
    """The symbols of a page. Each symbol has a number from 1 on, and a list of parts for each theme.

    Thousands of symbols differ only in numbers, such as “x=41” and “x=42”. All digits have the same width,
    so these symbols share the parts of one painted symbol, and say which numbers the script must replace.
    """

    def __init__(self) -> None:
        self._symbols: list[tuple[Any, ...]] = [()]
        self._by_key: dict[Hashable, int] = {}
        self._styles, self._paths, self._parts = Table(), Table(), Table()
        self._samples: dict[Hashable, _Sample] = {}
        self._part = lru_cache(maxsize=4096)(self._new_part)

    def __len__(self) -> int:
        return len(self._symbols)

    def known(self, key: Hashable) -> int:
        """Return the number of the symbol with this key, or 0 if it has not been painted yet."""
        return self._by_key.get(key, 0)

    def symbol(
        self, key: Hashable, box: Box, draw: ThemedDrawing, about: str = "", look: Hashable = None
    ) -> int:
        """Return the number of a symbol. If its key is new, paint it.

        ``box`` contains the symbol. ``about`` describes it in tooltips and for screen readers. ``look`` has
        the values that the drawing depends on, with painted numbers as texts. The default is the key.
        """
        number = self._by_key.setdefault(key, len(self._symbols))
        if number == len(self._symbols):
            texts: list[str] = []
            pattern = _without_digits(key if look is None else look, texts), box
            numbers = _NUMBER.findall(" ".join(texts))
            sample = self._samples.get(pattern)
            changes = sample.changes(numbers) if sample else None
            if sample is None or changes is None:
                sample = self._samples[pattern] = self._painted(draw, texts, pattern, box)
            self._symbols.append((*sample.box, about, *sample.looks, changes))
        return number

    def _painted(self, draw: ThemedDrawing, texts: list[str], pattern: object, box: Box) -> _Sample:
        drawings = [[*filter(_is_visible, draw(theme))] for theme in THEMES]
        looks = [[*map(self._part, drawing)] for drawing in drawings]
        written = [label.text for label in drawings[0] if type(label) is Label]
        numbers, painted = _NUMBER.findall(" ".join(texts)), _NUMBER.findall(" ".join(written))
        stubs = _STUB.findall(" ".join([text for text in written if text not in texts]))
        fixed = frozenset(_whole_numbers(pattern) if numbers else ())
        return _Sample(numbers, painted, looks, fixed, stubs, [round(at, 2) for at in box])

    @property
    def data(self) -> dict[str, object]:
        """The symbols, colors, sizes and font, as the script of the page reads them."""
        styles = [_canvas_style(*style) for style in self._styles.rows]
        tables = {"styles": styles, "paths": self._paths.rows, "parts": self._parts.rows}
        themes = [attrs.asdict(theme, filter=lambda _, it: isinstance(it, str)) for theme in THEMES]
        look = {"themes": themes, "sizes": _STYLE_SIZES, "family": QFontInfo(QFont()).family()}
        return {**tables, **look, "symbols": self._symbols}

    def _new_part(self, primitive: Primitive) -> int:
        """Add a style with a text, its position and its width, or a style with a path."""
        if isinstance(primitive, Label):
            font = f"{700 if primitive.bold else 400} {primitive.size}px"
            style = self._styles.number((font, Stroke(primitive.color), None, 1.0, "solid"))
            place = round(primitive.x, 1), round(primitive.y, 1), round(primitive.width, 1)
            return self._parts.number((style, primitive.text, *place))
        look = "", primitive.stroke, primitive.fill, primitive.opacity, primitive.hatch
        path = self._paths.number(_path_text(primitive.contour, has_stripes=primitive.has_stripes))
        return self._parts.number((self._styles.number(look), path))


def _is_visible(primitive: Primitive) -> bool:
    return type(primitive) is not Label or bool(primitive.text)


@lru_cache(maxsize=1024)
def _path_text(contour: Contour, *, has_stripes: bool) -> str:
    """Return a contour as the text of a path, with the same curves as in the window."""
    corners = {step[1:] for step in contour if step[0] in _STRAIGHT}
    if not has_stripes and len(corners) == len(contour):  # Qt omits a line without a length.
        return "".join(
            _STRAIGHT[name] + ",".join([f"{round(at, 2):g}" for at in point])
            for name, *point in contour
        )
    path, text = qt_path(contour, has_stripes=has_stripes), ""
    for step in map(path.elementAt, range(path.elementCount())):
        text += f"{'MLC '[step.type.value]}{round(step.x, 2):g},{round(step.y, 2):g}"
    return f"{text}Z" if contour[-1] == ("close",) else text


def _canvas_style(
    font: str, stroke: Stroke | None, fill: str | None, opacity: float, hatch: Hatch
) -> dict[str, object]:
    """Return the look of a part with the names and values of a canvas."""
    style: dict[str, object] = {"font": font, "fill": fill, "globalAlpha": opacity, "dashes": ()}
    if pixels := _HATCH_PIXELS.get(hatch):
        style["fill"] = fill, "".join(f"M{x},{y}h1v1h-1Z" for x, y in pixels)
    if stroke:
        style |= {
            "strokeStyle": stroke.color,
            "lineWidth": round(stroke.width, 3),
            "lineCap": stroke.cap,
            "lineJoin": "round" if stroke.cap == "round" else "bevel",
            "lineDashOffset": round(stroke.dash_offset * stroke.width, 3),
            "dashes": [round(dash * stroke.width, 3) for dash in stroke.dashes],
        }
    return style
