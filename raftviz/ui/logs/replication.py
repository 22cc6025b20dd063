"""Finds how replication is going at one moment: entries in flight, consistency checks, and copies."""

from collections.abc import Iterator, Mapping

import attrs

from raftviz.raft.addresses import Naming
from raftviz.raft.immutable import frequent_value, value
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.raft.plurals import counted
from raftviz.raft.quorum import majority
from raftviz.raft.rules import RULES, Rules, first_conflict
from raftviz.raft.server import Leader
from raftviz.sim.commit_history import Committed
from raftviz.sim.events import Delivered, Wrote
from raftviz.sim.history import Moment, Record
from raftviz.sim.host import Host, Status
from raftviz.sim.network import Flight
from raftviz.sim.units import NEVER

MATCH, OTHER_TERM, MISSING = "= match", "≠ other term", "≠ missing"
OLD_TERM = "old term"

_MOST_FLIGHTS = 1_000
"""If more messages are in flight, the logs do not follow single messages, to save time."""

_LANDING = 0.3
"""Entries land in the follower's row during this last part of their flight."""


@value
class Arrival:
    """Entries that are on their way from a leader to a follower.

    If the follower's present log lets it accept them, they land from ``lands_us`` to ``arrives_us``.
    Otherwise, ``lands_us`` is ``NEVER``. The follower will delete its entries from ``conflict`` on,
    unless this index is 0.
    """

    leader: int
    follower: int
    entries: tuple[Entry, ...] = attrs.field(eq=id)
    lands_us: int = NEVER
    arrives_us: int = NEVER
    conflict: int = 0


@frequent_value
class ConsistencyCheck:
    """A follower has compared its entry at ``index`` with the leader's entry from ``term`` (§5.3).

    ``found`` is the term of the follower's entry, or None if it had no such entry.
    """

    leader: int
    follower: int
    index: int
    term: int
    found: int | None

    @property
    def matches(self) -> bool:
        """Whether both entries have the same term."""
        return self.found == self.term

    @property
    def label(self) -> str:
        """The result, as a sign and a word."""
        return MATCH if self.matches else MISSING if self.found is None else OTHER_TERM

    def words(self, naming: Naming) -> str:
        """Describe the check in sentences."""
        leader, follower = naming.name(self.leader), naming.name(self.follower)
        found = "no such entry" if self.found is None else f"an entry from term {self.found}"
        asked = f"Consistency check: entry {self.index} of {leader} is from term {self.term}"
        return f"{asked}, and {follower} had {found}."


@value
class Tally:
    """The copies that a leader knows of, for its uncommitted entries from ``first`` on.

    ``groups`` has the ``match_index`` of each voter. During joint consensus, it has two items: the old
    voters and the new voters. If ``has_bug`` is True, the leader may not follow the rules of Raft.
    """

    leader: int
    term: int
    log: Log = attrs.field(eq=id)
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

    def labels(self, index: int) -> tuple[str, ...]:
        """Return the lines below an entry."""
        copies = self.copies(index)
        if self.is_old(index):
            return (OLD_TERM,)
        if len(copies) == 1:
            return ("{} of {}".format(*copies[0]),)
        return "old {}/{}".format(*copies[0]), "new {}/{}".format(*copies[1])

    def words(self, index: int, naming: Naming) -> str:
        """Say why an entry is not committed yet."""
        name, copies = naming.name(self.leader), self.copies(index)
        if self.is_old(index):
            rule = "must not" if self.has_bug else "cannot"
            origin = f"it is from term {self.log.term_at(index)}, not {self.term}"
            return f"{name} {rule} commit entry {index} by counting copies: {origin}."
        needs = "correct Raft needs" if self.has_bug else "needs"
        if len(copies) == 1:
            known = counted(copies[0][0], "copy")
            return f"{name} knows of {known} of entry {index}, and {needs}\N{NO-BREAK SPACE}{copies[0][1]}."
        (old, old_needed), (new, new_needed) = copies
        known = f"{old} old and {new} new members with entry {index}"
        return f"{name} knows of {known}, and {needs} {old_needed} and {new_needed}."


@value
class Replication:
    """What happens to the logs at one moment.

    ``tallies`` begins with the leader of the highest term. At ``commit_us``, the last committed index
    changed from ``committed_before`` to its present value. ``responses`` has the ids of the messages
    whose arrival ends one of the ``checks``. ``lacks_leader`` is True if it is known that no leader is
    running.
    """

    arrivals: tuple[Arrival, ...] = ()
    checks: tuple[ConsistencyCheck, ...] = ()
    tallies: tuple[Tally, ...] = ()
    committed_before: int = 0
    commit_us: int = NEVER
    responses: frozenset[int] = frozenset()
    lacks_leader: bool = False


