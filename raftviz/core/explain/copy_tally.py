"""Say why an entry is not committed, from the copies that a leader has counted."""

import msgspec

from raftviz.core.sim.commit_history import Committed
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.proven_rules import quorums_at
from raftviz.raft.addresses import Naming
from raftviz.raft.log import Log
from raftviz.raft.quorum import majority
from raftviz.raft.sentences import Text, say
from raftviz.raft.server import Leader
from raftviz.system.plurals import counted


class CopyTally(msgspec.Struct, frozen=True, gc=False):
    """The copies that a leader knows of, for its uncommitted entries from ``first`` on.

    ``groups`` has the ``match_index`` of each voter. During joint consensus, it has two items: the old
    voters and the new voters. If ``has_bug`` is True, the leader may not follow the rules of Raft.
    ``needed`` is the number of copies that safely replaces the majority, or 0.
    """

    leader: int
    term: int
    log: Log
    first: int
    groups: tuple[tuple[int, ...], ...]
    has_bug: bool = False
    needed: int = 0

    def copies(self, index: int) -> list[tuple[int, int]]:
        """Return for each group how many copies of an entry the leader knows of, and how many it needs."""
        return [
            (sum(at >= index for at in group), self.needed or majority(len(group)))
            for group in self.groups
        ]

    def is_old(self, index: int) -> bool:
        """Return whether an entry is from an earlier term, so that its copies do not count (§5.4.2)."""
        return self.log.term_at(index) != self.term

    @property
    def next_to_commit(self) -> int:
        """The last entry from an earlier term if one is uncommitted, or else the first uncommitted entry."""
        index = self.log.last_index
        while index > self.first and not self.is_old(index):
            index -= 1
        return index

    def words(self, index: int, naming: Naming) -> Text:
        """Say why an entry is not committed yet."""
        copies, needs = self.copies(index), "correct Raft needs" if self.has_bug else "needs"
        if self.is_old(index):
            template = (
                "{name} {rule} commit {index:entry} by counting copies: it is[ from <term> {old}], not "
                "{term}. First, {quorum} must confirm an entry of <term> {term}"
            )
            template += "." if self.log.last_term == self.term else ", and {name} has none yet."
        elif len(copies) > 1:
            template = "{name} knows of {count} old and {new} new members with {index:entry}, and {needs} {needed}."
        elif copies[0][0]:
            template = "{name} knows of {copies} of {index:entry}, and {needs} {needed}."
        else:
            template = "{name} waits for the first copy of {index:entry}, and {needs} {needed}."
        return say(
            template,
            name=naming.mention(self.leader),
            index=index,
            rule="must not" if self.has_bug else "cannot",
            old=self.log.term_at(index),
            term=self.term,
            count=copies[0][0],
            new=copies[-1][0],
            copies=counted(copies[0][0], "copy"),
            needs=needs,
            quorum=counted(self.needed, "server") if self.needed else "a majority",
            needed=" and ".join(str(needed) for _, needed in copies),
        )


def tally_of(moment: Moment, committed: Committed, leader: Host) -> CopyTally | None:
    """Count the copies of a leader's uncommitted entries, unless this would answer a question."""
    server, log, history = leader.server, leader.server.log, moment.history
    if server.commit_index >= log.last_index or moment.secrecy.hides_conclusions:
        return None
    if not leader.unknown.isdisjoint(("log", "match_index", "commit_index", "current_term")):
        return None
    first = max(server.commit_index, committed.last_index_in(log), log.snapshot_index)
    variants = moment.variants
    if first >= log.last_index or (variants and moment.hides_bug):
        return None
    members = log.configuration or history.settings.configuration
    match = server.as_leader.match_index
    if history.is_recording:
        # Other programs need not have a match_index for the leader itself.
        match = {leader.id: log.last_index, **match}
    groups = [
        tuple([match.get(voter, 0) for voter in voters])
        for voters in (members.outgoing, members.voters)
        if voters
    ]
    if quorums := quorums_at(moment):
        return CopyTally(
            leader.id, server.current_term, log, first + 1, tuple(groups), needed=quorums.copies
        )
    has_bug = bool(variants or history.own_rules) or moment.network.is_overruled
    return CopyTally(leader.id, server.current_term, log, first + 1, tuple(groups), has_bug)


def why_uncommitted(moment: Moment, index: int, term: int) -> Text:
    """Say what the commit of an entry waits for. If this is unknown or secret, return an empty text."""
    hosts = moment.state.hosts.values()
    is_unknown = any(host.unknown & {"role", "log", "commit_index"} for host in hosts)
    if is_unknown or moment.secrecy.hides_conclusions or index <= moment.committed.last_index:
        return ""
    leaders = [host for host in hosts if host.is_up and isinstance(host.server.role, Leader)]
    for leader in sorted(leaders, key=lambda host: -host.server.current_term):
        if leader.server.log.term_at(index) == term:
            tally = tally_of(moment, moment.committed, leader)
            return tally.words(index, moment.naming) if tally and index >= tally.first else ""
    return say("Only a <leader> can commit it, and no running leader has it.")
