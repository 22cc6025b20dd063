"""Finds how replication is going at one moment: entries in flight, consistency checks, and copies."""

from raftviz.core.sim.commit_history import Committed
from raftviz.core.sim.events import Delivered, Wrote
from raftviz.core.sim.history import Branch, Moment
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.links.network import Flight
from raftviz.raft.addresses import Naming
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.quorum import majority
from raftviz.raft.rules import RULES, Rules, first_conflict
from raftviz.raft.sentences import Text, say
from raftviz.system.immutable import frequent_value
from raftviz.system.plurals import counted


@frequent_value
class ArrivingEntries:
    """Entries that a follower lacks, and that are on their way from ``since_us`` to ``arrives_us``.

    The follower will delete its entries from ``conflict`` on, unless this index is 0.
    """

    leader: int
    entries: tuple[Entry, ...]
    since_us: int = 0
    arrives_us: int = 0
    conflict: int = 0


@frequent_value
class ConsistencyCheck:
    """A follower has compared its entry at ``index`` with the leader's entry from ``term`` (§5.3).

    ``found`` is the term of the follower's entry, or None if it had no such entry. The check ``is_usual``
    if the follower only appends one entry.
    """

    leader: int
    follower: int
    index: int
    term: int
    found: int | None
    is_usual: bool = False

    @property
    def matches(self) -> bool:
        """Whether both entries have the same term."""
        return self.found == self.term

    def words(self, naming: Naming) -> Text:
        """Describe the check in sentences."""
        leader, follower = naming.mention(self.leader), naming.mention(self.follower)
        found = (
            "no such entry"
            if self.found is None
            else say("an entry[ from <term> {found}]", found=self.found)
        )
        asked = say(
            "Consistency check: {index:entry} of {leader} is[ from <term> {term}]",
            index=self.index,
            leader=leader,
            term=self.term,
        )
        return say(
            "{asked}, and {follower} had {found}.", asked=asked, follower=follower, found=found
        )


@frequent_value
class CopyTally:
    """The copies that a leader knows of, for its uncommitted entries from ``first`` on.

    ``groups`` has the ``match_index`` of each voter. During joint consensus, it has two items: the old
    voters and the new voters. If ``has_bug`` is True, the leader may not follow the rules of Raft.
    """

    leader: int
    term: int
    log: Log
    first: int
    groups: tuple[tuple[int, ...], ...]
    has_bug: bool = False

    def copies(self, index: int) -> list[tuple[int, int]]:
        """Return for each group how many copies of an entry the leader knows of, and how many it needs."""
        return [(sum(at >= index for at in group), majority(len(group))) for group in self.groups]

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
        name, copies = naming.mention(self.leader), self.copies(index)
        if self.is_old(index):
            rule = "must not" if self.has_bug else "cannot"
            origin = say(
                "it is[ from <term> {term_at}], not {term}",
                term_at=self.log.term_at(index),
                term=self.term,
            )
            return say(
                "{name} {rule} commit {index:entry} by counting copies: {origin}.",
                name=name,
                rule=rule,
                index=index,
                origin=origin,
            )
        needs = "correct Raft needs" if self.has_bug else "needs"
        if len(copies) == 1:
            count = copies[0][0]
            known = f"knows of {counted(count, 'copy')}" if count else "waits for the first copy"
            return say(
                "{name} {known} of {index:entry}, and {needs}{copies}.",
                name=name,
                known=known,
                index=index,
                needs=needs,
                copies=copies[0][1],
            )
        (old, old_needed), (new, new_needed) = copies
        known = f"{old} old and {new} new members with entry {index}"
        return say(
            "{name} knows of {known}, and {needs} {old_needed} and {new_needed}.",
            name=name,
            known=known,
            needs=needs,
            old_needed=old_needed,
            new_needed=new_needed,
        )


def arrival_of(moment: Moment, flight: Flight, host: Host) -> ArrivingEntries | None:
    """Describe a request with entries that is on its way to a host.

    Return None if the host has the entries, or if the stage shows that the request will be lost.
    """
    request, log = flight.message, host.server.log
    assert isinstance(request, AppendEntriesRequest)
    if flight.lost_why == "cut" or host.status is CRASHED or "log" in host.unknown:
        return None
    entries = [
        entry
        for entry in request.entries
        if entry.index > log.snapshot_index and log.term_at(entry.index) != entry.term
    ]
    if not entries:
        return None
    conflict = (
        _predicted_conflict(moment, request, host) if entries[0].index <= log.last_index else 0
    )
    return ArrivingEntries(
        flight.source, tuple(entries), flight.time_of(0), flight.arrives_us, conflict
    )


def _predicted_conflict(moment: Moment, request: AppendEntriesRequest, host: Host) -> int:
    """Return the first index that a request will delete, or 0 if this would answer a question."""
    secrecy, server = moment.secrecy, host.server
    is_secret = moment.hides_bug or secrecy.hides_conclusions or secrecy.hides_later_events
    if is_secret or moment.history.own_rules or not host.is_up:
        return 0
    rules = _rules_at(moment, host.id)
    deletes = (
        rules.accepts_leader(server.current_term, request.term)
        and rules.entries_match(server.log, request.prev_log_index, request.prev_log_term)
        and rules.merge_entries is RULES.merge_entries
    )
    return (first_conflict(server.log, request.entries) or 0) if deletes else 0


def _rules_at(moment: Moment, server: int) -> Rules:
    """Return the rules of Raft with the bugs that a server has at this moment."""
    on = moment.network.variants_of(server)
    if not on:
        return RULES
    from raftviz.raft.variants import rules_with  # noqa: PLC0415 - only needed for bugs

    return rules_with(on)


def check_in(branch: Branch, number: int) -> ConsistencyCheck | None:
    """Return the check in this event, or in the event that began this disk write.

    A heartbeat that passes the check is not worth showing.
    """
    record = branch[number]
    if type(record.event) is Wrote and record.flights and record.cause >= 0:
        record = branch[record.cause]
    event, host = record.event, record.before
    if type(event) is not Delivered or event.waits or event.flight.unknown:
        return None
    request = event.flight.message
    if type(request) is not AppendEntriesRequest or not isinstance(host, Host):
        return None
    server, index = host.server, request.prev_log_index
    if host.unknown & {"log", "current_term"} or request.term < server.current_term:
        return None
    if index <= server.log.snapshot_index and (
        not index or index < server.log.snapshot_index or "entries" in host.unknown
    ):
        return None
    term, found = request.prev_log_term, server.log.term_at(index)
    if found == term and not request.entries:
        return None
    is_usual = found == term and index == server.log.last_index and len(request.entries) == 1
    return ConsistencyCheck(event.flight.source, host.id, index, term, found, is_usual)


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
    has_bug = bool(variants or history.own_rules) or moment.network.is_overruled
    return CopyTally(leader.id, server.current_term, log, first + 1, tuple(groups), has_bug)
