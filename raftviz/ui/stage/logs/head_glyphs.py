"""Draws the beginning of a card: the server's symbol as on the ring, and beside it the role, the term and the vote."""

from msgspec.structs import replace

from raftviz.ui.base.theme.cluster_symbols import (
    body_contour,
    body_ink,
    crown,
    dark_bar,
    server_body,
)
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Drawing, Figure, Typeface, round_stroke
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.base.theme.sizes import DETAIL_PX, ROLE_PX
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.logs.card_glyphs import first_fitting, stripes
from raftviz.ui.stage.logs.grid import SYMBOL
from raftviz.ui.stage.logs.pieces import HeadLook
from raftviz.ui.stage.model.cards.heads import RowHead

_TWO_LINES, _SPACE, _NAMELESS = 2.35, 0.4, 0.55
"""In text sizes: the least height of two lines, the gap between words, and the radius of a symbol without a name."""

_LOW_LINE = 1.8
"""In text sizes: the least height of a card of one line whose role is larger than its term."""

LONGEST_NAME = 3
"""A name with more characters stands beside its symbol."""


def draw_head(look: HeadLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw the symbol and the role, and below the role the term and the vote. A low card has only one line."""
    head, size = look.head, look.size
    radius, has_name = _radius(look, box, typeface)
    if head.form:
        yield from _symbol(look, box, radius, theme, typeface, has_name=has_name)
        indent = 2 * radius + (_SPACE + 0.1) * size
        box = box._replace(x=box.x + indent, w=box.w - indent)
    name = "" if has_name else head.name
    if not (head.stored and box.h >= _TWO_LINES * size):
        term = short_terms(f"t{head.term_text}") if head.term_text else ""
        yield from _title(look, name, term, box, theme, typeface, is_low=box.h < _TWO_LINES * size)
        return
    lower = box
    if name or head.label or head.role or head.site:
        lines = box.grown(0, min(0, 1.4 * size - box.h / 2))
        upper = lines._replace(h=0.54 * lines.h)
        lower = lines._replace(y=lines.y + upper.h, h=lines.h - upper.h)
        if wide := _lower_label_width(head, name, size, box.w, typeface):
            yield typeface.in_box(head.label, lower, size, theme.accent, bold=True, align=-1)
            lower = lower._replace(x=lower.x + wide, w=lower.w - wide)
        titled = replace(look, head=replace(head, label="")) if wide else look
        yield from _title(titled, name, "", upper, theme, typeface)
    heads = head, *look.crowded
    if not all(_fits_vote(it, name and it.name, size, box.w, typeface) for it in heads):
        head = replace(head, vote="")
    stored = first_fitting(head.stored_wordings, size, lower.w, typeface)
    if look.is_unsaved:
        yield from stripes(lower._replace(w=typeface.width(stored, size)), theme)
    ink = theme.text if look.is_unsaved else theme.muted
    yield typeface.in_box(stored, lower, size, ink, align=-1)


def draw_symbol(look: HeadLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw only the symbol."""
    radius, has_name = _radius(look, box, typeface)
    return _symbol(look, box, radius, theme, typeface, has_name=has_name)


def _radius(look: HeadLook, box: Box, typeface: Typeface) -> tuple[float, bool]:
    """Return the radius of the symbol, and whether the name stands in it. Neither depends on the role."""
    name, size = look.longest_name or look.head.name, look.size
    radius = min(SYMBOL * size / 2, max(0.4 * box.h, min(0.85 * size, box.h / 2 + 1)))
    fits = len(name) <= LONGEST_NAME and typeface.width(name, size, bold=True) <= 2 * radius
    return (radius, True) if fits and look.head.form else (_NAMELESS * size, False)


def _symbol(
    look: HeadLook, box: Box, radius: float, theme: Theme, typeface: Typeface, *, has_name: bool
) -> Drawing:
    head, form = look.head, look.head.form or "blank"
    x, y = box.x + radius, box.y + box.h / 2 + min(0.12 * radius, max(0, box.h / 2 - radius))
    reach = 1.1 * radius if form in ("candidate", "pre-candidate") else radius
    yield server_body((x, y), reach, form, head.term, theme)
    if head.is_broken:
        outline = round_stroke(theme.broken, 2.5 * theme.stroke)
        yield Figure(body_contour((x, y), reach, form), outline)
    if form == "leader" and box.h >= _TWO_LINES * look.size:
        half = max(0.56 * radius, 0.42 * look.size)
        yield crown((x, max(y - radius - 0.2 * half, box.y - 3 + 0.68 * half)), half, theme)
    if has_name:
        large = round(0.88 * radius)
        fits = typeface.width(head.name, large, bold=True) <= 1.6 * radius
        size, ink = max(look.size, large if fits else 0.0), body_ink(form, head.term, theme)
        yield typeface.around(head.name, (x, y), size, ink, bold=True)


def _title(
    look: HeadLook,
    name: str,
    term: str,
    line: Box,
    theme: Theme,
    typeface: Typeface,
    *,
    is_low: bool = False,
) -> Drawing:
    """Draw a name, the label, the role, a short term and the site in one line, as far as they fit.

    A low card has no room above its symbol, so its crown follows the words.
    """
    head, small = look.head, look.size
    words = " ".join(filter(None, (name, head.label, head.role, term)))
    site = typeface.width(head.site, small) if head.site else 0
    size = round(small * ROLE_PX / DETAIL_PX)
    if (
        line.h < (_LOW_LINE * small if is_low else 1.15 * size)
        or typeface.width(words, size, bold=True) + site > line.w
    ):
        size = small
    name_ink = theme.broken if head.is_broken else theme.text
    for text, ink in ((name, name_ink), (head.label, theme.accent)):
        if text and line.w >= 2 * small:
            yield (drawn := typeface.in_box(text, line, size, ink, bold=True, align=-1))
            line = _after(line, drawn.width + _SPACE * small)
    is_bold = head.form in ("leader", "candidate", "pre-candidate")
    is_bold = is_bold and typeface.width(head.role, size, bold=True) <= line.w
    bar = typeface.width(head.role, small, bold=True) + 0.8 * small
    if head.form == "crashed" and head.role and bar <= line.w:
        box = line.grown(0, min(0, 0.66 * small - line.h / 2))._replace(w=bar)
        yield from dark_bar(head.role, box, small, theme, typeface)
        line = _after(line, bar + _SPACE * small)
    elif role := first_fitting((head.role, head.exclusion), size, line.w, typeface):
        yield (drawn := typeface.in_box(role, line, size, theme.text, bold=is_bold, align=-1))
        line = _after(line, drawn.width + _SPACE * small)
    for detail in (term, head.site):
        if detail and typeface.width(detail, small) <= line.w:
            base = line.moved(0, 0.35 * (size - small))
            yield (drawn := typeface.in_box(detail, base, small, theme.muted, align=-1))
            line = _after(line, drawn.width + _SPACE * small)
    if is_low and head.form == "leader" and line.w >= 1.1 * small:
        yield crown((line.x + 0.55 * small, line.y + line.h / 2), 0.55 * small, theme)


def _after(line: Box, taken: float) -> Box:
    return line._replace(x=line.x + taken, w=line.w - taken)


def _lower_label_width(
    head: RowHead, name: str, size: int, width: float, typeface: Typeface
) -> float:
    """Return the width that a label takes before the term, or 0 if it fits before the role."""
    words = " ".join(filter(None, (name, head.label, head.role)))
    if (
        not head.label
        or typeface.width(words, size, bold=True) + (size if head.is_crashed else 0.0) <= width
    ):
        return 0
    return min(width, typeface.width(head.label, size, bold=True) + _SPACE * size)


def _fits_vote(head: RowHead, name: str, size: int, width: float, typeface: Typeface) -> bool:
    free = width - _lower_label_width(head, name, size, width, typeface)
    return typeface.width(head.stored_wordings[-1], size) <= free
