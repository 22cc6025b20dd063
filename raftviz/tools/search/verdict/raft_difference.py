"""Say how Raft decides otherwise, by comparing the positions after the same move with both rules.

The comparison looks only at what the stage shows. So it works for every change, and a difference that stays
inside a server, such as an unsaved vote, is told when it begins to matter.
"""

from collections.abc import Collection, Iterator

import attrs
from msgspec.structs import replace

from raftviz.core.changes.change import ChangeKind
from raftviz.core.explain.event_words.change_words import LABELS
from raftviz.core.explain.event_words.entry_words import distinct_entries_words
from raftviz.core.sim.history import Moment, State
from raftviz.core.sim.moment_counts import known_cluster
from raftviz.core.sim.quorum_counts import Counted, count_quorum
from raftviz.raft.addresses import name
from raftviz.raft.log import Command, Entry
from raftviz.raft.server import Candidate, Leader, Server
from raftviz.raft.state_machine import passenger_of


@attrs.frozen
class RaftDifference:
    """What happens ``in_raft``, as a clause. ``mistake`` is a sentence about the changed run, or empty."""

    in_raft: str
    mistake: str = ""


def raft_difference(before: State, changed: State, raft: Moment) -> RaftDifference | None:
    """Return the most important difference between two results of one move, or None if they look the same.

    The run of ``raft`` can have harmless changes, such as other quorums.
    """
    servers = [_ServerComparison(server, before, changed, raft) for server in before.hosts]
    for aspect in _ASPECTS:
        for server in servers:
            if difference := next(aspect(server), None):
                return difference
    for address, client in raft.state.clients.items():
        if client.operation and not changed.clients.get(address, client).operation:
            command = client.operation.command.text
            if passenger := passenger_of(command):
                return RaftDifference(f"{passenger} doesn't get a ticket yet")
            is_read = raft.history.settings.options.blank.is_read(command)
            return RaftDifference(
                f"the {'read' if is_read else 'client'} doesn't get a response yet"
            )
    return None


def differing_values(one: Server, other: Server) -> tuple[str, str] | None:
    """If two servers have applied equally far, return a value that differs, such as “x=1” and “x=2”."""
    if one.last_applied == other.last_applied:
        for key, value in one.replica.values.items():
            if (rival := other.replica.values.get(key, value)) != value:
                return f"{key}={value}", f"{key}={rival}"
    return None


