"""Say why an entry is not committed, from the copies that a leader has counted."""

import msgspec

from raftviz.core.sim.commit_history import Committed
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.moment_counts import hides_rules, known_cluster, waiting_leader
from raftviz.core.sim.proven_rules import quorums_at
from raftviz.core.sim.quorum_counts import Counted, QuorumCount, count_quorum
from raftviz.raft.addresses import Naming
from raftviz.raft.cluster import Cluster
from raftviz.raft.log import Log
from raftviz.raft.quorum import majority
from raftviz.raft.sentences import Phrase, Text, say
from raftviz.raft.server import Leader, Server
from raftviz.system.plurals import counted


class CopyTally(msgspec.Struct, frozen=True, gc=False):
    """The copies that a leader knows of, for its uncommitted entries from ``first`` on.

    ``server`` has only those parts of the leader's state that decide a commit. If ``has_bug`` is True, the leader
    may not follow the rules of Raft. If ``is_known`` is False, it may not follow those of ``cluster`` either.
    """

    cluster: Cluster
    server: Server
    first: int
    has_bug: bool
    is_known: bool

    @property
    def leader(self) -> int:
        """The number of the leader."""
        return self.server.id

    @property
    def log(self) -> Log:
        """The log of the leader."""
        return self.server.log

    def count(self, index: int) -> QuorumCount:
        """Count the copies of an entry, or for the index 0 those of the leader's next entry."""
        return count_quorum(self.cluster, self.server, Counted.COPIES, index)

    def is_old(self, index: int) -> bool:
        """Return whether an entry is from an earlier term, so that its copies do not count (§5.4.2)."""
        return self.log.term_at(index) != self.server.current_term

    def words(self, index: int, naming: Naming) -> Text:
        """Say why an entry is not committed yet."""
        count = self.count(0 if self.is_old(index) else index)
        is_exact = self.is_known and count.is_plain
        copies = [len(group.agreed) for group in count.groups]
        needed = [
            group.needed if is_exact else majority(len(group.voters)) for group in count.groups
        ]
        quorum = "a majority"
        if is_exact and not count.needs_majority:
            quorum = f"{count.needed_text} {'server' if needed == [1] else 'servers'}"
        if self.is_old(index):
            template = (
                "{name} {rule} commit {index:entry} by counting copies because that entry is[ from <term> "
                "{old}], not {term}. First, {quorum} must acknowledge an entry from <term> {term}"
            )
            template += (
                ", and {name} doesn't have one yet." if self.is_old(self.log.last_index) else "."
            )
        elif len(copies) > 1:
            template = (
                "{name} knows that {count} of the old members and {new} of the new ones have {index:entry}, "
                "and {needs} {needed} new."
            )
        elif copies[0]:
            template = (
                "{name} has counted {copies} of {index:entry}, and {needs} {needed} in total."
            )
        else:
            template = (
                "{name} is waiting for the first copy of {index:entry}, and {needs} {needed}."
            )
        stored = self.server.as_leader.match_index
        learners = {*count.members.members} - {*count.voters, self.leader}
        if not self.is_old(index) and any(stored.get(learner, 0) >= index for learner in learners):
            template += " Learners don't count."
        return say(
            template,
            name=naming.mention(self.leader),
            index=index,
            rule="must not" if self.has_bug else "can't",
            old=self.log.term_at(index),
            term=self.server.current_term,
            count=copies[0],
            new=copies[-1],
            copies=counted(copies[0], "copy"),
            needs="it needs" if is_exact else "correct Raft needs",
            quorum=quorum,
            needed=" old and ".join(map(str, needed)),
        )


def tally_of(moment: Moment, committed: Committed, leader: Host) -> CopyTally | None:
    """Count the copies of a leader's uncommitted entries, unless this would answer a question."""
    server, log = waiting_leader(moment, leader), leader.server.log
    if server is None or moment.secrecy.hides_conclusions:
        return None
    first = max(server.commit_index, committed.last_index_in(log), log.snapshot_index)
    variants = moment.variants
    if first >= log.last_index or (variants and moment.hides_bug):
        return None
    is_overruled = bool(moment.history.own_rules) or moment.network.is_overruled
    has_bug = bool(variants or is_overruled) and not quorums_at(moment)
    is_known = not (is_overruled or (variants and hides_rules(moment)))
    # Without the other fields, a heartbeat does not change the tally.
    role = Leader({}, server.as_leader.match_index, {})
    server = Server(
        server.id, server.current_term, log=log, role=role, commit_index=server.commit_index
    )
    return CopyTally(known_cluster(moment, leader.id), server, first + 1, has_bug, is_known)


def unknown_commit_words(leader: Text, index: int, term: int) -> Phrase:
    """Say that a leader does not know of the commit of an entry from an earlier term."""
    return say(
        "{server} can't tell yet that {index:entry} is <committed>[ because that entry is from an earlier "
        "<term> ({term})].",
        server=leader,
        index=index,
        term=term,
    )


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
