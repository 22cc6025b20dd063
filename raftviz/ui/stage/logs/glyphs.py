"""Draws the pieces of the rows. A symbol needs a look in ``pieces.py``, and a case in ``draw_look``."""

from itertools import starmap

from raftviz.ui.base.theme.answer_mark import BADGE, answer_ring
from raftviz.ui.base.theme.entry_tile import TileLook, corner_of, tile
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import (
    Drawing,
    Figure,
    Stroke,
    Typeface,
    circle,
    oval,
    polygon,
    polylines,
    rounded,
)
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.logs import pieces
from raftviz.ui.stage.logs.notes import wordings

_CROWN = ((0, 0.1), (0.28, 0.5), (0.5, 0), (0.72, 0.5), (1, 0.1), (0.88, 1), (0.12, 1))
_POINTERS = {
    "next_index": ((0.5, 0), (1, 1), (0, 1)),
    "read_index": ((0.5, 0), (1, 0.5), (0.5, 1), (0, 0.5)),
}
"""The outlines of signs, in parts of their width and height."""

_LINE = 1.25
"""The height of a line of text, as a multiple of its size."""


def draw_look(look: pieces.Look, box: Box, theme: Theme, typeface: Typeface) -> Drawing:  # noqa: C901 - one case for each look
    """Draw one piece in a box."""
    match look:
        case TileLook():
            yield from tile(box, look, theme, typeface)
        case pieces.TextLook(text, size, ink, align, bold):
            yield typeface.in_box(text, box, size, getattr(theme, ink), bold=bold, align=align)
        case pieces.OutlineLook(ink):
            inner = box.grown(-1, -1)
            outline = Stroke(getattr(theme, ink), 2 * theme.stroke)
            yield Figure(rounded(inner, corner_of(inner) + 1), outline)
        case pieces.AnswerLook(mark):
            inner = box.grown(-BADGE, -BADGE)
            yield from answer_ring(inner, mark, theme, corner_of(inner))
        case pieces.HeadLook():
            yield from _head(look, box, theme, typeface)
        case pieces.NoteLook():
            yield from _note(look, box, theme, typeface)
        case pieces.BracketLook():
            yield from _bracket(look, box, theme, typeface)
        case pieces.BlockLook():
            yield from _block(look, box, theme, typeface)
        case pieces.PointerLook(name):
            shape = polygon(starmap(box.at, _POINTERS[name])) if name in _POINTERS else oval(box)
            yield Figure(shape, Stroke(theme.surface), theme.text)
        case pieces.CapsuleLook():
            yield from _capsule(look, box, theme, typeface)


