"""The timeline of a fixed time range, without a cursor or a session."""

from collections.abc import Iterator

import attrs
from PySide6.QtCore import QRectF
from PySide6.QtGui import QFontMetricsF, QPainter

from raftviz.core.sim.history import Branch, History
from raftviz.core.sim.time_display import SINCE_START
from raftviz.core.sim.units import NEVER
from raftviz.ui.base.theme.chart_style import Style, clipped
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.time_axis import TimeScale, ticks
from raftviz.ui.base.widgets.pixmap_cache import NoCache
from raftviz.ui.stage.timeline import marker_painter
from raftviz.ui.stage.timeline.index import TimelineIndex
from raftviz.ui.stage.timeline.labels import Pill, Word
from raftviz.ui.stage.timeline.lane_painter import paint_chart
from raftviz.ui.stage.timeline.renderer import picture_of, placed_labels
from raftviz.ui.stage.timeline.scene import TimelinePicture


class FixedTimeline:
    """The timeline of a branch from ``start_us`` to ``end_us``. Its axis counts from ``start_us``.

    If ``timers`` is True, it shows election timers. If the simulation stopped before ``end_us``,
    ``head_us`` is the time at which it stopped.
    """

    def __init__(
        self,
        history: History,
        branch: Branch,
        start_us: int,
        end_us: int,
        *,
        timers: bool = False,
        head_us: int = NEVER,
    ) -> None:
        self._index = TimelineIndex(history, branch)
        self._index.extend(branch.count_at(end_us))
        self._start_us, self._end_us, self._head_us = start_us, end_us, min(head_us, end_us)
        self._timers = timers
        # The arrow from a client says enough about its request.
        self._actions = {
            number
            for number in self._index.marks.column("event").tolist()
            if branch[number].time_us >= start_us and branch[number].part >= 0
        }

    def height(self, style: Style) -> int:
        """Return a comfortable height in pixels. The timeline also fits other heights."""
        lanes = (22 + 36 * self._index.servers) * style.unit
        return round(self._label_row(style) + style.margin + lanes + style.axis)

    def time_at(self, x: float, style: Style, width: float) -> int:
        """Return the simulated time at ``x`` pixels from the left edge of a timeline of this width."""
        time_us = round(self._scale(style, width).time_us(x - style.gutter))
        return min(max(time_us, self._start_us), self._head_us)

    def paint(self, painter: QPainter, style: Style, width: float, height: float) -> None:
        """Paint the timeline at the painter's origin, on a background of ``theme.surface``.

        For a page, ``chart_recorder.recorded`` can supply the painter.
        """
        index, scale = self._index, self._scale(style, width)
        row = self._label_row(style)
        lanes = style.lanes(index.servers, height - row)
        lanes = attrs.evolve(lanes, top=lanes.top + row)
        picture = picture_of(index, scale, lanes, self._head_us, style, ())
        axis = attrs.evolve(SINCE_START, start_us=-self._start_us)
        marks = (mark for mark in picture.marks if mark.event in self._actions)
        picture = attrs.evolve(
            picture, marks=tuple(marks), ticks=ticks(scale, 84 * style.unit, axis)
        )
        pills, words = placed_labels(index, picture, style, ())
        pills = tuple(_at_end(pill, picture) for pill in pills)
        if row:
            words = tuple(_above(word, lanes.y(0), style) for word in words)
        words += tuple(
            _load_labels(
                picture, style, [pill.box for pill in pills] + [word.box for word in words]
            )
        )
        with clipped(painter, QRectF(style.gutter, 0, width - style.gutter, height)):
            painter.translate(style.gutter, 0)
            paint_chart(painter, picture, style)
            if self._timers:
                marker_painter.paint_timers(painter, picture, style)
            marker_painter.paint_signs(painter, picture, style, ())
            marker_painter.paint_axis(painter, picture, style, -NEVER)
            marker_painter.paint_terms(painter, pills, style, NoCache())
            marker_painter.paint_words(painter, words, style)
        marker_painter.paint_names(painter, picture, style, index.naming, clients=index.has_clients)

    def _label_row(self, style: Style) -> float:
        """Return the height that the labels of actions need above the clients' line."""
        return 12 * style.unit if self._actions and self._index.has_clients else 0.0

    def _scale(self, style: Style, width: float) -> TimeScale:
        wide = max(width - style.gutter - 8 * style.unit, 1.0)
        return TimeScale(self._start_us, max(self._end_us - self._start_us, 1) / wide, wide)


def _above(word: Word, y: float, style: Style) -> Word:
    """If a label is on the clients' line at ``y``, move it up, so that it covers no result."""
    if word.box.y > y:
        return word
    return attrs.evolve(word, box=word.box.moved(0, y - 4 * style.unit - word.box.h - word.box.y))


def _at_end(pill: Pill, picture: TimelinePicture) -> Pill:
    """Move the label of a leader to the end of its line, because most messages are at the beginning."""
    if not pill.is_leader or pill.plain:
        return pill
    band = next(
        band for band in picture.bands if (band.lane, band.event) == (pill.lane, pill.event)
    )
    return attrs.evolve(pill, box=pill.box.moved(band.x1 - 2 - pill.box.w - pill.box.x, 0))


def _load_labels(picture: TimelinePicture, style: Style, taken: list[Box]) -> Iterator[Word]:
    """Yield labels such as “7 entries” below the lowest arrows of batches, where they have room."""
    arrows, metrics = picture.arrows, QFontMetricsF(style.font)
    is_lowest = arrows.y1 >= arrows.y1[arrows.load > 1].max(initial=0) - 1
    for at in ((arrows.load > 1) & is_lowest).nonzero()[0]:
        text = f"{arrows.load[at]} entries"
        wide = metrics.horizontalAdvance(text)
        box = Box(float(arrows.x1[at]) - wide / 2, float(arrows.y1[at]) + 3, wide, metrics.ascent())
        fits = 0 <= box.x <= picture.scale.width - wide and box.y + box.h <= picture.lanes.bottom
        if fits and not any(map(box.grown(6, 0).touches, taken)):
            taken.append(box)
            yield Word(text, box)
