"""Ask *Why?* without a session, and read its answer."""

from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.properties.checker import Checker


def ask_why(causality, moment, subject, violations=()):
    """Return the answer in a run that has these violations."""
    checker = Checker(moment.history)
    checker.violations.extend(violations)
    return answer_for(causality, moment, subject, checker)


def answer_lines(answer):
    """Return the question and the sentences as text."""
    return [str(answer.question), *(str(sentence.text) for sentence in answer.sentences)]


def cited_events(answer):
    """Return the events of all sentences."""
    return [event for sentence in answer.sentences for event in sentence.events]
