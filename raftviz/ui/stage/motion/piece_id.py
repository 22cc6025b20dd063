"""The identity of a piece of the stage, which stays the same from one picture to the next."""

from typing import NamedTuple


class PieceId(NamedTuple):
    """What a piece is, such as S2's tile for entry 7."""

    kind: str
    column: int = 0
    """The log index in whose column it stands, or 0."""
    owner: int = 0
    """The address of its server or its client, or 0."""


TOP = PieceId("top")
"""The anchor of actors that lie above everything. It's at the point (0, 0)."""
