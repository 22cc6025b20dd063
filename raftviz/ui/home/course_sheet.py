"""The widgets of the sheet that shows the course: a card for each chapter, and a row for each lesson or exercise."""

from cmath import pi, rect
from collections.abc import Callable, Sequence
from functools import partial

import attrs
from PySide6.QtCore import QPoint, QPointF, QRect, QRectF, QSize, Qt
from PySide6.QtGui import QColor, QFont, QFontMetrics, QPainter, QPaintEvent, QPen, QResizeEvent
from PySide6.QtWidgets import QFrame, QLabel, QLayout, QWidget

from raftviz.teaching.lessons.progress.course import CourseItem, LastChapter
from raftviz.teaching.write_raft.chapter import SHORT_TITLES
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import changed_font, word_scale
from raftviz.ui.base.theme.sizes import CAPTION_PX
from raftviz.ui.base.widgets.buttons import option_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.home.pictures import MOTIFS, Motif, TilePicture, theme_around
from raftviz.ui.home.sheet import HomeRequests, HomeSheet, shortened, text_button
from raftviz.ui.home.tiles import CHECK_MARK, GAP, TileButton, TileGrid, heading_label

_ONE_ROW = 960
"""The width of the window that the title and all buttons need, in pixels at the normal text size."""

_HIGHEST = 770
"""In a higher window, the cards grow no further."""

_SMALL_MARK_PX = 22
"""The size of an exercise's mark. It's smaller than a lesson's, so that all exercises fit."""

_WRAPPED = Qt.AlignmentFlag.AlignVCenter | Qt.TextFlag.TextWordWrap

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
    title: str, motif: Motif, lessons: Sequence[QWidget], challenges: Sequence[QWidget]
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
        mark = ResultMark(is_finished=rule in solved, side=_SMALL_MARK_PX, room=_SMALL_MARK_PX)
        start = partial(wanted.exercise.emit, rule)
        row = CourseRow(rule, SHORT_TITLES[rule], mark, start, is_next=rule == following)
        row.setAccessibleDescription("Solved" if rule in solved else "Not solved yet")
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
    item: CourseItem, wanted: HomeRequests, replay: QWidget | None, *, is_next: bool, has_star: bool
) -> QWidget:
    """Return the row of a lesson or a challenge. ``replay`` replaces the text at its end."""
    mark = ResultMark(
        item.number, is_finished=item.is_finished, is_square=item.is_challenge, has_star=has_star
    )
    start = partial(wanted.lesson.emit, item.name)
    row = CourseRow(item.name, item.title, mark, start, is_next=is_next)
    row.end_with(replay or item.result)
    state = f"{item.state}. No shorter solution is known." if has_star else item.state
    row.setAccessibleName(item.numbered_title)
    row.setAccessibleDescription(state)
    row.setToolTip(state)
    return row


@attrs.frozen
class ResultMark:
    """A circle with the number of a lesson, or a square for a challenge. A finished one is filled."""

    number: int = 0
    is_finished: bool = False
    is_square: bool = False
    has_star: bool = False
    side: int = 24
    room: int = 28
    """The height that the row keeps free for it."""


class CourseRow(TileButton):
    """A mark, a title and a result. It paints them itself, because each widget makes the sheet open more slowly."""

    def __init__(
        self, id_: str, title: str, mark: ResultMark, run: Callable[[], object], *, is_next: bool
    ) -> None:
        super().__init__(id_, title, run)
        self.title, self.mark, self.result = title, mark, ""
        self._replay: QWidget | None = None
        self._is_next = is_next
        self._heights: dict[tuple[int, float], int] = {}
        """The height for each width and text size, because Qt asks for it many times."""
        self.setProperty("row", "true")
        self.setProperty("next", is_next)
        policy = self.sizePolicy()
        policy.setHeightForWidth(True)
        self.setSizePolicy(policy)

    def end_with(self, result: str | QWidget) -> None:
        """Show a text or a button after the title."""
        if isinstance(result, str):
            self.result = result
        else:
            self._replay = result
            result.setParent(self)

    @property
    def _title_font(self) -> QFont:
        return changed_font(self.font(), 1.08, bold=self._is_next)

    def _areas(self, width: int, height: int) -> tuple[QRect, QRect]:
        """Return the places of the title and the result in a row of this size."""
        size = QSize(0, 0)
        if self._replay is not None:
            size = self._replay.sizeHint()
        elif self.result:
            size = self.fontMetrics().boundingRect(QRect(), 0, self.result).size()
        result = QRect(QPoint(width - 6 - size.width(), (height - size.height()) // 2), size)
        left = round(self.mark.side * word_scale()) + 12
        return QRect(left, 0, max(1, result.left() - 6 - left), height), result

    @guarded(default=0)
    def heightForWidth(self, width: int) -> int:
        if (key := (width, word_scale())) not in self._heights:
            title, result = self._areas(width, 0)
            text = QFontMetrics(self._title_font).boundingRect(title, _WRAPPED, self.title)
            least = round(self.mark.room * word_scale())
            self._heights[key] = max(text.height(), result.height(), least) + 4
        return self._heights[key]

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        return QSize(1, round(self.mark.room * word_scale()) + 4)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        if self._replay is not None:
            self._replay.setGeometry(self._areas(self.width(), self.height())[1])

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:
        super().paintEvent(event)
        mark, theme = self.mark, theme_around(self)
        title, result = self._areas(self.width(), self.height())
        color, sign = theme.good if mark.is_finished else theme.muted, QColor(theme.surface)
        side, radius = round(mark.side * word_scale()), 4 if mark.is_square else 9
        area = QRect(6, (self.height() - side) // 2, side, side)
        with QPainter(self) as p:
            p.setPen(QColor(theme.text))
            p.setFont(self._title_font)
            p.drawText(title, _WRAPPED, self.title)
            p.setPen(QColor(theme.muted))
            p.setFont(self.font())
            result.setTop(0)
            result.setHeight(self.height())
            p.drawText(result, Qt.AlignmentFlag.AlignVCenter, self.result)
            p.setRenderHint(QPainter.RenderHint.Antialiasing)
            p.setPen(QPen(QColor(color), 0.8))
            if mark.is_finished:
                p.setBrush(QColor(color))
            elif mark.number:
                p.drawText(area, Qt.AlignmentFlag.AlignCenter, str(mark.number))
            p.setViewport(area)
            p.setWindow(0, 0, 20, 20)
            p.drawRoundedRect(QRectF(1, 1, 18, 18), radius, radius)
            if mark.has_star:
                p.setBrush(sign)
                p.drawPolygon([QPointF(corner.real, corner.imag) for corner in _STAR])
            elif mark.is_finished:
                p.setPen(QPen(sign, 1.6))
                p.drawPolyline(CHECK_MARK)
