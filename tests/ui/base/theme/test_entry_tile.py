"""The tile that shows a log entry."""

import pytest
from PySide6.QtGui import QImage, QPainter

from raftviz.ui.base.theme.entry_tile import TileLook, tile
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface, paint_primitives
from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.theme import LIGHT

SIZES = [(46, 24), (32, 32), (52, 46)]
pytestmark = pytest.mark.usefixtures("qapp")


def painted(look, size):
    image = QImage(size[0] + 20, size[1] + 20, QImage.Format.Format_ARGB32)
    image.fill(0)
    with QPainter(image) as painter:
        typeface = QtTypeface(painter.font().family())
        paint_primitives(painter, tile(Box(10, 10, *size), look, LIGHT, typeface))
    return image


@pytest.mark.parametrize("size", SIZES)
def test_entries_and_their_states_look_different(size):
    states = "is_struck", "is_in_memory", "is_harmed"
    looks = [TileLook(1, "x=1", **{state: 1}) for state in states]
    looks += TileLook(1, "x=1", commit="known"), TileLook(1, "x=1", commit="open")
    looks += TileLook(1, "x=1"), TileLook(1 + len(LIGHT.terms), "x=1"), TileLook(1, is_no_op=True)
    images = [painted(look, size) for look in looks]
    assert len({bytes(image.constBits()) for image in images}) == len(images)


@pytest.mark.parametrize(("widest", "shown"), [("t1 Bob·2", "Bob·2"), ("Bob", "·2")])
def test_a_narrow_tile_keeps_its_serial_number_away_from_its_border(qapp, widest, shown):
    typeface = QtTypeface(qapp.font().family())
    box = Box(0, 0, typeface.width(widest, 12) + 2, 46)
    parts = tile(box, TileLook(1, "Bob", serial="Bob·2"), LIGHT, typeface)
    assert shown in [part.text for part in parts if isinstance(part, Label)]


@pytest.mark.parametrize("size", SIZES)
def test_a_long_command_stays_inside_the_tile(size):
    image = painted(TileLook(1, "key=" + "W" * 500), size)
    outside = (*range(9), *range(size[0] + 12, image.width()))
    assert not any(image.pixel(x, y) for x in outside for y in range(image.height()))
