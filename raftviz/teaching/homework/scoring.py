"""Compute a student's points by replaying the evidence in a submission.

The student's window and the teacher's table both use ``score``, so they show the same numbers.
"""

from collections.abc import Mapping
from functools import lru_cache, partial

import attrs

from raftviz.teaching.homework.assignment import Assignment, AssignmentItem, ItemKind
from raftviz.teaching.homework.code_checks import RuleCode
from raftviz.teaching.homework.gradebook import AnswerResult, Effort, ItemScore, Score
from raftviz.teaching.homework.submission import Submission
from raftviz.teaching.homework.work_matching import FormerWork, former_work, item_as_given
from raftviz.teaching.lessons.markup.escapes import unescaped
from raftviz.teaching.lessons.markup.pointer_marks import without_pointers
from raftviz.teaching.lessons.model.evidence import Evidence, Forfeit, task_id
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.lessons.progress.evidence_replay import FirstAnswer, replay
from raftviz.teaching.lessons.running.answers import answer_words, belief_text

_CACHED_ITEMS = 32

WRONG_IN_TEST = "a wrong answer (the choices differ for each student)"


def score(
    assignment: Assignment, submission: Submission, known: Mapping[str, ItemScore] | None = None
) -> Score:
    """Return a student's points, without those for exercises. Raises LessonNotFoundError.

    An item has a ``fault`` if its replay fails, or differs from what the student's raftviz has shown.
    ``known`` has the results of earlier replays by the ids of their items. These items get only new points.
    """
    scores = []
    for item in assignment.items:
        if known and item.id in known:
            scores.append(attrs.evolve(known[item.id], possible=item.points))
        else:
            former = former_work(assignment, submission, item)
            given = item_as_given(assignment, submission, item)
            scores.append(_confirmed_score(given, submission, former))
    return Score(tuple(scores))


def _confirmed_score(item: AssignmentItem, submission: Submission, work: FormerWork) -> ItemScore:
    if work.version is None or work.evidence is None:
        effort = Effort.OWN if work.version else Effort.NONE
        return ItemScore(
            item.id, item.points, 1, 0, is_checked=False, effort=effort, is_changed=True
        )
    student_id, seen = submission.student_id, submission.results.get(work.version.id)
    result = score_item(item, work.evidence, student_id)
    fault = result.fault
    if seen and not fault and item.kind is not ItemKind.EXERCISE:
        # The fingerprint covers each word of a copied lesson. Its edition also depends on spaces.
        is_copy = item.is_embedded and item.kind is not ItemKind.QUESTION
        if not is_copy and seen.edition != (work.version.edition or item.edition(student_id)):
            fault = "the student's copy of raftviz asked different questions"
        elif seen.correct_parts not in (None, *(counts := _former_counts(item, result, work))):
            fault = (
                f"the student's copy of raftviz counted {seen.correct_parts} of the questions and tasks as "
                f"correct, but the replay counted {counts[0]}"
            )
    return attrs.evolve(result, correct_parts=0, fault=fault, is_checked=False) if fault else result


def _former_counts(item: AssignmentItem, result: ItemScore, work: FormerWork) -> range:
    """Return how many parts can have been correct before the teacher changed keys."""
    least = most = result.correct_parts
    is_correct = {answer_result.key: answer_result.is_correct for answer_result in result.answers}
    for question, was_right in work.change.regraded(work.original) if work.change else ():
        if item.kind is ItemKind.CHALLENGE:
            return range(2)
        counted_now = 1 if is_correct.get(question, False) else 0
        least += (1 if was_right is True else 0) - counted_now
        most += (0 if was_right is False else 1) - counted_now
    return range(least, most + 1)


def codes_of(assignment: Assignment, submission: Submission) -> dict[str, RuleCode]:
    """Return the code that a student has written for exercises, by the ids of the items."""
    return {
        item.id: RuleCode(item.rule, evidence.code, item.has_attacks)
        for item in assignment.items
        if item.rule and (evidence := submission.evidence.get(item.id)) and evidence.code
    }


def with_checked_code(result: Score, passes: Mapping[str, bool]) -> Score:
    """Add the points of exercises. ``passes`` says for the ids of items whether the code has passed."""
    return Score(
        tuple(
            attrs.evolve(item, correct_parts=int(passes[item.item_id]), is_checked=True)
            if item.item_id in passes
            else item
            for item in result.items
        )
    )


@lru_cache(maxsize=_CACHED_ITEMS)  # The window asks again after each change of any item.
def score_item(item: AssignmentItem, evidence: Evidence, student_id: str) -> ItemScore:
    """Return a student's points for one item. This runs no code of the student."""
    effort = Effort.NONE if evidence == Evidence() else Effort.OWN
    if item.kind is ItemKind.EXERCISE:
        return ItemScore(item.id, item.points, 1, 0, is_checked=not evidence.code, effort=effort)
    if item.kind is ItemKind.TEST and effort is Effort.NONE:  # Generating a test is slow.
        return ItemScore(item.id, item.points, len(item.work_ids(student_id)), 0)
    lesson_of = partial(item.lesson_for, student_id)
    lesson = lesson_of(evidence.attempts[0].draw if evidence.attempts else None)
    steps = [lesson.steps[at] for at in item.steps_of(lesson)]
    replayed = replay(evidence, lesson_of)
    earned = replayed.tasks | replayed.answers.keys()
    shown = {id_: cause for id_, cause in evidence.forfeits if id_ not in earned}
    answers = tuple(
        attrs.evolve(
            _answer_result(item, question, replayed.answers.get(question.id)),
            is_shown=question.id in shown,
        )
        for step in steps
        for question in step.predictions
    )
    tasks = (task_id(step.id, at) for step in steps for at in range(len(step.tasks)))
    parts = [] if item.is_page else [id_ in replayed.tasks for id_ in tasks]
    parts += (answer.is_correct for answer in answers)
    if item.kind is ItemKind.CHALLENGE:
        parts = [all(parts)]
    return ItemScore(
        item.id,
        item.points,
        len(parts),
        sum(parts),
        answers,
        fault=replayed.problem,
        effort=Effort.SHOWN if shown else effort,
        forfeits=tuple(cause for cause in Forfeit if cause in shown.values()),
    )


def _answer_result(
    item: AssignmentItem, question: Question, first: FirstAnswer | None
) -> AnswerResult:
    text, words, misconception = question.question, "", ""
    if first is not None:
        words = answer_words(first.question, first.value)
        misconception = "" if first.is_right else _misconception(first)
    is_right = first is not None and first.is_right
    if item.kind is ItemKind.TEST and question.lesson:
        topic = _lesson_titles().get(question.lesson, question.lesson)
        if first is not None and not is_right:
            misconception = misconception or f"The student should review the lesson “{topic}”."
        if item.source is None:  # Only the topic of a question is the same for all students.
            text = f"{item.question_noun.capitalize()} {_number_in(question.id)}, on “{topic}”"
            words = WRONG_IN_TEST if words and not is_right else words
    return AnswerResult(question.id, text, words, is_right, misconception)


def _misconception(first: FirstAnswer) -> str:
    if variant := first.question.belief(first.value):
        return f"The student thinks that {belief_text(variant)}."
    return unescaped(without_pointers(first.question.why_wrong(first.value)))


def _number_in(question_id: str) -> str:
    return "".join(filter(str.isdigit, question_id))


@lru_cache(maxsize=1)
def _lesson_titles() -> Mapping[str, str]:
    return {summary.name: summary.title for summary in shipped_summaries()}
