"""Draw the marks and the arrows of a diagram, with the tokens and tiles of the stage."""

from msgspec.structs import replace

from raftviz.core.changes.change import SAVES
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.ui.base.theme.entry_tile import TileLook, tile
from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Point,
    circle,
    oval,
    polygon,
    polylines,
    round_stroke,
    rounded,
    shifted,
)
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.diagram.placement import PlacedArrow, PlacedMark
from raftviz.ui.stage.diagram.sizes import WITH_SYMBOL, DiagramSizes
from raftviz.ui.stage.ring import glyphs, message_glyphs

_BOLT = ((0.2, -0.7), (-0.4, 0.12), (-0.04, 0.12), (-0.2, 0.7), (0.4, -0.12), (0.04, -0.12))

_SIGNS: dict[Kind, tuple[tuple[Point, ...], ...]] = {
    **dict.fromkeys((Kind.ELECTION, Kind.PRE_ELECTION), (((0, -0.55), (0, 0), (0.4, 0.25)),)),
    **dict.fromkeys(
        (Kind.RESTART, Kind.RESUME), (((-0.25, -0.42), (0.45, 0), (-0.25, 0.42), (-0.25, -0.42)),)
    ),
    Kind.STEP_DOWN: (((0, -0.5), (0, 0.5)), ((-0.4, 0.1), (0, 0.5), (0.4, 0.1))),
    Kind.PAUSE: (((-0.22, -0.4), (-0.22, 0.4)), ((0.22, -0.4), (0.22, 0.4))),
}
"""The lines inside the round symbols, in multiples of their radius."""


def pill(box: Box, text: str, fill: str, ink: str, sizes: DiagramSizes, line: str = "") -> Drawing:
    """Draw bold words on a rounded area."""
    yield Figure(rounded(box, box.h / 2), round_stroke(line or fill, 1.0), fill)
    yield sizes.typeface.around(text, box.at(0.5, 0.5), sizes.font, ink, bold=True, most=box.w)


def crown(box: Box, term: int, theme: Theme) -> Drawing:
    """Draw the solid disc of a leader."""
    colors = theme.term(term)
    yield Figure(oval(box), round_stroke(colors.line, theme.stroke), colors.solid)
    yield Figure(polygon(glyphs.CROWN, 0.3 * box.w, box.at(0.5, 0.5)), fill=colors.on_solid)


def mark_symbol(
    placed: PlacedMark, theme: Theme, sizes: DiagramSizes, *, is_harmed: bool
) -> Drawing:
    """Draw the symbol of a mark."""
    mark, box = placed.mark, placed.symbol
    center, radius, colors = box.at(0.5, 0.5), box.h / 2, theme.term(mark.term)
    stroke = round_stroke(colors.line, 0.12 * sizes.font)
    if mark.kind is Kind.RESPONSE:
        inks = (theme.broken_soft, theme.broken) if is_harmed else (theme.raised, theme.text)
        yield from pill(box, mark.tile, *inks, sizes, theme.broken if is_harmed else theme.muted)
        return
    if is_harmed:
        yield halo(placed, theme.broken, theme)
    if mark.tile:
        look = TileLook(
            mark.term,
            mark.tile,
            (sizes.font,) * 2,
            has_term=False,
            commit="open",
            is_struck=mark.kind is Kind.DELETION,
        )
        yield from tile(box, look, theme, sizes.typeface)
    elif mark.kind is Kind.WIN:
        yield from crown(box, mark.term, theme)
    elif mark.kind is Kind.COMMIT:
        yield Figure(rounded(box.grown(-1, -1), radius / 3), stroke, colors.solid)
        yield Figure(glyphs.tick(0.85 * radius, center), replace(stroke, color=colors.on_solid))
    elif mark.kind in (Kind.SNAPSHOT, Kind.INSTALL):
        yield Figure(rounded(box.grown(0, -2), 2), stroke, colors.fill)
    elif mark.kind in SAVES:
        body, ink = box.grown(-0.2 * radius, -0.1 * radius), replace(stroke, color=theme.text)
        yield Figure((("rounded", *body, body.w / 2, body.h / 5),), ink, theme.surface)
        yield Figure(oval(body._replace(h=0.4 * body.h)), ink)
    elif mark.kind in _SIGNS:
        yield Figure(oval(box.grown(-1, -1)), stroke, theme.surface)
        yield Figure(polylines(*_SIGNS[mark.kind], size=radius, at=center), stroke)
    else:
        yield Figure(oval(box), fill=theme.text)
        if mark.kind in WITH_SYMBOL:
            yield Figure(polygon(_BOLT, radius, center), fill=theme.surface)


def halo(placed: PlacedMark, color: str, theme: Theme) -> Figure:
    """Return an outline that follows the symbol of a mark."""
    box = placed.symbol.grown(2.5, 2.5)
    is_angular = placed.mark.kind is Kind.COMMIT or (placed.mark.tile and placed.mark.lane)
    return Figure(
        rounded(box, box.h / (4 if is_angular else 2)), round_stroke(color, 2 * theme.stroke)
    )


def arrow_line(
    placed: PlacedArrow, goal: Box, color: str, theme: Theme, font: float, until: float | None
) -> Drawing:
    """Draw an arrow up to the symbol ``goal``. While it is on its way, it ends at the position ``until``."""
    fate, path = placed.arrow.fate, placed.path
    stroke = round_stroke(
        color, 0.115 * font * theme.stroke, *((2, 2.5) if fate == "unsent" else ())
    )
    yield Figure(circle(*path[0], 0.2 * font), fill=theme.text)
    if until is not None:
        at = next((at for at, (x, _) in enumerate(path) if at and x > until), len(path) - 1)
        line = LineSegment(*path[at - 1], *path[at])
        part = min(max((until - line.x1) / (line.x2 - line.x1), 0.0), 0.85)
        yield Figure(polylines((*path[:at], line.at(part))), stroke)
    elif fate == "arrived":
        (dx, dy), (x, y) = LineSegment(*path[-2], *path[-1]).direction, path[-1]
        back = min(goal.w / max(abs(dx), 0.01), goal.h / max(abs(dy), 0.01)) / 2 + 1
        tip = x - back * dx, y - back * dy
        corners = (0, 0), (-dx - 0.42 * dy, -dy + 0.42 * dx), (-dx + 0.42 * dy, -dy - 0.42 * dx)
        yield Figure(polylines((*path[:-1], tip)), stroke)
        yield Figure(polygon(corners, 0.6 * font, tip), fill=color)
    else:
        yield Figure(polylines(path), stroke)
        if fate == "lost":
            yield Figure(glyphs.cross(0.3 * font, path[-1]), round_stroke(theme.text, 0.16 * font))


def arrow_token(placed: PlacedArrow, theme: Theme, sizes: DiagramSizes) -> Drawing:
    """Draw the token of an arrow. That of a stub has a dashed outline."""
    if not (placed.face and placed.label):
        return ()
    body, *contents = message_glyphs.message(placed.face, theme, sizes.typeface)
    if placed.arrow.fate == "unsent" and isinstance(body, Figure):
        body = replace(body, stroke=round_stroke(theme.muted, 1.3 * theme.stroke, 2, 2.5))
    return shifted((body, *contents), *placed.label.at(0.5, 0.5))
