"""Remember which entries are committed, and in which term.

The *commit term* of an entry is the lowest term in which any server's commit index has covered the entry so
far. It can fall: an outdated leader can receive late responses, and commit what a newer leader has committed
before. After a bug, different entries can be committed at one index. Each of them has its own commit term.
"""

from collections.abc import Iterator, Sequence

from raftviz.core.properties.branch_facts import BranchFacts, Fact
from raftviz.core.sim.commit_history import are_rivals
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import NEVER
from raftviz.raft.log import Entry, Log
from raftviz.raft.server import Leader

DIVERGED = "diverged"
"""The key of the fact that a log with one committed entry can lack earlier ones, which needs a bug."""


def must_keep(log: Log, term: int, commit_term: int) -> bool:
    """Return whether a server with this log and term must keep an entry with this commit term.

    A server in an earlier term was not counted for the commit. It can still follow an outdated leader
    that lacks the entry (§5.4). If a term is unknown or forgotten, the log shows which term was reached.
    """
    return max(term, log.last_term) >= commit_term


def covering_term(host: Host, last: Entry) -> int:
    """Return the term in which a server's commit index covers the entries up to ``last``.

    No entry is committed before its own term, even if a bug keeps the server in a lower one.
    """
    server = host.server
    if "current_term" not in host.unknown:
        return server.current_term if server.current_term > last.term else last.term
    # Each commit includes an entry of its term. Only a leader is sure to have this entry.
    return server.log.last_term if isinstance(server.role, Leader) else NEVER


def commits_at(facts: BranchFacts, index: int) -> Sequence[Fact]:
    """Return a fact for each committed entry at an index. Its value is the commit term and the entry."""
    first = facts.find(("committed", index))
    return () if first is None else facts.latest(("committed", index)) or (first,)


def deleted_commits(facts: BranchFacts, old: Log, new: Log) -> Iterator[Fact]:
    """Yield the facts about the committed entries that only the old one of two logs has."""
    for index in range(old.last_common_index(new) + 1, old.last_index + 1):
        if not (commits := commits_at(facts, index)):
            return
        for commit in commits:
            entry = commit.value[1]
            had_entry = index <= old.snapshot_index or old[index] == entry
            if had_entry and entry not in new.slice(index, index):
                yield commit


def note_commits(facts: BranchFacts, host: Host, known: int, event: int) -> list[Fact]:
    """Store that a server's commit index covers its entries after index ``known``.

    Return the facts about the entries whose commit term is new or has fallen.
    """
    server, highest = host.server, facts.committed()
    if host.unknown and ("log" in host.unknown or type(server.role) is not Leader):
        # An incomplete recording can give a commit index beside outdated entries.
        known = max(known, highest)
    entries = server.log.slice_with_compacted(known + 1, server.commit_index)
    changed: list[Fact] = []
    if not entries:
        return changed
    term = covering_term(host, entries[-1])
    for entry in entries:
        key = ("committed", entry.index)
        first = facts.find(key) if entry.index <= highest else None
        if first is None:
            changed.append(facts.add(key, (term, entry), server.id, event))
            if (command := entry.command) is not None and command.client:
                request = ("command", command.client, command.serial)
                facts.first(request, entry.index, server.id, event)
        elif first.value[1] is not entry or first.value[0] > term:
            commit = Fact((term, entry), server.id, event)
            if _note_again(facts, commit):
                changed.append(commit)
    if entries[-1].index > highest:
        facts.note_commit(entries[-1].index, event)
    return changed


def _note_again(facts: BranchFacts, commit: Fact) -> bool:
    """Store a further commit at an index, if it has a lower term or another entry. Return whether it has."""
    term, entry = commit.value
    commits = list(commits_at(facts, entry.index))
    for place, known in enumerate(commits):
        if not are_rivals(known.value[1], entry):
            if known.value[0] <= term:
                return False
            commits[place] = commit
            break
    else:
        commits.append(commit)
        facts.first(DIVERGED, None, commit.server, commit.event)
    facts.note_latest(("committed", entry.index), commits, commit.event)
    return True
