"""Converts what the window's code paints to drawings that the script of a shared page can paint.

Qt writes each symbol as SVG. This module keeps the paths and texts of the SVG with their styles, and
stores equal parts only once. So a page needs no images, which its security policy forbids.
"""

import re
from collections.abc import Callable, Hashable, Iterator
from functools import cache
from html import unescape
from operator import attrgetter
from typing import Any, NamedTuple, cast

from PySide6.QtCore import QBuffer
from PySide6.QtGui import QFont, QFontMetricsF, QPainter
from PySide6.QtSvg import QSvgGenerator

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.theme import DARK, LIGHT, Theme

THEMES = (LIGHT, DARK)
"""A page uses the theme that the reader's system prefers."""

Paint = Callable[[QPainter, Theme], object]

Part = tuple[object, ...]
"""A style with a path, or a style with a text, its position and its width."""

_ELEMENT = re.compile(r"<(\w+) ([^>]*)>([^<]*)")
_ATTRIBUTE = re.compile(r'([\w-]+)="([^"]*)"')
_DEFINITION = re.compile(r"<(mask|pattern) ([^>]*)>(.*?)</\1>", re.DOTALL)

_NUMBER = re.compile(r"([0-9]+)")
_STUB = re.compile(r"([0-9]*)…([0-9]*)")
_ZEROS = str.maketrans("123456789", "0" * 9)

_ELLIPSE = "M{right},{cy}A{rx},{ry} 0 1 1 {left},{cy}A{rx},{ry} 0 1 1 {right},{cy}Z"
"""An ellipse that begins on the right and runs clockwise, so that its dashes are where Qt paints them."""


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


