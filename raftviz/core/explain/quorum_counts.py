"""Counts the servers that have agreed to an election, a commit or a read, and how many more are needed.

No count assumes a majority. It adds one server after another, until the rule in force is satisfied.
"""

from collections.abc import Callable, Collection
from functools import partial

import attrs
from msgspec.structs import replace

from raftviz.core.explain.vote_states import votes_of
from raftviz.raft.cluster import Cluster
from raftviz.raft.log import Entry
from raftviz.raft.quorum import Configuration
from raftviz.raft.rules import RULES, ChangedRule
from raftviz.raft.server import Candidate, Server

_IsEnough = Callable[[frozenset[int], Configuration], bool]


@attrs.frozen
class QuorumCount:
    """The voters that have ``agreed``, as far as the counting server knows.

    ``missing`` has one number, or in joint consensus one for the old voters and one for the new voters.
    None means that no number is enough.
    """

    agreed: tuple[int, ...]
    missing: tuple[int | None, ...]


def count_votes(cluster: Cluster, candidate: Server) -> QuorumCount:
    """Count the votes of a candidate, or the pre-votes of a pre-candidate."""
    role, rules = votes_of(candidate), cluster.rules
    assert role is not None

    def wins(granted: frozenset[int], members: Configuration) -> bool:
        has_quorum = rules.quorum(granted, members)
        if not isinstance(role, Candidate):
            return has_quorum
        if len(granted) == 1:
            return rules.wins_at_once(granted, members)
        return rules.has_won(Candidate(granted, role.refused), has_quorum, members)

    return _count(role.granted, cluster.configuration_of(candidate), wins, last=role.refused)


def count_read(cluster: Cluster, leader: Server, number: int) -> QuorumCount:
    """Count the servers that have confirmed the round of heartbeats with this number."""
    tasks = leader.as_leader.tasks
    rounds = {**tasks.confirmed, leader.id: tasks.round}

    def confirms(servers: frozenset[int], members: Configuration) -> bool:
        return cluster.rules.confirmed_round(dict.fromkeys(servers, number), members) >= number

    agreed = [server for server in rounds if rounds[server] >= number]
    return _count(agreed, cluster.configuration_of(leader), confirms)


def count_copies(cluster: Cluster, leader: Server, index: int) -> QuorumCount:
    """Count the servers that have confirmed an entry. The leader is one of them once it has saved the entry."""
    role, rules, known = leader.as_leader, cluster.rules, leader.commit_index

    def commits(servers: frozenset[int], members: Configuration) -> bool:
        match, following = {**role.match_index}, {**role.next_index}
        for server in servers:
            match[server] = max(match.get(server, 0), index)
            if server in following:
                following[server] = max(following[server], index + 1)
        informed = replace(role, match_index=match, next_index=following)
        rule = rules.leader_commit_index
        if isinstance(rule, ChangedRule) and rule.needs_state:
            rule = partial(rule.decide, leader.with_role(informed), members)
        replicated = rules.replicated_index(informed, members)
        return rule(leader.log, replicated, leader.current_term, known) > known

    agreed = [server for server, match in role.match_index.items() if match >= index]
    return _count(agreed, cluster.configuration_of(leader), commits)


def needs_own_entry(cluster: Cluster, leader: Server) -> bool:
    """Return whether a leader has no entry of its term, and could commit with one (§5.4.2)."""
    log, term = leader.log, leader.current_term
    if log.last_term == term:
        return False
    if cluster.rules is RULES:
        return True
    longer = log.without_shared_memory().append([Entry(log.last_index + 1, term)])
    return None not in count_copies(cluster, leader.with_log(longer), longer.last_index).missing


def _count(
    agreed: Collection[int],
    members: Configuration,
    is_enough: _IsEnough,
    last: Collection[int] = (),
) -> QuorumCount:
    """Count for each group of voters. The servers in ``last`` are added after all others."""

    def missing(group: tuple[int, ...], asked: Configuration) -> int | None:
        present = frozenset([*agreed, *[server for server in asked.members if server < 0]])
        absent = sorted({*group} - present, key=lambda server: server in last)
        sizes = range(len(absent) + 1)
        return next(
            (size for size in sizes if is_enough(present.union(absent[:size]), asked)), None
        )

    voters, old, new = (
        tuple(sorted(filter(members.has_vote, agreed))),
        members.outgoing,
        members.voters,
    )
    if not old:
        return QuorumCount(voters, (missing(new, members),))
    # The groups overlap. To count one alone, replace the other by servers with negative ids, which all agree.
    all_old, all_new = (tuple([-server for server in group]) for group in (old, new))
    of_old = missing(old, Configuration(all_new, old))
    return QuorumCount(voters, (of_old, missing(new, Configuration(new, all_old))))
