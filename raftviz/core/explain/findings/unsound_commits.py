"""Finds the leader that has committed an entry although the entry can still be lost."""

from collections.abc import Iterator

from raftviz.core.explain.findings.guarantees import guarantees_hold
from raftviz.core.properties.check_context import log_holds
from raftviz.core.properties.durability import confirmers
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.members import cluster_at
from raftviz.core.sim.proven_rules import checked_quorums
from raftviz.raft.log import Log
from raftviz.raft.quorum import is_quorum
from raftviz.raft.server import Leader


def unsound_committer(moment: Moment, log: Log, index: int) -> str:
    """If no sound commit covers an index, return the name of the leader that has committed it first."""
    if guarantees_hold(moment):
        return ""
    name, history = "", moment.history
    is_secret = moment.hides_bug and (history.is_bug_hunt or history.hidden_variants)
    for event in sorted(set(_commit_events(moment, log, index))):
        host = moment.branch[event].after if event >= 0 else None
        if not (isinstance(host, Host) and isinstance(host.server.role, Leader)):
            return ""
        # A label that appeared only at the wrong commit would give a hidden bug away.
        if not is_secret and _is_sound(moment, event, host):
            return ""
        name = name or moment.naming.name(host.id)
    return name


def _commit_events(moment: Moment, log: Log, index: int) -> Iterator[int]:
    """Yield the first and the latest event that have committed the entry at an index of a log."""
    committed = moment.committed
    for at in (index, committed.last_index_in(log)) if index <= log.last_index else ():
        if (event := committed.event_of(at, log.term_at(at) or 0)) is not None:
            yield event


def _is_sound(moment: Moment, event: int, after: Host) -> bool:
    """Return whether a leader's commit rests on its own term and on enough disks, or if this is unknown."""
    leader, hosts = after.server, moment.state.hosts.values()
    index, term = leader.commit_index, leader.log.term_at(leader.commit_index)
    if any(host.unknown for host in hosts):
        return True
    holders = [host.id for host in hosts if log_holds(host.disk.durable.log, index, term or 0)]
    if term != leader.current_term:
        holders = [server for server in confirmers(leader) if server in holders]
    # The event can have changed the members.
    return checked_quorums(moment.history, moment.branch, moment.count) is not None or any(
        is_quorum(holders, cluster_at(moment).configuration_of(host.server))
        for host in (moment.branch[event].before, after)
        if isinstance(host, Host)
    )
