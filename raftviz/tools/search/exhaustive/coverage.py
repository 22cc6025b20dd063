"""Situations that show how much an exhaustive search has tested.

If a search finds no violation, this means little if no leader was ever elected. So the search reports
which of these situations it has reached. With low bounds, it cannot reach all of them.
"""

from enum import StrEnum

from raftviz.raft import reasons as why
from raftviz.raft.reasons import Reason
from raftviz.raft.server import Follower, Leader
from raftviz.tools.search.exhaustive.server_state import InputOutcome


class CoverageGoal(StrEnum):
    """A situation, in the order in which a run usually reaches them."""

    ELECTED = "a leader was elected"
    TWO_CANDIDATES = "two candidates competed in the same term"
    REFUSED = "a server voted no because it had already voted for another candidate"
    BEHIND = "a server voted no because the candidate's log was behind"
    TWO_LEADERS = "an old leader and a new leader existed at the same time"
    DEPOSED = "a leader stepped down"
    APPENDED = "a follower stored an entry"
    COMMITTED = "an entry was committed"
    LEARNED = "a follower learned that an entry was committed"
    STALE = "a request from an old leader was rejected"
    BACKED_OFF = "a leader decreased a follower's next index"
    TRUNCATED = "conflicting log entries were replaced"
    CRASHED = "a server crashed and restarted"


_BY_REASON: dict[Reason, str] = {
    why.WIN_ELECTION: CoverageGoal.ELECTED,
    why.REFUSE_VOTE_ALREADY_VOTED: CoverageGoal.REFUSED,
    why.REFUSE_VOTE_LOG_BEHIND: CoverageGoal.BEHIND,
    why.STORE_ENTRIES: CoverageGoal.APPENDED,
    why.REPLACE_ENTRIES: CoverageGoal.TRUNCATED,
    why.LEADER_COMMITS: CoverageGoal.COMMITTED,
    why.FOLLOWER_COMMITS: CoverageGoal.LEARNED,
    why.REJECT_STALE_LEADER: CoverageGoal.STALE,
    why.BACK_OFF: CoverageGoal.BACKED_OFF,
}


def coverage_goals(outcome: InputOutcome) -> set[str]:
    """Return which of these situations, such as an election, occurred in this step."""
    if outcome.crashed:
        return {CoverageGoal.CRASHED}
    marks = {_BY_REASON[reason] for reason in outcome.reasons if reason in _BY_REASON}
    old, new = outcome.before.server, outcome.after.server
    if isinstance(old.role, Leader) and isinstance(new.role, Follower):
        marks.add(CoverageGoal.DEPOSED)
    return marks
