"""The data of servers, clients, links and labels in the cluster diagram, without Qt.

Lengths are in logical pixels, and y grows downwards.
"""

from math import hypot
from typing import Literal

from raftviz.core.explain.vote_states import VoteState
from raftviz.core.session import selection
from raftviz.core.sim.host import Status
from raftviz.core.sim.members import ClusterRole
from raftviz.raft.addresses import Address
from raftviz.system.immutable import value
from raftviz.ui.base.theme.geometry import Box, Line

Tone = Literal["text", "muted", "broken", "good", "accent"]
"""What the color of a label means, such as "good". The theme defines a color for each meaning.

A label with the tone "accent" is a badge: it says how a server differs from the other servers.
"""

BADGE_PADDING = 0.45
"""The space at each side of a badge's text, as a multiple of the text size."""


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
        """The radius of the ring around the symbol while it is selected."""
        return max(self.half)

    @property
    def box(self) -> Box:
        """The rectangle that contains the symbol."""
        return Box.around(self.x, self.y, *self.half)


@value
class Label:
    """A text in a box. ``align`` is -1 for left, 0 for centered and 1 for right.

    ``of`` is the object that the text describes. A click on the text selects this object.
    """

    text: str
    box: Box
    size: float
    bold: bool = False
    align: int = 0
    tone: Tone = "text"
    of: selection.Picked | None = None


@value
class Pip(Sign):
    """The symbol of a vote or a pre-vote, beside the candidate that requested the vote."""

    picked: selection.PickedVote
    state: VoteState
    x: float
    y: float
    half: tuple[float, float]


TIMER_REACH = 1.21
"""The radius of a server with its timer, as a multiple of the server's radius."""

VoterSets = Literal["", "old", "new", "both"]
"""Whether a server is an old voter, a new voter or both, during a membership change.

At other times, the value is empty.
"""


@value
class ServerFace:
    """The appearance of a server, which stays the same between two events.

    - ``term``: the current term. For a crashed server, this is the term on its disk.
    - ``is_small``: whether the server has no room for its role. Its term is then shown as "t3", and
      the leader's crown moves to the outline.
    - ``unwritten``: whether the server is still writing to its disk.
    - ``broken``: the name of a property of Raft that the server violates, or empty.
    - ``voters``: whether the server is an old or a new voter during a membership change.
    - ``lease``: whether the server is a leader with a valid lease.
    - ``role_words``: the word below the name, such as "leader" or "crashed".
    """

    id: int
    name: str
    term: int
    term_words: str
    role: ClusterRole
    status: Status
    radius: float
    is_small: bool = False
    unwritten: bool = False
    broken: str = ""
    voters: VoterSets = ""
    lease: bool = False
    role_words: str = ""

    @property
    def words(self) -> str:
        """The role or the status, and the term, such as “leader, term 2”."""
        state = self.role if self.status is Status.UP else self.status.value
        return (
            f"{state}, term {self.term_words.removeprefix('term ')}" if self.term_words else state
        )


@value
class ServerSign(Sign):
    """A server in the diagram.

    ``timer`` is the remaining fraction of the server's timer, from 1 to 0, or None if no timer is
    running.
    """

    face: ServerFace
    x: float
    y: float
    timer: float | None = None

    @property
    def id(self) -> int:
        """The server's id."""
        return self.face.id

    @property
    def radius(self) -> float:
        """The radius of the server's outline, without the timer."""
        return self.face.radius

    @property
    def picked(self) -> selection.PickedServer:
        """The server that this symbol shows."""
        return selection.PickedServer(self.face.id)

    @property
    def half(self) -> tuple[float, float]:
        """The radius of the server's outline, twice."""
        return self.radius, self.radius

    @property
    def reach(self) -> float:
        """The radius of a ring around the server and its timer."""
        return TIMER_REACH * self.radius


@value
class ClientSign(Sign):
    """A client in the diagram. ``command`` is the command of its current request, or empty."""

    id: Address
    name: str
    command: str
    x: float
    y: float
    half: tuple[float, float]

    @property
    def picked(self) -> selection.PickedClient:
        """The client that this symbol shows."""
        return selection.PickedClient(self.id)

    @property
    def reach(self) -> float:
        """The radius of a ring around the corners of the client."""
        return hypot(*self.half)


@value
class CutMark:
    """The symbol for a cut link. (``ux``, ``uy``) is the direction in which messages are lost.

    If the link is cut by a partition, ``by_partition`` is True. The symbol is then on the line that
    shows the partition.
    """

    x: float
    y: float
    ux: float
    uy: float
    both: bool
    by_partition: bool = False


@value
class LinkLine:
    """A link between two servers, or between a client and a server.

    Between two servers, ``source`` is the server with the lower id.
    """

    source: Address
    target: Address
    line: Line
    cut: CutMark | None = None

    @property
    def is_dead(self) -> bool:
        """Whether the link is cut in both directions."""
        return self.cut is not None and self.cut.both


@value
class RulesMark:
    """The badge that says which deliberate bugs are enabled: its text, box and text size."""

    words: str
    box: Box
    size: float


@value
class VotersKey:
    """The legend for the symbols of old and new voters: its two texts, box and text size."""

    old: str
    new: str
    box: Box
    size: float
