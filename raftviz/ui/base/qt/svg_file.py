"""Writes SVG files whose texts have the same width in every viewer.

A viewer can lack the font of this computer, and some viewers ignore the attribute ``textLength``.
So the letters are outlines. A transparent text lies on them, which users can search and select.
"""

import re
from collections.abc import Callable
from html import unescape

from PySide6.QtCore import QBuffer, QRect, QSize
from PySide6.QtGui import QFont, QFontMetricsF, QPainter, QPainterPath
from PySide6.QtSvg import QSvgGenerator

from raftviz.ui.base.qt.pdf_pages import DPI
from raftviz.ui.base.theme.missing_font import is_emoji, missing_font_message

Paint = Callable[[QPainter], object]

_TEXT = re.compile(r"<text ([^>]*)>([^<]*)</text>")
_COMMANDS = {
    QPainterPath.ElementType.MoveToElement: "M",
    QPainterPath.ElementType.LineToElement: "L",
    QPainterPath.ElementType.CurveToElement: "C",
    QPainterPath.ElementType.CurveToDataElement: " ",
}


def svg_bytes(size: QSize, paint: Paint, title: str = "", description: str = "") -> bytes:
    """Return the contents of an SVG file that shows what ``paint`` paints."""
    outlines: dict[str, str] = {}
    svg = _TEXT.sub(lambda text: _outlined(text, outlines), _svg(size, paint, title, description))
    paths = "".join(f'<path id="{name}" d="{path}"/>\n' for path, name in outlines.items())
    return svg.replace("</defs>", f"{paths}</defs>", 1).encode()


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
        name = outlines.setdefault(_path_data(text, font), f"text-{len(outlines)}")
        look = {key: values[key] for key in ("x", "y", "fill", "fill-opacity", "stroke")}
        outline = f'<use xlink:href="#{name}" fill-rule="nonzero" {_attributes(look)}/>'
        values["fill-opacity"] = "0"
    return f"{outline}<text {_attributes(values)}>{element[2]}</text>"


def _attributes(values: dict[str, str]) -> str:
    return " ".join(f'{key}="{value}"' for key, value in values.items())


def _path_data(text: str, font: QFont) -> str:
    path = QPainterPath()
    path.addText(0, 0, font, text)
    points = map(path.elementAt, range(path.elementCount()))
    return "".join(f"{_COMMANDS[point.type]}{point.x:.2f},{point.y:.2f}" for point in points)
