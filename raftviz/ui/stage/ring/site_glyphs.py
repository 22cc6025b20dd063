"""Draws the sites and their round trips, at the coordinates of the diagram."""

from collections.abc import Sequence
from itertools import pairwise
from math import dist

from raftviz.ui.base.theme.cluster_symbols import dark_bar
from raftviz.ui.base.theme.geometry import LineSegment
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Stroke,
    Typeface,
    circle,
    polylines,
    round_stroke,
    rounded,
    segment,
)
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.stage.ring.layout_types import RoundTripLabel
from raftviz.ui.stage.ring.symbol_data import SiteSign

_CORNER = 9


def _fill(sign: SiteSign, theme: Theme) -> str:
    return blend(theme.floor, theme.muted, 0.2 if sign.fault.is_crashed else 0.08)


def _edge(theme: Theme) -> str:
    return blend(theme.floor, theme.muted, 0.45)


def areas(signs: Sequence[SiteSign], labels: Sequence[RoundTripLabel], theme: Theme) -> Drawing:
    """Draw the area around each site's servers, its plate, and the lines to the round trips."""
    for label in labels:
        if label.ends:
            line = polylines((label.ends[0], label.box.at(0.5, 0.5), label.ends[1]))
            yield Figure(line, round_stroke(_edge(theme), 2 * theme.stroke))
    for sign in signs:
        center, spots = sign.area.title.at(0.5, 0.5), sign.area.spots
        points = (LineSegment(*p, *q).nearest(*center) for p, q in pairwise(spots[:1] + spots))
        nearest = min((dist(point, center), point) for point in points)[1]
        yield Figure(segment(center, nearest), round_stroke(_edge(theme), 0.5 * sign.font))
    for sign in signs:
        spots, fill = sign.area.spots, _fill(sign, theme)
        for color, radius in ((_edge(theme), sign.radius), (fill, sign.radius - theme.stroke)):
            if spots[1:]:
                yield Figure(polylines(spots), round_stroke(color, 2 * radius))
            else:
                yield Figure(circle(*spots[0], radius), fill=color)
        yield Figure(rounded(sign.plate, _CORNER), _plate_edge(sign, theme), fill)


def _plate_edge(sign: SiteSign, theme: Theme) -> Stroke:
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
