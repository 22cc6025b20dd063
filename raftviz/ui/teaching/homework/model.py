"""What a student has earned in each item of an assignment, and what is left to do."""

from collections.abc import Sequence

import attrs

from raftviz.system.plurals import counted
from raftviz.teaching.homework.assignment import Assignment, AssignmentItem, ItemKind
from raftviz.teaching.homework.gradebook import ItemScore, Score
from raftviz.teaching.homework.hand_in import evidence_of
from raftviz.teaching.homework.scoring import score_item, with_checked_code
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.model.evidence import Forfeit, is_task_id, step_ids
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.editions import work_keys
from raftviz.teaching.lessons.progress.student_progress import ProgressStore

_FORFEITS = {
    Forfeit.SHOW_ME: "You used “Show me”.",
    Forfeit.SKIPPED: "You skipped a step.",
    Forfeit.VOTE: "A question was answered in a class poll.",
    Forfeit.SEEN: "You saw a solution before you finished.",
}

_NO_REPLAY = (
    "raftviz can't replay your work, so this item can't be graded. Open the item, choose “Reset progress in "
    "this lesson…”, and do it again."
)


@attrs.frozen
class ItemState:
    """A student's points for an item. ``left`` says what is left to do, and is empty if nothing is left."""

    item: AssignmentItem
    score: ItemScore
    left: str
    reason: str = ""
    """Why the student has lost points that no further work can earn. It is empty if none are lost."""


def item_state(store: ProgressStore, item: AssignmentItem) -> ItemState:
    """Replay the current student's work. Raises LessonNotFoundError."""
    student_id = store.student_id()
    evidence = evidence_of(store, item, student_id)
    score = score_item(item, evidence, student_id)
    if item.kind is ItemKind.EXERCISE:
        passes = bool(evidence.code)  # The progress contains only code that has passed the tests.
        (score,) = with_checked_code(Score((score,)), {item.id: passes}).items
        return ItemState(item, score, "" if passes else "no passing code yet")
    left = item.work_ids(student_id) - store.evidence.stored(item.work_keys(student_id)).keys()
    left = left if score.correct_parts < score.parts else set()
    if item.kind is ItemKind.CHALLENGE:
        return ItemState(item, score, "not solved yet" if left else "", _reason(score))
    tasks = sum(map(is_task_id, left))
    counts = (len(left) - tasks, item.question_noun), (tasks, "task")
    words = " and ".join(counted(count, noun) for count, noun in counts if count)
    return ItemState(item, score, words and f"{words} left", _reason(score))


def _reason(score: ItemScore) -> str:
    """Return sentences that say why points are lost."""
    if score.fault:
        return _NO_REPLAY
    causes = [_FORFEITS[cause] for cause in score.forfeits]
    if wrong := sum(bool(result.answer) and not result.is_correct for result in score.answers):
        causes.insert(
            0,
            f"You got {counted(wrong, 'question')} wrong on the first try, and only that try counts.",
        )
    return " ".join(causes)


def summary(states: Sequence[ItemState]) -> str:
    """Return sentences with the student's points and the number of unfinished items."""
    score, left = (
        Score(tuple(state.score for state in states)),
        sum(bool(state.left) for state in states),
    )
    rest = (
        f"You still need to finish {counted(left, 'item')}."
        if left
        else "You've finished everything."
    )
    return f"You have {score.total:g} of {counted(int(score.possible), 'point')}. {rest}"


def differences(states: Sequence[ItemState], graded: Score) -> list[str]:
    """Return a sentence for each item for which the teacher gets other points than ``states`` have."""
    sentences = []
    for state, result in zip(states, graded.items, strict=True):
        title = state.item.title
        if not result.is_checked:
            sentences.append(f"Your teacher will have to score “{title}” by hand.")
        elif result.points != state.score.points:
            sentences.append(
                f"“{title}” will get a score of {result.points:g} instead of {state.score.points:g}."
            )
    return sentences


def text_of(store: ProgressStore, item: AssignmentItem) -> LessonText:
    """Return an item's lesson. If it hides a bug, keep the bug on which the student has begun to work."""
    student_id = store.student_id()
    attempts = evidence_of(store, item, student_id).attempts
    return item.text_for(student_id, attempts[0].draw if attempts else None)


def counted_steps(assignment: Assignment, lesson: Lesson, student_id: str) -> set[int]:
    """Return the indexes of the steps of a lesson that give points in any item."""
    steps = {item.step for item in assignment.items if item.is_lesson(lesson, student_id)}
    return {at for at, step in enumerate(lesson.steps) if steps & {"", step.id}}


def next_step(store: ProgressStore, lesson: Lesson, steps: range) -> int:
    """Return the index of the step at which the student continues. It skips no step that can give points."""
    finished = store.evidence.stored(work_keys(lesson)).keys()
    done = store.progress_in(lesson.ids).steps

    def is_open(at: int) -> bool:
        ids = {*step_ids(lesson.steps[at])}
        return not ids <= finished if ids else lesson.steps[at].id not in done

    return next(filter(is_open, steps), steps[0])
