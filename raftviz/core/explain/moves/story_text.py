"""Tell a move of a story in plain words, such as “S2 copies Bob to S3, and commits”."""

from collections.abc import Iterator, Sequence

from raftviz.core.changes.change import ChangeKind
from raftviz.core.changes.detection import changes_of
from raftviz.core.explain.findings.effects import (
    Effect,
    effects_since,
    holders,
    is_uncounted_copy,
    merged,
)
from raftviz.core.explain.findings.receipts import Receipt, receipt_for, receipt_in
from raftviz.core.explain.harms.visible_harm import entry_name, ticket_words
from raftviz.core.explain.moves.story_voice import StoryClause, StoryVoice, story_sentences
from raftviz.core.explain.moves.titles import loses_message, move_title
from raftviz.core.explain.wordings.action_text import event_words
from raftviz.core.session.milestones import MilestoneKind
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import KIND_WORDS
from raftviz.core.sim.decisions.decision import COMMIT, DELETE, EXECUTE, KEEP, SAVE
from raftviz.core.sim.events import Acted, Delivered
from raftviz.core.sim.fault_reasons import DECIDED, PANIC
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import duration_words
from raftviz.raft import reasons as why
from raftviz.raft.extensions.reasons import APPEND_CONFIGURATION
from raftviz.raft.log import Entry
from raftviz.raft.messages import AppendEntriesRequest, InstallSnapshotRequest, message_name
from raftviz.raft.state_machine import command_words, passenger_of
from raftviz.system.plurals import counted
from raftviz.system.word_lists import listed

_MOST_NAMED = 4
"""The most entries that a sentence names."""

_TOLD_BY_ANSWER = (MilestoneKind.VOTE, MilestoneKind.WIN, MilestoneKind.STEP_DOWN)
"""If a student has decided on such an effect, the words for the decision already say it."""

_APPENDING = (MilestoneKind.COPY, MilestoneKind.OVERWRITE)

_BEFORE_ANSWER = {
    COMMIT: _APPENDING,
    SAVE: _APPENDING,
    EXECUTE: (*_APPENDING, MilestoneKind.COMMIT),
}
"""For each decision, the effects that its message has before the server decides."""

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
    why.INSTALL: ("install", "a snapshot"),
    why.INSTALL_AND_DELETE: ("install", "a snapshot"),
    why.COMPACT: ("take", "a snapshot"),
    PANIC: ("stop", "with an error"),
}
"""What a server does that is not among the effects of an event."""

_OF_SERVER: dict[type, tuple[str, str]] = {
    acts.Crash: ("crash", ""),
    acts.Restart: ("restart", ""),
    acts.Timeout: ("time", "out"),
    acts.Damage: ("get", "a damaged disk"),
    acts.FailApply: ("will", "fail once to apply a command"),
    acts.Compact: ("take", "a snapshot"),
}


def move_text(
    before: Moment, after: Moment, *, is_decisive: bool, opening: str = "", you: int = 0
) -> str:
    """Return what happens between two moments of a story: an action or a time span, and its effects.

    Only a move that ``is_decisive`` says what followers commit. An ``opening`` replaces the words for the action.
    If the reader has decided for the server ``you``, the text also says what is bad luck.
    """
    teller = _StoryTeller(before, after, StoryVoice(you), is_decisive=is_decisive)
    return story_sentences(teller.clauses(opening))


def clock_words(before: Moment, after: Moment) -> str:
    """Return a clause about the time between two moments."""
    return f"the clock runs for {duration_words(after.time_us - before.time_us)}"


def entry_names(entries: tuple[Entry, ...]) -> str:
    """Return entries in a few words, such as “Ann and Bob”."""
    named = dict.fromkeys(map(entry_name, entries))
    return listed(named) if len(named) <= _MOST_NAMED else f"{len(entries):,} entries"


def _tickets(passengers: Sequence[str]) -> str:
    return "their tickets" if passengers[1:] else ticket_words(passengers[0])


def _is_in_earlier_term(record: Record, win: Effect) -> bool:
    """Return whether an event of the winner began before the term that it has won."""
    host = record.before
    return isinstance(host, Host) and host.id in win.servers and host.server.current_term < win.term


