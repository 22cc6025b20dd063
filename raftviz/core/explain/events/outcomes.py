"""The title and the headline of an event: short texts that say what happened.

Both consist of the first sentences of the reasons for the event (``reason_title``).
"""

import re
from collections.abc import Iterable

import attrs
from msgspec.structs import replace

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.context import MINOR_REASONS
from raftviz.core.changes.detection import changes_of
from raftviz.core.explain.event_words.action_text import naming_targets
from raftviz.core.explain.event_words.bug_text import reasons_with_values
from raftviz.core.explain.event_words.change_text import ChangeText
from raftviz.core.explain.event_words.change_words import KNOWN_ENTRIES
from raftviz.core.explain.event_words.clauses import (
    EventClause,
    Voice,
    as_sentence,
    join_clauses,
    shared,
)
from raftviz.core.explain.event_words.copy_tally import unknown_commit_words
from raftviz.core.explain.event_words.entry_words import distinct_entries_words
from raftviz.core.explain.event_words.event_text import event_sentence
from raftviz.core.explain.event_words.retry_text import client_retry_sentence, retry_sentence
from raftviz.core.explain.event_words.sent_requests import announced_commit
from raftviz.core.explain.event_words.site_text import site_sentence
from raftviz.core.explain.events.facts import fact_sentence
from raftviz.core.explain.events.milestone_text import band_sentence, milestone_words
from raftviz.core.explain.events.subject import MISTAKE
from raftviz.core.explain.findings.copies import known_entries
from raftviz.core.explain.harms.conflicts import harm_sentence, violation_since
from raftviz.core.explain.majorities.argument import MajorityArgument
from raftviz.core.explain.majorities.elections import refusal_argument
from raftviz.core.explain.moves.result_text import move_result
from raftviz.core.explain.moves.side_results import afterword
from raftviz.core.properties.blocked_election import blocked_election
from raftviz.core.properties.properties import Violation
from raftviz.core.reason_words.table import reason_phrase, reason_template, reason_title, words_for
from raftviz.core.scenario.action_grammar import link_words
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.milestones import Milestone, MilestoneKind, milestone_at
from raftviz.core.session.moves import PlayedMove, last_move, rests
from raftviz.core.session.significance import matters
from raftviz.core.session.steps import last_step
from raftviz.core.sim.actions.moves import Whiteboard
from raftviz.core.sim.actions.types import Cut, Restore
from raftviz.core.sim.all_reasons import ALL_REASONS
from raftviz.core.sim.events import ActionPerformed, Lost
from raftviz.core.sim.fault_reasons import PARTITION
from raftviz.core.sim.history import Moment, Record, hosts_at
from raftviz.core.sim.host import Host
from raftviz.core.sim.members import members_at
from raftviz.core.sim.moment_counts import event_counts, known_cluster
from raftviz.core.sim.quorum_counts import Counted, count_quorum
from raftviz.core.sim.secrecy.rules import Viewpoint
from raftviz.core.sim.secrecy.viewpoint import asked_flight
from raftviz.core.sim.units import NEVER
from raftviz.raft import reasons as why
from raftviz.raft.addresses import Naming
from raftviz.raft.extensions.reasons import ANSWER_READS
from raftviz.raft.messages import AppendEntriesRequest, InstallSnapshotRequest
from raftviz.raft.reasons import COUNT_VOTE, Explanation, cited_sections
from raftviz.raft.sentences import (
    ENTRY_NUMBER,
    Phrase,
    Text,
    as_phrase,
    paragraph,
    say,
    split_reason,
)
from raftviz.raft.server import Follower
from raftviz.raft.state_machine import command_words
from raftviz.system.plurals import counted

_MOST_WORDS = 15
"""A longer headline loses its reason to the quiet line below it."""

_OWN_START = re.compile(r"\{(?!me\}'s disk)")

_SIDE_EFFECTS = why.STEP_DOWN, why.FOLLOW_LEADER, why.SEND_HEARTBEAT
"""A title omits these reasons if its event has others."""

_RANK = {reason: rank for rank, reason in enumerate(ALL_REASONS)}
"""The importance of each reason. The most important reason has the lowest number."""


