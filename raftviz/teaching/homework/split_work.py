"""Find the points that a student loses because the work is split over several files, and only one counts."""

import attrs

from raftviz.system.text_rules import without_control_characters
from raftviz.teaching.homework.assignment import Assignment
from raftviz.teaching.homework.gradebook import (
    BEST_RESULT,
    Effort,
    ItemScore,
    PointChange,
    SplitWork,
)
from raftviz.teaching.homework.graded_file import GradedFile
from raftviz.teaching.homework.second_tries import differing_answers
from raftviz.teaching.homework.student_record import StudentRecord

OTHER_ANSWERS = ", which has different first answers"


def split_work(assignment: Assignment, student: StudentRecord) -> SplitWork | None:
    """Return what the student's other files can add or have added, or None if this is nothing.

    Files that answer the same questions are second tries. The teacher's choice of a file decides between them.
    """
    is_split = len({_coverage(file) for file in student.files}) > 1
    gains, missing, taken, sources = [], [], [], {}
    for at, item in enumerate(assignment.items):
        change = student.changes.get(item.id)
        if change and not change.is_best_result:
            continue
        given = change.points_of(item.points, student.scores(at)) if change else 0
        if change and (source := _source_of(student, at, change)):
            sources[at] = source.file
        if is_split and (file := _better_file(student, at, given)):
            best, result = file.score.items[at], "unchecked code"
            if best.is_checked:
                result = f"{best.points:g} of {item.points:g}"
                gain = student.id, item.id, best.points, item.points, BEST_RESULT, student.name
                gains.append(PointChange(*gain))
            place = student.file_label(file)
            if differing_answers(assignment, at, (student.files[0], file)):
                place += OTHER_ANSWERS
            missing.append(f"“{item.title}” has {result} in {place}")
        elif change:
            taken.append(f"“{item.title}” has {given:g} of {item.points:g} from another file")
    if not (missing or taken):
        return None
    start = "you gave each item its best result"
    if missing:
        counting = student.file_label(student.files[0])
        start = f"the student's {len(student.files)} files cover different work, but only {counting} counts"
    sentence = without_control_characters(". ".join((start, *missing, *taken)))
    return SplitWork(student.id, sentence, tuple(gains), is_taken=bool(taken), sources=sources)


def is_superseded(student: StudentRecord, at: int, change: PointChange) -> bool:
    """Return whether a best result must yield to the teacher's own change, or to the file that counts now."""
    if not (change.is_best_result and student.files):
        return False
    own = student.files[0].score.items[at]
    if (earlier := student.changes.get(own.item_id)) and not earlier.is_best_result:
        return True
    return not _improves(own, change.points_of(own.possible, student.scores(at)))


def _coverage(file: GradedFile) -> frozenset[tuple[str, tuple[str, ...], int]]:
    """Return each begun item, with its answered questions and the number of its finished tasks."""
    return frozenset(
        (
            item.item_id,
            tuple(result.key for result in item.answers if result.answer),
            item.correct_parts - sum(result.is_correct for result in item.answers),
        )
        for item in file.score.items
        if item.effort is not Effort.NONE
    )


def _source_of(student: StudentRecord, at: int, change: PointChange) -> GradedFile | None:
    """Return the file that has earned a best result, at the item's possible points of that time."""
    for file in student.files:
        if attrs.evolve(file.score.items[at], possible=change.possible).points == change.points:
            return file
    return None


def _better_file(student: StudentRecord, at: int, given: float) -> GradedFile | None:
    """Return the best file for an item, if it beats the file that counts and the ``given`` points."""
    own = student.files[0].score.items[at]

    def rank(file: GradedFile) -> tuple[float, bool]:
        item = file.score.items[at]
        can_pass = item.is_unchecked_code and not own.is_unchecked_code
        return item.possible if can_pass else item.points, item.is_checked

    best = max(student.files[1:], key=rank)
    points, _ = rank(best)
    return best if points > given and _improves(own, points) else None


def _improves(own: ItemScore, points: float) -> bool:
    # Work that was not checked can still turn out to deserve all points.
    if not own.is_checked and own.effort is not Effort.NONE:
        return points == own.possible
    return points > own.points
