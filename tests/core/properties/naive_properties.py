"""The five properties of Figure 3 and Committed Entries Kept, written once more without the checker's code.

Each function reads the whole history, and yields the numbers of the events at which its property is violated.
It compares everything with everything, so it suits only short histories.
"""

from itertools import combinations

from raftviz.core.sim.host import CRASHED, Host
from raftviz.raft.server import Leader


def first_violations(branch):
    """Return the first violating event of each violated property, by its name."""
    records = ((number, branch[number]) for number in range(len(branch)))
    changes = [(n, it.before, it.after) for n, it in records if isinstance(it.after, Host)]
    found = {check.__name__: list(check(changes)) for check in CHECKS}
    return {name: min(events) for name, events in found.items() if events}


def election_safety(changes):
    for (_, first), (event, second) in combinations(elections(changes), 2):
        if first.current_term == second.current_term and first.id != second.id:
            yield event


def leader_append_only(changes):
    for event, before, after in changes:
        leads = led_term(after) == before.server.current_term
        if leads and deleted(before.server.log, after.server.log):
            yield event


def log_matching(changes):
    logs = {}
    for event, _, after in changes:
        log = after.server.log
        logs.setdefault((entries(log), log.snapshot_index, log.snapshot_term), (event, log))
    for (_, first), (event, second) in combinations(logs.values(), 2):
        ours, theirs = terms(first), terms(second)
        matched = max(index for index, _ in ours.items() & theirs.items())
        for index in ours.keys() & theirs.keys():
            both = {entry for entry in entries(first) + entries(second) if entry.index == index}
            if index <= matched and (ours[index] != theirs[index] or len(both) > 1):
                yield event


def leader_completeness(changes):
    leaders = elections(changes)
    for (entry, term), committed_at in commits(changes).items():
        for elected_at, leader in leaders:
            if leader.current_term > term and not has(leader.log, entry):
                yield max(committed_at, elected_at)


def state_machine_safety(changes):
    applied = {}
    for event, before, after in changes:
        for entry in entries(after.server.log):
            if before.server.last_applied < entry.index <= after.server.last_applied:
                applied.setdefault(entry, event)
    for first, second in combinations(applied, 2):
        if first.index == second.index:
            yield applied[second]


def committed_entries_kept(changes):
    known = commits(changes)
    for event, before, after in changes:
        disk, old, new = before.disk.durable, before.server, after.server
        losses = [(disk.log, after.disk.durable.log, disk.current_term)]
        if CRASHED not in (before.status, after.status):
            losses.append((old.log, new.log, max(old.current_term, new.current_term)))
        for log, later_log, own_term in losses:
            lost, reached = deleted(log, later_log), max(own_term, log.last_term)
            for (entry, term), committed_at in known.items():
                if entry in lost and term <= reached and committed_at <= event:
                    yield event


CHECKS = (
    election_safety,
    leader_append_only,
    log_matching,
    leader_completeness,
    state_machine_safety,
    committed_entries_kept,
)


def elections(changes):
    return [
        (event, after.server)
        for event, before, after in changes
        if led_term(after) not in (None, led_term(before))
    ]


def commits(changes):
    """Return the first event in which a commit index covered an entry, by the entry and the term."""
    found = {}
    for event, _, after in changes:
        server = after.server
        covered = [entry for entry in entries(server.log) if entry.index <= server.commit_index]
        for entry in covered:
            # A bug can keep a server in a term before that of its entries.
            found.setdefault((entry, max(server.current_term, covered[-1].term)), event)
    return found


def led_term(host):
    leads = host.status is not CRASHED and isinstance(host.server.role, Leader)
    return host.server.current_term if leads else None


def entries(log):
    """One event can append an entry, apply it and replace it by a snapshot. So these entries count, too."""
    return log.slice_with_compacted(1, log.last_index)


def terms(log):
    """Return the known terms by index. A snapshot stores the term of its last entry."""
    return {0: 0, log.snapshot_index: log.snapshot_term} | {
        it.index: it.term for it in entries(log)
    }


def has(log, entry):
    return entry.index <= log.snapshot_index or entry in list(log)


def deleted(old, new):
    return [] if old is new else [entry for entry in old if not has(new, entry)]
