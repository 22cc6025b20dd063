"""Compares the counts, names and voters on cards with the simulator. It counts by the paper, on its own."""

import re

from raftviz.core.explain.findings.guarantees import guarantees_hold
from raftviz.core.sim.host import CRASHED, Host
from raftviz.raft.server import Candidate, Leader, PreCandidate
from raftviz.ui.stage.logs.pieces import FactsLook, ListPointerLook, NoteLook
from tests.ui.stage.card_check import is_waiting_read

_COUNT = re.compile(
    r"needs|acknowledged (?:by|yet)|votes? from|has its own|is waiting for an entry|can never be|overwritten"
)

_DECISION = re.compile(r"[✓✗]|can't win|delete")

_NAMES = r"(S\d(?: S\d)*)(?! doesn't count| can't win)"
_CLAIMS = (
    ("voters", "hasn't joined"),
    ("needs", r"needs (\d old and \d new|\d old|\d new|\d)"),
    ("index", r"#(\d+)(?: needs| acknowledged| not acknowledged| can never be| can't commit)"),
    ("index", r"cop(?:y|ies) of (?:its )?#(\d+)"),
    (
        "old index",
        r"#(\d+) (?:\(earlier term\)|is from an earlier term|is waiting|can be overwritten)",
    ),
    ("term", r"waiting for an entry from term (\d+)"),
    ("copies", rf"acknowledged by {_NAMES}"),
    ("copies", r"(\d) cop"),
    ("votes", rf"votes? from {_NAMES}"),
    ("votes", r"(?<!\w)(\d) (?:pre-)?votes?\b"),
    ("voters", rf"(?:(?<!old )members:|new:) {_NAMES}"),
    ("voters", r"(\d) (?:new )?member(?!s:)"),
    ("old voters", rf"old(?: members)?: {_NAMES}"),
    ("old voters", r"(\d) old and \d new member"),
)


def line_faults(rows, moment, ring=None):
    """Return the server, the shown texts and the true texts for each line that differs."""
    hosts, faults = moment.state.hosts, []
    for row in rows:
        host, parts = hosts[row.server], row.note.lines if row.note else ()
        is_harmed = bool(row.note and row.note.harm_lines)
        voters, counts = _true_lines(row, hosts, moment, ring)
        saves = any(part.startswith(("saving", "disk full")) for part in parts)
        pairs = (
            ([fact for fact in row.facts if "members" in fact], voters),
            ([part.removeprefix("its ") for part in parts if _COUNT.search(part)], counts),
            (saves, bool(host.disk.writes) and not is_harmed),
        )
        faults += [(row.server, shown, true) for shown, true in pairs if shown != true]
    return faults


def painted_line_faults(painted, rows, moment, ring=None):
    """Yield each painted count or list of voters that is wrong, and each missing one.

    A card may shorten its lines, but keeps a count that comes first. Only a note can take the place of the voters,
    and only a waiting read that of a count.
    """
    hosts = moment.state.hosts
    for row in rows:
        lines = [
            (piece.look, " ".join(texts))
            for server, piece, texts in painted
            if server == row.server
            and isinstance(piece.look, FactsLook | ListPointerLook | NoteLook)
        ]
        # This pointer names no voters. The joint tile above it does.
        both = [look.words for look, text in lines if text == "uses both lists"]
        shown = {*_claims(" | ".join([text for _, text in lines] + both))}
        voters, counts = _true_lines(row, hosts, moment, ring)
        true = [[*_claims(line)] for line in (*counts, *voters)]
        # A leader counts for its first own entry, so the one before it is from an earlier term.
        before = [
            ("old index", str(int(at) - 1)) for line in true for kind, at in line if kind == "index"
        ]
        for claim in shown.difference(before, *true):
            yield "wrong line", row.server, claim
        if any(is_waiting_read(piece.look) for server, piece, _ in painted if server == row.server):
            continue
        follows_decision = row.note and not _COUNT.search(row.note.lines[0])
        if counts and not follows_decision and shown.isdisjoint(true[0]):
            yield "no count", row.server, lines
        shares_line = any(isinstance(look, NoteLook) and look.facts for look, _ in lines)
        if voters and not shares_line and shown.isdisjoint(true[-1]):
            yield "no voters", row.server, lines


