"""The small pictures on the tiles of the home page. They consist of the symbols of the stage.

They are part of the first frame, so this module imports nothing that knows about logs or runs.
"""

from cmath import pi, rect
from collections.abc import Callable, Sequence
from functools import partial
from itertools import combinations

from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.qt.accessibility import WindowCover
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme import cluster_symbols as symbols
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface, paint_primitives
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Typeface,
    circle,
    polylines,
    round_stroke,
    rounded,
    segment,
)
from raftviz.ui.base.theme.sizes import CARD_CORNER_PX, DETAIL_PX
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.base.theme.tile_shape import blank_tile

WIDTH, HEIGHT = 120, 92
"""The area in which each picture is drawn. Its widget scales it."""

Motif = Callable[[Theme, Typeface], Drawing]


def ring(servers: int, term: int, first: symbols.BodyForm = "leader", crashed: int = 0) -> Motif:
    """Return the motif of a cluster. ``first`` is the form of the server at the top."""
    radius, reach, middle = (
        (13, 31, 60 + 58j) if servers <= 3 else (16 - 1.2 * servers, 29, 60 + 51j)
    )
    turns = (middle + rect(reach, (2 * at / servers - 0.5) * pi) for at in range(servers))
    places = [(60 + 1.2 * (turn.real - 60), turn.imag) for turn in turns]
    forms: list[symbols.BodyForm] = [first]
    forms += ["crashed" if at <= crashed else "follower" for at in range(1, servers)]

    def draw(theme: Theme, _: Typeface) -> Drawing:
        for ends in combinations(places, 2):
            yield Figure(segment(*ends), round_stroke(blend(theme.floor, theme.muted, 0.3), 1))
        x, y = places[0]
        for other, form in zip(places[1:], forms[1:], strict=True):
            if form == "follower" and first != "follower":
                at = x + 0.55 * (other[0] - x), y + 0.55 * (other[1] - y)
                yield Figure(circle(*at, radius / 4.5), fill=theme.term(term).line)
        for place, form in zip(places, forms, strict=True):
            yield symbols.server_body(place, radius, form, term, theme)
        if first == "leader":
            yield symbols.crown((x, y - 1.15 * radius), 0.68 * radius, theme)

    return draw


def sites(theme: Theme, typeface: Typeface) -> Drawing:
    """Draw five servers in three sites."""
    for ends in ((60, 22), (93, 42)), ((80, 75), (40, 75)), ((27, 42), (27, 42.1)):
        yield Figure(segment(*ends), round_stroke(blend(theme.floor, theme.muted, 0.22), 29))
    yield from ring(5, 1)(theme, typeface)


def logs(*rows: str, committed: int = 0) -> Motif:
    """Return the motif of three logs. Each row has a digit for the term of each entry."""

    def draw(theme: Theme, _: Typeface) -> Drawing:
        for row, terms in enumerate(rows):
            for column, term in enumerate(terms):
                box = Box(15 + 23 * column, 13 + 23 * row, 20, 20)
                yield from blank_tile(box, int(term), theme, is_committed=column < committed)

    return draw


def tickets(theme: Theme, typeface: Typeface, *, is_broken: bool = False) -> Drawing:
    """Draw two passengers. If a promise is broken, both have the same seat."""
    for seat, x in enumerate((32, 88), 1):
        yield from symbols.client_figure(Box(x - 15, 13, 30, 38), theme.figure)
        paper, ink = Box.around(x, 67, 25, 11), symbols.ticket_ink(theme, is_broken=is_broken)
        yield symbols.ticket(paper, theme, is_broken=is_broken)
        text = f"seat {1 if is_broken else seat}"
        yield typeface.around(text, (x, 67), DETAIL_PX, ink, bold=True)


def slider(theme: Theme, _: Typeface) -> Drawing:
    """Draw the terms of three servers over time, and a slider."""
    for row, cuts in enumerate(((14, 48, 68, 109), (14, 54, 74, 109), (14, 42, 80, 109))):
        for at, term in enumerate((1, 2, 4)):
            bar, colors = (
                Box(cuts[at], 14 + 15 * row, cuts[at + 1] - cuts[at] - 3, 11),
                theme.term(term),
            )
            fill = colors.solid if row == at else blend(colors.fill, colors.line, 0.2)
            yield Figure(rounded(bar, 4), fill=fill)
    yield Figure(
        segment((17, 73), (103, 73)), round_stroke(blend(theme.floor, theme.muted, 0.25), 5)
    )
    yield Figure(segment((17, 73), (70, 73)), round_stroke(theme.accent, 5))
    yield Figure(circle(70, 73, 8), round_stroke(theme.accent, 2), theme.surface)


def audience(theme: Theme, _: Typeface) -> Drawing:
    """Draw three people in front of a slide."""
    yield Figure(rounded(Box(14, 10, 92, 38), 6), fill=theme.surface)
    for at, term in enumerate((1, 1, 2)):
        yield from blank_tile(Box(22 + 27 * at, 18, 22, 22), term, theme, is_committed=term == 1)
        yield from symbols.client_figure(Box(22 + 27 * at, 55, 22, 28), theme.figure)


