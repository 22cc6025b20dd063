"""Labels each tile with its fate, and outlines the argument for the selected entry."""

from collections.abc import Iterable, Iterator

from raftviz.core.analysis.answers import PositionAnswers
from raftviz.core.analysis.position import Tile
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.stage.logs.grid import LogGrid
from raftviz.ui.stage.logs.marks import OUTLINE
from raftviz.ui.stage.logs.pieces import SUBJECT, CapsuleLook, Piece
from raftviz.ui.stage.logs.row_pieces import fitting
from raftviz.ui.stage.model.cards.focus import Deletion

_SIGNS = {"safe": "✓", "open": "○", "doomed": "✗", "unknown": "?"}
"""What stands for each fate on a tile that is too narrow for the word."""


def fate_pieces(
    answers: PositionAnswers, grid: LogGrid, selected: Tile, deletions: Iterable[Deletion] = ()
) -> Iterator[Piece]:
    """Yield the fate of each tile, and outlines around the tiles with which a “cannot” argues.

    If all fates are unknown for the same reason, the tiles get no labels. If a deleted entry stands
    below a tile, the label takes the place of the tile's term.
    """
    size, labels = max(grid.room.least, round(0.8 * grid.shape.small)), []
    argued = answers.origin.tiles
    fates = () if answers.why_fates_are_unknown else answers.fates
    struck = {(found.server, entry.index) for found in deletions for entry in found.entries}
    for fate in fates:
        for server, _ in answers.position.tiles_of(fate.entry):
            if (server, fate.index) == selected:
                argued = fate.lost.tiles | fate.committed.tiles
            if box := grid.cell(fate.index, server - 1):
                word = fitting((fate.word, _SIGNS[fate.word]), size, box.w + 2)
                half = min(box.w + 4, text_width(word, size) + 8) / 2
                place = Box.around(box.x + box.w / 2, box.y + box.h, half, 0.66 * size)
                is_low = grid.room.fits_contents and box.h < 3.6 * grid.shape.small
                if is_low or (grid.places.gap and (server, fate.index) in struck):
                    # The command stays visible, and the color still shows the term.
                    place = box._replace(y=box.y + box.h / 2 - place.h, h=place.h)
                elif grid.places.lines:
                    place = place._replace(
                        y=min(place.y + 0.2 * size, box.y + grid.note.y - place.h - 0.5)
                    )
                labels.append(Piece(CapsuleLook((word,), "fate", size), place))
    for server, index in sorted(argued):
        if box := grid.cell(index + answers.skipped, server - 1):
            yield Piece(SUBJECT, box.grown(OUTLINE, OUTLINE))
    yield from labels
