"""The types that describe a layout of the cluster diagram."""

from functools import cached_property, lru_cache
from itertools import pairwise
from math import atan2, hypot, sqrt, tau
from typing import Any, NamedTuple

import attrs

from raftviz.raft.addresses import Address
from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.primitives import Point

SMALLEST_FONT = 12
"""No text is smaller than this number of pixels. A text that would have to be smaller is omitted."""

CROWN_HALF, CROWN_RISE = 0.46, 0.98
"""Half the width of a crown, and the height of its center above that of its server, in radii of the server."""

_GAP = 6.0
"""The distance in pixels between a disc and its tally or label, which leaves room for an outline."""


def small_font(font: float) -> float:
    """Return the size of the words below the name of a server or a client. Enlarged text keeps its size."""
    return SMALLEST_FONT if font <= SMALLEST_FONT + 1 else font


def bar_font(font: float, radius: float) -> float:
    """Return the size of the word on the bar of a crashed server. It shrinks rather than vanishes."""
    return max(SMALLEST_FONT, min(small_font(font), int(0.45 * radius)))


def body_radius(radius: float) -> float:
    """Return the radius of a server's shape. Its outline and its timer fit between this and its reach."""
    return radius - min(3.0, max(0.0, 0.15 * radius - 2))


def rim_room(radius: float) -> float:
    """Return the space that an outline needs around a server."""
    return min(7.0, 0.2 * radius + 5.0)


def line_height(font: float) -> float:
    """Return the distance between two lines of a text."""
    return round(1.3 * font)


class RingPosition(NamedTuple):
    """A position in the diagram. The unit vector (``nx``, ``ny``) points out of the ring."""

    x: float
    y: float
    nx: float
    ny: float


@attrs.frozen
class Ring:
    """The ellipse on which the servers stand. It is invisible.

    ``a`` is half its width, and ``b`` is half its height.
    """

    x: float
    y: float
    a: float
    b: float


class Platform(NamedTuple):
    """A part of the clients' row that belongs to a side. It has ``tears`` where another side lies below it."""

    box: Box
    tears: tuple[LineSegment, ...]


@attrs.frozen
class SideArea:
    """The region of a side. ``caption`` is the place of its words; it is empty if they have no room.

    The ``outline`` begins at the hub, where all tears meet, and runs clockwise.
    """

    servers: tuple[int, ...]
    outline: tuple[Point, ...]
    caption: Box = Box(0, 0, 0, 0)  # noqa: RUF009 - a box is immutable
    platforms: tuple[Platform, ...] = ()

    @property
    def tears(self) -> list[LineSegment]:
        """The two lines from the hub between which the region lies."""
        return [LineSegment(*self.outline[0], *self.outline[at]) for at in (1, -1)]

    @property
    def box(self) -> Box:
        """The smallest rectangle that contains the region."""
        xs, ys = zip(*self.outline, strict=True)
        return LineSegment(min(xs), min(ys), max(xs), max(ys)).box

    def angle_of(self, point: Point) -> float:
        """Return the clockwise angle at the hub from the first tear to a point."""
        (x, y), first = self.outline[:2]
        return (atan2(point[1] - y, point[0] - x) - atan2(first[1] - y, first[0] - x)) % tau

    def faces(self, point: Point) -> bool:
        """Return whether a point is on this side of the tears, even if it is outside the diagram."""
        return self.angle_of(point) <= self.angle_of(self.outline[-1])

    def surrounds(self, box: Box) -> bool:
        """Return whether a whole box is on this side of the tears."""
        hub, first, last = self.outline[0], self.outline[1], self.outline[-1]
        is_torn = box.meets(hub, first) or box.meets(hub, last)
        return not is_torn and all(map(self.faces, box.corners))


class SiteArea(NamedTuple):
    """A site: the ``spots`` of its servers, clockwise, and the convex ``outline`` around them and its title.

    A site without servers has one empty spot.
    """

    name: str
    servers: tuple[int, ...]
    spots: tuple[Point, ...]
    outline: tuple[Point, ...]
    title: Box
    client_row: Box

    @property
    def edges(self) -> list[LineSegment]:
        """The pieces of the outline."""
        return [LineSegment(*p, *q) for p, q in pairwise(self.outline + self.outline[:1])]

    def contains(self, x: float, y: float) -> bool:
        """Return whether a point is inside the outline."""
        return all(edge.side(x, y) >= 0 for edge in self.edges)

    def touches(self, box: Box) -> bool:
        """Return whether a box crosses the outline or lies inside it."""
        crosses = any(map(box.meets, self.outline, self.outline[1:] + self.outline[:1]))
        return crosses or self.contains(*box.at(0.5, 0.5))


class RoundTripLabel(NamedTuple):
    """The round trip between the two sites, on whose edges the ``ends`` are, or else a list of several. ``words`` is a sentence."""

    lines: tuple[str, ...]
    box: Box
    words: str
    ends: tuple[Point, ...] = ()


