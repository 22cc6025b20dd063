"""The questions of *Why?*, and the content of its page."""

from enum import IntEnum, auto

import attrs

from raftviz.core.explain.causes.fates import Fate
from raftviz.core.properties.properties import Violation
from raftviz.core.session.selection import PickedQuestion, Subject
from raftviz.core.sim.quorum_counts import QuorumCount
from raftviz.raft.addresses import Address
from raftviz.raft.sentences import NOTHING_SAID, Phrase


class QuestionGroup(IntEnum):
    """The groups in the list of questions, in the order in which they are shown."""

    ODD = auto()
    FAULT = auto()
    ROLE = auto()
    BOOKING = auto()
    LEADER = auto()
    ON_REQUEST = auto()
    """Questions that appear only if the user selects what they are about, or searches for them."""


@attrs.frozen
class WhyQuestion:
    """A question that applies at the shown moment. Within a group, questions with a later ``event`` come first."""

    subject: Subject
    title: Phrase
    group: QuestionGroup
    event: int
    about: frozenset[Address] = frozenset()
    """Selecting one of these servers or clients lists the question. A selected entry is matched with ``subject``."""
    is_urgent: bool = False
    """Whether the question is preferred if the list has no room for all questions."""

    @property
    def kind(self) -> object:
        """What similar questions share: their ``QuestionKind``, or else the type of their subject."""
        return self.subject.kind if isinstance(self.subject, PickedQuestion) else type(self.subject)


@attrs.frozen
class WhySentence:
    """A sentence of an answer, and the events that it describes. Clicking it asks *Why?* about the first event.

    A sentence about the initial or the present state has no events.
    """

    text: Phrase = NOTHING_SAID
    events: tuple[int, ...] = ()

    def __bool__(self) -> bool:
        return bool(self.text)


@attrs.frozen
class RollLine:
    """One server's line in a ``RollCall``, drawn at the end of its lane in the diagram.

    ``text`` says in a few words what became of the server's messages, and ``cause`` says why.
    """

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
    """What became of the messages to and from each server, such as the vote requests of an election.

    If the roll call explains a majority, ``count`` is the tally, and ``label`` says what is counted.
    """

    lines: tuple[RollLine, ...]
    count: QuorumCount | None = None
    label: Phrase = NOTHING_SAID


@attrs.frozen
class WhyStep:
    """One step in the story of a client's request or of a stopped message. It happened in ``events[0]``."""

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
    """The steps that are shown beside the diagram if there is no roll call."""
    blamed: tuple[int, ...] = ()
    """The actions that the sentences or the steps name as causes."""
    what_follows: Phrase = NOTHING_SAID
    """What would end the situation, or what happens next, if this is certain."""
    idle_client: Address = 0
    """The address of a waiting client that will not retry by itself, or 0."""
