"""The pieces of which the picture of the rows consists.

A look says how a piece looks, but not where it is. So pieces with equal looks and sizes are painted
only once, in the window and in a shared page. Sizes of texts and lines are in pixels.
"""

from collections.abc import Callable, Iterable
from typing import Literal

import attrs
import msgspec

from raftviz.raft.log import Entry
from raftviz.ui.base.theme.answer_mark import AnswerMark
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.snapshot_frame import SnapshotLook
from raftviz.ui.stage.model.cards.heads import RowHead
from raftviz.ui.stage.model.cards.notes import RowNote
from raftviz.ui.stage.model.cards.read_flags import ReadFlag
from raftviz.ui.stage.model.cards.sessions import SessionRow
from raftviz.ui.stage.model.cards.state_machines import MachineView
from raftviz.ui.stage.model.cards.storage import ShelfValues
from raftviz.ui.stage.motion.piece_id import PieceId

Ink = Literal["text", "muted", "accent", "broken", "surface"]
"""The name of a color of the theme."""


class TextLook(msgspec.Struct, frozen=True, gc=False):
    """One line of text. ``align`` is -1 for left, 0 for centered, and 1 for right."""

    text: str
    size: int
    ink: Ink = "muted"
    align: int = 0
    bold: bool = False


class OutlineLook(msgspec.Struct, frozen=True, gc=False):
    """An outline with round corners: dark around the subject, and blue around the selection."""

    ink: Ink
    is_crashed: bool = False


SUBJECT, SELECTION = OutlineLook("text"), OutlineLook("accent")


class HeadLook(msgspec.Struct, frozen=True, gc=False):
    """The beginning of a row. ``size`` is that of its smallest text.

    If one of the table's ``crowded`` heads has no room for its vote, no card shows a vote.
    """

    head: RowHead
    size: int
    crowded: tuple[RowHead, ...] = ()
    is_unsaved: bool = False
    """Whether the term and the vote are hatched, because they are not on disk yet."""
    longest_name: str = ""
    """The longest name in the table. If it has no room in a symbol, all names stand beside their symbols."""


class ShelfLook(msgspec.Struct, frozen=True, gc=False):
    """The heading of a card's memory, or its whole disk, with the term and the vote.

    On the disk, the text begins after ``indent`` and has the width ``head``.
    """

    title: Literal["memory", "disk"]
    values: ShelfValues
    term: int
    size: int
    unsaved: ShelfValues = ShelfValues()
    is_empty: bool = False
    indent: float = 0
    head: float = 0


class SavingLook(msgspec.Struct, frozen=True, gc=False):
    """A write, of which a ``share`` from 0 to 1 is done."""

    share: float
    term: int
    size: int


class QueueLook(msgspec.Struct, frozen=True, gc=False):
    """A message that waits for a disk write. The oldest one has a bar that seems to block it."""

    text: str
    term: int
    size: int
    is_request: bool = False
    has_bar: bool = True


class CardLook(msgspec.Struct, frozen=True, gc=False):
    """A tinted card. The border of a leader has the color of its ``term``, which is 0 for other servers."""

    term: int = 0
    is_crashed: bool = False
    side: int = 0
    """The number of the side whose tint the card has, or 0 without a partition."""
    is_excluded: bool = False
    """Whether the cluster doesn't count the server. Then its card has neither a tint nor a dotted border."""


class FactsLook(msgspec.Struct, frozen=True, gc=False):
    """The first line below a log. It shows as many of the facts as fit."""

    facts: tuple[str, ...]
    size: int
    is_beside: bool = False
    ink: Ink = "muted"


class NoteLook(msgspec.Struct, frozen=True, gc=False):
    """The second line below a log, or beside it. In a card without a first line, the ``facts`` follow."""

    note: RowNote
    size: int
    facts: tuple[str, ...] = ()
    is_beside: bool = False


class MachineLook(msgspec.Struct, frozen=True, gc=False):
    """The state machine at the end of a card. Its seats stand below those of the card that is ``ahead``."""

    machine: MachineView
    size: int
    ahead: MachineView | None = None


class SessionsLook(msgspec.Struct, frozen=True, gc=False):
    """The table of sessions. Its columns have these ``shares`` of its width."""

    rows: tuple[SessionRow, ...]
    size: int
    shares: tuple[float, ...] = (0.3, 0.4, 0.3)
    has_headings: bool = True
    omitted: int = 0


class RepeatArrowLook(msgspec.Struct, frozen=True, gc=False):
    """The arrow from a repeated entry to its session. The ``points`` are relative to the piece's corner."""

    points: tuple[tuple[float, float], ...]
    size: int
    label: str = ""


class ProgressLook(msgspec.Struct, frozen=True, gc=False):
    """A progress bar for a snapshot transfer or a disk write. ``share`` is from 0 to 1."""

    share: float


