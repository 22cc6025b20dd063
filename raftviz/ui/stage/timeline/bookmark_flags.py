"""Places the flags of bookmarks in the top row of the timeline."""

from collections.abc import Callable, Sequence

import attrs

from raftviz.core.session.bookmarks import Bookmark
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.time_axis import Lanes, TimeScale

Measure = Callable[[str], float]
"""A function that returns the width of a text in pixels."""


_GROUP_PX = 12.0
_LABEL_PX = 14.0
"""The distance in pixels from the pole of a bookmark's flag to a text on the right of the pole."""

_LABEL_LEFT_PX = 6.0
"""The distance in pixels from the pole of a bookmark's flag to a text on the left of the pole."""

_MAX_LABEL_PX = 190.0
_OFFSCREEN_PX = 220.0
# All sizes are for the default text size. ``Lanes.unit`` scales them.


@attrs.frozen
class FlagSign:
    """The flag of one or more bookmarks. If there is no room for the names, ``label`` is None."""

    x: float
    marked: tuple[Bookmark, ...]
    text: str
    label: Box | None

    def box(self, lanes: Lanes) -> Box:
        """Return the rectangle that the flag covers."""
        wide = (_GROUP_PX - 1) * lanes.unit
        return Box(self.x - 1, lanes.flag_line - lanes.flags, wide, lanes.flags)


def placed_flags(
    marked: Sequence[Bookmark], scale: TimeScale, lanes: Lanes, measure: Measure
) -> tuple[FlagSign, ...]:
    """Return the flags of bookmarks. A name is shown only where it overlaps no flag and no other name."""
    if not lanes.flags:
        return ()
    flags = []
    for x, together in _groups(marked, scale, lanes.unit):
        more = f" +{len(together) - 1}" if len(together) > 1 else ""
        flags.append(FlagSign(x, tuple(together), f"{together[0].name}{more}", None))
    for at, flag in enumerate(flags):
        label = _box(flag.x, flag.text, scale, lanes, measure)
        if not any(map(label.grown(3, 0).touches, flag_boxes(flags, lanes))):
            flags[at] = attrs.evolve(flag, label=label)
    return tuple(flags)


def flag_boxes(flags: Sequence[FlagSign], lanes: Lanes) -> list[Box]:
    """Return the rectangles of the flags and their names."""
    return [box for flag in flags for box in (flag.box(lanes), flag.label) if box]


def flag_at(flags: Sequence[FlagSign], lanes: Lanes, x: float, y: float) -> FlagSign | None:
    """If a flag or its label is at this position, return the flag. Otherwise, return None."""
    for flag in flags:
        if flag.box(lanes).grown(2, 0).contains(x, y) or (flag.label and flag.label.contains(x, y)):
            return flag
    return None


def _groups(
    marked: Sequence[Bookmark], scale: TimeScale, unit: float
) -> list[tuple[float, list[Bookmark]]]:
    """Group the visible bookmarks whose flags would overlap. Each group gets only one flag."""
    groups: list[tuple[float, list[Bookmark]]] = []
    for bookmark in sorted(marked, key=lambda bookmark: (bookmark.time_us, bookmark.count)):
        x = scale.x(bookmark.time_us)
        if not -_OFFSCREEN_PX * unit <= x <= scale.width + 2:
            continue
        if groups and x - groups[-1][0] < _GROUP_PX * unit:
            groups[-1][1].append(bookmark)
        else:
            groups.append((x, [bookmark]))
    return groups


def _box(x: float, text: str, scale: TimeScale, lanes: Lanes, measure: Measure) -> Box:
    """Return the rectangle of the label of a flag at ``x``.

    If the label does not fit to the right of ``x``, place it to the left of ``x``. If the label does not
    fit there either, it ends at the right edge of the timeline.
    """
    unit = lanes.unit
    wide = min(measure(text), _MAX_LABEL_PX * unit, scale.width)
    right, left = x + _LABEL_PX * unit, x - _LABEL_LEFT_PX * unit - wide
    if right + wide > scale.width:
        right = left if left >= 0 else scale.width - wide
    return Box(right, lanes.flag_line - lanes.flags, wide, lanes.flags - 1)
