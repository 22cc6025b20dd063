"""Draws the symbols of the floor, servers, tallies and sides.

The floor and a side have the coordinates of the diagram. The other symbols are centered on the point (0, 0).
"""

from collections.abc import Iterable, Iterator
from math import dist

from raftviz.ui.base.theme import cluster_symbols
from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.primitives import (
    Contour,
    Drawing,
    Figure,
    Point,
    Stroke,
    Typeface,
    circle,
    oval,
    polygon,
    polylines,
    round_stroke,
    rounded,
)
from raftviz.ui.base.theme.sizes import FLOOR_CORNER_PX
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.stage.bug_badge import even_lines
from raftviz.ui.stage.model.sides import SideState
from raftviz.ui.stage.ring import symbol_data
from raftviz.ui.stage.ring.layout_types import (
    SMALLEST_FONT,
    Platform,
    bar_font,
    line_height,
    small_font,
)

OUTLINE_GAP = 3.2
"""The distance in pixels between a server and the middle of its outline."""


def floor(box: Box, theme: Theme) -> Drawing:
    """Draw the tinted area on which the ring stands."""
    yield Figure(rounded(box, FLOOR_CORNER_PX), fill=theme.floor)


def server_outline(face: symbol_data.ServerFace) -> Contour:
    """Return a line that follows the shape of a server at a distance."""
    return cluster_symbols.body_contour((0, 0), face.body + OUTLINE_GAP, face.form)


