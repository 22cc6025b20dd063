"""Answer *Why?* for anything that the user can select."""

from itertools import takewhile

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.explain.causes.setting_causes import effective_bugs
from raftviz.core.explain.harms.conflicts import violation_since
from raftviz.core.explain.pages.answer import WhyAnswer, WhySentence
from raftviz.core.explain.pages.client_answers import client_answer
from raftviz.core.explain.pages.event_answers import event_answer
from raftviz.core.explain.pages.roots import UNKNOWN, RootLookup, together
from raftviz.core.explain.pages.topics import TOPICS
from raftviz.core.explain.wordings.bug_text import bug_sentence
from raftviz.core.explain.wordings.clauses import as_sentence
from raftviz.core.explain.wordings.introduced_ideas import LATER_LESSON, shown_phrase
from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import Violation
from raftviz.core.session import selection
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.clients.client import DONE, Client
from raftviz.core.sim.history import Moment
from raftviz.core.sim.moment_counts import hides_rules
from raftviz.raft import reasons as why
from raftviz.raft.sentences import Phrase, as_phrase, capitalized, paragraph, say
from raftviz.system.text_rules import for_display

_PROVEN_SAFE = "This property only restates a rule of Raft. The changed rules are proven safe for this cluster."

_FORGOTTEN = Kind.LOST_VOTE, Kind.LOST_TERM, Kind.LOST_ENTRIES


def answer_for(
    causality: CausalityIndex, moment: Moment, subject: selection.Subject, checker: Checker | None
) -> WhyAnswer | None:
    """Return the answer as it may be shown at a moment. Return None if it is secret, or if no event explains the subject."""
    if moment.secrecy.hides_explanations:
        return None
    causality.extend()
    if isinstance(subject, selection.PickedQuestion):
        past = RunPast(causality, moment)
        return next(filter(None, (topic.answer(past, subject) for topic in TOPICS)), None)
    number = _event_of(causality, moment, subject, checker)
    if number is None or not 0 <= number < moment.known_count:
        return None
    answer = _answer(RootLookup(causality, number, moment.branch[number], moment), subject, checker)
    sentences = (
        WhySentence(_finished(shown_phrase(part.text, moment)), part.events)
        for part in answer.sentences
    )
    question = shown_phrase(answer.question, moment) or as_phrase(LATER_LESSON)
    return attrs.evolve(answer, question=question, sentences=(*filter(None, sentences),))


def _finished(text: Phrase) -> Phrase:
    """Turn clauses into a sentence, and leave sentences as they are."""
    if text and text.joint == "; ":
        return say("{clauses}.", clauses=capitalized(text))
    return as_sentence(text)


def _event_of(
    causality: CausalityIndex, moment: Moment, subject: selection.Subject, checker: Checker
) -> int | None:
    match subject:
        case selection.PickedEvent(number=number):
            return number
        case selection.PickedViolation(place=place) if 0 <= place < len(checker.violations):
            violation = checker.violations[place]
            shared = moment.branch.shared_with(moment.history.branches[violation.branch])
            return violation.event if violation.event < shared else None
        case selection.PickedClient(id=address) if address in moment.state.clients:
            if moment.state.clients[address].operation:
                return moment.count - 1
            done = causality.facts.last(("done", address), moment.count)
            return done[0] if done else moment.branch.last_change(address, moment.count)
    return event_of(causality, moment, subject)


def _answer(lookup: RootLookup, subject: selection.Subject, checker: Checker) -> WhyAnswer:
    moment, record = lookup.moment, lookup.record
    after = moment_after(moment, lookup.position_after)
    is_answered = record.has(DONE) and lookup.change(lookup.number, Kind.RESPONSE)
    client = record.after if is_answered else None
    match subject:
        case selection.PickedViolation(place=place) if not moment.secrecy.hides_harm:
            return _violation_answer(lookup, checker.violations[place])
        case selection.PickedEvent(number=number) if checker and not moment.secrecy.hides_harm:
            latest = reversed(checker.violations_at(moment.branch, after.count))
            own = [*takewhile(lambda violation: violation.event == number, latest)]
            if violation := violation_since(number, after, own[::-1]):
                return _violation_answer(lookup, violation)
        case selection.PickedValue():
            return _value_answer(lookup, subject)
        case selection.PickedClient(id=address):
            client = moment.state.clients[address]
    answer = client_answer(lookup, client) if isinstance(client, Client) else None
    return answer or event_answer(lookup)


