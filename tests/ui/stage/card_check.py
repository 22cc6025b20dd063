"""Checks that each text of a card lies inside it, overlaps no other text, and is not cut."""

from itertools import combinations

from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.snapshot_frame import SnapshotLook
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.pieces import CardLook, FlagLook, MachineLook, NoteLook, SessionsLook


class CardCheck:
    """Finds the faults of the cards in one font. It draws equal pieces only once."""

    def __init__(self, family=""):
        self._typeface, self._drawn = QtTypeface(family), {}

    def faults(self, pieces):
        """Yield the kind of each fault, and its text."""
        cards = {piece.box: [] for piece in pieces if isinstance(piece.look, CardLook)}
        top, bottom = min(cards).y, max(cards).at(0, 1)[1]
        for piece in pieces:
            if not top <= (y := piece.box.at(0, 0.5)[1]) <= bottom:
                continue
            card, texts = max(card for card in cards if card.y <= y), self._texts(piece)
            cards[card] += texts
            if (
                isinstance(piece.look, NoteLook)
                and not texts
                and _must_show(piece.look, card, pieces)
            ):
                yield "missing", piece.look.note.lines[0]
            for text, box in texts:
                if not (card.contains(box.x, box.y) and card.contains(*box.at(1, 1))):
                    yield "outside", text
                if _is_cut(text, piece.look):
                    yield "cut", text
        for texts in cards.values():
            for (text, box), (other_text, other) in combinations(texts, 2):
                if box.touches(other):
                    yield "overlap", f"{text} / {other_text}"

    def read(self, pieces, grid):
        """Return the server, the piece and the painted texts for each piece in a card."""
        return [
            (row + 1, piece, [text for text, _ in self._texts(piece)])
            for piece in pieces
            if (row := grid.row_at(piece.box.at(0, 0.5)[1])) is not None
        ]

    def _texts(self, piece):
        key = piece.look, piece.box
        if key not in self._drawn:
            self._drawn[key] = [
                (part.text, Box(part.x, part.y - 0.75 * part.size, part.width, 0.9 * part.size))
                for part in draw_look(*key, LIGHT, self._typeface)
                if isinstance(part, Label) and part.text
            ]
        return self._drawn[key]


def is_waiting_read(look):
    """Return whether a look is the flag of an unanswered read, which takes the place of all lines but a harm."""
    return isinstance(look, FlagLook) and not look.flag.is_answered


def _must_show(look, card, pieces):
    beside = (piece.look for piece in pieces if card.contains(*piece.box.at(0.5, 0.5)))
    return look.note.harm_lines or not any(map(is_waiting_read, beside))


def _is_cut(text, look):
    """Return whether a text ends in an ellipsis, although no user wrote it."""
    if not text.endswith("…") or text in getattr(look, "lines", ()):
        return False
    if isinstance(look, SessionsLook) and text == "…":
        return not look.omitted
    written = []
    if isinstance(look, TileLook) and not (look.is_configuration or look.is_no_op):
        written = [look.text]
    elif isinstance(look, MachineLook):
        written = [value.text for value in look.machine.values]
    elif isinstance(look, SnapshotLook):
        written = [part.wordings[0] for part in look.parts]
    return not any(whole.startswith(text[:-1]) for whole in written)
