"""Check the properties of Raft after each step of the exhaustive search.

Some properties concern only one server, and others compare several servers. Other properties need
earlier events: for example, a term must not have two leaders, even if the first leader has already
stepped down. So a ``GhostState`` with these events is a part of each state in the search.
"""

from collections.abc import Iterator, Sequence

import attrs

from raftviz.core.properties import properties
from raftviz.core.properties.check_context import is_correct
from raftviz.core.properties.commit_terms import must_keep
from raftviz.core.properties.durability import confirmers, has_confirmed_entries, unsaved_content
from raftviz.core.properties.properties import Property
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.cluster import Cluster
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import ClientResponse
from raftviz.raft.quorum import majority
from raftviz.raft.server import Leader, Server
from raftviz.tools.search.exhaustive.server_state import (
    InputOutcome,
    Names,
    SearchedServer,
    last_kept_index,
    votes_in,
)

# Properties that need earlier events


@attrs.frozen
class GhostState:
    """The earlier events that the exhaustive search remembers in a state.

    - ``leaders[term]``: the leader that was elected in this term, or 0.
    - ``committed``: the committed entries, each with the lowest term in which it was committed.
    - ``requests`` and ``crashes``: the numbers of client requests and of crashes so far.
    - ``elections``: the term of each leader, with its entries at its election.
    """

    leaders: tuple[int, ...]
    committed: tuple[tuple[int, Entry], ...] = ()
    requests: int = 0
    crashes: int = 0
    elections: frozenset[tuple[int, tuple[Entry, ...]]] = frozenset()

    def renamed(self, names: Names) -> "GhostState":
        """Return the same past events after the servers have got new numbers."""
        return attrs.evolve(self, leaders=tuple(names[leader] for leader in self.leaders))


def is_elected(outcome: InputOutcome) -> bool:
    """Return whether a server has become the leader of a term in this step."""
    old, new = outcome.before.server, outcome.after.server
    led_this_term = isinstance(old.role, Leader) and old.current_term == new.current_term
    return isinstance(new.role, Leader) and not led_this_term


def concerns_past(outcome: InputOutcome) -> bool:
    """Return whether the past matters for this step, so that ``update_past`` must be called.

    The past contains the elected leaders and the committed entries. It matters if the step changes
    the past, or if the step can violate a property that depends on the past.
    """
    old, new = outcome.before.server, outcome.after.server
    return (
        is_elected(outcome)
        or new.commit_index > old.commit_index
        or new.last_applied > old.last_applied
        or any(isinstance(message, ClientResponse) for _, message in outcome.sent)
        or last_kept_index(old.log, new.log) >= 0
        or last_kept_index(outcome.before.durable.log, outcome.after.durable.log) >= 0
    )


def update_past(past: GhostState, outcome: InputOutcome) -> tuple[GhostState, tuple[str, ...]]:
    """Add a step to the past: the elected leaders, the committed entries and other earlier events.

    Return the new past, and the names of the properties that the step violates.
    """
    old, new = outcome.before.server, outcome.after.server
    broken: list[str] = []
    leaders, committed, elections = past.leaders, past.committed, past.elections
    if is_elected(outcome):
        elections |= {(new.current_term, tuple(new.log))}
        known = leaders[new.current_term]
        if known not in (0, new.id):
            broken.append(properties.ELECTION_SAFETY.name)
        else:
            leaders = (*leaders[: new.current_term], new.id, *leaders[new.current_term + 1 :])
    if new.commit_index > min(old.commit_index, len(committed)):
        committed = _with_commits(committed, new)
    if any(
        entry != committed[entry.index - 1][1]
        for entry in new.log.slice(old.last_applied + 1, new.last_applied)
    ):
        broken.append(properties.STATE_MACHINE_SAFETY.name)
    if _loses_committed(past, outcome):
        broken.append(properties.COMMITTED_ENTRIES_KEPT.name)
    if any(
        isinstance(message, ClientResponse) and not _is_among(committed, client, message.serial)
        for client, message in outcome.sent
    ):
        broken.append(properties.CORRECT_RESPONSES.name)
    later = attrs.evolve(past, leaders=leaders, committed=committed, elections=elections)
    return later, tuple(broken)


