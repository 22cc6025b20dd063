"""Calculates the layout of the branch tree: one row per branch, on a shared time axis.

If all branches share a long first part, this part of the time axis is compressed. ``TreeIndex`` stores
the data that rarely changes, such as the order of the branches.
"""

from collections.abc import Sequence

from raftviz.core.properties.properties import Violation
from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.branch_tree import BranchTree, branch_tree_of, end_us, shape_of
from raftviz.core.sim.history import Branch, History
from raftviz.core.sim.time_display import SINCE_START, TimeDisplay
from raftviz.core.sim.units import ms_text
from raftviz.system.immutable import value
from raftviz.system.plurals import counted
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.time_axis import Tick, TimeScale, ticks

_GRAIN = 4
"""Positions are rounded to 1/4 pixel, because smaller changes are invisible."""

_GROUP_PX = 9.0
"""Bookmarks that are closer together than this distance in pixels share one flag symbol."""

_COMPARE_WIDTH, _COMPARE_HEIGHT = 62.0, 22.0
"""The size of the Compare button, at the default text size."""

_FOLDED = 0.22
"""The length of the compressed part of the time axis, as a fraction of the whole axis."""

_LONG = 0.4
"""The minimum length of the part before the first fork, as a fraction of the total time.

If this part is shorter, it is not compressed.
"""

_SHORTEST_US = 50_000
"""The axis shows at least this many µs after the time when the first two branches diverge."""

_STEP = 1.25
"""If the simulation reaches the end of the time axis, the axis is extended by this factor.

With a smaller factor, the tree would have to be painted again in every frame.
"""


@value
class BranchScale:
    """Converts times to horizontal positions.

    If ``fold_us`` is not 0, the time before ``fold_us`` is compressed into the part left of
    ``fold_x``.
    """

    left: float
    right: float
    fold_us: float
    fold_x: float
    end_us: float

    def x(self, time_us: float) -> float:
        """Return the x position of a time."""
        if time_us < self.fold_us:
            return self.left + (self.fold_x - self.left) * max(time_us, 0.0) / self.fold_us
        part = (time_us - self.fold_us) / (self.end_us - self.fold_us)
        return min(self.fold_x + (self.right - self.fold_x) * part, self.right)

    def ticks(self, apart_px: float, times: TimeDisplay = SINCE_START) -> tuple[Tick, ...]:
        """Return the labeled times on the axis: 0, and times after the compressed part."""
        width = max(self.right - self.fold_x, 1.0)
        shown = TimeScale(self.fold_us, (self.end_us - self.fold_us) / width, width)
        found = ticks(shown, apart_px, times)
        clear = [t for t in found if self.x(t.time_us) - self.left >= apart_px or not t.time_us]
        begins = () if clear and clear[0].time_us == 0 else (Tick(0, times.number(0, 0)),)
        return (*begins, *clear)


def branch_scale(left: float, right: float, parting_us: int, end_us: float) -> BranchScale:
    """Create the time axis from the position ``left`` to the position ``right``.

    ``parting_us`` is the earliest time when two branches diverge, or 0 if there is only one branch.
    """
    last = parting_us + _stepped(end_us - parting_us)
    if parting_us < _LONG * last:
        return BranchScale(left, right, 0.0, left, last)
    fold_us = parting_us - 0.15 * (last - parting_us)
    return BranchScale(left, right, fold_us, left + _FOLDED * (right - left), last)


def _stepped(span_us: float) -> float:
    """Round a duration up to one of a few lengths, so that the time axis rarely changes."""
    length = float(_SHORTEST_US)
    while length < span_us * 1.03:
        length *= _STEP
    return length


