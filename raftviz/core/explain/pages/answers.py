"""Answer *Why?* for a question, and for anything that the user can select."""

from itertools import takewhile

import attrs

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.entry_facts import commit_event
from raftviz.core.explain.causes.lost_entries import lost_entries_words
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.explain.causes.setting_causes import setting_causes
from raftviz.core.explain.event_words.clauses import as_sentence
from raftviz.core.explain.event_words.introduced_ideas import LATER_LESSON, shown_phrase
from raftviz.core.explain.harms.conflicts import violation_since
from raftviz.core.explain.pages.answer import WhyAnswer, WhySentence
from raftviz.core.explain.pages.answer_form import extended
from raftviz.core.explain.pages.event_answers import event_answer
from raftviz.core.explain.pages.topics import is_about, own_answer, topic_answer, topic_questions
from raftviz.core.explain.pages.violation_answers import violation_answer
from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import Violation
from raftviz.core.session import selection
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.history import Moment
from raftviz.raft import reasons as why
from raftviz.raft.sentences import as_phrase, paragraph
from raftviz.system.text_rules import for_display


def answer_for(
    causality: CausalityIndex, moment: Moment, subject: selection.Subject, checker: Checker | None
) -> WhyAnswer | None:
    """Return the answer as it may be shown at a moment. Return None if it is secret, or if nothing explains the subject."""
    if moment.secrecy.hides_explanations:
        return None
    causality.extend()
    answer = _answer(RunPast(causality, moment), subject, checker)
    return answer and _as_shown(answer, moment)


def _answer(past: RunPast, subject: selection.Subject, checker: Checker | None) -> WhyAnswer | None:
    moment = past.moment
    if isinstance(subject, selection.PickedQuestion):
        answer = topic_answer(past, subject) if moment.count else None
        return answer and _with_differences(past, answer, answer.event)
    if isinstance(subject, selection.PickedClient | selection.PickedEntry | selection.PickedServer):
        for question in topic_questions(past):
            if is_about(question, subject, past):
                return _answer(past, question.subject, checker)
    number = _event_of(past, subject, checker)
    if number is None or not 0 <= number < moment.known_count:
        return None
    if checker and (violation := _violation_of(moment, subject, checker)):
        return violation_answer(past, violation)
    if isinstance(subject, selection.PickedValue):
        return _value_answer(past, subject, number)
    if number >= moment.count:  # A selected message can end after the displayed time.
        past = RunPast(past.index, moment_after(moment, number + 1))
    plain = event_answer(past, number)
    answer = own_answer(past, number) or plain
    if answer.event == number and not answer.compared:
        answer = attrs.evolve(answer, compared=plain.compared)
    return _with_differences(past, answer, number)


def _event_of(past: RunPast, subject: selection.Subject, checker: Checker | None) -> int | None:
    moment = past.moment
    match subject:
        case selection.PickedEvent(number=number):
            return number
        case selection.PickedViolation(place=place) if checker and 0 <= place < len(
            checker.violations
        ):
            violation = checker.violations[place]
            shared = moment.branch.shared_with(moment.history.branches[violation.branch])
            return violation.event if violation.event < shared else None
        case selection.PickedClient(id=address) | selection.PickedServer(id=address):
            return moment.branch.last_change(address, moment.count)
    return event_of(past.index, moment, subject)


def _violation_of(moment: Moment, subject: selection.Subject, checker: Checker) -> Violation | None:
    match subject:
        case _ if moment.secrecy.hides_harm:
            return None
        case selection.PickedViolation(place=place):
            return checker.violations[place]
        case selection.PickedEvent(number=number):
            latest = reversed(checker.violations_at(moment.branch, number + 1))
            own = [*takewhile(lambda violation: violation.event == number, latest)]
            return violation_since(number, moment_after(moment, number + 1), own[::-1])
    return None


def _with_differences(past: RunPast, answer: WhyAnswer, number: int) -> WhyAnswer:
    """Add to an answer how a server's own settings, bugs or emptied disk have influenced the event ``number``."""
    if number < 0:
        return answer
    if advice := paragraph(*lost_entries_words(past.index, number, past.record(number))):
        answer = attrs.evolve(answer, what_follows=advice)
    causes = setting_causes(past.index, number)
    return extended(answer, *(WhySentence(text, (at,) if at >= 0 else ()) for text, at in causes))


def _value_answer(past: RunPast, picked: selection.PickedValue, number: int) -> WhyAnswer:
    """Answer why a server has a value: name the entry that set it. If a snapshot brought it, explain that event."""
    server, moment = picked.server, past.moment
    value = moment.state.hosts[server].server.replica.values[picked.key]
    words = for_display(f"“{value}” for {picked.key}")
    question = past.say("Why does {server} have {words}?", server=server, words=words)
    fact = past.index.facts.last(("value", server, picked.key), moment.count)
    if not (fact and fact[0] == number and (entry := past.index.entry_at(*fact))):
        return attrs.evolve(event_answer(past, number), question=question)
    template = "{server} applied {index:entry}, and no later entry has changed the value."
    sentences = [WhySentence(past.say(template, server=server, index=entry.index), (number,))]
    committed = commit_event(moment, entry)
    if committed is not None and committed >= 0:
        template = "{leader} had <committed> that entry."
        text = past.say(template, leader=moment.branch[committed].part)
        sentences.append(WhySentence(text, (committed,)))
    compared = frozenset({(server, entry.index)})
    return WhyAnswer(question, (*sentences,), number, why.APPLY_LATE.rule, compared)


def _as_shown(answer: WhyAnswer, moment: Moment) -> WhyAnswer:
    """Omit from all texts the ideas that a lesson has not introduced."""
    sentences = (
        WhySentence(as_sentence(shown_phrase(part.text, moment)), part.events)
        for part in answer.sentences
    )
    steps = (attrs.evolve(step, text=shown_phrase(step.text, moment)) for step in answer.steps)
    if roll_call := answer.roll_call:
        lines = (
            attrs.evolve(
                line, text=shown_phrase(line.text, moment), cause=shown_phrase(line.cause, moment)
            )
            for line in roll_call.lines
        )
        label = shown_phrase(roll_call.label, moment)
        roll_call = attrs.evolve(roll_call, lines=(*lines,), label=label)
    return attrs.evolve(
        answer,
        question=shown_phrase(answer.question, moment) or as_phrase(LATER_LESSON),
        sentences=(*filter(None, sentences),),
        roll_call=roll_call,
        steps=tuple(step for step in steps if step.text),
        what_follows=shown_phrase(answer.what_follows, moment),
    )
