"""Find entries that a server could safely commit, although Raft's simpler rules wait (§5.4.2).

Only what the server itself knows counts.
"""

from raftviz.core.sim.decisions.decision import SafeCommit
from raftviz.raft.cluster import Cluster
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.rules import replicated_index
from raftviz.raft.sentences import say
from raftviz.raft.server import Server


def safe_for_leader(cluster: Cluster, leader: Server) -> SafeCommit:
    """Return the last entry that every later leader has, according to the confirmed copies."""
    role, term = leader.as_leader, leader.current_term
    # Until a change of the members is committed, the former members can elect a leader, too.
    configurations = [cluster.configuration]
    for index, configuration in leader.log.configurations:
        if index <= leader.commit_index:
            configurations.clear()
        configurations.append(configuration)
    members = {member for configuration in configurations for member in configuration.members}
    on_all = min(role.match_index.get(member, 0) for member in members)
    on_majority = min(replicated_index(role, configuration) for configuration in configurations)
    voters = configurations[0].voters
    if len(configurations) == 1 and not configurations[0].outgoing and len(voters) % 2 == 0:
        on_half = sorted(role.match_index.get(voter, 0) for voter in voters)[len(voters) // 2]
        if on_half > on_majority and leader.log.term_at(on_half) == term:
            sentence = say(
                "Half the servers have {on_half:entry}, and every <majority> includes one of them. That only "
                "protects the entry as long as the membership doesn't change.",
                on_half=on_half,
            )
            return SafeCommit(on_half, sentence)
    if on_majority > on_all and leader.log.term_at(on_majority) == term - 1:
        return SafeCommit(
            on_majority,
            say(
                "A <majority> has acknowledged {on_majority:entry}, and there's no <term> between that "
                "entry's term ({previous}) and yours ({term}). That means a server without this entry can't "
                "win an <election>.",
                on_majority=on_majority,
                previous=term - 1,
                term=term,
            ),
        )
    return SafeCommit(
        on_all,
        say(
            "Every server has acknowledged {on_all:entry}, so every future <leader> will have it (§5.4.2).",
            on_all=on_all,
        ),
    )


def safe_for_follower(follower: Server, request: AppendEntriesRequest) -> SafeCommit | None:
    """If the last entry is from the leader's term, return how far the leader has committed this log."""
    if follower.log.last_term != request.term:
        return None
    index = min(request.leader_commit, follower.log.last_index)
    return SafeCommit(
        index,
        say(
            "Your last entry is from the <leader>'s <term> ({term}), so the leader has all your entries "
            "(§5.3). It has already <committed> {index:entry}.",
            term=request.term,
            index=index,
        ),
    )