def server(face: symbol_data.ServerFace, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a server: the shape of its role in the color of its term, with its name and its words."""
    yield cluster_symbols.server_body((0, 0), face.body, face.form, face.color, theme)
    if face.is_broken:
        yield Figure(server_outline(face), round_stroke(theme.broken, 3 * theme.stroke))
    yield from server_words(face, theme, typeface)


def server_words(face: symbol_data.ServerFace, theme: Theme, typeface: Typeface) -> Drawing:
    """Write the name and the lines below it. A crashed server has a bar behind its word, or else its name."""
    ink = cluster_symbols.body_ink(face.form, face.color, theme)
    has_name, is_crashed = face.radius >= 0.6 * SMALLEST_FONT, face.form == "crashed"
    small = bar_font(face.font, face.radius) if face.has_bar else small_font(face.font)
    if is_crashed and not face.lines:
        bar = Box.around(0, 0, face.radius + 1, min(0.7 * face.radius, 0.7 * face.font))
        yield Figure(rounded(bar, bar.h / 5), fill=theme.text)
        ink = theme.surface
    if not has_name:
        return
    least = min(face.font, max(SMALLEST_FONT, int(1.2 * face.radius)))
    size = max(least, int((0.44 if face.lines[1:] else 0.56) * face.radius))
    name, most = face.name, (1.5 if face.lines[1:] else 1.7) * face.radius
    # The names in recordings can be long.
    if (wide := typeface.width(name, size, bold=True)) > most:
        size = max(SMALLEST_FONT, int(size * most / wide))
        name = typeface.without_middle(name, size, max(most + 4, 2.2 * size), bold=True)
    pitch = 1.05 * small + (2 if face.has_bar else 0)
    y = -0.5 * small * len(face.lines) - 0.5
    yield typeface.around(name, (0, y), size, ink, bold=True)
    y += 0.36 * size + 0.78 * small
    for at, line in enumerate(face.lines):
        if face.has_bar and not at:
            half = max(face.body + 2, typeface.width(line, small, bold=True) / 2 + 3)
            bar = Box.around(0, y + 2, min(half, face.radius + 12), 0.68 * small)
            if is_crashed:
                yield from cluster_symbols.dark_bar(line, bar, small, theme, typeface)
            else:
                yield Figure(rounded(bar, bar.h / 4), fill=theme.surface)
                yield typeface.in_box(line, bar, small, theme.text)
        else:
            yield typeface.around(
                line, (0, y + at * pitch + (2 if face.has_bar else 0)), small, ink
            )


def tally_tail(tail: LineSegment, color: int, theme: Theme) -> Drawing:
    """Draw the pointed tail with which a tally touches its server."""
    (dx, dy), (x, y), line = tail.direction, tail[:2], theme.term(color).line
    corners = (x - 5 * dy, y + 5 * dx), tail[2:], (x + 5 * dy, y - 5 * dx)
    yield Figure(polygon(corners), round_stroke(line, 1), line)


def tally(sign: symbol_data.TallySign, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a tally without its labels. If its empty slots are hidden, it has no border, so it does not look full."""
    form, colors = sign.form, theme.term(sign.color)
    border = None if sign.tally.hides_need else round_stroke(colors.line, theme.stroke)
    box = Box.around(0, 0, sign.box.w / 2, sign.box.h / 2)
    yield Figure(rounded(box, form.pitch / 2 + form.padding), border, theme.surface)
    for row, (_, names, empty) in enumerate(sign.tally.rows):
        for slot, name in enumerate((*names, *[""] * empty)):
            yield from tally_slot(sign, name, form.slot_at(row, slot), theme, typeface)


def tally_slot(
    sign: symbol_data.TallySign, name: str, center: Point, theme: Theme, typeface: Typeface
) -> Drawing:
    """Draw a slot that a server has filled. Without a name, it's empty."""
    form, colors = sign.form, theme.term(sign.color)
    filled = colors.solid if form.has_names else colors.line
    disc = circle(*center, form.pitch / 2 - 1.5)
    yield Figure(disc, round_stroke(colors.line, 1.3), filled if name else theme.surface)
    if name and form.has_names:
        yield typeface.around(name, center, form.font, colors.on_solid, bold=True)


def tally_label(text: str, font: float, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw what a row of a tally counts."""
    yield typeface.around(text, (0, 0), font, theme.text, bold=True)


def server_label(text: str, box: Box, font: float, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw what an author calls a server, in the color that these words have on its card."""
    tint = theme.accent_soft
    yield Figure(rounded(Box.around(0, 0, box.w / 2, box.h / 2), 0.3 * font), fill=tint)
    yield typeface.around(text, (0, 0), font, theme.accent, bold=True, most=box.w)


def pause(at: Point, half: float, color: str) -> Drawing:
    """Draw two bars around a point, for a held message. ``half`` is half their height."""
    for x in (-0.6, 0.6):
        yield Figure(polylines(((x, -1), (x, 1)), size=half, at=at), Stroke(color, 0.62 * half))


def disk(x: float, y: float, half: float) -> tuple[Contour, Contour]:
    """Return the lid and the side of a disk at a point. ``half`` is half its width."""
    high = 0.87 * half
    lid = Box(x - half, y - high / 2, 2 * half, 0.55 * high)
    bottom = "arc", *lid.moved(0, high), 180, 180
    return oval(lid), (("move", *lid.at(0, 0.5)), bottom, ("line", *lid.at(1, 0.5)))


def planned_stroke(theme: Theme, width: float) -> Stroke:
    """Return the stroke of a cut that the user plans. Like each possible move, it is dashed and blue."""
    return round_stroke(theme.accent, width * theme.stroke, 3, 3)


def _side_tint(sign: symbol_data.SideSign, theme: Theme) -> str:
    """Return the color of a region. A plan shades only the servers that it would cut off from the rest."""
    if sign.is_planned:
        return blend(theme.floor, theme.accent, 0.06 if sign.number > 1 else 0.0)
    return theme.side(sign.number)


def side(sign: symbol_data.SideSign, theme: Theme) -> Drawing:
    """Draw the region of a side between its tears."""
    yield Figure(polygon(sign.area.outline), fill=_side_tint(sign, theme))
    yield from side_tears(sign, theme)


def side_tears(sign: symbol_data.SideSign, theme: Theme) -> Drawing:
    """Draw the tears of a side, or the lines of a planned one."""
    if sign.is_planned:
        border = polylines(*((line[:2], line[2:]) for line in sign.area.tears))
        yield Figure(border, planned_stroke(theme, 2))
    else:
        yield from _tears(sign.area.tears, sign.font, theme)


def side_platform(platform: Platform, sign: symbol_data.SideSign, theme: Theme) -> Drawing:
    """Draw the part of a side on which its clients stand. Only its upper corners are round."""
    box = platform.box
    lower = box._replace(y=box.y + box.h / 2, h=box.h / 2 + 0.5)
    for part in rounded(box, box.h / 4), rounded(lower, 0):
        yield Figure(part, fill=_side_tint(sign, theme))
    if platform.tears:
        yield from _tears(platform.tears, sign.font, theme)


def _tears(lines: Iterable[LineSegment], size: float, theme: Theme) -> Drawing:
    tear = polylines(*(_zigzag(line, size) for line in lines))
    yield Figure(tear, round_stroke(theme.floor, 0.6 * size))
    yield Figure(tear, round_stroke(theme.text, 1.4 * theme.stroke))


def side_words(sign: symbol_data.SideSign, theme: Theme, typeface: Typeface) -> Drawing:
    """Write the size of a side, and whether it can commit. With little room, write only the latter."""
    area, box, size, step = sign.area, sign.area.caption, sign.font, line_height(sign.font)
    sizes: tuple[str, ...] = (sign.side.short_size_words,)
    if all(_fits_in_full(state, place, size, typeface) for state, place in sign.all_captions):
        sizes = sign.side.size_words, *sizes
    verdict = (sign.side.verdict,) if sign.side.verdict else ()
    lines: list[tuple[str, ...]] = [sizes, verdict]
    is_too_wide = typeface.width(sizes[-1], size, bold=True) > box.w
    main = sign.side.verdict or sizes[-1]
    is_wrapped = box.h >= 2 * step and typeface.width(main, size, bold=True) > box.w
    if is_wrapped:
        lines = [(line,) for line in even_lines(main, 2)]
        if any(typeface.width(line, size, bold=True) > box.w for (line,) in lines):
            return  # One line alone could say the opposite.
    elif box.h < 2 * step or not verdict or is_too_wide:
        lines = [(*map(sign.side.with_verdict, sizes), *verdict, *sizes)]
    left_gap, right_gap = box.x - area.box.x, area.box.at(1, 0)[0] - box.x - box.w
    align = (1 if left_gap > size else 0) - (1 if right_gap > size else 0)
    ink = theme.accent if sign.is_planned else theme.text
    for at, texts in enumerate(lines):
        is_bold = is_wrapped or not (at and verdict)
        fitting = (text for text in texts if typeface.width(text, size, bold=is_bold) <= box.w)
        if text := next(fitting, ""):
            line = Box(box.x, box.y + at * step, box.w, step)
            words = typeface.in_box(text, line, size, ink, bold=is_bold, align=align)
            backing = rounded(line._replace(x=words.x, w=words.width), 0.4 * size)
            yield Figure(backing, fill=_side_tint(sign, theme))
            yield words


def _fits_in_full(state: SideState, box: Box, size: float, typeface: Typeface) -> bool:
    """Return whether a side has room for the long form of its size."""
    if state.size_words == state.short_size_words:
        return True
    first_line = state.words if box.h < 2 * line_height(size) else state.size_words
    return typeface.width(first_line, size, bold=True) <= box.w


def _zigzag(line: LineSegment, size: float) -> Iterator[Point]:
    (dx, dy), teeth = line.direction, 1 + round(dist(line[:2], line[2:]) / (0.7 * size))
    for tooth in range(teeth + 1):
        x, y = line.at(tooth / teeth)
        aside = 0.17 * size * (-1) ** tooth if 0 < tooth < teeth else 0.0
        yield x - aside * dy, y + aside * dx
