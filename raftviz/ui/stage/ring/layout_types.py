"""The types that describe a layout of the cluster diagram."""

from typing import NamedTuple

from raftviz.raft.addresses import Address
from raftviz.system.immutable import value
from raftviz.ui.base.theme.geometry import Box


def arc_room(radius: float) -> float:
    """Return the space that the timer and the selection ring need around a server."""
    return 0.21 * radius + 6.0


def line_height(font: float) -> float:
    """Return the distance between two lines of a label."""
    return round(1.32 * font)


class Position(NamedTuple):
    """A position in the diagram. The unit vector (``nx``, ``ny``) points out of the ring."""

    x: float
    y: float
    nx: float
    ny: float


@value
class Ring:
    """The ellipse on which the servers are placed. It is invisible.

    ``a`` is half its width, and ``b`` is half its height.
    """

    x: float
    y: float
    a: float
    b: float


@value(eq=False)
class Layout:
    """The positions of all objects in a diagram.

    ``radius`` is the radius of a server, ``client`` and ``client_width`` are half the height and half the
    width of a client, ``message`` is the size of a message's dot, and ``font`` is the text size of the labels.
    ``corners`` are the places that are reserved for clients, and ``footer`` is the line for badges.
    Large clusters and very small diagrams have no labels.
    """

    width: float
    height: float
    ring: Ring
    radius: float
    client: float
    client_width: float
    message: float
    font: float
    servers: dict[int, Position]
    clients: dict[Address, Position]
    corners: tuple[Box, ...]
    footer: Box
    has_labels: bool

    @property
    def lane(self) -> float:
        """The distance between a message and its link.

        Because of this distance, messages in opposite directions can pass each other.
        """
        return 0.55 * self.message

    @property
    def client_boxes(self) -> list[Box]:
        """The areas that the clients cover."""
        if len(self.clients) > len(self.corners):
            return [*self.corners]
        return [*self.corners[: len(self.clients)]]

    def spot(self, address: Address) -> Position:
        """Return the position of a server or a client."""
        return self.servers[address] if address > 0 else self.clients[address]

    def rim(self, address: Address, ux: float, uy: float) -> float:
        """Return the distance from the center of a server or client to its outline, in a direction."""
        if address > 0:
            return self.radius
        return min(self.client_width / max(abs(ux), 0.01), self.client / max(abs(uy), 0.01))
