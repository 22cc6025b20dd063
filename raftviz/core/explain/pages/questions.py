"""List the questions that *Why?* can answer at a moment."""

from collections import Counter
from collections.abc import Iterator, Sequence

import attrs

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.event_words.introduced_ideas import shown_phrase
from raftviz.core.explain.harms.conflicts import violation_since
from raftviz.core.explain.pages.answer import QuestionGroup, WhyQuestion
from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.explain.pages.topics import is_about, topic_questions
from raftviz.core.explain.pages.violation_answers import violation_question
from raftviz.core.properties.checker import Checker
from raftviz.core.session import selection
from raftviz.core.session.selection import Picked, PickedQuestion, QuestionKind
from raftviz.core.sim.history import Moment

MOST_QUESTIONS = 6
MOST_IN_SIDEBAR = 3

_MOST_ALIKE = 2
"""The list has at most this number of questions of one kind."""

_URGENT = (
    selection.PickedViolation, QuestionKind.NO_LEADER, QuestionKind.TWO_LEADERS, QuestionKind.WAITS,
)  # fmt: skip
"""The first question of each of these kinds is preferred when the list has no room for all questions."""

_ABOUT_THE_PAST = (
    QuestionKind.TIMED_OUT, QuestionKind.NOT_WON, QuestionKind.STEPPED_DOWN, QuestionKind.RETURNED,
)  # fmt: skip
"""Questions of these kinds become stale as the terms pass."""

_OVERRULED_BY: dict[object, QuestionKind] = {
    QuestionKind.TIMED_OUT: QuestionKind.NO_TIMEOUT,
    QuestionKind.NOT_WON: QuestionKind.LEADS,
    QuestionKind.RETURNED: QuestionKind.LEADS,
}
"""Pairs that seem to contradict each other if they are about one server. A list has only the later, second one."""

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
    if questions := _current_questions(RunPast(causality, moment), selected, checker):
        return _chosen(questions)
    if selected is None or selection.is_unsent(selected, moment):
        return []
    if answer := answer_for(causality, moment, selected, checker):
        return [WhyQuestion(selected, answer.question, QuestionGroup.ON_REQUEST, answer.event)]
    return []


def odd_questions(
    causality: CausalityIndex, moment: Moment, selected: Picked | None, checker: Checker | None
) -> list[WhyQuestion]:
    """Return the questions about what is odd now. A request that has its result is over."""
    questions = _current_questions(RunPast(causality, moment), selected, checker)
    odd = (question for question in questions if question.group is QuestionGroup.ODD)
    return [question for question in odd if question.kind is not QuestionKind.RESULT]


def sidebar_rows(
    questions: Sequence[WhyQuestion], before: Sequence[WhyQuestion | None]
) -> list[WhyQuestion | None]:
    """Choose the sidebar's questions, at most one of each kind. None stands for an empty row.

    A question from the rows ``before`` keeps its row, and only an urgent one can push it out.
    """
    old_rows = {question.subject: row for row, question in enumerate(before) if question}
    by_kind: dict[object, WhyQuestion] = {}
    for question in sorted(questions, key=lambda it: it.subject not in old_rows):
        by_kind.setdefault(question.kind, question)
    chosen = sorted(by_kind.values(), key=lambda it: it.kind not in _URGENT)[:MOST_IN_SIDEBAR]
    kept = {old_rows[it.subject]: it for it in chosen if it.subject in old_rows}
    new = (question for question in chosen if question.subject not in old_rows)
    rows = [kept.get(row) or next(new, None) for row in range(MOST_IN_SIDEBAR)]
    while rows and rows[-1] is None:
        rows.pop()
    return rows


def _current_questions(
    past: RunPast, selected: Picked | None, checker: Checker | None
) -> list[WhyQuestion]:
    """Return the questions about the cluster or a selected thing that are neither stale nor overruled."""
    questions = all_questions(past.index, past.moment, checker)
    if selected is None or selection.is_unsent(selected, past.moment):
        questions = [it for it in questions if it.group is not QuestionGroup.ON_REQUEST]
    else:
        questions = [it for it in questions if is_about(it, selected, past)]
    asked = {(question.kind, question.about) for question in questions}
    return [
        question
        for question in questions
        if (_OVERRULED_BY.get(question.kind), question.about) not in asked
        and not _is_stale(question, past)
    ]


def _is_stale(question: WhyQuestion, past: RunPast) -> bool:
    """Return whether a question is about something that was over before the previous term began."""
    subject = question.subject
    if not isinstance(subject, PickedQuestion) or subject.kind not in _ABOUT_THE_PAST:
        return False
    term = past.as_of(question.event).highest_term if subject.event >= 0 else subject.term
    return 0 < term < past.highest_term - 1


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
        kind, group = question.kind, question.group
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
