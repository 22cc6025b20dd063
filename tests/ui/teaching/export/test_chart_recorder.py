"""The primitives that a page stores for the timeline look like the timeline of the window."""

from functools import partial

import numpy as np
import pytest
from PySide6.QtGui import QFont, QImage, QPainter

from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.primitive_painter import paint_primitives
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.help.legend_panel import paint_timeline_sample
from raftviz.ui.help.legend_samples import SAMPLES
from raftviz.ui.stage.timeline.scene import TimelinePicture
from raftviz.ui.teaching.export.chart_recorder import recorded

pytestmark = pytest.mark.usefixtures("qapp")

TIMELINES = [name for name, sample in SAMPLES.items() if isinstance(sample, TimelinePicture)]


class SmoothPainter(QPainter):
    """Smooths all lines, as a page does."""

    def setRenderHint(self, *_, **__) -> None:
        pass


def pixels(paint) -> np.ndarray:
    image = QImage(120, 60, QImage.Format.Format_RGB32)
    image.fill(LIGHT.surface)
    with SmoothPainter(image) as painter:
        painter.setRenderHints(QPainter.RenderHint.Antialiasing)
        paint(painter)
    return np.array(image.constBits(), int)


@pytest.mark.parametrize("name", TIMELINES)
def test_the_primitives_of_a_symbol_look_like_the_symbol(name):
    paint = partial(paint_timeline_sample, sample=SAMPLES[name], style=Style.of(LIGHT, QFont()))
    copy = pixels(lambda painter: paint_primitives(painter, recorded(paint)))
    assert abs(copy - pixels(paint)).max() < 32


def test_a_call_that_a_page_cannot_show_is_an_error():
    with pytest.raises(AttributeError, match="drawImage"):
        recorded(lambda painter: painter.drawImage(0, 0, QImage()))
