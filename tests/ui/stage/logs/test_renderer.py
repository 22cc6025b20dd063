"""The kept image of the rows covers its whole widget."""

from itertools import product

import pytest
from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QImage, QPainter

from raftviz.ui.stage.logs.widget import LogsView


@pytest.mark.parametrize("ratio", [1.1, 1.25, 1.5, 1.75])
def test_no_pixel_is_left_out_at_any_place_and_size(qtbot, ratio):
    view = LogsView()
    qtbot.addWidget(view)
    for place, side in product(range(4), range(20, 24)):
        image = QImage(50, 50, QImage.Format.Format_ARGB32_Premultiplied)
        image.setDevicePixelRatio(ratio)
        image.fill(Qt.GlobalColor.transparent)
        with QPainter(image) as painter:
            painter.translate(place, place)
            view._paint(painter, QRectF(0, 0, side, side))
        first, end = (int(edge * ratio + 0.5) for edge in (place, place + side))
        assert {image.pixelColor(at, at).alpha() for at in range(first, end)} == {255}
