"""Lay out a chain of leaders: its title, a column for each leader, and the sentences below them."""

import attrs

from raftviz.core.session.staged_diagram import LeaderChain
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes

# These lengths are multiples of the text size.
_LINE, _GAP, _DISC, _ARROWS, _TILE_WIDTH, _TILE_HEIGHT = 1.3, 0.5, 2.6, 2.6, 5, 1.9

_LARGEST_ZOOM = 1.35


@attrs.frozen
class ChainText:
    """A placed line of text. ``align`` is -1 for left, and 0 for centered."""

    text: str
    box: Box
    align: int
    is_bold: bool


class ChainLayout:
    """The places of all parts of a chain, for one width and one size of text."""

    def __init__(self, chain: LeaderChain, width: float, sizes: DiagramSizes) -> None:
        self.chain, self.sizes = chain, sizes
        self.texts: list[ChainText] = []
        self.discs: list[Box] = []
        self.tiles: list[Box] = []
        font = sizes.font
        page = Box(font, _GAP * font, width - 2 * font, 0)
        y = self._write(chain.title, page, align=-1, bold=True)
        # The room for arrows is always reserved, so adding them after an answer moves nothing.
        y = self._place_leaders(page._replace(y=y + _ARROWS * font)) + _GAP * font
        for number, sentence in enumerate(chain.sentences, 1):
            self._write(f"{number}.", page._replace(y=y), align=-1, bold=True)
            y = self._write(sentence, Box(3 * font, y, page.w - 2 * font, 0), align=-1)
        self.height = y

    def _place_leaders(self, area: Box) -> float:
        """Place the columns, and return where the longest one ends."""
        font, pitch = self.sizes.font, area.w / len(self.chain.leaders)
        disc, tile_width = _DISC * font, min(_TILE_WIDTH * font, 0.85 * pitch)
        ends = []
        for at, leader in enumerate(self.chain.leaders):
            column = Box(area.x + at * pitch + 2, area.y + disc + _GAP * font, pitch - 4, 0)
            x = column.at(0.5, 0)[0]
            self.discs.append(Box(x - disc / 2, area.y, disc, disc))
            y = self._write(leader.name, column, bold=True)
            self.tiles.append(Box(x - tile_width / 2, y, tile_width, _TILE_HEIGHT * font))
            y += (_TILE_HEIGHT + _GAP) * font
            ends.append(self._write(leader.note, column._replace(y=y)))
        return max(ends)

    def _write(self, text: str, area: Box, *, align: int = 0, bold: bool = False) -> float:
        """Place a paragraph at the top of an area, and return where the next thing can begin."""
        font, lines = self.sizes.font, [""]
        for part in self.sizes.typeface.line_parts(text):
            if lines[-1] and self.sizes.words((lines[-1] + part).rstrip(), bold=bold).w > area.w:
                lines.append("")
            lines[-1] += part
        box = area._replace(h=_LINE * font)
        for line in lines:
            self.texts.append(ChainText(line.rstrip(), box, align, bold))
            box = box.moved(0, box.h)
        return box.y + _GAP * font


def fit_chain(chain: LeaderChain, width: float, height: float, sizes: DiagramSizes) -> ChainLayout:
    """Return the layout with the largest text that fits, because slides and paper cannot scroll."""
    for font in range(round(_LARGEST_ZOOM * sizes.font), 1, -1):
        layout = ChainLayout(chain, width, attrs.evolve(sizes, font=font))
        if layout.height <= height and layout.tiles[0].w >= _TILE_WIDTH * font:
            return layout
    return ChainLayout(chain, width, attrs.evolve(sizes, font=1))
