"""Describes what is at a position of the timeline, for its clicks and its context menu."""

from collections.abc import Sequence
from enum import Enum

from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.selection import PickedEvent, PickedMessage, Subject
from raftviz.core.sim.history import Branch
from raftviz.system.immutable import value
from raftviz.system.platforms.keyboard import native_keys

HINT = native_keys(
    "Drag to move through time. Scroll to zoom. Double-click to show the whole branch.\n"
    "Press F8 for the legend."
)


class Control(Enum):
    """A part of the timeline that starts a command. The value is its tooltip."""

    ALL_BRANCHES = "Show all branches"
    """The text beside the other branches, such as “+3 more”."""


@value
class Spot:
    """What is at a position on the timeline: a time and, for example, an event or a message.

    ``event`` is the number of an event on the shown branch. If a message is at this position,
    ``flight`` is the id of the message. ``words`` describes the event or the message.
    """

    time_us: int
    event: int | None = None
    branch: Branch | None = None
    marked: Sequence[Bookmark] = ()
    words: str = ""
    flight: int | None = None

    @property
    def subject(self) -> Subject | None:
        """The message or event at this position, which *History* can explain, or None."""
        if self.flight is not None:
            return PickedMessage(self.flight)
        return None if self.event is None else PickedEvent(self.event)
