"""The data of servers, clients, sides and links in the cluster diagram, without Qt.

Lengths are in logical pixels, and y grows downwards. A ``color`` is the first term that has this color.
"""

from math import hypot
from typing import Literal, NamedTuple

import attrs
import msgspec

from raftviz.core.session import selection
from raftviz.core.sim.host import Status
from raftviz.core.sim.members import ClusterRole
from raftviz.raft.addresses import Address
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.model.clients import ClientState
from raftviz.ui.stage.model.sides import SideState
from raftviz.ui.stage.model.tallies import Tally
from raftviz.ui.stage.ring.lanes import Lane
from raftviz.ui.stage.ring.layout_types import (
    CROWNED_RADIUS,
    SideArea,
    small_font,
)
from raftviz.ui.stage.ring.tally_forms import TallyForm


class Sign:
    """A symbol that users can select. Its center is (``x``, ``y``)."""

    __slots__ = ()

    x: float
    y: float

    @property
    def picked(self) -> selection.Picked:
        """The object that the symbol shows. A click on the symbol selects this object."""
        raise NotImplementedError

    @property
    def half(self) -> tuple[float, float]:
        """Half the width and half the height of the symbol."""
        raise NotImplementedError

    @property
    def reach(self) -> float:
        """The radius of a circle around the symbol."""
        return hypot(*self.half)

    @property
    def box(self) -> Box:
        """The rectangle that contains the symbol."""
        return Box.around(self.x, self.y, *self.half)


class ServerFace(msgspec.Struct, frozen=True, gc=False):
    """The appearance of a server, without its timer and its crown.

    ``lines`` are the texts below its name.
    """

    name: str
    color: int
    role: ClusterRole
    status: Status
    radius: float
    font: float
    lines: tuple[str, ...] = ()
    is_broken: bool = False

    @property
    def has_crown(self) -> bool:
        """Whether the server is a leader."""
        return self.role == "leader"

    @property
    def has_crown_inside(self) -> bool:
        """Whether the crown has room above the name. Otherwise it sits on the outline."""
        least = CROWNED_RADIUS + 0.6 * (len(self.lines) > 1)
        return self.has_crown and self.radius >= least * self.font

    @property
    def crown_y(self) -> float:
        """The vertical position of the crown's center."""
        if self.has_crown_inside:
            return -(0.9 + 0.5 * len(self.lines)) * self.font
        return -1.2 * self.radius


@attrs.frozen
class ServerSign(Sign):
    """A server in the diagram. ``words`` say its role and its term.

    ``timer`` is the remaining fraction of its timer, from 1 to 0, or None. While the leader's crown
    moves to the server, ``crown`` is the offset from its final position.
    """

    id: int
    face: ServerFace
    x: float
    y: float
    words: str = ""
    timer: float | None = None
    crown: tuple[float, float] = (0.0, 0.0)

    @property
    def radius(self) -> float:
        """The radius of the server's disc."""
        return self.face.radius

    @property
    def picked(self) -> selection.PickedServer:
        """The server that this symbol shows."""
        return selection.PickedServer(self.id)

    @property
    def half(self) -> tuple[float, float]:
        """The radius of the server's disc, twice."""
        return self.radius, self.radius

    @property
    def reach(self) -> float:
        """The radius of a circle around the server and its timer."""
        return self.radius + 2


class TallySign(NamedTuple):
    """A tally at its place."""

    tally: Tally
    form: TallyForm
    box: Box
    color: int


@attrs.frozen
class ClientSign(Sign):
    """A client in the diagram."""

    client: ClientState
    x: float
    y: float
    half: tuple[float, float]
    font: float
    offers_retry: bool = False

    @property
    def button(self) -> Box | None:
        """The place of *Ask again*, which is the second line. A crowded row has no room for it."""
        (wide, high), size = self.half, small_font(self.font)
        if not (self.offers_retry and self.client.asked) or min(wide, high) < 1.25 * size:
            return None
        return Box.around(
            self.x, self.y + high / 2 - 1.5, min(wide - 3, 3.2 * size), high / 2 - 0.5
        )

    @property
    def picked(self) -> selection.PickedClient:
        """The client that this symbol shows."""
        return selection.PickedClient(self.client.id)


@attrs.frozen
class SideSign:
    """A side: its region, what its caption says, and the number of its tint."""

    area: SideArea
    side: SideState
    number: int
    font: float
    is_planned: bool = False

    @property
    def servers(self) -> tuple[int, ...]:
        """The servers on the side."""
        return self.area.servers


@attrs.frozen
class LinkSign:
    """A link that is visible without a message. Unless it is ``one_way``, ``source`` is the lower address."""

    source: Address
    target: Address
    lane: Lane
    kind: Literal["cut", "slow", "pointed"]
    size: float
    one_way: bool = False
    is_planned: bool = False

    @property
    def is_faulty(self) -> bool:
        """Whether the link has a barrier or a wave."""
        return self.kind in {"cut", "slow"}

    @property
    def picked(self) -> selection.PickedLink:
        """The link that this symbol shows."""
        return selection.PickedLink(min(self.source, self.target), max(self.source, self.target))
