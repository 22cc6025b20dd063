"""Ask *Why?* without a session, and read its answer."""

from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.properties.checker import Checker
from raftviz.core.session.selection import PickedEvent
from raftviz.core.sim.history import Moment


def ask_why(causality, moment, subject, violations=()):
    """Return the answer in a run that has these violations."""
    checker = Checker(moment.history)
    checker.violations.extend(violations)
    return answer_for(causality, moment, subject, checker)


def answer_lines(answer):
    """Return the question, the sentences and all other words of a page as text."""
    lines = answer.roll_call.lines if answer.roll_call else ()
    texts = (
        answer.question,
        *(part.text for part in (*answer.sentences, *answer.steps)),
        *(text for line in lines for text in (line.text, line.cause)),
        answer.what_follows,
    )
    return [str(text) for text in texts if text]


def cited_events(answer):
    """Return the events of all sentences, steps and lines of the roll call."""
    lines = answer.roll_call.lines if answer.roll_call else ()
    return [event for part in (*answer.sentences, *answer.steps, *lines) for event in part.events]


def event_page(causality, number):
    """Return the answer about an event, directly after this event."""
    branch = causality.branch
    moment = Moment(causality.history, branch, number + 1, branch[number].time_us)
    return answer_for(causality, moment, PickedEvent(number), None)
