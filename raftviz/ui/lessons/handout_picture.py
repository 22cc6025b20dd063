"""Paints the cluster diagram and the logs for a handout, with the painters of their widgets."""

from base64 import b64encode
from html import escape

from PySide6.QtCore import QBuffer, QIODevice, QSize
from PySide6.QtGui import QFont, QImage, QPainter

from raftviz.sim.history import Moment
from raftviz.ui.cluster.painter import Painter
from raftviz.ui.cluster.scene import cluster_picture
from raftviz.ui.cluster.screen_reader_text import summary
from raftviz.ui.common.chart_style import Style
from raftviz.ui.common.theme import LIGHT
from raftviz.ui.logs.layout import LogGrid, grid_for
from raftviz.ui.logs.model import LogsTable, table_at
from raftviz.ui.logs.painter import paint_logs
from raftviz.ui.widgets.pixmap_cache import PixmapCache

PAGE_WIDTH = 680
"""The width of the text and of the pictures in a handout, in pixels of 1/96 inch."""

_WIDTH = 900
"""The width of a picture before it is scaled to the page."""
_DIAGRAM_WIDTH, _DIAGRAM_HEIGHT = 460, 360
_FONT_PX = 13
_PIXEL_RATIO = 2.5
"""This ratio results in more than 300 dots per inch on paper."""


def picture_html(moment: Moment) -> str:
    """Return an HTML image of the cluster and its logs in the light theme. The HTML contains the pixels."""
    image, buffer = _image(moment), QBuffer()
    buffer.open(QIODevice.OpenModeFlag.WriteOnly)
    image.save(buffer, "PNG")  # type: ignore[call-overload]
    source = f"data:image/png;base64,{b64encode(buffer.data().data()).decode()}"
    size = f'width="{PAGE_WIDTH}" height="{round(PAGE_WIDTH * image.height() / image.width())}"'
    return f'<img src="{source}" {size} alt="{escape(summary(moment))}">'


def _image(moment: Moment) -> QImage:
    """Paint short logs beside the diagram, and long logs below it. Omit the logs if all are empty."""
    font = QFont()
    font.setPixelSize(_FONT_PX)
    style = Style.of(LIGHT, font)
    table = table_at(moment)
    grid = _grid(table, style)
    width, height = max(_WIDTH, round(grid.width)), _DIAGRAM_HEIGHT
    is_beside = bool(table.last_index) and grid.width <= _WIDTH - _DIAGRAM_WIDTH
    is_below = bool(table.last_index) and not is_beside
    size = QSize(width, height + round(grid.height) if is_below else height)
    image = QImage(size * _PIXEL_RATIO, QImage.Format.Format_RGB32)
    image.setDevicePixelRatio(_PIXEL_RATIO)
    image.fill(LIGHT.surface)
    with QPainter(image) as painter:
        painter.save()
        diagram = cluster_picture(
            moment, moment.time_us, (_DIAGRAM_WIDTH if is_beside else width, height)
        )
        Painter(LIGHT, font.family(), _PIXEL_RATIO).paint(painter, diagram)
        painter.restore()
        if table.last_index:
            corner = (_DIAGRAM_WIDTH, (height - grid.height) // 2) if is_beside else (0, height)
            painter.translate(*corner)
            paint_logs(painter, table, grid, style, 0, PixmapCache())
    return image


def _grid(table: LogsTable, style: Style) -> LogGrid:
    """Return a grid that fits beside the diagram, or a wider grid if the logs are long."""
    width = _WIDTH - _DIAGRAM_WIDTH if table.last_index <= 8 else _WIDTH
    return grid_for(table, width, _DIAGRAM_HEIGHT, style.unit)
