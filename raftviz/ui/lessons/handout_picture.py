"""Paints the cluster diagram and the logs for a handout, with the painters of their widgets."""

from base64 import b64encode
from html import escape

import attrs
from PySide6.QtCore import QBuffer, QIODevice, QSize
from PySide6.QtGui import QFont, QImage, QPainter

from raftviz.sim.history import Moment, hosts_at
from raftviz.ui.cluster.painter import Painter
from raftviz.ui.cluster.scene import cluster_picture
from raftviz.ui.cluster.screen_reader_text import summary
from raftviz.ui.common.chart_style import Style
from raftviz.ui.common.theme import LIGHT
from raftviz.ui.logs.layout import LogGrid, skipped_indexes
from raftviz.ui.logs.model import LogsTable, table_of
from raftviz.ui.logs.painter import paint_logs
from raftviz.ui.widgets.pixmap_cache import PixmapCache

PAGE_WIDTH = 680
"""The width of the text and of the pictures in a handout, in pixels of 1/96 inch."""

_WIDTH, _MAX_WIDTH = 900, 1_200
"""The width of a picture before it is scaled to the page. It is wider only if the logs need more room."""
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
    table = table_of(hosts_at(moment), moment.last, moment.committed, 0, moment.naming)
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
    """Return a grid with all entries and one empty column. If it is too wide, show the newest entries."""
    rows, skipped = len(table.rows), skipped_indexes(table.last_index)
    grid = LogGrid.of(rows, _MAX_WIDTH, _DIAGRAM_HEIGHT, style.unit)
    grid = attrs.evolve(grid, skipped=skipped, height=grid.y(rows) + 2)
    width = min(grid.x(table.last_index + 2) - 1, _MAX_WIDTH)
    return attrs.evolve(grid, width=width, scroll_x=grid.farthest(table.last_index))