def _claims(text):
    """Yield what a text says in any of its wordings. A list of names also tells their number."""
    text = text.replace(" ·", "").replace(" more", "")
    text = re.sub(r"S(\d)–S(\d)", lambda run: _names(range(int(run[1]), int(run[2]) + 1)), text)
    text = re.sub(rf"\buses {_NAMES} & ", r"old: \1 new: ", text)
    text = re.sub(r"\buses S", "members: S", text)
    text = text.replace("doesn't know the members yet", "hasn't joined")
    text = re.sub(r"(needs \d) (?:pre-vote|vote|acknowledgment)s?", r"\1", text)
    text = text.replace("has its own", "1").replace(
        "not acknowledged yet", "not acknowledged: 0 copies"
    )
    for kind, pattern in _CLAIMS:
        for found in re.findall(pattern, text):
            yield kind, found
            if found.startswith("S"):
                yield kind, str(found.count("S"))


def _true_lines(row, hosts, moment, ring):
    host = hosts[row.server]
    changes = _log(host).configurations
    members = changes[-1][1] if changes else moment.history.settings.cluster.configuration
    old, new = _names(members.outgoing), _names(members.voters)
    voters = f"old members: {old} · new: {new}" if old else f"members: {new}"
    if not old and (learners := {*members.learners, *members.permanent} - {*members.voters}):
        voters += f" · learner{'s' * (len(learners) > 1)}: {_names(learners)}"
    signs = ring.tallies if ring else ()
    named = {sign.tally.server: sign.tally.label for sign in signs if sign.form.has_names}.get(
        host.id
    )
    # Beside a tally with names, a harm or a decision takes the place of the votes.
    is_displaced = (
        named and row.note and (row.note.harm_lines or _DECISION.search(row.note.lines[0]))
    )
    has_lost = row.note and any("can't win" in line for line in row.note.lines)
    is_defeated = has_lost or _is_defeated(host, hosts, moment)
    counts = [] if is_displaced else [*_votes(host, members, named, is_defeated)]
    if not (row.note and row.note.harm_lines):
        counts += _leader_counts(host, members, moment, named)
    if not (changes or _log(host).snapshot_index) and host.id not in members.members:
        voters = "doesn't know the members yet"
    return [voters] * _lists_members(host.id, hosts, moment), counts


def _lists_members(server, hosts, moment):
    """All cards list the members during a disagreement. During an agreed change, no member repeats them."""
    first = moment.history.settings.cluster.configuration
    newest = max(map(_log, hosts.values()), key=lambda log: (log.last_term, log.last_index))
    index, members = [(0, first), *newest.configurations][-1]
    active = Candidate | PreCandidate | Leader
    lists = {
        host.id: _log(host).configuration or first
        for host in hosts.values()
        if host.id in members.members or (host.is_up and isinstance(host.server.role, active))
    }
    is_changing = members.outgoing or members.joining or members.leaving
    if not (is_changing or index > moment.committed.last_index or {*lists.values()} != {members}):
        return False
    informed = [
        it
        for it in lists
        if it in first.members or _log(hosts[it]).configuration or _log(hosts[it]).snapshot_index
    ]
    if server not in informed or any(lists[it] != members for it in informed):
        return True
    running = [it for it in informed if hosts[it].is_up]
    leaders = [it for it in running if isinstance(hosts[it].server.role, Leader)]
    return server == (leaders or running or informed)[0]


def _log(host):
    return (host.disk.durable if host.status is CRASHED else host.server).log


def _names(servers):
    return " ".join(f"S{server}" for server in sorted(servers))


def _count(servers, members):
    """Return the names of the voters among the servers, and the words for what a majority lacks."""
    need = _need(servers, members)
    return _names(servers & {*members.outgoing, *members.voters}), need and f" · {need}"


