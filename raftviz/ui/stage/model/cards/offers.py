"""What the cards offer: buttons, the moves of the whiteboard, and the edits of a position."""

from collections.abc import Sequence
from enum import Enum
from math import inf
from typing import Literal

import msgspec

from raftviz.core.analysis.position_edits import PositionEdit
from raftviz.core.sim.actions import types as acts
from raftviz.ui.base.theme.geometry import text_width


class BoardCommand(Enum):
    """What a button does that has no fixed action."""

    MENU = "All moves for {server}…"
    SKIP = "Skip to the end of this move"
    WRITE = "Send a client write to {server}"
    ADD_SERVER = "Add a server"
    CHANGE_MEMBERS = "Change membership…"
    LEADERS_CHANGE = "Have {server} change the membership…"


class MishapChoice(msgspec.Struct, frozen=True, gc=False):
    """Opens the list of what can go wrong in a move."""

    move: acts.Action


Offered = acts.Action | MishapChoice | BoardCommand | PositionEdit

Spot = Literal["button", "waiting", "note", "server", "write", "slot", "add", "members", "skip"]

PLUS = ("+",)
"""The words at the place of a new entry."""


class CardOffer(msgspec.Struct, frozen=True, gc=False):
    """An offer in the card of a server, or outside the cards for the server 0."""

    server: int
    spot: Spot
    move: Offered
    words: tuple[str, ...] = ()
    """The lines of the label. Without words, the user clicks something that the card already shows."""
    number: int = 0
    """The position among the buttons, the notes or the links, or the index in the log."""
    is_quiet: bool = False
    """Whether the offer is visible only while the user points at its card."""
    beside: tuple[str, ...] = ()
    """The labels of the earlier offers in the same line, for which this offer leaves room."""
    mishaps: MishapChoice | None = None
    unused_places: tuple[int, ...] = ()
    """The positions among the buttons for which this offer leaves no room."""


class VisibleCards(msgspec.Struct, frozen=True, gc=False):
    """The servers and indexes that are in view, and whether the cards have room for a row of buttons."""

    servers: Sequence[int]
    indexes: Sequence[int]
    has_buttons: bool
    has_mishaps: bool = False
    line: float = inf
    """The width for the moves that arrive at a server. This and the following lengths are in pixels."""
    text_size: int = 12
    spacing: int = 0

    def fits(self, labels: Sequence[str]) -> bool:
        """Return whether a card has room for arriving moves with these labels."""
        widths = (button_width(label, self.text_size) + self.spacing for label in labels)
        return sum(widths) - self.spacing <= self.line


def button_width(label: str, size: int) -> int:
    """Return the width of the button of an arriving move."""
    return round(text_width(label, size) + size / 2)
