"""Draws the links: idle, cut or slow. Their lines are translucent, so they are equally faint on every tint."""

from math import pi, sin

from raftviz.ui.base.theme.primitives import Drawing, Figure, polylines, round_stroke
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.ring import glyphs
from raftviz.ui.stage.ring.lanes import Lane
from raftviz.ui.stage.ring.message_glyphs import curve, head, on_lane
from raftviz.ui.stage.ring.symbol_data import IdleLinksSign, LinkSign

_IDLE, _FAULTY = 0.2, 0.55
"""The opacity of a link's line. A dotted line has twice as much, because it has less ink."""

UNDER_MAJORITY = 0.45
"""The share of their opacity that idle links keep while a majority is drawn."""


def _line(lane: Lane, opacity: float, theme: Theme, *, is_dotted: bool) -> Figure:
    if is_dotted:
        stroke, opacity = round_stroke(theme.muted, 1.7 * theme.stroke, 0.01, 3.5), 2 * opacity
    else:
        stroke = round_stroke(theme.muted, 1.2 * theme.stroke)
    return Figure(curve(lane), stroke, opacity=min(1.0, opacity * theme.stroke))


def idle_links(sign: IdleLinksSign, theme: Theme) -> Drawing:
    """Draw the links that have no fault."""
    opacity = _IDLE * (UNDER_MAJORITY if sign.is_fainter else 1)
    for lane, is_dotted in sign.lines:
        yield _line(lane, opacity, theme, is_dotted=is_dotted)


def link(sign: LinkSign, theme: Theme) -> Drawing:
    """Draw a link that is cut, slow, or under the mouse."""
    lane, size = sign.lane, sign.size
    ink = theme.accent if sign.is_planned else theme.text
    if sign.kind == "pointed":
        yield Figure(curve(lane), round_stroke(theme.accent, 2 * theme.stroke))
    elif sign.kind == "slow":
        yield from _slow(sign, theme)
    elif sign.one_way:
        yield _faulty_line(sign, lane, theme)
        yield from _one_way_cut(lane, size, ink)
    else:
        for half in (lane.before_break(size), lane.opposite.before_break(size)):
            yield _faulty_line(sign, half, theme)
            bar = on_lane(half, 1.0, size, ((0, -1.25), (0, 1.25)))
            yield Figure(polylines(bar), round_stroke(ink, 0.38 * size))


def _faulty_line(sign: LinkSign, lane: Lane, theme: Theme) -> Figure:
    if sign.is_planned:
        return Figure(curve(lane), glyphs.planned_stroke(theme, 1))
    return _line(lane, _FAULTY, theme, is_dotted=sign.is_dotted)


def _one_way_cut(lane: Lane, size: float, ink: str) -> Drawing:
    """Draw an arrow on each side of a link. That of the lane ends at two bars, and the opposite one passes."""
    for direction, tip in ((lane, -0.3), (lane.opposite, 2.6)):
        points = on_lane(direction, 0.5, size, ((-2.8, 1.1), (tip - 0.7, 1.1), (tip, 1.1)))
        yield Figure(polylines(points[:2]), round_stroke(ink, 0.22 * size))
        yield head(Lane(*points[0], *points[1], *points[2]), 1.1 * size, ink)
    bars = [on_lane(lane, 0.5, size, ((along, 0.35), (along, 1.9))) for along in (0.2, 0.95)]
    yield Figure(polylines(*bars), round_stroke(ink, 0.34 * size))


def _slow(sign: LinkSign, theme: Theme) -> Drawing:
    """Draw a link whose middle is a wave. If only one direction is slow, it has an arrowhead."""
    lane, size = sign.lane, sign.size
    before_wave = max(0.0, 0.5 - 1.5 * size / (lane.length or 1))
    for half in (lane, lane.opposite):
        yield _faulty_line(sign, half.until(before_wave), theme)
    if sign.one_way:
        yield head(lane, size, theme.muted)
    steps = [step / 12 for step in range(-18, 19)]
    wave = on_lane(lane, 0.5, size, ((step, 0.45 * sin(2 * pi * step)) for step in steps))
    yield Figure(polylines(wave), round_stroke(theme.muted, 1.5 * theme.stroke))
