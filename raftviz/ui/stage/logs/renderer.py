"""Keeps the picture of the logs as one image, so that a frame paints only the pieces that move."""

from collections.abc import Callable

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QColor, QPainter, QPixmap

from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.widgets.pixmap_cache import PixmapCache
from raftviz.ui.stage.logs.painter import paint_pieces
from raftviz.ui.stage.logs.pieces import BandLook, Motion, Piece
from raftviz.ui.stage.model.frame import StageFrame


class LogsRenderer:
    """Paints the pieces of the logs. If the theme or the font changes, create a new renderer."""

    def __init__(self, style: Style, frame: StageFrame | None = None) -> None:
        self._style = style
        self.frame = frame
        self._kept = PixmapCache()
        self._image = QPixmap()
        self._pieces: list[Piece] | None = None
        self._remaining: dict[Motion, float] = {}
        self._below: list[Piece] = []
        self._above: list[Piece] = []
        """The moving pieces below and above the image."""
        self._is_valid = False

    def clear(self) -> None:
        """Forget the picture, because its pieces have changed."""
        self._pieces, self._remaining, self._is_valid = None, {}, False

    def set_frame(self, frame: StageFrame) -> bool:
        """Set the displayed frame, and return whether this moves a piece."""
        self.frame, before = frame, self._remaining
        now = self._remaining = {motion: motion.remaining(frame) for motion in before}
        if any(bool(now[motion]) != bool(before[motion]) for motion in now if motion.kind != "fly"):
            self._is_valid = False
        return not self._is_valid or now != before

    def paint(self, painter: QPainter, area: QRectF, pieces: Callable[[], list[Piece]]) -> None:
        """Paint the logs. ``pieces`` is called only if the picture has changed."""
        ratio, style, frame = painter.device().devicePixelRatio(), self._style, self.frame
        size = (area.size() * ratio).toSize()
        if self._image.size() != size or self._image.devicePixelRatio() != ratio:
            self._image, self._is_valid = QPixmap(size), False
            self._image.setDevicePixelRatio(ratio)
        if self._pieces is None:
            self._pieces = pieces()
            motions = {piece.motion for piece in self._pieces if piece.motion}
            self._remaining = (
                {motion: motion.remaining(frame) for motion in motions} if frame else {}
            )
        if not self._is_valid:
            self._paint_image(self._pieces)
        if self._below:
            painter.fillRect(area, QColor(style.theme.surface))
            paint_pieces(painter, self._below, style, self._kept, frame)
        painter.drawPixmap(0, 0, self._image)
        paint_pieces(painter, self._above, style, self._kept, frame)

    def _paint_image(self, pieces: list[Piece]) -> None:
        still, self._below, self._above, self._is_valid = [], [], [], True
        for piece in pieces:
            motion = piece.motion
            if motion and (motion.kind == "fly" or self._remaining.get(motion)):
                (self._below if type(piece.look) is BandLook else self._above).append(piece)
            else:
                still.append(piece)
        surface = QColor(self._style.theme.surface)
        self._image.fill(Qt.GlobalColor.transparent if self._below else surface)
        with QPainter(self._image) as painter:
            paint_pieces(painter, still, self._style, self._kept)
