"""Graded files and gradebooks from given scores, without a replay."""

from raftviz.teaching.homework.class_results import ClassResults
from raftviz.teaching.homework.gradebook import ItemScore, Score
from raftviz.teaching.homework.graded_file import GradedFile
from tests.teaching.homework.graded_class import assignment

ITEM = assignment().items[0].id


def graded(name, *answers, correct_parts=0, student_id=None, file=None, handed_in_s=0, **changes):
    score = Score((ItemScore(ITEM, 6, 3, correct_parts, answers, **changes),))
    file = file or f"{name}.file"
    return GradedFile(file, student_id or name, name, score, {}, (), handed_in_s=handed_in_s)


def gradebook_of(*files, **options):
    results = ClassResults(assignment())
    for file in files:
        results.add(file)
    return results.gradebook(**options)
