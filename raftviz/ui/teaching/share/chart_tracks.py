"""Paints the timeline of a shared page, and the charts in its legend, with the window's code."""

from collections.abc import Callable, Generator, Sequence

import attrs
from PySide6.QtGui import QFont, QPainter

from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.branch_index import SLICE
from raftviz.core.session.stretch import Stretch
from raftviz.core.sim.secrecy import Secrecy
from raftviz.core.sim.units import NEVER
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.theme.time_axis import TimeScale
from raftviz.ui.base.widgets.pixmap_cache import NoCache
from raftviz.ui.stage.timeline import marker_painter
from raftviz.ui.stage.timeline.branches_and_bookmarks import TimelineContext
from raftviz.ui.stage.timeline.index import TimelineIndex
from raftviz.ui.stage.timeline.lane_painter import paint_chart
from raftviz.ui.stage.timeline.renderer import crashes_in, picture_of, placed_labels
from raftviz.ui.teaching.share.drawings import THEMES, Drawings

_WIDTHS = (350, 620, 1200)
"""The widths of the timeline for a phone, a side of a comparison and a laptop. A page scales the nearest."""

_PX_PER_ARROW = 4
"""The timeline shows the messages only if it has this many pixels for each of them."""


class ChartSymbols:
    """Paints the symbols of charts, which need a ``Style`` instead of a theme."""

    def __init__(self, drawings: Drawings, font: QFont) -> None:
        self.drawings = drawings
        self._styles = {theme.name: Style.of(theme, font) for theme in THEMES}
        self.style = self._styles[THEMES[0].name]
        """A style for measurements, which are the same in all themes."""

    def number(
        self, key: object, box: Box, paint: Callable[[QPainter, Style], object], about: str = ""
    ) -> int:
        """Return the number of a symbol, as ``Drawings.symbol`` does."""

        def themed(painter: QPainter, theme: Theme) -> None:
            paint(painter, self._styles[theme.name])

        return self.drawings.symbol(key, box, themed, about)


def timelines(
    symbols: ChartSymbols, stretch: Stretch, bookmarks: Sequence[Bookmark], secrecy: Secrecy
) -> Generator[None, None, list[dict[str, object]]]:
    """Return the timeline of a stretch in several widths."""
    index = TimelineIndex(stretch.history, stretch.branch)
    # Read no later events, because the timeline would show the messages that they lose.
    while not index.knows(stretch.end.count):
        index.extend(min(SLICE, stretch.end.count - index.read))
        yield
    return [_timeline(symbols, stretch, index, bookmarks, width, secrecy) for width in _WIDTHS]


def _timeline(
    symbols: ChartSymbols,
    stretch: Stretch,
    index: TimelineIndex,
    bookmarks: Sequence[Bookmark],
    width: int,
    secrecy: Secrecy,
) -> dict[str, object]:
    style, start_us, end_us = symbols.style, stretch.start.time_us, int(stretch.end.time_us)
    left, wide = style.gutter, width - style.gutter - 10
    height = min(62 + max(84, 17 * index.servers), 260) + 15 * bool(bookmarks)
    scale = TimeScale(start_us, max(1.0, end_us - start_us) / wide, wide)
    lanes = style.lanes(index.servers, height, flags=bool(bookmarks))
    picture = picture_of(
        index, scale, lanes, end_us, style, TimelineContext(marked=tuple(bookmarks))
    )
    picture = attrs.evolve(
        picture,
        arrows=picture.arrows if picture.legs * _PX_PER_ARROW <= wide else None,
        density=None,
        marks=tuple(mark for mark in picture.marks if mark.event >= stretch.start.count),
    )
    violations = [
        (one.time_us, sorted(one.servers), secrecy.property_name(one.property.title))
        for one in stretch.violations
        if one.event >= stretch.start.count
    ]
    pills, words = placed_labels(index, picture, style, violations)
    pills = tuple(pill for pill in pills if pill.plain or secrecy.shows_terms)

    def paint(painter: QPainter, style: Style) -> None:
        painter.translate(left, 0)
        paint_chart(painter, picture, style)
        marker_painter.paint_signs(painter, picture, style, crashes_in(index, picture), violations)
        marker_painter.paint_terms(painter, pills, style, NoCache())

    def paint_frame(painter: QPainter, style: Style) -> None:
        marker_painter.paint_names(
            painter, picture, style, index.history.naming, clients=index.has_clients
        )
        painter.translate(left, 0)
        marker_painter.paint_axis(painter, picture, style, -NEVER)

    def paint_words(painter: QPainter, style: Style) -> None:
        painter.translate(left, 0)
        marker_painter.paint_labels(painter, picture, style)
        marker_painter.paint_words(painter, words, style)

    def paint_cursor(painter: QPainter, style: Style) -> None:
        marker_painter.paint_cursor(painter, picture, style, int(start_us))

    whole = Box(0, 0, width, height)
    parts = (
        (paint, whole),
        (paint_frame, whole),
        (paint_words, whole),
        (paint_cursor, Box(-9, 0, 18, height)),
    )
    numbers = [symbols.number(function, box, function) for function, box in parts]
    return {"size": [width, height], "left": left, "wide": wide, "symbols": numbers}
