"""Paints the cluster diagram.

The layers from bottom to top are: links and partition lines, messages, lost messages, timers,
clients, labels, servers and the captions of messages.
"""

from array import array
from math import ceil

from PySide6.QtCore import QLineF, QPointF, QRect, QRectF, Qt
from PySide6.QtGui import QColor, QPainter, QPixmap, QPolygonF

from raftviz.core.session.selection import PickedLink
from raftviz.ui.base.theme.chart_style import colored
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.ring import glyphs as signs
from raftviz.ui.stage.ring import message_data, shapes, symbol_data
from raftviz.ui.stage.ring.message_data import marker_opacity
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.sprites import Arcs, Atlas, MessageLayer, draw_fragments, fragment

_MOST_KEPT = 400
"""The maximum number of stored images of servers. If there are more, all images are deleted."""


class Painter:
    """Paints cluster diagrams for one theme, one font and one device pixel ratio.

    If one of these changes, create a new painter.
    """

    def __init__(self, theme: Theme, family: str, ratio: float) -> None:
        self.theme = theme
        self.family = family
        self.ratio = ratio
        self.atlas = Atlas(theme, family, ratio)
        self.ground = BackgroundLayer(theme, ratio)
        self.swarm = MessageLayer(self.atlas)
        self.arcs = Arcs(self.atlas)
        # An atlas is an image that contains many small symbols. Servers are not in the atlas,
        # because they are large and have many appearances.
        self._faces: dict[symbol_data.ServerFace, QPixmap] = {}
        self._servers: dict[int, tuple[tuple[object, ...], QPointF, QPixmap]] = {}
        """For each server in the last frame: its appearance and position, and its image."""
        self._resting: list[float] = []
        self._resting_of: tuple[object, ...] = ()

    def paint(self, p: QPainter, picture: ClusterPicture) -> None:
        """Paint the complete diagram."""
        p.setRenderHint(QPainter.RenderHint.Antialiasing)
        self.ground.paint(p, picture)
        # Highlights must not cover messages, so paint them first.
        for picked in picture.highlighted:
            colored(p, None, self.theme.accent_soft)
            sign = picture.sign(picked)
            if isinstance(sign, message_data.CaptionSign | symbol_data.ClientSign):
                p.drawRoundedRect(QRectF(*sign.box.grown(7, 7)), 10, 10)
            elif sign is not None and not isinstance(sign, symbol_data.Pip):
                p.drawEllipse(QPointF(sign.x, sign.y), sign.reach + 10, sign.reach + 10)
        for jump in picture.jumps:
            p.setOpacity(marker_opacity(jump.left))
            shapes.paint_jump(p, jump, self.theme)
            p.setOpacity(1.0)
        shapes.paint_ties(p, picture.captions, self.theme)
        self.atlas.make_room()
        messages = self.swarm.lay_out(picture.messages)
        for fragments in (messages, array("d", self._others(picture))):
            draw_fragments(p, fragments, self.atlas.pixmap)
        for server in picture.servers:
            self._server(p, server)
        captions = array("d", self._captions(picture))
        draw_fragments(p, captions, self.atlas.pixmap)

    def _captions(self, picture: ClusterPicture) -> list[float]:
        """Return the sprites of the captions, in whole device pixels, so that their texts are sharp."""
        ratio, values = self.ratio, list[float]()
        for sign in picture.captions:
            x, y = round(sign.x * ratio) / ratio, round(sign.y * ratio) / ratio
            values += fragment(x, y, self.atlas.sprite(shapes.caption(sign.face)), ratio)
        return values

    def _others(self, picture: ClusterPicture) -> list[float]:
        """Return the sprites of all symbols except messages in flight and servers."""
        others: list[float] = []
        for lost in picture.lost:
            others += self._lost(lost)
        for server in picture.servers:
            if server.timer is not None:
                others += self.arcs.lay_out(server, server.timer)
        for sign in picture.selected_signs:
            if isinstance(sign, message_data.CaptionSign):
                ring = self.atlas.sprite(shapes.caption_selection(sign.face))
            else:
                ring = self.atlas.sprite(shapes.selection(sign.reach))
            others += fragment(sign.x, sign.y, ring, self.ratio)
        # The other symbols stay the same between two events.
        marks = (picture.rules, picture.voters)
        of = (picture.clients, picture.pips, picture.labels, *marks, self.atlas.generation)
        if of != self._resting_of:
            self._resting, self._resting_of = self._rest(picture), of
        return others + self._resting

    def _rest(self, picture: ClusterPicture) -> list[float]:
        """Return the sprites of clients, votes, labels and badges.

        Their positions are in whole device pixels, so that their texts are sharp.
        """
        ratio, rest = self.ratio, list[float]()
        for shape, x, y in shapes.resting(picture, self.family):
            x_px, y_px = round(x * ratio), round(y * ratio)
            rest += fragment(x_px / ratio, y_px / ratio, self.atlas.sprite(shape), ratio)
        return rest

    def _lost(self, lost: message_data.LostSign) -> tuple[float, ...]:
        """Return the sprites of a lost message and of the cross where it was lost."""
        face, atlas = lost.way.face, self.atlas
        falls = atlas.sprite(shapes.message(face))
        cross = atlas.sprite(shapes.lost_cross(face.size))
        return (
            *fragment(lost.x, lost.y, falls, self.ratio, lost.opacity),
            *fragment(lost.cross_x, lost.cross_y, cross, self.ratio, marker_opacity(lost.left)),
        )

    def _server(self, p: QPainter, server: symbol_data.ServerSign) -> None:
        of = (server.face, server.x, server.y)
        kept = self._servers.get(server.id)
        if kept is None or kept[0] != of:
            pixmap, ratio = self._faces.get(server.face) or self._face(server.face), self.ratio
            left, top = (round(at * ratio) - pixmap.width() // 2 for at in of[1:])
            kept = self._servers[server.id] = of, QPointF(left / ratio, top / ratio), pixmap
        p.drawPixmap(kept[1], kept[2])

    def _face(self, face: symbol_data.ServerFace) -> QPixmap:
        if len(self._faces) >= _MOST_KEPT:
            self._faces.clear()
        # Use an even number of device pixels. The center of the server is then between two pixels.
        shape = shapes.server(face)
        side = 2 * ceil(shape.wide / 2 * self.ratio)
        pixmap = self._faces[face] = QPixmap(side, side)
        pixmap.setDevicePixelRatio(self.ratio)
        pixmap.fill(Qt.GlobalColor.transparent)
        with QPainter(pixmap) as p:
            p.setRenderHint(QPainter.RenderHint.Antialiasing)
            p.translate(side / 2 / self.ratio, side / 2 / self.ratio)
            shape.paint(p, self.theme, self.family)
        return pixmap


_WIDEST = 14.0
"""If a link is cut, a symbol marks the cut. It extends up to this many pixels from the link."""


class BackgroundLayer:
    """Paints the background of the diagram: the links and the partition lines.

    Two pixmaps cache the result. The first pixmap contains everything except the links of clients
    and the arrows of messages, which change often. The second pixmap contains everything.
    """

    def __init__(self, theme: Theme, ratio: float) -> None:
        self.theme = theme
        self.ratio = ratio
        self._surface = QColor(theme.surface)
        self._box = QRect()
        self._margins: list[QRect] = []
        self._below = self._above = QPixmap()
        self._below_of: tuple[object, ...] = ()
        self._above_of: tuple[object, ...] = ()

    def paint(self, p: QPainter, picture: ClusterPicture) -> None:
        """Paint the background. Update the pixmaps first if the diagram has changed."""
        chosen = picture.selected if isinstance(picture.selected, PickedLink) else None
        of = (picture.links, picture.walls, picture.width, picture.height, chosen, picture.routes)
        if of != self._above_of:
            self._renew(picture, chosen)
            self._above_of = of
        for margin in self._margins:
            p.fillRect(margin, self._surface)
        p.drawPixmap(self._box.topLeft(), self._above)

    def _renew(self, picture: ClusterPicture, chosen: PickedLink | None) -> None:
        between = tuple([link for link in picture.links if link.source > 0])
        of = (between, picture.walls, picture.width, picture.height)
        box = _box_of(picture)
        if (*of, box) != self._below_of:
            self._below_of, self._box = (*of, box), box
            self._margins = _margins(ceil(picture.width), ceil(picture.height), box)
            self._below = self._blank()
            self._below.fill(self._surface)
            with self._painter(self._below) as p:
                shapes.paint_links(p, picture, self.theme)
        mine = [link.line for link in picture.links if link.source < 0]
        if not mine and chosen is None and not picture.routes:
            self._above = self._below
            return
        if self._above.size() != self._below.size() or self._above is self._below:
            self._above = self._blank()
        with self._painter(self._above) as p:
            p.drawPixmap(self._box.topLeft(), self._below)
            shapes.paint_client_links(p, mine, self.theme)
            for route in picture.routes:
                shapes.paint_route(p, route, self.theme)
            p.setPen(signs.pen(self.theme.text, 2.5))
            for link in picture.links:
                if chosen == PickedLink(link.source, link.target):
                    p.drawLine(QLineF(*link.line))

    def _blank(self) -> QPixmap:
        pixmap = QPixmap(self._box.size() * self.ratio)
        pixmap.setDevicePixelRatio(self.ratio)
        return pixmap

    def _painter(self, pixmap: QPixmap) -> QPainter:
        p = QPainter(pixmap)
        p.setRenderHint(QPainter.RenderHint.Antialiasing)
        p.translate(-self._box.topLeft())
        return p


def _box_of(picture: ClusterPicture) -> QRect:
    """Return the rectangle around the partition lines and all links."""
    ends = [QPointF(picture.width / 2, picture.height / 2)]
    lines = (*picture.walls, *(link.line for link in picture.links))
    lines += tuple(route.line for route in picture.routes)
    ends += [QPointF(*end) for line in lines for end in (line[:2], line[2:])]
    box = QPolygonF(ends).boundingRect().adjusted(-_WIDEST, -_WIDEST, _WIDEST, _WIDEST)
    return box.toAlignedRect().intersected(QRect(0, 0, round(picture.width), round(picture.height)))


def _margins(width: int, height: int, box: QRect) -> list[QRect]:
    """Return the areas of the diagram outside ``box``. They overlap ``box`` by two pixels.

    Without the overlap, screens with a scale factor such as 1.5 can show gaps.
    """
    left, top = box.left() + 2, box.top() + 2
    right, bottom = box.right() - 2, box.bottom() - 2
    return [
        QRect(0, 0, width + 1, top),
        QRect(0, bottom, width + 1, height - bottom + 1),
        QRect(0, top, left, bottom - top),
        QRect(right, top, width - right + 1, bottom - top),
    ]
