"""Describe answers in words: what students have chosen, what they believe, and their results.

Each variant is a version of Raft with one bug. If a wrong answer is correct for a variant, the student may
believe that Raft works like this variant. A lesson's file can name the variant for an answer.
"""

import re
from collections import Counter
from collections.abc import Mapping
from itertools import chain

from raftviz.core.explain.rule_checks.decision_text import NO_AND_YES, is_yes
from raftviz.raft.addresses import name
from raftviz.raft.sentences import say
from raftviz.raft.variants import VARIANTS
from raftviz.system.plurals import counted
from raftviz.system.text_rules import page_id
from raftviz.teaching.lessons.model.first_wordings import first_wording
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.model.pointing import EntryTarget, marked_words, targets_of
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.lessons.running.step_progress import Answer

PAGE_ORDERS = 12
"""How many orders of the answers to a question a web page contains."""


def answer_words(question: Question, value: float) -> str:
    """Return the text of an answer, such as the name of a server."""
    if isinstance(question, DecisionQuestion):
        return question.words(value)
    if question.kind == "choose":
        return question.options[int(value)].text.rstrip(".")
    if question.kind == "several":
        names = (
            text
            for choice, text in question.choices(0).items()
            if question.is_part_of(choice, value)
        )
        return ", ".join(names)
    return name(int(value)) if question.kind == "point" else f"{value:g}"


def stored_words(question: Question, value: float) -> str:
    """Return the text under which an answer is stored, which stays the same if the answer is reworded."""
    if question.kind == "choose":
        return question.options[int(value)].first_text.rstrip(".")
    decision = question.decision if isinstance(question, DecisionQuestion) else None
    if decision and decision.is_possible(value):
        first = first_wording("yes" if is_yes(decision, int(value)) else "no", decision.name, "")
        return first.format(sender=decision.flight.source, term=decision.term, answer=int(value))
    return answer_words(question, value)


def todays_words(question: Question, stored: str) -> str:
    """Return the text of the answer with these ``stored_words``, or ``stored`` if there's none."""
    if isinstance(question, DecisionQuestion):
        return todays_decision(stored)
    found = (option.text for option in question.options if option.was.rstrip(".") == stored)
    return stored and next(found, stored).rstrip(".")


def todays_decision(stored: str) -> str:
    """Return ``todays_words`` for any decision. The numbers come from ``stored``, so no run is needed."""
    for decision, templates in NO_AND_YES.items():
        firsts = first_wording("no", decision, ""), first_wording("yes", decision, "")
        for first, todays in zip(firsts, templates, strict=True):
            if found := re.fullmatch(re.sub(r"\{(\w+)\}", r"(?P<\1>\\d{1,9})", first), stored):
                values = {
                    field: name(int(digits)) if field == "sender" else int(digits)
                    for field, digits in found.groupdict().items()
                }
                return str(say(todays, **values))
    return stored


def answer_prose(question: Question, value: float) -> str:
    """Return an answer as words for a sentence, such as “entries 3 and 4 of S2”."""
    targets = targets_of(question, 0).values()
    if value > 0 and question.kind == "several" and EntryTarget in map(type, targets):
        return marked_words(question, 0, value)
    return answer_words(question, value)


def order_name(student_id: str) -> str:
    """Return the name for ``Question.order`` in homework with a page, as ``ui/teaching/export/web/homework_step.js`` does."""
    return str(sum(page_id(student_id).encode()) % PAGE_ORDERS)


def correct_words(answer: Answer | None) -> str | None:
    """Return the text of the correct answer, or None if no single answer is known to be correct."""
    if answer is None or answer.correct.value is None:
        return None
    return answer_prose(answer.question, answer.correct.value)


_TEXTS: Mapping[str, str] = {
    "commit_any_term": "an entry is committed as soon as a majority stores it",
    "vote_not_persisted": "a server saves its term and vote only when its log changes",
}
"""The wrong beliefs of students that fit a variant of Raft, by the name of the variant.

For all other variants, the title of the variant describes the belief.
"""


def belief_text(variant: str) -> str:
    """Return a variant's wrong belief, such as “followers accept messages from an old leader”."""
    title = VARIANTS[variant].title
    return _TEXTS.get(variant, f"{title[:1].lower()}{title[1:]}")


def believers_text(variant: str, students: int, total: int) -> str:
    """Return a sentence that says how many students have a wrong belief: “11 of 30 students think that …”."""
    think = "thinks" if students == 1 else "think"
    return f"{students} of {counted(total, 'student')} {think} that {belief_text(variant)}."


def implied_beliefs(answer: Answer) -> dict[str, str]:
    """Return the variants of Raft in which a wrong answer would be correct, each with a sentence about it.

    If a class has answered together, there can be several variants. The most frequent one comes
    first.
    """
    poll, question = answer.poll, answer.question
    if answer.departure is not None:
        return {}
    if poll is None:
        variant = "" if answer.is_right or answer.by_lesson else question.belief(answer.value)
        return {variant: f"Suppose that {belief_text(variant)}."} if variant else {}
    found = Counter[str]()
    for at, students in zip(question.order() if question.options else (), poll.hands, strict=False):
        found[question.options[at].belief] += students
    return {
        variant: believers_text(variant, students, poll.all)
        for variant, students in found.most_common()
        if variant and students
    }


def result_of_test(lesson: Lesson, answers: Mapping[str, bool]) -> str:
    """Return the result of a test in Markdown, with links to lessons that the student should repeat.

    ``answers`` contains the ids of the answered questions, and whether the answers were correct. If no
    other lessons explain the questions, the result is empty. If ``lesson.is_test``, an unanswered question
    counts as asked.
    """
    topics: dict[str, list[bool]] = {}
    for question in (question for step in lesson.steps for question in step.predictions):
        if question.lesson and (lesson.is_test or question.id in answers):
            topics.setdefault(question.lesson, []).append(answers.get(question.id, False))
    if not topics:
        return ""
    titles = {found.name: found.title for found in shipped_summaries()}
    repeat, known = [], []
    for topic, results in topics.items():
        title = titles.get(topic, topic)
        if all(results):
            known.append(title)
        else:
            repeat.append(f"- [{title}](lesson:{topic}): {sum(results)} of {len(results)}")
    everything = [*chain(*topics.values())]
    parts = [f"**You got {sum(everything)} of {len(everything)} right**"]
    parts += ["Lessons to review:", "\n".join(repeat)] if repeat else []
    parts += [f"No mistakes in: {', '.join(known)}."] if known else []
    return "\n\n".join(parts)