class _ServerComparison:
    """One server: ``old`` before the move, ``own`` after it with the changed rules, ``raft`` with Raft's."""

    def __init__(self, server: int, before: State, changed: State, in_raft: Moment) -> None:
        self.name, raft = name(server), in_raft.state
        self._raft_hosts = raft.hosts
        self._safe_cluster = known_cluster(in_raft, server)
        self.old, self.own, self.raft = (
            state.hosts[server].server for state in (before, changed, raft)
        )
        self.is_up, self.is_up_in_raft = changed.hosts[server].is_up, raft.hosts[server].is_up
        self.cluster = {host.id: host.server for host in changed.hosts.values()}

    def _in_raft(self, predicate: str, mistake: str = "") -> RaftDifference:
        return RaftDifference(f"{self.name} {predicate}", mistake)

    def _too_few(self, what: Counted, agreed: Collection[int]) -> str:
        """Return a share such as “2 of 5 servers” if these servers are no safe quorum, or else an empty text."""
        for group in count_quorum(self._safe_cluster, self.own, what, agreed=agreed).groups:
            if group.missing:
                return f"{len(group.agreed)} of {len(group.voters)} servers"
        return ""

    def status(self) -> Iterator[RaftDifference]:
        if self.is_up != self.is_up_in_raft:
            yield self._in_raft("doesn't start" if self.is_up else "keeps running")

    def vote(self) -> Iterator[RaftDifference]:
        old, own, raft = self.old, self.own, self.raft
        if own.voted_for == raft.voted_for:
            return
        if own.voted_for not in (0, own.id, old.voted_for) or (
            own.voted_for not in (0, own.id) and not raft.voted_for
        ):
            yield self._in_raft(
                LABELS[ChangeKind.REFUSAL], self._wrong_vote(self.cluster[own.voted_for])
            )
        if not own.voted_for and (_ballot(raft) == _ballot(old) or not self.is_up):
            vote = f"its vote for {name(raft.voted_for)}"
            yield self._in_raft(f"keeps {vote}", f"{self.name} forgot {vote}.")
        if raft.voted_for and own.current_term == raft.current_term:
            yield self._in_raft(f"votes for {name(raft.voted_for)}")

    def _wrong_vote(self, candidate: Server) -> str:
        """Return why Raft forbids this server's vote for a candidate."""
        mine, theirs = self.old.log, candidate.log
        if self.raft.voted_for:
            return f"{self.name} voted twice in term {self.own.current_term}."
        if theirs.last_term < mine.last_term and theirs.last_index:
            fault = "ended in an earlier term"
        elif theirs.last_index < mine.last_index:
            fault = "was shorter"
        else:
            return ""
        other = name(candidate.id)
        return f"{self.name} voted for {other} even though {other}'s log {fault} than its own."

    def role(self) -> Iterator[RaftDifference]:
        led, leads, leads_in_raft = (
            isinstance(server.role, Leader) for server in (self.old, self.own, self.raft)
        )
        if leads_in_raft and not leads:
            yield self._in_raft("stays leader" if led else "wins")
        elif leads and not leads_in_raft and led:
            stayed = f"{self.name} stayed leader even though it had seen a higher term."
            yield self._in_raft("steps down", stayed)
        elif leads and not leads_in_raft:
            votes = [it.id for it in self.cluster.values() if _ballot(it) == _ballot(self.own)]
            share = self._too_few(Counted.VOTES, votes)
            won = (
                f"{self.name} won term {self.own.current_term} even though only {share} had voted for it in "
                "that term."
            )
            yield self._in_raft("doesn't win", won if share else "")

    @property
    def _follows_false_winner(self) -> bool:
        """Whether this server's leader is still a candidate in Raft's run. This explains its extra entries."""
        leader = self._raft_hosts.get(self.own.leader_id)
        return leader is not None and isinstance(leader.server.role, Candidate)

    def log(self) -> Iterator[RaftDifference]:
        first = max(self.own.log.snapshot_index, self.raft.log.snapshot_index) + 1
        old, own, raft = (_entries(server, first) for server in (self.old, self.own, self.raft))
        missing = tuple(entry for entry in raft if entry not in own)
        extra = tuple(entry for entry in own if entry not in raft)
        leader = self.cluster.get(self.own.leader_id, self.own)
        if (missing or extra) and raft == old and self.raft.leader_id != leader.id != self.own.id:
            followed = f"{self.name} followed {name(leader.id)}, a leader from a stale term."
            yield self._in_raft("rejects the request", followed)
        elif kept := tuple(entry for entry in missing if entry in old):
            yield self._in_raft(f"keeps {distinct_entries_words(kept)}")
        elif stayed := tuple(entry for entry in extra if entry in old):
            kept_it = (
                f"{self.name} kept {distinct_entries_words(stayed)} despite a conflict with the log of its "
                f"leader, {name(leader.id)}."
            )
            yield self._in_raft(f"deletes {distinct_entries_words(stayed)}", kept_it)
        elif missing and extra and missing[0].text == extra[0].text:
            yield self._in_raft(
                f"appends {distinct_entries_words(missing[:1])} with term {missing[0].term}"
            )
        elif missing and missing[0].configuration and missing[0].configuration.outgoing:
            yield self._in_raft("enters joint consensus")
        elif missing:
            yield self._in_raft(f"appends {distinct_entries_words(missing)}")
        elif extra and not self._follows_false_winner:
            yield self._in_raft(f"doesn't append {distinct_entries_words(extra)}")

    def snapshot(self) -> Iterator[RaftDifference]:
        old, own, raft = self.old, self.own, self.raft
        if own.snapshot is old.snapshot:
            return
        if own.commit_index < old.commit_index <= raft.commit_index:
            yield self._in_raft("ignores this stale snapshot")
        elif own.snapshot == raft.snapshot:
            if own.log.snapshot_term != raft.log.snapshot_term:
                kept = f"{self.name} kept a conflicting log, with the wrong term for entry {own.log.snapshot_index}."
                yield self._in_raft("deletes its conflicting log", kept)
            for key, value in own.replica.values.items():
                if key in old.replica.values and key not in raft.replica.values:
                    yield self._in_raft(f"doesn't keep {key}={value}")

    def commit(self) -> Iterator[RaftDifference]:
        own, raft = self.own, self.raft
        if own.commit_index < self.old.commit_index <= raft.commit_index:
            fall = f"from {self.old.commit_index} to {own.commit_index}"
            decreased = f"{self.name} decreased its commit index {fall}."
            yield self._in_raft("doesn't decrease its commit index", decreased)
        if late := raft.log.slice_with_compacted(own.commit_index + 1, raft.commit_index):
            yield self._in_raft(f"commits {distinct_entries_words(late)}")
        if early := own.log.slice_with_compacted(raft.commit_index + 1, own.commit_index):
            predicate = f"doesn't commit {distinct_entries_words(early)}"
            yield self._in_raft(predicate, self._wrong_commit(early[-1]))

    def _wrong_commit(self, entry: Entry) -> str:
        """Return why Raft forbids this server to commit an entry."""
        copies = [
            it.id for it in self.cluster.values() if it.log.term_at(entry.index) == entry.term
        ]
        leader = self.cluster.get(self.own.leader_id, self.own)
        if leader.id != self.own.id:
            is_early = leader.commit_index < entry.index
            fault = (
                "its leader hadn't"
                if is_early
                else "its leader had a different entry at that index"
            )
        elif share := self._too_few(Counted.COPIES, copies):
            fault = f"only {share} had stored it"
        elif entry.term != self.own.current_term:
            fault = "that entry is from an earlier term"
        else:
            return ""
        return f"{self.name} committed {distinct_entries_words((entry,))} even though {fault}."

    def state_machine(self) -> Iterator[RaftDifference]:
        own, raft = self.own, self.raft
        if own.log.snapshot_index > raft.log.snapshot_index:
            yield self._in_raft("keeps the entries it hasn't applied")
        elif own.last_applied > raft.last_applied:
            yield self._in_raft("retries the failed command")
        elif len(own.replica.values) > len(raft.replica.values):
            yield self._in_raft("doesn't execute the booking again")
        elif values := differing_values(raft, own):
            yield self._in_raft(f"has {values[0]} instead of {values[1]}")

    def term(self) -> Iterator[RaftDifference]:
        if self.own.current_term != self.raft.current_term:
            verb = "stays in" if self.raft.current_term == self.old.current_term else "moves to"
            yield self._in_raft(f"{verb} term {self.raft.current_term}")
        elif self.own.leader_id != self.raft.leader_id:
            verb = "follows" if self.raft.leader_id else "doesn't follow"
            yield self._in_raft(f"{verb} {name(self.raft.leader_id or self.own.leader_id)}")


_ASPECTS = (
    _ServerComparison.status,
    _ServerComparison.vote,
    _ServerComparison.snapshot,
    _ServerComparison.log,
    _ServerComparison.role,
    _ServerComparison.commit,
    _ServerComparison.state_machine,
    _ServerComparison.term,
)
"""What is compared. A difference can cause those after it, as a vote causes a win."""


def _ballot(server: Server) -> tuple[int, int]:
    return server.current_term, server.voted_for


def _entries(server: Server, first: int) -> tuple[Entry, ...]:
    """Return the entries from an index on, without what the stage does not show, such as their sessions."""
    return tuple(
        replace(entry, command=Command(entry.text)) if entry.command else entry
        for entry in server.log.slice(first, server.log.last_index)
    )
