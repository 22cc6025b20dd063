"""What the eye sees of a diagram: signs, notes, lines and positions. It has no records, messages or event numbers."""

import re
from bisect import bisect
from math import isclose

import attrs

from raftviz.core.explain.harms.harm import NO_HARM
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Figure, Label, round_stroke
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.drawing.glyphs import counted_arrow, sheet_drawing
from raftviz.ui.stage.diagram.events.lanes import log_tiles


@attrs.frozen(eq=False)
class SeenMark:
    lane: int
    box: Box
    signs: tuple
    notes: tuple
    is_start: bool

    @property
    def words(self):
        return ", ".join([*self.texts("words"), *self.texts("fact")])

    def texts(self, form):
        return [part.text for part in (*self.signs, *self.notes) if part.form == form]

    def has(self, *kinds):
        return any(sign.kind in kinds for sign in self.signs)

    def is_at(self, lane, x):
        return lane == self.lane and self.box.x - 0.1 <= x <= self.box.x + self.box.w


@attrs.frozen
class SeenLine:
    """An arrow or a branch. Its color gives the ``term``, and the lines of a broadcast share a ``token``."""

    source: int
    target: int
    left: float
    right: float
    has_head: bool
    is_from_edge: bool
    term: int
    token: str
    is_thick: bool
    tip: tuple


@attrs.frozen
class SeenLink:
    """A thick line that begins on the lane ``source``: at the tip of an arrow."""

    source: int
    target: int
    start: tuple
    right: float


@attrs.frozen
class Picture:
    """The marks from left to right, the lines, and for each lane the terms of the tiles in the last ``columns``."""

    marks: list
    lines: list
    columns: range
    ends: dict
    links: list
    stubs: list
    """The words and the tip of each thick stub."""

    def senders_into(self, mark):
        """Return the lanes from which thick arrows lead into a mark."""
        thick = {line.tip: line.source for line in self.lines if line.is_thick and line.has_head}
        links = [link for link in self.links if mark.is_at(link.target, link.right)]
        return {
            *(line.source for line in self.lines_into(mark) if line.is_thick),
            *(thick[link.start] for link in links if link.start in thick),
            *(
                int(number)
                for words, tip in self.stubs
                if mark.box.contains(*tip)
                for number in re.findall(r"S(\d+)", words)
            ),
        }

    def lines_into(self, mark):
        return [
            line for line in self.lines if line.has_head and mark.is_at(line.target, line.right)
        ]

    def lines_from(self, mark):
        return [line for line in self.lines if mark.is_at(line.source, line.left)]


def outlines(drawing):
    return (it.contour for it in drawing if isinstance(it, Figure))


def notes_of(places, placed):
    """Return the notes at a mark, and the words on a client's bar that an arrow joins to the mark."""
    joined = (it.note for bar in places.bars for it in bar.xs if it.spot == placed.mark.spot)
    forms = {note.form for note in placed.mark.notes}
    return (*(note for note, _ in placed.notes), *(it for it in joined if it.form in forms))


def tears_and_tints(sheet):
    """Return the left end, right end and height of each zigzag, and each area in a side's color."""
    tears, tints, side_colors = [], [], {LIGHT.side(number) for number in range(1, 10)}
    for figure in (it for it in sheet_drawing(sheet, LIGHT) if isinstance(it, Figure)):
        if figure.fill in side_colors:
            tints.append((Box(*figure.contour[0][1:5]), figure.fill))
        elif figure.stroke == round_stroke(LIGHT.faint, 1.0):
            numbers = [it for part in figure.contour for it in part[1:]]
            xs, ys = numbers[::2], numbers[1::2]
            if isclose(max(ys) - min(ys), 4):
                tears.append((min(xs), max(xs), min(ys) + 2))
    return tears, tints


def words_in(box, drawing):
    return " ".join(
        it.text for it in drawing if isinstance(it, Label) and box.contains(it.x + 1, it.y)
    )


def _words_above(sheet, side, placed):
    """Return the label of the same mark in the upper run, which a dense story does not repeat below."""

    def look(it):
        signs = [(sign.form, sign.kind, sign.term) for sign, _ in it.signs]
        return it.mark.lane, bisect(sheet.borders, it.box.x), signs

    above, own = (
        [it for it in sheet.panels[at].places.marks if look(it) == look(placed)] for at in (0, side)
    )
    twins = (upper for upper, lower in zip(above, own, strict=False) if lower is placed)
    return tuple(note for twin in twins for note, _ in twin.notes if note.form == "words")


def _token_of(places, placed):
    siblings = (other for other in places.arrows if other.path[0] == placed.path[0])
    return next((note.text for other in (placed, *siblings) for note, _ in other.notes), "")


def _token_above(sheet, side, placed):
    """Return the token of the same arrow in the upper run."""

    def look(it):
        return it.arrow.lanes, it.arrow.term, bisect(sheet.borders, it.path[0][0])

    above, own = (
        [it for it in sheet.panels[at].places.arrows if look(it) == look(placed)]
        for at in (0, side)
    )
    twins = (upper for upper, lower in zip(above, own, strict=False) if lower is placed)
    return next((_token_of(sheet.panels[0].places, twin) for twin in twins), "")


def picture_of(sheet, side=0):
    places, columns = sheet.panels[side].places, sheet.log_columns
    drawing = [*sheet_drawing(sheet, LIGHT)]
    drawn, font = {*outlines(drawing)}, sheet.sizes.font

    def lane_at(y):
        return min(places.ys, key=lambda lane: abs(places.ys[lane] - y))

    def seen_mark(placed):
        signs, notes = tuple(sign for sign, _ in placed.signs), notes_of(places, placed)
        if side and all(note.form != "words" for note in notes):
            notes += _words_above(sheet, side, placed)
        return SeenMark(
            lane_at(placed.box.at(0, 0.5)[1]), placed.box, signs, notes, placed.box.x < places.edge
        )

    def seen_line(placed):
        (left, top), *_, (right, bottom) = placed.path
        has_head = placed.arrow.fate == "arrived"
        return SeenLine(
            lane_at(top),
            lane_at(bottom),
            left,
            right,
            has_head,
            left <= places.edge,
            placed.arrow.term,
            _token_of(places, placed) or _token_above(sheet, side, placed),
            is_thick(placed.path),
            (right, bottom),
        )

    def is_thick(path):
        return all(figure in drawn for figure in outlines(counted_arrow(path, "", font)))

    def seen_link(path):
        return SeenLink(lane_at(path[0][1]), lane_at(path[-1][1]), path[0], path[-1][0])

    def end_of(lane):
        tiles = log_tiles(places.diagram.scope.end, lane, columns, NO_HARM, 13) if columns else {}
        return {index: look.term for index, look in tiles.items()}

    marks = [seen_mark(placed) for placed in (*places.starts, *places.marks) if placed.signs]
    return Picture(
        sorted(marks, key=lambda mark: mark.box.x),
        [*map(seen_line, places.arrows)],
        columns,
        {lane: end_of(lane) for lane in places.ys},
        [seen_link(link.path) for link in places.links if is_thick(link.path)],
        [
            (words_in(it.label, drawing), it.path[-1])
            for it in places.stubs.values()
            if is_thick(it.path)
        ],
    )
