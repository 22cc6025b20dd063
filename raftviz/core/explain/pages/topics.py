"""The modules that ask and answer the questions of *Why?*."""

from collections.abc import Iterable
from typing import Protocol, assert_never

from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages import (
    client_answers,
    election_answers,
    entry_answers,
    fault_answers,
)
from raftviz.core.explain.pages.answer import WhyAnswer, WhyQuestion
from raftviz.core.session import selection
from raftviz.core.session.selection import Picked, PickedQuestion, QuestionKind
from raftviz.core.sim.clients.client import OLD_ANSWER
from raftviz.core.sim.links.network import Link


class WhyTopic(Protocol):
    """A topic is a module that offers and answers some kinds of questions. It has these functions."""

    def questions(self, past: RunPast, /) -> Iterable[WhyQuestion]:
        """Return the topic's questions that apply at the moment."""

    def answer(self, past: RunPast, picked: PickedQuestion, /) -> WhyAnswer | None:
        """Answer a question. Return None if it belongs to another topic, or does not apply at the moment."""

    def about_event(self, past: RunPast, number: int, /) -> PickedQuestion | None:
        """Return the topic's question about an event, if it has one."""


TOPICS: tuple[WhyTopic, ...] = (fault_answers, election_answers, client_answers, entry_answers)
"""All topics. If several have a question about the same event, the first of them answers."""


def topic_questions(past: RunPast) -> list[WhyQuestion]:
    """Return the questions of all topics, in the order of the list."""
    found = (question for topic in TOPICS for question in topic.questions(past))
    return sorted(found, key=lambda question: (question.group, -question.event))


def topic_answer(past: RunPast, picked: PickedQuestion) -> WhyAnswer | None:
    """Return the answer to a question, or None if the question does not apply at the moment."""
    return _topic_of(picked.kind).answer(past, picked)


def _topic_of(kind: QuestionKind) -> WhyTopic:
    """Return the topic that answers a kind of question. A new kind fails the type check until it has one."""
    match kind:
        case QuestionKind.FAULT:
            return fault_answers
        case (
            QuestionKind.NO_LEADER
            | QuestionKind.TWO_LEADERS
            | QuestionKind.LEADS
            | QuestionKind.NOT_WON
            | QuestionKind.RISING_TERM
            | QuestionKind.TIMED_OUT
            | QuestionKind.NO_TIMEOUT
            | QuestionKind.STEPPED_DOWN
            | QuestionKind.RETURNED
            | QuestionKind.OTHER_VOTE
        ):
            return election_answers
        case QuestionKind.WAITS | QuestionKind.RESULT | QuestionKind.REPEATED:
            return client_answers
        case (
            QuestionKind.LACKS_ENTRY
            | QuestionKind.COMMIT
            | QuestionKind.UNKNOWN_COMMIT
            | QuestionKind.DELETION
        ):
            return entry_answers
        case _:
            assert_never(kind)


def own_answer(past: RunPast, number: int) -> WhyAnswer | None:
    """Answer the question that a topic has about this event. Return None if no topic has one."""
    if past.record(number).has(OLD_ANSWER):
        return None  # A response that the client ignores has no part in the course of its request.
    for topic in TOPICS:
        if (picked := topic.about_event(past, number)) and (answer := topic.answer(past, picked)):
            return answer
    return None


def is_about(question: WhyQuestion, selected: Picked, past: RunPast) -> bool:
    """Return whether a question belongs to a selected thing."""
    subject = question.subject
    match selected:
        case selection.PickedServer(id=address) | selection.PickedClient(id=address):
            return address in question.about
        case _ if not isinstance(subject, PickedQuestion):
            return False
        case selection.PickedEntry() | selection.PickedCommit():
            return (subject.index, subject.term) == (selected.index, selected.term)
        case selection.PickedLink(source=source, target=target):
            links = {(source, target), (target, source)}
            return subject.kind is QuestionKind.FAULT and _acts_on(past, subject.event, links)
    return False


def _acts_on(past: RunPast, action: int, links: set[Link]) -> bool:
    """Return whether an action has blocked one of these links, or has changed a message on it."""
    old, new = past.network_after(action - 1), past.network_after(action)
    is_blocking = any(new.is_cut(*link) and not old.is_cut(*link) for link in links)
    return is_blocking or any((it.source, it.target) in links for it in past.record(action).flights)
