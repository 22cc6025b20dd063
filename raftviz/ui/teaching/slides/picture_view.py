"""Shows a page of a PDF file, or a picture, with one pixel for each pixel of the screen."""

from contextlib import suppress
from itertools import product

from PySide6.QtCore import QRect, QSize, Qt
from PySide6.QtGui import QColor, QImage, QPainter, QPaintEvent, QPixmap
from PySide6.QtWidgets import QWidget

from raftviz.teaching.slides.prepared_slide import SlideError
from raftviz.teaching.slides.slide_pictures import SlidePicture
from raftviz.ui.base.qt.qt_guard import guarded

_MARK_LINES = 34
"""The height of the view, as a multiple of the size of the slide number's font."""


def picture_pixmap(picture: SlidePicture, size: QSize) -> QPixmap:
    """Return a picture in the middle of a transparent pixmap with this size. Raises SlideError."""
    rendered = picture.rendered((size.width(), size.height()))
    (width, height), pixels = rendered.size, rendered.tobytes()
    image = QImage(pixels, width, height, 3 * width, QImage.Format.Format_RGB888)
    pixmap = QPixmap(size)
    pixmap.fill(Qt.GlobalColor.transparent)
    with QPainter(pixmap) as painter:
        painter.drawImage((size.width() - width) // 2, (size.height() - height) // 2, image)
    return pixmap


class PictureView(QWidget):
    """Shows a picture as large as it fits. Without a picture, the widget is hidden."""

    def __init__(self) -> None:
        super().__init__()
        self._picture: SlidePicture | None = None
        self.pixmap = QPixmap()
        self._mark = ""
        self.hide()

    def show_picture(self, picture: SlidePicture | None, title: str, mark: str = "") -> None:
        """Show another picture. Screen readers read ``title``. ``mark`` is the slide's number."""
        if picture != self._picture:
            self._picture, self.pixmap = picture, QPixmap()
        self._mark = mark
        self.update()
        self.setAccessibleName(title)
        self.setVisible(picture is not None)

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        size = self.size() * self.devicePixelRatioF()
        if self._picture is not None and self.pixmap.size() != size:
            with suppress(SlideError):  # If the file has just vanished, keep its last picture.
                self.pixmap = picture_pixmap(self._picture, size)
        with QPainter(self) as painter:
            painter.drawPixmap(self.rect(), self.pixmap)
            if self._mark and not self.pixmap.isNull():
                self._paint_mark(painter)

    def _paint_mark(self, painter: QPainter) -> None:
        """Write the slide's number in the top right corner, unless the picture has something there."""
        font, size = self.font(), max(1, self.height() // _MARK_LINES)
        font.setPixelSize(size)
        painter.setFont(font)
        width = painter.fontMetrics().horizontalAdvance(self._mark) + size
        corner = QRect(self.width() - width - size // 3, 2 * size // 3, width, 4 * size // 3)
        # The corner can lie across an edge of the picture, so also try the places beside it.
        for left, down in product((0, width + size // 3), (0, -corner.top(), corner.top())):
            box = corner.translated(-left, down)
            if (color := self._only_color_in(box)) is not None:
                painter.setPen(QColor("#333333" if color.lightnessF() > 0.5 else "#dddddd"))
                painter.drawText(box, Qt.AlignmentFlag.AlignCenter, self._mark)
                return

    def _only_color_in(self, box: QRect) -> QColor | None:
        """Return the color of an area, or None if it has several. Beside the picture, it's transparent black."""
        ratio = self.devicePixelRatioF()
        area = self.pixmap.copy(QRect(box.topLeft() * ratio, box.size() * ratio)).toImage()
        blank = area.copy()
        blank.fill(color := area.pixelColor(0, 0))
        return color if area == blank else None
