"""What a server does when a write to its disk has finished (dissertation §3.8, §10.2.1)."""

from msgspec.structs import replace

from raftviz.raft import narration
from raftviz.raft.cluster import Cluster
from raftviz.raft.commit import advance_commit_index
from raftviz.raft.inputs import Persisted
from raftviz.raft.leader import become_leader
from raftviz.raft.server import Candidate, Leader, Server
from raftviz.raft.transition import Transition


def note_durable(cluster: Cluster, server: Server, done: Persisted) -> Transition:
    """After a disk write, count a candidate's own vote or the leader's own copy of the entries.

    A leader can send entries to followers before they are on its own disk (dissertation §10.2.1). But if it
    counted its own copy before the write, a crash could delete a committed entry from a majority.
    """
    because = narration.write_completed(server.id)
    role = server.role
    if isinstance(role, Candidate) and done.term == server.current_term:
        # In a cluster with one server, the candidate's own vote is a majority.
        if cluster.rules.wins_at_once(role.tally, cluster.configuration_of(server)):
            won = narration.won_without_new_vote(cluster, server, role)
            return become_leader(cluster, server, won)
        return Transition(server, because)
    if (
        not isinstance(role, Leader)
        # Ignore disk writes from earlier terms, because another leader may have replaced their
        # entries.
        or done.term != server.current_term
        or done.last_index <= role.match_index[server.id]
    ):
        return Transition(server, because)
    match_index = {**role.match_index, server.id: done.last_index}
    return advance_commit_index(
        cluster, server.with_role(replace(role, match_index=match_index)), because
    )
