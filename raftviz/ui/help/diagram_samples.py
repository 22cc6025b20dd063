"""The symbols of the message diagram, for the legend."""

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Point,
    Stroke,
    Typeface,
    polylines,
    round_stroke,
    rounded,
    segment,
)
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.help.ring_samples import HEIGHT, WIDTH
from raftviz.ui.stage.diagram.drawing.symbols import note_drawing, sign_drawing
from raftviz.ui.stage.diagram.events.lanes import term_signs
from raftviz.ui.stage.diagram.events.model import DOT, SHORTFALL, LaneNote, LaneSign
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes

_TERM = 2

_YES, _NO = LaneSign("yes", "yes", _TERM), LaneSign("no", "no")
_TILE = LaneSign("tile", "x=1", _TERM)


def _lane(y: float, theme: Theme) -> Figure:
    return Figure(segment((0, y), (WIDTH, y)), Stroke(theme.term(_TERM).line, 3), opacity=0.4)


@attrs.frozen
class LaneSample:
    """A lane with signs, and a ``note`` above them. A message leads from its middle to ``message_end``."""

    signs: tuple[LaneSign, ...]
    note: LaneNote | None = None
    message_end: Point | None = None
    dashes: tuple[float, ...] = ()

    def drawing(self, theme: Theme, typeface: Typeface) -> Drawing:
        """Draw the sample."""
        sizes, y = DiagramSizes(typeface), HEIGHT * (0.7 if self.note else 0.5)
        yield _lane(y, theme)
        if self.message_end:
            stroke = round_stroke(theme.term(_TERM).line, 1.5, *self.dashes)
            yield Figure(segment((WIDTH / 2, y), self.message_end), stroke)
        if self.note:
            box = sizes.note(self.note).moved(WIDTH / 2, 0.3 * HEIGHT)
            yield from note_drawing(self.note, box, theme, sizes)
        boxes = sizes.row(self.signs, 0, y)
        gap = (WIDTH - boxes[-1].at(1, 0)[0]) / (len(boxes) + 1)
        for number, (sign, box) in enumerate(zip(self.signs, boxes, strict=True), 1):
            yield from sign_drawing(sign, box.moved(number * gap, 0), theme, sizes)


@attrs.frozen
class CombSample:
    """A folded broadcast from the first of three lanes."""

    def drawing(self, theme: Theme, typeface: Typeface) -> Drawing:
        """Draw the sample."""
        sizes, trunk, top = DiagramSizes(typeface), 0.3 * WIDTH, 4
        stroke = round_stroke(theme.term(_TERM).line, 1.5)
        yield _lane(top, theme)
        for y in (0.39 * HEIGHT, 0.8 * HEIGHT):
            (box,) = sizes.row((_YES,), trunk + 14, y)
            yield _lane(y, theme)
            yield Figure(
                polylines(((trunk, top), (trunk, y - 11), (trunk + 4, y - 6), (box.x, y - 3))),
                stroke,
            )
            yield from sign_drawing(_YES, box, theme, sizes)
        yield from sign_drawing(DOT, sizes.sign(DOT).moved(trunk, top), theme, sizes)


@attrs.frozen
class BarSample:
    """A client's request with its answer."""

    def drawing(self, theme: Theme, typeface: Typeface) -> Drawing:
        """Draw the sample."""
        sizes, request, answer = (
            DiagramSizes(typeface),
            LaneNote("request", "get"),
            LaneNote("ticket", "2 sold"),
        )
        start, end = (sizes.note(it).moved(0, HEIGHT / 2) for it in (request, answer))
        yield Figure(
            rounded(start._replace(x=1, w=WIDTH - 2), 3), Stroke(theme.muted), theme.raised
        )
        yield typeface.in_box(request.text, start._replace(x=1), sizes.font, theme.text)
        yield from note_drawing(answer, end._replace(x=WIDTH - 1 - end.w), theme, sizes)


DiagramSample = LaneSample | CombSample | BarSample


def _symbols(*kinds: Kind) -> tuple[LaneSign, ...]:
    return tuple(LaneSign("symbol", term=_TERM, kind=kind) for kind in kinds)


DIAGRAM_SAMPLES: dict[str, DiagramSample] = {
    "diagram:lane": LaneSample((DOT, DOT)),
    "diagram:start": LaneSample((*term_signs(_TERM), _TILE)),
    "diagram:comb": CombSample(),
    "diagram:answers": LaneSample((_YES, _NO)),
    "diagram:roles": LaneSample(_symbols(Kind.ELECTION, Kind.WIN, Kind.STEP_DOWN)),
    "diagram:entries": LaneSample((_TILE, _TILE._replace(form="struck"))),
    "diagram:count": LaneSample(_symbols(Kind.COMMIT), LaneNote("words", "S1, S3", _TERM)),
    "diagram:tick": LaneSample(_symbols(Kind.KNOWN_COMMIT), message_end=(0.35 * WIDTH, 3)),
    "diagram:shortfall": LaneSample(
        _symbols(SHORTFALL), LaneNote("words", "1 vote, needs 2", _TERM)
    ),
    "diagram:ticket": LaneSample(_symbols(Kind.COMMIT), LaneNote("ticket", "Ann: seat 1")),
    "diagram:request": BarSample(),
    "diagram:storage": LaneSample(
        (*_symbols(Kind.SAVED_ENTRIES), LaneSign("snapshot", "snapshot", _TERM))
    ),
    "diagram:faults": LaneSample(_symbols(Kind.CRASH, Kind.PAUSE, Kind.RESTART)),
    "diagram:cross": LaneSample(_symbols(Kind.LOST_MESSAGE), message_end=(0.35 * WIDTH, 3)),
    "diagram:stub": LaneSample((DOT,), message_end=(0.75 * WIDTH, 3), dashes=(2, 2.5)),
}
