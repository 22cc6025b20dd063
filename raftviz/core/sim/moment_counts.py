"""Find what a server counts at a moment of a run, by the rules that the viewer may know.

A count never reveals a hidden bug, and never runs a user's function. In both cases, ``counts_at`` and
``event_counts`` return Raft's numbers, and ``is_plain`` is false.
"""

from collections.abc import Callable
from itertools import filterfalse

import attrs
from msgspec.structs import replace

from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.quorum_counts import DECIDING_RULES, Counted, QuorumCount, count_quorum
from raftviz.core.sim.server_cluster import replaced_rules, with_rules
from raftviz.raft.cluster import Cluster
from raftviz.raft.extensions.reads import note_round
from raftviz.raft.extensions.reasons import ANSWER_READS, APPEND_CONFIGURATION, COUNT_PRE_VOTE
from raftviz.raft.messages import AppendEntriesResponse
from raftviz.raft.reasons import COUNT_VOTE, HOLD_COMMIT, LEADER_COMMITS, WIN_ELECTION, Explanation
from raftviz.raft.server import Candidate, Leader, Persistent, PreCandidate, Server

_NEEDED_FOR_COPIES = frozenset({"log", "match_index", "commit_index", "current_term"})
"""The fields without which a recording does not show what a leader has counted."""

_MATCH_RULES = "match_index_after_success", "indexes_after_success_reply", "acknowledged_index"
"""If one of these rules is changed, a leader can count a copy that doesn't exist."""

_COUNTING_REASONS = {
    COUNT_PRE_VOTE: (Counted.PRE_VOTES, "granted"),
    COUNT_VOTE: (Counted.VOTES, "granted"),
    WIN_ELECTION: (Counted.VOTES, "granted"),
    LEADER_COMMITS: (Counted.COPIES, "holders"),
    HOLD_COMMIT: (Counted.COPIES, ""),
}
"""What a server has counted for a reason, and the value of the reason that names the servers."""


def hides_rules(moment: Moment) -> bool:
    """Return whether students must find out which rule is changed."""
    return moment.hides_bug or moment.history.is_bug_hunt


def has_own_rule(moment: Moment, what: Counted) -> bool:
    """Return whether a user's function decides a count. A picture must not run such code."""
    return not moment.history.own_rules.keys().isdisjoint(DECIDING_RULES[what])


def known_variants(moment: Moment) -> Callable[[int], tuple[str, ...]]:
    """Return a function that gives the changed rules of a server, or none if they are secret or unknown."""
    if hides_rules(moment) or moment.history.is_recording:
        return lambda _: ()
    return moment.network.variants_of


def known_cluster(moment: Moment, server: int) -> Cluster:
    """Return the first members, with the ``known_variants`` of a server."""
    return with_rules(moment.history.cluster, known_variants(moment)(server), {})


def saved_part(moment: Moment, server: int, written: Persistent) -> Persistent:
    """Return the part of a write that survives a crash, unless this would reveal a hidden bug.

    Students who try out a rule have chosen it themselves.
    """
    variants = (
        moment.network.variants_of if moment.secrecy.hides_reasoning else known_variants(moment)
    )
    cluster = with_rules(moment.history.cluster, variants(server), {})
    return cluster.rules.recovered(written) or written


def counts_at(moment: Moment, host: Host) -> dict[Counted, QuorumCount]:
    """Return the counts for which a server waits, as far as it knows.

    A leader counts for its oldest read, and for the first entry with which it can commit. If it has no such
    entry, the count is that of its first uncommitted entry, for which no number is enough.

    A count can be reached although the server still waits. A read also waits for the state machine. And a server
    that has just changed the members, or that is enough on its own, counts again only in a later event.
    """
    server, role = host.server, host.server.role
    counts = []
    if host.is_up and isinstance(role, Candidate | PreCandidate) and "votes" not in host.unknown:
        what = Counted.VOTES if isinstance(role, Candidate) else Counted.PRE_VOTES
        counts.append(count_quorum(known_cluster(moment, host.id), server, what))
    elif host.is_up and isinstance(role, Leader):
        if role.tasks.reads:
            cluster = known_cluster(moment, host.id)
            counts.append(count_quorum(cluster, server, Counted.READ, role.tasks.reads[0].round))
        if leader := waiting_leader(moment, host):
            count = _next_commit(known_cluster(moment, host.id), leader)
            counts.append(with_real_copies(moment, leader, count))
    return _by_kind(moment, counts)


