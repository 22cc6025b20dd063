"""Sentences for students who have not learned about terms yet."""

import re
from functools import partial
from itertools import filterfalse

import attrs

from raftviz.core.explain.event_text import event_sentence
from raftviz.core.explain.outcomes import Headline
from raftviz.core.explain.pages.page import ExplanationPage, PageLink
from raftviz.core.explain.story import StoryLine
from raftviz.core.sim import fault_reasons
from raftviz.core.sim.details import Detail
from raftviz.core.sim.history import Moment, Record

_TERM = re.compile(r"(?<!\S)(?:\w+_)?terms?(?![\w=])")
_TERM_NUMBER = re.compile(
    r"(?: in| of| for| from|,| ·)(?: last)? term \d+| \(term \d+\)|(?<=\()term \d+, | in this term"
)
_ABOUT_COMMITS = re.compile(r", so [^.]*\bcan commit[^.]*")
_BETWEEN_SENTENCES = re.compile(r"(?<=[.?]) (?=[A-Z])")

_NAMES_DETAIL: dict[Detail, re.Pattern[str]] = {
    "other_servers": re.compile(r"\bS(?!1\b)\d|\bservers\b"),
    "roles": re.compile(r"leader|follower|candidate|elect|vote|majority|commit", re.IGNORECASE),
    "heartbeats": re.compile(r"heartbeat", re.IGNORECASE),
}
"""A headline with these words is omitted while the stage hides the detail."""

LATER_LESSON = "A later lesson explains this event"

_PLAIN = {
    fault_reasons.CRASH: "{me} crashed.",
    fault_reasons.RESTART: "{me} restarted with the commands from its disk.",
}


def without_terms(told: Headline, moment: Moment) -> Headline:
    """Remove from a headline what the stage hides, such as terms. A lesson also hides the names of properties."""
    if not moment.secrecy.shows_terms and moment.last is not None:
        told = _headline_without_terms(told, moment.last, moment)
    if "commits" not in moment.secrecy.details and not told.is_violation:
        told = attrs.evolve(told, sentence=_ABOUT_COMMITS.sub("", told.sentence))
    hidden = (
        words for detail, words in _NAMES_DETAIL.items() if detail not in moment.secrecy.details
    )
    if not any(words.search(told.sentence) for words in hidden):
        return told
    sentence = f"{told.sentence.partition(':')[0]}." if told.is_violation else ""
    return attrs.evolve(told, sentence=sentence, section="")


def _headline_without_terms(told: Headline, record: Record, moment: Moment) -> Headline:
    if told.is_violation:
        title, verb, explanation = told.sentence.partition(" is violated")
        explanation = _TERM_NUMBER.sub("", explanation)
        ending = "." if _TERM.search(explanation) else explanation
        return attrs.evolve(told, sentence=moment.secrecy.property_name(title) + verb + ending)
    return attrs.evolve(told, sentence=_event_without_terms(told.sentence, record, moment))


def text_without_terms(text: str, moment: Moment) -> str:
    """If a lesson hides terms or servers, remove them from a text. Omit the sentences that need them."""
    if "other_servers" not in moment.secrecy.details:
        lines = (_BETWEEN_SENTENCES.split(line) for line in text.split("\n"))
        kept = (
            " ".join(filterfalse(_NAMES_DETAIL["other_servers"].search, line)) for line in lines
        )
        text = "\n".join(filter(None, kept))
    if not moment.secrecy.hides_terms:
        return text
    return "\n".join(filter(None, map(_line_without_terms, text.split("\n"))))


def page_without_terms(page: ExplanationPage, moment: Moment) -> ExplanationPage:
    """If a lesson hides terms, remove them from a page of *Why*. Omit the parts that need them."""
    if not moment.secrecy.hides_terms:
        return page
    plain = partial(text_without_terms, moment=moment)

    def links(old: tuple[PageLink, ...]) -> tuple[PageLink, ...]:
        new = (attrs.evolve(link, words=plain(link.words), about=plain(link.about)) for link in old)
        return tuple(link for link in new if link.words)

    reasons = (attrs.evolve(reason, sentence=plain(reason.sentence)) for reason in page.reasons)
    return attrs.evolve(
        page,
        title=plain(page.title) or LATER_LESSON,
        about=plain(page.about),
        answer=plain(page.answer),
        reasons=tuple(reason for reason in reasons if reason.sentence),
        causes=links(page.causes),
        effects=links(page.effects),
        role_causes=links(page.role_causes),
    )


def story_without_terms(lines: list[StoryLine], moment: Moment) -> list[StoryLine]:
    """If a lesson hides terms, remove them from a story. Omit the headings and the lines that need them."""
    if not moment.secrecy.hides_terms:
        return lines
    violated = f"{moment.secrecy.property_name('')} was violated."
    plain = (
        attrs.evolve(line, text=violated if line.is_violation else _line_without_terms(line.text))
        for line in lines
        if not line.is_heading
    )
    return [line for line in plain if line.text]


def _line_without_terms(line: str) -> str:
    sentences = _BETWEEN_SENTENCES.split(_TERM_NUMBER.sub("", line))
    return " ".join(sentence for sentence in sentences if not _TERM.search(sentence.lower()))


def _event_without_terms(sentence: str, record: Record, moment: Moment) -> str:
    """Return a sentence without its terms. If it needs them, say only what happened."""
    shorter = _TERM_NUMBER.sub("", sentence)
    if not _TERM.search(shorter):
        return shorter
    if not _TERM.search(result := shorter.partition(", because ")[0]):
        return f"{result}."
    for because in record.because:
        if because.reason in _PLAIN:
            return because.format(_PLAIN[because.reason])
    return _TERM_NUMBER.sub("", event_sentence(record, moment.naming))
