"""A slider for the displayed time. It has the colors of the leaders' terms, and shows important events and bookmarks."""

from bisect import bisect_right
from functools import partial
from itertools import groupby
from math import inf
from operator import itemgetter

from PySide6.QtCore import QEvent, QPointF, QRectF, Qt, QTimer
from PySide6.QtGui import (
    QColor,
    QFont,
    QFontMetrics,
    QFontMetricsF,
    QKeyEvent,
    QMouseEvent,
    QPainter,
    QPaintEvent,
    QPen,
)
from PySide6.QtWidgets import QSizePolicy, QWidget

from raftviz.core.explain.captions.hidden_ideas import shown_headline
from raftviz.core.explain.events.facts import is_told
from raftviz.core.explain.events.outcomes import moment_headline
from raftviz.core.session.bookmarks import Bookmark, bookmarks_text
from raftviz.core.session.branch_index import Indexes
from raftviz.core.session.milestone_index import READ_AT_ONCE, moment_after
from raftviz.core.session.milestones import Milestone, Priority
from raftviz.core.sim.units import duration_words
from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.qt.hover import show_tooltip
from raftviz.ui.base.qt.menu_keys import keep_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.theme.fonts import changed_font, word_scale
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.stage.playback.slider_model import (
    SliderScale,
    TermIndex,
    TermSpan,
    break_words,
    move_ends,
    moves_after,
    named_places,
)

_MARGIN, _MARK, _TRACK = 6.0, 4.5, 20.0
"""In pixels at the normal text size: the room at both ends, the height of a mark, and the track's height."""

_CORNER = 6.0

_WIDEST_NAME = 160.0
"""The width in pixels at the normal text size above which the name of a bookmark is shortened."""

_NEWEST_PART = 60.0
"""The least width of the newest part, in pixels at the normal text size. It may have only just begun."""

_BREAK, _SHORT_NAME = 10.0, 36.0
"""In pixels at the normal text size: the width of a break, and the room that it leaves for a leader's name."""

_SHORTEST_US = 100_000
"""The least time that the slider spans."""

_HEADROOM = 1.25
"""At first, the slider spans this multiple of the run's distance."""

_GROWTH, _SHORTEST_GROWN_US = 2, 600_000
"""When the run reaches its end, the slider grows by this factor, and at least enough for an election.

Each growth moves the handle and all marks, so it has to be rare.
"""

_KEYS = (Qt.Key.Key_Left, Qt.Key.Key_Right)


def room_beside(handle: QRectF, room: QRectF, widths: list[int]) -> QRectF:
    """Return the side of the handle on which the first possible width fits, or else the whole room."""
    before, after = QRectF(room), QRectF(room)
    before.setRight(min(room.right(), handle.left() - 2))
    after.setLeft(max(room.left(), handle.right() + 2))
    sides = (side for width in widths for side in (before, after) if width <= side.width())
    return next(sides, room)


def handle_pieces(handle: QRectF, words: list[QRectF]) -> list[QRectF]:
    """Return the whole handle, or its ends above and below the words that it would cover."""
    covered = next(filter(handle.intersects, words), None)
    if covered is None:
        return [handle]
    above, below = QRectF(handle), QRectF(handle)
    above.setBottom(covered.top())
    below.setTop(covered.bottom())
    return [above, below]


