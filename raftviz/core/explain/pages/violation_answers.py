"""Explain a violation: what contradicts a property, and which decision of a bug has led to it."""

from collections.abc import Iterator

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import changes_of
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.causes.setting_causes import effective_bugs
from raftviz.core.explain.event_words.bug_text import bug_sentence
from raftviz.core.explain.event_words.change_text import ChangeText
from raftviz.core.explain.events.outcomes import outcome
from raftviz.core.explain.pages.answer import WhyAnswer, WhySentence, WhyStep
from raftviz.core.explain.pages.answer_form import extended, has_room
from raftviz.core.explain.pages.event_answers import event_answer
from raftviz.core.explain.pages.topics import own_answer
from raftviz.core.properties.properties import Violation
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.moment_counts import hides_rules
from raftviz.raft.sentences import Phrase, paragraph, say

_PROVEN_SAFE = say(
    "This property just restates one of Raft's rules. The changed rules have been proven safe for this cluster."
)

_FORGOTTEN = Kind.LOST_VOTE, Kind.LOST_TERM, Kind.LOST_ENTRIES


def violation_question(moment: Moment, violation: Violation) -> Phrase:
    """Return the title of a violation's page."""
    if violation.is_difference:
        return say("Why is this run different from Raft?")
    if moment.names_properties:
        return say("Why is {title} violated?", title=violation.property.title)
    return say("Why is this guarantee violated?")


def violation_answer(past: RunPast, violation: Violation) -> WhyAnswer:
    """Explain a violation. The steps show the wrong decision, and the events that contradict each other."""
    moment = past.moment
    events = sorted({violation.earlier, violation.event} - {-1})
    steps = {
        event: WhyStep(outcome(moment.branch[event], moment.naming), (event,)) for event in events
    }
    if mistake := _mistake(past, sorted({*_evidence(past, events)})):
        steps[mistake.events[0]] = mistake
    first, *rest = paragraph(
        violation.account,
        bug_sentence(moment_after(moment, violation.event)),
        _PROVEN_SAFE if violation.is_difference else "",
    ).items
    answer = WhyAnswer(
        violation_question(moment, violation),
        (WhySentence(first, (*events,)),),
        violation.event,
        event_answer(past, violation.event).rule,
        frozenset((server, violation.index) for server in violation.servers if violation.index),
        (violation,),
        steps=tuple(steps[event] for event in sorted(steps)),
    )
    while rest and has_room(answer, WhySentence(rest[0])):
        answer = extended(answer, WhySentence(rest.pop(0)))
    return attrs.evolve(answer, what_follows=paragraph(*rest))


def _evidence(past: RunPast, events: list[int]) -> Iterator[int]:
    """Yield these events, the election wins of their terms, and all events that *Why?* cites to explain either."""
    wins = (
        win
        for event in events
        if isinstance(host := past.moment.branch[event].after, Host)
        for win, _ in past.index.facts.backwards(("Leader", host.server.current_term), event)
    )
    for event in {*events, *wins}:
        yield event
        then = past.as_of(event)
        answer = own_answer(then, event) or event_answer(then, event)
        lines = answer.roll_call.lines if answer.roll_call else ()
        yield from (cited for part in answer.sentences for cited in part.events)
        yield from (cited for step in answer.steps for cited in step.events)
        yield from (cited for line in lines for cited in line.events)


def _mistake(past: RunPast, events: list[int]) -> WhyStep | None:
    """Return a step for the first mistake in these events: a bug's decision, or data that a server lost in a crash."""
    branch = past.moment.branch
    for event in () if hides_rules(past.moment) else events:
        restart = past.last_change("status", branch[event].part, event)
        if restart > events[0]:
            stop = past.last_change("status", branch[event].part, restart)
            for number in (stop, restart) if stop >= 0 else (restart,):
                for change in changes_of(branch[number], number):
                    if change.kind in _FORGOTTEN:
                        text = ChangeText(change, past.moment).sentence.clause
                        return WhyStep(text, (number,), decides=True)
        if effective_bugs(past.index, event):
            return WhyStep(outcome(branch[event], past.moment.naming), (event,), decides=True)
    return None
