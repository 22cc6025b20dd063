"""Draws the symbols of servers, clients and sides.

A side has the coordinates of the diagram. The other symbols are centered on the point (0, 0).
"""

from collections.abc import Iterator
from math import dist, floor

from raftviz.core.sim.host import Status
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
    segment,
)
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.stage.ring import symbol_data
from raftviz.ui.stage.ring.layout_types import SMALLEST_FONT, line_height, small_font

BUTTON_CORNER = 9.0
"""The radius in pixels of the corners of a client that contains a button."""

CROWN = (-0.8, 0.62), (-1, -0.5), (-0.42, 0.1), (0, -0.72), (0.42, 0.1), (1, -0.5), (0.8, 0.62)


def tick(size: float, at: Point) -> Contour:
    """Return the contour of a check mark. It is 1.15 times as wide as ``size``."""
    return polylines(((-0.55, 0.05), (-0.12, 0.48), (0.6, -0.42)), size=size, at=at)


def cross(size: float, at: Point) -> Contour:
    """Return the contour of a cross. ``size`` is half its width."""
    return polylines(((-1, -1), (1, 1)), ((1, -1), (-1, 1)), size=size, at=at)


def crown(face: symbol_data.ServerFace, theme: Theme) -> Drawing:
    """Draw the crown of a leader. Its outline shows while it is not yet on the leader's disc."""
    colors, half = theme.term(face.color), crown_size(face) / 2
    path = polygon(CROWN, size=half)
    inks = (
        (colors.solid, colors.on_solid) if face.has_crown_inside else (theme.surface, colors.line)
    )
    yield Figure(path, round_stroke(inks[0], 0.42 * half))
    yield Figure(path, fill=inks[1])


def crown_size(face: symbol_data.ServerFace) -> float:
    """Return the width of a leader's crown."""
    return 1.05 * face.font if face.has_crown_inside else 0.8 * face.radius