class _StoryTeller:
    def __init__(
        self, before: Moment, after: Moment, voice: StoryVoice, *, is_decisive: bool
    ) -> None:
        self._voice = voice
        self._before, self._after, self._is_decisive = before, after, is_decisive
        self._records = [*enumerate(after.branch.records(before.count, after.count), before.count)]
        first = self._records[0][1].event if self._records else None
        self._act = first.act if isinstance(first, Acted) else None
        self._decision = self._act.decision if isinstance(self._act, acts.Decide) else ""
        self._is_summary = bool(voice.you) and isinstance(self._act, acts.Whiteboard | None)
        """Whether the move is a time span, of whose elections only the candidates and the winners count."""
        self._effects = merged(
            effect
            for effect in effects_since(before.count, after)
            if not (effect.kind in _TOLD_BY_ANSWER and self._is_decided(effect))
        )
        self._receipts = {
            number: receipt
            for number, _ in self._records
            if (receipt := receipt_in(after.branch, number))
        }

    def clauses(self, opening: str) -> Iterator[StoryClause]:
        """Yield the action, and then its effects in the order of their events. A clause can come twice."""
        voice = self._voice
        for kind in _BEFORE_ANSWER.get(self._decision, ()):
            for effect in filter(self._is_decided, self._of_kind(kind)[:1]):
                yield from self._effect(effect)
        yield from [StoryClause(opening)] if opening else self._action()
        yield from self._forgetting()
        for number, record in self._records:
            yield from self._event(number, record)
        yield from self._refusals()
        step_downs = self._of_kind(MilestoneKind.STEP_DOWN)
        yield from (voice.clause(it.servers, "step", "down") for it in step_downs if it.by_leader)
        if isinstance(self._act, acts.ExchangeMove) and (mishap := self._act.reach.mishap):
            yield voice.bad_luck(StoryClause(mishap.clause))

    def _of_kind(self, kind: MilestoneKind) -> list[Effect]:
        return [effect for effect in self._effects if effect.kind is kind]

    def _is_decided(self, effect: Effect) -> bool:
        return self._after.branch[effect.number].has(DECIDED)

    def _forgetting(self) -> Iterator[StoryClause]:
        voice = self._voice
        for server, host in self._before.state.hosts.items():
            old, new = host.server, self._after.state.hosts[server].server
            own = voice.possessive(server)
            if new.current_term < old.current_term:
                yield voice.clause(server, "forget", f"{own} term")
            if old.voted_for and not new.voted_for and new.current_term <= old.current_term:
                whom = (
                    "yourself"
                    if old.voted_for == server == voice.you
                    else voice.name(old.voted_for)
                )
                yield voice.clause(server, "forget", f"{own} vote for {whom}")

    def _event(self, number: int, record: Record) -> Iterator[StoryClause]:
        voice = self._voice
        if self._is_summary and record.has(why.START_ELECTION):
            candidates = {it.part for _, it in self._records if it.has(why.START_ELECTION)}
            yield voice.clause(
                candidates, "start", "elections" if len(candidates) > 1 else "an election"
            )
            if not self._of_kind(MilestoneKind.WIN):
                yield StoryClause("no candidate wins")
        own = [effect for effect in self._effects if effect.number == number]
        cause = MilestoneKind.OVERWRITE if self._decision == DELETE else MilestoneKind.COPY
        for effect in sorted(own, key=lambda effect: effect.kind is not cause):
            yield from self._effect(effect)
        for effect in own:
            # Other stories omit a winner's timeout, so they tell its effect on a leader after the win.
            if voice.you and effect.kind is MilestoneKind.STEP_DOWN and effect.by_leader:
                yield from self._refusals()
                yield voice.clause(effect.servers, "step", "down")
        yield from self._by_reasons(record)
        yield from self._response(number)

    def _by_reasons(self, record: Record) -> Iterator[StoryClause]:
        voice, event = self._voice, record.event
        if (
            voice.you
            and isinstance(event, Delivered)
            and record.has(why.INSTALL, why.INSTALL_AND_DELETE)
        ):
            leader = event.flight.source
            snapshot = f"{voice.possessive(leader)} snapshot"
            yield voice.clause(leader, "send", f"{snapshot} to {voice.name(record.part)}")
        for because in record.because:
            if because.reason in _BY_REASON:
                yield voice.clause(record.part, *_BY_REASON[because.reason])
            elif because.reason is APPEND_CONFIGURATION:
                members, host = because.format("{members}"), record.after
                if voice.you and isinstance(host, Host) and (new := host.server.log.configuration):
                    members = voice.names(new.voters)
                yield voice.clause(record.part, "decide", f"that the cluster consists of {members}")

    def _action(self) -> Iterator[StoryClause]:  # noqa: C901 - one case for each kind of action
        act, before, voice = self._act, self._before, self._voice
        if act is None:
            yield StoryClause(clock_words(before, self._after))
        elif isinstance(act, acts.Copy):
            yield from () if self._of_kind(MilestoneKind.COPY) else self._failed_copy(act)
        elif isinstance(act, acts.ExchangeMove):
            yield from self._election(act)
        elif isinstance(act, acts.Request):
            yield self._request(act)
        elif isinstance(act, acts.Wake) and (sent := before.state.clients[-act.client].operation):
            passenger = passenger_of(sent.command.text)
            yield StoryClause(passenger, "gets no response, and sends the booking again")
        elif isinstance(act, acts.Release) or (voice.you and isinstance(act, acts.Drop)):
            yield self._message(act)
        elif type(act) in _OF_SERVER:
            yield from self._server_action(act)
        elif voice.you and isinstance(act, acts.Partition) and len(act.groups) == 1:
            group = voice.names(map(int, act.groups[0]))
            yield voice.bad_luck(
                StoryClause("the network", f"separates {group} from all other servers")
            )
        elif isinstance(act, acts.Partition | acts.Duplicate | acts.Delay):
            yield StoryClause("we", str(event_words(Acted(act), 0, naming=before.naming)))
        elif not isinstance(act, acts.ChangeMembers):
            yield StoryClause(str(move_title(act, before.state, before.naming)))

    def _request(self, request: acts.Request) -> StoryClause:
        before = self._before
        if before.history.settings.options.machine != "seats":
            if self._voice.you in request.targets:
                return StoryClause("a client", f"sends {command_words(request.command)} to you")
            return StoryClause(str(move_title(request, before.state, before.naming)))
        server = self._voice.names(map(int, request.targets))
        if passenger := passenger_of(request.command):
            preposition = "with" if self._voice.you in request.targets else "at"
            return StoryClause(passenger, f"books {preposition} {server}")
        return StoryClause("a client", f"asks {server} how many seats are booked")

    def _message(self, act: acts.MessageAction) -> StoryClause:
        voice, flight = self._voice, act.flight(self._before.state)
        kind, target = KIND_WORDS[message_name(flight.message)], voice.name(flight.target)
        what = f"delayed {kind}" if isinstance(act, acts.Release) else kind
        is_yours = flight.source == voice.you
        message = f"your {what}" if is_yours else f"the {what} from {voice.name(flight.source)}"
        if loses_message(act, self._before.state):
            return voice.bad_luck(StoryClause(message, f"is lost on its way to {target}"))
        return StoryClause(message, f"reaches {target}")

    def _server_action(self, act: acts.Action) -> Iterator[StoryClause]:
        voice, server = self._voice, self._records[0][1].part
        clause = voice.clause(server, *_OF_SERVER[type(act)])
        yield clause if isinstance(act, acts.Restart | acts.Compact) else voice.bad_luck(clause)
        for change in changes_of(self._records[0][1]):
            if change.kind is ChangeKind.LOST_ENTRIES:
                yield voice.clause(server, "lose", entry_names(change.entries))

    def _election(self, move: acts.ExchangeMove) -> Iterator[StoryClause]:
        """Tell how a candidate asks for votes, unless it wins at once."""
        voice, sender, receivers = self._voice, move.reach.sender, move.reach.receivers
        hosts, first = self._before.state.hosts, self._records[0][1]
        voters, wins = voice.names(receivers), self._of_kind(MilestoneKind.WIN)
        if isinstance(move, acts.ReachVoters):
            is_repeated = all(hosts[voter].server.voted_for == sender for voter in receivers)
            yield voice.clause(sender, "ask", f"{voters} again" if is_repeated else voters)
            return
        if voice.you or not wins:
            yield voice.bad_luck(voice.clause(sender, "time", "out"))
        if wins:
            return
        if not first.has(why.START_ELECTION):
            yield voice.clause(sender, "start", "no election")
        elif receivers:
            yield voice.clause(sender, "ask", voters)

    def _failed_copy(self, move: acts.Copy) -> Iterator[StoryClause]:
        """Tell requests of a leader that add no entry to a log."""
        voice, sender = self._voice, move.reach.sender
        messages = [flight.message for _, record in self._records for flight in record.flights]
        requests = (message for message in messages if isinstance(message, AppendEntriesRequest))
        sent = entry_names(tuple(entry for request in requests for entry in request.entries))
        if any(isinstance(message, InstallSnapshotRequest) for message in messages):
            snapshot = f"{voice.possessive(sender)} snapshot"
            sent = f"{snapshot} and {sent}" if sent else snapshot
        receivers = voice.names(move.reach.receivers)
        yield voice.clause(sender, "send", f"{sent or 'a heartbeat'} to {receivers}")

    def _refusals(self) -> Iterator[StoryClause]:
        """Tell which servers say no, unless the move succeeds anyway."""
        refusing = {record.part for _, record in self._records if record.has(*_REFUSALS)}
        successes = self._of_kind(MilestoneKind.WIN) + self._of_kind(MilestoneKind.COPY)
        if refusing and not (successes or self._is_summary):
            yield self._voice.clause(refusing, "refuse")

    def _effect(self, effect: Effect) -> Iterator[StoryClause]:
        voice, servers, entries = self._voice, effect.servers, entry_names(effect.entries)
        match effect.kind:
            case MilestoneKind.WIN if not self._after.branch[effect.number].has(why.WIN_ELECTION):
                yield voice.clause(servers, "stay", f"the leader in term {effect.term}")
            case MilestoneKind.WIN:
                voters = self._voters(effect)
                company = f"with {voice.names(voters)}" if voters else "alone"
                yield voice.clause(servers, "win", f"term {effect.term} {company}")
            case MilestoneKind.VOTE if not (self._is_summary or self._of_kind(MilestoneKind.WIN)):
                yield voice.clause(servers, "vote", f"for {voice.name(effect.source)}")
            case MilestoneKind.COPY:
                yield voice.clause(effect.source, "copy", f"{entries} to {voice.names(servers)}")
            case MilestoneKind.OVERWRITE:
                yield from self._deletion(effect)
            case MilestoneKind.COMMIT if not (
                self._decision == COMMIT and self._is_decided(effect)
            ):
                yield from self._commit(effect)

    def _commit(self, commit: Effect) -> Iterator[StoryClause]:
        entries = entry_names(commit.entries)
        if self._leads(commit):
            copied = [copy.entries[-1] for copy in self._of_kind(MilestoneKind.COPY)]
            what = "" if commit.entries[-1] in copied else entries
            yield self._voice.clause(commit.servers, "commit", what)
        elif self._is_decisive and self._act:
            # After a wrong answer, followers can commit different entries up to the same one.
            having = holders(commit.entries[0], self._after, self._after.count)
            same = having.intersection(commit.servers) or {*commit.servers}
            yield self._voice.clause(same, "commit", entries)

    def _deletion(self, deletion: Effect) -> Iterator[StoryClause]:
        verb = (
            "lose" if self._decision in (DELETE, KEEP) and self._is_decided(deletion) else "delete"
        )
        passengers = (self._ticket_holder(entry, deletion) for entry in deletion.entries)
        if sold := [*filter(None, passengers)]:
            yield self._voice.clause(
                deletion.servers, verb, f"{listed(sold)} despite {_tickets(sold)}"
            )
        if unsold := self._without_ticket(deletion):
            yield self._voice.clause(deletion.servers, verb, entry_names(unsold))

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

    def _responder(self, receipt: Receipt) -> int:
        branch = self._after.branch
        return branch[branch[receipt.number].cause].part

    def _response(self, number: int) -> Iterator[StoryClause]:
        """Tell the response that a client gets in an event. The tickets of one server share a clause."""
        if receipt := self._receipts.get(number):
            voice, server = self._voice, self._responder(receipt)
            if receipt.passenger:
                tickets = (other for other in self._receipts.values() if other.passenger)
                own = [ticket for ticket in tickets if self._responder(ticket) == server]
                if receipt is own[-1]:
                    passengers = [*dict.fromkeys(ticket.passenger for ticket in own)]
                    yield voice.clause(
                        server, "give", f"{listed(passengers)} {_tickets(passengers)}"
                    )
            elif receipt.result == "ok":
                yield voice.clause(server, "answer", "“ok”")
            elif (
                receipt.result.isdigit() and self._after.history.settings.options.machine == "seats"
            ):
                yield voice.clause(server, "answer", f"“{counted(int(receipt.result), 'seat')}”")
