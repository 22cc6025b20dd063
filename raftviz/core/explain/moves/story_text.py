"""Tell a move of a story in plain words, such as “S2 copies Bob's booking to S3 and commits”."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from raftviz.core.changes.change import Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.context import changes_between, merged
from raftviz.core.explain.event_words import change_words as words
from raftviz.core.explain.event_words.action_text import event_words
from raftviz.core.explain.event_words.change_text import ChangeText
from raftviz.core.explain.event_words.clauses import EventClause, Voice, finished, shared
from raftviz.core.explain.event_words.entry_words import distinct_entries_words
from raftviz.core.explain.findings.copies import holders, is_uncounted_copy
from raftviz.core.explain.findings.election import granting_voters
from raftviz.core.explain.findings.guarantees import may_cite
from raftviz.core.explain.findings.receipts import Receipt, receipt_for, receipt_in
from raftviz.core.explain.harms.visible_harm import ticket_words
from raftviz.core.explain.moves.story_links import missing_at_winner, story_links
from raftviz.core.explain.moves.titles import loses_message, move_title
from raftviz.core.reason_words.table import words_for
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import KIND_WORDS
from raftviz.core.sim.decisions.decision import COMMIT, DELETE, EXECUTE, KEEP, SAVE
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.fault_reasons import DECIDED
from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import duration_words
from raftviz.raft import reasons as why
from raftviz.raft.log import Entry
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    InstallSnapshotRequest,
    entries_of,
    message_name,
)
from raftviz.raft.phrases import members_phrase
from raftviz.raft.sentences import Phrase, Text, say
from raftviz.raft.state_machine import command_words, passenger_of
from raftviz.system.plurals import counted
from raftviz.system.text_rules import for_display
from raftviz.system.word_lists import listed

_TOLD_BY_ANSWER = (Kind.VOTE, Kind.REPEATED_VOTE, Kind.WIN, Kind.STEP_DOWN)
"""If a student has decided on such a change, the words for the decision already say it."""

_APPENDING, _COMMITS = (Kind.COPY, Kind.DELETION), (Kind.COMMIT, Kind.KNOWN_COMMIT)

_BEFORE_ANSWER = {COMMIT: _APPENDING, SAVE: _APPENDING, EXECUTE: (*_APPENDING, *_COMMITS)}
"""For each decision, the changes that its message causes before the server decides."""

_PLAIN_MESSAGES: dict[type, str] = {
    AppendEntriesRequest: "request",
    AppendEntriesResponse: "response",
}
"""What messages are called before a lesson has introduced how entries are committed."""

_OF_SERVER: dict[type, str] = {
    acts.Crash: words.WORDINGS[Kind.CRASH].present,
    acts.Restart: words.WORDINGS[Kind.RESTART].present,
    acts.Compact: words.WORDINGS[Kind.SNAPSHOT].present,
    acts.Timeout: "{me} {times|time} out",
    acts.Damage: "a fault corrupts {me}'s disk{s}",
    acts.FailApply: "{me} will fail to apply a command once",
}


def move_text(
    before: Moment, after: Moment, *, is_decisive: bool, opening: str = "", you: int = 0
) -> Phrase:
    """Return what happens between two moments of a story: an action or a time span, and its changes.

    Only a move that ``is_decisive`` says what followers commit. An ``opening`` replaces the words for the action.
    If the reader has decided for the server ``you``, the text also has the ``story_links``, and marks bad luck.
    """
    voice, clauses = Voice(after.naming, you), dict[object, EventClause]()
    for clause in _StoryTeller(before, after, voice, is_decisive=is_decisive).clauses(opening):
        # A story repeats no words, unless a server steps down a second time.
        step_downs = (change.number for change in clause.changes if change.kind is Kind.STEP_DOWN)
        clauses.setdefault((str(voice.phrase(clause)), *step_downs), clause)
    return voice.tell(*clauses.values())


def clock_words(before: Moment, after: Moment) -> str:
    """Return a clause about the time between two moments."""
    return f"the clock runs for {duration_words(after.time_us - before.time_us)}"


def _tickets(passengers: Sequence[str]) -> str:
    return "their tickets" if passengers[1:] else ticket_words(passengers[0])


def _by(server: int, template: str, **values: object) -> EventClause:
    return EventClause((server,), template, values)


class _StoryTeller:
    def __init__(self, before: Moment, after: Moment, voice: Voice, *, is_decisive: bool) -> None:
        self._voice = voice
        self._before, self._after, self._is_decisive = before, after, is_decisive
        self._records = [*enumerate(after.branch.records(before.count, after.count), before.count)]
        first = self._records[0][1].event if self._records else None
        self._act = first.act if isinstance(first, ActionPerformed) else None
        self._decision = self._act.decision if isinstance(self._act, acts.Decide) else ""
        self._is_summary = bool(voice.you) and isinstance(self._act, acts.Whiteboard | None)
        """Whether the move is a time span, of whose elections only the candidates and the winners count."""
        self._changes = merged(
            change
            for change in changes_between(after.branch, before.count, after.count)
            if not (change.kind in _TOLD_BY_ANSWER and change.record.has(DECIDED))
        )
        self._receipts = {
            number: receipt
            for number, _ in self._records
            if (receipt := receipt_in(after.branch, number))
        }

    def clauses(self, opening: str) -> Iterator[EventClause]:
        """Yield the action, and then the changes in the order of their events. A clause can come twice."""
        for kind in _BEFORE_ANSWER.get(self._decision, ()):
            for change in self._of_kind(kind)[:1]:
                yield from self._change(change) if change.record.has(DECIDED) else ()
        yield from [finished(opening)] if opening else self._action()
        cause = Kind.DELETION if self._decision == DELETE else Kind.COPY
        links = [*story_links(self._before, self._after, self._voice)] if self._voice.you else []
        for number, record in self._records:
            yield from (link for event, link in links if event == number)
            own = (change for change in self._changes if change.number == number)
            for change in sorted(own, key=lambda change: change.kind not in (cause, Kind.INSTALL)):
                yield from self._change(change)
            for because in record.because:
                if template := words_for(because.reason).decision_in_story:
                    yield _by(record.part, template)
            yield from self._response(number)
        yield from self._refusals()
        yield from map(self._told, self._of_kind(Kind.STEP_DOWN))
        if isinstance(self._act, acts.ExchangeMove) and (mishap := self._act.reach.mishap):
            yield self._bad_luck(finished(mishap.clause))

    def _of_kind(self, *kinds: Kind) -> list[Change]:
        return [change for change in self._changes if change.kind in kinds]

    def _told(
        self, change: Change, wording: words.Wording | None = None, **values: object
    ) -> EventClause:
        text = ChangeText(change, self._after, you=self._voice.you)
        template = (wording or text.wording).present or words.WORDINGS[change.kind].present
        return text.worded(template, **values)

    def _bad_luck(self, clause: EventClause) -> EventClause:
        """Mark something that the reader's answer has not caused."""
        marked = say("bad luck: {clause}", clause=self._voice.phrase(clause))
        return finished(marked) if self._voice.you else clause

    # The action

    def _action(self) -> Iterator[EventClause]:  # noqa: C901 - one case for each kind of action
        act, before, voice = self._act, self._before, self._voice
        if act is None:
            yield finished(clock_words(before, self._after))
        elif isinstance(act, acts.Copy):
            yield from () if self._of_kind(Kind.COPY) else self._failed_copy(act)
        elif isinstance(act, acts.ExchangeMove):
            yield from self._election(act)
        elif isinstance(act, acts.Request):
            yield finished(self._request(act))
        elif isinstance(act, acts.Wake) and (sent := before.state.clients[-act.client].operation):
            passenger = passenger_of(sent.command.text) or "a client"
            yield finished(f"{passenger} gets no response and retries the booking")
        elif isinstance(act, acts.Release) or (voice.you and isinstance(act, acts.Drop)):
            yield self._message(act)
        elif type(act) in _OF_SERVER:
            clause = _by(self._records[0][1].part, _OF_SERVER[type(act)])
            yield clause if isinstance(act, acts.Restart | acts.Compact) else self._bad_luck(clause)
        elif voice.you and isinstance(act, acts.Partition) and len(act.groups) == 1:
            group = tuple(map(int, act.groups[0]))
            yield self._bad_luck(
                EventClause(group, "the network cuts {me} off from all the other servers")
            )
        elif isinstance(
            act, acts.SplitAction | acts.EachServerAction | acts.Duplicate | acts.Delay
        ):
            yield finished(
                say("we {act}", act=event_words(ActionPerformed(act), 0, naming=before.naming))
            )
        elif not isinstance(act, acts.ChangeMembers):
            yield finished(move_title(act, before.state, before.naming))

    def _request(self, request: acts.Request) -> Text:
        before, is_yours = self._before, self._voice.you in request.targets
        if before.history.settings.options.machine != "seats":
            if is_yours:
                return f"a client sends {command_words(request.command)} to you"
            return move_title(request, before.state, before.naming)
        template = "a client asks {server} how many seats are booked"
        if passenger := passenger_of(request.command):
            template = "{who} asks {server} for a seat"
        asked = self._voice.names(*map(int, request.targets)) if request.targets else "the cluster"
        return say(template, who=passenger, server=asked)

    def _message(self, act: acts.MessageAction) -> EventClause:
        voice, flight = self._voice, act.flight(self._before.state)
        kind, is_lost = (
            KIND_WORDS[message_name(flight.message)],
            loses_message(act, self._before.state),
        )
        if "commits" in self._after.secrecy.untaught:
            kind = _PLAIN_MESSAGES.get(type(flight.message), kind)
        template = "your {what}" if flight.source == voice.you else "the {what} from {me}"
        template += " is lost on the way to {target}" if is_lost else " reaches {target}"
        what = f"delayed {kind}" if isinstance(act, acts.Release) else kind
        clause = _by(flight.source, template, what=what, target=voice.names(flight.target))
        return self._bad_luck(clause) if is_lost else clause

    def _election(self, move: acts.ExchangeMove) -> Iterator[EventClause]:
        """Tell how a candidate asks for votes, unless it wins at once."""
        voice, sender, receivers = self._voice, move.reach.sender, move.reach.receivers
        hosts, wins = self._before.state.hosts, self._of_kind(Kind.WIN)
        asks, voters = "{me} {asks|ask} {voters}", voice.names(*receivers)
        if isinstance(move, acts.ReachVoters):
            is_repeated = all(hosts[voter].server.voted_for == sender for voter in receivers)
            yield _by(sender, f"{asks} again" if is_repeated else asks, voters=voters)
            return
        if voice.you or not wins:
            yield self._bad_luck(_by(sender, _OF_SERVER[acts.Timeout]))
        if wins:
            return
        if not self._records[0][1].has(why.START_ELECTION):
            yield _by(sender, "{me} {doesn't|don't} start an election")
        elif receivers:
            yield _by(sender, asks, voters=voters)

    def _failed_copy(self, move: acts.Copy) -> Iterator[EventClause]:
        """Tell requests of a leader that add no entry to a log."""
        messages = [flight.message for _, record in self._records for flight in record.flights]
        sent = {entry.index: entry for message in messages for entry in entries_of(message)}
        what = "{entries}" if sent else "a heartbeat"
        if any(isinstance(message, InstallSnapshotRequest) for message in messages):
            what = "{its} snapshot and {entries}" if sent else "{its} snapshot"
        entries = distinct_entries_words([sent[index] for index in sorted(sent)])
        yield self._sends(move.reach.sender, what, *move.reach.receivers, entries=entries)

    def _sends(self, sender: int, what: str, *receivers: int, **values: object) -> EventClause:
        template = "{me} {sends|send} " + what + " to {receivers}"
        return _by(sender, template, receivers=self._voice.names(*receivers), **values)

    # The changes

    def _change(self, change: Change) -> Iterator[EventClause]:  # noqa: C901 - one case for each kind
        voice, wins = self._voice, self._of_kind(Kind.WIN)
        match change.kind:
            case Kind.ELECTION if self._is_summary:
                yield from shared(map(self._told, self._of_kind(Kind.ELECTION)))
                yield from () if wins else [finished("no candidate wins")]
            case Kind.VOTE if not (self._is_summary or wins):
                yield self._told(change)
            case Kind.WIN:
                yield from self._win(change)
            # Other stories omit a winner's timeout, so they tell its effect on a leader after the win.
            case Kind.STEP_DOWN if voice.you and not change.record.has(why.LEADER_COMMITS):
                yield from self._refusals()
                yield self._told(change)
            case Kind.APPEND if (new := change.entries[-1].configuration) and change.because:
                members = (
                    voice.names(*new.voters)
                    if voice.you
                    else members_phrase(new.text_in(voice.naming))
                )
                yield self._told(change, words.NEW_MEMBERS, members=members)
            case Kind.COPY:
                copied = self._told(change, followers=voice.names(*change.servers))
                yield replace(copied, who=(change.source,))
            case Kind.DELETION:
                yield from self._deletion(change)
            case Kind.COMMIT | Kind.KNOWN_COMMIT if "commits" not in self._after.secrecy.untaught:
                yield from self._commit(change)
            case Kind.INSTALL:
                if voice.you and change.source:
                    yield self._sends(change.source, "{its} snapshot", *change.servers)
                yield from self._step_downs(change)
                yield self._told(change)
            case Kind.SNAPSHOT | Kind.LOST_ENTRIES | Kind.LOST_TERM | Kind.LOST_VOTE:
                yield self._told(change)

    def _refusals(self) -> list[EventClause]:
        """Tell which servers say no, unless the move succeeds anyway."""
        if self._is_summary or self._of_kind(Kind.WIN, Kind.COPY):
            return []
        return shared(map(self._told, self._of_kind(Kind.REFUSAL, Kind.REJECTION)))

    def _win(self, win: Change) -> Iterator[EventClause]:
        """Tell the votes that a winner has counted, and those of this move for which it has not waited."""
        names, winner = self._voice.names, win.record.part
        voters = (win.counted or frozenset()) - {winner}
        if not may_cite(self._after, winner, "add_vote"):  # It can count votes that it did not get.
            voters &= {win.source, *granting_voters(self._after, winner, win.term)}
        noun = "votes" if len(voters) > 1 else "a vote"
        company = say(f"with {noun} from {{them}}", them=names(*voters)) if voters else "alone"
        yield self._told(win, company=company)
        if self._voice.you:
            yield from missing_at_winner(win, self._before)
        for vote in () if self._is_summary else self._of_kind(Kind.VOTE):
            if (vote.term, vote.source) == (win.term, winner) and (
                late := {*vote.servers} - voters
            ):
                yield self._told(replace(vote, servers=tuple(late)), words.LATE_VOTE)

    def _commit(self, commit: Change) -> Iterator[EventClause]:
        if self._decision == COMMIT and commit.record.has(DECIDED):
            return
        if commit.kind is Kind.COMMIT or commit.server.leader_id == commit.server.id:
            # Beside a commit that names its entries, a bare “commits” would read like a slip.
            copied = [copy.entries[-1] for copy in self._of_kind(Kind.COPY)]
            own = [other for other in self._of_kind(Kind.COMMIT) if other.servers == commit.servers]
            is_copied = all(other.entries[-1] in copied for other in (commit, *own))
            yield self._told(
                commit, words.COMMITTED_COPY if is_copied else words.WORDINGS[Kind.COMMIT]
            )
        elif self._is_decisive and self._act:
            # After a wrong answer, followers can commit different entries up to the same one.
            having = holders(commit.entries[0], self._after, self._after.count)
            same = tuple(having.intersection(commit.servers)) or commit.servers
            yield from self._step_downs(commit)
            yield self._told(replace(commit, servers=same))

    def _step_downs(self, change: Change) -> Iterator[EventClause]:
        """Tell that a leader has stepped down, before it follows another leader."""
        for step_down in self._of_kind(Kind.STEP_DOWN):
            if step_down.record.part in change.servers and step_down.term <= change.term:
                yield self._told(step_down)

    def _deletion(self, deletion: Change) -> Iterator[EventClause]:
        yield from self._step_downs(deletion)
        is_answer = self._decision in (DELETE, KEEP) and deletion.record.has(DECIDED)
        wording = words.WORDINGS[Kind.LOST_ENTRIES] if is_answer else None
        sold = {
            entry: name
            for entry in deletion.entries
            if (name := self._ticket_holder(entry, deletion))
        }
        if sold:
            named, tickets = distinct_entries_words([*sold]), _tickets([*sold.values()])
            entries = say("{named} despite {tickets}", named=named, tickets=tickets)
            yield self._told(deletion, wording, entries=entries)
        if unsold := tuple(entry for entry in deletion.entries if entry not in sold):
            yield self._told(replace(deletion, entries=unsold), wording)

    def _ticket_holder(self, entry: Entry, deletion: Change) -> str:
        """Return the passenger whose ticket relied on a deleted copy of an entry, or an empty text."""
        if is_uncounted_copy(entry, deletion, self._after):
            return ""
        receipt = receipt_for(self._before, entry.command) if entry.command else None
        return receipt.passenger if receipt and receipt.entry == entry else ""

    def _responder(self, receipt: Receipt) -> int:
        branch = self._after.branch
        return branch[branch[receipt.number].cause].part

    def _response(self, number: int) -> Iterator[EventClause]:
        """Tell the response that a client gets in an event. The tickets of one server share a clause."""
        if not (receipt := self._receipts.get(number)):
            return
        server, answers = self._responder(receipt), "{me} {answers|answer} “{result}”"
        options = self._after.history.settings.options
        if receipt.passenger:
            tickets = (other for other in self._receipts.values() if other.passenger)
            own = [ticket for ticket in tickets if self._responder(ticket) == server]
            if receipt is own[-1]:
                names = [*dict.fromkeys(ticket.passenger for ticket in own)]
                yield _by(
                    server, "{me} {gives|give} {what}", what=f"{listed(names)} {_tickets(names)}"
                )
        elif receipt.result == "ok":
            yield _by(server, answers, result="ok")
        elif receipt.result.isdigit() and options.machine == "seats":
            yield _by(server, answers, result=counted(int(receipt.result), "seat"))
        elif self._is_decisive and receipt.result and options.blank.is_read(receipt.command.text):
            yield _by(server, answers, result=for_display(receipt.result))
