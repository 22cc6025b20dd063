"""Sentences for students who have not learned about terms yet."""

import re

import attrs

from raftviz.explain.event_text import event_sentence
from raftviz.explain.outcomes import Headline
from raftviz.sim import fault_reasons
from raftviz.sim.history import Moment, Record

_TERM = re.compile(r"(?<!\S)terms?(?![\w=])")
_TERM_NUMBER = re.compile(r" (?:in|of|for) term \d+| \(term \d+\)")
_BETWEEN_SENTENCES = re.compile(r"(?<=[.?]) (?=[A-Z])")

_PLAIN = {
    fault_reasons.CRASH: "{me} crashed.",
    fault_reasons.RESTART: "{me} restarted with the commands from its disk.",
}


def without_terms(told: Headline, moment: Moment) -> Headline:
    """If a lesson hides terms, remove them and the name of a violated property from a headline."""
    if not moment.secrecy.hides_terms or moment.last is None:
        return told
    if told.is_violation:
        title, verb, explanation = told.sentence.partition(" is violated")
        explanation = _TERM_NUMBER.sub("", explanation)
        ending = "." if _TERM.search(explanation) else explanation
        return attrs.evolve(told, sentence=moment.secrecy.property_name(title) + verb + ending)
    return attrs.evolve(told, sentence=_event_without_terms(told.sentence, moment.last, moment))


def text_without_terms(text: str, moment: Moment) -> str:
    """If a lesson hides terms, remove them from a text. Omit the sentences that need them."""
    if not moment.secrecy.hides_terms:
        return text
    sentences = _BETWEEN_SENTENCES.split(_TERM_NUMBER.sub("", text))
    return " ".join(one for one in sentences if not _TERM.search(one.lower()))


def _event_without_terms(sentence: str, record: Record, moment: Moment) -> str:
    """Return a sentence without its terms. If it needs them, say only what happened."""
    shorter = _TERM_NUMBER.sub("", sentence)
    if not _TERM.search(shorter):
        return shorter
    for because in record.because:
        if because.reason in _PLAIN:
            return because.format(_PLAIN[because.reason])
    return _TERM_NUMBER.sub("", event_sentence(record, moment.naming))
