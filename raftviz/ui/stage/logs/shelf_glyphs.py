"""Draws a card's memory and disk, a pending write, and the messages that wait for the write."""

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import Drawing, Figure, Stroke, Typeface, polygon, rounded
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.base.theme.sizes import CARD_CORNER_PX
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.base.theme.tile_shape import corner_of
from raftviz.ui.stage.logs.card_glyphs import first_fitting, stripes
from raftviz.ui.stage.logs.pieces import QueueLook, SavingLook, ShelfLook


def draw_shelf_part(
    look: ShelfLook | SavingLook | QueueLook, box: Box, theme: Theme, typeface: Typeface
) -> Drawing:
    """Draw a shelf, a write or a waiting message."""
    if isinstance(look, ShelfLook):
        return _shelf(look, box, theme, typeface)
    if isinstance(look, SavingLook):
        return _saving(look, box, theme, typeface)
    return _queued(look, box, theme, typeface)


def _shelf(look: ShelfLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw “memory” or “disk” above the term and the vote. The disk also gets a background."""
    size, (term, vote) = look.size, look.values
    if look.head:
        ground = blend(theme.raised, theme.muted, 0.13)
        edge = Stroke(theme.edge, 1) if theme.stroke > 1 else None
        yield Figure(rounded(box.grown(-0.5, -0.5), CARD_CORNER_PX - 3), edge, ground)
        box = box.grown(0, -2)._replace(x=box.x + look.indent, w=look.head)
    box = box.grown(0, min(0, (1.12 if look.head else 1.3) * size - box.h / 2))
    upper = box._replace(h=box.h / 2)
    yield typeface.in_box(look.title, upper, size, theme.text, bold=True, align=-1)
    line = upper.moved(0, upper.h)
    if look.is_empty:
        yield typeface.in_box("empty", line, size, theme.muted, align=-1)
    if term and typeface.width(f"{term} · {vote}", size) > line.w:
        term = short_terms(f"t{look.term}")
    words = typeface.in_box(
        " · ".join(filter(None, (term, vote))), line, size, theme.text, align=-1
    )
    if look.unsaved.term:
        yield from stripes(line._replace(w=typeface.width(term, size)), theme)
    if look.unsaved.vote:
        wide = typeface.width(vote, size)
        yield from stripes(line._replace(x=words.x + words.width - wide, w=wide), theme)
    yield words


def _saving(look: SavingLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a pending write as an outline that fills up from the left."""
    inner, line = box.grown(-0.5, -0.5), theme.term(look.term).line
    yield Figure(rounded(inner, corner_of(inner)), fill=theme.surface)
    if look.share:
        done = inner._replace(w=look.share * inner.w)
        yield Figure(rounded(done, corner_of(done)), fill=blend(theme.surface, line, 0.35))
    yield Figure(rounded(inner, corner_of(inner)), Stroke(line, theme.stroke))
    word = first_fitting(("saving", "…"), look.size, box.w, typeface)
    yield typeface.in_box(word, box, look.size, theme.text)


def _queued(look: QueueLook, box: Box, theme: Theme, typeface: Typeface) -> Drawing:
    """Draw a waiting message that points to the right. A request is filled, as on the ring."""
    size, colors = look.size, theme.term(look.term)
    if look.has_bar:
        box = box._replace(w=box.w - 0.7 * size)
        yield Figure(rounded(box._replace(x=box.x + box.w, w=0.25 * size), 1), fill=theme.text)
    body = box.grown(0, -1)._replace(x=box.x + 1, w=box.w - 0.7 * size)
    nose = box.x + box.w - 2, box.y + box.h / 2
    corners = body.at(0, 0), body.at(1, 0), nose, body.at(1, 1), body.at(0, 1)
    fill, ink = (colors.solid, colors.on_solid) if look.is_request else (theme.surface, theme.text)
    yield Figure(polygon(corners), Stroke(colors.line, 1.2 * theme.stroke), fill)
    yield typeface.in_box(look.text, body._replace(w=body.w + 0.3 * size), size, ink)
