"""The small words below a server's entries: their states, and the leader's indexes for this server."""

from collections.abc import Iterator
from itertools import groupby

from raftviz.core.sim.host import Status
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.stage.logs.layout import LogGrid
from raftviz.ui.stage.logs.model import Cell, LogRow
from raftviz.ui.stage.logs.pieces import Ink, Piece, SignLook, TextLook

WILL_BE_DELETED = "will be deleted"

Tag = tuple[str, Ink]


def tag_of(row: LogRow, cell: Cell, doomed: int) -> Tag | None:
    """Return the words for the most important state of an entry. A usual entry has none."""
    is_untold = cell.committed and not cell.known_committed and "commit_index" not in row.unknown
    states: tuple[tuple[bool, Tag], ...] = (
        (cell.entry is None, ("deleted", "text")),
        (cell.gone is not None, ("replaced", "text")),
        (cell.index >= doomed, (WILL_BE_DELETED, "text")),
        (not cell.durable, ("not on disk", "muted")),
        (cell.conflicts and not cell.committed, (f"≠ {'new ' * row.leads}leader's log", "muted")),
        (cell.known_committed and not cell.applied, ("not applied", "muted")),
        (is_untold and row.status is Status.UP, ("unaware of the commit", "muted")),
    )
    tag = next((tag for applies, tag in states if applies), None)
    # The muted tags are details that students who do not know terms yet cannot understand either.
    return tag if tag and (row.shows_terms or tag[1] != "muted") else None


def tag_pieces(
    grid: LogGrid, tags: dict[int, Tag | None], y: float, high: float
) -> Iterator[Piece]:
    """Yield one tag for each run of entries with the same tag.

    The important tags are placed first. A tag without room at its entries is left to the tooltip.
    """
    size, taken = max(9, high - 3), list[Box]()
    runs = [(tag, [*run]) for tag, run in groupby(sorted(tags), tags.get) if tag is not None]
    for (text, ink), run in sorted(runs, key=lambda one: one[0][1] == "muted"):
        left, right = grid.x(run[0]), grid.x(run[-1] + 1)
        wide = text_width(text, size, bold=ink != "muted") + 4
        if len(runs) == 1:
            wide = max(wide, right - left - 8)
        middle = max(grid.left - 2, min((left + right - wide) / 2, grid.width - 2 - wide))
        beside = (x for box in taken for x in (box.x + box.w + 2, box.x - wide - 2))
        for x in (middle, *beside):
            box = Box(x, y, wide, high)
            is_near = x < right - grid.column / 3 and x + wide > left + grid.column / 3
            fits = grid.left - 2 <= x <= grid.width - 2 - wide
            if is_near and fits and not any(map(box.touches, taken)):
                taken.append(box)
                yield Piece(TextLook(text, size, ink, bold=ink != "muted", framed=True), box)
                break


def index_pieces(
    grid: LogGrid, columns: tuple[int, int], row: LogRow, y: float, high: float
) -> Iterator[Piece]:
    """Yield the leader's match_index and next_index for a follower, each with its name and value."""
    first, last = columns
    size, side = max(9, min(11 * grid.unit, high)), 0.65 * high

    def place(index: int) -> float:
        if index < first:
            return grid.left - side
        return min(grid.x(min(index, last + 1)) + grid.column / 2, grid.width - side)

    def label(name: str, index: int | None, ink: Ink) -> Piece:
        text = f"{name} {index}"
        wide = 0.0 if index is None else text_width(text, size)
        return Piece(TextLook(text, size, ink), Box(0, y, wide, high))

    dot = place(row.match_index or 0)
    arrow = max(place(row.next_index or 0), dot + 1.2 * side)
    match = label("match_index", row.match_index, "text")
    following = label("next_index", row.next_index, "accent")
    # Each name stands beside its sign. Without room on the right, next_index is before its sign.
    match_x, next_x = dot - side / 2 - match.box.w, arrow + side / 2
    has_signs = True
    if match_x < 2:
        match_x = dot + side / 2 if arrow - dot - side > match.box.w else 2
        next_x = max(next_x, match_x + match.box.w)
    if next_x + following.box.w > grid.width:
        next_x = arrow - side / 2 - following.box.w
        if next_x < max(dot + side / 2, match_x + match.box.w):
            # The signs would stand beside the wrong names, so write only the values.
            next_x = grid.width - 6 - following.box.w
            match_x, has_signs = next_x - match.box.w, False
    signs = SignLook("match_index"), SignLook("next_index")
    for sign, x, text, left in zip(
        signs, (dot, arrow), (match, following), (match_x, next_x), strict=True
    ):
        if not text.box.w:  # A recording does not contain this index.
            continue
        yield Piece(text.look, text.box.moved(left, 0))
        if has_signs and not match_x < x < match_x + match.box.w:
            yield Piece(sign, Box.around(x, y + high / 2, side / 2, side / 2))
