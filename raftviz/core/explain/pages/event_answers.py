"""Ask the headline's question about an event, and end its answer with the deciding check."""

from msgspec.structs import replace

from raftviz.core.changes.change import INTERRUPTIONS, Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.explain.causes.lost_entries import lost_entries_words
from raftviz.core.explain.causes.setting_causes import setting_causes
from raftviz.core.explain.events.outcomes import event_headline
from raftviz.core.explain.events.wave_text import wave_clauses
from raftviz.core.explain.findings.copies import holders
from raftviz.core.explain.pages.answer import WhyAnswer, WhySentence
from raftviz.core.explain.pages.backgrounds import (
    background_of,
    compared_entries,
    main_change,
    rivals,
)
from raftviz.core.explain.pages.roots import RootLookup, of_causes, together
from raftviz.core.explain.wordings import count_text
from raftviz.core.explain.wordings.bug_text import titled_reasons
from raftviz.core.explain.wordings.change_text import ChangeText
from raftviz.core.explain.wordings.clauses import Voice
from raftviz.core.explain.wordings.entry_words import entries_words
from raftviz.core.explain.wordings.event_text import event_sentence
from raftviz.core.reason_words.table import reason_phrase, reason_title, say_about, words_for
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.milestones import MilestoneKind, milestone_at
from raftviz.core.session.waves import wave_at
from raftviz.core.sim.events import Acted, Lost, TimedOut
from raftviz.core.sim.fault_reasons import APPOINTED, PARTITION
from raftviz.core.sim.host import Host
from raftviz.core.sim.split_vote import split_votes
from raftviz.core.sim.units import duration_words
from raftviz.raft import reasons as why
from raftviz.raft.extensions.reasons import ANSWER_READS
from raftviz.raft.messages import RequestVoteRequest
from raftviz.raft.sentences import NOTHING_SAID, Phrase, paragraph, say, split_reason

BY_ACTION = "You or a scenario performed this action."

_QUESTIONS = {
    Kind.CRASH: "crash",
    Kind.RESTART: "restart",
    Kind.WIN: "win the <election>[ of <term> {term}]",
    Kind.STEP_DOWN: "step down",
    Kind.DELETION: "delete {entries}",
    Kind.COMMIT: "<commit> {entries}",
    Kind.ELECTION: "start an <election>[ in <term> {term}]",
    Kind.PRE_ELECTION: "ask for pre-<votes>",
    Kind.INSTALL: "install a snapshot",
    Kind.REFUSAL: "refuse to <vote> for {other}",
    Kind.PRE_REFUSAL: "refuse {other} a pre-<vote>",
    Kind.REJECTION: "reject the request of {other}",
    Kind.REDIRECT: "reject {command}",
    Kind.VOTE: "<vote> for {candidate}",
    Kind.PRE_VOTE: "grant {other} a pre-<vote>",
    Kind.APPEND: "append {entries}",
    Kind.COPY: "append {entries}",
    Kind.GIVE_UP: "give up {its} <election>{s}",
    Kind.KNOWN_COMMIT: "mark {entries} as <committed>",
    Kind.SNAPSHOT: "take a snapshot",
    Kind.TERM: "move to <term> {term}",
}
"""What follows “Why did S1”. For other changes, the question quotes the headline."""

_SAID_BY_TITLE = (
    why.START_ELECTION, why.REFUSE_VOTE_ALREADY_VOTED, why.NOTE_REFUSAL, why.BACK_OFF, why.LEADER_APPENDS,
)  # fmt: skip
"""The further sentences of these reasons would only repeat the rule or the background."""


def event_answer(lookup: RootLookup) -> WhyAnswer:
    """Return the answer about an event, and about the other servers that its headline names."""
    number, moment = lookup.number, lookup.moment
    change, companions, headline = _headline_change(lookup)
    root, way = background_of(lookup, change)
    question, check = _question(lookup, change), _check(lookup, change)
    if not question:
        fact = split_reason(headline.items[0])[0]
        question = say("{fact} Why?", fact=fact)
        # Further sentences build on the first one, so only a check that says nothing else can go.
        if str(check) == str(fact) or change.kind is Kind.REQUEST:
            check = NOTHING_SAID
    if isinstance(lookup.record.event, Acted) and not way:
        way = WhySentence(say(BY_ACTION), (number,))
    check = check or (
        NOTHING_SAID
        if isinstance(lookup.record.event, Acted)
        else event_sentence(lookup.record, lookup.naming)
    )
    because = change.because or next(iter(lookup.record.because), None)
    rule = because.reason.rule if because else ""
    if others := {*change.servers} - {lookup.record.part}:
        check = paragraph(
            check, say("{others} followed the same rule.", others=moment.naming.mentions(others))
        )
    milestone = milestone_at(moment.history, moment.branch, number)
    joins = change.kind is Kind.ELECTION and lookup.record.part in split_votes(
        moment.history, moment.branch, number + 1
    )
    if joins or (milestone and milestone.kind is MilestoneKind.TIE):
        way = rivals(lookup, change.term, moment.servers)[1]
        check = paragraph(check, count_text.split_vote_words(change, moment))
    check = paragraph(check, *lost_entries_words(lookup.past, number, lookup.record))
    root = together(of_causes(setting_causes(lookup.past, number)), root)
    sentences = root, way, WhySentence(check, (number, *companions))
    return WhyAnswer(question, sentences, number, rule, compared_entries(lookup, change))


