"""Says when an entry moves from the leader's tally to the committed log."""

from collections.abc import Iterator
from typing import NamedTuple

import attrs

from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.model.motion import Start
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.stage.model.tallies import Tally, tallies_at


class CommitMotion(NamedTuple):
    """The event in which a ``leader`` has committed entries for the first time."""

    start: Start
    leader: int


def running_motions(frame: StageFrame) -> Iterator[CommitMotion]:
    """Yield the motions that have not ended. A pause after the commit ends a motion at once."""
    moment = frame.state.moment
    for commits, known in moment.committed.logs:
        for at in reversed(range(known)):
            commit = commits[at]
            start = Start(commit.event, moment.branch.time_at(commit.event + 1))
            is_paused_later = frame.is_still and frame.time_us > start.time_us
            if is_paused_later or not frame.clock.remaining(start):
                break
            if commit.leader:  # Typed logs and recordings can lack the leader's commit.
                yield CommitMotion(start, commit.leader[0])


def full_tally(state: StageState, motion: CommitMotion) -> tuple[Tally, ...]:
    """Return the tally that the leader had at a commit, if any. Another one may have replaced it by now."""
    moment = attrs.evolve(state.moment, count=motion.start.number + 1, time_us=motion.start.time_us)
    host = moment.history.host_at(moment.branch, motion.leader, moment.count)
    return tuple(tallies_at(moment, [host]))