@attrs.frozen
class Headline:
    """A sentence about an event. ``section`` is a section of the paper, or "" if there is none."""

    phrase: Phrase = attrs.field(converter=as_phrase)
    section: str
    violation: Violation | None = None
    argument: MajorityArgument | None = None
    events: tuple[int, ...] = ()
    """In a wave, the events that the first sentence tells. The last one is the subject of the step."""
    reason: why.Reason | None = None
    """In a wave, the reason of the subject that the first sentence tells. An event can have several."""

    @property
    def sentence(self) -> str:
        """The text of the sentence."""
        return str(self.phrase)

    @property
    def lines(self) -> tuple[Phrase, Phrase]:
        """The first sentence, and the others. The reason in a long first sentence moves to the others."""
        first, *others = self.phrase.items or (self.phrase,)
        if len(str(first).split()) <= _MOST_WORDS:
            return first, paragraph(*others)
        fact, reason = split_reason(first)
        return fact, paragraph(as_sentence(reason), *others)

    @property
    def is_violation(self) -> bool:
        """Whether the sentence is about a violated property, and not only about a safe difference from Raft."""
        return self.violation is not None and not self.violation.is_difference


def outcome(record: Record, naming: Naming) -> Phrase:
    """Return the title of an event, which joins its main reasons, without a full stop at the end.

    Some reasons are not about a server or a client, but about the network or a disk. Then the
    description of the event says more, for example which link was cut.
    """
    own = [it for it in _without_minor(record) if _OWN_START.match(reason_template(it))]
    main = [because for because in own if because.reason not in _SIDE_EFFECTS] or own
    told = [reason_title(because).clause for because in main]
    return join_clauses(told) if told else event_sentence(record, naming).clause


def is_minor(record: Record) -> bool:
    """Return whether an event has no reason, or only reasons such as “learned nothing new”."""
    return all(explanation.reason in MINOR_REASONS for explanation in record.because)


def _without_minor(record: Record) -> tuple[Explanation, ...]:
    because = reasons_with_values(record)
    return (
        tuple([explanation for explanation in because if explanation.reason not in MINOR_REASONS])
        or because
    )


def headline(record: Record, naming: Naming) -> Headline:
    """Return the sentence that the window shows below the cluster diagram.

    It says only the most important reason. A click on the sentence opens the whole explanation.
    """
    if not record.because:
        return Headline(_link_change(record, naming) or event_sentence(record, naming), "")
    because = _main_reason(record)
    if because.reason is why.GRANT_VOTE and _compares_no_entries(record):
        because = because.marked("fact")
    section = _section(because)
    if because.reason.id == MISTAKE:
        return Headline(reason_phrase(because), section)
    if isinstance(record.event, Lost):
        return Headline(event_sentence(record, naming), section)
    if because.reason is why.HEAR_HEARTBEAT and (known := known_entries(record)):
        values = {"entries": distinct_entries_words(known)}
        sentence = Voice(naming).tell(EventClause((record.part,), KNOWN_ENTRIES.past, values))
        return Headline(sentence, "§5.3")
    if because.reason in (why.SEND_HEARTBEAT, why.RESEND_ENTRIES) and (
        sent := _sent_requests(record, naming)
    ):
        return sent
    return Headline(
        say("{title}.", title=_with_content(reason_title(because).clause, record)).of_kind(
            because.reason.id
        ),
        section,
    )


def _sent_requests(record: Record, naming: Naming) -> Headline | None:
    """Say what the requests of a leader contain, unless they are only its regular heartbeats."""
    leader = naming.mention(record.part)
    with_entries, empty = set[int](), set[int]()
    for flight in record.flights:
        if isinstance(flight.message, InstallSnapshotRequest):
            template = (
                "{leader} no longer had the entries {follower} needed, so it sent its snapshot."
            )
            return Headline(
                say(template, leader=leader, follower=naming.mention(flight.target)), "§7"
            )
        if isinstance(flight.message, AppendEntriesRequest) and "entries" not in flight.unknown:
            (with_entries if flight.message.entries else empty).add(flight.target)
    if with_entries:
        template = "{leader} sent entries to {with_entries}"
        template += "[ and a <heartbeat> to {empty}]." if empty else "."
    elif empty and record.has(why.RESEND_ENTRIES):
        template = "{leader} sent a <heartbeat> to {empty}."
    else:
        return None
    sentence = say(
        template,
        leader=leader,
        with_entries=naming.mentions(with_entries),
        empty=naming.mentions(empty),
    )
    return Headline(sentence.of_kind(_main_reason(record).reason.id), "§5.3")


