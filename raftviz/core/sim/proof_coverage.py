"""Decide whether the argument for changed rules covers a run.

An argument assumes that all servers have always had the rules, and use no excepted extension. Users also change
rules during a run, so a run has periods. Each election must then meet the commits of all earlier periods.
Smaller commits need not meet the earlier elections, unless a leader commits although it is already replaced.
"""

from bisect import bisect_left
from collections.abc import Iterator
from functools import lru_cache

from raftviz.core.sim.actions.types import ChangeMembers, SetLearners
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, History, Record
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.run_proof import RunProof, RunQuorums
from raftviz.raft.quorum import majority
from raftviz.raft.server import Candidate, Leader
from raftviz.raft.variants import VARIANTS
from raftviz.raft.variants.proofs.arguments import safety_argument
from raftviz.raft.variants.proofs.quorums import first_quorums, proven_quorums
from raftviz.raft.variants.proofs.stricter_rules import only_refuses_more
from raftviz.raft.variants.variant import Extension

_Changes = tuple[str, ...]

_READ_EXTENSIONS = {"log": (), "lease": (Extension.FAST_READS, Extension.LEASES)}


def find_proof(history: History, branch: Branch, count: int) -> RunProof | None:
    """Return the proof for the first ``count`` events, or None if raftviz knows none."""
    acted = next(branch.act_numbers(0, count), -1) + 1
    known = branch.latest_proof
    if known is None or known[0] != acted:
        known = branch.latest_proof = acted, _prove(history, branch, acted)
    proof = known[1]
    if proof and all(_gave_up(history, branch, host, at, count) for at, host in proof.stale):
        return proof
    return None


def _prove(history: History, branch: Branch, count: int) -> RunProof | None:
    """Return a proof if the final rules are safe, and if their quorums overlap with those of earlier rules.

    The proof is valid only if its ``stale`` servers have left their roles without a commit. ``find_proof`` checks this.
    """
    size = len(history.settings.configuration.voters)
    changes, *others = _rules_at(history, branch, count)
    argument = None if others else safety_argument(changes, size)
    if argument is None:
        return None
    used = {*_extensions(history, branch, count)}
    if used & argument.excepted:
        return None
    fewest_votes = fewest_copies = majority(size) if history.settings.start else size + 1
    stale: list[tuple[int, Host]] = []
    for first, end, rules in _periods(history, branch, count):
        if not all(_can_precede(earlier, changes, size) for earlier in rules):
            return None
        if Extension.MEMBERS in used and rules - {changes, ()}:
            return None
        votes, copies = map(min, zip(*(_counts(own, size) for own in rules), strict=True))
        hosts = _hosts(history, branch, first)
        if fewest_votes + copies <= size:
            behind = (host for host in hosts if host.server.current_term < _highest_term(hosts))
            stale += [(first, host) for host in behind if _claims_term(host)]
        fewest_copies = min(fewest_copies, copies)
        if end is None or _may_have_elected(hosts, _hosts(history, branch, end)):
            if votes + min(votes, fewest_copies) <= size:
                return None
            fewest_votes = min(fewest_votes, votes)
    votes, copies = _counts(changes, size)
    differs = {votes, copies, fewest_copies} != {majority(size)} and max(votes, copies) <= size
    has_quorums = differs and Extension.MEMBERS not in used and _only_counts(changes, size)
    quorums = RunQuorums(votes, copies, fewest_copies) if has_quorums else None
    return RunProof(quorums, not VARIANTS.keys().isdisjoint(changes), tuple(stale))


def _rules_at(history: History, branch: Branch, count: int) -> set[_Changes]:
    network, servers = history.network_at(branch, count), history.servers_at(branch, count)
    return {tuple(sorted(network.variants_of(server))) for server in servers}


def _periods(
    history: History, branch: Branch, count: int
) -> Iterator[tuple[int, int | None, set[_Changes]]]:
    """Yield the start, the end and the rules of each period. Omit past periods without events of servers."""
    first, rules = 0, _rules_at(history, branch, 0)
    for number in sorted(branch.act_numbers(0, count)):
        record = branch[number]
        can_change = isinstance(record.after, Network) or record.creates_server
        if can_change and (changed := _rules_at(history, branch, number + 1)) != rules:
            if any(branch[event].part > 0 for event in range(first, number)):
                yield first, number, rules
            first, rules = number + 1, changed
    yield first, None, rules


def _extensions(history: History, branch: Branch, count: int) -> Iterator[Extension]:
    """Yield the extensions that the run has used. Their effects can last after they are disabled."""
    settings, networks = history.settings, [history.start.network]
    for record in branch.acts(0, count):
        if isinstance(record.after, Network):
            networks.append(record.after)
        if _changes_voters(record, settings.configuration.voters):
            yield Extension.MEMBERS
    for host in history.start.hosts.values():
        log = host.server.log
        if log.configurations or log.configuration not in (None, settings.configuration):
            yield Extension.MEMBERS
    for network in networks:
        for server in (0, *network.overrides):
            reads = network.current_options(settings.options, server).reads
            yield from _READ_EXTENSIONS.get(reads, (Extension.FAST_READS,))


def _changes_voters(record: Record, voters: tuple[int, ...]) -> bool:
    """Return whether an action can lead to other voters. A voter that becomes a learner loses its vote."""
    event = record.event
    if not isinstance(event, ActionPerformed) or event.note:
        return False
    if isinstance(event.act, SetLearners):
        # A role, such as “leader”, can stand for a voter.
        return any(
            not isinstance(learner, int) or learner in voters for learner in event.act.learners
        )
    return isinstance(event.act, ChangeMembers)


@lru_cache(maxsize=256)
def _only_counts(changes: _Changes, size: int) -> bool:
    return proven_quorums(changes, size) is not None


@lru_cache(maxsize=256)
def _can_precede(earlier: _Changes, changes: _Changes, size: int) -> bool:
    """Return whether the argument for ``changes`` also covers earlier rules, apart from their counts."""
    if earlier == changes or only_refuses_more(earlier, size):
        return True
    return _only_counts(earlier, size) and _only_counts(changes, size)


@lru_cache(maxsize=256)
def _counts(changes: _Changes, size: int) -> tuple[int, int]:
    """Return the votes and the copies that the rules need. If no number is enough, it is more than all."""
    found = first_quorums(changes, size)
    return found.votes or size + 1, size + 1 if found.copies is None else found.copies


def _hosts(history: History, branch: Branch, count: int) -> list[Host]:
    return [*history.hosts_at(branch, count).values()]


def _highest_term(hosts: list[Host]) -> int:
    return max(host.server.current_term for host in hosts)


def _may_have_elected(before: list[Host], after: list[Host]) -> bool:
    """Return whether a server was a candidate, or has changed its term. A new server begins in term 0."""
    if any(isinstance(host.server.role, Candidate) for host in before):
        return True
    terms = {host.id: host.server.current_term for host in before}
    return any(host.server.current_term != terms.get(host.id, 0) for host in after)


def _claims_term(host: Host) -> bool:
    return host.status is not CRASHED and isinstance(host.server.role, Leader | Candidate)


def _gave_up(history: History, branch: Branch, stale: Host, first: int, count: int) -> bool:
    """Return whether a leader or a candidate has left its role between two counts of events, without a commit."""

    def has_left(at: int) -> bool:
        host = history.host_at(branch, stale.id, at)
        return host.server.current_term != stale.server.current_term or not _claims_term(host)

    left = bisect_left(range(count + 1), 1, first, key=has_left)
    last = history.host_at(branch, stale.id, left - 1)
    return left <= count and last.server.commit_index == stale.server.commit_index
