"""Tests of the letters and the IDs in SVG files."""

import re
from xml.etree import ElementTree as ET

import pytest
from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QBrush, QFont, QImage, QLinearGradient, QPainter, QPainterPath
from PySide6.QtSvg import QSvgRenderer

from raftviz.ui.base.qt.svg_file import svg_bytes

pytestmark = pytest.mark.usefixtures("qapp")

SIZE = QSize(300, 60)


def large_font() -> QFont:
    font = QFont()
    font.setPixelSize(30)
    return font


def picture(text: str) -> bytes:
    """Return an SVG file with a gradient, a pattern, a texture, a clip and a text."""

    def paint(painter: QPainter) -> None:
        texture = QImage(2, 2, QImage.Format.Format_RGB32)
        texture.fill(Qt.GlobalColor.red)
        painter.setClipRect(0, 0, 299, 59)
        for brush in (QLinearGradient(0, 0, 9, 9), Qt.BrushStyle.BDiagPattern, texture):
            painter.fillRect(0, 0, 9, 9, QBrush(brush))
        painter.setFont(large_font())
        painter.drawText(20, 40, text)

    return svg_bytes(SIZE, paint)


def ids_of(svg: bytes) -> set[str]:
    return {element.attrib["id"] for element in ET.fromstring(svg).findall(".//*[@id]")}


def test_two_pictures_share_no_id() -> None:
    assert ids_of(picture("ab")).isdisjoint(ids_of(picture("ba")))


def test_the_same_picture_has_the_same_bytes() -> None:
    assert picture("ab") == picture("ab")


def test_each_reference_names_an_id_of_its_file() -> None:
    svg = picture("ab")
    assert set(re.findall(r'(?:href="|url\()#([^")]+)', svg.decode())) == ids_of(svg)


def test_a_text_that_resembles_an_id_is_unchanged() -> None:
    text = '<a id="b" fill="url(#c)">'
    assert ET.fromstring(picture(text)).findtext(".//{*}text") == text


def test_each_letter_is_stored_once() -> None:
    assert len(ET.fromstring(picture("S1 S2 S1")).findall("{*}defs/{*}path")) == len("S12")


def test_texts_of_different_sizes_share_their_letters() -> None:
    def paint(painter: QPainter) -> None:
        painter.drawText(0, 40, "S")
        painter.setFont(large_font())
        painter.drawText(20, 40, "S")

    assert len(ids_of(svg_bytes(SIZE, paint))) == 1


def test_the_letters_stand_where_qt_draws_the_whole_text() -> None:
    text, whole = "S1 votes, Ty", QPainterPath()
    whole.addText(20, 40, large_font(), text)
    svg = picture(text).replace(b'<g fill-rule="nonzero"', b'<g id="letters"')
    bounds = QSvgRenderer(svg).boundsOnElement("letters")
    assert bounds.getCoords() == pytest.approx(whole.boundingRect().getCoords(), abs=0.1)