def event_counts(moment: Moment, record: Record) -> dict[Counted, QuorumCount]:
    """Return the counts by which a server decided in an event, such as the votes with which it won.

    ``moment`` is directly before or after the event. A commit can let a leader change the members in the same
    event, so the earlier members count.
    """
    before, after = record.before, record.after
    if not (isinstance(before, Host) and isinstance(after, Host)):
        return {}
    cluster, old = known_cluster(moment, after.id), before.server
    counts = []
    for because in record.because:
        if because.reason not in _COUNTING_REASONS:
            continue
        what, key = _COUNTING_REASONS[because.reason]
        index, named = because.values.get("index"), because.values.get(key)
        number = index if isinstance(index, int) else 0
        server = replace(after.server, commit_index=old.commit_index)
        if number <= old.log.last_index:
            server = server.with_log(old.log)
        agreed = named if isinstance(named, frozenset) else None
        if agreed and what is not Counted.COPIES:
            agreed |= {server.id}  # The reason omits the candidate's own vote if it does not count.
        count = count_quorum(cluster, server, what, number, agreed=agreed, padding=because.padding)
        counts.append(with_real_copies(moment, server, count, because))
    if record.has(ANSWER_READS) and isinstance(old.role, Leader):
        if (
            record.because[0].reason is APPEND_CONFIGURATION
        ):  # Fewer voters can make the read ready.
            old = old.with_log(after.server.log)
        counts.append(_answered_read(cluster, old, record))
    return _by_kind(moment, counts)


def with_real_copies(
    moment: Moment, leader: Server, count: QuorumCount, because: Explanation | None = None
) -> QuorumCount:
    """Remove the followers that a wrong rule has counted, although they have not stored the entry.

    A recording does not contain the rules, so there only the reason ``because`` can show such a mistake.
    """
    if count.what is not Counted.COPIES:
        return count
    if moment.history.is_recording:
        is_doubted = because is not None and because.wording == "corrected"
    else:
        changed = {*replaced_rules(moment.network.all_variants), *moment.history.own_rules}
        is_doubted = not changed.isdisjoint(_MATCH_RULES)
    if not is_doubted:
        return count
    index, term = count.number, leader.log.term_at(count.number)

    def has_copy(server: int) -> bool:
        log = moment.history.host_at(moment.branch, server, moment.count).server.log
        return index <= log.snapshot_index or log.term_at(index) == term

    miscounted = tuple(filterfalse(has_copy, count.agreed))
    if not miscounted:
        return count
    groups = (attrs.evolve(it, agreed=tuple(filter(has_copy, it.agreed))) for it in count.groups)
    return attrs.evolve(count, groups=tuple(groups), is_plain=False, miscounted=miscounted)


def waiting_leader(moment: Moment, host: Host) -> Server | None:
    """Return the state of a leader, if it has uncommitted entries and their copies are known."""
    server, role, log = host.server, host.server.as_leader, host.server.log
    is_done = max(server.commit_index, log.snapshot_index) >= log.last_index
    if is_done or host.unknown & _NEEDED_FOR_COPIES:
        return None
    if host.id in role.match_index or not moment.history.is_recording:
        return server
    # Other programs need not have a match_index for the leader itself.
    saved = log if "durable" in host.unknown else host.disk.durable.log
    match = {host.id: log.last_common_index(saved), **role.match_index}
    return server.with_role(replace(role, match_index=match))


def _answered_read(cluster: Cluster, leader: Server, record: Record) -> QuorumCount:
    """Count from the state before the event, because a leader can answer a read and then step down."""
    reads = leader.as_leader.tasks.reads
    if not reads:  # The read has just arrived, and needed no other server.
        return count_quorum(cluster, leader, Counted.READ, agreed=[leader.id])
    flight = record.event.flight if isinstance(record.event, Delivered) else None
    if flight and isinstance(flight.message, AppendEntriesResponse):
        leader = note_round(leader, flight.source, flight.message.round)
    return count_quorum(cluster, leader, Counted.READ, reads[0].round)


def _next_commit(cluster: Cluster, leader: Server) -> QuorumCount:
    log = leader.log
    first = max(leader.commit_index, log.snapshot_index) + 1
    count = count_quorum(cluster, leader, Counted.COPIES, first)
    if None in count.missing and log.last_term == leader.current_term:
        own = max(first, log.first_index_of_term_at(log.last_index))
        return count_quorum(cluster, leader, Counted.COPIES, own)
    return count


def _by_kind(moment: Moment, counts: list[QuorumCount]) -> dict[Counted, QuorumCount]:
    """Index the counts. If a rule is secret or a user's function, its count has Raft's numbers, but is not plain."""
    return {
        count.what: attrs.evolve(count, is_plain=False)
        if hides_rules(moment) or has_own_rule(moment, count.what)
        else count
        for count in counts
    }
