"""One frame of the stage: its state, its time and its subject."""

from collections.abc import Iterable

import attrs
from msgspec.structs import replace

from raftviz.core.explain.events.subject import NO_SUBJECT, SentenceSubject, subject_of
from raftviz.core.properties.properties import Violation
from raftviz.core.sim.history import Moment
from raftviz.ui.stage.model.state import StageState, stage_state


@attrs.frozen(eq=False)
class StageFrame:
    """What the ring and the logs show at ``time_us``, which is before the next event after ``state``.

    In a picture that ``is_still``, people have time to read, so even heartbeats have a curve.
    """

    state: StageState
    time_us: float
    subject: SentenceSubject = NO_SUBJECT
    real_ms: float | None = None
    """The real time, in which tokens change their size. None means that they have it at once."""
    is_still: bool = True


def still_frame(
    moment: Moment, violations: Iterable[Violation] = (), subject: SentenceSubject = NO_SUBJECT
) -> StageFrame:
    """Return the frame for a picture of a moment."""
    if moment.secrecy.hides_marks:
        subject = replace(subject_of(moment), messages=subject.messages)
    return StageFrame(
        stage_state(moment, tuple(violations)), moment.time_us, subject.shown_at(moment)
    )
