"""Decide which answers and tasks count for a student, and store them with their evidence.

Only the first answer to a question counts, at the moment at which the student gives it. After the student has
seen a solution or a correct answer, the question or task earns nothing. An answer about a changed cluster
shows no correct answer, so its question stays open.
"""

import time
from collections.abc import Iterable

from raftviz.teaching.lessons.model.evidence import Forfeit, step_ids
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.editions import work_keys
from raftviz.teaching.lessons.progress.answer_editions import asked_question
from raftviz.teaching.lessons.progress.evidence_store import FirstTry
from raftviz.teaching.lessons.progress.review_store import Review
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.running.answers import stored_words
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer, StepProgress


def record_work(store: ProgressStore, run: LessonRun) -> None:
    """Store what is new in the current step. Call this function after each change of the progress."""
    lesson, step = run.lesson, run.current
    if step.is_solved_by_lesson:
        record_solved(store, run, [step])
        return
    if not (step.answers or step.wrong_tries or step.done_tasks):
        return
    keys = work_keys(lesson)
    settled = {*store.evidence.stored(keys), *run.progress.carried}
    counts = step.is_done or not lesson.is_challenge
    tasks = (id_ for id_ in step.done_task_ids if counts and id_ not in settled)
    tries = {id_: (FirstTry(), step.log.changes) for id_ in tasks}
    answers = [(wrong_try.answer, wrong_try.changes) for wrong_try in step.wrong_tries]
    answers += [(answer, step.log.changes) for answer in step.answers.values()]
    for answer, changes in answers:
        if (id_ := answer.question.id) in settled or id_ in tries:
            continue
        if not answer.is_own and not run.is_slide:
            store.evidence.forfeit(keys, [id_], Forfeit.VOTE)
        elif answer.is_own and (lesson.is_test or answer.is_scored):
            chosen = stored_words(answer.question, answer.value)
            if id_ not in store.answers(lesson.ids):
                _record_first_answer(store, lesson, answer, chosen)
            # Otherwise, a student could change the cluster, and then try each answer without a risk.
            if lesson.is_test or not answer.was_warned:
                tries[id_] = FirstTry(answer.is_right, chosen), changes
    for id_, (first, changes) in tries.items():
        store.evidence.add(keys, id_, first, changes, lesson.draw)


def _record_first_answer(store: ProgressStore, lesson: Lesson, answer: Answer, chosen: str) -> None:
    question = answer.question
    if not answer.is_right:
        if question.is_guess:
            return
        store.reviews.add(_mistake(lesson, answer))
    store.asked(lesson.name, question.id, asked_question(lesson, question))
    store.answered(lesson.name, question.id, right=answer.is_right, chosen=chosen)


def _mistake(lesson: Lesson, answer: Answer) -> Review:
    """Return the review with which a wrong answer returns in practice."""
    about = answer.question.lesson or lesson.name
    topic = answer.decision.case.topic if answer.decision else ""
    return Review(topic, is_right=False, time_s=int(time.time()), lesson=about)


def record_solved(store: ProgressStore, run: LessonRun, steps: Iterable[StepProgress]) -> bool:
    """Store that the student has seen those steps that the lesson solved. Return whether this is new."""
    is_new = False
    for step in steps:
        if step.is_solved_by_lesson and not run.is_slide:
            cause = Forfeit.SKIPPED if step.is_skipped else Forfeit.SHOW_ME
            is_new |= store.evidence.forfeit(work_keys(run.lesson), step_ids(step.step), cause)
            # A task that the student has solved keeps its points, so it gets no forfeit.
            if run.lesson.lists_moves and store.progress_in(run.lesson.ids).best:
                store.make_best_final(run.lesson.name)
    return is_new


def has_seen_solution(store: ProgressStore, challenge: Lesson) -> bool:
    """Return whether new results of a challenge are not stored, because the student has seen its solution."""
    if store.progress_in(challenge.ids).best:
        return store.is_best_final(challenge.ids)
    stored = store.evidence.stored(work_keys(challenge))
    return any(first_try.forfeit for first_try in stored.values())
