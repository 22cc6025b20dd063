"""Says when an entry moves from the leader's tally to the committed log."""

from typing import NamedTuple

import attrs

from raftviz.core.sim.host import Host
from raftviz.raft.server import Leader
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.model.motion import Start
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.stage.model.tallies import Tally, tallies_at


class CommitMotion(NamedTuple):
    """The event in which a ``leader`` has committed entries for the first time."""

    start: Start
    leader: int


def commit_motion(state: StageState, index: int, term: int) -> CommitMotion | None:
    """Return the motion of a committed entry. Typed logs and recordings can lack the leader's commit."""
    number = state.moment.committed.event_of(index, term)
    if number is None or number < 0:
        return None
    record = state.moment.branch[number]
    # A removed leader becomes a follower in the event in which it commits.
    roles = [type(host.server.role) for host in (record.before, record.after) if type(host) is Host]
    if Leader not in roles or record.part not in state.cluster.hosts:
        return None
    return CommitMotion(Start(number, record.time_us), record.part)


def remaining_way(motion: CommitMotion, frame: StageFrame) -> float:
    """Return how much of a motion remains. A pause after the commit shows the whole log at once."""
    if frame.is_still and frame.time_us > motion.start.time_us:
        return 0.0
    return frame.clock.remaining(motion.start)


def full_tally(state: StageState, motion: CommitMotion) -> tuple[Tally, ...]:
    """Return the tally that the leader had at a commit, if any. Another one may have replaced it by now."""
    moment = attrs.evolve(state.moment, count=motion.start.number + 1, time_us=motion.start.time_us)
    host = moment.history.host_at(moment.branch, motion.leader, moment.count)
    return tuple(tallies_at(moment, [host]))
