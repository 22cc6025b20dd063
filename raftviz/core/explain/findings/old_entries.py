"""Finds an entry from an earlier term that's on a majority but isn't safe, as in Figure 8 (§5.4.2)."""

from raftviz.core.explain.findings.guarantees import guarantees_hold
from raftviz.core.sim.history import Moment, hosts_at
from raftviz.core.sim.host import shown_log
from raftviz.raft.quorum import is_quorum
from raftviz.raft.server import Server


def overwritable_index(moment: Moment, leader: Server) -> int:
    """Return a leader's last old entry on a majority if a server without it could win the next election, or 0.

    Unlike ``core.analysis.fates``, this is fast enough for every event. But 0 doesn't prove that an entry is safe.
    """
    log, cluster = leader.log, moment.history.cluster
    first = max(moment.committed.last_index_in(log), log.snapshot_index) + 1
    is_waiting = log.term_at(first) not in (None, leader.current_term)
    if not is_waiting or moment.variants or not guarantees_hold(moment):
        return 0
    logs = {server: shown_log(host) for server, host in hosts_at(moment).items()}
    shared = {server: other.last_common_index(log) for server, other in logs.items()}
    ends = {server: (other.last_term, other.last_index) for server, other in logs.items()}

    def can_win(rival: int) -> bool:
        members = logs[rival].configuration or cluster.configuration
        voters = [voter for voter in ends if ends[voter] <= ends[rival]]
        return members.has_vote(rival) and is_quorum(voters, members)

    for index in range(log.last_index, first - 1, -1):
        holders = {server for server in logs if shared[server] >= index}
        is_old = log.term_at(index) != leader.current_term
        if is_old and is_quorum(holders, cluster.configuration_of(leader)):
            return index if any(map(can_win, logs.keys() - holders)) else 0
    return 0
