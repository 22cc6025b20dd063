"""Prepare the stored progress when a student opens an assignment.

Earlier correct answers and finished tasks count, unless the lesson's answers or actions have changed.
Earlier wrong answers, shown solutions and skipped steps are open again. This happens once for each
question, also if several assignments contain it.
"""

from contextlib import suppress

from raftviz.teaching.homework.assignment import Assignment, AssignmentItem
from raftviz.teaching.homework.work_matching import carry_over
from raftviz.teaching.lessons.library.source import LessonNotFoundError
from raftviz.teaching.lessons.parsing.editions import OWN_LESSON
from raftviz.teaching.lessons.progress.assigned_work import AssignedWork
from raftviz.teaching.lessons.progress.student_progress import ProgressStore


def open_assignment(
    store: ProgressStore, assignment: Assignment, *, was_open: bool = False
) -> set[str]:
    """Make an assignment the current student's homework. Return the lessons in which failed tries are open again.

    ``was_open`` says that the settings have named the assignment already.
    """
    # The student can still take over the work without a name.
    students = sorted({"", store.student})
    works = [AssignedWork(store.file, student, assignment.id) for student in students]
    is_recorded = bool(store.opened_version(assignment.id))
    if not store.file.lacks_stored_rows:
        # Progress before version 9 does not list the opened assignments.
        if not is_recorded and (was_open or _has_work_on_own_items(store, assignment)):
            for student in store.students():
                AssignedWork(store.file, student, assignment.id).keep_all_tries()
        carry_over(store, assignment)
    reopened: set[str] = set()
    for item in assignment.items:
        if item.source is None or _is_own(item):
            continue
        with suppress(LessonNotFoundError):  # The list of the items reports the error.
            lesson, student_id = str(item.source), store.student_id()
            for work in works:
                if work.assign(lesson, item.work_keys(student_id), item.work_ids(student_id)):
                    reopened.add(lesson)
    return reopened


def _is_own(item: AssignmentItem) -> bool:
    """Return whether a student can work on an item only through its assignment."""
    return item.is_personal_test or str(item.source).startswith(OWN_LESSON)


def _has_work_on_own_items(store: ProgressStore, assignment: Assignment) -> bool:
    for item in filter(_is_own, assignment.items):
        with suppress(LessonNotFoundError):
            if store.evidence.stored(item.work_keys(store.student_id())):
                return True
    return False
