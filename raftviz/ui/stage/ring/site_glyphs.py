"""Draws the sites and their round trips, at the coordinates of the diagram."""

from collections.abc import Sequence

from raftviz.ui.base.theme.cluster_symbols import dark_bar
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Stroke,
    Typeface,
    circle,
    polygon,
    polylines,
    round_stroke,
    rounded,
)
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.stage.ring.layout_types import RoundTripLabel
from raftviz.ui.stage.ring.symbol_data import SiteSign


def _fill(sign: SiteSign, theme: Theme) -> str:
    return blend(theme.floor, theme.muted, 0.2 if sign.fault.is_crashed else 0.08)


def _edge(theme: Theme) -> str:
    return blend(theme.floor, theme.muted, 0.45)


def areas(signs: Sequence[SiteSign], labels: Sequence[RoundTripLabel], theme: Theme) -> Drawing:
    """Draw the area of each site, and the line of each round trip from edge to edge."""
    for sign in signs:
        yield Figure(polygon(sign.area.outline), _border(sign, theme), _fill(sign, theme))
    for label in labels:
        if label.ends:
            line = polylines((label.ends[0], label.box.at(0.5, 0.5), label.ends[1]))
            yield Figure(line, round_stroke(_edge(theme), theme.stroke))
            yield from (Figure(circle(*end, 3), fill=_edge(theme)) for end in label.ends)


def _border(sign: SiteSign, theme: Theme) -> Stroke:
    if sign.is_selected:
        return round_stroke(theme.accent, 2.5 * theme.stroke)
    if sign.fault.is_crashed:
        return round_stroke(theme.text, 1.7 * theme.stroke, 0.01, 2.5)
    if sign.fault.is_isolated:
        return round_stroke(theme.text, 1.7 * theme.stroke)
    return round_stroke(_edge(theme), theme.stroke)


def title(sign: SiteSign, theme: Theme, typeface: Typeface) -> Drawing:
    """Write a site's name, and its fault on a dark bar if both fit."""
    box, font, name = sign.area.title.grown(-2, -3), sign.font, sign.area.name
    wide = typeface.width(name, font, bold=True) + 0.5 * font
    bar = typeface.width(sign.fault.word, font, bold=True) + 0.6 * font
    if sign.fault.word and wide + bar <= box.w:
        box = box._replace(x=box.x + (box.w - wide - bar) / 2, w=wide)
        place = box._replace(x=box.x + wide, w=bar).grown(0, -0.5)
        yield from dark_bar(sign.fault.word, place, font, theme, typeface)
    yield typeface.in_box(name, box, font, theme.text, bold=True)


def vacancy(sign: SiteSign, theme: Theme, typeface: Typeface) -> Drawing:
    """Write into the area of a site that it has no servers."""
    if typeface.width("empty", sign.font) <= 2 * sign.radius:
        yield typeface.around("empty", sign.area.spots[0], sign.font, theme.muted)


def round_trip(label: RoundTripLabel, font: float, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw the round trip between two sites, or the list of the others."""
    box = label.box
    if label.ends:
        yield Figure(rounded(box, 6), round_stroke(_edge(theme), theme.stroke), theme.surface)
        box = box.grown(0, -2)
    step = box.h / len(label.lines)
    for at, text in enumerate(label.lines):
        line = box._replace(y=box.y + at * step, h=step)
        is_time = bool(label.ends) and not at
        yield typeface.in_box(text, line, font, theme.text if is_time else theme.muted)