def _value_answer(lookup: RootLookup, picked: selection.PickedValue) -> WhyAnswer:
    """Lead from the entry that has set a value to the event that applied it, unless a snapshot has brought it."""
    server, moment = picked.server, lookup.moment
    value = moment.state.hosts[server].server.replica.values[picked.key]
    words = for_display(f"“{value}” for {picked.key}")
    question = lookup.say("Why does {server} have {words}?", server=server, words=words)
    fact = lookup.past.facts.last(("value", server, picked.key), moment.count)
    if not (fact and fact[0] == lookup.number and (entry := lookup.past.entry_at(*fact))):
        return attrs.evolve(event_answer(lookup), question=question)
    committed = moment.committed.event_of(entry.index, entry.term)
    template = "{server} applied {index:entry}, and no later entry has changed this value."
    sentences = (
        lookup.creation(entry),
        UNKNOWN if committed is None else lookup.result(committed),
        WhySentence(lookup.say(template, server=server, index=entry.index), (lookup.number,)),
    )
    return WhyAnswer(
        question, sentences, lookup.number, why.APPLY_LATE.rule, frozenset({(server, entry.index)})
    )


def violation_question(moment: Moment, violation: Violation) -> Phrase:
    """Return the title of a violation's page."""
    title = violation.property.title
    if violation.is_difference:
        return say("Why does this run differ from Raft?")
    if moment.property_name(title) == title:
        return say("Why is {title} violated?", title=title)
    return say("Why is this guarantee violated?")


def _violation_answer(lookup: RootLookup, violation: Violation) -> WhyAnswer:
    """Lead from the decision of a bug to the two events that contradict each other."""
    moment = lookup.moment
    events = sorted({violation.earlier, violation.event} - {-1})
    answers = [event_answer(lookup.at(event)) for event in events]
    wins = (event for event in _cited(answers) if lookup.change(event, Kind.WIN))
    root = _mistake(lookup, _cited([*answers, *(event_answer(lookup.at(win)) for win in wins)]))
    root = UNKNOWN if {*root.events} <= {*events} else root
    bugs = bug_sentence(moment_after(moment, violation.event))
    question = violation_question(moment, violation)
    account = paragraph(violation.account, _PROVEN_SAFE if violation.is_difference else "")
    sentences = (
        WhySentence(paragraph(bugs, _finished(root.text)), root.events),
        together(*map(lookup.result, events)),
        WhySentence(account, (violation.event,)),
    )
    compared = frozenset(
        (server, violation.index) for server in violation.servers if violation.index
    )
    return WhyAnswer(question, sentences, violation.event, answers[-1].rule, compared, (violation,))


def _cited(answers: list[WhyAnswer]) -> list[int]:
    sentences = (sentence for answer in answers for sentence in answer.sentences)
    return sorted({event for sentence in sentences for event in sentence.events})


def _mistake(lookup: RootLookup, events: list[int]) -> WhySentence:
    """Tell the first of these events that a bug has changed, or what its server had forgotten."""
    if hides_rules(lookup.moment):
        return UNKNOWN
    for event in events:
        restart = lookup.last_change("status", lookup.past.branch[event].part, event)
        if restart > events[0]:
            stop = lookup.last_change("status", lookup.past.branch[event].part, restart)
            if forgotten := lookup.clause((stop, restart), *_FORGOTTEN):
                return together(lookup.clause([stop], Kind.CRASH), forgotten)
        if effective_bugs(lookup.past, event):
            return lookup.result(event)
    return UNKNOWN
