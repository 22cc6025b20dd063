"""The parts of the home page: tiles, their grid, and a bar for progress."""

from collections.abc import Callable, Sequence

from PySide6.QtCore import QPointF, QRectF, QSize, Qt
from PySide6.QtGui import QPainter, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QGridLayout, QLabel, QLayout, QSizePolicy, QWidget

from raftviz.teaching.lessons.progress.course import CourseItem
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import word_scale
from raftviz.ui.base.theme.sizes import DETAIL_PX, ROLE_PX
from raftviz.ui.base.widgets.buttons import EnterButton
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.home.pictures import HEIGHT, MOTIFS, Motif, TilePicture

GAP = 14
"""The distance between two tiles in pixels."""

CHECK_MARK = [QPointF(6.2, 10.2), QPointF(9, 13), QPointF(13.8, 7.4)]
"""The points of a check mark in a square of 20 by 20."""

NOTE_PX = DETAIL_PX + 1
"""The size of the sentence below a title."""

_BAR_PX = 8


def heading_label(text: str, pixels: int = ROLE_PX) -> QLabel:
    """Return a bold label in one of the sizes in ``sizes.py``."""
    return text_label(text, scale=pixels / DETAIL_PX, bold=True)


def note_label(text: str) -> QLabel:
    """Return a label for the sentence below a title."""
    return text_label(text, tone="muted", scale=NOTE_PX / DETAIL_PX)


class TileButton(EnterButton):
    """A button that looks like a tile. ``id_`` names what it opens."""

    def __init__(self, id_: str, title: str, run: Callable[[], object]) -> None:
        super().__init__()
        self.setObjectName(id_)
        self.setProperty("tile", "true")
        self.setAccessibleName(title)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        self.clicked.connect(lambda _=False: run())


class Tile(TileButton):
    """A large button with a title and a sentence."""

    def __init__(self, id_: str, title: str, about: str, run: Callable[[], object]) -> None:
        super().__init__(id_, title, run)
        self.setAccessibleDescription(about)
        self.title, self.about = heading_label(title), note_label(about)
        self.motif: Motif | None = MOTIFS.get(id_)
        """What the picture shows. Set it before the tile is arranged."""

    def arrange(self, *below: QWidget | QLayout) -> "Tile":
        """Place the texts and other parts beside the picture, or on a tint if there is none. Return the tile."""
        if self.motif is None:
            parts = self.title, self.about, None, *below
            column_layout(self, *parts, margins=(18, 14, 16, 12), spacing=3)
            return self
        picture = TilePicture(self.motif)
        picture.set_zoom(0.8)
        texts = column_layout(None, None, self.title, self.about, *below, None, spacing=2)
        row_layout(self, picture, (texts, 1), margins=4, spacing=GAP - 2)
        self.setProperty("pictured", "true")
        return self

    def arrange_below(self, picture: QWidget | None = None, zoom: float = 1.3) -> "Tile":
        """Place the texts below a picture that is as wide as the tile. Return the tile."""
        if picture is None:
            assert self.motif is not None
            picture = TilePicture(self.motif)
        picture.setFixedHeight(round(HEIGHT * zoom * word_scale()))
        texts = column_layout(None, self.title, self.about, margins=(4, 0, 4, 4), spacing=2)
        column_layout(self, picture, texts, None, margins=4, spacing=8)
        self.setProperty("pictured", "true")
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
    """Places tiles in at most ``most`` columns, which are at least ``narrowest`` pixels wide at normal text size.

    With ``fills_row``, the last tile takes the rest of its row.
    """

    def __init__(
        self,
        tiles: Sequence[QWidget],
        narrowest: int = 280,
        most: int = 3,
        *,
        fills_row: bool = False,
        gap: int = GAP,
    ) -> None:
        super().__init__()
        self._fills_row = fills_row
        self._tiles, self._narrowest, self._most, self._columns = tiles, narrowest, most, 0
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setSpacing(gap)
        self._arrange(most)

    def _arrange(self, columns: int) -> None:
        if columns == self._columns:
            return
        self._columns = columns
        for at, tile in enumerate(self._tiles):
            self._grid.removeWidget(tile)
            row, column = divmod(at, columns)
            span = columns - column if self._fills_row and tile is self._tiles[-1] else 1
            self._grid.addWidget(tile, row, column, 1, span)
        for column in range(self._most):
            self._grid.setColumnStretch(column, int(column < columns))

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        fitting = int((self.width() + GAP) / (self._narrowest * word_scale() + GAP))
        self._arrange(max(1, min(fitting, self._most)))


class CourseProgress(QWidget):
    """One bar for some lessons, or a challenge. It is filled as far as the student has come, step by step."""

    def __init__(self, items: Sequence[CourseItem], name: str = "") -> None:
        super().__init__()
        parts = [1 if item.is_finished else item.done / len(item.ids.steps) for item in items]
        self.part = sum(parts) / len(parts)
        self.setAccessibleName(name)
        self.setToolTip(name)
        self.setFixedHeight(_BAR_PX)

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        track, accent = self.palette().placeholderText().color(), self.palette().link().color()
        track.setAlphaF(0.18)
        filled = max(_BAR_PX, self.part * self.width()) if self.part else 0
        with QPainter(self) as p:
            p.setRenderHint(QPainter.RenderHint.Antialiasing)
            p.setPen(Qt.PenStyle.NoPen)
            for color, width in ((track, self.width()), (accent, filled)):
                p.setBrush(color)
                p.drawRoundedRect(QRectF(0, 0, width, _BAR_PX), _BAR_PX / 2, _BAR_PX / 2)
