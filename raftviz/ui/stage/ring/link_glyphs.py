"""Draws the links: idle, cut or poor. Their lines are translucent, so they are equally faint on every tint."""

from math import pi, sin

from raftviz.ui.base.theme.primitives import Drawing, Figure, polylines, round_stroke
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.ring import glyphs
from raftviz.ui.stage.ring.link_curves import KEEP_RIGHT, LinkCurve
from raftviz.ui.stage.ring.message_glyphs import contour_of, head, on_curve
from raftviz.ui.stage.ring.symbol_data import IdleLinksSign, LinkSign

_IDLE, _FAULTY = 0.2, 0.55
"""The opacity of a link's line. A dotted line has twice as much, because it has less ink."""

UNDER_MAJORITY = 0.45
"""The share of their opacity that idle links keep while a majority is drawn."""


def _line(curve: LinkCurve, opacity: float, theme: Theme, *, is_dotted: bool) -> Figure:
    if is_dotted:
        stroke, opacity = round_stroke(theme.muted, 1.7 * theme.stroke, 0.01, 3.5), 2 * opacity
    else:
        stroke = round_stroke(theme.muted, 1.2 * theme.stroke)
    return Figure(contour_of(curve), stroke, opacity=min(1.0, opacity))


def idle_links(sign: IdleLinksSign, theme: Theme) -> Drawing:
    """Draw the links that have no fault."""
    opacity = _IDLE * (UNDER_MAJORITY if sign.is_fainter else 1)
    for curve, is_dotted in sign.lines:
        yield _line(curve, opacity, theme, is_dotted=is_dotted)


def link(sign: LinkSign, theme: Theme) -> Drawing:
    """Draw a link that is cut, slow, lossy, or under the mouse."""
    curve, size = sign.curve, sign.size
    ink = theme.accent if sign.is_planned else theme.text
    if sign.kind == "pointed":
        yield Figure(contour_of(curve), round_stroke(theme.accent, 2 * theme.stroke))
    elif sign.kind != "cut":
        yield from _wavy(sign, theme)
    else:
        reach = 1.25
        if sign.one_way:
            # An arrow runs into the break. The way back is a plain line, since an arrow would look blocked, too.
            yield _faulty_line(sign, curve.opposite.shifted(2 * KEEP_RIGHT * size), theme)
            yield head(curve.before_break(1.5 * size), 1.3 * size, ink)
            reach = 0.75
        for half, left in ((curve, 1), (curve.opposite, -1)):
            stump = half.before_break(size)
            yield _faulty_line(sign, stump, theme)
            bar = on_curve(stump, 1.0, size, ((0, -left * reach), (0, left * 1.25)))
            yield Figure(polylines(bar), round_stroke(ink, 0.38 * size))


def _faulty_line(sign: LinkSign, curve: LinkCurve, theme: Theme) -> Figure:
    if sign.is_planned:
        return Figure(contour_of(curve), glyphs.planned_stroke(theme, 1))
    return _line(curve, _FAULTY, theme, is_dotted=sign.is_dotted)


def _wavy(sign: LinkSign, theme: Theme) -> Drawing:
    """Draw a link whose middle is a wave. If only one direction is slow or lossy, it has an arrowhead."""
    curve, size = sign.curve, sign.size
    before_wave = max(0.0, 0.5 - 1.5 * size / (curve.length or 1))
    for half in (curve, curve.opposite):
        yield _faulty_line(sign, half.until(before_wave), theme)
    if sign.one_way:
        yield head(curve, size, theme.muted)
    steps = [step / 12 for step in range(-18, 19)]
    wave = on_curve(curve, 0.5, size, ((step, 0.45 * sin(2 * pi * step)) for step in steps))
    yield Figure(polylines(wave), round_stroke(theme.muted, 1.5 * theme.stroke))
