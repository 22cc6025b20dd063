"""Places the labels that an author has given to servers. Tallies and other words keep clear of them."""

from functools import lru_cache

import attrs

from raftviz.ui.base.theme.geometry import Box, LineSegment, text_width
from raftviz.ui.stage.ring.layout_types import RingLayout, RingPosition, line_height
from raftviz.ui.stage.ring.tally_places import tally_room


@lru_cache(maxsize=64)
def with_server_labels(plan: RingLayout, labels: tuple[tuple[int, str], ...]) -> RingLayout:
    """Return a layout with each label beside its disc, if possible not where its tally would be.

    A label without room is only on its card.
    """
    for server, text in labels:
        if server not in plan.servers:
            continue
        wide = round(text_width(text, plan.font, bold=True) + plan.font)
        boxes = filter(plan.is_free, plan.around_disc(server, wide, line_height(plan.font) + 2))
        room, disc = tally_room(plan, server), plan.servers[server]
        if places := [(bool(room and room.touches(box)), _cost(disc, box), box) for box in boxes]:
            plan = attrs.evolve(plan, server_labels=(*plan.server_labels, (text, min(places)[2])))
    return plan


def _cost(disc: RingPosition, box: Box) -> float:
    """Return a low number for a box outside the ring that is centered on a side of its disc."""
    dx, dy = LineSegment(disc.x, disc.y, *box.at(0.5, 0.5)).direction
    # The uppermost server has the curves of clients above it, and its tally at its right.
    out_x, out_y = (-1, 0) if disc.ny < -0.9 else (disc.nx, disc.ny)
    return 2 * abs(dx * dy) - dx * out_x - dy * out_y
