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
from raftviz.ui.stage.logs.heads import RowHead
from raftviz.ui.stage.logs.notes import RowNote

Ink = Literal["text", "muted", "accent", "broken"]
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


SUBJECT, SELECTION = OutlineLook("text"), OutlineLook("accent")


class HeadLook(msgspec.Struct, frozen=True, gc=False):
    """The beginning of a row. ``size`` is that of its smallest text."""

    head: RowHead
    size: int


class NoteLook(msgspec.Struct, frozen=True, gc=False):
    """The note of a row. If its box is too low, its lines follow each other."""

    note: RowNote
    size: int


class BracketLook(msgspec.Struct, frozen=True, gc=False):
    """The bracket above the committed columns, with a text in its middle."""

    text: str
    size: int


class BlockLook(msgspec.Struct, frozen=True, gc=False):
    """One block for many entries: a snapshot, unknown entries, or a fold. Without lines, a fold has dots."""

    lines: tuple[str, ...]
    size: int
    is_fold: bool = False
    is_solid: bool = False
    """Whether the server knows that all these entries are committed."""


class PointerLook(msgspec.Struct, frozen=True, gc=False):
    """The sign of an index that a server stores, such as its ``next_index``."""

    name: str


class AnswerLook(msgspec.Struct, frozen=True, gc=False):
    """The ring around an object that can answer a question. Its box has a margin for the sign on the ring."""

    mark: AnswerMark


@attrs.frozen
class CapsuleLook:
    """A few lines of text, with the outline of their ``kind``. Only a ``slot`` for a move is dashed."""

    lines: tuple[str, ...]
    kind: Literal[
        "plain", "receipt", "harm", "conflict", "button", "link", "slot", "offer", "pointed"
    ]
    size: int = 12


Look = (
    TileLook
    | TextLook
    | OutlineLook
    | HeadLook
    | NoteLook
    | BracketLook
    | BlockLook
    | PointerLook
    | AnswerLook
    | CapsuleLook
)


class Piece(msgspec.Struct, frozen=True, gc=False):
    """A look at a place. A tile has its ``entry`` if this entry is in the log of its row."""

    look: Look
    box: Box
    entry: Entry | None = None


class ScenePart(msgspec.Struct, frozen=True, gc=False):
    """The pieces that ``arrange`` yields for these ``arguments``."""

    arrange: Callable[..., Iterable[Piece]]
    arguments: tuple[object, ...]
