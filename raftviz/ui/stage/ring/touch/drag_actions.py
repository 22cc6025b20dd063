"""Says what happens when the user releases an object that was dragged in the ring."""

from math import hypot

import attrs

from raftviz.core.offers.moves import copy_offer, vote_offer
from raftviz.core.offers.side_moves import isolate, move_to, other_sides
from raftviz.core.session.selection import PickedMessage, PickedServer
from raftviz.core.sim.actions.targets import selector_of
from raftviz.core.sim.actions.types import Action, Drop, Heal, Partition, PlaceServer
from raftviz.core.sim.history import Moment
from raftviz.raft.sentences import capitalized
from raftviz.raft.server import Candidate, Leader
from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.stage.model.tooltips import DROP_HINT
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.planned_partition import groups_split_by

Draggable = PickedServer | PickedMessage

_NEAR_START = 30.0
"""Releasing at most this many pixels from the start, or from the curve of a message, changes nothing."""


@attrs.frozen
class DragEffect:
    """A short hint, and the action that releasing the mouse button performs."""

    hint: str
    action: Action | None = None


def drag_effect(
    moment: Moment, picture: ClusterPicture, dragged: Draggable, path: LineSegment, card: int
) -> DragEffect:
    """Return the effect of dragging an object from the start of ``path`` to its end.

    ``card`` is the server whose card is at the end, or 0.
    """
    if isinstance(dragged, PickedServer):
        server = dragged.id
        receiver = card or _receiver_at(moment, picture, server, path)
        is_request = receiver and moment.network.is_whiteboard
        if not is_request and (effect := _onto_site(moment, picture, server, path)):
            return effect
        if receiver:
            return _onto_server(moment, server, receiver)
        if moment.permissions.obstacle(Partition.word):
            return DragEffect(f"Drag {moment.naming.name(server)} onto another server")
        return _of_server(moment, picture, server, path)
    flight, sign = moment.state.flights.get(dragged.flight_id), picture.message(dragged.flight_id)
    if flight and sign and _is_far(path) and sign.curve.distance(path.x2, path.y2) > _NEAR_START:
        return DragEffect("Release to drop the message", Drop(selector_of(flight)))
    return DragEffect(DROP_HINT)


def _is_far(path: LineSegment) -> bool:
    return hypot(path.x2 - path.x1, path.y2 - path.y1) > _NEAR_START


def _receiver_at(moment: Moment, picture: ClusterPicture, server: int, path: LineSegment) -> int:
    """Return the nearest server of its own side that a dragged server touches, or 0."""
    excluded = {server}.union(*other_sides(moment.state, server))
    distances = {
        sign.id: distance
        for sign in picture.servers
        if sign.id not in excluded
        and (distance := hypot(sign.x - path.x2, sign.y - path.y2)) < 2 * sign.radius
    }
    return min(distances, key=distances.__getitem__, default=0) if _is_far(path) else 0


def _onto_site(
    moment: Moment, picture: ClusterPicture, server: int, path: LineSegment
) -> DragEffect | None:
    """Return the effect of dragging a server among sites, or None if the drag is about a partition."""
    site, name = picture.site_at(*path.at(1)), moment.naming.name(server)
    if site and site.name != moment.network.sites.site_of(server):
        if obstacle := moment.permissions.obstacle(PlaceServer.word):
            return DragEffect(str(capitalized(obstacle)))
        return DragEffect(f"Release to move {name} to {site.name}", PlaceServer(server, site.name))
    if picture.sites and (
        moment.permissions.obstacle(Partition.word) or (site and not picture.sides)
    ):
        return DragEffect(f"Drag {name} to another site")
    return None


def _onto_server(moment: Moment, sender: int, receiver: int) -> DragEffect:
    """Return the move in which the request of a dragged server reaches another. It never cuts a link."""
    role, name = moment.state.hosts[sender].server.role, moment.naming.name
    if not moment.network.is_whiteboard:
        return DragEffect(f"Drag {name(sender)} to an empty spot")
    if isinstance(role, Candidate):
        offer, words = vote_offer(moment, sender, receiver), f"ask {name(receiver)} to vote"
    elif isinstance(role, Leader):
        offer, words = copy_offer(moment, sender, receiver), f"copy to {name(receiver)}"
    else:
        return DragEffect(f"{name(sender)} has no request to send")
    if offer.obstacle:
        return DragEffect(str(capitalized(offer.obstacle)))
    return DragEffect(f"Release to {words}", offer.action)


def _of_server(
    moment: Moment, picture: ClusterPicture, server: int, path: LineSegment
) -> DragEffect:
    """Return the effect of dragging a server.

    The ring fills the diagram. So without a partition, a server leaves the ring in any direction.
    """
    state, name = moment.state, moment.naming.name(server)
    alone = isolate(state, server)
    # A server that is already alone goes to the nearest side.
    side = _side_at(picture, path, is_nearest_enough=alone is None)
    if not leaves_side(picture, server, path) or server in side or not (side or alone):
        way = "across the partition" if picture.sides else "out of the ring"
        return DragEffect(f"Drag {name} {way}")
    if not side:
        return DragEffect(f"Release to isolate {name}", alone)
    act = move_to(state, server, side)
    if act is None:
        return DragEffect("The links to this side are cut")
    if isinstance(act, Heal):
        return DragEffect("Release to heal the network", act)
    return DragEffect(f"Release to join {moment.naming.names(side)}", act)


def _side_at(
    picture: ClusterPicture, path: LineSegment, *, is_nearest_enough: bool = False
) -> tuple[int, ...]:
    """Return the servers of the side at the end of ``path``. A tear belongs to no side."""
    end, half = path.at(1), picture.plan.font / 2
    for area in picture.plan.sides:
        is_inside = area.box.contains(*end) and area.surrounds(Box.around(*end, half, half))
        if is_inside or (is_nearest_enough and area.faces(end)):
            return area.servers
    return ()


def leaves_side(picture: ClusterPicture, server: int, path: LineSegment) -> bool:
    """Return whether a dragged server has left its side, or its place on the ring."""
    return _is_far(path) and server not in _side_at(picture, path)


def line_hint(moment: Moment, picture: ClusterPicture, line: LineSegment) -> str:
    """Return what releasing does while the user draws a line between the sides of a partition."""
    sides = groups_split_by(picture, line)
    if not sides:
        return "Draw a line between servers"
    smaller = min(sides, key=len)
    return f"Release to separate {moment.naming.names(smaller)}"
