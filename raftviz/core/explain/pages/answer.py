"""The questions of *Why?*, and the content of its page."""

from enum import Enum, IntEnum, auto

import attrs

from raftviz.core.properties.properties import Violation
from raftviz.core.session.selection import Subject
from raftviz.core.sim.quorum_counts import QuorumCount
from raftviz.raft.addresses import Address
from raftviz.raft.sentences import NOTHING_SAID, Phrase


class QuestionGroup(IntEnum):
    """The parts of the list of questions, in their order."""

    ODD = auto()
    FAULT = auto()
    ROLE = auto()
    BOOKING = auto()
    LEADER = auto()
    ON_REQUEST = auto()
    """The question is listed only for a selected thing, and found by the search."""


@attrs.frozen
class WhyQuestion:
    """A question of the moment. Within its group, the one with the latest ``event`` comes first."""

    subject: Subject
    title: Phrase
    group: QuestionGroup
    event: int
    about: frozenset[Address] = frozenset()
    """The servers and clients whose selection lists the question. The subject names its entry."""
    is_urgent: bool = False
    """Whether it gets a place in the list before other questions of its group or kind."""


@attrs.frozen
class WhySentence:
    """A sentence, with the events that it tells. A click asks about the first of these events.

    A sentence about the initial or the present state has no events.
    """

    text: Phrase = NOTHING_SAID
    events: tuple[int, ...] = ()

    def __bool__(self) -> bool:
        return bool(self.text)


class Fate(Enum):
    """What has become of a request and its response."""

    COUNTED = auto()
    ARRIVED = auto()
    """The message has done its work, but no result has counted it."""
    REFUSED = auto()
    LOST = auto()
    ON_ITS_WAY = auto()
    BEING_SAVED = auto()
    CRASHED = auto()
    IGNORED = auto()
    NEVER_SENT = auto()
    UNKNOWN = auto()
    """A recording does not tell."""


@attrs.frozen
class RollLine:
    """What stands at the end of a server's lane: its fate in a few words, and a second line with the cause."""

    server: int
    fate: Fate
    text: Phrase
    cause: Phrase = NOTHING_SAID
    events: tuple[int, ...] = ()
    """The events in which its request and response were sent, arrived or were lost."""
    blamed: tuple[int, ...] = ()
    """The actions that stopped one of these messages, or kept it from being sent."""
    decides: bool = False


@attrs.frozen
class RollCall:
    """A line for each concerned server. If it explains a majority, ``label`` says what the ``count`` is for."""

    lines: tuple[RollLine, ...]
    count: QuorumCount | None = None
    label: Phrase = NOTHING_SAID


@attrs.frozen
class WhyStep:
    """A line in the course of a booking or of a stopped message, which happened in the first of its ``events``."""

    text: Phrase
    events: tuple[int, ...]
    decides: bool = False


@attrs.frozen
class WhyAnswer:
    """A question, its answer in at most three sentences, and the evidence. ``event`` is the deciding event."""

    question: Phrase
    sentences: tuple[WhySentence, ...]
    event: int
    rule: str = ""
    """The id of the deciding rule in the rule book, or an empty text."""
    compared: frozenset[tuple[int, int]] = frozenset()
    """The entries that the rule has compared, each as a server and an index."""
    violations: tuple[Violation, ...] = ()
    roll_call: RollCall | None = None
    steps: tuple[WhyStep, ...] = ()
    """What stands beside the diagram instead of a roll call."""
    blamed: tuple[int, ...] = ()
    """The actions that the sentences or the steps name as causes."""
    what_follows: Phrase = NOTHING_SAID
    """What would end the situation, or what happens next, if this is certain."""
    idle_client: Address = 0
    """A waiting client that will not ask again by itself."""