def _link_change(record: Record, naming: Naming) -> Text:
    """If an action has cut or restored a link, report this. “Cut the link” would read like an instruction."""
    event = record.event
    if (
        not isinstance(event, ActionPerformed)
        or event.note
        or not isinstance(event.act, Cut | Restore)
    ):
        return ""
    act = event.act
    link = naming_targets(link_words(act.source, act.target, act.both, naming), act)
    return say(
        "The link {link} was {done}.", link=link, done="cut" if isinstance(act, Cut) else "restored"
    )


def _compares_no_entries(record: Record) -> bool:
    """Return whether the log of a voter is empty, so that it is no reason for the vote."""
    host = record.before
    return isinstance(host, Host) and not host.unknown and not host.server.log.last_index


def moment_headline(moment: Moment, violations: Iterable[Violation]) -> Headline:
    """Return the sentence about the last event before a moment, or about a property that it violated."""
    if viewpoint := moment.secrecy.viewpoint:
        return Headline(_arrival(moment, viewpoint), "")
    if not moment.secrecy.hides_explanations and (move := last_move(moment)):
        return _move_headline(move, [*violations])
    return single_event_headline(moment, violations)


def _move_headline(move: PlayedMove, violations: list[Violation]) -> Headline:
    """Return the result of a move, or the sentence about its last message while it is still running."""
    moment = move.end
    if not rests(moment) and not isinstance(move.act, Whiteboard):
        return single_event_headline(last_step(moment), violations)
    if shown := violation_since(move.first, moment, violations):
        return violation_headline(moment, shown)
    result = move_result(move)
    if result.sentence:
        told = Headline(result.sentence, result.section, argument=result.argument)
    else:
        told = single_event_headline(moment_after(moment, result.number + 1), ())
    # The usual sentence about a withheld commit already says what the leader waits for.
    is_said = not result.sentence and moment.branch[result.number].has(why.HOLD_COMMIT)
    after = "" if is_said else afterword(move, result, told.phrase)
    if result.before or after:
        told = attrs.evolve(told, phrase=paragraph(result.before, told.phrase, after))
    if retry := client_retry_sentence(move):
        return attrs.evolve(told, phrase=paragraph(retry, told.phrase))
    return told


def explained_count(moment: Moment) -> int:
    """Return the number of events up to the one that the sentence at this moment is about."""
    move = last_move(moment)
    if move is None:
        return moment.count
    return move_result(move).number + 1 if rests(moment) else last_step(moment).count


def single_event_headline(moment: Moment, violations: Iterable[Violation]) -> Headline:
    """Return the sentence about the last event before a moment, even if it is only a part of a move."""
    violation = violation_since(moment.count - 1, moment, violations)
    if violation and not moment.secrecy.hides_harm:
        return violation_headline(moment, violation)
    if moment.last is not None:
        milestone = milestone_at(moment.history, moment.branch, moment.count - 1)
        return milestone_headline(moment, milestone)
    recording = moment.history.recording
    if recording is not None and not recording.complete:
        return Headline("The history starts here. Earlier events are unknown.", "")
    return Headline(say("Every server is waiting for a <heartbeat> from a <leader>."), "§5.2")


def violation_headline(moment: Moment, violation: Violation) -> Headline:
    """Return the sentence about a harm, or about a safe difference from Raft."""
    if violation.is_difference:
        sentence = say("{heading}: {account}", heading=violation.heading, account=violation.account)
    else:
        sentence = harm_sentence(moment, violation).of_kind(MilestoneKind.VIOLATION.name)
    return Headline(sentence, "", violation)


