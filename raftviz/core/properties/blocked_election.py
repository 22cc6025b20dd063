"""Explain why no election succeeds while followers protect a leader that reaches no majority.

PreVote, leases and a change of the members turn on this protection, but not CheckQuorum, which would make
such a leader step down (dissertation §4.2.3, §6.2). This violates no property, because links have failed.
"""

from collections.abc import Iterable

from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment, hosts_at
from raftviz.core.sim.host import Host
from raftviz.core.sim.members import cluster_at
from raftviz.core.sim.server_settings import settings_of
from raftviz.raft.quorum import is_quorum
from raftviz.raft.rules import RULES, log_is_up_to_date
from raftviz.raft.sentences import Text, say
from raftviz.raft.server import Server

ONE_PROTECTS = (
    "{followers} is protecting its <leader>, {leader}, and won't <vote>, even though {leader} isn't hearing "
    "from a majority. CheckQuorum would fix this."
)
SEVERAL_PROTECT = (
    "{followers} are protecting their <leader>, {leader}, and won't <vote>, even though {leader} isn't "
    "hearing from a majority. CheckQuorum would fix this."
)


def blocked_election(moment: Moment) -> Text:
    """Say which followers keep a majority from replacing its leader, or return an empty text.

    The text is also empty if the links are unknown, as in a recording, or if Raft's rules do not apply.
    """
    network, hosts = moment.network, hosts_at(moment)
    if moment.history.is_recording or network.is_whiteboard or network.breaks_rules:
        return ""
    running = [host.server for host in hosts.values() if host.is_up]
    leader = leader_of(hosts)
    if leader is None or not leader.is_up or all(server.leader_id for server in running):
        return ""
    has_quorum = _reaches_quorum(moment, leader.server, running)
    if has_quorum or cluster_at(moment, leader.id).options.check_quorum:
        return ""
    followers = [host.server for host in hosts.values() if _hears(moment, host, leader.server)]
    others = [server for server in running if server.id != leader.id and server not in followers]
    protectors: set[int] = set()
    for candidate in (server for server in others if _campaigns(moment, server)):
        refusing = {server.id for server in followers if _refuses(moment, server, candidate)}
        if _can_win(moment, candidate, (voter for voter in running if voter.id not in refusing)):
            return ""
        if not candidate.leader_id:
            protectors |= refusing
    if not protectors or not any(_can_win(moment, server, running) for server in running):
        return ""
    return say(
        ONE_PROTECTS if len(protectors) == 1 else SEVERAL_PROTECT,
        followers=moment.naming.mentions(sorted(protectors)),
        leader=moment.naming.mention(leader.id),
    )


def _hears(moment: Moment, host: Host, leader: Server) -> bool:
    """Return whether a server follows this leader, and still receives its heartbeats."""
    own = settings_of(moment.history.settings, moment.network, host.id)
    return (
        host.is_up
        and host.id != leader.id
        and (host.server.leader_id, host.server.current_term) == (leader.id, leader.current_term)
        and host.heard_us is not None
        and moment.time_us - host.heard_us < own.real_us(own.election_timeout_us[0])
        and not moment.network.loses_all(leader.id, host.id)
    )


def _refuses(moment: Moment, follower: Server, candidate: Server) -> bool:
    """Return whether a candidate is refused by a follower that hears from its leader."""
    cluster = cluster_at(moment, candidate.id)
    is_asked = cluster.configuration_of(candidate).has_vote(follower.id)
    if not is_asked or moment.network.loses_all(candidate.id, follower.id):
        return False
    has_later_entry = candidate.log.last_term > follower.current_term
    if has_later_entry and moment.history.settings.limits_protection:
        return False
    return cluster.options.pre_vote or cluster_at(moment, follower.id).protects_leader(follower)


def _campaigns(moment: Moment, server: Server) -> bool:
    cluster = cluster_at(moment, server.id)
    members = cluster.configuration_of(server)
    return cluster.options.campaign and RULES.may_start_election(server, members)


def _can_win(moment: Moment, candidate: Server, voters: Iterable[Server]) -> bool:
    """Return whether the links and the logs allow these voters to elect a candidate."""
    last = candidate.log.last_index, candidate.log.last_term
    willing = (voter for voter in voters if log_is_up_to_date(voter.log, *last))
    return _campaigns(moment, candidate) and _reaches_quorum(moment, candidate, willing)


def _reaches_quorum(moment: Moment, server: Server, others: Iterable[Server]) -> bool:
    """Return whether a server has links in both directions to enough of these servers."""
    loses_all = moment.network.loses_all
    reached = {
        other.id
        for other in others
        if not loses_all(server.id, other.id) and not loses_all(other.id, server.id)
    }
    return is_quorum({server.id, *reached}, moment.history.cluster.configuration_of(server))
