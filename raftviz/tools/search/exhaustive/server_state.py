"""The state of a server and its disk in the exhaustive search, and how an input changes this state.

An input is a message, a request or a timeout. Disk writes take no time in this search, but all crashes
are still covered. A crash before a write has the same effect as a crash before the input. A crash after
the write has the same effect as the loss of the messages that the server was about to send.
"""

import attrs
import msgspec
from msgspec.structs import replace

from raftviz.raft.addresses import Address
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster
from raftviz.raft.inputs import Input, Persisted
from raftviz.raft.log import Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    Message,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.reasons import Reason
from raftviz.raft.rules import RULES, Rules
from raftviz.raft.server import (
    Candidate,
    Follower,
    Leader,
    Persistent,
    Role,
    Server,
    server_after_restart,
)
from raftviz.raft.state_machine import Replica
from raftviz.tools.search.exhaustive.bounds import MOST

Sent = tuple[tuple[Address, Message], ...]
SentVotes = tuple[tuple[int, int], ...]
Names = tuple[int, ...]
"""A new number for each server. For example, ``names[3]`` is the new number of S3.

``names[0]`` is always 0, because the number 0 means that there is no server.
"""


@attrs.frozen
class SearchedServer:
    """The state of a server and its disk in the exhaustive search.

    ``told`` contains votes that the server has sent, but not stored on its disk. In the correct
    algorithm, there are no such votes. Each item contains the term and the candidate.
    """

    server: Server
    durable: Persistent
    told: SentVotes = ()


@attrs.frozen
class InputOutcome:
    """What a server does after an input, such as a message: its new state, and the messages that it sends.

    ``before`` is the previous state. ``reasons`` explain the decisions of the server. If the server has crashed
    and restarted instead, ``crashed`` is True.
    """

    before: SearchedServer
    after: SearchedServer
    sent: Sent
    reasons: tuple[Reason, ...] = ()
    crashed: bool = False


def initial_state(cluster: Cluster, server: int) -> SearchedServer:
    """Return the state of a server at its first start."""
    data = Persistent()
    return SearchedServer(server_after_restart(server, data, cluster.options.blank), data)


def after_input(cluster: Cluster, state: SearchedServer, event: Input) -> InputOutcome:
    """Return the effect of a message, a request or a timeout on a running server and its disk.

    Raises an exception if a bug leads the server to an impossible state.
    """
    transition = step(cluster, state.server, event)
    server, sent = transition.server, transition.messages
    reasons = tuple(because.reason for because in transition.because)
    durable, written = state.durable, transition.persist
    while written is not None:
        durable = written
        if isinstance(server.role, Follower):
            break
        heard = step(cluster, server, Persisted(durable.current_term, durable.log.last_index))
        if heard.server is server:
            break
        server, written = heard.server, heard.persist
        sent += heard.messages
        reasons += tuple(because.reason for because in heard.because)
    role = server.role
    if (
        isinstance(role, Candidate)
        and role.refused
        and cluster.rules.vote_request_recipients is RULES.vote_request_recipients
    ):
        # The algorithm does not use the list of servers that refused their votes. With this list, the
        # search would have to explore more states.
        server = server.with_role(Candidate(role.tally))
    after = SearchedServer(server, durable, _told(cluster, state, durable, sent))
    return InputOutcome(state, after, sent, reasons)


def after_crash(cluster: Cluster, state: SearchedServer, found: Persistent) -> InputOutcome:
    """Return the effect of a crash and a restart. ``found`` is the data on the disk.

    The server restarts immediately. A server that stays crashed is not needed in the search, because it
    has the same effect on the other servers as a server that receives no messages.
    """
    server = server_after_restart(state.server.id, found, cluster.options.blank)
    after = SearchedServer(server, found, _still_told(cluster, state.told, found))
    return InputOutcome(state, after, (), crashed=True)


def votes_in(me: int, sent: Sent) -> SentVotes:
    """Return the votes that the server ``me`` gives in these messages, as pairs (term, candidate)."""
    return tuple(
        (message.term, me if isinstance(message, RequestVoteRequest) else target)
        for target, message in sent
        if isinstance(message, RequestVoteRequest)
        or (isinstance(message, RequestVoteResponse) and message.vote_granted)
    )


def _told(cluster: Cluster, state: SearchedServer, durable: Persistent, sent: Sent) -> SentVotes:
    known = dict(state.told)
    for term, candidate in votes_in(state.server.id, sent):
        known.setdefault(term, candidate)
    return _still_told(cluster, tuple(sorted(known.items())), durable)


def _still_told(cluster: Cluster, told: SentVotes, durable: Persistent) -> SentVotes:
    """Return the votes that the server has sent, but that are not on its disk.

    If a bug can lose the data on the disk, return all votes that the server has sent.
    """
    if not told or cluster.rules.recovered is not RULES.recovered:
        return told
    return tuple(
        (term, candidate)
        for term, candidate in told
        if term > durable.current_term
        or (term == durable.current_term and durable.voted_for != candidate)
    )


# Swap the names of the servers in a state


def renamed(state: SearchedServer, names: Names) -> SearchedServer:
    """Return the same state of a server after the servers have got new numbers."""
    server, durable = state.server, state.durable
    other = replace(
        server,
        id=names[server.id],
        voted_for=names[server.voted_for],
        role=_renamed_role(server.role, names),
    )
    disk = replace(durable, voted_for=names[durable.voted_for])
    told = tuple((term, names[candidate]) for term, candidate in state.told)
    return SearchedServer(other, disk, told)


