"""Finds the motions that lead from one picture of the ring to the next."""

from collections.abc import Iterator, Sequence
from math import dist

from msgspec.structs import replace

from raftviz.ui.base.theme.cluster_symbols import HEXAGONS
from raftviz.ui.base.theme.geometry import LineSegment
from raftviz.ui.base.theme.primitives import Point, Typeface
from raftviz.ui.base.theme.shape import Placed
from raftviz.ui.stage.model.messages import LostMessage
from raftviz.ui.stage.motion import gestures
from raftviz.ui.stage.motion.actors import Actor, Motion
from raftviz.ui.stage.motion.cues import Cue
from raftviz.ui.stage.motion.piece_id import TOP, PieceId
from raftviz.ui.stage.ring import motion_shapes, shapes
from raftviz.ui.stage.ring.link_curves import curve_of
from raftviz.ui.stage.ring.message_layout import loss_sign
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.symbol_data import ServerSign, TallySign

GROUND = PieceId("ground")
"""All that lies between the floor and the servers: sides, links and curves."""

TRIMMINGS = PieceId("trimmings")
"""All outlines, timers and tallies. They wait while the servers change places."""


def tally_id(sign: TallySign) -> PieceId:
    """Return the identity of a tally. A leader's next count is another one."""
    return PieceId(f"tally {sign.tally.label}", owner=sign.tally.server)


def anchor_in(picture: ClusterPicture, name: PieceId) -> Placed | None:
    """Return the piece with an identity, or None if the picture doesn't have it."""
    if name == TOP:
        return shapes.server(picture.servers[0])[0], 0, 0
    if name.kind == "client":
        return next(
            (shapes.client(it) for it in picture.clients if it.client.id == name.owner), None
        )
    if name.kind.startswith("tally"):
        return next((shapes.tally(it) for it in picture.tallies if tally_id(it) == name), None)
    sign = next((sign for sign in picture.servers if sign.id == name.owner), None)
    if sign and name.kind == "crown":
        return shapes.crown(sign) if sign.face.has_crown else None
    return shapes.server(sign) if sign else None


def ring_motions(
    typeface: Typeface, old: ClusterPicture, new: ClusterPicture, cues: Sequence[Cue]
) -> Iterator[Motion]:
    """Yield the motions for the events between two pictures."""
    if not cues:
        return
    before, after = ({sign.id: sign for sign in picture.servers} for picture in (old, new))
    senders = {cue.part: cue.sender for cue in cues if cue.sender}
    for part in dict.fromkeys(cue.part for cue in cues):
        if part < 0:
            yield from _ticket(typeface, old, new, part)
        elif part in before and part in after:
            yield from _server(new, before[part], after[part], senders.get(part, 0))
            yield from _slots(old, new, part)
    yield from _regrouped(old, new)
    yield from _moved_clients(old, new)
    for cue in cues:
        if cue.lost and new.plan.has_labels:
            yield from _lost(old, new, cue.lost)


def _server(
    new: ClusterPicture, old: ServerSign, sign: ServerSign, sender: int
) -> Iterator[Motion]:
    name, face = PieceId("server", owner=sign.id), sign.face
    if sender:
        halo = name._replace(kind="halo")
        ripple = Actor(halo, gestures.RIPPLE, motion_shapes.ripple(face))
        yield Motion((halo,), (ripple,), yields=True)
    was = replace(face, color=old.face.color, role=old.face.role, status=old.face.status)
    was = replace(was, is_excluded=old.face.is_excluded)
    if (was.form, was.color) == (face.form, face.color):
        return
    if "crashed" in (was.form, face.form):
        swap = gestures.DRAIN if face.form == "crashed" else gestures.REFILL
        disc = shapes.disc(replace(was, lines=old.face.lines))
        window = sign.box.grown(2, 2).moved(-sign.x, -sign.y)
        actors = [Actor(name, swap.old, disc, window=window), Actor(name, swap.new, window=window)]
    else:
        # The words change at once. The new color spreads over the old one.
        body = Actor(name, gestures.SPREAD.old, motion_shapes.body(was))
        actors = [body]
        if face.form in HEXAGONS and was.form not in HEXAGONS:
            corners = motion_shapes.body(replace(was, role="pre-candidate"))
            actors = [
                Actor(name, gestures.EMERGE, corners),
                replace(body, gesture=gestures.RETRACT),
            ]
        actors.append(Actor(name, gestures.SPREAD.old, motion_shapes.words(was)))
        actors.append(Actor(name, gestures.SPREAD.new, way=_arrival(new, sign, sender)))
    yield Motion((name, name._replace(kind="crown")), (*actors, *_crown(old, sign)))


def _arrival(picture: ClusterPicture, sign: ServerSign, sender: int) -> Point:
    """Return the point on a disc's edge where a message has arrived. A timer runs out at the top."""
    if sender not in picture.plan.servers or sender == sign.id:
        return 0, -sign.radius
    end = curve_of(picture.plan, sender, sign.id).at(1)
    dx, dy = LineSegment(sign.x, sign.y, *end).direction
    return dx * sign.radius, dy * sign.radius


