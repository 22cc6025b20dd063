"""The parts of the home page: tiles, their grid, and dots for progress."""

from collections.abc import Callable, Sequence

from PySide6.QtCore import QPointF, QRectF, QSize, Qt
from PySide6.QtGui import QPainter, QPaintEvent, QPen, QResizeEvent
from PySide6.QtWidgets import QGridLayout, QLabel, QLayout, QSizePolicy, QWidget

from raftviz.teaching.lessons.progress.course import CourseItem
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import word_scale
from raftviz.ui.base.widgets.buttons import OptionButton
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout

GAP = 14
"""The distance between two tiles in pixels."""

CHECK_MARK = [QPointF(6.2, 10.2), QPointF(9, 13), QPointF(13.8, 7.4)]
"""The points of a check mark in a square of 20 by 20."""

_DOT_PITCH = 18


def note_label(text: str) -> QLabel:
    """Return a label for the sentence below a title."""
    return text_label(text, tone="muted", scale=1.08)


class Tile(OptionButton):
    """A large button with a title and a sentence. ``id_`` names what it opens."""

    def __init__(self, id_: str, title: str, about: str, run: Callable[[], object]) -> None:
        super().__init__()
        self.setObjectName(id_)
        self.setProperty("tile", "true")
        self.setAccessibleName(title)
        self.setAccessibleDescription(about)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        self.title, self.about = text_label(title, scale=1.3, bold=True), note_label(about)
        self.clicked.connect(lambda _=False: run())

    def arrange(self, *below: QWidget) -> "Tile":
        """Place the texts at the top, and other widgets at the bottom. Return the tile."""
        parts = self.title, self.about, None, *below
        column_layout(self, *parts, margins=(18, 14, 16, 12), spacing=3)
        return self

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        return self._layout.totalSizeHint()

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        return self._layout.totalMinimumSize()

    @property
    def _layout(self) -> QLayout:
        layout = self.layout()
        assert layout is not None
        return layout


class TileGrid(QWidget):
    """Places tiles in at most ``most`` columns, which are at least ``narrowest`` pixels wide at normal text size."""

    def __init__(self, tiles: Sequence[QWidget], narrowest: int = 280, most: int = 3) -> None:
        super().__init__()
        self._tiles, self._narrowest, self._most, self._columns = tiles, narrowest, most, 0
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setSpacing(GAP)
        self._arrange(most)

    def _arrange(self, columns: int) -> None:
        if columns == self._columns:
            return
        self._columns = columns
        for at, tile in enumerate(self._tiles):
            self._grid.removeWidget(tile)
            self._grid.addWidget(tile, *divmod(at, columns))
        for column in range(self._most):
            self._grid.setColumnStretch(column, int(column < columns))

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        fitting = int((self.width() + GAP) / (self._narrowest * word_scale() + GAP))
        self._arrange(max(1, min(fitting, self._most)))


class ProgressDots(QWidget):
    """A dot for each lesson and a square for each challenge, filled as far as the student has come.

    Rows with the same number of ``columns`` line up.
    """

    def __init__(self, items: Sequence[CourseItem], name: str = "", columns: int = 1) -> None:
        super().__init__()
        self._items, self._columns = items, max(columns, len(items))
        self.setAccessibleName(name)
        self.setToolTip(name)
        self.setFixedHeight(_DOT_PITCH)
        self.setMinimumWidth(_DOT_PITCH)

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        pitch, palette = min(_DOT_PITCH, self.width() / self._columns), self.palette()
        accent, empty = palette.link().color(), palette.placeholderText().color()
        empty.setAlphaF(0.75)
        size = 0.72 * pitch
        with QPainter(self) as p:
            p.setRenderHint(QPainter.RenderHint.Antialiasing)
            for at, item in enumerate(self._items):
                part = 1 if item.is_finished else item.done / len(item.ids.steps)
                dot = QRectF(at * pitch + 1, (self.height() - size) / 2, size, size)
                p.setPen(Qt.PenStyle.NoPen)
                p.setBrush(accent)
                p.drawPie(dot, 90 * 16, -round(360 * 16 * part))
                p.setPen(QPen(accent if part else empty, 1.3))
                if not item.is_finished:
                    p.setBrush(Qt.BrushStyle.NoBrush)
                radius = size / 5 if item.is_challenge else size / 2
                p.drawRoundedRect(dot, radius, radius)