def _head(look: pieces.HeadLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw the bar, and beside it the name and the role. A low row has its term on the same line."""
    head, size, large = look.head, look.size, round(1.3 * look.size)
    color = theme.faint if head.is_crashed or not head.term else theme.term(head.term).line
    yield Figure(rounded(box._replace(w=size / 3).grown(0, -2), size / 6), fill=color)
    ink = theme.muted if head.is_crashed else theme.text
    line, role = Box(box.x + 0.85 * size, box.y, box.w - 0.85 * size, box.h), head.role
    label, taken = head.label, typeface.width(f"{head.name} {head.label}", size, bold=True)
    if head.stored and box.h >= 2.45 * size:
        line = line._replace(y=box.y + (box.h - 2.6 * size) / 2, h=1.4 * size)
        lower = line._replace(y=line.y + line.h, h=1.2 * size)
        role_width = typeface.width(role, size, bold=head.is_leader) + 1.4 * size * head.is_leader
        if label and taken + size + role_width > line.w:
            yield (words := typeface.in_box(label, lower, size, theme.accent, bold=True, align=-1))
            wide, label = words.width + 0.4 * size, ""
            lower = lower._replace(x=lower.x + wide, w=lower.w - wide)
        texts = head.stored_wordings
        stored = next((text for text in texts if typeface.width(text, size) <= lower.w), texts[-1])
        yield typeface.in_box(stored, lower, size, theme.muted, align=-1)
    elif head.term_text:
        both, large = f"{role} {short_terms(f't{head.term_text}')}".strip(), size
        fits = taken + 0.2 * size + typeface.width(both, size, bold=head.is_leader) <= line.w
        role = both if fits or not role else role
    name_ink = theme.broken if head.is_broken else ink
    name = typeface.in_box(head.name, line, large, name_ink, bold=True, align=-1)
    yield name
    x, right = name.x + name.width + 0.4 * size, line.x + line.w
    line = line.moved(0, 0.35 * (large - size))
    for text, text_ink in ((label, theme.accent), (role, ink)):
        if text and right - x >= 2 * size:
            is_bold, room = head.is_leader or text == head.label, line._replace(x=x, w=right - x)
            yield (words := typeface.in_box(text, room, size, text_ink, bold=is_bold, align=-1))
            x += words.width + 0.4 * size
    if head.is_leader and x + size <= right:
        crown = Box(x, line.at(0, 0.5)[1] - 0.42 * size, size, 0.8 * size)
        yield Figure(polygon(starmap(crown.at, _CROWN)), fill=color)


def _note(look: pieces.NoteLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw the longest wording that fits, with its first line in bold."""
    size, note, high = look.size, look.note, _LINE * look.size
    most, titles = max(1, int((box.h + 2) / high)), max(1, note.harm_lines)
    first = note.lines[:1]
    if len(note.lines) < most and typeface.width(first[0], size, bold=True) > box.w:
        words = first[0].split()
        halves = " ".join(words[: len(words) // 2]), " ".join(words[len(words) // 2 :])
        first = tuple(filter(None, halves))
        titles += len(first) - 1
    choices = [_joined([*wording], most) for wording in wordings(first + note.lines[1:])]
    fitting = (one for one in choices if all(typeface.width(text, size) <= box.w for text in one))
    lines = next(fitting, choices[-1])
    for at, text in enumerate(lines):
        room = box._replace(y=box.y + box.h / 2 + (at - len(lines) / 2) * high, h=high)
        ink = theme.broken if note.harm_lines else theme.text
        is_bold = at < titles and typeface.width(text, size, bold=True) <= box.w
        ink = ink if at < titles else theme.muted
        yield typeface.in_box(text, room, size, ink, bold=is_bold, align=-1)


def _joined(lines: list[str], most: int) -> list[str]:
    """Join the shortest neighbors until at most ``most`` lines are left."""
    while len(lines) > most:
        at = min(range(len(lines) - 1), key=lambda at: len(lines[at] + lines[at + 1]))
        lines[at : at + 2] = [f"{lines[at]} · {lines[at + 1]}"]
    return lines


def _bracket(look: pieces.BracketLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    label = typeface.in_box(look.text, box, look.size, theme.text, bold=True)
    (middle, y), gap = box.at(0.5, 0.5), label.width / 2 + 4 * bool(look.text)
    left, right, low = box.x + 1, box.x + box.w - 1, y + 0.45 * look.size
    arms = (
        ((left, low), (left, y), (max(left, middle - gap), y)),
        ((right, low), (right, y), (min(right, middle + gap), y)),
    )
    yield Figure(polylines(*arms), Stroke(theme.text, 1.5 * theme.stroke))
    yield label


def _block(look: pieces.BlockLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    fill, ink = (theme.muted, theme.surface) if look.is_solid else (theme.surface, theme.muted)
    inner = box.grown(-0.5, -0.5)
    yield Figure(rounded(inner, corner_of(inner)), Stroke(theme.muted, theme.stroke), fill)
    yield from _lines(look.lines, box, look.size, ink, typeface)
    if not look.lines:
        (x, y), step = box.at(0.5, 0.5), min(0.45 * look.size, box.w / 4.5)
        for at in (-1, 0, 1):
            yield Figure(circle(x + at * step, y, step / 4), fill=ink)


def _capsule(look: pieces.CapsuleLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    if look.kind == "link":
        yield typeface.in_box(look.lines[0], box, look.size, theme.accent, bold=True, align=-1)
        return
    line, fill, ink = {
        "plain": ("", "", theme.muted),
        "receipt": (theme.edge, theme.window, theme.text),
        "harm": (theme.broken, theme.broken, theme.surface),
        "conflict": (theme.broken, theme.surface, theme.broken),
        "button": (theme.edge, theme.surface, theme.text),
        "slot": (theme.accent, theme.surface, theme.accent),
        "offer": (theme.accent, theme.surface, theme.accent),
        "pointed": (theme.accent, theme.accent_soft, theme.accent),
    }[look.kind]
    if line:
        corner = min(box.h / 2 - 1, look.size if look.kind in ("receipt", "harm") else 6)
        outline = Stroke(line, theme.stroke, (4.0, 3.0) * (look.kind == "slot"))
        yield Figure(rounded(box.grown(-0.5, -0.5), corner), outline, fill)
    yield from _lines(look.lines, box, look.size, ink, typeface, bold=look.kind == "harm")


def _lines(
    lines: tuple[str, ...], box: Box, size: int, ink: str, typeface: Typeface, *, bold: bool = False
) -> Drawing:
    """Draw as many centered lines as fit."""
    high = 1.2 * size
    lines = lines[: max(1, int((box.h + 2) / high))]
    for at, text in enumerate(lines):
        room = Box(box.x + 1, box.y + box.h / 2 + (at - len(lines) / 2) * high, box.w - 2, high)
        yield typeface.in_box(text, room, size, ink, bold=bold)
