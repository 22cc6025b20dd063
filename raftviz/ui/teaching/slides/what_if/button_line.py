"""One line of large buttons. Its height never changes, so that the picture above it keeps its size."""

from PySide6.QtCore import QRect, Qt
from PySide6.QtGui import QFontMetrics, QPainter, QPaintEvent, QResizeEvent, QShowEvent
from PySide6.QtWidgets import QLabel, QPushButton, QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.restyling import let_style_wait

_PADDING, _GAP, _HEIGHT = 1.0, 0.2, 1.45
"""The room around the text of a button and between buttons, and their height, in lines of text."""

_SCALES = [percent / 100 for percent in range(100, 30, -5)]


class DigitButton(QPushButton):
    """A button whose digit is paler than its label."""

    def __init__(self, digit: int) -> None:
        super().__init__()
        self.digit, self.label = f"{digit} ", ""

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:
        super().paintEvent(event)
        width, colors = self.fontMetrics().horizontalAdvance, self.palette()
        x = (self.width() - width(self.digit + self.label)) // 2
        with QPainter(self) as painter:
            for text, brush in (
                (self.digit, colors.placeholderText()),
                (self.label, colors.text()),
            ):
                painter.setPen(brush.color())
                box = QRect(x, 0, self.width(), self.height())
                painter.drawText(box, Qt.AlignmentFlag.AlignVCenter, text)
                x += width(text)


class ButtonLine(QWidget):
    """Shows some of its ``parts``. If they are too wide, their text becomes smaller, and a long one wraps."""

    def __init__(self, *parts: QLabel | QPushButton) -> None:
        super().__init__()
        self._parts = parts
        self._placed: dict[QLabel | QPushButton, bool] = {}
        self._points = self.font().pointSizeF()
        let_style_wait(*parts)
        for part in parts:
            part.setParent(self)
            part.setFocusPolicy(Qt.FocusPolicy.NoFocus)  # The digits of a poll need the focus.

    def set_points(self, points: float) -> None:
        """Set the usual size of the text."""
        self._points = points
        self.setFixedHeight(round(_HEIGHT * self._metrics(1).height()))
        self._arrange()

    def show_parts(self, placed: dict[QLabel | QPushButton, bool]) -> None:
        """Give each of these parts a place. For False, its place stays empty."""
        self._placed = placed
        for part in self._parts:
            part.setVisible(placed.get(part, False))
        self._arrange()

    @property
    def used_width(self) -> int:
        """Where the last part ends."""
        return max((part.geometry().right() for part in self._placed), default=0)

    def _metrics(self, scale: float, *, bold: bool = False) -> QFontMetrics:
        font = self.font()
        font.setPointSizeF(scale * self._points)
        font.setBold(bold)
        return QFontMetrics(font)

    def _width(self, part: QLabel | QPushButton, scale: float) -> int:
        metrics = self._metrics(scale, bold=isinstance(part, QLabel))
        text = part.digit + part.label if isinstance(part, DigitButton) else part.text()
        width = metrics.horizontalAdvance(text)
        is_long_text = isinstance(part, QLabel) and 2 * width > self.width()
        if is_long_text and 2 * metrics.lineSpacing() <= self.height():
            width = (width + max(map(metrics.horizontalAdvance, text.split()))) // 2
        return width + round(_PADDING * metrics.height())

    def _widths(self, scale: float) -> dict[QPushButton | QLabel, int]:
        return {part: self._width(part, scale) for part in self._placed}

    def _arrange(self) -> None:
        if not self.isVisible():
            return
        fitting = (scale for scale in _SCALES if sum(self._widths(scale).values()) <= self.width())
        scale = next(fitting, _SCALES[-1])
        widths = self._widths(scale)
        sheet = f"QPushButton, QLabel {{ font-size: {scale * self._points}pt; padding: 0; }}"
        x, gap = 0, round(_GAP * self._metrics(scale).height())
        for part, width in widths.items():
            if sheet != part.styleSheet():  # On the line, it would style the unused parts, too.
                part.setStyleSheet(sheet)
            part.setGeometry(x, 0, width - gap, self.height())
            x += width

    @guarded
    def showEvent(self, event: QShowEvent) -> None:  # noqa: ARG002
        self._arrange()

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:  # noqa: ARG002
        self._arrange()