def paper(*terms: int, ticks: int = 0) -> Motif:
    """Return the motif of a page. Each line begins with the color of a term, or with a tick."""

    def draw(theme: Theme, _: Typeface) -> Drawing:
        yield Figure(rounded(Box(27, 10, 66, 72), 6), round_stroke(theme.edge, 1), theme.surface)
        for row, term in enumerate(terms):
            y = 10 + 72 * (row + 1) / (len(terms) + 1)
            if row < ticks:
                tick = polylines(((-4, 0), (-1, 3), (5, -4)), at=(41, y))
                yield Figure(tick, round_stroke(theme.good, 2.4))
            else:
                yield Figure(rounded(Box.around(41, y, 4.5, 4.5), 2), fill=theme.term(term).line)
            ink = round_stroke(blend(theme.surface, theme.muted, 0.35), 3.5)
            yield Figure(segment((53, y), (82 - 9 * (row % 2), y)), ink)

    return draw


def bars(theme: Theme, _: Typeface) -> Drawing:
    """Draw a bar chart."""
    for at, height in enumerate((18, 38, 62, 46, 26)):
        colors = theme.term(1)
        fill = colors.line if at == 2 else blend(colors.fill, colors.line, 0.25)
        yield Figure(rounded(Box(17 + 18 * at, 77 - height, 14, height), 4), fill=fill)


_double_booking = partial(tickets, is_broken=True)

_TILES: Sequence[tuple[Motif, tuple[str, ...]]] = (
    (ring(3, 3), ("explore", "new-live")),
    (ring(3, 1), ("servers-3", "lesson", "class-of-45-minutes")),
    (ring(5, 2), ("servers-5", "raft-in-ten-minutes")),
    (ring(7, 3), ("servers-7",)),
    (sites, ("sites",)),
    (ring(4, 4, "candidate"), ("new", "add-slide")),
    (ring(5, 2, crashed=1), ("replace-lost", "what-happened", "record-acts", "new-demo")),
    (ring(5, 0, "follower"), ("new-whiteboard", "new-plan")),
    (logs("1123", "112", "1144"), ("analyze", "import-log", "figure-7")),
    (logs("124", "12", "13", committed=1), ("figure-8", "export-picture")),
    (logs("1122", "112", "11", committed=2), ("second-class", "check-implementation")),
    (_double_booking, ("variants", "find", "weekly-bug")),
    (tickets, ("third-class", "students")),
    (ring(5, 2, "candidate"), ("puzzle/who-can-win",)),
    (logs("1122", "112", "113", committed=2), ("puzzle/safe-entries",)),
    (logs("1133", "12", "124"), ("puzzle/possible-logs",)),
    (logs("122", "12", "13", committed=1), ("puzzle/lose-an-entry",)),
    (slider, ("try-a-setting",)),
    (bars, ("election-timeouts", "poll", "class-report", "progress-table")),
    (audience, ("teach", "class-plans", "present", "own-slides")),
    (paper(1, 2, 3), ("set-homework", "handout", "write-lesson", "final-test", "open")),
    (paper(1, 2, 3, ticks=1), ("homework", "test", "my-lessons")),
    (paper(1, 2, 3, ticks=3), ("grade-homework", "hand-in")),
    (paper(3, 3, 4, 4), ("exam", "write-raft", "exercise", "own-lessons", "paste-session")),
    (paper(1, 1, 2, 2), ("open-folder",)),
    (paper(0, 0, 0), ("no-own-lessons",)),
)

MOTIFS = {id_: motif for motif, ids in _TILES for id_ in ids}
"""The motifs by the ids of their tiles."""

CHAPTER_MOTIFS: Sequence[Motif] = (
    ring(3, 1),
    logs("1122", "112", "11", committed=2),
    _double_booking,
    ring(5, 2, crashed=1),
)
"""The motifs of the chapters of the course, in their order."""


class ThemedCover(WindowCover):
    """A page whose pictures have the colors of ``theme``."""

    theme: Theme


def theme_around(widget: QWidget) -> Theme:
    """Return the theme of the page on which a widget stands."""
    parent = widget.parentWidget()
    assert parent is not None
    return parent.theme if isinstance(parent, ThemedCover) else theme_around(parent)


def paint_floor(painter: QPainter, picture: QWidget, theme: Theme) -> None:
    """Fill a picture with the tint on which the ring stands."""
    floor = Box(0, 0, picture.width(), picture.height())
    painter.setRenderHint(QPainter.RenderHint.Antialiasing)
    paint_primitives(painter, [Figure(rounded(floor, CARD_CORNER_PX), fill=theme.floor)])


class TilePicture(QWidget):
    """Shows a motif in the middle of a tinted area, as large as it fits."""

    def __init__(self, motif: Motif, *, has_floor: bool = True) -> None:
        super().__init__()
        self._motif, self._has_floor = motif, has_floor

    def set_zoom(self, zoom: float) -> None:
        """Give the picture a multiple of its normal size."""
        self.setFixedSize(round(WIDTH * zoom), round(HEIGHT * zoom))

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        theme, width, height = theme_around(self), self.width(), self.height()
        zoom = min(width / WIDTH, height / HEIGHT)
        with QPainter(self) as p:
            p.setRenderHint(QPainter.RenderHint.Antialiasing)
            if self._has_floor:
                paint_floor(p, self, theme)
            p.translate((width - zoom * WIDTH) / 2, (height - zoom * HEIGHT) / 2)
            p.scale(zoom, zoom)
            paint_primitives(p, self._motif(theme, QtTypeface(self.font().family())))