class TreeIndex:
    """The tree of a history's branches, with the bookmarks and violations on each branch."""

    def __init__(
        self,
        history: History,
        marked: Sequence[Bookmark] = (),
        violations: Sequence[Violation] = (),
    ) -> None:
        self.history = history
        self.shape = shape_of(history, marked, len(violations))
        self.family: BranchTree = branch_tree_of(history)
        self.rows = {branch.number: at for at, branch in enumerate(self.family.branches)}
        self.marked: dict[int, list[Bookmark]] = {}
        for bookmark in sorted(marked, key=lambda mark: mark.time_us):
            owner = self.family.owner(bookmark.branch, bookmark.count, bookmark.time_us)
            if owner is not None:
                self.marked.setdefault(owner.number, []).append(bookmark)
        self.drawn: dict[int, tuple[tuple[object, ...], TreeRow]] = {}
        """The last drawn row of each branch, with the values from which the row was calculated."""
        self.broken: dict[int, list[Violation]] = {}
        for violation in violations:
            where = history.branches[violation.branch], violation.event + 1
            owner = self.family.owner(*where, violation.time_us)
            if owner is not None:
                self.broken.setdefault(owner.number, []).append(violation)

    @property
    def parting_us(self) -> int:
        """The earliest time when two branches diverge, or 0 if there is only one branch."""
        return min((track.time_us for track in self.family.tracks[1:]), default=0)


@value
class TreeSizes:
    """The sizes in pixels of the tree, a row, the time axis, the column of names, and the margin.

    ``unit`` is the scale factor of the text size.
    """

    width: float
    row: float
    axis: float
    names: float
    margin: float
    unit: float


@value
class Segment:
    """A part of the horizontal line that represents a branch.

    If this part shows events of an earlier branch that was deleted or undone, ``own`` is False.
    """

    x0: float
    x1: float
    own: bool


@value
class TreeFlag:
    """A flag for one or more bookmarks at the same position of a branch."""

    x: float
    y: float
    marked: tuple[Bookmark, ...]


@value
class CompareButton:
    """The button that compares a branch with the current branch."""

    branch: Branch
    box: Box


@value
class TreeRow:
    """The row of one branch in the tree.

    ``turn`` is the vertical position of the branch from which this branch diverges. ``here`` is True
    for the current branch, which has no ``compare`` button. ``broken`` contains the horizontal
    positions of the events that violated a property.
    """

    branch: Branch
    box: Box
    name: str
    name_box: Box
    detail: str
    detail_box: Box
    y: float
    segments: tuple[Segment, ...]
    turn: float | None
    here: bool
    flags: tuple[TreeFlag, ...]
    broken: tuple[float, ...]
    compare: CompareButton | None

    @property
    def x0(self) -> float:
        """The left end of the branch's line."""
        return self.segments[0].x0

    @property
    def x1(self) -> float:
        """The right end of the branch's line."""
        return self.segments[-1].x1


TreeHit = TreeRow | TreeFlag | CompareButton
"""An item that the user can click: a branch, a flag with bookmarks, or a Compare button."""


