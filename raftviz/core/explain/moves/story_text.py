"""Tell a move of a story in plain words, such as “S2 copies Bob to S3, and commits”."""

from collections.abc import Iterator, Sequence

from raftviz.core.explain.action_text import event_words
from raftviz.core.explain.effects import Effect, effects_since, holders, is_uncounted_copy, merged
from raftviz.core.explain.moves.titles import loses_message, move_title
from raftviz.core.explain.receipts import Receipt, receipt_for, receipt_in
from raftviz.core.explain.visible_harm import entry_name, ticket_words
from raftviz.core.session.milestones import MilestoneKind, deleted_entries
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import KIND_WORDS
from raftviz.core.sim.events import Acted
from raftviz.core.sim.fault_reasons import DECIDED, PANIC
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import duration_words
from raftviz.raft import reasons as why
from raftviz.raft.addresses import name, names
from raftviz.raft.extensions.reasons import APPEND_CONFIGURATION
from raftviz.raft.log import Entry
from raftviz.raft.messages import AppendEntriesRequest, InstallSnapshotRequest, message_name
from raftviz.raft.state_machine import passenger_of
from raftviz.system.plurals import counted
from raftviz.system.word_lists import listed

_Clause = tuple[str, str]
"""A subject and its predicate. A whole sentence has no predicate."""

_MOST_NAMED = 4
"""The most entries that a sentence names."""

_TOLD_BY_ANSWER = (MilestoneKind.VOTE, MilestoneKind.WIN, MilestoneKind.STEP_DOWN)
"""If a student has decided on such an effect, the words for the decision already say it."""

_REFUSALS = (
    why.REFUSE_VOTE_STALE_TERM,
    why.REFUSE_VOTE_ALREADY_VOTED,
    why.REFUSE_VOTE_LOG_BEHIND,
    why.REFUSE_VOTE_GOOD_LOG,
    why.REJECT_STALE_LEADER,
    why.REJECT_SECOND_LEADER,
    why.REJECT_MISSING,
    why.REJECT_MISMATCH,
)

_BY_REASON = {
    why.INSTALL: "installs a snapshot",
    why.INSTALL_AND_DELETE: "installs a snapshot",
    why.COMPACT: "takes a snapshot",
    PANIC: "stops with an error",
}
"""What a server does that is not among the effects of an event."""

_NEW_MEMBERS = "decides that the cluster consists of {members}"

_OF_SERVER: dict[type, str] = {
    acts.Crash: "crashes",
    acts.Restart: "restarts",
    acts.Timeout: "times out",
    acts.Damage: "gets a damaged disk",
    acts.FailApply: "will fail once to apply a command",
    acts.Compact: "takes a snapshot",
}


def move_text(before: Moment, after: Moment, *, is_decisive: bool, opening: str = "") -> str:
    """Return what happens between two moments of a story: an action or a time span, and its effects.

    Only a move that ``is_decisive`` says what followers commit. An ``opening`` replaces the words for the action.
    """
    by_subject: dict[str, list[str]] = {}
    for subject, predicate in dict.fromkeys(
        _StoryTeller(before, after, is_decisive=is_decisive).clauses(opening)
    ):
        by_subject.setdefault(subject, []).append(predicate)
    sentences = []
    for subject, predicates in by_subject.items():
        # A predicate can contain a list of its own, so a comma precedes the last one.
        joint = ", and " if predicates[1:] else ""
        sentence = f"{subject} {', '.join(predicates[:-1])}{joint}{predicates[-1]}".strip()
        sentences.append(f"{sentence[0].upper()}{sentence[1:]}.")
    return " ".join(sentences)


def entry_names(entries: tuple[Entry, ...]) -> str:
    """Return entries in a few words, such as “Ann and Bob”."""
    named = dict.fromkeys(map(entry_name, entries))
    return listed(named) if len(named) <= _MOST_NAMED else f"{len(entries):,} entries"


def _tickets(passengers: Sequence[str]) -> str:
    return "their tickets" if passengers[1:] else ticket_words(passengers[0])


def _request(request: acts.Request) -> _Clause:
    server = names(map(int, request.targets))
    if passenger := passenger_of(request.command):
        return passenger, f"books at {server}"
    return "a client", f"asks {server} how many seats are booked"


def _deletion(effect: Effect, what: str) -> _Clause:
    return names(effect.servers), f"{'delete' if effect.servers[1:] else 'deletes'} {what}"


def _is_in_earlier_term(record: Record, win: Effect) -> bool:
    """Return whether an event of the winner began before the term that it has won."""
    host = record.before
    return isinstance(host, Host) and host.id in win.servers and host.server.current_term < win.term