@attrs.frozen(eq=False, slots=False)
class RingLayout:
    """The positions of all objects in a diagram.

    ``radius`` is the radius of a server, ``token`` that of a message without words, and ``font`` the size of
    all texts. ``footer`` is the line for the badge of bugs. Large clusters and very small diagrams have no
    labels: only their servers have names.
    """

    width: float
    height: float
    ring: Ring
    radius: float
    token: float
    font: float
    servers: dict[int, RingPosition]
    clients: dict[Address, Box]
    sides: tuple[SideArea, ...]
    footer: Box
    has_labels: bool
    text_scale: float
    server_labels: tuple[tuple[str, Box], ...] = ()
    """What an author calls some of the servers, and where these words stand."""
    client_row: Box = Box(0, 0, 0, 0)  # noqa: RUF009 - a box is immutable
    """The room of all clients, also of those that are still to come."""
    sites: tuple[SiteArea, ...] = ()
    round_trips: tuple[RoundTripLabel, ...] = ()
    ground: Box = Box(0, 0, 0, 0)  # noqa: RUF009 - a box is immutable
    """With sites, the room between the rows of their names."""

    @cached_property
    def site_boxes(self) -> tuple[Box, ...]:
        """The names of the sites and the round trips, which nothing may cover."""
        return *[area.title for area in self.sites], *[label.box for label in self.round_trips]

    @property
    def site_radius(self) -> float:
        """How far the area of a site reaches around each of its servers."""
        return self.reach + 4

    @property
    def reach(self) -> float:
        """The radius of a server with its outline."""
        return self.radius + rim_room(self.radius) - 2

    def center(self, address: Address) -> tuple[float, float]:
        """Return the center of a server or a client."""
        if address > 0:
            return self.servers[address][:2]
        x, y, w, h = self.clients[address]
        return x + w / 2, y + h / 2

    def anchor(self, address: Address, across: float = 0.5) -> tuple[float, float]:
        """Return the point at which the curves of a server or a client aim. Those of a client end below it, or at its site's row."""
        if address > 0:
            return self.center(address)
        x, y = self.clients[address].at(across, 1)
        if not self.sites:
            return x, y + self.token
        return x, self.ground.grown(0, -self.token).at(0, 1 if y > self.ring.y else 0)[1]

    def crown_room(self, server: int) -> Box:
        """Return where the crown of a server would be. It is always kept free, so an election moves nothing."""
        (x, y), half = self.center(server), CROWN_HALF * self.radius
        return Box.around(x, y - CROWN_RISE * self.radius, half, 0.68 * half)

    def rim(self, server: int, direction: Point) -> float:
        """Return how far from the center of a server a curve in this direction ends, clear of the crown."""
        crown, (dx, dy) = self.crown_room(server).grown(3, 2), direction
        top = self.center(server)[1] - crown.y
        return (
            max(self.reach, min(top / -dy, crown.w / 2 / max(0.01, abs(dx))))
            if dy < 0
            else self.reach
        )

    def around_disc(self, server: int, wide: float, high: float, away: float = 0) -> set[Box]:
        """Return boxes of this size that are ``away`` from the outline of a disc, and clear of its crown."""
        (x, y), crown = self.center(server), self.crown_room(server)
        reach = self.radius + _GAP + away
        corners = [
            (left, y - part * high)
            for left in (x - reach - wide, x + reach)
            for part in (0, 0.5, 1)
        ]
        for step in range(-5, 6):
            left = x - wide / 2 + step / 5 * (wide / 2 + 0.85 * reach)
            left = max(2, min(left, self.width - wide - 2))
            aside = max(0, left - x, x - left - wide)
            down = sqrt(max(0, reach**2 - aside**2))
            bottom = min(y - down, crown.y - 3) if aside <= crown.w / 2 + 1 else y - down
            corners += (left, y + down), (left, bottom - high)
        return {Box(round(left), round(top), wide, high) for left, top in corners}

    def side_of(self, address: Address) -> SideArea | None:
        """Return the area of a server, or None for a client or without a partition."""
        own = (area for area in self.sides if address in area.servers)
        return next((area for area in own if area.faces(self.center(address))), None)

    def are_apart(self, source: Address, target: Address) -> bool:
        """Return whether two addresses are servers on different sides."""
        return target > 0 and any(
            source in area.servers and target not in area.servers for area in self.sides
        )

    def is_free(self, box: Box) -> bool:
        """Return whether a box is in the diagram, and covers no server, no client and no fixed words."""
        if box.x < 0 or box.y < 0 or box.x + box.w > self.width or box.y + box.h > self.footer.y:
            return False
        reach = self.radius + 2
        left, top, width, height = box.grown(reach, reach)
        return (
            all(
                hypot(*box.distances(x, y)) >= reach
                for x, y, _, _ in self.servers.values()
                if 0 <= x - left <= width and 0 <= y - top <= height
            )
            and not any(map(box.touches, self.clients.values()))
            and not any(box.touches(area.caption) for area in self.sides)
            and not any(box.touches(label) for _, label in self.server_labels)
            and not any(map(box.touches, self.site_boxes))
        )


def token_font(plan: RingLayout) -> float:
    """Return the text size of tokens. At the normal text size, it is a little smaller than that of servers."""
    return plan.font if plan.font > SMALLEST_FONT + 2 else SMALLEST_FONT


@lru_cache(maxsize=256)
def without_clients(plan: RingLayout) -> RingLayout:
    """Return one object for all layouts that differ only in their clients.

    Tallies and curves are cached for this object, so a new client neither moves them nor starts a new search.
    """
    fields = attrs.asdict(plan, recurse=False)
    del fields["servers"], fields["clients"]
    fields["sides"] = tuple([SideArea(it.servers, it.outline, it.caption) for it in plan.sides])
    return _shared_layout(tuple(plan.servers.items()), **fields)


@lru_cache(maxsize=64)
def _shared_layout(servers: tuple[tuple[int, RingPosition], ...], **fields: Any) -> RingLayout:
    return RingLayout(servers=dict(servers), clients={}, **fields)