def _need(servers, members, noun=""):
    """Return the words for what a majority is missing, or "". Joint consensus always counts voters."""
    groups = {" old": {*members.outgoing}, " new" if members.outgoing else "": {*members.voters}}
    more = " more" if any(group & servers for group in groups.values()) else ""
    lacks = {age: len(it) // 2 + 1 - len(it & servers) for age, it in groups.items() if it}
    lacks = {age: lack for age, lack in lacks.items() if lack > 0}
    if not lacks:
        return ""
    need = "needs " + " and ".join(f"{lack}{more}{age}" for age, lack in lacks.items())
    if noun := "voter" if members.outgoing else noun:
        need += f" {noun}" if [*lacks.values()][-1] == 1 else f" {noun}s"
    return need


def _acknowledged(names):
    return f"acknowledged by {names}" if names else "not acknowledged yet"


def _beside_tally(host, servers, members, named, label):
    """Return the words for a count whose names need no line, or "". ``named`` is the label of the tally."""
    agreed = servers & {*members.outgoing, *members.voters}
    if not (named and (named == label or agreed <= {host.id})):
        return ""
    return _need(servers, members, label[:-1] if "votes" in label else "acknowledgment")


def _is_defeated(host, hosts, moment):
    """Return whether another server has won a candidate's term, so that no number of votes would do."""
    afters = (record.after for record in moment.branch.records(0, moment.count))
    servers = (it.server for it in (*hosts.values(), *afters) if isinstance(it, Host))
    term = host.server.current_term
    return isinstance(host.server.role, Candidate) and any(
        server.log.last_term == term or (server.current_term == term and server.leader_id)
        for server in servers
    )


def _votes(host, members, named, is_defeated):
    role = host.server.role
    if host.is_up and isinstance(role, Candidate | PreCandidate):
        names, need = _count(role.granted, members)
        noun = "vote" if isinstance(role, Candidate) else "pre-vote"
        need = "" if is_defeated else need
        if brief := _beside_tally(host, role.granted, members, named, f"{noun}s"):
            if not is_defeated:
                yield brief
        elif names == f"S{host.id}":
            yield f"has its own {noun}{need}"
        else:
            yield (
                f"{noun}{'s' * (' ' in names)} from {names}{need}" if names else f"0 {noun}s{need}"
            )


def _leader_counts(host, members, moment, named):
    server, role = host.server, host.server.role
    if not host.is_up or not isinstance(role, Leader):
        return
    waiting = [entry for entry in server.log if entry.index > server.commit_index]
    is_raft = guarantees_hold(moment)
    rivals = ((entry, moment.committed.first_entry_at(entry.index)) for entry in waiting)
    lost = [entry.index for entry, rival in rivals if rival and rival.term != entry.term]
    if lost and is_raft:
        yield f"#{lost[0]} can never be committed"
        return
    if at_risk := is_raft and not moment.variants and _at_risk(host, waiting, members, moment):
        yield f"#{at_risk} is from an earlier term and can still be overwritten"
    if own := [entry.index for entry in waiting if entry.term == server.current_term]:
        stored = {other for other, last in role.match_index.items() if last >= own[0]} - {host.id}
        if host.disk.durable.log.term_at(own[0]) == server.current_term:
            stored.add(host.id)
        names, need = _count(stored, members)
        brief = _beside_tally(host, stored, members, named, f"#{own[0]}")
        if _has_successor(server, moment):
            brief = need = ""
        yield f"#{own[0]} {brief or _acknowledged(names) + need}"
    elif (
        waiting
        and not at_risk
        and moment.committed.first_entry_at(waiting[-1].index) != waiting[-1]
    ):
        term = server.current_term
        yield f"#{waiting[-1].index} (earlier term) is waiting for an entry from term {term}"


def _has_successor(leader, moment):
    others = [host.server for host in moment.state.hosts.values()]
    terms = [it.current_term if it.leader_id else it.log.last_term for it in others]
    return max(terms) > leader.current_term


def _at_risk(host, waiting, members, moment):
    """Return the last old entry on a majority, if a server without it has a log that a majority accepts."""
    logs = {server: _log(other) for server, other in moment.state.hosts.items()}
    ends = {server: (log.last_term, log.last_index) for server, log in logs.items()}
    for entry in reversed(waiting):
        holders = {server for server, log in logs.items() if log.term_at(entry.index) == entry.term}
        if moment.committed.first_entry_at(entry.index):
            break
        if entry.term < host.server.current_term and not _need(holders, members):
            for rival in logs.keys() - holders:
                own = logs[rival].configuration or moment.history.settings.cluster.configuration
                voters = {voter for voter in logs if ends[voter] <= ends[rival]}
                if own.has_vote(rival) and not _need(voters, own):
                    return entry.index
            break
    return 0
