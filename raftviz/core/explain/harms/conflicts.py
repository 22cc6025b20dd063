"""Finds the harm of violations: the receipts, entries, values and servers that contradict each other.

One mistake violates many properties, and a picture can make only one point. So it shows the latest violation
that breaks a promise. Notes tell what happened then, while entries and values are marked as they are now.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import takewhile

import attrs

from raftviz.core.changes.change import ChangeKind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.explain.event_words.entry_words import quoted_command
from raftviz.core.explain.findings.member_changes import committed_changes
from raftviz.core.explain.findings.receipts import (
    Receipt,
    receipt_for,
    receipt_in,
    receipt_words,
    receipts_at,
    tickets_for_one_seat,
    with_torn_tickets,
)
from raftviz.core.explain.harms.harm import NO_HARM, Harm, Place
from raftviz.core.explain.harms.harm_text import (
    contradiction,
    entry_words,
    promise,
    response_clause,
    rival_words,
)
from raftviz.core.explain.harms.violation_notes import violation_note
from raftviz.core.properties import properties
from raftviz.core.properties.assumptions import BROKEN_ASSUMPTION
from raftviz.core.properties.linearizability import key_of_command
from raftviz.core.properties.lost_tickets import (
    entry_at,
    first_with_ticket,
    holder_and_loser,
    lacks,
    lost_bookings,
    lost_entries,
    missing_requests,
    witness_and_actor,
)
from raftviz.core.properties.properties import Violation, harmful
from raftviz.core.session.moves import moves_until
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Delivered, UnexplainedChange
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import CRASHED, Host
from raftviz.raft.log import Entry
from raftviz.raft.messages import ClientResponse
from raftviz.raft.sentences import Phrase, paragraph, say
from raftviz.raft.server import Leader, Server
from raftviz.raft.state_machine import passenger_of
from raftviz.system.text_rules import elided, for_display

_MOST_VIOLATIONS = 40
"""Only this number of the latest violations is considered."""

_LONGEST_COMMAND = 16

_ABOUT_COMMITS = properties.COMMIT_QUORUM, properties.CORRECT_RESPONSES


def harm_at(moment: Moment, violations: Sequence[Violation]) -> Harm:
    """Return what is red at a moment. ``violations`` are in the order of their events."""
    past = [violation for violation in harmful(violations) if violation.event < moment.count]
    if not (past and (harm := _shown_violation(moment, past)[1])):
        return NO_HARM
    lost = lost_bookings(moment, past)
    receipts = with_torn_tickets(harm.receipts, lost)
    if not any(receipt.passenger and receipt.is_broken for receipt in receipts):
        # A ticket stays torn while the picture shows a later violation.
        booking = first_with_ticket(moment, lost)
        if booking and (ticket := receipt_for(moment, booking)):
            receipts += (ticket.broken,)
    return attrs.evolve(harm, receipts=receipts, lost=lost)


def harm_sentence(moment: Moment, violation: Violation) -> Phrase:
    """Tell a violation in the words of the application. If Raft may not be to blame, say so, too."""
    if isinstance(moment.branch[violation.event].event, UnexplainedChange):
        return violation.account  # A recording has named this violation in its own words.
    sentence = _shown_violation(moment, [violation])[1].sentence or violation.account.items[0]
    if violation.assumption is None:
        return sentence
    return paragraph(sentence, f"{BROKEN_ASSUMPTION}: {violation.assumption.cause}.")


def is_direct_harm(violation: Violation) -> bool:
    """Return whether a violation is a harm in itself, and not only a broken rule that can lead to one."""
    return violation.property in _FINDERS


def tells_lost_entry(violation: Violation) -> bool:
    """Return whether the sentence about a violation says that a committed entry was deleted or lost."""
    return _FINDERS.get(violation.property) is _Conflict.lost_entry


def violation_since(
    first: int, moment: Moment, violations: Iterable[Violation]
) -> Violation | None:
    """Return the violation that a sentence about the events from ``first`` on tells: the one that is red."""
    own = [violation for violation in violations if first <= violation.event < moment.count]
    own = harmful(own) or own
    return _shown_violation(moment, own)[0] if own[1:] else next(iter(own), None)


def _shown_violation(moment: Moment, violations: Sequence[Violation]) -> tuple[Violation, Harm]:
    """Return the latest violation that breaks a promise, or else the latest one, with its harm."""
    recent = violations[-_MOST_VIOLATIONS:]
    moves = takewhile(lambda move: move.end.count > recent[0].event, moves_until(moment))
    starts = [move.first for move in moves]
    latest = sorted(recent, key=lambda violation: _priority(violation, starts))
    for violation in latest:
        find = _FINDERS.get(violation.property)
        if find and (harm := find(_Conflict(moment, violation))):
            return violation, harm
    return latest[0], _Conflict(moment, latest[0]).broken_rule()


def _priority(violation: Violation, move_starts: Sequence[int] = ()) -> tuple[int, int, int]:
    """Sort the newest violations first. Those of one move on the whiteboard are equally new."""
    start = next((start for start in move_starts if start <= violation.event), violation.event)
    return -start, _RANKS.get(violation.property, len(_RANKS)), -violation.event


class _Conflict:
    """A violation, seen from a later moment. A method returns ``NO_HARM`` if the history lacks its facts.

    ``actor`` is the server after the violating event, and ``witness`` the one after the contradicted event.
    """

    def __init__(self, moment: Moment, violation: Violation) -> None:
        self.moment, self.violation, self.index = moment, violation, violation.index
        self.hosts, self.record = moment.state.hosts, moment.branch[violation.event]
        self.mention = moment.naming.mention
        self.witness, self.actor = witness_and_actor(moment, violation)

    def broken_rule(self) -> Harm:
        """Mark the server that has broken a rule, although no promise may be broken yet."""
        secrecy, broken = self.moment.secrecy, self.violation.property
        if secrecy.hides_commit_harm and broken in _ABOUT_COMMITS:
            return NO_HARM
        if secrecy.hides_conclusions and broken == properties.OVERLAPPING_MAJORITIES:
            return NO_HARM  # That two sides can both commit is a conclusion.
        servers, words, sentence = violation_note(self.moment, self.violation)
        places = [(server, self.index) for server in servers]
        notes = tuple([(server, words) for server in servers])
        return Harm(
            tiles=self._filled(places), servers=frozenset(servers), notes=notes, sentence=sentence
        )

    def two_leaders(self) -> Harm:
        """Mark both leaders of one term."""
        if self.actor is None:
            return NO_HARM
        term = f" in term {self.actor.current_term}" if self.moment.secrecy.shows_terms else ""
        notes = [
            (server, f"{'second' if server == self.actor.id else 'first'} leader{term}")
            for server in sorted(self.violation.servers)
        ]
        template = "{leaders} both became the <leader>[ in <term> {term}]."
        if len(notes) == 1:
            template = "{leaders} became the <leader> twice[ in <term> {term}]."
        leaders = self.moment.naming.mentions(self.violation.servers)
        sentence = say(template, leaders=leaders, term=self.actor.current_term)
        return Harm(servers=self.violation.servers, notes=tuple(notes), sentence=sentence)

    def incomplete_leader(self) -> Harm:
        """Mark a committed entry that a leader lacks. The commit can come after the election."""
        if self.actor is None or self.witness is None:
            return NO_HARM
        holder, leader = holder_and_loser(self.violation, self.witness, self.actor)
        host = self.hosts[leader.id]
        is_unchanged = (
            host.status is not CRASHED
            and isinstance(host.server.role, Leader)
            and host.server.current_term == leader.current_term
            # A client can have repeated its request to this leader.
            and missing_requests(host.server, self.violation.lost)
            == missing_requests(leader, self.violation.lost)
        )
        return self._loss(holder, leader, "is leading without" if is_unchanged else "led without")

    def lost_entry(self) -> Harm:
        """Mark a committed entry that a server has deleted or lost."""
        if self.actor is None or self.witness is None:
            return NO_HARM
        verb = "deleted" if ChangeKind.DELETION in kinds_of(self.record) else "lost"
        return self._loss(self.witness, self.actor, verb)

    def different_commands(self) -> Harm:
        """Mark two entries that were applied at one index, and the values that differ."""
        harm = self._two_entries("applied")
        if not harm or self.actor is None or self.witness is None:
            return NO_HARM
        holder, loser = holder_and_loser(self.violation, self.witness, self.actor)
        loss = self._loss(holder, loser, "lost")
        key = self._differing_key(self.witness.id, self.actor.id)
        values = self.violation.servers if key else frozenset()
        rival_receipts = self._receipts(filter(None, [entry_at(loser, self.index)]))
        # Two receipts contradict each other if both promise one thing, such as a seat.
        promised = {receipt.result for receipt in loss.receipts} - {"ok"}
        twins = [receipt for receipt in rival_receipts if receipt.result in promised]
        receipts = tuple(sorted([*loss.receipts, *twins], key=lambda receipt: receipt.number))
        sentence = harm.sentence
        if twins:
            sentence = contradiction(receipts[1], receipts[0], self.moment.naming)
        if key and not receipts:  # Later entries can have sold the seat twice.
            tickets = (it for it in receipts_at(self.moment) if it.result == key)
            receipts = tickets_for_one_seat(tickets)
        return attrs.evolve(
            loss,
            sentence=sentence,
            receipts=receipts,
            tiles=harm.tiles | loss.tiles | self._later_rivals(self.witness, self.actor),
            notes=self._sales(key) or harm.notes,
            values=values,
            key=key,
        )

    def _later_rivals(self, one: Server, other: Server) -> frozenset[Place]:
        """Return the log positions after this conflict at which two servers have applied different commands."""
        places = frozenset[Place]()
        for entry in one.log.slice(self.index + 1, min(one.last_applied, other.last_applied)):
            rival = entry_at(other, entry.index)
            if rival and rival.command != entry.command:
                places |= self._copies(entry, [one.id]) | self._copies(rival, [other.id])
        return places

    def _sales(self, seat: str) -> tuple[tuple[int, str], ...]:
        """Until the rules of the log are introduced, return notes that say to whom each server has given a seat."""
        is_seat = self.moment.history.settings.options.machine == "seats"
        if not (is_seat and self.moment.secrecy.untaught >= {"commits", "log_checks"}):
            return ()
        notes: dict[int, str] = {}
        for server in (self.witness, self.actor):
            if server and (passenger := server.replica.values.get(seat)):
                for follower in self._mistaken_followers(server):
                    notes.setdefault(
                        follower, f"said yes to {_short(passenger)}, but kept the other booking"
                    )
                notes[server.id] = f"gave {seat} to {_short(passenger)}"
        return tuple(notes.items())

    def _mistaken_followers(self, leader: Server) -> Iterator[int]:
        """Yield the followers that acknowledged the leader's entry, but have another one from the same term."""
        own = entry_at(leader, self.index)
        matches = leader.role.match_index if isinstance(leader.role, Leader) else {}
        for follower, host in self.hosts.items():
            kept = entry_at(host.server, self.index)
            is_twin = own and kept and kept.term == own.term and kept != own
            if is_twin and matches.get(follower, 0) >= self.index:
                yield follower

    def different_logs(self) -> Harm:
        """Mark the entries in which two logs differ, although they agree on an index and its term."""
        if entry_at(self.actor, self.index) != entry_at(self.witness, self.index):
            return self._two_entries("appended")
        servers = sorted(self.violation.servers)
        others = self.violation.servers - {self.record.part}
        words = f"#{self.index} follows a different #{self.index - 1}"
        # If a snapshot hides one of the different entries, mark the entry that follows it.
        hidden = [
            (server, self.index)
            for server in servers
            if self.hosts[server].server.log.snapshot_index == self.index - 1
        ]
        return Harm(
            tiles=self._filled(hidden or [(server, self.index - 1) for server in servers]),
            notes=tuple([(server, words) for server in servers]),
            sentence=say(
                "{server} has the same entry {index} as {other}, but the entry before it is different.",
                server=self.mention(self.record.part),
                index=self.index,
                other=self.moment.naming.mentions(others) if others else "earlier",
            ),
        )

    def executed_twice(self) -> Harm:
        """Mark both entries of a command, and its value if a repetition changes it."""
        server, second = self.actor, entry_at(self.actor, self.index)
        return self._repetition(server, second) if server and second else NO_HARM

    def _seat_too_many(self) -> Harm:
        """Mark a booking that a violating server has executed twice, which shifts all later seats."""
        for server in (self.hosts[it].server for it in sorted(self.violation.servers)):
            seats, log = Counter(server.replica.values.values()), server.log
            for passenger in (name for name in seats if seats[name] > 1):
                applied = log.slice(1, server.last_applied)
                own = [entry for entry in applied if passenger_of(entry.text) == passenger]
                is_one_request = len({entry.command for entry in own}) == 1
                if is_one_request and own[1:] and not log.snapshot_index:
                    return self._repetition(server, own[-1])
        return NO_HARM

    def _repetition(self, server: Server, second: Entry) -> Harm:
        once, _ = self.moment.history.settings.options.blank.machine.execute(second.text)
        twice, _ = once.execute(second.text)
        entries = server.log.slice(1, second.index)
        places = [(server.id, entry.index) for entry in entries if entry.command == second.command]
        template = "{server} executed {entry} twice"
        template += ", so {passenger} has one seat too many." if passenger_of(second.text) else "."
        return Harm(
            self._receipts([second]),
            self._filled(places),
            values=frozenset({server.id} if once.values != twice.values else ()),
            key=self._written_key(second, server),
            notes=((server.id, self._words(second)), (server.id, "executed again")),
            sentence=say(
                template,
                server=self.mention(server.id),
                entry=entry_words(second),
                passenger=for_display(passenger_of(second.text)),
            ),
        )

    def different_values(self) -> Harm:
        """Mark a value that does not follow from the entries that a server has executed."""
        server = self.actor
        if server is None or self.index != server.last_applied:
            return NO_HARM
        entries = server.log.slice_with_compacted(1, self.index)
        if (
            self.witness
            and self.witness.id != server.id
            and self.witness.last_applied == self.index
        ):
            right = self.witness.replica
        elif len(entries) == self.index:
            right = self.moment.history.settings.options.blank
            for command in filter(None, (entry.command for entry in entries)):
                right, _ = right.apply(command)
        else:
            return NO_HARM
        found, expected = server.replica.values, right.values
        if not (keys := [key for key, _ in found.items() ^ expected.items()]):
            return NO_HARM
        key = min(keys)
        lines = (
            f"{_short(key)} became {_short(found.get(key, 'empty'))}",
            f"its log says {_short(expected.get(key, 'empty'))}",
        )
        notes = tuple([(server.id, line) for line in lines])
        # A narrow picture has no room for the values, so mark a skipped entry, too.
        before = self.record.before
        is_skipped = isinstance(before, Host) and before.server.replica == server.replica
        tiles = self._filled([(server.id, self.index)] if is_skipped else ())
        sentence = say(
            "On {server}, {found}, but {right}.",
            server=self.mention(server.id),
            found=lines[0],
            right=lines[1],
        )
        return Harm(
            tiles=tiles, values=self.violation.servers, key=key, notes=notes, sentence=sentence
        )

    def stale_response(self) -> Harm:
        """Mark a server whose response to a read lacks a committed write. That write is not harmed."""
        if (server := self.actor) is None:
            return NO_HARM
        # The contradicted event is that of the client, so there is no witness.
        other = min(self.violation.servers - {server.id}, default=server.id)
        holder = self.moment.history.host_at(self.moment.branch, other, self.violation.event).server
        missed = holder.log.slice_with_compacted(server.last_applied + 1, self.index)
        for flight in self.record.flights:
            client = self.moment.history.part_at(
                self.moment.branch, flight.target, self.violation.event
            )
            if not (
                isinstance(client, Client)
                and client.operation
                and isinstance(flight.message, ClientResponse)
            ):
                continue
            read = client.operation.command.text
            key = key_of_command(self.moment.history.settings.options.machine, read)
            if writes := [
                entry for entry in missed if self._writes(entry) and self._key_of(entry) == key
            ]:
                lines = (
                    f"sent “{_short(receipt_words(read, flight.message.result, server.replica.machine))}”",
                    f"missed {self._words(writes[-1])}",
                )
                receipts = self._receipts(writes[-1:])
                key = self._written_key(writes[-1], holder)
                return Harm(
                    tuple(attrs.evolve(it, is_broken=False) for it in receipts),
                    servers=frozenset({server.id}),
                    values=self._outdated_and_current(writes[-1], key) & {server.id},
                    key=key,
                    notes=tuple([(server.id, line) for line in lines]),
                    sentence=self._lack(server, "answered a read without", writes[-1], receipts),
                )
        return NO_HARM

    def contradicting_receipts(self) -> Harm:
        """Mark a response, such as a stale read, and the earlier response that rules it out."""
        branch, violation = self.moment.branch, self.violation
        if (wrong := receipt_in(branch, violation.event)) is None:
            return NO_HARM
        earlier = receipt_in(branch, violation.earlier) if violation.earlier >= 0 else None
        if wrong.passenger:  # Only a ticket for the same seat is in conflict with a ticket.
            tickets = (it for it in receipts_at(self.moment) if it.number < wrong.number)
            earlier = next((it for it in tickets if it.result == wrong.result), None)
            if earlier is None and (cause := self._seat_too_many()):
                return cause
        elif wrong.entry and self._writes(wrong.entry) and not self._sender_lacked(earlier):
            earlier = None  # The earlier command has its effect, so only this response is wrong.
        key = key_of_command(self.moment.history.settings.options.machine, wrong.command.text)
        write = earlier.entry if earlier else None
        if earlier and earlier.passenger:
            key = earlier.result
        values = self._outdated_and_current(write, key)
        tiles = self._one_copy(write) if write else frozenset()
        if earlier and wrong.passenger:
            values = self._sellers(earlier, wrong)
            if wrong.entry:  # Alone, the first sale would look like the faulty one.
                tiles |= self._one_copy(wrong.entry)
        is_read = self.moment.history.settings.options.blank.is_read
        if wrong.entry is None and is_read(wrong.command.text):
            # The read has bypassed the log, and the write that it missed is not harmed.
            tiles, values = frozenset(), values & violation.servers
        elif earlier and not is_read(earlier.command.text):
            earlier = earlier.broken  # An earlier read was correct, so it stays whole.
        return Harm(
            (earlier, wrong.broken) if earlier else (wrong.broken,),
            tiles,
            servers=violation.servers,
            values=values,
            key=key,
            notes=tuple([(server, f"sent “{_short(wrong.text)}”") for server in violation.servers]),
            sentence=contradiction(wrong, earlier, self.moment.naming),
        )

    def _sender_lacked(self, receipt: Receipt | None) -> bool:
        """Return whether the server that sent the violating response lacked the entry of a receipt."""
        event = self.record.event
        if not (receipt and receipt.entry and isinstance(event, Delivered)):
            return False
        sender = self.moment.branch[event.flight.cause].after
        return isinstance(sender, Host) and lacks(sender.server, receipt.entry)

    def _sellers(self, *tickets: Receipt) -> frozenset[int]:
        """Return for each ticket a server that has applied it, or none unless all tickets are applied."""
        sellers = {
            ticket.number: host.id
            for host in sorted(self.hosts.values(), key=lambda it: type(it.server.role) is Leader)
            for ticket in tickets
            if host.status is not CRASHED
            and host.server.replica.values.get(ticket.result) == passenger_of(ticket.command.text)
        }
        return frozenset(sellers.values() if len(sellers) == len(tickets) else ())

    def _outdated_and_current(self, write: Entry | None, key: str) -> frozenset[int]:
        """Return the violating servers that have not applied a write, and one server with the newer value."""
        if write is None or (passenger_of(write.text) and not key):
            return frozenset()
        running = [host.server for host in self.hosts.values() if host.status is not CRASHED]
        outdated = {
            server.id: server.replica.values.get(key)
            for server in running
            if server.id in self.violation.servers and server.last_applied < write.index
        }
        current = [
            server.id
            for server in sorted(running, key=lambda server: not isinstance(server.role, Leader))
            if server.last_applied >= write.index
            and server.replica.values.get(key) not in outdated.values()
        ]
        return frozenset([*outdated, *current[:1]] if outdated else ())

    def _loss(self, holder: Server, loser: Server, verb: str) -> Harm:
        """Mark a committed entry and its place in a log that lacks it. Prefer an entry with a receipt."""
        named = (entry for entry in self.violation.lost if entry.index == self.index)
        if (entry := next(named, None) or entry_at(holder, self.index)) is None:
            return NO_HARM
        lost = lost_entries(self.violation, holder, loser)
        receipts = self._receipts(lost)
        if receipts:
            entry = next(other for other in lost if other.command == receipts[0].command)
        elif lost and entry not in lost:
            entry = lost[0]
        is_missing = lacks(self.hosts[loser.id].server, entry)
        places = frozenset({(loser.id, entry.index)} if is_missing else ())
        words = self._words(entry, entry_at(loser, entry.index))
        sentence = self._lack(loser, verb, entry, receipts)
        if not lost and lacks(loser, entry):
            words = f"#{entry.index}"
            sentence = say(
                "{server} {verb} entry {index}, one of several entries that contain {entry}.",
                server=self.mention(loser.id),
                verb=verb,
                index=entry.index,
                entry=entry_words(entry),
            )
        return Harm(
            receipts,
            self._one_copy(entry, holder.id) | self._filled(places),
            places - self._filled(places),
            notes=((loser.id, f"{verb} {words}"),),
            sentence=sentence,
        )

    def _lack(self, server: Server, verb: str, entry: Entry, receipts: Sequence[Receipt]) -> Phrase:
        """Say that a server lacks an entry, and which promise this breaks."""
        # If a late commit violates the property, the server has lacked the entry since the earlier event.
        is_late = server is not self.actor
        since = self.violation.earlier if is_late else self.violation.event
        is_earlier = receipts and receipts[0].number < since
        if receipts and receipts[0].passenger:
            promised = (promise if is_earlier else response_clause)(receipts[0], self.moment.naming)
        elif is_earlier:
            promised = say("it had already been confirmed")
        else:
            promised = say(
                "it was confirmed later" if receipts and is_late else "it was <committed>"
            )
        return say(
            "{server} {verb} {entry}[, even though {promised}].",
            server=self.mention(server.id),
            verb=verb,
            entry=entry_words(entry),
            promised=promised,
        )

    def _two_entries(self, verb: str) -> Harm:
        first, second = entry_at(self.witness, self.index), entry_at(self.actor, self.index)
        if not (self.actor and self.witness and first and second):
            return NO_HARM
        return Harm(
            tiles=self._copies(first, [self.witness.id]) | self._copies(second, [self.actor.id]),
            notes=(
                (self.witness.id, f"{verb} {self._words(first, second)} as #{self.index}"),
                (self.actor.id, f"{verb} {self._words(second, first)} as #{self.index}"),
            ),
            sentence=say(
                "{actor} {verb} {second} as entry {index}, but {witness} had already {verb} {first} at that index.",
                actor=self.mention(self.actor.id),
                witness="it" if self.actor.id == self.witness.id else self.mention(self.witness.id),
                verb=verb,
                index=self.index,
                first=rival_words(first, second),
                second=rival_words(second, first),
            ),
        )

    def _receipts(self, entries: Iterable[Entry]) -> tuple[Receipt, ...]:
        """Return the receipt of the first confirmed write among these entries, as a broken one."""
        for entry in filter(self._writes, entries):
            if entry.command and (receipt := receipt_for(self.moment, entry.command)):
                return (receipt.broken,)
        return ()

    def _copies(self, entry: Entry, servers: Iterable[int]) -> frozenset[Place]:
        holders = (server for server in servers if not lacks(self.hosts[server].server, entry))
        return self._filled((server, entry.index) for server in holders)

    def _one_copy(self, entry: Entry, preferred: int = 0) -> frozenset[Place]:
        """Return the place of an entry on the ``preferred`` server, or else on a leader, or on any server."""
        copies = sorted(
            self._copies(entry, self.hosts),
            key=lambda at: (
                at[0] != preferred,
                type(self.hosts[at[0]].server.role) is not Leader,
                at,
            ),
        )
        return frozenset(copies[:1])

    def _filled(self, places: Iterable[Place]) -> frozenset[Place]:
        return frozenset(
            (server, index)
            for server, index in places
            if self.hosts[server].server.log.slice(index, index)
        )

    def _writes(self, entry: Entry) -> bool:
        blank = self.moment.history.settings.options.blank
        return entry.command is not None and not blank.is_read(entry.command.text)

    def _key_of(self, entry: Entry) -> str:
        return key_of_command(self.moment.history.settings.options.machine, entry.text)

    def _written_key(self, entry: Entry, server: Server) -> str:
        """Return the key of an entry. For a booking, this is the passenger's last seat on a server."""
        passenger = passenger_of(entry.text)
        seats = [seat for seat, name in server.replica.values.items() if passenger == name != ""]
        return max(seats, key=lambda seat: (len(seat), seat), default=self._key_of(entry))

    def _differing_key(self, *servers: int) -> str:
        """Return a key that the entries in conflict write, and whose value differs on two servers now.

        Lag is no difference: both servers must have applied their entry, and both must have sold a seat.
        """
        hosts = [self.hosts[server] for server in servers]
        if any(host.status is CRASHED or host.server.last_applied < self.index for host in hosts):
            return ""
        first, second = (host.server.replica.values for host in hosts)
        if self.moment.history.settings.options.machine == "seats":
            seats = (seat for seat in first if seat in second and first[seat] != second[seat])
            return min(seats, key=lambda seat: (len(seat), seat), default="")
        entries = filter(
            None, (entry_at(server, self.index) for server in (self.witness, self.actor))
        )
        keys = [*filter(None, map(self._key_of, entries))] or sorted({*first, *second})
        return next((key for key in keys if first.get(key) != second.get(key)), "")

    def _words(self, entry: Entry, rival: Entry | None = None) -> str:
        words = self._name(entry)
        is_alike = rival is not None and self._name(rival) == words and rival.term != entry.term
        return f"{words} (t{entry.term})" if is_alike and self.moment.secrecy.shows_terms else words

    def _name(self, entry: Entry) -> str:
        """Name an entry as its tile does."""
        change = dict(committed_changes(self.moment)).get(entry) if entry.configuration else None
        if change is None:
            return _entry_name(entry)
        return "the joint list" if change.is_joint else f"the list “{_short(change.labels[0])}”"