def _arrival(moment: Moment, viewpoint: Viewpoint) -> Text:
    from raftviz.core.explain.rule_checks.decision_text import message_text  # noqa: PLC0415 - only needed for decisions

    if flight := asked_flight(moment):
        receiver = moment.state.hosts[flight.target].server
        return message_text(flight, viewpoint.decision, receiver, moment.secrecy.untaught)
    return say(
        "You can only see what {server} knows.", server=moment.naming.mention(viewpoint.server)
    )


def milestone_headline(moment: Moment, milestone: Milestone | None) -> Headline:
    """Return the sentence about the last event before a moment. ``milestone`` is that of this event."""
    record = moment.branch[moment.count - 1]
    if moment.secrecy.hides_explanations:
        return Headline(fact_sentence(record, milestone, moment), "")
    if argument := refusal_argument(moment, milestone):
        return Headline(argument.phrase, argument.section, argument=argument)
    if milestone and (sentence := band_sentence(milestone, moment)):
        section = _section(_main_reason(record)) if record.because else ""
        section = milestone_words(milestone, moment).section or section
        return Headline(as_phrase(sentence).of_kind(milestone.kind.name), section)
    return event_headline(moment)


def event_headline(moment: Moment) -> Headline:
    """Return the sentence about the reasons of the last event before a moment."""
    record = moment.branch[moment.count - 1]
    if of_site := site_sentence(moment.branch, moment.count - 1, moment.naming):
        return Headline(of_site, "")
    parted = record.find(PARTITION)
    if parted and "exception" not in parted.values and (sentence := _changed_quorums(moment)):
        return Headline(
            words_for(PARTITION).plain if moment.secrecy.hides_conclusions else sentence, ""
        )
    if record.has(why.SEND_HEARTBEAT) and (retry := retry_sentence(moment, moment.count - 1)):
        return Headline(retry, "§5.1")
    return (
        _unknown_commit(moment, record)
        or _as_in_wave(moment, record)
        or _heartbeat_headline(moment, record)
        or headline(_with_needed_votes(moment, record), moment.naming)
    )


def _as_in_wave(moment: Moment, record: Record) -> Headline | None:
    """If a server refuses its vote or confirms a read, say so in the words of a wave."""
    for change in changes_of(record, moment.count - 1):
        because = change.because
        is_told = because and (change.kind is Kind.REFUSAL or because.reason is ANSWER_READS)
        if because and is_told and because.reason is _main_reason(record).reason:
            text = ChangeText(change, moment)
            if text.clause:
                return Headline(text.with_reason.of_kind(because.reason.id), _section(because))
    return None


def _heartbeat_headline(moment: Moment, record: Record) -> Headline | None:
    """If a leader sends only heartbeats, and they bring a commit to some followers, say so."""
    if not record.has(why.SEND_HEARTBEAT) or len(record.because) > 1:
        return None
    hosts, statements = hosts_at(moment), []
    for flight in record.flights:
        request = flight.message
        if not isinstance(request, AppendEntriesRequest) or request.entries or flight.unknown:
            return None
        statement = None if hosts[flight.target].unknown else announced_commit(flight, moment)
        if statement and matters(flight, moment):
            statements.append(statement)
    if not statements:
        return None
    sentence = Voice(moment.naming).tell(*shared(statements))
    return Headline(sentence.of_kind(why.SEND_HEARTBEAT.id), "§5.3")


def _with_needed_votes(moment: Moment, record: Record) -> Record:
    """Let a counted vote name what a changed rule needs. The algorithm cannot, because the rule may be secret."""
    vote = record.find(COUNT_VOTE)
    count = event_counts(moment, record).get(Counted.VOTES) if vote else None
    if not (vote and count and count.is_changed and count.is_plain):
        return record
    needed = count.needed_text if count.members.outgoing else count.groups[0].needed
    exact = replace(vote, values={**vote.values, "majority": needed}, wording=None)
    return replace(record, because=tuple(exact if old is vote else old for old in record.because))