@value
class TreePicture:
    """The layout of the whole tree: its rows, the time axis, and the line at the displayed time."""

    sizes: TreeSizes
    scale: BranchScale
    rows: tuple[TreeRow, ...]
    cursor_x: float
    times: TimeDisplay = SINCE_START

    def hit(self, x: float, y: float) -> TreeHit | None:
        """Return the item at a position in the tree, or None."""
        sizes, at = self.sizes, int(y // self.sizes.row)
        if not 0 <= at < len(self.rows):
            return None
        row = self.rows[at]
        if row.compare is not None and row.compare.box.contains(x, y):
            return row.compare
        is_high = abs(y - row.y + 8 * sizes.unit) <= sizes.row / 3
        flags = (flag for flag in row.flags if is_high and -3 <= x - flag.x <= 10 * sizes.unit)
        return next(flags, row)


def tree_picture(index: TreeIndex, here: Branch, time_us: float, sizes: TreeSizes) -> TreePicture:
    """Calculate the layout of the tree.

    ``here`` is the current branch, ``time_us`` the displayed time.
    """
    tracks = index.family.tracks
    ends = [float(end_us(track.branch)) for track in tracks]
    if here.number in index.rows:
        at = index.rows[here.number]
        ends[at] = max(ends[at], time_us)
    left = sizes.margin + sizes.names + 10 * sizes.unit
    buttons = (_COMPARE_WIDTH + 8) * sizes.unit if len(tracks) > 1 else 0.0
    right = max(sizes.width - sizes.margin - buttons, left + 40 * sizes.unit)
    scale = branch_scale(left, right, index.parting_us, max(ends))
    rows = tuple(
        _row(index, at, end, scale, sizes, here=tracks[at].branch is here)
        for at, end in enumerate(ends)
    )
    cursor_x = round(scale.x(time_us) * _GRAIN) / _GRAIN
    return TreePicture(sizes, scale, rows, cursor_x, index.history.times)


def _row(
    index: TreeIndex, at: int, end: float, scale: BranchScale, sizes: TreeSizes, *, here: bool
) -> TreeRow:
    """Return the row of a branch. If the row has not changed, return the same object as before."""
    track = index.family.tracks[at]
    branch = track.branch
    shown = (round(scale.x(end) * _GRAIN), scale, sizes, here)
    known = index.drawn.get(branch.number)
    if known is not None and known[0] == shown:
        return known[1]
    top, half = at * sizes.row, sizes.row / 2
    left, room = sizes.margin + 20 * sizes.unit, sizes.names - 20 * sizes.unit
    wide, high = _COMPARE_WIDTH * sizes.unit, _COMPARE_HEIGHT * sizes.unit
    button = Box(sizes.width - sizes.margin - wide, top + half - high / 2, wide, high)
    row = TreeRow(
        branch,
        Box(0, top, sizes.width, sizes.row),
        branch.name,
        Box(left, top + 0.12 * sizes.row, room, half - 0.12 * sizes.row),
        detail_words(index.family, at),
        Box(left, top + half, room, half - 0.1 * sizes.row),
        top + half,
        tuple(
            Segment(scale.x(piece.start_us), scale.x(min(piece.end_us, end)), piece.own)
            for piece in track.pieces
        ),
        (track.parent + 0.5) * sizes.row if track.parent >= 0 else None,
        here,
        _flags(index.marked.get(branch.number, ()), scale, top + half),
        tuple(scale.x(violation.time_us) for violation in index.broken.get(branch.number, ())[:50]),
        None if here else CompareButton(branch, button),
    )
    index.drawn[branch.number] = shown, row
    return row


def _flags(marked: Sequence[Bookmark], scale: BranchScale, y: float) -> tuple[TreeFlag, ...]:
    """Return the bookmark flags from left to right.

    Bookmarks that are close together share a flag.
    """
    groups: list[tuple[float, list[Bookmark]]] = []
    for bookmark in marked:
        x = scale.x(bookmark.time_us)
        if groups and x - groups[-1][0] < _GROUP_PX:
            groups[-1][1].append(bookmark)
        else:
            groups.append((x, [bookmark]))
    return tuple(TreeFlag(x, y, tuple(together)) for x, together in groups)


def detail_words(family: BranchTree, at: int) -> str:
    """Return the first line of a branch's note. The tree shows this text below the branch's name.

    If the branch has no note, return where the branch starts, such as “from “main” at 25 ms”.
    """
    note = family.tracks[at].branch.label.note.strip()
    return note.splitlines()[0] if note else _origin(family, at, decimals=0)


def _origin(family: BranchTree, at: int, decimals: int = 2) -> str:
    track = family.tracks[at]
    if track.parent < 0:
        return "from the beginning"
    elder = family.tracks[track.parent].branch
    return f"from “{elder.name}” at {ms_text(track.time_us, decimals)} ms"


def row_words(index: TreeIndex, branch: Branch) -> str:
    """Return the tooltip of a branch: its name, origin, length, note and violated properties."""
    origin = _origin(index.family, index.rows[branch.number])
    ends = index.history.times.when("and ends at", end_us(branch))
    last = f"Contains {counted(len(branch), 'event')}{ends}"
    lines = [f"“{branch.name}”", f"Starts {origin}. {last}."]
    if branch.label.note:
        lines.append(branch.label.note)
    titles = dict.fromkeys(v.property.title for v in index.broken.get(branch.number, ()))
    lines += [f"{title} is violated" for title in titles]
    return "\n".join(lines)
