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
from raftviz.ui.base.theme.cluster_symbols import BodyForm
from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.sizes import CARD_CORNER_PX
from raftviz.ui.stage.model.clients import ClientState
from raftviz.ui.stage.model.ring import LinkFault
from raftviz.ui.stage.model.servers import body_form
from raftviz.ui.stage.model.sides import SideState
from raftviz.ui.stage.model.sites import SiteFault
from raftviz.ui.stage.model.tallies import Tally
from raftviz.ui.stage.ring.layout_types import (
    CROWN_RISE,
    SideArea,
    SiteArea,
    body_radius,
    small_font,
)
from raftviz.ui.stage.ring.link_curves import LinkCurve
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
    is_excluded: bool = False

    @property
    def has_crown(self) -> bool:
        """Whether the server is a leader."""
        return self.role == "leader"

    @property
    def has_bar(self) -> bool:
        """Whether the first line stands on a bar: a dark one for a crash, and a light one for a removal."""
        return self.status is Status.CRASHED or self.is_excluded

    @property
    def form(self) -> BodyForm:
        """The shape that shows the role."""
        return body_form(self.role, self.status, is_excluded=self.is_excluded)

    @property
    def body(self) -> float:
        """The radius of the shape itself."""
        return body_radius(self.radius)

    @property
    def crown_y(self) -> float:
        """The vertical position of the crown's center."""
        return -CROWN_RISE * self.radius


@attrs.frozen
class ServerSign(Sign):
    """A server in the diagram. ``words`` say its role and its term.

    ``timer`` is the remaining fraction of its timer, from 1 to 0, or None.
    """

    id: int
    face: ServerFace
    x: float
    y: float
    words: str = ""
    timer: float | None = None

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
        return self.radius + 3


class TallySign(NamedTuple):
    """A tally at its place. Its ``tail`` leads from inside it to its server."""

    tally: Tally
    form: TallyForm
    box: Box
    color: int
    tail: LineSegment | None = None


@attrs.frozen
class ClientSign(Sign):
    """A client in the diagram."""

    client: ClientState
    x: float
    y: float
    half: tuple[float, float]
    font: float
    offers_retry: bool = False
    is_on_side: bool = False
    """Whether it stands on a side of a partition, whose tint then shows through it."""

    @property
    def corner(self) -> float:
        """The radius of the corners."""
        return min(CARD_CORNER_PX, 0.3 * self.half[0], 0.6 * self.half[1])

    @property
    def indent(self) -> float:
        """The room for a large figure at the left. A narrow or low client has none."""
        (wide, high), size = self.half, small_font(self.font)
        return 1.6 * high if wide >= 4.6 * size and high >= 1.1 * size else 0

    def lines(self, indent: float) -> tuple[Box, Box]:
        """Return the line of the name and the one below it, relative to the center."""
        (wide, high), left = self.half, max(2, indent)
        step = min(0.9 * high, 1.45 * small_font(self.font))
        upper = Box(left - wide, -step - 0.5, 2 * wide - left - (4 if indent else 2), step)
        return upper, upper._replace(y=0)

    @property
    def button(self) -> Box | None:
        """The place of *Retry*, which is the second line. A crowded row has no room for it."""
        (wide, high), size = self.half, small_font(self.font)
        if not (self.offers_retry and self.client.asked) or min(wide, high) < 1.25 * size:
            return None
        line = self.lines(self.indent)[1].moved(self.x, self.y)
        box = line._replace(w=min(line.w - 2, 6.4 * size))
        return box if self.indent else box._replace(x=self.x - box.w / 2)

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
    all_captions: tuple[tuple[SideState, Box], ...] = ()
    """Each side of the partition with the place of its words, so that all can use the same form."""

    @property
    def servers(self) -> tuple[int, ...]:
        """The servers on the side."""
        return self.area.servers


class SiteSign(NamedTuple):
    """A site at its place."""

    area: SiteArea
    radius: float
    font: float
    fault: SiteFault
    is_selected: bool = False


class IdleLinksSign(NamedTuple):
    """The links without a fault, each with whether it is dotted. Under a majority, they are fainter."""

    lines: tuple[tuple[LinkCurve, bool], ...] = ()
    is_fainter: bool = False


@attrs.frozen
class LinkSign:
    """A link that is visible without a message. Unless it is ``one_way``, ``source`` is the lower address."""

    source: Address
    target: Address
    curve: LinkCurve
    kind: LinkFault | Literal["pointed"]
    size: float
    one_way: bool = False
    is_planned: bool = False
    is_dotted: bool = False

    @property
    def is_faulty(self) -> bool:
        """Whether the link has a barrier or a wave."""
        return self.kind != "pointed"

    @property
    def picked(self) -> selection.PickedLink:
        """The link that this symbol shows."""
        return selection.PickedLink(min(self.source, self.target), max(self.source, self.target))
