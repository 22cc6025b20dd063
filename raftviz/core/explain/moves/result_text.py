"""The sentence with which a move comes to rest. It tells the most important result, not the last event."""

from collections.abc import Iterator

import attrs

from raftviz.core.changes.change import NEW_ROLES, REVEALING, Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.context import changes_between, merged
from raftviz.core.changes.detection import kinds_of
from raftviz.core.explain.event_words.bug_text import reasons_with_values
from raftviz.core.explain.event_words.change_text import ChangeText
from raftviz.core.explain.event_words.clauses import Voice, shared
from raftviz.core.explain.event_words.copy_tally import why_uncommitted
from raftviz.core.explain.event_words.count_text import is_unusual
from raftviz.core.explain.event_words.entry_words import entries_words, quoted_command
from raftviz.core.explain.event_words.read_text import local_read_risk
from raftviz.core.explain.event_words.retry_text import retry_sentence
from raftviz.core.explain.findings.copies import holders, is_repeat
from raftviz.core.explain.findings.election import Prospect, shown_election
from raftviz.core.explain.findings.guarantees import has_secret_bug, may_cite
from raftviz.core.explain.majorities.argument import MajorityArgument
from raftviz.core.explain.majorities.elections import defeat_argument, shown_majorities
from raftviz.core.explain.moves.prospect_text import prospect_sentence
from raftviz.core.reason_words.table import reason_phrase, words_for
from raftviz.core.session.moves import PlayedMove
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.core.sim.links.reach import OF_RESULT, Mishap
from raftviz.core.sim.moment_counts import hides_rules, known_cluster
from raftviz.core.sim.quorum_counts import Counted, count_quorum
from raftviz.core.sim.repeats import skipped_indexes
from raftviz.core.sim.whiteboard import has_held_write
from raftviz.raft import reasons as why
from raftviz.raft.extensions.reasons import ASK_READ_INDEX, LEARNER_TOO_SLOW, LEAVE_CLUSTER
from raftviz.raft.sentences import Text, paragraph, say
from raftviz.raft.server import Leader
from raftviz.system.plurals import counted

YOU_PLAY = "You control the network and the <timers>, so nothing happens until you make a move."
_NO_CLOCK = "The clock is stopped, so nothing happens until the next move."


@attrs.frozen
class MoveResult:
    """The most important event of a move. Without a ``sentence``, the usual one about this event is enough."""

    number: int
    sentence: Text = ""
    section: str = ""
    argument: MajorityArgument | None = None
    change: Change | None = None
    """The change that the sentence tells, if it tells one."""
    before: Text = ""
    """What has happened earlier in the move, and is told first."""


def move_result(move: PlayedMove) -> MoveResult:
    """Return the most important result of a move that has ended."""
    return next(_MoveTeller(move).results())


def _with_step_down(result: MoveResult, step_down: MoveResult, moment: Moment) -> MoveResult:
    """Tell both in their order. Within an event, a leader steps down first, unless it commits its own removal."""
    number, record = step_down.number, moment.branch[step_down.number]
    # A change on several servers has the number of its first event.
    followers = (
        result.change.servers
        if result.change and result.change.kind in (Kind.COPY, Kind.DELETION)
        else ()
    )
    is_same_event = number == result.number or record.part in followers
    if number < result.number or (is_same_event and not record.has(LEAVE_CLUSTER)):
        return attrs.evolve(result, before=step_down.sentence)
    sentence = result.sentence and paragraph(result.sentence, step_down.sentence)
    return attrs.evolve(result, sentence=sentence)


