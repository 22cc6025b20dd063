"""The classes for objects that users can select in a panel, such as a server or a message."""

from collections.abc import Collection
from enum import Enum, auto

import attrs

from raftviz.core.sim.history import Moment
from raftviz.raft.addresses import Address


def _stable_hash(picked: "Picked") -> int:
    """Return the same hash in each process, unlike attrs. The order of a set decides the order of drawing."""
    return hash(attrs.astuple(picked, recurse=False))


@attrs.frozen
class PickedServer:
    """A selected server, by its number."""

    id: int

    __hash__ = _stable_hash


@attrs.frozen
class PickedMessage:
    """A selected message, by its id. The message is in flight, or was lost a moment ago."""

    flight_id: int

    __hash__ = _stable_hash


@attrs.frozen
class PickedClient:
    """A selected client, by its address. The address of the client C1 is -1."""

    id: Address

    __hash__ = _stable_hash


@attrs.frozen
class PickedLink:
    """A selected link between two servers. ``source`` is the server with the lower number."""

    source: int
    target: int

    __hash__ = _stable_hash


@attrs.frozen
class PickedSite:
    """A selected site, by its name."""

    name: str

    def __hash__(self) -> int:
        """Return the same hash in each process, unlike that of a text."""
        return hash(tuple(self.name.encode()))


@attrs.frozen
class PickedEntry:
    """A selected log entry of a server, by its index and term."""

    server: int
    index: int
    term: int

    __hash__ = _stable_hash


@attrs.frozen
class PickedCommit:
    """A selected entry of the committed log. If a bug commits several at one index, ``rank`` numbers them."""

    index: int
    term: int
    rank: int = 0

    __hash__ = _stable_hash


@attrs.frozen
class PickedMachine:
    """The selected state machine of a server."""

    server: int

    __hash__ = _stable_hash


@attrs.frozen
class PickedVote:
    """A selected vote of a server for or against a candidate.

    It can also be a pre-vote: the server only says whether it would vote for the candidate.
    """

    candidate: int
    voter: int
    term: int
    is_pre_vote: bool = False

    __hash__ = _stable_hash


@attrs.frozen
class PickedEvent:
    """An event of the current branch, by its number."""

    number: int


@attrs.frozen
class PickedViolation:
    """A violation of a property, by its position in the list of all violations."""

    place: int


@attrs.frozen
class PickedField:
    """A field of a server or a client, such as ``commit_index``.

    A leader has a ``match_index`` for each follower. For this field, ``of`` is the number of the
    follower.
    """

    owner: Address
    field: str
    of: Address = 0


@attrs.frozen
class PickedValue:
    """A value in the state machine of a server, by its key or seat."""

    server: int
    key: str


class QuestionKind(Enum):
    """What learners ask about the cluster, a server, an entry, a client or a fault."""

    NO_LEADER = auto()
    TWO_LEADERS = auto()
    LEADS = auto()
    NOT_WON = auto()
    RISING_TERM = auto()
    TIMED_OUT = auto()
    NO_TIMEOUT = auto()
    STEPPED_DOWN = auto()
    RETURNED = auto()
    OTHER_VOTE = auto()
    LACKS_ENTRY = auto()
    COMMIT = auto()
    UNKNOWN_COMMIT = auto()
    DELETION = auto()
    WAITS = auto()
    RESULT = auto()
    REPEATED = auto()
    FAULT = auto()


@attrs.frozen
class PickedQuestion:
    """A question of *Why?* about a server or client, an entry with its index and term, or an event."""

    kind: QuestionKind
    who: Address = 0
    index: int = 0
    term: int = 0
    event: int = -1


Picked = (
    PickedServer
    | PickedMessage
    | PickedClient
    | PickedLink
    | PickedSite
    | PickedEntry
    | PickedCommit
    | PickedMachine
    | PickedVote
)
"""Any object that users can select in a panel."""


Subject = Picked | PickedEvent | PickedViolation | PickedField | PickedValue | PickedQuestion
"""Anything that *Why?* can explain."""


def server_of(picked: Picked | None) -> int | None:
    """Return the number of the server to which the selected object belongs, or None.

    A vote belongs to the candidate, not to the voter.
    """
    match picked:
        case (
            PickedServer(id=server)
            | PickedEntry(server=server)
            | PickedMachine(server=server)
            | PickedVote(candidate=server)
        ):
            return server
    return None


def is_unsent(selected: Picked, moment: Moment) -> bool:
    """Return whether the selected thing is a message that has not been sent yet at this moment."""
    if not isinstance(selected, PickedMessage):
        return False
    ending = moment.branch.ending_of(selected.flight_id)
    has_ended = ending is not None and ending < moment.count
    return not (has_ended or selected.flight_id in moment.state.flights)


def has_servers_of(picked: Picked | None, servers: Collection[int]) -> bool:
    """Return whether the selected object can exist in a cluster that has only these servers."""
    if isinstance(picked, PickedLink):
        return all(address < 0 or address in servers for address in (picked.source, picked.target))
    return server_of(picked) in (None, *servers)
