"""The sizes of a diagram's symbols, tokens and words."""

from math import ceil

import attrs
from msgspec.structs import replace

from raftviz.core.changes.change import INTERRUPTIONS, SAVES
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.explain.wordings.message_words import DECIDING_FIELDS
from raftviz.raft.messages import ClientResponse
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.message_symbols import REQUESTS, shape_of
from raftviz.ui.base.theme.primitives import Typeface
from raftviz.ui.base.theme.theme import first_with_color
from raftviz.ui.stage.diagram.marks import ELECTIONS, entry_label
from raftviz.ui.stage.diagram.model import DiagramScope, EventMark, MessageArrow
from raftviz.ui.stage.model.messages import UNKNOWN_REQUEST, UNKNOWN_RESPONSE
from raftviz.ui.stage.ring.message_data import MessageFace, TokenTile
from raftviz.ui.stage.ring.token_faces import MARK, part_width, token_face, with_badges

FONT_PX, SLIDE_FONT_PX = 13, 18

WITH_SYMBOL = {
    *INTERRUPTIONS,
    *SAVES,
    *ELECTIONS,
    Kind.WIN,
    Kind.STEP_DOWN,
    Kind.COMMIT,
    Kind.INSTALL,
    Kind.SNAPSHOT,
}
"""The other marks are tiles or dots."""


@attrs.frozen
class DiagramSizes:
    """Measures in a typeface whose size is ``font`` pixels. Each box is centered on (0, 0)."""

    typeface: Typeface
    font: int = FONT_PX
    most_pitch: float = 6.5
    """The largest distance between two lanes, in text sizes."""

    @property
    def smaller(self) -> "DiagramSizes":
        """The sizes for a place that lacks room, such as the side column or the drawer."""
        return attrs.evolve(self, font=round(0.85 * self.font))

    def words(self, text: str) -> Box:
        """Return the room for the words of a mark."""
        return Box.around(
            0, 0, self.typeface.width(text, self.font, bold=True) / 2 + 1, 0.58 * self.font
        )

    def pill(self, text: str) -> Box:
        """Return the room for words with a border."""
        return self.words(text).grown(0.4 * self.font, 0.17 * self.font)

    def symbol(self, mark: EventMark | None) -> Box:
        """Return the room for the symbol of a mark, or for the dot at the end of an arrow."""
        if mark and mark.tile:
            return self.pill(mark.tile)
        radius = 0.2 if mark is None else 0.75 if mark.kind in WITH_SYMBOL else 0.35
        return Box.around(0, 0, radius * self.font, radius * self.font)

    def token(self, arrow: MessageArrow, scope: DiagramScope) -> MessageFace | None:
        """Return the stage's token, with the commands on its tiles. A ticket needs none."""
        flight, font, entries = arrow.flight, self.font, arrow.words.entries
        if (
            isinstance(flight.message, ClientResponse)
            and arrow.fate == "arrived"
            and not arrow.note
        ):
            return None
        shape, has_terms = shape_of(flight.message), scope.end.secrecy.shows_terms
        if flight.unknown & DECIDING_FIELDS:
            shape = UNKNOWN_REQUEST if shape in REQUESTS else UNKNOWN_RESPONSE
        term = (
            getattr(flight.message, "term", 0) if has_terms and "term" not in flight.unknown else 0
        )
        face = token_face(shape, term, replace(arrow.words, is_routine=False), font)
        if not entries:
            text = f"{face.text}, {arrow.note}" if arrow.note else face.text
            wide = self.words(text).w + (0.7 + MARK * bool(face.mark)) * font
            return replace(face, text=text, half_w=ceil(wide / 2))
        tiles = face.tiles
        if len(entries) <= 2 and not arrow.words.changes:
            tiles = tuple(
                TokenTile(entry_label(entry), first_with_color(entry.term)) for entry in entries
            )
        tiles = tiles if has_terms else tuple(TokenTile(tile.text, 0) for tile in tiles)
        wide = sum(part_width(tile.text, font) for tile in tiles) + 4
        return with_badges(
            replace(face, tiles=tiles, half_w=ceil(wide / 2), half_h=ceil(0.65 * font)), arrow.note
        )
