"""One layout for all stops of a slide.

Elsewhere, the stage keeps room for whatever can happen next. The stops of a slide are known in advance.
So the stage keeps room for exactly what they show, and everything becomes as large as this room allows.
"""

from collections.abc import Sequence

import attrs

from raftviz.ui.stage.logs.model import logs_table
from raftviz.ui.stage.logs.outline import CardsOutline, cards_outline
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.model.state import RingOutline, StageState, has_busy_client, outlined

_LEAST_SHARE, _SHARE_BESIDE_GROUPS, _USUAL_SHARE, _MOST_SHARE = 0.36, 0.5, 0.6, 0.7
"""The parts of the width for the cards. They get the most only if their text would otherwise be small."""

_SMALL_TEXT = 1 / 27
"""The text size that the last row of a hall can still read, as a fraction of the stage's height."""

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
        needs, whole = self.cards.needs, self.cards.whole
        size = needs.size_in(height, len(whole.rows))
        is_about_ring = self.ring.groups or not whole.last_index
        wanted = min(
            needs.width * size / width, _SHARE_BESIDE_GROUPS if is_about_ring else _USUAL_SHARE
        )
        most = _USUAL_SHARE if is_about_ring else _MOST_SHARE
        legible = min(needs.width * min(size, _SMALL_TEXT * height) / width, most)
        return max(wanted, legible, 1 - _WIDEST_RING * height / width, _LEAST_SHARE)


def slide_outline(frames: Sequence[StageFrame], sentences: Sequence[str]) -> SlideOutline:
    """Return the outline for the frames of all stops, and the teacher's sentence at each of them."""
    states = [frame.state for frame in frames]
    ring = _ring_outline(states, has_bystanders=_are_bystanders(states, sentences))
    tables = [logs_table(outlined(frame.state, ring), frame.subject) for frame in frames]
    has_cards = any(
        table.you or (table.last_index and not state.moment.secrecy.hides_cards)
        for state, table in zip(states, tables, strict=True)
    )
    return SlideOutline(ring, cards_outline(tables), has_cards)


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