class Track(list[object]):
    """The changes of a value: pairs of a number of events and the value after these events."""

    def note(self, count: int, value: object) -> None:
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
    """The digits before and after each “…” in the painted texts."""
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
        self._known: dict[tuple[str, ...], Part] = {}
        """Each part, by its text in the SVG."""
        self._samples: dict[Hashable, _Sample] = {}
        self._dark_parts: dict[Hashable, list[Part]] = {}
        self._groups: dict[tuple[str, str], tuple[int, QFontMetricsF]] = {}

    def __len__(self) -> int:
        return len(self._symbols)

    def known(self, key: Hashable) -> int:
        """Return the number of the symbol with this key, or 0 if it has not been painted yet."""
        return self._by_key.get(key, 0)

    def symbol(
        self, key: Hashable, box: Box, paint: Paint, about: str = "", look: Hashable = None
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
                sample = self._samples[pattern] = self._painted(paint, numbers, pattern, box)
            self._symbols.append((*sample.box, about, *sample.looks, changes))
        return number

    def _painted(self, paint: Paint, numbers: list[str], pattern: object, box: Box) -> _Sample:
        light = self._parts_of(_svg(paint, LIGHT))
        looks = [[*map(self._parts.number, parts)] for parts in (light, self._dark(light, paint))]
        written = " ".join([str(part[1]) for part in light if len(part) > 2])
        fixed = frozenset(_whole_numbers(pattern) if numbers else ())
        edges = [round(at, 2) for at in box]
        return _Sample(
            numbers, _NUMBER.findall(written), looks, fixed, _STUB.findall(written), edges
        )

    @property
    def data(self) -> dict[str, object]:
        """The symbols, as the script of the page reads them."""
        styles = [dict(style) for style in self._styles.rows]
        tables = {"styles": styles, "paths": self._paths.rows, "parts": self._parts.rows}
        return {**tables, "symbols": self._symbols}

    def _dark(self, light: list[Part], paint: Paint) -> list[Part]:
        """Return the parts of a symbol in the dark theme.

        Many symbols differ only in their texts. Paint only the first of them, to save time.
        """
        key = tuple(part if len(part) == 2 else part[0] for part in light)
        if dark := self._dark_parts.get(key):
            return [
                was if len(was) == 2 else (was[0], *part[1:])
                for was, part in zip(dark, light, strict=True)
            ]
        dark = self._parts_of(_svg(paint, DARK))
        if [*map(len, dark)] == [*map(len, light)]:
            self._dark_parts[key] = dark
        return dark

    def _parts_of(self, svg: str) -> list[Part]:
        head, _, body = svg.partition("</defs>")
        definitions, group, parts = head.partition("<defs>")[2].strip(), "", []
        for tag, attributes, text in _ELEMENT.findall(body):
            if tag == "g":
                group = attributes
                continue
            key = (definitions if "url(" in group else "", group, tag, attributes, text)
            if key not in self._known:
                self._known[key] = self._part(*key)
            parts.append(self._known[key])
        return parts

    def _part(self, definitions: str, group: str, tag: str, attributes: str, text: str) -> Part:
        if (definitions, group) not in self._groups:
            look = dict(_ATTRIBUTE.findall(group))
            font = QFont(look["font-family"].split(","))
            font.setPixelSize(round(float(look["font-size"])))
            font.setBold(int(look["font-weight"]) > 500)
            style = self._styles.number(_style(look, definitions))
            self._groups[definitions, group] = style, QFontMetricsF(font)
        style, metrics = self._groups[definitions, group]
        told = dict(_ATTRIBUTE.findall(attributes))
        if tag == "text":
            text = unescape(text)
            place = float(told["x"]), float(told["y"]), metrics.horizontalAdvance(text)
            return style, text, *(round(value, 1) for value in place)
        return style, self._paths.number(_path(tag, told))


def _svg(paint: Paint, theme: Theme) -> str:
    buffer, generator = QBuffer(), QSvgGenerator()
    generator.setOutputDevice(buffer)
    generator.setResolution(96)
    with QPainter(generator) as painter:
        paint(painter, theme)
    return bytes(buffer.data().data()).decode()


def _path(tag: str, told: dict[str, str]) -> str:
    """Return the outline of an SVG element as the text of a path."""
    match tag:
        case "path":
            return told["d"]
        case "polyline" | "polygon":
            return f"M{told['points']}{'Z' if tag == 'polygon' else ''}"
        case "rect":
            return "M{x},{y}h{width}v{height}h-{width}Z".format_map(told)
        case "circle" | "ellipse":
            x, rx, ry = float(told["cx"]), *(told.get(key) or told["r"] for key in ("rx", "ry"))
            left, right = (f"{x + side * float(rx):.3f}" for side in (-1, 1))
            return _ELLIPSE.format(left=left, right=right, cy=told["cy"], rx=rx, ry=ry)
    raise NotImplementedError(f"a page cannot show the SVG element {tag}")


def _style(look: dict[str, str], definitions: str) -> tuple[tuple[str, object], ...]:
    """Return the attributes of an SVG group with the names and values of a canvas."""
    style = {
        "fill": _brush(look["fill"], look.get("fill-opacity", "1"), definitions),
        "strokeStyle": _brush(look["stroke"], look.get("stroke-opacity", "1"), definitions),
        "lineWidth": float(look.get("stroke-width", 1)),
        "lineCap": look.get("stroke-linecap", "butt"),
        "lineJoin": look.get("stroke-linejoin", "bevel"),
        "lineDashOffset": float(look.get("stroke-dashoffset", 0)),
        "globalAlpha": float(look.get("opacity", 1)),
        "dashes": _numbers(look.get("stroke-dasharray", "")),
        "matrix": _numbers(look["transform"]),
        "font": f"{look['font-weight']} {look['font-size']}px",
    }
    return tuple(style.items())


def _brush(color: str, opacity: str, definitions: str) -> object:
    """Return None, a color, or the color and the path of a pattern."""
    if not color.startswith("url"):
        return None if color == "none" else f"{color}{round(255 * float(opacity)):02x}"

    def parts_of(link: str) -> list[dict[str, str]]:
        for _, attributes, inner in _DEFINITION.findall(definitions):
            if f"url(#{dict(_ATTRIBUTE.findall(attributes))['id']})" == link:
                return [
                    dict(_ATTRIBUTE.findall(attributes))
                    for _, attributes, _ in _ELEMENT.findall(inner)
                ]
        raise NotImplementedError(f"a page cannot show the brush {link}")

    tile = parts_of(color)[0]
    return tile["fill"], "".join(_path("rect", dot) for dot in parts_of(tile["mask"]))


def _numbers(text: str) -> tuple[float, ...]:
    return tuple(map(float, re.findall(r"-?[\d.]+(?:e[-+]?\d+)?", text)))
