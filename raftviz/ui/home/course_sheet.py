"""The widgets of the sheet that shows the course: a card for each chapter, and a row for each lesson."""

from cmath import pi, rect
from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent, QPen, QResizeEvent
from PySide6.QtWidgets import QFrame, QLabel, QWidget

from raftviz.teaching.lessons.progress.course import CourseItem
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import changed_font, word_scale
from raftviz.ui.base.theme.sizes import CAPTION_PX
from raftviz.ui.base.widgets.buttons import option_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.home.pictures import Motif, TilePicture
from raftviz.ui.home.sheet import HomeRequests, HomeSheet, shortened
from raftviz.ui.home.tiles import CHECK_MARK, GAP, Tile, heading_label

_ONE_ROW = 960
"""The width of the window that the title and all buttons need, in pixels at the normal text size."""

_HIGHEST = 740
"""In a higher window, the cards grow no further."""

_STAR = [10 + 10j + rect(2.8 if at % 2 else 6.5, (at / 5 - 0.5) * pi) for at in range(10)]
"""The corners of a star in a square of 20 by 20."""


class CourseSheet(HomeSheet):
    """A sheet whose main button opens the next step."""

    def __init__(
        self, id_: str, title: str, wanted: HomeRequests, following: CourseItem | None
    ) -> None:
        super().__init__(id_, title, "", wanted)
        if following is None:
            return
        name, start = following.numbered_title, partial(wanted.lesson.emit, following.name)
        word = "Continue" if following.is_begun else "Next"
        self.main_button = button = option_button(
            f"{word}: {shortened(name)}", start, f"{word}: {name}"
        )
        button.setObjectName("main")
        button.setAccessibleDescription(following.state)
        button.setProperty("primary", "true")
        button.setProperty("compact", "true")
        self.head.setDirection(self.head.Direction.LeftToRight)
        self.head.setSpacing(GAP)
        self.head.setStretch(0, 1)
        self.head.addWidget(button, 0, Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Leave room below the cards in a high window. In a narrow one, move the main button down."""
        super().resizeEvent(event)
        spare = max(0, self.window().height() - round(_HIGHEST * word_scale()))
        self.column.setContentsMargins(0, 0, 0, spare)
        directions, fits = self.head.Direction, self.window().width() >= _ONE_ROW * word_scale()
        self.head.setDirection(directions.LeftToRight if fits else directions.TopToBottom)


def chapter_card(
    title: str, motif: Motif, lessons: Sequence[Tile], challenges: Sequence[Tile]
) -> QFrame:
    """Return a card with two halves, so that the challenges of all chapters begin at one height."""
    card = QFrame()
    card.setProperty("block", "plain")
    card.setAccessibleName(title)
    picture = TilePicture(motif, has_floor=False)
    picture.set_zoom(0.6)
    heading = row_layout(None, picture, (heading_label(title, CAPTION_PX), 1), spacing=8)
    divider = text_label("Challenges", tone="muted", scale=1.08, bold=True)
    divider.setObjectName("divider")
    divider.setIndent(0)
    upper = column_layout(None, *lessons, None, spacing=0)
    lower = column_layout(None, divider, *challenges, None, spacing=0)
    column_layout(card, heading, (upper, 1), (lower, 1), margins=6, spacing=4)
    return card


def course_row(
    item: CourseItem, wanted: HomeRequests, result: QWidget | None, *, is_next: bool, has_star: bool
) -> Tile:
    """Return the row of a lesson or a challenge. ``result`` replaces the text at its end."""
    row = Tile(item.name, item.title, item.result, partial(wanted.lesson.emit, item.name))
    state = f"{item.state}. No shorter solution is known." if has_star else item.state
    row.setAccessibleName(item.numbered_title)
    row.setAccessibleDescription(state)
    row.setToolTip(state)
    row.setProperty("row", "true")
    row.setProperty("next", is_next)
    row.title.setFont(changed_font(row.font(), 1.08, bold=is_next))
    row.about.setFont(row.font())
    row.about.setWordWrap(False)
    parts = ResultMark(item, has_star=has_star), (row.title, 1), row.about
    layout = row_layout(row, *parts, margins=(6, 2, 6, 2), spacing=6)
    layout.addStrut(round(28 * word_scale()))
    if result is not None:
        row.about.hide()
        result.setFont(row.about.font())
        layout.addWidget(result)
    return row


class ResultMark(QLabel):
    """A circle with the number of a lesson, or a square for a challenge. A finished one is filled."""

    def __init__(self, item: CourseItem, *, has_star: bool) -> None:
        super().__init__(str(item.number) if item.number and not item.is_finished else "")
        self._item, self._has_star = item, has_star
        self.setProperty("tone", "good" if item.is_finished else "muted")
        self.setAlignment(Qt.AlignmentFlag.AlignCenter)
        side = round(24 * word_scale())
        self.setFixedSize(side, side)

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:
        super().paintEvent(event)
        color, sign = self.palette().windowText().color(), self.window().palette().base().color()
        radius = 4 if self._item.is_challenge else 9
        with QPainter(self) as p:
            p.setRenderHint(QPainter.RenderHint.Antialiasing)
            p.setWindow(0, 0, 20, 20)
            p.setPen(QPen(color, 0.8))
            if self._item.is_finished:
                p.setBrush(color)
            p.drawRoundedRect(QRectF(1, 1, 18, 18), radius, radius)
            if self._has_star:
                p.setBrush(sign)
                p.drawPolygon([QPointF(corner.real, corner.imag) for corner in _STAR])
            elif self._item.is_finished:
                p.setPen(QPen(sign, 1.6))
                p.drawPolyline(CHECK_MARK)
