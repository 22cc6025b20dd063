"""The verdict for each part of the lab."""

from collections import Counter
from enum import Enum, auto

from raftviz.tools.check.report import PartState


class Evidence(Enum):
    """What one situation says about its part of the lab."""

    PASSED = auto()
    """The program followed the rule, or has only a note."""
    SUSPECT = auto()
    """The program failed or stopped, but the cause can be in another part."""
    UNFINISHED = auto()
    UNJUDGED = auto()


def state_of(evidence: Counter[Evidence]) -> PartState:
    """Return the verdict for a part without a fault. It has passed only if most of it was judged."""
    passed, unfinished = evidence[Evidence.PASSED], evidence[Evidence.UNFINISHED]
    if unfinished > passed:
        return PartState.NOT_BEGUN
    if evidence[Evidence.SUSPECT] or passed <= 2 * (unfinished + evidence[Evidence.UNJUDGED]):
        return PartState.NOT_CHECKED
    return PartState.PASSED
