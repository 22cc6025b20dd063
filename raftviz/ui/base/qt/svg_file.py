"""Writes SVG files whose texts have the same width in every viewer.

A viewer can lack the font of this computer, and some viewers ignore the attribute ``textLength``.
So the letters are outlines. A transparent text lies on them, which users can search and select.

All pictures in a web page share their IDs. So each ID begins with a hash of its picture.
"""

import re
from collections.abc import Callable, Iterator
from hashlib import sha256
from html import unescape

from PySide6.QtCore import QBuffer, QRect, QSize
from PySide6.QtGui import QFont, QFontMetricsF, QPainter, QPainterPath, QTextLayout
from PySide6.QtSvg import QSvgGenerator

from raftviz.files.export_marks import TextMark
from raftviz.ui.base.qt.pdf_pages import DPI
from raftviz.ui.base.theme.missing_font import is_emoji, missing_font_message

Paint = Callable[[QPainter], object]

_TEXT = re.compile(r"<text ([^>]*)>([^<]*)</text>")
_UNUSED = re.compile(r'<g [^>]*>\s*</g>\s*|\sfont-family="[^<>]*\n(?=>)')
"""An empty group, or the font of a group. Qt repeats the font in each text element."""
_ID = re.compile(r'( id="| xlink:href="#|="url\(#)([^")]+)(?=[^<>]*>)')
"""An ID or a reference to an ID, inside a tag."""
_HASH_DIGITS = 12
_OUTLINE_PX = 1_000
"""The font size of all stored outlines. Texts of different sizes scale the same outlines."""
_COMMANDS = {
    QPainterPath.ElementType.MoveToElement: "M",
    QPainterPath.ElementType.LineToElement: "L",
    QPainterPath.ElementType.CurveToElement: "C",
    QPainterPath.ElementType.CurveToDataElement: " ",
}


def svg_bytes(size: QSize, paint: Paint, title: str = "", description: str = "") -> bytes:
    """Return the contents of an SVG file that shows what ``paint`` paints."""
    outlines: dict[str, str] = {}
    svg = _UNUSED.sub("", _svg(size, paint, title, description))
    svg = _TEXT.sub(lambda text: _outlined(text, outlines), svg)
    paths = "".join(f'<path id="{name}" d="{path}"/>\n' for path, name in outlines.items())
    return TextMark.SVG.add_to(_with_unique_ids(svg.replace("</defs>", f"{paths}</defs>", 1)))


def painted_text(size: QSize, paint: Paint) -> str:
    """Return all texts that a function paints."""
    return " ".join(unescape(text[2]) for text in _TEXT.finditer(_svg(size, paint)))


def _svg(size: QSize, paint: Paint, title: str = "", description: str = "") -> str:
    buffer, generator = QBuffer(), QSvgGenerator()
    generator.setOutputDevice(buffer)
    generator.setResolution(DPI)
    generator.setSize(size)
    generator.setViewBox(QRect(0, 0, size.width(), size.height()))
    generator.setTitle(title)
    generator.setDescription(description)
    with QPainter(generator) as painter:
        paint(painter)
    return bytes(buffer.data().data()).decode()


def _with_unique_ids(svg: str) -> str:
    """Replace each ID by one that no other picture has. Equal pictures get equal IDs."""
    # Qt's IDs of textures differ from run to run, so the hash must not depend on them.
    numbers: dict[str, int] = {}
    svg = _ID.sub(lambda found: f"{found[1]}{numbers.setdefault(found[2], len(numbers))}", svg)
    digest = sha256(svg.encode()).hexdigest()[:_HASH_DIGITS]
    return _ID.sub(rf"\1r{digest}-\2", svg)


def _outlined(element: re.Match[str], outlines: dict[str, str]) -> str:
    """Return SVG that draws a text element as outlines. Add each path's ID to ``outlines``."""
    values = dict(re.findall(r'([\w:-]+)="([^"]*)"', element[1]))
    text, family = unescape(element[2]), values["font-family"]
    font = QFont(unescape(family))
    font.setPixelSize(round(float(values["font-size"])))
    font.setWeight(QFont.Weight(int(values["font-weight"])))
    font.setItalic(values["font-style"] != "normal")
    generic = "monospace" if "mono" in family.lower() else "sans-serif"
    values["font-family"] = ", ".join(filter(None, (family, generic)))
    values["textLength"] = f"{QFontMetricsF(font).horizontalAdvance(text):g}"
    values["lengthAdjust"] = "spacingAndGlyphs"
    outline = ""
    # An emoji has no outline. If this computer lacks a font, the viewer can still have it.
    if not (missing_font_message(text) or any(map(is_emoji, text))):
        look = {key: values[key] for key in ("fill", "fill-opacity", "stroke")}
        scale = font.pixelSize() / _OUTLINE_PX
        look["transform"] = f"translate({values['x']},{values['y']}) scale({scale:g})"
        letters = "".join(_letters(text, font, outlines))
        outline = f'<g fill-rule="nonzero" {_attributes(look)}>{letters}</g>'
        values["fill-opacity"] = "0"
    return f"{outline}<text {_attributes(values)}>{element[2]}</text>"


def _attributes(values: dict[str, str]) -> str:
    return " ".join(f'{key}="{value}"' for key, value in values.items())


def _letters(text: str, font: QFont, outlines: dict[str, str]) -> Iterator[str]:
    """Yield an element for each visible glyph of a text whose baseline begins at the origin."""
    layout = QTextLayout(text, font)
    option = layout.textOption()
    option.setUseDesignMetrics(True)
    layout.setTextOption(option)
    layout.beginLayout()
    line = layout.createLine()
    layout.endLayout()
    zoom = _OUTLINE_PX / font.pixelSize()
    # Qt returns the runs of different fonts in no fixed order.
    for run in sorted(layout.glyphRuns(), key=lambda run: run.boundingRect().x()):
        large_font = run.rawFont()
        large_font.setPixelSize(_OUTLINE_PX)
        for glyph, position in zip(run.glyphIndexes(), run.positions(), strict=True):
            if path := _path_data(large_font.pathForGlyph(glyph)):
                name = outlines.setdefault(path, f"glyph-{len(outlines)}")
                offsets = {"x": position.x(), "y": position.y() - line.ascent()}
                place = {key: f"{zoom * offset:.0f}" for key, offset in offsets.items() if offset}
                yield f'<use xlink:href="#{name}" {_attributes(place)}/>'


def _path_data(path: QPainterPath) -> str:
    points = map(path.elementAt, range(path.elementCount()))
    return "".join(f"{_COMMANDS[point.type]}{round(point.x)},{round(point.y)}" for point in points)
