"""The widgets of the sheet that shows the course: a card for each chapter, and a row for each lesson or exercise."""

from cmath import pi, rect
from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent, QPen, QResizeEvent
from PySide6.QtWidgets import QFrame, QLabel, QLayout, QWidget

from raftviz.teaching.lessons.progress.course import CourseItem, LastChapter
from raftviz.teaching.write_raft.chapter import SHORT_TITLES
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import changed_font, word_scale
from raftviz.ui.base.theme.sizes import CAPTION_PX
from raftviz.ui.base.widgets.buttons import option_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.home.pictures import MOTIFS, Motif, TilePicture
from raftviz.ui.home.sheet import HomeRequests, HomeSheet, shortened, text_button
from raftviz.ui.home.tiles import CHECK_MARK, GAP, Tile, TileGrid, heading_label

_ONE_ROW = 960
"""The width of the window that the title and all buttons need, in pixels at the normal text size."""

_HIGHEST = 770
"""In a higher window, the cards grow no further."""

_SMALL_MARK_PX = 22
"""The size of an exercise's mark. It's smaller than a lesson's, so that all exercises fit."""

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
    """Return a card with two parts, so that the challenges of all chapters begin at one height."""
    card, heading = _card(title), _heading(motif, heading_label(title, CAPTION_PX))
    divider = text_label("Challenges", tone="muted", scale=1.08, bold=True)
    divider.setObjectName("divider")
    divider.setIndent(0)
    upper = column_layout(None, *lessons, None, spacing=0)
    lower = column_layout(None, divider, *challenges, None, spacing=0)
    column_layout(card, heading, (upper, 5), (lower, 4), margins=6, spacing=4)
    return card


def last_chapter_card(chapter: LastChapter, wanted: HomeRequests, *, is_next: bool) -> QFrame:
    """Return the card of *Write Raft*: its exercises, and then the check of a whole implementation."""
    rules, solved = chapter.ids.steps, chapter.progress.steps
    following = next((rule for rule in rules if is_next and rule not in solved), None)
    rows = []
    for rule in rules:
        row = Tile(rule, SHORT_TITLES[rule], "", partial(wanted.exercise.emit, rule))
        row.setAccessibleDescription("Solved" if rule in solved else "Not solved yet")
        mark = ResultMark(is_finished=rule in solved, side=_SMALL_MARK_PX)
        _arrange_row(row, mark, is_next=rule == following, height=_SMALL_MARK_PX)
        rows.append(row)
    check = text_button(
        "check-implementation",
        "Check my implementation…",
        partial(wanted.command.emit, "check-implementation"),
        "Have you written all of Raft, in any language? Find out which rules it breaks.",
    )
    check.setProperty("accent", "true")
    title = heading_label(chapter.title, CAPTION_PX)
    count = text_label(f"{chapter.done} of {len(rules)} solved", tone="muted")
    card = _card(chapter.title)
    heading = _heading(MOTIFS[chapter.name], None, title, count, None)
    grid = TileGrid(rows, narrowest=160, most=5, gap=0)
    column_layout(card, heading, grid, None, row_layout(None, 4, check, None), margins=6, spacing=4)
    return card


def _card(title: str) -> QFrame:
    card = QFrame()
    card.setProperty("block", "plain")
    card.setAccessibleName(title)
    return card


def _heading(motif: Motif, *texts: QLabel | None) -> QLayout:
    picture = TilePicture(motif, has_floor=False)
    picture.set_zoom(0.6)
    return row_layout(None, picture, (column_layout(None, *texts, spacing=0), 1), spacing=8)


def course_row(
    item: CourseItem, wanted: HomeRequests, result: QWidget | None, *, is_next: bool, has_star: bool
) -> Tile:
    """Return the row of a lesson or a challenge. ``result`` replaces the text at its end."""
    row = Tile(item.name, item.title, item.result, partial(wanted.lesson.emit, item.name))
    state = f"{item.state}. No shorter solution is known." if has_star else item.state
    row.setAccessibleName(item.numbered_title)
    row.setAccessibleDescription(state)
    row.setToolTip(state)
    mark = ResultMark(
        item.number, is_finished=item.is_finished, is_square=item.is_challenge, has_star=has_star
    )
    layout = _arrange_row(row, mark, is_next=is_next)
    if result is not None:
        row.about.hide()
        result.setFont(row.about.font())
        layout.addWidget(result)
    return row


def _arrange_row(row: Tile, mark: QWidget, *, is_next: bool, height: int = 28) -> QLayout:
    row.setProperty("row", "true")
    row.setProperty("next", is_next)
    row.title.setFont(changed_font(row.font(), 1.08, bold=is_next))
    row.about.setFont(row.font())
    row.about.setWordWrap(False)
    layout = row_layout(row, mark, (row.title, 1), row.about, margins=(6, 2, 6, 2), spacing=6)
    layout.addStrut(round(height * word_scale()))
    return layout


class ResultMark(QLabel):
    """A circle with the number of a lesson, or a square for a challenge. A finished one is filled."""

    def __init__(
        self,
        number: int = 0,
        *,
        is_finished: bool,
        is_square: bool = False,
        has_star: bool = False,
        side: int = 24,
    ) -> None:
        super().__init__(str(number) if number and not is_finished else "")
        self._is_finished, self._is_square, self._has_star = is_finished, is_square, has_star
        self.setProperty("tone", "good" if is_finished else "muted")
        self.setAlignment(Qt.AlignmentFlag.AlignCenter)
        side = round(side * word_scale())
        self.setFixedSize(side, side)

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:
        super().paintEvent(event)
        color, sign = self.palette().windowText().color(), self.window().palette().base().color()
        radius = 4 if self._is_square else 9
        with QPainter(self) as p:
            p.setRenderHint(QPainter.RenderHint.Antialiasing)
            p.setWindow(0, 0, 20, 20)
            p.setPen(QPen(color, 0.8))
            if self._is_finished:
                p.setBrush(color)
            p.drawRoundedRect(QRectF(1, 1, 18, 18), radius, radius)
            if self._has_star:
                p.setBrush(sign)
                p.drawPolygon([QPointF(corner.real, corner.imag) for corner in _STAR])
            elif self._is_finished:
                p.setPen(QPen(sign, 1.6))
                p.drawPolyline(CHECK_MARK)