class HeartbeatLook(msgspec.Struct, frozen=True, gc=False):
    """The dots of a heartbeat and of its response, in the key."""

    ink: Ink = "muted"


class TimerLook(msgspec.Struct, frozen=True, gc=False):
    """The arc of an election timer, in the key."""

    ink: Ink = "muted"


BAND_LABEL, BAND_HEAD = ("committed", "by a leader"), 6.8
"""The label of the band, and its room as a multiple of the text size."""


class BandLook(msgspec.Struct, frozen=True, gc=False):
    """The dark band behind the committed indexes. Its label stands in the first ``head`` pixels."""

    size: int
    head: float
    names_leader: bool = True


class PlaneLook(msgspec.Struct, frozen=True, gc=False):
    """The plane of the seat map, whose ``cabin`` has this height. The lines of its ``label`` end the box."""

    size: int
    cabin: float
    label_width: float = 0
    label: tuple[str, ...] = ()


class CommittedLook(msgspec.Struct, frozen=True, gc=False):
    """An entry in the band. If its ``text`` has no room, it shows the ``short_text``."""

    index: int
    term: int
    text: str
    size: int
    short_text: str = ""
    is_command: bool = False
    is_disputed: bool = False
    """Whether several entries are committed at this index. ``rank`` numbers them from 0."""
    rank: int = 0
    shorter: tuple[str, ...] = ()
    """The shorter forms of a change of the members."""


class BlockLook(msgspec.Struct, frozen=True, gc=False):
    """An outlined block for unknown entries. It shows the first of its ``titles`` that fits."""

    titles: tuple[str, ...]
    size: int


class FoldLook(msgspec.Struct, frozen=True, gc=False):
    """The dots in the place of folded entries. If the log ends among them, ``last`` is its last index."""

    size: int
    last: int = 0


class PointerLook(msgspec.Struct, frozen=True, gc=False):
    """The sign of an index that a server stores, such as its ``next_index``."""

    name: str


class FlagLook(msgspec.Struct, frozen=True, gc=False):
    """The banner of a read, with its client and its conditions."""

    flag: ReadFlag
    size: int


class AppliedLook(msgspec.Struct, frozen=True, gc=False):
    """The bar below the entries up to the last applied ``index``."""

    index: int
    size: int


class ListPointerLook(msgspec.Struct, frozen=True, gc=False):
    """The list that a server uses, which ``words`` name in full. Its tile is ``tip`` pixels from the left edge."""

    words: str
    text: str
    size: int
    tip: float | None = None


class BadgeLook(msgspec.Struct, frozen=True, gc=False):
    """The badge of the enabled bugs, in a picture without a ring."""

    words: str
    size: float


class AnswerLook(msgspec.Struct, frozen=True, gc=False):
    """The ring around an object that can answer a question. Its box has a margin for the sign on the ring."""

    mark: AnswerMark


@attrs.frozen
class CapsuleLook:
    """A few lines of text, with the outline of their ``kind``. Moves are dashed: a ``slot``, or an empty ``frame``."""

    lines: tuple[str, ...]
    kind: Literal[
        "receipt", "harm", "error", "seat", "conflict", "fate", "button", "link", "slot", "offer",
        "pointed",
    ]  # fmt: skip
    size: int = 12
    meaning: str = ""
    """All that a ticket or a result says, which can be more than its lines."""


@attrs.frozen
class MishapsLook:
    """The arrow that opens the mishaps of a move. In the key, it is no button."""

    is_button: bool = True


Look = (
    TileLook
    | MishapsLook
    | TextLook
    | OutlineLook
    | HeadLook
    | ShelfLook
    | SavingLook
    | QueueLook
    | CardLook
    | FactsLook
    | NoteLook
    | MachineLook
    | SessionsLook
    | RepeatArrowLook
    | ProgressLook
    | HeartbeatLook
    | TimerLook
    | FoldLook
    | BandLook
    | PlaneLook
    | CommittedLook
    | BlockLook
    | SnapshotLook
    | PointerLook
    | ListPointerLook
    | FlagLook
    | AppliedLook
    | AnswerLook
    | BadgeLook
    | CapsuleLook
)


class Piece(msgspec.Struct, frozen=True, gc=False):
    """A look at a place. A tile has its ``entry`` if this entry is in the log of its row."""

    look: Look
    box: Box
    entry: Entry | None = None
    id: PieceId | None = None
    """What the piece is, if it can move. A row's parts leave the owner open, because equal rows share them."""


class ScenePart(msgspec.Struct, frozen=True, gc=False, cache_hash=True):
    """The pieces that ``arrange`` yields for these ``arguments``."""

    arrange: Callable[..., Iterable[Piece]]
    arguments: tuple[object, ...]