def _crown(old: ServerSign, sign: ServerSign) -> Iterator[Actor]:
    """Let the crown drop on, lift off, or topple in a crash."""
    name, above = PieceId("crown", owner=sign.id), (0, -0.8 * sign.radius)
    if sign.face.has_crown:
        yield Actor(name, gestures.STAY if old.face.has_crown else gestures.CROWN_ON, way=above)
    elif old.face.has_crown:
        server, at = name._replace(kind="server"), (0, sign.face.crown_y)
        crown = Actor(server, gestures.CROWN_OFF, shapes.crown(sign)[0], at, above)
        beside = 1.2 * sign.radius, 0.1 * sign.radius
        has_crashed = sign.face.form == "crashed"
        yield replace(crown, gesture=gestures.TOPPLE, way=beside) if has_crashed else crown


def _slots(old: ClusterPicture, new: ClusterPicture, server: int) -> Iterator[Motion]:
    """Fill the slots of the votes and copies that a server has just counted."""
    before = {tally_id(sign): sign.tally.rows for sign in old.tallies}
    for sign in new.tallies:
        name = tally_id(sign)
        rows = zip(before.get(name, ()), sign.tally.rows, strict=False)
        for row, (was, now) in enumerate(rows if name.owner == server else ()):
            for slot in range(len(was.names), len(now.names)):
                at = sign.form.slot_at(row, slot)
                empty, full = (motion_shapes.slot(sign, voter) for voter in ("", now.names[slot]))
                actors = (
                    Actor(name, gestures.COUNT.old, empty, at),
                    Actor(name, gestures.COUNT.new, full, at),
                )
                yield Motion((PieceId(f"row {row}", slot, server),), actors)


def _ticket(
    typeface: Typeface, old: ClusterPicture, new: ClusterPicture, client: int
) -> Iterator[Motion]:
    """Let the ticket pop up that a client has just received."""
    name, before = PieceId("client", owner=client), [sign.client for sign in old.clients]
    for sign in new.clients:
        is_served = sign.client.id == client and not sign.client.asked and sign.client not in before
        if is_served and (parts := motion_shapes.client_and_ticket(sign, typeface)):
            figure, ticket = parts
            popping = Actor(name, gestures.POP, ticket, ticket.center)
            yield Motion((name,), (Actor(name, gestures.STAY, figure), popping))


def _regrouped(old: ClusterPicture, new: ClusterPicture) -> Iterator[Motion]:
    """Let the servers glide to their places, if a partition, a site or a new server has moved them."""
    sides = [[area.servers for area in picture.plan.sides] for picture in (old, new)]
    sites = [[area.servers for area in picture.plan.sites] for picture in (old, new)]
    if sides[0] == sides[1] and sites[0] == sites[1] and len(old.servers) == len(new.servers):
        return
    before = {sign.id: (sign.x, sign.y) for sign in old.servers}
    ways = [dist(before[it.id], (it.x, it.y)) / it.radius for it in new.servers if it.id in before]
    if max(ways, default=0) < 0.1 and len(old.servers) == len(new.servers):
        return
    claims, actors = [GROUND, TRIMMINGS], [Actor(GROUND, gestures.REDRAW)]
    for sign in new.servers:
        names = [PieceId(kind, owner=sign.id) for kind in ("server", "crown", "halo")]
        claims += names
        if sign.id not in before:
            actors.append(Actor(names[0], gestures.POP, delay_ms=340))
            continue
        line, center = LineSegment(sign.x, sign.y, *before[sign.id]), new.plan.ring
        way, (dx, dy) = (line.x2 - line.x1, line.y2 - line.y1), line.direction
        # Of two servers that pass each other, only one swerves: to the inside, because the ring fills the floor.
        swerves = dist(way, (0, 0)) > 2 * sign.radius and line.side(center.x, center.y) <= 0
        aside = (2 * sign.radius * dy, -2 * sign.radius * dx) if swerves else (0, 0)
        actors += [Actor(name, gestures.REGROUP, way=way, aside=aside) for name in names[:2]]
    yield Motion(tuple(claims), tuple(actors))


def _moved_clients(old: ClusterPicture, new: ClusterPicture) -> Iterator[Motion]:
    """Let clients glide along their row to the side of their server, and back."""
    before = {sign.client.id: sign.x for sign in old.clients if old.sides or new.sides}
    for sign in new.clients:
        if way := before.get(sign.client.id, sign.x) - sign.x:
            name = PieceId("client", owner=sign.client.id)
            yield Motion((name,), (Actor(name, gestures.REGROUP, way=(way, 0)),))


def _lost(old: ClusterPicture, new: ClusterPicture, lost: LostMessage) -> Iterator[Motion]:
    """Let a message fall where it is. It leaves a cross for a while, unless the picture has one for it."""
    token = old.message(lost.message.id)
    if token is None or not {*lost.message.link} <= {*new.plan.servers, *new.plan.clients}:
        return
    end = token.trajectory.sign(lost.time_us)
    at, size = (end.x, end.y), new.plan.token
    actors = [Actor(TOP, gestures.DROP, shapes.message(token.face), at, (0, 3 * size))]
    loss = loss_sign(new.plan, lost)
    if all(shown.curve != loss.curve for shown in new.losses):
        place = loss.curve.curve.at(loss.place)
        actors.insert(0, Actor(TOP, gestures.CROSS, motion_shapes.cross(size), place))
    source, target = lost.message.link
    yield Motion((PieceId("loss", target, source),), tuple(actors))
