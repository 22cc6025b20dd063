"""What the Lessons panel says about a step of the homework: its item, and the work that already counts."""

from typing import TYPE_CHECKING

import attrs

from raftviz.teaching.lessons.model.evidence import is_task_id, step_ids, task_id
from raftviz.teaching.lessons.parsing.editions import work_keys
from raftviz.teaching.lessons.progress.student_progress import ProgressStore

if TYPE_CHECKING:
    from raftviz.teaching.lessons.library.source import LessonText
    from raftviz.teaching.lessons.model.lesson import Lesson
    from raftviz.teaching.lessons.model.questions import Question
    from raftviz.teaching.lessons.progress.evidence_store import FirstTry
    from raftviz.teaching.lessons.running.runner import LessonRun

_SEEN = "You've seen the correct answer, so you can't earn points for this question."
_STILL_OPEN = "To earn the point for this question, restart the step and answer it again."


@attrs.frozen
class OpenedItem:
    """The item that the student has opened from the list of the homework."""

    text: "LessonText"
    title: str
    caption: str
    """The place and the points of the item, such as “Homework item 2 · 3 points”."""
    steps: range
    """The indexes of the steps that give points."""
    is_question: bool
    """Whether the item is a single question of the teacher."""
    has_recap: bool
    """Whether the item ends with a summary of its lesson."""
    can_put_off: bool
    """Whether the item is an unfinished test whose questions the student can answer in any order."""


def first_tries(store: ProgressStore, lesson: "Lesson") -> "dict[str, FirstTry]":
    """Return the questions and tasks whose points can no longer change, by their ids."""
    return store.evidence.stored(work_keys(lesson))


def first_value(store: ProgressStore, lesson: "Lesson", question: "Question") -> float | None:
    """Return the student's first answer to a question, or None. It is the last answer of its attempt."""
    attempts = (own for own in store.evidence.attempts(work_keys(lesson)) if question.id in own.ids)
    changes = (change for attempt in attempts for change in reversed(attempt.changes))
    return next((change.value for change in changes if change.kind == "answer"), None)


def open_steps(store: ProgressStore, lesson: "Lesson", *, with_tasks: bool = True) -> set[int]:
    """Return the indexes of the steps in which a question or a task can still give points."""
    finished = first_tries(store, lesson)
    return {
        at
        for at, step in enumerate(lesson.steps)
        for id_ in step_ids(step)
        if id_ not in finished and (with_tasks or not is_task_id(id_))
    }


def question_note(first: "FirstTry | None", shown: str) -> str:
    """Say what counts for a question, unless it is ``shown``, the student's answer on the screen."""
    if first is None:
        return _STILL_OPEN if shown else ""
    if first.forfeit:
        return _SEEN
    if first.chosen == shown:
        return ""
    return (
        f"You already answered “{first.chosen.rstrip('.')}”, which was "
        f"{'correct' if first.is_right else 'wrong'}. That answer is saved, so answering again won't change "
        "your score."
    )


def tasks_note(store: ProgressStore, run: "LessonRun") -> str:
    """Say which tasks of the current step the student has finished in an earlier attempt."""
    step, stored = run.current, first_tries(store, run.lesson)
    ids = {task_id(step.step.id, number) for number in range(len(step.step.tasks))}
    earned = {id_ for id_ in ids if id_ in stored and stored[id_].is_right}
    if not earned or (earned <= {*step.done_task_ids} and not step.is_solved_by_lesson):
        return ""
    if run.lesson.is_challenge:
        work = "solved this challenge"
    elif earned == ids:
        work = f"finished the {'tasks' if len(ids) > 1 else 'task'} in this step"
    else:
        work = f"finished {len(earned)} of the {len(ids)} tasks in this step"
    return f"You've already {work}, and your points are saved."