class TimeSlider(QWidget):
    """Shows and changes the displayed time. Left and Right go from mark to mark.

    A *position* on the slider is a time in µs, or on the whiteboard a number of moves.
    """

    def __init__(self, controller: SessionController) -> None:
        super().__init__()
        self._controller = controller
        self._theme: Theme = LIGHT
        self._moment = controller.session.moment
        self._scale = SliderScale(self._moment.branch.begins_us)
        self._length = 0
        """The distance between the ends of the slider: on its scale, or in moves."""
        self._begin = 0
        self._head = 0
        """The last position that the user may see."""
        self._move_ends: list[int] = []
        self._terms = Indexes(partial(TermIndex, self._moment.history))
        self._spans: list[TermSpan] = []
        self._milestones: list[Milestone] = []
        self._read = 0
        """The number of events from which the spans and the milestones come."""
        self._marks: list[tuple[float, Milestone]] = []
        self._marks_of: tuple[object, ...] = ()
        self._shown: tuple[object, ...] = ()
        self._reader = QTimer(self, singleShot=True, interval=0)
        self._reader.timeout.connect(self._follow_session)
        self._is_dragging = False
        self.shows_bookmarks = True
        self.setAccessibleName("Time")
        self.setAccessibleDescription("Press Left or Right to jump between important events.")
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Preferred)
        self.setMinimumWidth(60)
        for signal in (
            controller.session_changed,
            controller.state_changed,
            controller.time_advanced,
        ):
            signal.connect(self._follow_session)
        controller.playback_changed.connect(self.update)

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme``."""
        self._theme = theme
        self.update()

    def _follow_session(self) -> None:
        if self.isVisible():
            self.refresh()

    def refresh(self) -> None:
        """Show the displayed time and the events that the user may know."""
        before, moment = self._moment, self._controller.session.moment
        branch, count, self._moment = moment.branch, moment.known_count, moment
        if moment.history is not before.history:
            self._terms = Indexes(partial(TermIndex, moment.history))
        has_other_start = branch.begins_us != self._scale.begins_us
        if branch is not before.branch or count < self._read or has_other_start:
            self._head = self._length = self._read = 0
            self._scale = SliderScale(branch.begins_us)
            self._spans, self._milestones, self._marks_of = [], [], ()
        self._read_events(count)
        had_moves, self._move_ends = bool(self._move_ends), move_ends(moment)
        if had_moves != bool(self._move_ends):
            self._head = self._length = 0
        if self._move_ends:
            self._begin, self._head = 0, len(self._move_ends) - 1
            if not self._length or self._head > self._length:
                self._length = max(1, self._head, _GROWTH * self._length)
        else:
            reached = min(max(self._head, branch.time_at(count)), moment.known_us)
            self._begin, self._head = branch.begins_us, max(reached, moment.time_us)
            if (distance := self._distance(self._head)) >= self._length:
                grown = max(_SHORTEST_GROWN_US, _GROWTH * self._length) if self._length else 0
                self._length = max(_SHORTEST_US, grown, round(_HEADROOM * distance))
        self._repaint_if_changed()

    def _repaint_if_changed(self) -> None:
        """Paint the slider again. During playback, most frames would not change a pixel of it."""
        session, moment = self._controller.session, self._moment
        ratio, labels, newest = self.devicePixelRatio(), self.labels(), self._spans[-1:]
        places = [self._handle_x, self.x_of(self._head), *(box.x() for box, _, _ in labels)]
        places += [self._x_after(span.count) for span in newest]
        contents = self._length, newest, len(self._milestones), [name for _, name, _ in labels]
        shown = [round(x * ratio) for x in places], contents, moment.branch, moment.secrecy
        if shown != self._shown or not session.is_time_moving:
            self._shown = shown
            self.update()

    def _read_events(self, count: int) -> None:
        """Read the terms and the marks of the first ``count`` events. Read a long branch in steps."""
        branch, milestones = self._moment.branch, self._controller.session.milestones
        if count == self._read and self._spans:
            return
        terms = self._terms.read_on(branch, READ_AT_ONCE, count)
        if terms is None or not milestones.is_near(branch, count):
            milestones.read_on(branch)
            self._reader.start()
            return
        told = milestones.told_between(branch, self._read, count)
        for milestone in told:
            if milestone.priority > Priority.BACKGROUND:
                self._scale.add_milestone(branch.time_at(milestone.number + 1))
        self._milestones += [
            milestone for milestone in told if milestone.priority >= Priority.NORMAL
        ]
        self._spans, self._read = terms.spans_until(count), count

    # Positions

    @property
    def _spare_width(self) -> float:
        """The room after the last position, into which the newest part can extend."""
        return min(_NEWEST_PART * word_scale(), self.width() / 4)

    @property
    def _scale_width(self) -> float:
        return self.width() - 2 * _MARGIN * word_scale() - self._spare_width

    def _distance(self, position: float) -> float:
        return position if self._move_ends else self._scale.distance(position, self._head)

    def _position_at(self, x: float) -> int:
        """Return the known position that is nearest to a place."""
        margin = _MARGIN * word_scale()
        distance = max(0.0, x - margin) / self._scale_width * self._length
        position = distance if self._move_ends else self._scale.time_us(distance, self._head)
        return min(round(position), self._head)

    def x_of(self, position: float) -> float:
        """Return the place of a position, in pixels."""
        margin = _MARGIN * word_scale()
        share = self._distance(position) / max(1, self._length)
        return margin + share * self._scale_width

    def _x_after(self, count: int) -> float:
        """Return the place of the state after a number of events, in pixels."""
        if self._move_ends:
            return self.x_of(moves_after(self._move_ends, count))
        return self.x_of(self._moment.branch.time_at(count))

    @property
    def _handle_x(self) -> float:
        moment = self._moment
        return self._x_after(moment.count) if self._move_ends else self.x_of(moment.time_us)

    def parts(self) -> list[tuple[float, float, int, tuple[str, ...]]]:
        """Return both ends, the term of the color and the wordings of each part. The term 0 is gray."""
        secrecy, spans, head = self._moment.secrecy, self._spans, self.x_of(self._head)
        if self._move_ends:  # The clock may have run on after the last move.
            spans = spans[: bisect_right(spans, self._move_ends[-1], key=lambda span: span.count)]
        if secrecy.hides_cluster or not (spans and secrecy.shows_terms and secrecy.shows("roles")):
            return [(self.x_of(self._begin), head, 0, ())]
        parts: list[tuple[float, float, int, tuple[str, ...]]] = []
        left, first_term = self.x_of(self._begin), 0
        measure = QFontMetrics(self._font).horizontalAdvance
        end = max(head, self._x_after(spans[-1].count) + self._spare_width)
        while left < end:
            # Skip the spans that are too narrow to see, because a run can have thousands of terms.
            following = bisect_right(spans, left + 1, key=lambda span: self._x_after(span.count))
            span = spans[max(0, following - 1)]
            right = self._x_after(spans[following].count) if following < len(spans) else end
            color, texts = span.colored_term(self._moment), span.wordings(self._moment)
            is_over = following < len(spans) and spans[following].term > span.term
            is_unnamed = texts and not color and is_over and measure(texts[-1]) > right - left - 12
            if is_unnamed and 0 < first_term < span.term:
                # A short term without a leader joins the part before it, so that no term is skipped.
                terms = f"{first_term}–{span.term}"
                parts[-1] = parts[-1][0], right, 0, (f"terms {terms}", terms)
            else:
                parts.append((left, right, color, texts))
                first_term = 0 if color else span.term
            left = right
        return parts

    def marks(self) -> list[tuple[float, Milestone]]:
        """Return the marks with their places, from left to right. Of close marks, the most important stays."""
        moment, gap = self._moment, 4 * _MARK * word_scale()
        sizes = self._length, self.width(), gap
        shown = len(self._milestones), self._move_ends, moment.secrecy, sizes
        if shown == self._marks_of:
            return self._marks
        marks: list[tuple[float, Milestone]] = []
        first = self._move_ends[0] if self._move_ends else 0
        last = self._move_ends[-1] if self._move_ends else self._read
        for milestone in () if moment.secrecy.hides_cluster else self._milestones:
            if not (first <= milestone.number < last and is_told(milestone, moment)):
                continue
            x = self._x_after(milestone.number + 1)
            if not marks or x - marks[-1][0] >= gap:
                marks.append((x, milestone))
            elif milestone.priority > marks[-1][1].priority:
                marks[-1] = x, milestone
        self._marks, self._marks_of = marks, shown
        return marks

    def labels(self) -> list[tuple[QRectF, str, Bookmark]]:
        """Return the names of the bookmarks that have room. A name starts at its bookmark."""
        moment, ends, scale = self._moment, self._move_ends, word_scale()
        bookmarks = self._controller.session.known_bookmarks
        if not (bookmarks and self.shows_bookmarks) or moment.secrecy.hides_marks:
            return []
        metrics, height, padding = QFontMetricsF(self._font), _TRACK * scale, 8 * scale
        labels, free = [], 0.0
        places = named_places(bookmarks, moment.branch)
        xs = [self._x_after(count) if ends else self.x_of(time_us) for count, time_us, *_ in places]
        for x, (count, _, name, bookmark) in zip(xs, places, strict=True):
            is_on_track = ends[0] <= count <= ends[-1] if ends else x <= self.width()
            # A name ends before the next bookmark. The names of close neighbors follow each other.
            next_x = next((later for later in xs if later > x + 4 * padding), inf)
            room = min(_WIDEST_NAME * scale, self.width() - free, next_x - max(free, x) - 6)
            text = metrics.elidedText(name, Qt.TextElideMode.ElideRight, room - padding)
            if is_on_track and text:
                width = metrics.horizontalAdvance(text) + padding
                left = max(free, min(x + 2, self.width() - width))
                box = QRectF(left, (self.height() - height) / 2, width, height)
                labels.append((box, text, bookmark))
                free = box.right() + 4
        return labels

    def breaks(self) -> list[tuple[QRectF, str]]:
        """Return a break near the end of each shortened period, with its duration.

        The rectangle includes the duration if it has room and isn't still growing. The tooltip always tells it.
        """
        moment, scale = self._moment, word_scale()
        if self._move_ends or moment.secrecy.hides_cluster or not moment.history.times.is_known:
            return []
        gap, height, breaks = _BREAK * scale, _TRACK * scale, []
        measure = QFontMetrics(self.font()).horizontalAdvance
        least = 2 * gap * self._length / max(1.0, self._scale_width)
        for begin_us, end_us in self._scale.breaks(self._head, least):
            words, right = break_words(end_us - begin_us), self.x_of(end_us) - 0.6 * gap
            width = gap + measure(f" {words}")
            is_growing = end_us == self._head and self._controller.session.playback.playing
            if is_growing or right - width < self.x_of(begin_us) + _SHORT_NAME * scale:
                width = gap
            breaks.append(
                (QRectF(right - width, (self.height() - height) / 2, width, height), words)
            )
        return breaks

    def stall(self) -> QRectF | None:
        """Return the part of the track in which writes stalled, if this run came from *Outcomes*."""
        stall, height = self._controller.marked_stall, _TRACK * word_scale()
        if stall is None or stall.branch is not self._moment.branch or self._move_ends:
            return None
        left, right = self.x_of(stall.start_us), self.x_of(stall.start_us + stall.length_us.number)
        return QRectF(left, (self.height() - height) / 2, right - left, height)

    @property
    def _font(self) -> QFont:
        return changed_font(self.font(), bold=True)

    def _bookmark_at(self, at: QPointF) -> Bookmark | None:
        return next((bookmark for box, _, bookmark in self.labels() if box.contains(at)), None)

    def _mark_at(self, at: QPointF) -> Milestone | None:
        near = [mark for mark in self.marks() if abs(mark[0] - at.x()) <= _MARGIN * word_scale()]
        return min(near, key=lambda mark: abs(mark[0] - at.x()))[1] if near else None

    def sentence_at(self, at: QPointF) -> str:
        """Return the sentence about the bookmark, the mark or the break at this position, or an empty text."""
        if bookmark := self._bookmark_at(at):
            return bookmarks_text([bookmark], self._moment.history)
        if mark := self._mark_at(at):
            return self._sentence(mark)
        stall, box = self._controller.marked_stall, self.stall()
        if stall is not None and box is not None and box.contains(at):
            return f"This stall lasts {stall.length_us.words(duration_words)}."
        words = next((words for box, words in self.breaks() if box.contains(at)), "")
        return words and f"The slider shortens this quiet period of {words}."

    def _sentence(self, mark: Milestone) -> str:
        session = self._controller.session
        moment = moment_after(session.moment, mark.number + 1)
        return shown_headline(moment_headline(moment, session.known_violations), moment).sentence

    # Paint

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        """Paint the track, the marks and the handle. The track is a thin line where nothing is known yet."""
        theme, scale, y = self._theme, word_scale(), self.height() / 2
        top, radius = y - _TRACK * scale / 2, _MARK * scale
        knob = QPointF(self._handle_x, max(radius + 1, top - radius + 1))
        handle = QRectF(knob.x() - scale, knob.y(), 2 * scale, 2 * y - top + 2 - knob.y())
        with QPainter(self) as p:
            p.setRenderHint(QPainter.RenderHint.Antialiasing)
            p.setPen(QPen(QColor(theme.edge), 2))
            p.drawLine(
                QPointF(self.x_of(self._head), y), QPointF(self.width() - _MARGIN * scale, y)
            )
            labels = self.labels()
            p.setFont(self._font)
            names = [box for box, _, _ in labels]
            breaks = [cut for cut in self.breaks() if not any(map(cut[0].intersects, names))]
            words = self._paint_terms(p, top, names + [box for box, _ in breaks], handle)
            words += self._paint_breaks(p, breaks)
            if (stall := self.stall()) is not None:
                p.setPen(QPen(QColor(theme.text), 2))
                p.setBrush(Qt.BrushStyle.NoBrush)
                p.drawRoundedRect(stall.adjusted(0, -1, 0, 1), 3, 3)
            p.setBrush(QColor(theme.surface))
            for box, name, _ in labels:
                p.setPen(QColor(theme.link))
                p.drawRoundedRect(box, _CORNER, _CORNER)
                p.setPen(QColor(theme.text))
                p.drawText(box, Qt.AlignmentFlag.AlignCenter, name)
            p.setPen(Qt.PenStyle.NoPen)
            self._paint_marks(p, min(2 * y - top + 3, self.height() - radius))
            p.setBrush(QColor(theme.accent))
            p.drawEllipse(knob, radius + 0.5, radius + 0.5)
            for piece in handle_pieces(handle, [*words, *names]):
                p.drawRoundedRect(piece, 1, 1)
            if self.hasFocus():
                p.setPen(QPen(QColor(theme.accent), 2))
                p.setBrush(Qt.BrushStyle.NoBrush)
                p.drawRoundedRect(QRectF(self.rect()).adjusted(1, 1, -1, -1), 8, 8)

    def _paint_marks(self, painter: QPainter, top: float) -> None:
        """Paint the marks like the ticks of a ruler. That of a violation is red and wide."""
        theme, height = self._theme, _MARK * word_scale()
        for x, mark in self.marks():
            is_harm = mark.priority is Priority.VIOLATION
            width = 1.5 * height if is_harm else 1.5 * theme.stroke
            painter.setBrush(QColor(theme.broken if is_harm else theme.timer))
            painter.drawRoundedRect(QRectF(x - width / 2, top, width, height), 1, 1)

    def _paint_breaks(self, painter: QPainter, breaks: list[tuple[QRectF, str]]) -> list[QRectF]:
        """Cut a slanted gap into the track at each break, and return the rectangles of the durations in them."""
        gap, texts = _BREAK * word_scale(), []
        painter.save()
        painter.setFont(self.font())
        for box, words in breaks:
            outer, slant = box.adjusted(0, -1, 0, 1), QPointF(gap / 2, 0)
            corners = outer.topLeft() + slant, outer.topRight(), outer.bottomRight() - slant
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(QColor(self._theme.window))
            painter.drawPolygon([*corners, outer.bottomLeft()])
            if box.width() > gap:
                painter.setPen(QColor(self._theme.muted))
                painter.drawText(box, Qt.AlignmentFlag.AlignCenter, words)
                texts.append(box.adjusted(gap / 2, 2, -gap / 2, -2))
        painter.restore()
        return texts

    def _paint_terms(
        self, painter: QPainter, top: float, taken: list[QRectF], handle: QRectF
    ) -> list[QRectF]:
        """Paint the parts of the track, and return the rectangles of their words."""
        words = []
        height, all_parts = _TRACK * word_scale(), self.parts()
        measure = painter.fontMetrics().horizontalAdvance
        for term, group in groupby(all_parts, key=itemgetter(2)):
            parts, color = [*group], self._theme.term(term)
            left, width = parts[0][0], parts[-1][1] - parts[0][0]
            has_rim = self._theme.stroke > 1
            painter.setPen(QPen(QColor(color.line)) if has_rim else QPen(Qt.PenStyle.NoPen))
            painter.setBrush(QColor(color.fill if term else self._theme.grid))
            part = QRectF(left, top, max(width - 2, width / 2), height)
            painter.drawRoundedRect(part, _CORNER, _CORNER)
            painter.setPen(QColor(color.on_fill))
            for start, end, _, texts in parts:
                room = QRectF(start + 7, top, end - start - 12, height)
                if room.isEmpty():
                    continue
                for box in taken:
                    fits_before = texts and measure(texts[0]) <= box.left() - 4 - room.left()
                    is_early = box.center().x() < room.center().x() and not fits_before
                    if box.intersects(room) and is_early:
                        room.setLeft(box.right() + 4)
                    elif box.intersects(room):
                        room.setRight(box.left() - 4)
                if start == all_parts[-1][0]:
                    room = room_beside(handle, room, [measure(text) for text in texts])
                fitting = next((text for text in texts if measure(text) <= room.width()), "")
                painter.drawText(room, Qt.AlignmentFlag.AlignVCenter, fitting)
                words.append(QRectF(room.left(), top + 2, measure(fitting), height - 4))
        return words

    # Mouse and keys

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Go to the clicked bookmark or mark, or else to the clicked time."""
        self._is_dragging = event.button() is Qt.MouseButton.LeftButton
        if self._is_dragging and (bookmark := self._bookmark_at(event.position())):
            shown = self._moment.branch
            branch = shown if bookmark.is_on(shown) else bookmark.branch
            self._is_dragging = branch is shown  # Another branch has another scale.
            self._controller.go(branch, bookmark.count, bookmark.time_us)
        elif self._is_dragging and (mark := self._mark_at(event.position())):
            if not self._snap_to_passage(event.position().x()):
                self._controller.show_event(mark.number)
        else:
            self.mouseMoveEvent(event)

    @guarded
    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Follow the pointer, but not into the time that is unknown."""
        if self._is_dragging and not self._snap_to_passage(event.position().x()):
            self._seek(self._position_at(event.position().x()))

    def _snap_to_passage(self, x: float) -> bool:
        """If a text of the lesson describes a moment near this place, go there, and return True."""
        branch, ends = self._moment.branch, self._move_ends
        distances = {
            at: abs(x - (self._x_after(at.count) if ends else self.x_of(int(at.time_us))))
            for at in reversed(self._controller.session.lesson.passage_moments())
            if (ends[0] if ends else 0) <= at.count <= branch.shared_with(at.branch)
        }
        near = min(distances, key=distances.__getitem__, default=None)
        if near is None or distances[near] > 2 * _MARGIN * word_scale():
            return False
        self._controller.go(branch, near.count, near.time_us)
        return True

    def _seek(self, position: int) -> None:
        if self._move_ends:
            branch, count = self._moment.branch, self._move_ends[position]
            self._controller.go(branch, count, branch.time_at(count))
        else:
            self._controller.seek(position)

    @guarded
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:  # noqa: ARG002
        """Stop following the pointer."""
        self._is_dragging = False

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Go to the previous or the next mark. If there is none, go to the end of the known time."""
        if event.key() not in _KEYS:
            super().keyPressEvent(event)
            return
        session, is_back = self._controller.session, event.key() == Qt.Key.Key_Left
        last = session.shown_event if is_back else session.count - 1
        marks = [mark for _, mark in self.marks()]
        if is_back:
            mark = next(
                (milestone for milestone in reversed(marks) if milestone.number < last), None
            )
        else:
            mark = next((milestone for milestone in marks if milestone.number > last), None)
        if mark is None:
            self._seek(self._begin if is_back else self._head)
        else:
            self._controller.show_event(mark.number)
            announce(self, self._sentence(mark))

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Show the sentence of a mark as a tooltip, and keep the arrow keys from the window's shortcuts."""
        if event.type() == QEvent.Type.Show:
            self.refresh()
        is_handled = keep_keys(event, _KEYS) or show_tooltip(self, event, self.sentence_at)
        return is_handled or super().event(event)
