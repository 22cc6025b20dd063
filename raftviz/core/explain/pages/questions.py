"""List the questions that *Why?* can answer at a moment."""

from collections import Counter
from collections.abc import Iterator

import attrs

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.harms.conflicts import violation_since
from raftviz.core.explain.pages.answer import QuestionGroup, WhyQuestion
from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.explain.pages.topics import is_about, topic_questions
from raftviz.core.explain.pages.violation_answers import violation_question
from raftviz.core.explain.wordings.introduced_ideas import shown_phrase
from raftviz.core.properties.checker import Checker
from raftviz.core.session import selection
from raftviz.core.session.selection import Picked, PickedQuestion, QuestionKind
from raftviz.core.sim.history import Moment

MOST_QUESTIONS = 6

_MOST_ALIKE = 2
"""The list has at most this number of questions of one kind."""

_URGENT = (
    selection.PickedViolation, QuestionKind.NO_LEADER, QuestionKind.TWO_LEADERS, QuestionKind.WAITS,
)  # fmt: skip
"""The first question of each of these kinds is preferred when the list has no room for all questions."""

_MOST_VIOLATIONS = 50
"""Questions are offered only for this many of the latest violations."""


def all_questions(
    causality: CausalityIndex, moment: Moment, checker: Checker | None = None
) -> list[WhyQuestion]:
    """Return all questions that may be shown at a moment, in the order of the list."""
    if moment.secrecy.hides_explanations:
        return []
    causality.extend()
    found = topic_questions(RunPast(causality, moment))
    by_title: dict[str, WhyQuestion] = {}
    for question in (*_about_violations(moment, checker), *found):
        if title := shown_phrase(question.title, moment):
            by_title.setdefault(str(title), attrs.evolve(question, title=title))
    return sorted(by_title.values(), key=lambda question: question.group)


def questions_at(
    causality: CausalityIndex,
    moment: Moment,
    selected: Picked | None = None,
    checker: Checker | None = None,
) -> list[WhyQuestion]:
    """Return the few questions that the list shows about the cluster, or about a selected thing."""
    questions = all_questions(causality, moment, checker)
    if selected is None or selection.is_unsent(selected, moment):
        return _chosen([it for it in questions if it.group is not QuestionGroup.ON_REQUEST])
    past = RunPast(causality, moment)
    if own := [question for question in questions if is_about(question, selected, past)]:
        return _chosen(own)
    if answer := answer_for(causality, moment, selected, checker):
        return [WhyQuestion(selected, answer.question, QuestionGroup.ON_REQUEST, answer.event)]
    return []


def _about_violations(moment: Moment, checker: Checker | None) -> Iterator[WhyQuestion]:
    """Yield a question for the violation that the stage shows, and then for each other violated property."""
    if checker is None or moment.secrecy.hides_harm:
        return
    recent = checker.violations_at(moment.branch, moment.count)[-_MOST_VIOLATIONS:]
    if (shown := violation_since(0, moment, recent)) is None:
        return
    places = {id(violation): place for place, violation in enumerate(checker.violations)}
    for violation in (shown, *reversed(recent)):
        subject = selection.PickedViolation(places[id(violation)])
        group = QuestionGroup.ODD if violation is shown else QuestionGroup.ON_REQUEST
        title = violation_question(moment, violation)
        yield WhyQuestion(subject, title, group, violation.event, violation.servers)


def _chosen(questions: list[WhyQuestion]) -> list[WhyQuestion]:
    """Choose at most ``MOST_QUESTIONS`` questions for the list, and keep their order.

    Urgent questions and those about faults are chosen first. Then the groups take turns, so that the list is varied. In
    the groups ``ODD`` and ``ON_REQUEST``, each kind of question has its own turn. The question why an entry is
    committed is chosen last, because the booking in that entry has a question of its own.
    """
    kinds, sorts = Counter[object](), Counter[object]()
    ranks = {}
    for place, question in enumerate(questions):
        subject, group = question.subject, question.group
        kind = subject.kind if isinstance(subject, PickedQuestion) else type(subject)
        sort = (group, kind) if group in (QuestionGroup.ODD, QuestionGroup.ON_REQUEST) else group
        if (group, kind) == (QuestionGroup.BOOKING, QuestionKind.COMMIT):
            ranks[place] = len(questions)
            continue
        if question.is_urgent:
            ranks[place] = -1
            continue
        if kinds[kind] < _MOST_ALIKE:
            rank = kinds[kind] - 1 if kind in _URGENT else sorts[sort]
            ranks[place] = -1 if group is QuestionGroup.FAULT else rank
        kinds[kind] += 1
        sorts[sort] += 1
    best = sorted(ranks, key=ranks.__getitem__)[:MOST_QUESTIONS]
    return [questions[place] for place in sorted(best)]