def _with_commits(
    committed: tuple[tuple[int, Entry], ...], server: Server
) -> tuple[tuple[int, Entry], ...]:
    """Add the entries that a server's commit index covers. The commit term of a known entry can fall."""
    covered = server.log.slice(1, server.commit_index)
    own_term = max([server.current_term, *(entry.term for entry in covered)])
    known = [
        (min(term, own_term) if entry in covered else term, entry) for term, entry in committed
    ]
    return (*known, *((own_term, entry) for entry in covered[len(committed) :]))


def _is_among(committed: tuple[tuple[int, Entry], ...], client: int, serial: int) -> bool:
    return any(
        (entry.command.client, entry.command.serial) == (client, serial)
        for _, entry in committed
        if entry.command is not None
    )


def _loses_committed(past: GhostState, outcome: InputOutcome) -> bool:
    before, now = outcome.before, outcome.after
    logs = [(before.durable.log, now.durable.log, before.durable.current_term)]
    if not outcome.crashed:
        term = max(before.server.current_term, now.server.current_term)
        logs.append((before.server.log, now.server.log, term))
    for old, new, term in logs:
        kept = last_kept_index(old, new)
        if 0 <= kept < len(past.committed):
            commit_term, entry = past.committed[kept]
            if old[kept + 1] == entry and must_keep(old, term, commit_term):
                return True
    return False


def _has_incomplete_leader(past: GhostState) -> bool:
    """Return whether a leader was elected without an entry that is committed in a lower term."""
    return any(
        commit_term < term and entry not in entries
        for commit_term, entry in past.committed
        for term, entries in past.elections
    )


# Properties that compare several servers


def concerns_others(outcome: InputOutcome) -> bool:
    """Return whether a step of the search can violate a property that compares several servers."""
    old, new = outcome.before.server, outcome.after.server
    return (
        new.log is not old.log
        or new.commit_index > old.commit_index
        or is_elected(outcome)
        or (isinstance(new.role, Leader) and new.role is not old.role)
        or last_kept_index(outcome.before.durable.log, outcome.after.durable.log) >= 0
    )


def violated_invariants(
    states: Sequence[SearchedServer], past: GhostState, outcome: InputOutcome
) -> Iterator[str]:
    """Yield the names of the properties that a step has violated.

    ``states`` contains the states of all servers after the step. ``past`` contains the leaders, the
    committed entries and other events up to this step.
    """
    old, new = outcome.before.server, outcome.after.server
    commits = new.commit_index > old.commit_index
    if new.log is not old.log and not all(_match(new.log, state.server.log) for state in states):
        yield properties.LOG_MATCHING.name
    if (is_elected(outcome) or commits) and _has_incomplete_leader(past):
        yield properties.LEADER_COMPLETENESS.name
    if commits and isinstance(new.role, Leader) and not _has_quorum(states, new):
        yield properties.COMMIT_QUORUM.name
    loses = last_kept_index(outcome.before.durable.log, outcome.after.durable.log) >= 0
    needed = majority(len(states))
    if loses and any(_holders(states, e.index, e.term) < needed for _, e in past.committed):
        yield properties.DURABLE_COMMITS.name
    leaders = [state.server for state in states] if loses else [new]
    if not all(_is_sound(states, leader) for leader in leaders):
        yield properties.CORRECT_MATCH_INDEX.name


def _match(log: Log, other: Log) -> bool:
    """Return whether two logs satisfy the Log Matching property.

    If the logs have an entry with the same index and term, they must be equal up to this entry.
    """
    agree = log.last_common_index(other)
    return all(
        log.term_at(index) != other.term_at(index)
        for index in range(agree + 1, min(log.last_index, other.last_index) + 1)
    )


def _holders(states: Sequence[SearchedServer], index: int, term: int) -> int:
    return sum(state.durable.log.term_at(index) == term for state in states)


