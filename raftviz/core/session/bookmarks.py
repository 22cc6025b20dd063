"""Bookmarks, which give a name to a position in a history."""

from collections.abc import Sequence

import attrs

from raftviz.core.sim.history import Branch
from raftviz.core.sim.lineage import divergence, lineage_of
from raftviz.core.sim.time_display import SINCE_START, TimeDisplay


@attrs.frozen
class Bookmark:
    """A bookmark with its name, its note and its position.

    The position is after the first ``count`` events of ``branch``.
    """

    branch: Branch
    count: int
    time_us: int
    name: str
    note: str = ""
    is_note_private: bool = attrs.field(default=False, eq=False)
    """Whether the note was typed in the app. Slides and shared pages leave it out."""

    @property
    def public_note(self) -> str:
        """The note, or an empty text if it's private."""
        return "" if self.is_note_private else self.note

    def is_on(self, branch: Branch) -> bool:
        """Return whether the bookmark's position is on ``branch``.

        A branch also contains the events before the point where it leaves its parent branch.
        """
        there = divergence(lineage_of(self.branch), lineage_of(branch))
        return there is None or (there.count, there.time_us) >= (self.count, self.time_us)


_MOST_TOLD = 8


def bookmarks_text(marked: Sequence[Bookmark], times: TimeDisplay = SINCE_START) -> str:
    """Return the names, times and notes of these bookmarks as the text of a tooltip."""
    lines = []
    for bookmark in marked[:_MOST_TOLD]:
        lines.append(f"“{bookmark.name}”{times.when('at', bookmark.time_us)}")
        if bookmark.note:
            lines.append(bookmark.note)
    if len(marked) > _MOST_TOLD:
        lines.append(f"and {len(marked) - _MOST_TOLD} more")
    return "\n".join(lines)