def _entry_name(entry: Entry) -> str:
    if passenger_of(entry.text):
        return quoted_command(entry.text)
    # In a note, a list of members would read like a statement about these servers.
    return _short(entry.text) if entry.configuration is None else "a member list"


def _short(text: str) -> str:
    return elided(for_display(text), _LONGEST_COMMAND)


_FINDERS: dict[properties.Property, Callable[[_Conflict], Harm]] = {
    properties.ELECTION_SAFETY: _Conflict.two_leaders,
    properties.STATE_MACHINE_SAFETY: _Conflict.different_commands,
    properties.LEADER_COMPLETENESS: _Conflict.incomplete_leader,
    properties.COMMITTED_ENTRIES_KEPT: _Conflict.lost_entry,
    properties.DURABLE_COMMITS: _Conflict.lost_entry,
    properties.EXACTLY_ONCE_EXECUTION: _Conflict.executed_twice,
    properties.LINEARIZABILITY: _Conflict.contradicting_receipts,
    properties.CURRENT_READS: _Conflict.stale_response,
    properties.APPLIED_IN_ORDER: _Conflict.different_values,
    properties.LOG_MATCHING: _Conflict.different_logs,
}
"""The properties whose violation breaks a promise. If an event or a move violates several, the first one is shown."""

_RANKS = {raft_property: rank for rank, raft_property in enumerate(_FINDERS)}
