"""All that the stops of a slide show."""

from collections.abc import Sequence
from typing import NamedTuple

from raftviz.core.session.selection import Picked
from raftviz.core.sim.needs import Need, Needs, spaced
from raftviz.ui.stage.model.cards.table import LogsTable, RowBuilder, logs_table
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.model.state import ReservedRing, StageState, has_busy_client, placed_in


class SlideContents(NamedTuple):
    """What has a place on the ring, the cards of each stop, and whether any stop shows them."""

    ring: ReservedRing
    tables: Sequence[LogsTable]
    has_cards: bool


def slide_contents(
    frames: Sequence[StageFrame], needs: Needs | None = None, selected: Picked | None = None
) -> SlideContents:
    """Return the contents for the frames of all stops, and the needs of their sentences, if they have any."""
    states = [frame.state for frame in frames]
    ring = _reserve_for_ring(states, has_bystanders=_are_bystanders(states, needs))
    builder = RowBuilder()
    tables = [
        logs_table(placed_in(frame.state, ring), frame.subject, selected, builder)
        for frame in frames
    ]
    has_cards = any(
        table.you
        or (
            (table.last_index or "voted_for" in state.details)
            and not state.moment.secrecy.hides_cards
        )
        for state, table in zip(states, tables, strict=True)
    )
    return SlideContents(ring, tables, has_cards)


def _reserve_for_ring(states: Sequence[StageState], *, has_bystanders: bool) -> ReservedRing:
    split = [state for state in states if state.backdrop.ring_groups]
    groups = split[-1].backdrop.ring_groups if split else ()
    # A later contact replaces an earlier one, and a contact during the partition replaces all others.
    clients = [client for state in (*states, *split) for client in state.clients]
    contacts = {client.id: client.contact for client in clients if not client.is_idle}
    return ReservedRing(
        max((tuple(state.cluster.hosts) for state in states), key=len),
        () if has_bystanders else tuple(contacts.items()),
        tuple({client.id for client in clients if client.is_broken and not client.is_passenger}),
        groups,
        max(("".join(state.backdrop.bug_words[:1]) for state in states), key=len),
        has_bystanders,
    )


def _are_bystanders(states: Sequence[StageState], needs: Needs | None) -> bool:
    """Return whether the clients are passengers who got their tickets earlier, and whom no sentence mentions."""
    rows = {state.clients for state in states if not state.moment.secrecy.hides_cluster}
    if (
        len(rows) != 1
        or needs is None
        or Need("clients") in needs
        or any(map(has_busy_client, states))
    ):
        return False
    return all(
        client.is_passenger and Need("name", spaced(client.name)) not in needs
        for client in rows.pop()
    )
