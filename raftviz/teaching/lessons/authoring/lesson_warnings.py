"""Warn teachers about lessons that are hard to follow, for example because their texts are long."""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from raftviz.teaching.lessons.authoring.decision_checks import (
    decision_warning,
    tempting_consequence,
)
from raftviz.teaching.lessons.authoring.early_words import LaterWords
from raftviz.teaching.lessons.authoring.lesson_fault import LessonFault
from raftviz.teaching.lessons.authoring.lesson_length import (
    estimated_minutes,
    words_of,
)
from raftviz.teaching.lessons.authoring.link_checks import link_warnings
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.running.deciding_event import late_stop
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import walk

_ONLY_KEY = re.compile(
    r"(?<!\bor )\b[Pp]ress [`“\"]?((?:(?:Ctrl|Alt|Shift)\+)*(?:Space|[A-Z\d:!<>]))(?!\w)"
)
"""A key that a task offers instead of a button. Enter and Esc only confirm or close, so they do not count."""


RECOMMENDED_WORDS = 60
_MOST_STEPS, _MOST_MINUTES = 12, 15


def find_warnings(lesson: Lesson, folders: Sequence[Path] = ()) -> list[LessonFault]:
    """Return the warnings for a lesson, sorted by line. The lesson must have no errors.

    ``folders`` contain the teacher's other lessons, to which links can lead.
    """
    later = LaterWords(lesson)
    found = [*_step_warnings(lesson), *_reveal_warnings(lesson, later)]
    found += (LessonFault(line, message) for line, message in lesson.markup_warnings)
    found += *later.in_texts(), *later.in_pictures()
    links = {target: line for (kind, target), line in lesson.links.items() if kind == "link"}
    found += link_warnings(links, folders)
    if not lesson.is_challenge:
        found += _size_warnings(lesson)
    return sorted(found, key=lambda fault: fault.line)


def _reveal_warnings(lesson: Lesson, later: LaterWords) -> Iterator[LessonFault]:
    run = LessonRun(lesson)
    for part in walk(run, range(len(lesson.steps))):
        if answer := part.answer:
            message = late_stop(run.session.history, answer)
            found = tempting_consequence(run.session, answer)
            if answer.decision and not message:
                message = decision_warning(answer.decision, found)
            if message:
                yield LessonFault(answer.question.line, message)
            yield from later.in_feedback(answer, found)


def _size_warnings(lesson: Lesson) -> Iterator[LessonFault]:
    for number, part in enumerate(lesson.parts, 1):
        name = f"part {number}" if len(lesson.parts) > 1 else "the lesson"
        line = lesson.steps[part.start].line if part.start else 1
        if len(part) > _MOST_STEPS:
            yield LessonFault(
                line, f"{name} has {len(part)} steps; try to keep it to {_MOST_STEPS}"
            )
        if (minutes := round(estimated_minutes(lesson, part))) > _MOST_MINUTES:
            message = f"{name} will take students about {minutes} minutes; try to keep it to {_MOST_MINUTES}"
            yield LessonFault(line, message)


def _step_warnings(lesson: Lesson) -> Iterator[LessonFault]:
    for step in lesson.steps:
        words = words_of(step)
        if words > RECOMMENDED_WORDS:
            message = (
                f"the step “{step.title}” has {words} words; try to keep it to {RECOMMENDED_WORDS}"
            )
            yield LessonFault(step.line, message)
        for task in step.tasks:
            if key := _ONLY_KEY.search(task.sentence):
                message = (
                    f"the task only mentions the {key[1]} key; say what to click or drag too, as in: Click S3, "
                    "then “Crash” (K)"
                )
                yield LessonFault(task.line, message)
