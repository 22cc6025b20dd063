"""Paints the stage without widgets, for handouts and exported pictures."""

from collections.abc import Callable

import attrs
from PySide6.QtGui import QFont, QPainter

from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.layout import StageLayout
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.painter import logs_room, paint_logs
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.ring.frames import beside_ring, cluster_picture
from raftviz.ui.stage.ring.shape_painter import paint_diagram

_FONT_PX = 13


def paint_stage(
    painter: QPainter,
    frame: StageFrame,
    areas: StageLayout,
    theme: Theme,
    *,
    measures: Callable[[LogsRoom], LogsRoom] = lambda room: room,
) -> None:
    """Paint the ring and the logs, unless their area is empty. The text size depends only on the theme."""
    font, ring, logs = QFont(), areas.ring, areas.logs
    font.setPixelSize(round(_FONT_PX * theme.text_scale))
    if ring.w:
        diagram = cluster_picture(frame, (ring.w, ring.h), theme.text_scale)
        paint_diagram(painter, diagram, theme, font.family())
        frame = attrs.evolve(frame, state=beside_ring(frame.state, ring[2:], theme.text_scale))
    if logs.h:
        style = Style.of(theme, font)
        painter.save()
        painter.translate(logs.x, logs.y)
        room = logs_room(logs.w, logs.h, style, has_ring=bool(ring.w))
        paint_logs(
            painter,
            logs_table(frame.state, frame.subject).at_time(frame.time_us),
            measures(room),
            style,
        )
        painter.restore()