def _changed_quorums(moment: Moment) -> Text:
    """Say what a side of a partition needs. If it needs a majority, return an empty text."""
    members = members_at(moment).configuration
    counts = {
        tuple(
            count_quorum(
                known_cluster(moment, host.id), host.server, what, agreed=(), members=members
            )
            for what in (Counted.VOTES, Counted.COPIES)
        )
        for host in hosts_at(moment).values()
    }
    if all(count.needs_majority for pair in counts for count in pair):
        return ""
    (votes, copies), *others = counts
    if others or members.outgoing or not (votes.is_plain and copies.is_plain):
        return words_for(PARTITION).plain
    noun = "server" if len(votes.voters) == len(hosts_at(moment)) else "voter"
    return say(
        words_for(PARTITION).cases["other_quorums"],
        votes=counted(votes.groups[0].needed or 0, noun),
        copies=copies.needed_text,
    )


def _unknown_commit(moment: Moment, record: Record) -> Headline | None:
    """If a leader cannot commit an entry that an earlier leader has committed, say that it does not know this."""
    because = _main_reason(record) if record.because else None
    if because is None or because.reason is not why.HOLD_COMMIT or because.form != "usual":
        return None
    index, term = because.values.get("index"), because.values.get("entry_term")
    if not (isinstance(index, int) and isinstance(term, int)):
        return None
    if moment.branch.committed(moment.count - 1).event_of(index, term) is None:
        return None
    sentence = unknown_commit_words(moment.naming.mention(record.part), index, term)
    return Headline(_with_content(sentence, record), _section(because))


def _main_reason(record: Record) -> Explanation:
    if len(record.because) == 1:
        return reasons_with_values(record)[0]
    return min(
        _without_minor(record),
        key=lambda explanation: _RANK.get(explanation.reason, len(_RANK)),
    )


def _section(because: Explanation) -> str:
    return cited_sections(because.reason.section)[0]


def _with_content(sentence: Phrase, record: Record) -> Phrase:
    """Add the content of the first entry in the sentence: “S1 committed entry 4 (x=1)”."""
    named = next((part for part in sentence.walk() if part.kind == ENTRY_NUMBER), None)
    if named is None:
        return sentence
    (index,) = named.entries
    # If the server has replaced the entry, the sentence is about the old entry.
    for host in (record.before, record.after):
        if isinstance(host, Host):
            for entry in host.server.log.slice_with_compacted(index, index):
                content = "new members" if entry.configuration else command_words(entry.text)
                return sentence.replaced(named, Phrase((named, f" ({content})")))
    return sentence


_SOON_US = 10_000_000
"""Lessons in which only the student starts elections have longer timeouts."""


def protection_note(moment: Moment) -> str:
    """If followers block an election to protect their leader, say so, unless this could answer a question."""
    secrecy = moment.secrecy
    if not secrecy.shows_forecasts or secrecy.precedes_terms or moment.history.is_bug_hunt:
        return ""
    return str(blocked_election(moment))


def silence(moment: Moment) -> str:
    """If the leader has stopped, say that its heartbeats are missing, and whose timer expires next.

    Return an empty text if another server is already a candidate, or if messages from the leader
    can still reset the timers.
    """
    state, cluster = moment.state, moment.history.settings.cluster
    running = [host for host in state.hosts.values() if host.is_up]
    leader = max(((h.server.current_term, h.server.leader_id) for h in running), default=(0, 0))[1]
    if (
        leader not in state.hosts
        or state.network.is_whiteboard
        or moment.secrecy.hides_cluster
        or not moment.secrecy.shows("heartbeats")
        or state.hosts[leader].is_up
        or not all(isinstance(host.server.role, Follower) for host in running)
        or any(
            flight.source == leader
            and isinstance(flight.message, AppendEntriesRequest | InstallSnapshotRequest)
            for flight in state.flights.values()
        )
    ):
        return ""
    voters = (h for h in running if cluster.configuration_of(h.server).has_vote(h.id))
    timers = [(host.timer_us, host.id) for host in voters if "timer" not in host.unknown]
    expires, first = min(timers, default=(NEVER, 0))
    is_soon = expires - moment.time_us < _SOON_US
    is_secret = not moment.secrecy.shows_forecasts
    next_timer = (
        f" {moment.naming.name(first)} will time out next." if is_soon and not is_secret else ""
    )
    return f"{moment.naming.name(leader)}'s heartbeats have stopped.{next_timer}"