class _StoryTeller:
    def __init__(self, before: Moment, after: Moment, *, is_decisive: bool) -> None:
        self._before, self._after, self._is_decisive = before, after, is_decisive
        self._records = [*enumerate(after.branch.records(before.count, after.count), before.count)]
        first = self._records[0][1].event if self._records else None
        self._act = first.act if isinstance(first, Acted) else None
        self._effects = merged(
            effect
            for effect in effects_since(before.count, after)
            if not (effect.kind in _TOLD_BY_ANSWER and after.branch[effect.number].has(DECIDED))
        )
        self._receipts = {
            number: receipt
            for number, _ in self._records
            if (receipt := receipt_in(after.branch, number))
        }

    def clauses(self, opening: str) -> Iterator[_Clause]:
        """Yield the action, the loss of sold seats, and then the other effects in the order of their events."""
        yield from [(opening, "")] if opening else self._action()
        yield from self._lost_seats()
        for server, host in self._before.state.hosts.items():
            old, new = host.server, self._after.state.hosts[server].server
            if new.current_term < old.current_term:
                yield name(server), "forgets its term"
            if old.voted_for and not new.voted_for and new.current_term <= old.current_term:
                yield name(server), f"forgets its vote for {name(old.voted_for)}"
        for number, record in self._records:
            own = [effect for effect in self._effects if effect.number == number]
            for effect in sorted(own, key=lambda effect: effect.kind is not MilestoneKind.COPY):
                yield from self._effect(effect)
            for because in record.because:
                if because.reason in _BY_REASON:
                    yield name(record.part), _BY_REASON[because.reason]
                elif because.reason is APPEND_CONFIGURATION:
                    yield name(record.part), str(because.say(_NEW_MEMBERS))
            yield from self._response(number)
        yield from self._refusals()
        step_downs = self._of_kind(MilestoneKind.STEP_DOWN)
        yield from ((names(down.servers), "steps down") for down in step_downs if down.by_leader)
        if isinstance(self._act, acts.ExchangeMove) and (mishap := self._act.reach.mishap):
            yield mishap.clause, ""

    def _of_kind(self, kind: MilestoneKind) -> list[Effect]:
        return [effect for effect in self._effects if effect.kind is kind]

    def _action(self) -> Iterator[_Clause]:  # noqa: C901 - one case for each kind of action
        act, before = self._act, self._before
        if act is None:
            yield f"the clock runs for {duration_words(self._after.time_us - before.time_us)}", ""
        elif isinstance(act, acts.Copy):
            yield from () if self._of_kind(MilestoneKind.COPY) else self._failed_copy(act)
        elif isinstance(act, acts.ExchangeMove):
            yield from self._election(act)
        elif isinstance(act, acts.Request) and before.history.settings.options.machine == "seats":
            yield _request(act)
        elif isinstance(act, acts.Wake) and (sent := before.state.clients[-act.client].operation):
            yield passenger_of(sent.command.text), "gets no response, and sends the booking again"
        elif isinstance(act, acts.Release):
            flight = act.flight(before.state)
            kind = KIND_WORDS[message_name(flight.message)]
            verb = "is lost on its way to" if loses_message(act, before.state) else "reaches"
            yield f"the delayed {kind} from {name(flight.source)}", f"{verb} {name(flight.target)}"
        elif type(act) in _OF_SERVER:
            server_id = self._records[0][1].part
            yield name(server_id), _OF_SERVER[type(act)]
            old, new = (moment.state.hosts[server_id].server for moment in (before, self._after))
            if lost := deleted_entries(old, new):
                yield name(server_id), f"loses {entry_names(lost)}"
        elif isinstance(act, acts.Partition | acts.Duplicate | acts.Delay):
            yield "we", str(event_words(Acted(act), 0, naming=before.naming))
        elif not isinstance(act, acts.ChangeMembers):
            yield str(move_title(act, before.state, before.naming)), ""

    def _election(self, move: acts.ExchangeMove) -> Iterator[_Clause]:
        """Tell how a candidate asks for votes, unless it wins at once."""
        sender, receivers = move.reach.sender, move.reach.receivers
        hosts, first = self._before.state.hosts, self._records[0][1]
        if isinstance(move, acts.ReachVoters):
            is_repeated = all(hosts[voter].server.voted_for == sender for voter in receivers)
            yield name(sender), f"asks {names(receivers)}{' again' if is_repeated else ''}"
        elif not self._of_kind(MilestoneKind.WIN):
            yield name(sender), "times out"
            if not first.has(why.START_ELECTION):
                yield name(sender), "starts no election"
            elif receivers:
                yield name(sender), f"asks {names(receivers)}"

    def _failed_copy(self, move: acts.Copy) -> Iterator[_Clause]:
        """Tell requests of a leader that add no entry to a log."""
        messages = [flight.message for _, record in self._records for flight in record.flights]
        requests = (message for message in messages if isinstance(message, AppendEntriesRequest))
        sent = entry_names(tuple(entry for request in requests for entry in request.entries))
        if any(isinstance(message, InstallSnapshotRequest) for message in messages):
            sent = f"its snapshot and {sent}" if sent else "its snapshot"
        yield (
            name(move.reach.sender),
            f"sends {sent or 'a heartbeat'} to {names(move.reach.receivers)}",
        )

    def _refusals(self) -> Iterator[_Clause]:
        """Tell which servers say no, unless the move succeeds anyway."""
        refusing = {record.part for _, record in self._records if record.has(*_REFUSALS)}
        if refusing and not self._of_kind(MilestoneKind.WIN) + self._of_kind(MilestoneKind.COPY):
            yield names(refusing), "refuse" if len(refusing) > 1 else "refuses"

    def _effect(self, effect: Effect) -> Iterator[_Clause]:
        servers, entries = names(effect.servers), entry_names(effect.entries)
        match effect.kind:
            case MilestoneKind.WIN if not self._after.branch[effect.number].has(why.WIN_ELECTION):
                yield servers, f"stays the leader in term {effect.term}"
            case MilestoneKind.WIN:
                voters = self._voters(effect)
                company = f"with {names(voters)}" if voters else "alone"
                yield servers, f"wins term {effect.term} {company}"
            case MilestoneKind.VOTE if not self._of_kind(MilestoneKind.WIN):
                verb = "vote" if effect.servers[1:] else "votes"
                yield servers, f"{verb} for {name(effect.source)}"
            case MilestoneKind.COPY:
                yield name(effect.source), f"copies {entries} to {servers}"
            case MilestoneKind.OVERWRITE if unsold := self._without_ticket(effect):
                yield _deletion(effect, entry_names(unsold))
            case MilestoneKind.COMMIT if self._leads(effect):
                copied = [copy.entries[-1] for copy in self._of_kind(MilestoneKind.COPY)]
                yield servers, "commits" if effect.entries[-1] in copied else f"commits {entries}"
            case MilestoneKind.COMMIT if self._is_decisive and self._act:
                # After a wrong answer, followers can commit different entries up to the same one.
                having = holders(effect.entries[0], self._after, self._after.count)
                same = having.intersection(effect.servers) or {*effect.servers}
                yield names(same), f"{'commit' if len(same) > 1 else 'commits'} {entries}"

    def _lost_seats(self) -> Iterator[_Clause]:
        for deletion in self._of_kind(MilestoneKind.OVERWRITE):
            passengers = (self._ticket_holder(entry, deletion) for entry in deletion.entries)
            if sold := [*filter(None, passengers)]:
                yield _deletion(deletion, f"{listed(sold)} despite {_tickets(sold)}")

    def _ticket_holder(self, entry: Entry, deletion: Effect) -> str:
        """Return the passenger whose ticket relied on a deleted copy of an entry, or an empty text."""
        if is_uncounted_copy(entry, deletion, self._after):
            return ""
        receipt = receipt_for(self._before, entry.command) if entry.command else None
        return receipt.passenger if receipt and receipt.entry == entry else ""

    def _without_ticket(self, deletion: Effect) -> tuple[Entry, ...]:
        return tuple(
            entry for entry in deletion.entries if not self._ticket_holder(entry, deletion)
        )

    def _leads(self, effect: Effect) -> bool:
        host = self._after.branch[effect.number].after
        return isinstance(host, Host) and host.server.leader_id == host.id

    def _voters(self, win: Effect) -> set[int]:
        """Return the other servers that have voted for a winner in its term, or whose vote decided."""
        branch, first = self._after.branch, win.number
        while first and not _is_in_earlier_term(branch[first], win):
            first -= 1
        votes = merged(effects_since(first, self._after))
        return {
            voter
            for vote in votes
            if vote.kind is MilestoneKind.VOTE
            and (vote.term, vote.source) == (win.term, *win.servers)
            for voter in vote.servers
        } | ({win.source} - {0})

    def _responder(self, receipt: Receipt) -> str:
        branch = self._after.branch
        return name(branch[branch[receipt.number].cause].part)

    def _response(self, number: int) -> Iterator[_Clause]:
        """Tell the response that a client gets in an event. The tickets of one server share a clause."""
        if receipt := self._receipts.get(number):
            server = self._responder(receipt)
            if receipt.passenger:
                tickets = (other for other in self._receipts.values() if other.passenger)
                own = [ticket for ticket in tickets if self._responder(ticket) == server]
                if receipt is own[-1]:
                    passengers = [*dict.fromkeys(ticket.passenger for ticket in own)]
                    yield server, f"gives {listed(passengers)} {_tickets(passengers)}"
            elif receipt.result == "ok":
                yield server, "answers “ok”"
            elif (
                receipt.result.isdigit() and self._after.history.settings.options.machine == "seats"
            ):
                yield server, f"answers “{counted(int(receipt.result), 'seat')}”"
