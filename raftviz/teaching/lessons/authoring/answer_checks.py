"""Find errors in the answers to the questions of a lesson.

A program cannot understand the explanation of an answer, but it can check some numbers in it: the answer, the
size of the cluster, terms and indexes. These numbers are compared with the simulated cluster at the time of
the answer.
"""

import re
from collections.abc import Iterator

import attrs

from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.sim.details import USUAL_DETAILS, Detail
from raftviz.core.sim.units import in_ms
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.authoring.case_checks import check_case
from raftviz.teaching.lessons.authoring.decision_checks import why_not_posed
from raftviz.teaching.lessons.authoring.lesson_fault import LessonFault
from raftviz.teaching.lessons.model.pointing import PointQuestion, without_answers
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.running.answers import answer_words
from raftviz.teaching.lessons.running.explanations import (
    INDEX,
    SHARE,
    TERM,
    names_answer,
    numbers_in,
)
from raftviz.teaching.lessons.running.open_questions import secrecy_of
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer
from raftviz.teaching.lessons.running.wrong_ideas import idea_error

VISIBLE_ANSWER = (
    "students can already see the answer on screen; ask what an action or event will change instead"
)

_SHOWN_WITH: dict[Detail, str] = {
    "other_servers": "and or not it id index server servers crashed paused up partitioned has copies "
    "last_log_index",
    "roles": "leader any_leader leaders candidates followers role",
    "terms": "term current_term last_log_term term_at",
    "heartbeats": "in_flight messages",
    "votes": "votes most_votes",
    "commits": "committed is_committed",
    "voted_for": "voted voted_for",
    "commit_index": "commit_index",
    "indexes": "next_index match_index",
}
"""The words of conditions whose values students can read from a picture with this detail."""

_WORD = re.compile(r"""(?:"[^"]*"|'[^']*')|\b([a-z_]+)\b""")


def _is_on_screen(question: Question, run: LessonRun) -> bool:
    """Return whether the picture shows all that the answer depends on, while the question is open."""
    secrecy = secrecy_of(run.current, run.lesson.servers, USUAL_DETAILS)
    details = without_answers(secrecy.only_facts, [question]).shown_details
    shown = {word for detail in details for word in _SHOWN_WITH.get(detail, "").split()}
    asked = question.where if isinstance(question, PointQuestion) else question.answer
    conditions = [asked] if asked else [option.condition for option in question.options]
    words = {word for condition in conditions for word in _WORD.findall(condition.text) if word}
    return words <= shown and not question.own_server


def _without_until(question: Question) -> str:
    """If a question is judged at a time instead of an event, return a sentence that says what to add."""
    if question.until is not None or not question.is_simulated:
        return ""
    return (
        f". The question is graded after {in_ms(question.within_us):g} ms. To grade it when something happens "
        "instead, add a line such as “until: any_leader”"
    )


def check_answers(run: LessonRun) -> Iterator[LessonFault]:
    """Find questions without a correct answer, or whose answer is visible in advance, and wrong explanations."""
    return check_case(case, run) if (case := run.current.case) else _check_answers(run)


def _check_answers(run: LessonRun) -> Iterator[LessonFault]:
    for answer in run.current.answers.values():
        question, value = answer.question, answer.correct.value
        if isinstance(question, PointQuestion):
            asked = StateCursor(run.session.history, answer.branch, answer.asked_at.count)
            for missing in [target for target in question.targets if not target.picked(asked)][:1]:
                message = f"“{missing.text()}” doesn't exist when the question is asked"
                yield LessonFault(question.line, message)
        if isinstance(question, DecisionQuestion):
            if value is None:
                yield LessonFault(question.line, why_not_posed(run.session, question, answer))
                return  # The next decisions depend on this one.
            question = attrs.evolve(question, because=question.own_because)
        elif value is None:
            message = "this question needs exactly one correct answer; check the conditions on its answers"
            yield LessonFault(question.line, message + _without_until(question))
        elif question.belief(value):
            option = question.options[int(value)]
            message = (
                f"“{option.text}” is the correct answer, so delete its “believes: {option.belief}”"
            )
            yield LessonFault(option.line, message)
        yield from _check_ideas(answer, run)
        if answer.correct.is_visible and _is_on_screen(question, run):
            yield LessonFault(question.line, VISIBLE_ANSWER + _without_until(question))
        end = min(answer.count, len(answer.branch))
        scene = StateCursor(run.session.history, answer.branch, end)
        for message in wrong_numbers(question, answer, scene):
            yield LessonFault(question.line, message)


def _check_ideas(answer: Answer, run: LessonRun) -> Iterator[LessonFault]:
    for at, option in enumerate(answer.question.options):
        if option.idea and at == answer.correct.value:
            message = f"“{option.text}” is the correct answer, so delete its “believes”"
            yield LessonFault(option.line, message)
        elif option.idea and (error := idea_error(option.idea, run.session, answer.asked_at)):
            yield LessonFault(error.line, error.message)


def wrong_numbers(question: Question, answer: Answer, scene: StateCursor) -> Iterator[str]:
    """Yield a message for each number in the explanation that is wrong.

    ``scene`` is the state of the cluster at the time of the answer.
    """
    if question.about_bug or question.is_marked:  # The explanation can be about any cluster.
        return
    text, hosts = question.because, scene.hosts.values()
    value = answer.correct.value
    if value is not None and not names_answer(question, value):
        words = answer_words(question, value)
        yield f"the explanation mentions numbers, but not the correct answer, “{words}”"
    running, servers = sum(host.is_up for host in hosts), len(hosts)
    for total in numbers_in(SHARE, text) - {running, servers // 2 + 1, servers}:
        yield f"the explanation says “of {total}”, but the cluster has {counted(servers, 'server')}"
    highest = max(host.server.current_term for host in hosts)
    for term in numbers_in(TERM, text):
        if term > highest:
            yield f"the explanation mentions term {term}, but the highest term is {highest}"
    last = max(host.server.log.last_index for host in hosts)
    for index in numbers_in(INDEX, text):
        if index > last:
            yield f"the explanation mentions index {index}, but the longest log ends at {last}"
