"""How one run of a situation can end."""

from enum import StrEnum

import attrs

from raftviz.extras.check.program import ProgramError
from raftviz.extras.check.report import Severity
from raftviz.extras.check.transcript import Transcript
from raftviz.raft.log import Entry


class Trait(StrEnum):
    """Something that a program's leaders may do. Some mistakes of followers do harm only then."""

    COMMITS_PAST_REQUEST = "commits-past-request"
    """The commit index in a request is higher than the index of its last entry."""
    COMMITS_PAST_MATCH = "commits-past-match"
    """The commit index in a heartbeat is higher than what the follower has confirmed."""
    HOLDS_BACK_ENTRIES = "holds-back-entries"
    """A heartbeat has no entries, although it ends before the leader's log does."""
    APPENDS_NO_OPS = "appends-no-ops"
    """A request has an entry from the leader's own term without a command."""


class NotReachedError(Exception):
    """The server did not get into the situation, so nothing can be said. The message says what happened."""


class MistakeError(Exception):
    """The server did not do what a step expects.

    ``values`` fill the sentence of the situation, unless the mistake has its own ``sentence``. The first
    ``events`` events show the mistake; 0 means all events. The other attributes are those of the outcome
    and of its transcript.
    """

    rule = ""
    severity: Severity | None = None
    guilty: int | None = None
    lost: tuple[Entry, ...] = ()

    def __init__(self, sentence: str = "", events: int = 0, **values: object) -> None:
        super().__init__(sentence)
        self.sentence, self.events, self.values = sentence, events, values


class Result(StrEnum):
    """The result of one run."""

    PASSED = "passed"
    FAILED = "failed"
    NOT_REACHED = "not reached"
    TROUBLE = "trouble"


@attrs.frozen
class SituationOutcome:
    """The result of one run, with its evidence."""

    result: Result
    transcript: Transcript
    sentence: str = ""
    """The mistake, or why the situation was not reached."""
    error: ProgramError | None = None
    has_begun: bool = True
    """Whether the run got past the opening that all situations share."""
    traits: frozenset[Trait] = frozenset()
    rule: str = ""
    """The rule that the server broke, if it is not the rule of the situation."""
    severity: Severity | None = None
    """The severity, if it is not that of the situation."""
    stands_alone: bool = False
    """Whether no mistake against another rule can be the cause."""
    lines: tuple[str, ...] = ()
    """More evidence, such as the lines of the program that wait for each other."""
