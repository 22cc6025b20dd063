"""The shapes that move on the ring: parts of its symbols, and signs that exist only during a motion."""

from functools import partial

from raftviz.ui.base.theme.cluster_symbols import server_body
from raftviz.ui.base.theme.primitives import Drawing, Figure, Label, Stroke, Typeface, circle
from raftviz.ui.base.theme.shape import Shape
from raftviz.ui.base.theme.theme import LIGHT, Theme, blend
from raftviz.ui.stage.ring import glyphs, message_glyphs, shapes
from raftviz.ui.stage.ring.client_glyph import client_drawings
from raftviz.ui.stage.ring.symbol_data import ClientSign, ServerFace, TallySign


def body(face: ServerFace) -> Shape:
    """Return a server without its words."""

    def draw(theme: Theme, _: Typeface) -> Drawing:
        yield server_body((0, 0), face.body, face.form, face.color, theme)

    return shapes.disc(face)._replace(key=("body", face.body, face.form, face.color), draw=draw)


def words(face: ServerFace) -> Shape:
    """Return the words in a server."""
    return shapes.disc(face)._replace(key=("words", face), draw=partial(glyphs.server_words, face))


def ripple(face: ServerFace) -> Shape:
    """Return the soft ring that leaves a server."""
    wide = 0.45 * face.radius

    def draw(theme: Theme, _: Typeface) -> Drawing:
        color = blend(theme.floor, theme.term(face.color).line, 0.35)
        yield Figure(circle(0, 0, face.radius + wide / 2), Stroke(color, wide))

    side = 2 * round(face.radius + wide + 1)
    return Shape(("ripple", face.radius, face.color), side, side, draw)


def slot(sign: TallySign, name: str) -> Shape:
    """Return a slot of a tally. Without a name, it's empty."""
    draw, side = partial(glyphs.tally_slot, sign, name, (0, 0)), 2 * round(sign.form.pitch / 2)
    return Shape(("slot", sign.form, sign.color, name), side, side, draw)


def cross(size: float) -> Shape:
    """Return the cross of a lost message, for tokens of this size."""
    side = 2 * round(1.5 * size + 4)
    return Shape(
        ("cross", size), side, side, lambda theme, _: message_glyphs.loss_cross((0, 0), size, theme)
    )


def client_and_ticket(sign: ClientSign, typeface: Typeface) -> tuple[Shape, Shape] | None:
    """Return a client without its answer, and that answer. Return None if it has no room for one."""
    labels = [part for part in client_drawings(sign, LIGHT, typeface)[1] if isinstance(part, Label)]
    if not labels:
        return None
    whole, text = shapes.client(sign)[0]._replace(about=""), labels[0]
    center = round(text.x + text.width / 2), round(text.y - 0.35 * text.size)
    figure = whole._replace(
        key=("figure", whole.key), draw=lambda *style: client_drawings(sign, *style)[0]
    )
    ticket = whole._replace(
        key=("ticket", whole.key), draw=lambda *style: client_drawings(sign, *style)[1]
    )
    return figure, ticket._replace(center=center)
