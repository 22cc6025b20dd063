"""Paints the cluster diagram with lines and texts only, for pictures that stay sharp at every size.

The window copies stored images of the same shapes instead, which is faster. See ``painter.py``.
"""

from collections.abc import Iterator
from math import cos, pi, sin

from PySide6.QtGui import QPainter

from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stage.ring.message_data import marker_opacity
from raftviz.ui.stage.ring.picture import ClusterPicture


def paint_diagram(p: QPainter, picture: ClusterPicture, theme: Theme, family: str) -> None:
    """Paint the diagram without a background, a selection or highlights."""

    def place(shape: shapes.Shape, x: float, y: float, opacity: float = 1.0) -> None:
        p.save()
        p.translate(x, y)
        p.setOpacity(opacity)
        shape.paint(p, theme, family)
        p.restore()

    p.save()
    p.setRenderHint(QPainter.RenderHint.Antialiasing)
    shapes.paint_links(p, picture, theme)
    shapes.paint_client_links(p, [link.line for link in picture.links if link.source < 0], theme)
    for route in picture.routes:
        shapes.paint_route(p, route, theme)
    for jump in picture.jumps:
        p.setOpacity(marker_opacity(jump.left))
        shapes.paint_jump(p, jump, theme)
    p.setOpacity(1.0)
    shapes.paint_ties(p, picture.captions, theme)
    for placed in _messages(picture):
        place(*placed)
    for lost in picture.lost:
        face = lost.way.face
        place(shapes.message(face), lost.x, lost.y, lost.opacity)
        place(shapes.lost_cross(face.size), lost.cross_x, lost.cross_y, marker_opacity(lost.left))
    for placed in (*_timers(picture), *shapes.resting(picture, family)):
        place(*placed)
    for server in picture.servers:
        place(shapes.server(server.face), server.x, server.y)
    for caption in picture.captions:
        place(shapes.caption(caption.face), caption.x, caption.y)
    p.restore()


def _messages(picture: ClusterPicture) -> Iterator[shapes.Placed]:
    """Yield the tails of the moving messages, and then all messages."""
    messages, length = picture.messages, picture.messages.tail
    placed = list(zip(messages.ways, messages.xs, messages.ys, strict=True))
    for way, x, y in placed:
        if length and not way.face.held:
            ux, uy = way.line.direction
            yield shapes.tail(way, length), x - ux * length / 2, y - uy * length / 2
    for way, x, y in placed:
        yield shapes.message(way.face), x, y


def _timers(picture: ClusterPicture) -> Iterator[shapes.Placed]:
    for server in picture.servers:
        if server.timer is not None:
            left = min(1.0, max(0.0, server.timer))
            radius, _, knob = shapes.timer(server.face)
            yield shapes.timer_arc(server.face, left), server.x, server.y
            turn = 2 * pi * left
            yield knob, server.x + radius * sin(turn), server.y - radius * cos(turn)