def _headline_change(lookup: RootLookup) -> tuple[Change, list[int], Phrase]:
    """Return the change that a headline tells with all its servers, the events of the others, and its words."""
    number, main = lookup.number, main_change(lookup)
    after = moment_after(lookup.moment, number + 1)
    wave = None if after.network.is_whiteboard else wave_at(after)
    clauses = wave_clauses(wave) if wave else []
    for clause in clauses:
        for change in clause.changes:
            if change.number != number or not (clause is clauses[0] or change.kind is main.kind):
                continue
            headline = Voice(lookup.naming).tell(clause)
            if not clause.who or change.kind not in _QUESTIONS:
                return (
                    replace(main, kind=change.kind) if change.kind is Kind.RESEND else main,
                    [],
                    headline,
                )
            others = [other.number for other in clause.changes if other.servers != change.servers]
            return replace(change, servers=tuple(sorted(clause.who))), others, headline
    if clauses and not clauses[0].changes and lookup.record.has(why.SEND_HEARTBEAT):
        kind = Kind.RESEND if "entries" in clauses[0].values else main.kind
        return replace(main, kind=kind), [], Voice(lookup.naming).tell(clauses[0])
    return main, [], event_headline(after).phrase


def _question(lookup: RootLookup, change: Change) -> Phrase:
    text, voice = ChangeText(change, lookup.moment), Voice(lookup.naming)
    is_unelected = change.record.has(why.STAY_LEADER, APPOINTED)
    if change.kind in _QUESTIONS and text.wording.past and not is_unelected:
        return voice.phrase(text.worded("Why did {me} " + _QUESTIONS[change.kind] + "?"))
    if _counts_vote(change):
        return voice.phrase(text.worded(words_for(why.COUNT_VOTE).cases["question"]))
    is_partition = change.record.has(PARTITION)
    return say(words_for(PARTITION).cases["question"]) if is_partition else NOTHING_SAID


def _counts_vote(change: Change) -> bool:
    because = change.because
    return because is not None and because.reason is why.COUNT_VOTE and because.form == "usual"


def _check(lookup: RootLookup, change: Change) -> Phrase:  # noqa: PLR0911 - one return for each case
    """Return the recorded reason of a change, with the values that decided."""
    record, because = lookup.record, change.because
    after = moment_after(lookup.moment, lookup.number + 1)
    text = ChangeText(replace(change, servers=(record.part,)), after)
    if isinstance(record.event, Lost) or not record.because:
        return event_sentence(record, lookup.naming)
    if change.kind is Kind.RESEND:
        return say("A <leader> keeps sending entries until the follower confirms them.")
    if record.has(PARTITION) or _counts_vote(change):
        return event_headline(after).phrase
    if change.kind in INTERRUPTIONS:
        return paragraph(
            *(item for reason in record.because for item in reason_phrase(reason).items[:2])
        )
    if because and because.reason is ANSWER_READS and count_text.read_count(change, after):
        return text.with_reason
    if because is None or count_text.is_unusual(record, after) or change.kind is Kind.DECISION:
        return paragraph(*(reason_phrase(reason) for reason in titled_reasons(record)))
    return _usual_check(lookup, text, because)


def _usual_check(lookup: RootLookup, text: ChangeText, because: why.Explanation) -> Phrase:
    """Shorten a recorded reason to its check, and add the values that its sentences omit."""
    record, change, cases = lookup.record, text.change, words_for(because.reason).cases
    if because.form not in ("usual", "retry"):
        return reason_phrase(because)
    if change.kind in (Kind.WIN, Kind.COMMIT, Kind.STEP_DOWN, Kind.GIVE_UP):
        return paragraph(
            text.with_reason, text.remark.items[0] if change.kind is Kind.WIN else text.remark
        )
    if change.kind is Kind.DELETION and because.reason is why.REPLACE_ENTRIES:
        old = change.entries[0]
        reason = lookup.say(
            cases["check"],
            fact=text.sentence.clause,
            index=old.index,
            old=old.term,
            other=change.source,
            new=(new := lookup.past.entry_at(lookup.number, old.index)) and new.term,
        )
        return paragraph(
            reason if new and change.source else reason_title(because), loss_words(lookup, change)
        )
    if isinstance(record.before, Host) and record.before.unknown.isdisjoint(("timer", "log")):
        if because.reason is why.START_ELECTION and isinstance(record.event, TimedOut):
            waited = duration_words(record.before.timer_us - record.before.timer_from_us)
            return paragraph(reason_title(because), say(cases["check"], waited=waited))
        if (
            because.reason is why.GRANT_VOTE
            and lookup.flight
            and not lookup.flight.unknown
            and isinstance(request := lookup.flight.message, RequestVoteRequest)
        ):
            log = record.before.server.log
            ends = {
                "last_index": log.last_index,
                "last_term": log.last_term,
                "their_index": request.last_log_index,
                "their_term": request.last_log_term,
            }
            return say_about(replace(because, values={**because.values, **ends}), cases["check"])
    return paragraph(*reason_phrase(because).items[: 1 if because.reason in _SAID_BY_TITLE else 2])


def loss_words(lookup: RootLookup, deletion: Change) -> Phrase:
    """Say how many servers had the first deleted entry, and whether it was committed."""
    moment, entry = lookup.moment, deletion.entries[0]
    words = count_text.loss_words(deletion, moment)
    if not words or moment.committed.event_of(entry.index, entry.term) is not None:
        return words
    servers = moment.history.servers_at(moment.branch, deletion.number)
    had = {*holders(entry, moment, deletion.number)}
    stored = together(lookup.creation(entry), lookup.copies(entry, servers))
    had |= {moment.branch[event].part for event in stored.events}
    template = "{count} of {all} <servers> had stored {entry}, and it was never <committed>."
    return say(template, count=len(had), all=len(servers), entry=entries_words([entry]))
