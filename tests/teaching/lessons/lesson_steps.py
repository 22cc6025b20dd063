"""Opens a lesson at a step, checks conditions there, and runs a generator to its result."""

from pathlib import Path

from raftviz.compat.archived_lessons import archived_text
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.session.state_cursor import StateCursor
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.running.runner import LessonRun

_MATERIAL = "fifteenth"
"""The archived edition that tests use as material, because its steps never change."""


def step_of(name: str, step: str) -> LessonRun:
    """Return a lesson at the beginning of the step with this id."""
    run = LessonRun(read_file(find_lesson(name, step=step)))
    run.go(run.lesson.ids.steps.index(step))
    return run


def archived_step(name: str, step: str) -> LessonRun:
    """Return an archived lesson at the beginning of the step with this id."""
    run = LessonRun(read_lesson(archived_text(_MATERIAL, name), name))
    run.go(run.lesson.ids.steps.index(step))
    return run


def archived_file(folder: Path, name: str) -> Path:
    """Save an archived lesson under a name of its own, and return the path."""
    path = folder / f"{name}-{folder.name}.md"
    path.write_text(archived_text(_MATERIAL, name), encoding="utf-8")
    return path


def holds(run: LessonRun, condition: str) -> bool:
    """Return whether a condition is true at the displayed time of a lesson."""
    session = run.session
    scene = StateCursor(session.history, session.branch, session.count, session.count)
    return parse_condition(condition, run.lesson.settings.servers).holds(scene)


def result(steps):
    try:
        while True:
            next(steps)
    except StopIteration as end:
        return end.value
