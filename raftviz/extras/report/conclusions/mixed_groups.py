"""Find out whether the lines of one id are from several groups of Raft.

Programs such as Dgraph run several groups in one process, with the same id in each. Their lines do not name the
group. So a term, a role or a leader in one line says nothing about the next line.

If the lines of one id contradict each other, the report lists only victories and the problems of
the process.
"""

from raftviz.core.sim.units import US_PER_S
from raftviz.extras.report.cluster_log import ClusterLog
from raftviz.extras.report.observations import Sight

_AT_ONCE_US = US_PER_S
"""Within this time, a process does not start again, and does not lose its role and then time out."""

_LONGEST_ID = 4
"""People and programs count ids from 1. Longer ids are hashes, which differ from group to group."""


def mixed_groups(log: ClusterLog) -> tuple[Sight, Sight] | None:
    """Return two lines of one id that cannot be from one group, if there are any."""
    if not log.files[0].pattern.groups_share_ids:
        return None
    counted = {
        server
        for server, name in enumerate(log.servers, 1)
        if name.isdecimal() and len(name) <= _LONGEST_ID
    }
    last: dict[int, Sight] = {}
    states: dict[int, dict[str, Sight]] = {server: {} for server in counted}
    for line in log.sights(frozenset({"term", "event"})) if counted else ():
        if line.server not in counted:
            continue
        state, old = states[line.server], last.get(line.server)
        if line.facts.get("event") in ("start", "stop", "panic") or (
            old and (old.file != line.file or log.files[line.file].is_cut(old.line, line.line))
        ):
            state.clear()
        last[line.server] = line
        if "term" in line.facts:
            if other := _contradicted(state, line):
                return other, line
            state.update({key: line for key in ("term", "role") if key in line.facts})
    return None


def _contradicted(state: dict[str, Sight], line: Sight) -> Sight | None:
    """Return an earlier line that a new line cannot follow in one group."""
    role, term = line.facts.get("role"), line.facts["term"]
    if (old := state.get("term")) and term < old.facts["term"]:
        # The first line after a start is that of a follower.
        return old if role != "follower" or _is_at_once(old, line) else None
    if (old := state.get("role")) and _is_at_once(old, line):
        campaigns = role in ("candidate", "pre-candidate") or line.facts.get("event") == "timeout"
        if old.facts["role"] == "leader" and campaigns:
            return old
        if role == old.facts["role"] == "candidate" and term != old.facts["term"] + 1:
            return old
    return None


def _is_at_once(first: Sight, second: Sight) -> bool:
    return first.is_timed and second.is_timed and second.time_us - first.time_us < _AT_ONCE_US
