"""One layout for all stops of a slide.

Elsewhere, the stage keeps room for whatever can happen next. The stops of a slide are known in advance.
So the stage keeps room for exactly what they show, and everything becomes as large as this room allows.
"""

from collections.abc import Sequence
from functools import lru_cache

import attrs

from raftviz.core.session.selection import Picked
from raftviz.ui.stage.logs.layout import FEW_SERVERS
from raftviz.ui.stage.logs.outline import CardsOutline, cards_outline
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.model.state import RingOutline, StageState, has_busy_client, outlined

_SHARES, _FEW_SERVERS_SHARES, _RING_FIRST_SHARES = (0.6, 0.7), (0.66, 0.76), (0.5, 0.6)
"""The parts of the width that the cards can get. They get the second one only if their text would be small."""

_LEAST_SHARE = 0.36

_WIDE_STAGE = 2
"""From this ratio of width to height, the ring has enough room beside the widest cards."""

_WIDEST_RING = 1.15
"""A ring gains nothing from more width than this multiple of its height."""


@attrs.frozen(eq=False)
class SlideOutline:
    """The room for the ring and for the cards. If no stop has anything to show on cards, they get none."""

    ring: RingOutline
    cards: CardsOutline
    has_cards: bool

    def logs_share(self, width: float, height: float) -> float:
        """Return the part of the stage's width that the cards get."""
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
        return max(wanted, legible, 1 - _WIDEST_RING * height / width, _LEAST_SHARE)


def slide_outline(
    frames: Sequence[StageFrame], sentences: Sequence[str], selected: Picked | None = None
) -> SlideOutline:
    """Return the outline for the frames of all stops, and the teacher's sentence at each of them."""
    states = [frame.state for frame in frames]
    ring = _ring_outline(states, has_bystanders=_are_bystanders(states, sentences))
    tables = [logs_table(outlined(frame.state, ring), frame.subject, selected) for frame in frames]
    has_cards = any(
        table.you
        or (
            (table.last_index or "voted_for" in state.details)
            and not state.moment.secrecy.hides_cards
        )
        for state, table in zip(states, tables, strict=True)
    )
    return SlideOutline(ring, cards_outline(tables), has_cards)


@lru_cache(maxsize=1)
def with_clients(outline: SlideOutline) -> SlideOutline:
    """Return an outline that hides no clients, because a what-if is about them."""
    return attrs.evolve(outline, ring=attrs.evolve(outline.ring, has_bystanders=False))


def _ring_outline(states: Sequence[StageState], *, has_bystanders: bool) -> RingOutline:
    split = [state for state in states if state.setting.ring_groups]
    groups = split[-1].setting.ring_groups if split else ()
    # A later contact replaces an earlier one, and a contact during the partition replaces all others.
    clients = [client for state in (*states, *split) for client in state.clients]
    contacts = {client.id: client.contact for client in clients if not client.is_idle}
    return RingOutline(
        max((tuple(state.cluster.hosts) for state in states), key=len),
        () if has_bystanders else tuple(contacts.items()),
        tuple({client.id for client in clients if client.is_broken and not client.is_passenger}),
        groups,
        max(("".join(state.setting.bug_words[:1]) for state in states), key=len),
        has_bystanders,
    )


def _are_bystanders(states: Sequence[StageState], sentences: Sequence[str]) -> bool:
    """Return whether the clients are passengers who got their tickets earlier, and whom no sentence mentions."""
    rows = {state.clients for state in states if not state.moment.secrecy.viewpoint}
    if len(rows) != 1 or not all(sentences) or any(map(has_busy_client, states)):
        return False
    clients, text = rows.pop(), " ".join(sentences).casefold()
    words = "ticket", "seat", "passenger", "client", *(client.name for client in clients)
    is_mentioned = any(word.casefold() in text for word in words)
    return not is_mentioned and all(client.is_passenger for client in clients)
