"""The pieces of which the picture of the logs consists.

A look says how a piece looks, but not where it is. So pieces with equal looks and sizes are painted
only once, in the window and in a shared page. Sizes of texts and lines are in pixels.
"""

from typing import Literal

from raftviz.raft.log import Entry
from raftviz.system.immutable import frequent_value
from raftviz.ui.base.theme.geometry import Box

Ink = Literal["text", "muted", "good", "accent", "raised", "accent_soft"]
"""The name of a color of the theme."""


@frequent_value
class TileLook:
    """A log entry. The index of ``entry`` is 0. The other fields are described in ``paint_tile``."""

    entry: Entry
    committed: bool = False
    pale: bool = False
    struck: bool = False
    durable: bool = True
    crashed: bool = False
    has_term: bool = True


@frequent_value
class TextLook:
    """A text. ``align`` is -1 for left, 0 for centered, and 1 for right.

    If ``wraps`` is True, the text can have several lines. If ``framed`` is True, it is a tag with a border.
    """

    text: str
    size: float
    ink: Ink = "muted"
    align: int = 0
    bold: bool = False
    wraps: bool = False
    framed: bool = False


@frequent_value
class AreaLook:
    """A rectangle with round corners. It is filled, unless ``line`` is the width of its outline."""

    ink: Ink
    line: float = 0.0
    dotted: bool = False


@frequent_value
class SnapshotLook:
    """A hatched area with a text, for entries that a snapshot has replaced or that are unknown."""

    text: str
    size: float


@frequent_value
class CopiesLook:
    """A dot for each copy that an entry needs. ``known`` dots are filled with the color of the term."""

    known: int
    needed: int
    term: int


@frequent_value
class SignLook:
    """A small sign, or the frame around a selected entry. A crown has the color of its ``term``."""

    shape: Literal["next_index", "match_index", "crown", "selection"]
    term: int = 0


Look = TileLook | TextLook | AreaLook | SnapshotLook | CopiesLook | SignLook


@frequent_value
class Motion:
    """Between two simulated times, a piece moves to its place from ``dx`` and ``dy`` pixels away.

    If ``appears`` is True, the piece fades in quickly, and it is invisible at all other times.
    """

    start_us: int
    end_us: int
    dx: float
    dy: float
    appears: bool = False

    def is_running(self, time_us: float | None) -> bool:
        """Return whether the piece is moving. ``time_us`` is None in a picture without motion."""
        return time_us is not None and self.start_us < time_us < self.end_us


@frequent_value
class Piece:
    """A look at a place."""

    look: Look
    box: Box
    motion: Motion | None = None

    def at(self, time_us: float | None) -> tuple[Box, float]:
        """Return the place and the opacity at a time. ``time_us`` is None in a picture without motion."""
        motion = self.motion
        if motion is None:
            return self.box, 1.0
        if time_us is None or not motion.is_running(time_us):
            return self.box, 0.0 if motion.appears else 1.0
        part = (time_us - motion.start_us) / (motion.end_us - motion.start_us)
        rest = (1 - part) ** 2
        opacity = min(1.0, 5 * part) if motion.appears else 1.0
        return self.box.moved(motion.dx * rest, motion.dy * rest), opacity
