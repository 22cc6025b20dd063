"""The result of a check."""

from collections.abc import Mapping
from enum import StrEnum

import attrs

from raftviz.extras.check.program import Trouble
from raftviz.extras.check.transcript import Transcript


class CheckVerdict(StrEnum):
    """The result in one word. Notes alone are ``CLEAN``."""

    CLEAN = "clean"
    FAULTS = "faults"
    NOT_UNDERSTOOD = "not_understood"


class Severity(StrEnum):
    """How bad a finding is, the worst first."""

    SAFETY = "safety"
    LIVENESS = "liveness"
    NOTE = "note"


class LabPart(StrEnum):
    """A part of the lab, in the order in which students write them."""

    ELECTIONS = "elections"
    LOG = "log"
    PERSISTENCE = "persistence"
    SNAPSHOTS = "snapshots"


class PartState(StrEnum):
    """The verdict for a part of the lab."""

    PASSED = "passed"
    FAULTY = "faulty"
    NOT_BEGUN = "not_begun"
    NOT_CHECKED = "not_checked"


@attrs.frozen
class Finding:
    """A rule that the program broke each time in a situation."""

    rule: str
    """The id of the rule in the rule book."""
    severity: Severity
    sentence: str
    """What the program did, with the values."""
    situation: str
    """The id of the situation."""
    title: str
    """What the situation tests."""
    transcript: Transcript
    variant: str = ""
    """The name of a variant that makes the same mistake, or an empty text."""
    remark: str = ""
    """For a note, why the deviation is usually harmless."""
    lines: tuple[str, ...] = ()
    """More evidence, such as the last lines after a crash, or the lines that wait for each other."""
    is_stop: bool = False
    """Whether the program crashed or hung. Then ``rule`` is only the rule of the situation."""

    @property
    def proves_rule(self) -> bool:
        """Whether messages show that ``rule`` is broken. A crash, a hang and a data race do not."""
        return bool(self.transcript.events) and not self.is_stop


@attrs.frozen
class Problem:
    """Something that kept raftviz from judging the program, or a part of it."""

    trouble: Trouble
    sentence: str
    lines: tuple[str, ...] = ()
    """The last lines of the program or of the compiler."""


@attrs.frozen
class Omission:
    """Situations that were not judged, with their common reason as a sentence."""

    reason: str
    situations: tuple[str, ...]
    """The ids of the situations."""
    titles: tuple[str, ...]
    can_apply: bool = True
    """False if the situations are only for another kind of program."""


@attrs.frozen
class Report:
    """What a check has found. The findings are sorted, the worst first."""

    verdict: CheckVerdict
    findings: tuple[Finding, ...] = ()
    problems: tuple[Problem, ...] = ()
    passed: tuple[str, ...] = ()
    """The ids of the situations in which the program followed the rule."""
    omissions: tuple[Omission, ...] = ()
    mapping: str = ""
    """The TOML text of what raftviz has learned or guessed about the messages, or an empty text."""
    parts: Mapping[LabPart, PartState] = attrs.field(
        factory=lambda: dict.fromkeys(LabPart, PartState.NOT_CHECKED), hash=False
    )
    is_lab_with_no_ops: bool = False
    """Whether the program is a Go lab whose leaders append no-ops, which the course's tests don't expect."""


@attrs.frozen
class CheckProgress:
    """What a check does now, such as “Building the program”. ``total`` is 0 if it is unknown."""

    activity: str
    done: int = 0
    total: int = 0
