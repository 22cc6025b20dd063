"""Find the questions and tasks that a student skips by continuing a changed lesson."""

from collections.abc import Sequence

from raftviz.teaching.lessons.model.evidence import step_ids
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.lessons.progress.student_progress import ProgressStore


def skipped_work(
    lesson: Lesson, opened: int, former: Lesson, left: int, done: Sequence[LessonStep]
) -> list[str]:
    """Return the ids of the open work before the index ``opened`` that lay ahead of the student.

    The student has left the edition ``former`` at the index ``left``, and has finished its steps ``done``.
    """
    passed, ahead = former.ids.steps[:left], {*former.ids.steps[left:]}
    finished = {id_ for step in done for id_ in step_ids(step)}
    return [
        id_
        for step in lesson.steps[:opened]
        if ahead & {step.id, *step.former_ids} and step.id not in passed
        for id_ in step_ids(step)
        if id_ not in finished
    ]


def keeps_first_step(store: ProgressStore, lesson: LessonIds) -> bool:
    """Return whether a half-done lesson continues after its first step, or at the step that has replaced it."""
    rows = store.file.execute(
        "SELECT id FROM step WHERE student = ? AND lesson = ?", store.student, lesson.name
    )
    finished = {id_ for (id_,) in rows}
    is_replaced = lesson.steps[0] in {*map(lesson.former_steps.get, finished)} - finished
    return is_replaced or store.first_unfinished_step(lesson) > 0
