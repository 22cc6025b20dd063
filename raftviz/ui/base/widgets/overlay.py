"""A widget that covers another widget."""

from PySide6.QtCore import QEvent, QObject, QRect, QRectF
from PySide6.QtGui import QColor, QPainter, QPainterPath, QPaintEvent
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.qt.qt_guard import guarded


class Overlay(QWidget):
    """Covers the widget ``over``, such as the main window, and darkens it.

    ``darkness`` is a number from 0 (transparent) to 255 (black). The overlay is hidden at first.
    """

    def __init__(self, over: QWidget, darkness: int = 0) -> None:
        super().__init__(over)
        self._over, self._darkness = over, darkness
        over.installEventFilter(self)
        self.hide()

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        if event.type() == QEvent.Type.Resize:
            self.setGeometry(self.area())
        return False

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        sheet = self.bright_area()
        sheet.addRect(QRectF(self.rect()))
        with QPainter(self) as p:
            p.setRenderHint(QPainter.RenderHint.Antialiasing)
            p.fillPath(sheet, QColor(0, 0, 0, self._darkness))

    def spoken_texts(self) -> list[str] | None:
        """Return the texts to announce instead of those of the covered widget, or None."""
        return None

    def bright_area(self) -> QPainterPath:
        """Return the part of the overlay that is not darkened."""
        return QPainterPath()

    def area(self) -> QRect:
        """Return the area to cover, in the coordinates of the covered widget."""
        return self._over.rect()

    def cover(self) -> None:
        """Show the overlay in front of all other widgets."""
        self.setGeometry(self.area())
        self.show()
        self.raise_()

    def toggle(self) -> None:
        """Show or hide the overlay."""
        (self.hide if self.isVisible() else self.cover)()
