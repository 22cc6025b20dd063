"""Say how the ends of two runs differ, also if a bug only stops the progress and violates no property."""

from collections.abc import Iterator
from itertools import combinations

from raftviz.core.explain.event_words.entry_words import distinct_entries_words
from raftviz.core.properties.lost_tickets import lacks
from raftviz.core.sim.history import Moment
from raftviz.raft.addresses import name
from raftviz.raft.server import Candidate, Leader, Server
from raftviz.system.word_lists import listed
from raftviz.tools.search.verdict.raft_difference import differing_values

_Contrast = tuple[str, str]
"""A sentence about the run with the changed rule, and one about Raft's run."""


def ending_contrast(changed: Moment, raft: Moment) -> _Contrast | None:
    """Return the most important thing in which the running servers end differently, or None."""
    own, rafts = _running(changed), _running(raft)
    aspects = (_leadership, _values, _commits, _execution, _elections, _logs, _votes)
    return next((found for aspect in aspects for found in aspect(own, rafts)), None)


def has_wrong_value(changed: Moment, raft: Moment) -> bool:
    """Return whether the state machines show what the changed rule has done."""
    own, rafts = _running(changed), _running(raft)
    return any(_values(own, rafts)) or any(_execution(own, rafts))


def _running(end: Moment) -> list[Server]:
    return [host.server for host in end.state.hosts.values() if host.is_up]


def _with_role(servers: list[Server], role: type) -> list[Server]:
    """Return the servers with a role, the highest term first."""
    found = (server for server in servers if isinstance(server.role, role))
    return sorted(found, key=lambda server: -server.current_term)


def _paired(own: list[Server], rafts: list[Server]) -> Iterator[tuple[Server, Server]]:
    return ((server, in_raft) for server in own for in_raft in rafts if server.id == in_raft.id)


def _leadership(own: list[Server], rafts: list[Server]) -> Iterator[_Contrast]:
    if len(_with_role(own, Leader)) != len(_with_role(rafts, Leader)):
        yield _who_leads(own), _who_leads(rafts)


def _who_leads(servers: list[Server]) -> str:
    terms = [
        f"{name(it.id)} is the leader in term {it.current_term}"
        for it in _with_role(servers, Leader)
    ]
    return f"{listed(terms)}." if terms else "The cluster has no leader."


def _values(own: list[Server], rafts: list[Server]) -> Iterator[_Contrast]:
    if (disagreement := _disagreement(own)) and not _disagreement(rafts):
        yield disagreement, _agreement(rafts)
    for server, in_raft in _paired(own, rafts):
        if values := differing_values(server, in_raft):
            yield f"{name(server.id)} has {values[0]}.", f"{name(server.id)} has {values[1]}."


def _agreement(servers: list[Server]) -> str:
    for server in servers:
        if any(server.last_applied < other.last_applied for other in servers):
            entry = server.last_applied + 1
            return f"{name(server.id)} is simply behind and hasn't applied entry {entry} yet."
    return "All running servers have the same values."


def _disagreement(servers: list[Server]) -> str:
    for one, other in combinations(servers, 2):
        if values := differing_values(one, other):
            return (
                f"After entry {one.last_applied}, {name(one.id)} has {values[0]}, "
                f"but {name(other.id)} has {values[1]}."
            )
    return ""


def _commits(own: list[Server], rafts: list[Server]) -> Iterator[_Contrast]:
    leaders = zip(_with_role(own, Leader)[:1], _with_role(rafts, Leader)[:1], strict=False)
    for leader, in_raft in leaders:
        if late := _committed_only_by(in_raft, leader):
            yield late[1], late[0]
        if early := _committed_only_by(leader, in_raft):
            yield early


def _committed_only_by(ahead: Server, behind: Server) -> _Contrast | None:
    """Return a sentence for each leader, if both have commands that only the first one has committed."""
    committed = {entry.command for entry in ahead.log.slice_with_compacted(1, ahead.commit_index)}
    waiting = behind.log.slice_with_compacted(behind.commit_index + 1, behind.log.last_index)
    if not (entries := tuple(it for it in waiting if it.command and it.command in committed)):
        return None
    return (
        f"{name(ahead.id)} has committed {distinct_entries_words(entries)}.",
        f"{name(behind.id)} hasn't committed {distinct_entries_words(entries)}.",
    )


def _execution(own: list[Server], rafts: list[Server]) -> Iterator[_Contrast]:
    for server, in_raft in _paired(own, rafts):
        if server.last_applied < min(server.commit_index, in_raft.last_applied):
            subject, entry = name(server.id), f"committed entry {server.last_applied + 1}"
            yield f"{subject} hasn't applied {entry}.", f"{subject} has applied {entry}."


def _logs(own: list[Server], rafts: list[Server]) -> Iterator[_Contrast]:
    in_raft = _is_complete(rafts)
    for server, is_complete in _is_complete(own).items():
        if not is_complete and in_raft.get(server):
            subject = name(server)
            yield (
                f"{subject} is missing some of the leader's entries.",
                f"{subject} has all of the leader's entries.",
            )


def _is_complete(servers: list[Server]) -> dict[int, bool]:
    """Return whether each server has all entries of the latest leader. Without a leader, return nothing."""
    return {
        server.id: not any(lacks(server, entry) for entry in leader.log)
        for leader in _with_role(servers, Leader)[:1]
        for server in servers
    }


def _elections(own: list[Server], rafts: list[Server]) -> Iterator[_Contrast]:
    term = max((server.current_term for server in rafts), default=0)
    for candidate in _with_role(own, Candidate):
        if candidate.current_term > term and _with_role(rafts, Leader):
            yield f"{name(candidate.id)} has started an election.", _who_leads(rafts)


def _votes(own: list[Server], rafts: list[Server]) -> Iterator[_Contrast]:
    for server, in_raft in _paired(own, rafts):
        if server.current_term == in_raft.current_term and server.voted_for != in_raft.voted_for:
            yield _vote_of(server), _vote_of(in_raft)


def _vote_of(server: Server) -> str:
    vote = (
        f"remembers voting for {name(server.voted_for)}"
        if server.voted_for
        else "has no record of voting"
    )
    return f"{name(server.id)} {vote} in term {server.current_term}."
