"""Ask the headline's question about an event, and end its answer with the deciding check."""

from msgspec.structs import replace

from raftviz.core.changes.change import Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.context import rank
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
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.milestones import MilestoneKind, milestone_at
from raftviz.core.session.waves import wave_at
from raftviz.core.sim.events import Acted, Lost
from raftviz.raft import reasons as why
from raftviz.raft.sentences import Phrase, paragraph, say, split_reason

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
    change, companions = _headline_change(lookup)
    root, way = background_of(lookup, change)
    if isinstance(lookup.record.event, Acted) and not way:
        way = WhySentence(say(BY_ACTION), (number,))
    question, check = _question(lookup, change), _check(lookup, change)
    because = change.because or next(iter(lookup.record.because), None)
    rule = because.reason.rule if because else ""
    if others := {*change.servers} - {lookup.record.part}:
        check = paragraph(
            check, say("The same applied to {others}.", others=moment.naming.mentions(others))
        )
    milestone = milestone_at(moment.history, moment.branch, number)
    if milestone and milestone.kind is MilestoneKind.TIE:
        root, way = rivals(lookup, change.term, moment.servers)
        check = paragraph(check, ChangeText(main_change(lookup), moment, milestone).sentence)
    check = paragraph(check, *lost_entries_words(lookup.past, number, lookup.record))
    root = together(of_causes(setting_causes(lookup.past, number)), root)
    sentences = root, way, WhySentence(check, (number, *companions))
    return WhyAnswer(question, sentences, number, rule, compared_entries(lookup, change))


def _headline_change(lookup: RootLookup) -> tuple[Change, list[int]]:
    """Return the change that a headline tells, with all its servers, and the events of the other servers."""
    number, moment, main = lookup.number, lookup.moment, main_change(lookup)
    after = moment_after(moment, number + 1)
    wave = None if after.network.is_whiteboard else wave_at(after)
    for clause in wave_clauses(wave) if wave else ():
        for change in clause.changes:
            if (
                change.number == number
                and change.kind in _QUESTIONS
                and rank(change) <= max(rank(main), Kind.COMMIT)
            ):
                others = [other for other in clause.changes if other.servers != change.servers]
                servers = tuple(sorted({other.record.part for other in clause.changes}))
                return replace(change, servers=servers), [other.number for other in others]
    return main, []


def _question(lookup: RootLookup, change: Change) -> Phrase:
    text = ChangeText(change, lookup.moment)
    if change.kind in _QUESTIONS and text.wording.past and not change.record.has(why.STAY_LEADER):
        return Voice(lookup.naming).phrase(
            text.worded("Why did {me} " + _QUESTIONS[change.kind] + "?")
        )
    headline = (
        text.sentence or event_headline(moment_after(lookup.moment, lookup.number + 1)).phrase
    )
    return say("{fact} Why?", fact=split_reason(headline.items[0])[0])


def _check(lookup: RootLookup, change: Change) -> Phrase:
    """Return the recorded reason of a change, with the values that decided."""
    record, because = lookup.record, change.because
    after = moment_after(lookup.moment, lookup.number + 1)
    text = ChangeText(replace(change, servers=(record.part,)), after)
    if isinstance(record.event, Lost) or not record.because:
        return event_sentence(record, lookup.naming)
    if record.part <= 0 or record.has(why.COUNT_VOTE) and change.kind is not Kind.WIN:
        return event_headline(after).phrase
    if because is None or count_text.is_unusual(record, after) or change.kind is Kind.DECISION:
        return paragraph(*(reason.phrase for reason in titled_reasons(record)))
    if because.template not in (because.reason.sentence, because.reason.retry):
        return because.phrase
    return _usual_check(lookup, text, because)


def _usual_check(lookup: RootLookup, text: ChangeText, because: why.Explanation) -> Phrase:
    match text.change.kind:
        case Kind.WIN | Kind.COMMIT | Kind.STEP_DOWN | Kind.GIVE_UP:
            return paragraph(text.with_reason, *text.remark.items[:1])
        case Kind.DELETION if because.reason is why.REPLACE_ENTRIES:
            template = "{fact}[, <because> {index:entry} had another <term> in the log of {other}]."
            reason = lookup.say(
                template,
                fact=text.sentence.clause,
                index=because.values["conflict"],
                other=text.change.source,
            )
            return paragraph(reason, loss_words(lookup, text.change))
    return paragraph(*because.phrase.items[: 1 if because.reason in _SAID_BY_TITLE else 2])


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
