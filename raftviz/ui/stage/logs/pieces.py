"""The pieces of which the picture of the logs consists.

A look says how a piece looks, but not where it is. So pieces with equal looks and sizes are painted
only once, in the window and in a shared page. Sizes of texts and lines are in pixels.
"""

from collections.abc import Callable, Iterable
from typing import ClassVar, Literal

from raftviz.raft.log import Entry
from raftviz.system.immutable import Replaceable, frequent_value, value
from raftviz.ui.base.theme.answer_mark import AnswerMark
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.model.motion import AT_REST, Start

Ink = Literal["text", "muted", "faint", "accent", "broken"]
"""The name of a color of the theme."""


@frequent_value
class TextLook:
    """One line of text. ``align`` is -1 for left, 0 for centered, and 1 for right."""

    text: str
    size: int
    ink: Ink = "muted"
    align: int = 0
    bold: bool = False


@frequent_value
class FrameLook:
    """The outline of a rectangle with round corners."""

    ink: Ink
    line: float


@frequent_value
class BandLook:
    """The band behind the entries of which a server knows that they are committed."""


@frequent_value
class CommitLook:
    """The bar above the columns whose committed entries are from ``term``. Above a fold, the term is 0."""

    term: int
    text: str
    size: int


@frequent_value
class BlockLook:
    """One block for many entries: a snapshot, unknown entries, or a fold. Without lines, a fold has dots."""

    lines: tuple[str, ...]
    size: int
    is_fold: bool = False
    is_dashed: bool = False


@frequent_value
class SignLook:
    """A sign without text, such as a ``crown``, a ``halo`` or a ``slot``. Some have the color of a ``term``."""

    shape: str
    term: int = 0


@frequent_value
class AnswerLook:
    """The ring around an entry that can answer a question. Its box has a margin for the sign on the ring."""

    mark: AnswerMark
    is_dashed: bool = False


@value
class ServerLook:
    """A server on the whiteboard. ``stored`` has the words for its term and for its vote."""

    name: str
    role: str
    term: int
    stored: tuple[str, str]
    is_leader: bool = False
    is_crashed: bool = False
    sizes: tuple[int, int] = (12, 12)
    is_broken: bool = False
    is_unknown: bool = False


@value
class CapsuleLook:
    """A few lines of text, with the outline of their ``kind``. A message has the color of its ``term``."""

    lines: tuple[str, ...]
    kind: Literal[
        "plain",
        "note",
        "message",
        "receipt",
        "harm",
        "conflict",
        "blame",
        "button",
        "slot",
        "offer",
        "pointed",
    ] = "note"
    size: int = 12
    term: int = 0
    is_dashed: bool = False


@value
class ArrowLook:
    """The lane of a message between two rows."""

    term: int
    points_down: bool
    is_lost: bool

    MARGIN: ClassVar[int] = 8
    """The room above and below the lane, for its arrowhead."""


Look = (
    TileLook
    | TextLook
    | FrameLook
    | BandLook
    | CommitLook
    | BlockLook
    | SignLook
    | AnswerLook
    | ServerLook
    | CapsuleLook
    | ArrowLook
)


@frequent_value
class Motion:
    """How a piece comes to its place after the event ``start``.

    - ``glide``: the piece begins ``distance`` pixels lower.
    - ``grow``: at first, this number of pixels is missing on the right.
    - ``fly``: a small copy glides with a message until ``end_us``. At other times, it is invisible.
    - ``travel``: the piece is a message that arrives at ``end_us``.
    - ``fall``: the piece glides and fades, and is invisible afterwards.
    """

    kind: Literal["glide", "grow", "fly", "travel", "fall"]
    start: Start
    distance: float
    end_us: int = 0

    def remaining(self, frame: StageFrame) -> float:
        """Return the part of the way that is still ahead, from 1 to 0."""
        clock, since_us = frame.clock, self.start.time_us
        if self.kind == "travel":
            ahead = (self.end_us - frame.time_us) / max(1, self.end_us - since_us)
            return 0.5 if clock is AT_REST else min(1.0, max(0.0, ahead))
        if self.kind != "fly":
            return clock.remaining(self.start)
        # In a picture at rest, a flying copy would hide the entries that it passes.
        if clock is AT_REST or (frame.is_still and clock.settled >= frame.state.moment.count):
            return 0.0
        is_flying = since_us < frame.time_us < self.end_us
        return (self.end_us - frame.time_us) / (self.end_us - since_us) if is_flying else 0.0


@frequent_value
class Piece(Replaceable):
    """A look at a place. A tile of a log has its ``entry``."""

    look: Look
    box: Box
    motion: Motion | None = None
    entry: Entry | None = None


@frequent_value
class ScenePart:
    """The pieces that ``arrange`` yields for these ``arguments``."""

    arrange: Callable[..., Iterable[Piece]]
    arguments: tuple[object, ...]
