"""Draw the column beside the lanes of *Why?*: a tally and a text per server, or steps."""

from raftviz.core.explain.causes.fates import Fate
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Point,
    circle,
    polylines,
    round_stroke,
    shifted,
)
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.diagram.drawing import symbols
from raftviz.ui.stage.diagram.layout.roll_call import INDENT, PlacedLine
from raftviz.ui.stage.diagram.layout.sizes import NOTE_HEIGHT, DiagramSizes
from raftviz.ui.stage.ring import glyphs
from raftviz.ui.stage.ring.symbol_data import TallySign

_TICK = (((-0.45, 0.04), (-0.1, 0.4), (0.48, -0.34)),)

_SIGNS: dict[Fate, tuple[tuple[Point, ...], ...]] = {
    Fate.COUNTED: _TICK,
    Fate.ARRIVED: _TICK,
    Fate.REFUSED: (((-0.7, 0.7), (0.7, -0.7)),),
    Fate.LOST: (((-0.36, -0.36), (0.36, 0.36)), ((0.36, -0.36), (-0.36, 0.36))),
    Fate.ON_ITS_WAY: (((-0.5, 0), (0.5, 0)), ((0.1, -0.4), (0.5, 0), (0.1, 0.4))),
    Fate.IGNORED: (((-0.45, 0), (0.45, 0)),),
}
"""The strokes of the icon for each fate of a response, in multiples of the icon's radius."""


def line_drawing(line: PlacedLine, theme: Theme, sizes: DiagramSizes) -> Drawing:
    """Draw an item of the column beside the lanes: its text, and its icon, tally or number."""
    sign, font, x = line.sign, sizes.font, line.box.x + 0.54 * INDENT * sizes.font
    for row in line.rows:
        color = theme.muted if row.is_muted else theme.text
        yield sizes.typeface.in_box(row.text, row.box, font, color, bold=row.is_bold, align=-1)
    if isinstance(sign, Fate):
        yield from _fate(sign, (x, line.box.at(0, 0.5)[1]), theme, sizes)
    elif isinstance(sign, TallySign):
        drawing = [*glyphs.tally(sign, theme, sizes.typeface)]
        for at, slots in enumerate(sign.tally.rows if sign.form.label_width else ()):
            drawing.append(
                sizes.typeface.around(slots.label, sign.form.label_at(at), font, theme.text)
            )
        yield from shifted(iter(drawing), *sign.box.at(0.5, 0.5))
    elif sign:
        half = NOTE_HEIGHT * font / 2
        yield from symbols.step_number(
            sign, Box.around(x, line.box.y + half, half, half), theme, sizes
        )


def _fate(fate: Fate, at: Point, theme: Theme, sizes: DiagramSizes) -> Drawing:
    """Draw the round icon for a response: filled if it counted, dotted if it was never sent."""
    radius, stroke = 0.72 * sizes.font, round_stroke(theme.text, 0.11 * sizes.font)
    if fate is Fate.COUNTED:
        yield Figure(circle(*at, radius + 0.5), fill=theme.good)
        stroke = round_stroke(theme.surface, 0.16 * sizes.font)
    elif fate is Fate.NEVER_SENT:
        yield Figure(circle(*at, radius), round_stroke(theme.text, stroke.width, 0.01, 2.5))
    else:
        yield Figure(circle(*at, radius), stroke)
    if fate in _SIGNS:
        yield Figure(polylines(*_SIGNS[fate], size=radius, at=at), stroke)
    elif fate is Fate.CRASHED:
        yield symbols.bolt(at, radius, theme.text)
    elif fate is Fate.BEING_SAVED:
        yield from (Figure(contour, stroke) for contour in glyphs.disk(*at, 0.5 * radius))
    elif fate is Fate.UNKNOWN:
        yield sizes.typeface.around("?", at, sizes.font, theme.text, bold=True)
