"""A lecturer's choices for the stops of a run's chapters. A file stores each as a bookmark with a reserved name."""

import re
from collections.abc import Iterable, Iterator

import attrs

from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.undo import Cursor

_NAME = re.compile(r"raftviz (?P<choice>stop|skip) \d+: (?P<role>[a-z_ ]+ \d+)")

REPEAT_MARK = re.compile(r"raftviz repeat \d+")
"""The name of a stored bookmark on a branch that can still repeat its old branch's later actions."""


@attrs.frozen
class StopMark:
    """Whether a talk stops at an event, and the lecturer's caption for it.

    ``place`` is right after the last action before the event, and ``role`` tells which event it is from there on,
    such as ``win 1``. So the choice still fits if a changed past moves the event, or elects another server.
    """

    place: Cursor
    role: str
    is_kept: bool
    caption: str = ""

    @classmethod
    def of_bookmark(cls, bookmark: Bookmark) -> "StopMark | None":
        """Return the choice that a bookmark of a file stores, or None for an ordinary bookmark."""
        if match := _NAME.fullmatch(bookmark.name):
            return cls(bookmark.place, match["role"], match["choice"] == "stop", bookmark.caption)
        return None

    def bookmark(self, number: int = 0) -> Bookmark:
        """Return the bookmark that stores this choice. ``number`` makes its name unique."""
        place, name = (
            self.place,
            f"raftviz {'stop' if self.is_kept else 'skip'} {number}: {self.role}",
        )
        return Bookmark(place.branch, place.count, int(place.time_us), name, caption=self.caption)


def as_bookmarks(marks: Iterable[StopMark]) -> Iterator[Bookmark]:
    """Yield the bookmarks with which a file stores these choices."""
    ordered = sorted(marks, key=lambda mark: (mark.place.count, mark.place.time_us))
    return (mark.bookmark(number) for number, mark in enumerate(ordered, 1))
