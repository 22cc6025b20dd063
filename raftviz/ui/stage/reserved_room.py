"""One layout for all stops of a slide.

Elsewhere, the stage keeps room for whatever can happen next. The stops of a slide are known in advance.
So the stage keeps room for exactly what they show, and everything becomes as large as this room allows.
"""

from functools import lru_cache

import attrs

from raftviz.ui.stage.logs.layout import FEW_SERVERS
from raftviz.ui.stage.logs.reserved_room import ReservedCards, reserve_for_cards
from raftviz.ui.stage.model.slide_contents import SlideContents
from raftviz.ui.stage.model.state import ReservedRing

_SHARES, _FEW_SERVERS_SHARES, _RING_FIRST_SHARES = (0.55, 0.62), (0.62, 0.76), (0.5, 0.6)
"""The parts of the width that the cards can get. They get the second one only if their text would be small."""

_LEAST_SHARE = 0.36

_TINY_TEXT, _SKETCH = 1 / 33, 0.32
"""To keep the cards' text above the first size, the ring shrinks to the second. Both are parts of the height."""

_NEARLY = 0.85
"""If the cards would get less than this part of their width, they fold anyway. So the ring keeps its size."""

_WIDE_STAGE = 2
"""From this ratio of width to height, the ring has enough room beside the widest cards."""

_WIDEST_RING = 1.15
"""A ring gains nothing from more width than this multiple of its height."""

_BESIDE_COLUMN = 854, 589
"""The size of the stage beside the usual column of a slide at 1280×720. Larger screens have its proportions."""

_SMALL_CARDS = 1 / 29
"""Cards are small if their text has less than this part of the height."""


@attrs.frozen(eq=False)
class ReservedRoom:
    """The room for the ring and for the cards. If no stop has anything to show on cards, they get none."""

    ring: ReservedRing
    cards: ReservedCards
    has_cards: bool
    has_ring: bool = True

    @property
    def has_small_cards(self) -> bool:
        """Whether the usual column of a slide takes width that the cards need."""
        (width, height), rows = _BESIDE_COLUMN, len(self.cards.whole.rows)
        room = self.logs_share(width, height) * width
        needs = self.cards.needs.arranged(room, height, rows)
        size = min(needs.size_in(height, rows), _SMALL_CARDS * height)
        return self.has_cards and room < size * needs.width

    def logs_share(self, width: float, height: float) -> float:
        """Return the part of the stage's width that the cards get."""
        if not self.has_ring:
            return 1.0
        needs, rows = self.cards.needs, len(self.cards.whole.rows)
        usual, most = _FEW_SERVERS_SHARES if rows <= FEW_SERVERS else _SHARES
        if self.ring.groups or not self.cards.whole.last_index:
            usual, most = _RING_FIRST_SHARES
        needs = needs.arranged(most * width, height, rows)
        if needs.note or width > _WIDE_STAGE * height:
            usual = most
        per_size = needs.width_in(most * width, height, rows) / width
        wanted = min(per_size * needs.size_in(height, rows), usual)
        legible = min(per_size * needs.legible_size(height, rows), most)
        needed = per_size * min(needs.size_in(height, rows), _TINY_TEXT * height)
        beside_sketch = 1 - _SKETCH * height / width
        if not self.ring.groups and beside_sketch >= _NEARLY * needed:
            legible = max(legible, min(needed, beside_sketch))
        return max(wanted, legible, 1 - _WIDEST_RING * height / width, _LEAST_SHARE)


def reserve_room(contents: SlideContents, *, has_ring: bool = True) -> ReservedRoom:
    """Return the room for what the stops of a slide show. Without the ring, the cards get all of it."""
    cards = reserve_for_cards(contents.tables)
    return ReservedRoom(contents.ring, cards, contents.has_cards or not has_ring, has_ring)


@lru_cache(maxsize=1)
def with_clients(reserved: ReservedRoom) -> ReservedRoom:
    """Return a reserved room that hides neither the ring nor its clients, because a what-if is about them."""
    ring = attrs.evolve(reserved.ring, has_bystanders=False)
    return attrs.evolve(reserved, ring=ring, has_ring=True)