def _renamed_role(role: Role, names: Names) -> Role:
    if isinstance(role, Follower):
        return Follower(names[role.leader_id], role.incoming)
    if isinstance(role, Candidate):
        return Candidate(frozenset(names[s] for s in role.tally))
    # This search never enables PreVote, so there are no pre-candidates.
    assert isinstance(role, Leader)
    return Leader(
        {names[s]: index for s, index in role.next_index.items()},
        {names[s]: index for s, index in role.match_index.items()},
        {names[s]: flow for s, flow in role.flow.items()},
        role.batched,
    )


def renamed_message(message: Message, names: Names) -> Message:
    """Return the same message after the servers have got new numbers."""
    if isinstance(message, RequestVoteRequest):
        return attrs.evolve(message, candidate_id=names[message.candidate_id])
    if isinstance(message, AppendEntriesRequest):
        return replace(message, leader_id=names[message.leader_id])
    # These two types of responses contain no server numbers, so they stay the same.
    assert isinstance(message, RequestVoteResponse | AppendEntriesResponse)
    return message


# Create dictionary keys for states


def key_of(state: SearchedServer) -> tuple[object, ...]:
    """Return a dictionary key for the state of a server. Equal states have equal keys."""
    server = state.server
    return (
        server.id,
        server.current_term,
        server.voted_for,
        server.log,
        _role_key(server.role),
        server.commit_index,
        server.last_applied,
        _replica_key(server.replica),
        state.durable,
        state.told,
    )


def shape_of(state: SearchedServer) -> tuple[object, ...]:
    """Return the part of a server's state that stays the same if the servers get new numbers.

    If this part differs between two states, new numbers cannot make the states equal.
    """
    me, role = state.server.id, state.server.role
    shown: tuple[object, ...] = ()
    if isinstance(role, Leader):
        others = sorted(
            (role.match_index[s], role.next_index[s], *msgspec.structs.astuple(flow))
            for s, flow in role.flow.items()
        )
        shown = (*others, role.match_index[me], role.batched)
    elif isinstance(role, Candidate):
        shown = (len(role.tally),)
    if shown:
        state = attrs.evolve(state, server=state.server.with_role(Follower()))
    # All other servers get the same number.
    names = (0, *[2 if server != me else 1 for server in range(1, MOST["servers"] + 1)])
    return type(role), shown, key_of(renamed(state, names))


def _role_key(role: Role) -> tuple[object, ...]:
    if isinstance(role, Follower):
        return (role.leader_id,)
    if isinstance(role, Candidate):
        return ("candidate", role.tally)
    # This search never enables PreVote, so there are no pre-candidates.
    assert isinstance(role, Leader)
    return (
        role.batched,
        *(tuple(sorted(m.items())) for m in (role.next_index, role.match_index, role.flow)),
    )


def _replica_key(replica: Replica) -> tuple[object, ...]:
    return tuple(replica.values.items()), tuple(replica.sessions.items()), replica.fails


def last_kept_index(old: Log, new: Log) -> int:
    """If entries of the log ``old`` are missing in ``new``, return the index of the last common entry.

    If no entry is missing, return -1.
    """
    kept = old.last_common_index(new)
    return kept if kept < old.last_index else -1


# Find responses that can no longer have an effect


def is_without_effect(rules: Rules, state: SearchedServer, source: int, message: Message) -> bool:
    """Return whether a response from the server ``source`` can no longer change its receiver.

    ``state`` is the state of the receiver. If a bug is enabled with which the receiver could still
    react to the response, return False. The search ignores such responses, to have fewer states.
    """
    if not isinstance(message, RequestVoteResponse | AppendEntriesResponse):
        return False
    if rules.accepts_term is not RULES.accepts_term:
        return False
    if rules.term_after_stale_response is not RULES.term_after_stale_response:
        return False
    # After a crash, the server continues with the term on its disk, which can be lower.
    term = min(state.server.current_term, state.durable.current_term)
    if message.term != term:
        return message.term < term
    if isinstance(message, RequestVoteResponse):
        return _is_vote_without_effect(rules, state, source, message)
    return _is_append_without_effect(rules, state, source, message)


def _is_vote_without_effect(
    rules: Rules, state: SearchedServer, source: int, message: RequestVoteResponse
) -> bool:
    """Return whether a response to a RequestVote request can no longer have an effect.

    This is the case if the receiver is no longer a candidate, or has already counted the vote.
    """
    role = state.server.role
    if not isinstance(role, Candidate):
        return True
    if not message.vote_granted:
        return rules.vote_request_recipients is RULES.vote_request_recipients
    return source in role.tally and rules.add_vote is RULES.add_vote


def _is_append_without_effect(
    rules: Rules, state: SearchedServer, source: int, message: AppendEntriesResponse
) -> bool:
    """Return whether a response to an AppendEntries request can no longer have an effect.

    This is the case if the receiver is no longer leader, or already knows what the response says.
    """
    role = state.server.role
    if isinstance(role, Follower):
        return True
    if not message.success:
        return not message.conflict_index
    if not isinstance(role, Leader):
        return False
    in_flight = role.flow[source].in_flight
    return (
        rules.match_index_after_success is RULES.match_index_after_success
        and rules.next_index_after_success is RULES.next_index_after_success
        and rules.back_off is RULES.back_off
        and rules.next_index_after_rejection is RULES.next_index_after_rejection
        and message.match_index <= role.match_index[source]
        and message.match_index < role.next_index[source]
        and (not in_flight or in_flight[0] > message.match_index)
    )
