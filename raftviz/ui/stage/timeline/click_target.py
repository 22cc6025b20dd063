"""Describes what is at a position of the timeline, for its clicks and its context menu."""

from collections.abc import Sequence

import attrs

from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.selection import PickedEvent, PickedMessage, Subject


@attrs.frozen
class ClickTarget:
    """What is at a position on the timeline: a time and, for example, an event or a message.

    ``event`` is the number of an event on the shown branch. If a message is at this position,
    ``flight`` is the id of the message. ``words`` describes the event or the message.
    """

    time_us: int
    event: int | None = None
    marked: Sequence[Bookmark] = ()
    words: str = ""
    flight: int | None = None

    @property
    def subject(self) -> Subject | None:
        """The message or event at this position, which *Why?* can explain, or None."""
        if self.flight is not None:
            return PickedMessage(self.flight)
        return None if self.event is None else PickedEvent(self.event)