def _has_quorum(states: Sequence[SearchedServer], leader: Server) -> bool:
    index = leader.commit_index
    term = leader.log.term_at(index)
    if term is None:
        # The leader's log lacks this entry. Another check, ``ordering``, reports this violation.
        return True
    if term != leader.current_term and len(confirmers(leader)) < majority(len(states)):
        return False
    return _holders(states, index, term) >= majority(len(states))


def _is_sound(states: Sequence[SearchedServer], leader: Server) -> bool:
    """Return whether a leader's ``match_index`` is correct: each follower has all entries up to there."""
    role = leader.role
    if not isinstance(role, Leader):
        return True
    for state in states:
        who, match = state.server.id, role.match_index[state.server.id]
        if who != leader.id and role.next_index[who] <= match:
            return False
        if match and not has_confirmed_entries(leader, match, state.durable):
            return False
    return True


# Properties of one server


def violated_by_server(cluster: Cluster, outcome: InputOutcome) -> tuple[str, ...]:
    """Return the names of the properties that this server has violated in a step."""
    durable = outcome.after.durable
    sends_unsaved = any(
        unsaved_content(message, to, durable, STANDARD_NAMING) for to, message in outcome.sent
    )
    is_violated = {
        properties.VOTE_ONCE: _votes_twice(outcome),
        properties.MONOTONIC_TERM: _goes_back(outcome),
        properties.WRITE_BEFORE_SENDING: sends_unsaved,
    }
    found = [broken for broken in is_violated if is_violated[broken]]
    if not outcome.crashed:
        found += _while_running(cluster, outcome)
    return tuple(broken.name for broken in found)


def _while_running(cluster: Cluster, outcome: InputOutcome) -> Iterator[Property]:
    old, new = outcome.before.server, outcome.after.server
    if new.log is not old.log and isinstance(old.role, Leader) and isinstance(new.role, Leader):
        same_term = old.current_term == new.current_term
        if same_term and old.log.last_common_index(new.log) < old.log.last_index:
            yield properties.LEADER_APPEND_ONLY
    if new.commit_index < old.commit_index:
        yield properties.MONOTONIC_COMMIT_INDEX
    if not _in_order(outcome.after):
        yield properties.ORDERING
    applied = new.replica is not old.replica or new.last_applied != old.last_applied
    back = new.last_applied < old.last_applied
    if back or (applied and not _is_what_it_applied(cluster, outcome.after)):
        yield properties.APPLIED_IN_ORDER


def _in_order(state: SearchedServer) -> bool:
    server, log = state.server, state.server.log
    terms = [entry.term for entry in log]
    return (
        log.snapshot_index <= server.last_applied <= server.commit_index <= log.last_index
        and log.last_term <= server.current_term
        and terms == sorted(terms)
    )


def _is_what_it_applied(cluster: Cluster, state: SearchedServer) -> bool:
    """Return whether the state machine is the result of applying all entries up to last_applied.

    The log still contains all entries, because the exhaustive search does not compact logs.
    """
    replica = cluster.options.blank
    for entry in state.server.log.slice(1, state.server.last_applied):
        if entry.command is not None:
            replica, _ = replica.apply(entry.command)
    return is_correct(state.server.replica, replica)


def _goes_back(outcome: InputOutcome) -> bool:
    before, after = outcome.before, outcome.after
    known = before.durable if outcome.crashed else before.server
    return (
        after.server.current_term < known.current_term
        or after.durable.current_term < before.durable.current_term
    )


def _votes_twice(outcome: InputOutcome) -> bool:
    before, after = outcome.before, outcome.after
    old, new = before.server, after.server
    same_term = old.current_term == new.current_term and not outcome.crashed
    if same_term and old.voted_for not in (0, new.voted_for):
        return True
    known = dict(before.told)
    noted = before.durable
    if noted.voted_for:
        known.setdefault(noted.current_term, noted.voted_for)
    votes = votes_in(new.id, outcome.sent)
    if after.durable.voted_for:
        votes += ((after.durable.current_term, after.durable.voted_for),)
    return any(known.setdefault(term, candidate) != candidate for term, candidate in votes)