def replication_at(moment: Moment, hosts: Mapping[int, Host]) -> Replication:
    """Return what happens to the logs. Omit all that would answer a question or reveal a hidden bug."""
    flights = moment.branch.flights(moment.count)
    variants, committed = moment.variants, moment.committed
    hides_bug = bool(variants) and moment.hides_bug
    concludes = not (hides_bug or moment.secrecy.hides_conclusions)
    predicts = concludes and not moment.secrecy.hides_later_events and not moment.history.own_rules
    rules = (rules_at(moment) if variants else RULES) if predicts else None
    arrivals, answered = [], []
    for flight in flights.values() if len(flights) <= _MOST_FLIGHTS else ():
        message = flight.message
        if type(message) is AppendEntriesResponse:
            answered.append((flight.cause, flight.id))
        elif type(message) is AppendEntriesRequest and message.entries and not flight.unknown:
            host = hosts.get(flight.target)
            if host is not None and "log" not in host.unknown and _can_arrive(flight, host):
                arrivals.append(_arrival(flight, message, host, rules))
    answered += [(write.cause, -1) for host in hosts.values() for write in host.disk.writes]
    answered.append((moment.count - 1, -1))
    checks, responses = {}, set()
    for cause, response in () if hides_bug else sorted(answered):
        if (check := _check_in(moment, cause)) and hosts[check.follower].is_up:
            checks[check.follower] = check
            responses.add(response)
    leaders = [h for h in hosts.values() if h.is_up and type(h.server.role) is Leader]
    lacks_leader = not leaders and not any(
        host.unknown & {"role", "status", "commit_index"} or type(host.server.role) is Leader
        for host in hosts.values()
    )
    has_bug = bool(variants or moment.history.own_rules)
    return Replication(
        tuple(arrivals),
        tuple(checks.values()),
        tuple(_tallies(moment, committed, leaders, has_bug=has_bug)) if concludes else (),
        *_last_commit(moment, committed),
        frozenset(responses),
        concludes and lacks_leader,
    )


def _can_arrive(flight: Flight, receiver: Host) -> bool:
    """Return False if the stage shows that a message will be lost: at a cut, or at a crashed server."""
    return flight.lost_why != "cut" and receiver.status is not Status.CRASHED


def rules_at(moment: Moment) -> Rules:
    """Return the rules of Raft with the bugs that are enabled at this moment."""
    if not moment.variants:
        return RULES
    from raftviz.raft.variants import rules_with  # noqa: PLC0415 - only needed for bugs

    return rules_with(moment.variants)


def _arrival(
    flight: Flight, request: AppendEntriesRequest, host: Host, rules: Rules | None
) -> Arrival:
    """Describe a request in flight. Without ``rules``, do not predict what the follower will do."""
    server = host.server
    if (
        rules is None
        or not host.is_up
        or flight.lost_why == "cut"
        or not rules.accepts_leader(server.current_term, request.term)
        or not rules.entries_match(server.log, request.prev_log_index, request.prev_log_term)
    ):
        return Arrival(flight.source, flight.target, request.entries)
    deletes = rules.merge_entries is RULES.merge_entries
    conflict = (first_conflict(server.log, request.entries) or 0) if deletes else 0
    lands = flight.lost_us is None and flight.arrives_us < NEVER
    lands_us = flight.time_of(1 - _LANDING) if lands else NEVER
    return Arrival(
        flight.source, flight.target, request.entries, lands_us, flight.arrives_us, conflict
    )


def _check_in(moment: Moment, number: int) -> ConsistencyCheck | None:
    """Return the check in this event, or in the event that began this disk write.

    A heartbeat that passes the check is not worth showing.
    """
    if not 0 <= number < moment.count:
        return None
    record = moment.branch[number]
    if type(record.event) is Wrote and record.flights and record.cause >= 0:
        record = moment.branch[record.cause]
    return check_of(record)


def check_of(record: Record) -> ConsistencyCheck | None:
    """Return the consistency check of an event. Return None for a heartbeat that passes the check."""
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
    found = server.log.term_at(index)
    if found == request.prev_log_term and not request.entries:
        return None
    return ConsistencyCheck(event.flight.source, host.id, index, request.prev_log_term, found)


def _tallies(
    moment: Moment, committed: Committed, leaders: list[Host], *, has_bug: bool
) -> Iterator[Tally]:
    for host in sorted(leaders, key=lambda host: -host.server.current_term):
        server, log = host.server, host.server.log
        if host.unknown & {"log", "match_index", "commit_index", "current_term"}:
            continue
        if server.commit_index >= log.last_index:
            continue
        first = max(server.commit_index, committed.last_index_in(log), log.snapshot_index)
        if first >= log.last_index:
            continue
        members = log.configuration or moment.history.settings.configuration
        match = server.as_leader.match_index
        if moment.history.is_recording:
            # Other programs need not have a match_index for the leader itself.
            match = {host.id: log.last_index, **match}
        groups = tuple(
            tuple([match.get(voter, 0) for voter in voters])
            for voters in (members.outgoing, members.voters)
            if voters
        )
        yield Tally(host.id, server.current_term, log, first + 1, groups, has_bug)


def _last_commit(moment: Moment, committed: Committed) -> tuple[int, int]:
    """Return the last committed index before the latest commit, and the time of this commit."""
    event = max([commits[known - 1].event for commits, known in committed.logs], default=-1)
    if event < 0:
        return 0, NEVER
    return moment.branch.committed(event).last_index, moment.branch[event].time_us
