"""The tile that shows a log entry in the logs and in messages."""

import pytest
from PySide6.QtCore import QRectF
from PySide6.QtGui import QImage, QPainter

from raftviz.raft.log import Command, Entry
from raftviz.raft.quorum import Configuration
from raftviz.ui.base.theme.entry_tile import paint_tile
from raftviz.ui.base.theme.theme import LIGHT

SIZES = [(46, 24), (32, 32), (52, 46)]
pytestmark = pytest.mark.usefixtures("qapp")


def painted(entry, size, *, committed=False, **looks):
    image = QImage(size[0] + 20, size[1] + 20, QImage.Format.Format_ARGB32)
    image.fill(0)
    with QPainter(image) as painter:
        box = QRectF(10, 10, *size)
        paint_tile(
            painter, box, entry, LIGHT, painter.font().family(), committed=committed, **looks
        )
    return image


@pytest.mark.parametrize("size", SIZES)
def test_entries_and_their_states_look_different(size):
    read, same_color = Entry(1, 1, Command("get x")), 1 + len(LIGHT.terms)
    images = [
        painted(read, size),
        painted(Entry(1, same_color, read.command), size),
        painted(Entry(1, 1, Command("x=1")), size),
        painted(Entry(1, 1), size),
        painted(Entry(1, 1, configuration=Configuration((1, 2, 3))), size),
        painted(read, size, committed=True),
        painted(read, size, committed=True, pale=True),
        painted(read, size, struck=True),
    ]
    assert len({bytes(image.constBits()) for image in images}) == len(images)


@pytest.mark.parametrize("size", SIZES)
def test_a_long_command_stays_inside_the_tile(size):
    image = painted(Entry(1, 1, Command("key=" + "W" * 500)), size)
    outside = (*range(9), *range(size[0] + 12, image.width()))
    assert not any(image.pixel(x, y) for x in outside for y in range(image.height()))
