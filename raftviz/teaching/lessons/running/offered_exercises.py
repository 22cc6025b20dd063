"""Finds the exercises of *Write Raft* that a summary in the course offers."""

from raftviz.core.reference.rulebook import RULES
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.outline import lesson_numbers
from raftviz.teaching.write_raft.exercises import EXERCISES

OFFERING_LESSONS = (3, 6, 8, 9, 10, 11)
"""The numbers of the lessons whose summaries offer exercises."""


def offered_exercises(lesson: Lesson, step_index: int) -> list[str]:
    """Return the rules that a step offers to write. ``lesson`` has to be one of the course's.

    An exercise is offered once, by the first such summary at which all its lines have been taught.
    """
    if not (own_lines := lesson.steps[step_index].rule_ids):
        return []
    numbers = lesson_numbers()
    number = numbers.get(lesson.name, 0)
    if number not in OFFERING_LESSONS:
        return []

    def lines_until(last_lesson: int) -> set[str]:
        return {
            id_ for id_, rule in RULES.items() if 0 < numbers.get(rule.lesson, 0) <= last_lesson
        }

    earlier_parts = {id_ for step in lesson.steps[:step_index] for id_ in step.rule_ids}
    taught = lines_until(number - 1) | earlier_parts
    previous = max((other for other in OFFERING_LESSONS if other < number), default=0)
    at_last_offer = taught if earlier_parts else lines_until(previous)
    return [
        rule
        for rule, exercise in EXERCISES.items()
        if taught.union(own_lines).issuperset(exercise.lines)
        and not at_last_offer.issuperset(exercise.lines)
    ]
