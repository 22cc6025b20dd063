"""Finds how replication is going at one moment: entries in flight, consistency checks, and copies."""

from collections.abc import Iterable, Iterator, Mapping
from operator import itemgetter

import attrs

from raftviz.core.sim.commit_history import Committed
from raftviz.core.sim.events import Delivered, Wrote
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import NEVER
from raftviz.raft.addresses import Naming
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.raft.quorum import majority
from raftviz.raft.rules import RULES, Rules, first_conflict
from raftviz.raft.server import Leader
from raftviz.system.immutable import frequent_value, value
from raftviz.system.plurals import counted

MATCH, OTHER_TERM, MISSING = "= match", "≠ other term", "≠ missing"
OLD_TERM = "old term"

_MOST_FLIGHTS = 1_000
"""If more messages are in flight, the logs do not follow single messages, to save time."""

_ORDER = itemgetter(0, 1)

_LANDING = 0.15
"""Entries land in the follower's row during this last part of their flight."""


@value
class Arrival:
    """Entries that are on their way from a leader to a follower.

    If the follower's present log lets it append them, they land from ``lands_us`` to ``arrives_us``.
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
            known = counted(copies[0][0], "copy") if copies[0][0] else "no finished copy"
            return f"{name} knows of {known} of entry {index}, and {needs}\N{NO-BREAK SPACE}{copies[0][1]}."
        (old, old_needed), (new, new_needed) = copies
        known = f"{old} old and {new} new members with entry {index}"
        return f"{name} knows of {known}, and {needs} {old_needed} and {new_needed}."


@frequent_value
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


class ReplicationReader:
    """Finds what happens to the logs. Omits all that would answer a question or reveal a hidden bug.

    ``hosts`` are the hosts at the moment. The caller updates them before each call of ``follow``.
    """

    def __init__(self, moment: Moment, hosts: Mapping[int, Host]) -> None:
        flights, variants = moment.branch.flights(moment.count), moment.variants
        secrecy, own_rules = moment.secrecy, moment.history.own_rules
        self._hosts, self._has_bug = hosts, bool(variants or own_rules)
        self._hides_bug = bool(variants) and moment.hides_bug
        self._concludes = not (self._hides_bug or secrecy.hides_conclusions)
        predicts = self._concludes and not secrecy.hides_later_events and not own_rules
        self._rules = {
            one: rules_at(moment, one) if variants else RULES for one in hosts if predicts
        }
        self._leaders = [h.id for h in hosts.values() if h.is_up and type(h.server.role) is Leader]
        self._leaders.sort(key=lambda leader: -hosts[leader].server.current_term)
        self._lacks_leader = self._concludes and not any(
            host.unknown & {"role", "status", "commit_index"} or type(host.server.role) is Leader
            for host in hosts.values()
        )
        self._flights = {**flights}
        self._arrivals: dict[int, Arrival] = {}
        self._checks: dict[int, tuple[int, int, ConsistencyCheck]] = {}
        """By the id of a response in flight: its cause, this id, and the check that it answers."""
        self._writes: dict[int, list[tuple[int, int, ConsistencyCheck]]] = {}
        """By server: the same for the checks that wait for its disk, with -1 instead of an id."""
        self._is_crowded = len(flights) > _MOST_FLIGHTS
        for flight in () if self._is_crowded else flights.values():
            self._note_flight(moment, flight)
        for host in hosts.values():
            self._note_writes(moment, host)
        self.committed = moment.committed
        self._commit = _last_commit(moment, self.committed)
        self._tallies = self._count_copies(moment)

    def replication(self, moment: Moment) -> Replication:
        """Return what happens at the moment that was read last."""
        found = [*self._checks.values()]
        for waiting in self._writes.values():
            found += waiting
        if check := _check_in(moment, moment.count - 1):
            found.append((moment.count - 1, -1, check))
        found.sort(key=_ORDER)
        checks, responses = {}, set()
        for _, response, check in () if self._hides_bug else found:
            if self._hosts[check.follower].is_up:
                checks[check.follower] = check
                responses.add(response)
        return Replication(
            tuple(self._arrivals.values()),
            tuple(checks.values()),
            self._tallies,
            *self._commit,
            frozenset(responses),
            self._lacks_leader,
        )

    def follow(self, moment: Moment, record: Record) -> bool:
        """Read the next event, which must keep the network and the role, term and status of each server.

        Return False if this is not possible. Then a new reader is needed.
        """
        flights, before, after = self._flights, record.before, record.after
        for flight in record.flights:
            if flight.id in flights:
                return False
            flights[flight.id] = flight
            self._note_flight(moment, flight)
        if (ended := record.ended) is not None:
            flights.pop(ended, None)
            self._arrivals.pop(ended, None)
            self._checks.pop(ended, None)
        if before is not after and type(before) is Host and type(after) is Host:
            self._follow_host(moment, before, after)
        return not self._is_crowded and len(flights) <= _MOST_FLIGHTS

    def _follow_host(self, moment: Moment, before: Host, after: Host) -> None:
        was, now = before.server, after.server
        if before.disk is not after.disk:
            self._note_writes(moment, after)
        if was.log is not now.log:
            for flight_id, arrival in self._arrivals.items():
                if arrival.follower == now.id:
                    self._note_flight(moment, self._flights[flight_id])
        is_counting = now.id in self._leaders
        if was.commit_index != now.commit_index or was.log is not now.log:
            known, self.committed = self.committed, moment.committed
            if [one[1] for one in known.logs] != [one[1] for one in self.committed.logs]:
                self._commit, is_counting = _last_commit(moment, self.committed), True
        if is_counting:
            self._tallies = self._count_copies(moment)

    def _note_flight(self, moment: Moment, flight: Flight) -> None:
        message = flight.message
        if type(message) is AppendEntriesResponse:
            if check := _check_in(moment, flight.cause):
                self._checks[flight.id] = flight.cause, flight.id, check
        elif type(message) is AppendEntriesRequest and message.entries and not flight.unknown:
            host = self._hosts.get(flight.target)
            if host is not None and "log" not in host.unknown and _can_arrive(flight, host):
                self._arrivals[flight.id] = _arrival(
                    flight, message, host, self._rules.get(host.id)
                )

    def _note_writes(self, moment: Moment, host: Host) -> None:
        self._writes[host.id] = [
            (write.cause, -1, check)
            for write in host.disk.writes
            if (check := _check_in(moment, write.cause))
        ]

    def _count_copies(self, moment: Moment) -> tuple[Tally, ...]:
        leaders = map(self._hosts.__getitem__, self._leaders if self._concludes else ())
        return tuple(_tallies(moment, self.committed, leaders, has_bug=self._has_bug))


def _can_arrive(flight: Flight, receiver: Host) -> bool:
    """Return False if the stage shows that a message will be lost: at a cut, or at a crashed server."""
    return flight.lost_why != "cut" and receiver.status is not Status.CRASHED


def rules_at(moment: Moment, server: int = 0) -> Rules:
    """Return the rules of Raft with the bugs that a server, or all servers (0), have at this moment."""
    on = moment.network.variants_of(server)
    if not on:
        return RULES
    from raftviz.raft.variants import rules_with  # noqa: PLC0415 - only needed for bugs

    return rules_with(on)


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
    # A landing tile would hide the entry that it is about to replace.
    lands = flight.lost_us is None and flight.arrives_us < NEVER and not conflict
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
    moment: Moment, committed: Committed, leaders: Iterable[Host], *, has_bug: bool
) -> Iterator[Tally]:
    for host in leaders:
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
