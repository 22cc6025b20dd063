"""The verdict for each part of the lab."""

from collections import Counter
from enum import Enum, auto

from raftviz.extras.check.report import PartState


class PartEvidence(Enum):
    """What one situation says about its part of the lab."""

    PASSED = auto()
    """The program followed the rule, or has only a note."""
    SUSPECT = auto()
    """The program failed or stopped, but the cause can be in another part."""
    UNFINISHED = auto()
    UNJUDGED = auto()


def state_of(evidence: Counter[PartEvidence]) -> PartState:
    """Return the verdict for a part without a fault. It has passed only if most of it was judged."""
    passed, unfinished = evidence[PartEvidence.PASSED], evidence[PartEvidence.UNFINISHED]
    if unfinished > passed:
        return PartState.NOT_BEGUN
    if evidence[PartEvidence.SUSPECT] or passed <= 2 * (
        unfinished + evidence[PartEvidence.UNJUDGED]
    ):
        return PartState.NOT_CHECKED
    return PartState.PASSED
