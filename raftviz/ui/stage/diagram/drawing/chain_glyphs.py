"""Draw a chain of leaders, and describe it for screen readers."""

from itertools import pairwise

from raftviz.core.session.staged_diagram import LeaderChain
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    polygon,
    polylines,
    round_stroke,
    segment,
)
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.diagram.drawing import symbols
from raftviz.ui.stage.diagram.events.model import LaneSign
from raftviz.ui.stage.diagram.layout.chain import ChainLayout

_ARROWHEAD = (0, 0.2), (-0.5, -1), (0.5, -1)


def chain_drawing(layout: ChainLayout, theme: Theme) -> Drawing:
    """Draw each leader above its copy of the entry, which has the color of the first leader's term."""
    chain, sizes, discs = layout.chain, layout.sizes, layout.discs
    write = sizes.typeface.in_box
    entry = LaneSign("tile", chain.entry, chain.leaders[0].term)
    yield Figure(segment(discs[0].at(1, 0.5), discs[-1].at(0, 0.5)), round_stroke(theme.faint, 2))
    for leader, disc, tile in zip(chain.leaders, discs, layout.tiles, strict=True):
        yield from symbols.leader(disc, leader.term, theme)
        if leader.has_entry:
            yield from symbols.sign_drawing(entry, tile, theme, sizes)
        else:
            yield write("missing", tile, sizes.font, theme.broken, bold=True)
    for at, (earlier, later) in enumerate(pairwise(chain.leaders)):
        if chain.arrow_label and not later.has_entry:
            yield from _arrow(layout, discs[at + 1], discs[at], theme, is_crossed=earlier.has_entry)
    for line in layout.texts:
        yield write(
            line.text, line.box, sizes.font, theme.text, bold=line.is_bold, align=line.align
        )


def _arrow(layout: ChainLayout, start: Box, end: Box, theme: Theme, *, is_crossed: bool) -> Drawing:
    font, typeface = layout.sizes.font, layout.sizes.typeface
    (right, bottom), (left, _) = start.at(0.3, -0.05), end.at(0.7, 0)
    top, middle = bottom - font, (left + right) / 2
    path = (right, bottom), (right, top), (left, top), (left, bottom)
    yield Figure(polylines(path), round_stroke(theme.muted, 1.5))
    yield Figure(polygon(_ARROWHEAD, 0.5 * font, path[-1]), fill=theme.muted)
    label = layout.chain.arrow_label
    yield typeface.around(label, (middle, top - font), font, theme.text, most=start.x - end.x)
    if is_crossed:
        yield symbols.cross((middle, top), theme, 1.2 * font)


def chain_description(chain: LeaderChain) -> str:
    """Return the alternative text of a chain."""
    lines = [f"Chain of leaders: {chain.title}"]
    for leader in chain.leaders:
        verb = "has" if leader.has_entry else "is missing"
        note = f" ({leader.note})" if leader.note else ""
        lines.append(f"{leader.name}{note}: {verb} “{chain.entry}”.")
    lines += (f"{number}. {sentence}" for number, sentence in enumerate(chain.sentences, 1))
    return "\n".join(lines)