def server(face: symbol_data.ServerFace, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a server: a disc in the color of its term, which is filled for a leader, and pale otherwise."""
    colors, disc = theme.term(face.color), circle(0, 0, face.radius)
    fill, ink = (colors.solid, colors.on_solid) if face.has_crown else (colors.fill, colors.on_fill)
    outline = round_stroke(blend(fill, colors.line, 0.8 if theme.stroke > 1 else 0.25), 1.0)
    if face.status is Status.CRASHED:
        fill, ink = theme.surface, theme.muted
        outline = round_stroke(theme.muted, 1.6 * theme.stroke, 0.01, 3)
    elif face.has_crown and theme.dark:
        outline = round_stroke(colors.line, theme.stroke)
    elif face.role == "not a member":
        fill, outline = theme.surface, round_stroke(theme.faint, theme.stroke)
    yield Figure(disc, fill=fill)
    yield Figure(disc, outline)
    if face.is_broken:
        yield Figure(circle(0, 0, face.radius + 5), round_stroke(theme.broken, 2.6 * theme.stroke))
    yield from _write_in_server(face, typeface, ink)


def _write_in_server(face: symbol_data.ServerFace, typeface: Typeface, ink: str) -> Drawing:
    if face.radius < 0.6 * SMALLEST_FONT:
        return
    room, pitch = face.radius / face.font, (0.95 if len(face.lines) > 1 else 1.0) * face.font
    size = face.font * min(1.4, max(1.0, 0.52 * room))
    y = pitch * (0.6 * face.has_crown_inside - len(face.lines)) / 2 - 0.5
    name, most = face.name, (1.5 if len(face.lines) > 1 else 1.8) * face.radius
    # The names in recordings can be long.
    if (wide := typeface.width(name, size, bold=True)) > most:
        size = max(SMALLEST_FONT, floor(size * most / wide))
        name = typeface.without_middle(name, size, max(most + 4, 2.2 * size), bold=True)
    yield typeface.around(name, (0, y - 1.5 * bool(face.lines)), size, ink, bold=True)
    for at, line in enumerate(face.lines, start=1):
        yield typeface.around(line, (0, y + at * pitch + 0.5), small_font(face.font), ink)


def tally(sign: symbol_data.TallySign, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a tally without its labels. If its empty slots are hidden, it has no border, so it does not look full."""
    form, colors = sign.form, theme.term(sign.color)
    border = None if sign.tally.hides_need else round_stroke(colors.line, theme.stroke)
    box = Box.around(0, 0, sign.box.w / 2, sign.box.h / 2)
    yield Figure(rounded(box, form.pitch / 2 + form.padding), border, theme.surface)
    rim = round_stroke(colors.line, 1.3)
    filled = colors.solid if form.has_names else colors.line
    for at, (_, names, empty) in enumerate(sign.tally.rows):
        for slot in range(len(names) + empty):
            center, is_filled = form.slot_at(at, slot), slot < len(names)
            disc = circle(*center, form.pitch / 2 - 1.5)
            yield Figure(disc, rim, filled if is_filled else theme.surface)
            if is_filled and form.has_names:
                yield typeface.around(names[slot], center, form.font, colors.on_solid, bold=True)


def tally_label(text: str, font: float, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw what a row of a tally counts."""
    yield typeface.around(text, (0, 0), font, theme.text, bold=True)


def server_label(text: str, box: Box, font: float, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw what an author calls a server, in the color that these words have on its card."""
    tint = blend(theme.surface, theme.accent, 0.1)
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
        return blend(theme.surface, theme.accent, 0.06 * (sign.number > 1))
    return theme.side(sign.number)


def side(sign: symbol_data.SideSign, theme: Theme) -> Drawing:
    """Draw the region of a side between its tears."""
    area, size, (first, second) = sign.area, sign.font, sign.area.tears
    yield Figure(polygon(area.outline), fill=_side_tint(sign, theme))
    if sign.is_planned:
        border = polylines(*((line[:2], line[2:]) for line in area.tears))
        yield Figure(border, planned_stroke(theme, 2))
        return
    tear = polylines(_zigzag(first, size), _zigzag(second, size))
    yield Figure(tear, round_stroke(theme.surface, 0.6 * size))
    yield Figure(tear, round_stroke(theme.text, 1.4 * theme.stroke))


def side_words(sign: symbol_data.SideSign, theme: Theme, typeface: Typeface) -> Drawing:
    """Write the size of a side, and whether it can commit. With little room, write only the latter."""
    area, box, size, step = sign.area, sign.area.caption, sign.font, line_height(sign.font)
    sizes, verdicts = (sign.side.size_words, sign.side.short_size_words), sign.side.verdicts
    lines = [sizes, verdicts]
    if box.h < 2 * step or not verdicts:
        both = (f"{words}: {verdict}" for words in sizes for verdict in verdicts)
        lines = [(*both, *verdicts, *sizes)]
    align = (box.x - area.box.x > size) - (area.box.at(1, 0)[0] - box.x - box.w > size)
    if not area.surrounds(box):
        # Across the tear, the words can stand beside a server of the other side.
        lines[0] = *sign.side.named_words, *lines[0]
        align, edge = 0, Stroke(theme.muted, theme.stroke)
        yield Figure(rounded(box.grown(2, 1), 0.4 * size), edge, _side_tint(sign, theme))
    ink = theme.accent if sign.is_planned else theme.text
    for at, texts in enumerate(lines):
        fitting = (text for text in texts if typeface.width(text, size, bold=not at) <= box.w)
        if text := next(fitting, ""):
            line = Box(box.x, box.y + at * step, box.w, step)
            words = typeface.in_box(text, line, size, ink, bold=not at, align=align)
            backing = rounded(line._replace(x=words.x, w=words.width), 0.4 * size)
            yield Figure(backing, fill=_side_tint(sign, theme))
            yield words


def _zigzag(line: LineSegment, size: float) -> Iterator[Point]:
    (dx, dy), teeth = line.direction, 1 + round(dist(line[:2], line[2:]) / (0.7 * size))
    for tooth in range(teeth + 1):
        (x, y), aside = line.at(tooth / teeth), 0.17 * size * (-1) ** tooth * (0 < tooth < teeth)
        yield x - aside * dy, y + aside * dx


def client(sign: symbol_data.ClientSign, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a client: its name, and below it what it waits for or got. A broken receipt is red."""
    (wide, high), state, size = sign.half, sign.client, small_font(sign.font)
    fill, edge, inks = theme.raised, theme.edge, (theme.text, theme.muted)
    if state.is_broken:
        fill, edge, inks = theme.broken, theme.broken, (theme.surface, theme.surface)
    most, texts = 2 * wide - 8, state.statuses
    fitting = (text for text in texts if high >= 1.1 * size and typeface.width(text, size) <= most)
    status = next(fitting, "")
    # A status that fills the width needs tighter corners.
    corner = min(wide, high, 2.5 * (wide - typeface.width(status, size) / 2))
    contour = rounded(Box.around(0, 0, wide, high), BUTTON_CORNER if sign.button else corner)
    yield Figure(contour, round_stroke(edge, theme.stroke), fill)
    if sign.button:
        yield from _client_line(sign, typeface, inks)
        return
    if 2 * high < size or most < size:
        return
    y = 0.58 * size * bool(status)
    yield from _client_name(sign, (0, -y), typeface, inks[0])
    if status:
        yield typeface.around(status, (0, y), size, inks[1])


def _client_line(
    sign: symbol_data.ClientSign, typeface: Typeface, inks: tuple[str, str]
) -> Drawing:
    """Write the name and the status of a client in one line, above its button."""
    (wide, high), name, size = sign.half, sign.client.name, small_font(sign.font)
    most, used = 2 * wide - 4, typeface.width(name, size, bold=True) + 0.3 * size
    fitting = (text for text in sign.client.statuses if used + typeface.width(text, size) <= most)
    x, y = 0.0, -high / 2
    if status := next(fitting, ""):
        x = -(typeface.width(status, size) + 0.3 * size) / 2
        yield typeface.around(status, (used / 2, y), size, inks[1])
    yield from _client_name(sign, (x, y), typeface, inks[0])


def _client_name(
    sign: symbol_data.ClientSign, center: Point, typeface: Typeface, ink: str
) -> Drawing:
    """Write the name of a client. If its entry was deleted, the name is struck through like that tile."""
    size, most, y = small_font(sign.font), 2 * sign.half[0] - 4, center[1]
    name = typeface.around(sign.client.name, center, size, ink, bold=True, most=most)
    yield name
    if sign.client.is_deleted:
        yield Figure(
            segment((name.x - 2, y), (name.x + name.width + 1, y)), round_stroke(ink, 0.1 * size)
        )
