"""Compares the counts, names and voters on cards with the simulator. It counts by the paper, on its own."""

import re

from raftviz.core.sim.host import CRASHED
from raftviz.raft.server import Candidate, Leader, PreCandidate

_COUNT = re.compile(r"needs|confirmed|votes of|waits for an entry")


def line_faults(rows, moment):
    """Return the server, the shown texts and the true texts for each line that differs."""
    hosts, faults = moment.state.hosts, []
    has_changed = any(_log(host).configurations for host in hosts.values())
    for row in rows:
        host, parts = hosts[row.server], row.note.lines if row.note else ()
        changes = _log(host).configurations
        members = changes[-1][1] if changes else moment.history.settings.cluster.configuration
        old, new = _names(members.outgoing), _names(members.voters)
        voters = f"its voters: old {old} · new {new}" if old else f"its voters: {new}"
        is_harmed = bool(row.note and row.note.harm_lines)
        counts = [*_votes(host, members)]
        if not is_harmed:
            counts += _leader_counts(host, members, moment)
        saves = any(part.startswith(("saving", "disk full")) for part in parts)
        pairs = (
            ([fact for fact in row.facts if "voters" in fact], [voters] * has_changed),
            ([part.removeprefix("its ") for part in parts if _COUNT.search(part)], counts),
            (saves, bool(host.disk.writes) and not is_harmed),
        )
        faults += [(row.server, shown, true) for shown, true in pairs if shown != true]
    return faults


def _log(host):
    return (host.disk.durable if host.status is CRASHED else host.server).log


def _names(servers):
    return " ".join(f"S{server}" for server in sorted(servers))


def _count(servers, members):
    """Return the names of the voters among the servers, and the words for what a majority lacks."""
    groups = [{*group} for group in (members.outgoing, members.voters) if group]
    lacks = [max(0, len(group) // 2 + 1 - len(group & servers)) for group in groups]
    names = _names(servers & set.union(*groups))
    more, ages = " more" if names else "", (" old", " new") if members.outgoing else ("",)
    need = ", ".join(f"{lack}{more}{age}" for lack, age in zip(lacks, ages, strict=True))
    return names, f" · needs {need}" if any(lacks) else ""


def _confirmed(names):
    return f"confirmed by {names}" if names else "not confirmed yet"


def _votes(host, members):
    role = host.server.role
    if host.is_up and isinstance(role, Candidate | PreCandidate):
        names, need = _count(role.granted, members)
        noun = "votes" if isinstance(role, Candidate) else "pre-votes"
        yield f"{noun} of {names}{need}" if names else f"0 {noun}{need}"


def _leader_counts(host, members, moment):
    server, role = host.server, host.server.role
    if not host.is_up or not isinstance(role, Leader):
        return
    for read in role.tasks.reads[:1]:
        heard = {other for other, last in role.tasks.confirmed.items() if last >= read.round}
        names, need = _count(heard | {host.id}, members)
        if need:
            yield f"a read waits: leadership {_confirmed(names)}{need}"
    waiting = [entry for entry in server.log if entry.index > server.commit_index]
    if own := [entry.index for entry in waiting if entry.term == server.current_term]:
        stored = {other for other, last in role.match_index.items() if last >= own[0]} - {host.id}
        if host.disk.durable.log.term_at(own[0]) == server.current_term:
            stored.add(host.id)
        names, need = _count(stored, members)
        yield f"#{own[0]} {_confirmed(names)}{need}"
    elif waiting and moment.committed.first_entry_at(waiting[-1].index) != waiting[-1]:
        yield f"#{waiting[-1].index} waits for an entry of term {server.current_term}"