class _MoveTeller:
    def __init__(self, move: PlayedMove) -> None:
        self._move, self._moment = move, move.end
        self._hosts, self._naming = move.end.state.hosts, move.end.naming
        self._name = self._naming.mention
        self._changes = merged(changes_between(move.end.branch, move.first, move.end.count))
        self._received = [
            (number, record, record.event.flight.source)
            for number, record in move.records
            if isinstance(record.event, Delivered)
            if isinstance(record.after, Host) and record.after.is_up
        ]
        """The events in which a running server received a message, with their numbers and senders."""

    def results(self) -> Iterator[MoveResult]:
        """Yield the results, beginning with the most important one."""
        move, moment = self._move, self._moment
        if isinstance(move.act, acts.Whiteboard):
            template = _NO_CLOCK if moment.staging.hides_moves else YOU_PLAY
            yield MoveResult(move.first, paragraph(say(template), self._waiting_messages()))
        yield from (
            MoveResult(number) for number, record in move.records if is_unusual(record, moment)
        )
        is_on_its_way = len(move.records) == 1
        if is_on_its_way and (retry := retry_sentence(moment, move.first)):
            yield MoveResult(move.first, retry, "§5.1")
        for because in reasons_with_values(moment.branch[move.first]):
            if because.reason is LEARNER_TOO_SLOW:
                yield MoveResult(move.first, reason_phrase(because), because.reason.section)
        if hides_rules(moment):
            yield from map(self._told, self._of_kind(Kind.WIN, Kind.COMMIT))
        if not (moment.secrecy.hides_conclusions or has_secret_bug(moment)):
            step_downs = [*map(self._told, self._of_kind(Kind.STEP_DOWN))]
            for result in self._main_results():
                yield _with_step_down(result, step_downs[0], moment) if step_downs else result
            yield from step_downs
            yield from self._quiet_results()
        yield from self._heartbeat()
        yield from map(self._told, self._of_kind(Kind.WIN))
        yield from (MoveResult(number) for number in reversed(self._changed_logs()))
        yield MoveResult(self._received[0][0] if self._received else move.first)

    def _main_results(self) -> Iterator[MoveResult]:
        move, moment, waiting = self._move, self._moment, [*self._old_term()]
        if losses := [loss for loss in self._of_kind(Kind.DELETION) if loss.source]:
            loss = max(losses, key=lambda loss: len(holders(loss.entries[0], moment, move.first)))
            has_remark = waiting and not moment.staging.is_slide  # A class could not read both.
            commits = self._of_kind(Kind.COMMIT)
            committed = paragraph(*(ChangeText(commit, moment).sentence for commit in commits))
            yield self._told(loss, waiting[0].sentence if has_remark else committed)
        for win in self._of_kind(Kind.WIN):
            argument = shown_majorities(moment)
            remark = (argument and argument.phrase) or next(self._rivals(win), "")
            yield attrs.evolve(self._told(win, remark), argument=argument)
        for commit in reversed(self._of_kind(Kind.COMMIT)):
            yield from self._missing_results(commit)
            yield from self._skipped_repeat(commit)
            yield self._told(commit)
        yield from self._rejection()
        yield from self._mishap()
        yield from self._read_at_follower()
        yield from self._election()
        yield from waiting
        for number, record, _ in self._received:
            if record.has(why.INSTALL):
                yield MoveResult(number)
        for change in reversed(self._of_kind(Kind.APPEND, Kind.COPY)):
            yield self._told(change, self._standing(change))

    def _of_kind(self, *kinds: Kind) -> list[Change]:
        return [change for change in self._changes if change.kind in kinds]

    def _told(self, change: Change, remark: Text = "") -> MoveResult:
        """Tell a change with its reason, and with a ``remark`` about the position after the move."""
        text = ChangeText(change, self._moment)
        return MoveResult(change.number, paragraph(text.whole, remark), text.section, change=change)

    def _waiting_messages(self) -> Text:
        count = len(self._moment.state.flights)
        if not count:
            return ""
        if self._moment.staging.hides_moves:
            return f"The network is delaying {counted(count, 'message')}."
        are, them = ("is", "it") if count == 1 else ("are", "them")
        return f"{counted(count, 'message')} {are} waiting for you to deliver {them}."

    # Elections

    def _rivals(self, win: Change) -> Iterator[Text]:
        """Name the other leaders, if the winner still leads."""
        leaders = {
            host.id: host.server.current_term
            for host in self._hosts.values()
            if isinstance(host.server.role, Leader)
        }
        for rival, own in leaders.items() if win.servers[0] in leaders else ():
            template = "{me} doesn't know that {rival} is already the leader of <term> {own}."
            if own < win.term:
                template = (
                    "{rival} hasn't heard about <term> {term}, so it's still acting as the <leader> of term "
                    "{own}."
                )
            if rival not in win.servers:
                me = self._naming.mentions(win.servers)
                yield say(template, me=me, rival=self._name(rival), own=own, term=win.term)

    def _election(self) -> Iterator[MoveResult]:
        """Tell how far a candidate has come. For a request of its earlier election, only tell the answer."""
        move, moment = self._move, self._moment
        voting = why.START_ELECTION, why.RESEND_VOTE_REQUESTS, why.COUNT_VOTE, why.NOTE_REFUSAL
        is_voting = any(record.has(*voting) for _, record in move.records)
        if not (is_voting and (election := shown_election(moment))):
            return
        number = max([move.first, *(vote.number for vote in election.answers.values())])
        if election.prospect is Prospect.REPLACED:
            yield MoveResult(number)
            return
        refusing = [voter for voter, vote in election.answers.items() if not vote.is_granted]
        refusing.sort(key=lambda voter: election.answers[voter].number < move.first)
        if refusing and (argument := defeat_argument(moment, election.candidate, refusing)):
            yield MoveResult(number, argument.phrase, argument.section, argument)
        yield MoveResult(number, prospect_sentence(move, election), "§5.2, §5.4.1")

    # Logs

    def _standing(self, change: Change) -> Text:
        """Say whether new entries are committed after the move, and why not."""
        last, it = change.entries[-1], "That entry" if change.entries[1:] else "It"
        if self._moment.committed.event_of(last.index, last.term) is not None:
            return say("{it} was already <committed>.", it=it)
        if change.kind is Kind.APPEND:
            new = f"entry {last.index}" if is_repeat(change) else "it"
            return say("No other server has {new} yet.", new=new)
        reason = why_uncommitted(self._moment, last.index, last.term)
        return paragraph(say("{it} isn't <committed> yet.", it=it), reason)

    def _old_term(self) -> Iterator[MoveResult]:
        """Say why an entry is not committed, although the move has brought it to a majority."""
        moment = self._moment
        for number, record, _ in reversed(self._received):
            assert isinstance(record.after, Host)
            leader = record.after.server
            counted_copy = record.find(why.COUNT_COPY)
            index = counted_copy.values.get("index") if counted_copy else None
            if not (isinstance(index, int) and isinstance(leader.role, Leader)):
                continue
            if not may_cite(moment, leader.id, "leader_commit_index"):
                continue
            is_open = index > moment.committed.last_index_in(leader.log)
            for entry in leader.log.slice(index, index) if is_open else ():
                servers = holders(entry, moment, moment.count)
                cluster = known_cluster(moment, leader.id)
                count = count_quorum(cluster, leader, Counted.COPIES, agreed=servers)
                if entry.term != leader.current_term and count.is_reached:
                    has_own = leader.log.last_term == leader.current_term
                    sentence = say(
                        "{count} of {voters} {noun} have {entry}, but it isn't <committed>. It's from <term> "
                        "{term}, and {me} only counts copies of entries from its own term, {own}"
                        + ("." if has_own else ". {me} doesn't have an entry from that term yet."),
                        count=len(count.agreed),
                        voters=len(count.voters),
                        noun="servers" if len(count.voters) == len(self._hosts) else "voters",
                        entry=entries_words([entry]),
                        term=entry.term,
                        me=self._name(leader.id),
                        own=leader.current_term,
                    )
                    yield MoveResult(number, sentence, "§5.4.2")

    def _changed_logs(self) -> list[int]:
        """Return the numbers of the events in which a message changed a log."""
        kinds = Kind.APPEND, Kind.COPY, Kind.DELETION, Kind.INSTALL, Kind.SNAPSHOT
        return [
            number for number, record, _ in self._received if not kinds_of(record).isdisjoint(kinds)
        ]

    # Clients

    def _missing_results(self, commit: Change) -> Iterator[MoveResult]:
        """Say which clients learn nothing of a commit, because the move has lost or held their results."""
        reach, records = self._move.act.reach, self._move.records
        if reach is None or reach.mishap not in OF_RESULT:
            return
        flights = (flight for _, record in records for flight in record.flights)
        clients = {flight.target for flight in flights if flight.target < 0}
        losses = [at for at, record in records if isinstance(record.event, Lost)]
        if clients:
            template = "But the result for {clients} "
            template += "was lost." if reach.mishap is Mishap.LOSE_RESULT else "is being held."
            template += " Without a result, a <client> can only wait or retry."
            remark = say(template, clients=self._naming.mentions(clients))
            sentence = paragraph(ChangeText(commit, self._moment).sentence, remark)
            yield MoveResult(losses[-1] if losses else commit.number, sentence, "§8")

    def _read_at_follower(self) -> Iterator[MoveResult]:
        """Tell that a server has left a read to the leader, and what its own answer would risk."""
        for number, record, client in self._received:
            because = record.find(why.SEND_TO_LEADER) or record.find(ASK_READ_INDEX)
            if not (because and (risk := local_read_risk(self._moment, number))):
                continue
            assert isinstance(record.after, Host)
            leader = record.after.server.leader_id
            case = "move" if leader or because.reason is ASK_READ_INDEX else "move_without_leader"
            template = words_for(because.reason).cases[case]
            names = {"me": record.part, "client": client, "leader": leader}
            sentence = say(template, **{key: self._name(at) for key, at in names.items() if at})
            yield MoveResult(number, paragraph(sentence, risk), "§8")

    def _skipped_repeat(self, commit: Change) -> Iterator[MoveResult]:
        """Say that a leader has committed a repeated request, but has not executed it again."""
        leader, last = self._hosts[self._moment.branch[commit.number].part], commit.entries[-1]
        if last.command and last.index in skipped_indexes(self._moment, leader):
            template = "{me} <committed> {client}'s duplicate request"
            if commit.entries[1:]:
                template += " along with the entries before it. It skipped the duplicate"
            else:
                template += " but skipped it"
            template += " because the serial number shows that {command} was already executed."
            sentence = say(
                template + " The result stays the same.",
                me=self._name(leader.id),
                client=self._name(last.command.client),
                command=quoted_command(last.command.text),
            )
            yield MoveResult(commit.number, sentence, "§8", change=commit)

    # The network, and moves that change no log

    def _rejection(self) -> Iterator[MoveResult]:
        """On a slide, tell the rejection with which a move ends, or that the leader goes back."""
        has_loss = any(isinstance(record.event, Lost) for _, record in self._move.records)
        if self._moment.staging.is_slide and not (has_loss or self._changed_logs()):
            for number, record, _ in self._received[-1:]:
                if record.has(why.REJECT_MISSING, why.REJECT_MISMATCH, why.BACK_OFF):
                    yield MoveResult(number)

    def _mishap(self) -> Iterator[MoveResult]:
        for number, record in self._move.records:
            event, after = record.event, record.after
            held = [flight for flight in record.flights if isinstance(flight, HeldFlight)]
            if isinstance(event, Lost):
                yield MoveResult(number, self._losses(event.flight), "§5.1")
                continue
            if held and self._moment.staging.hides_moves:
                flight = held[0]
                template = "The network is delaying {source}'s message to {target}."
            elif held:
                flight = held[0]
                template = "{source}'s message to {target} is waiting for you to deliver it."
            elif isinstance(after, Host) and has_held_write(after):
                template = "{me} is still writing to disk, so it hasn't responded yet."
                yield MoveResult(number, say(template, me=self._name(after.id)), "Figure 2")
                continue
            else:
                continue
            ends = {"source": self._name(flight.source), "target": self._name(flight.target)}
            yield MoveResult(number, say(template, **ends), "§5.1")

    def _losses(self, first: Flight) -> Text:
        """Tell a lost message, together with the move's other losses from its sender or to its receiver."""
        events = (record.event for _, record in self._move.records)
        lost = [event.flight for event in events if isinstance(event, Lost)]
        sources = sorted({flight.source for flight in lost if flight.target == first.target})
        targets = sorted({flight.target for flight in lost if flight.source == first.source})
        template = "{source}'s message was lost before it reached {target}."
        if sources[1:]:
            template = "The messages from {source} were lost before they reached {target}."
            targets = [first.target]
        elif targets[1:]:
            template = "{source}'s messages were lost before they reached {target}."
        names = self._naming.mentions
        return say(template, source=names(sources), target=names(targets))

    def _quiet_results(self) -> Iterator[MoveResult]:
        for number, record in self._move.records:
            if isinstance(record.after, Client) and record.after.operation is None:
                yield MoveResult(number)
        yield from map(self._told, reversed(self._of_kind(Kind.KNOWN_COMMIT)))

    def _heartbeat(self) -> Iterator[MoveResult]:
        """Tell a request that changed no log: what it changed instead, or why it changed nothing."""
        moment, secrecy = self._moment, self._moment.secrecy
        heard = [
            Change(Kind.DECISION, number, record, (record.part,), because)
            for number, record, _ in self._received
            if (because := record.find(why.HEAR_HEARTBEAT, why.FOLLOW_LEADER))
        ]
        if not heard or self._changed_logs() or self._of_kind(Kind.APPEND):
            return
        changes = self._of_kind(Kind.TERM, Kind.LOST_VOTE, *NEW_ROLES) or heard
        if secrecy.hides_conclusions or secrecy.precedes_terms or not secrecy.shows("roles"):
            changes = []
        elif hides_rules(moment):
            changes = [change for change in changes if change.kind not in REVEALING]
        texts = (ChangeText(change, moment) for change in changes)
        sentence = say(
            "{servers} heard from the <leader>, {leader}.",
            leader=self._name(heard[0].source),
            servers=self._naming.mentions({change.record.part for change in heard}),
        )
        told = Voice(self._naming).tell(*shared(text.worded(text.wording.past) for text in texts))
        yield MoveResult(
            heard[0].number,
            paragraph(
                sentence, told if secrecy.shows("heartbeats") else told.without("heartbeats")
            ),
            "§5.2",
        )
