"""Opens a lesson at a step, checks conditions there, and runs a generator to its result."""

from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.session.state_cursor import StateCursor
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.running.runner import LessonRun


def step_of(name: str, step: str) -> LessonRun:
    """Return a lesson at the beginning of the step with this id."""
    run = LessonRun(read_file(find_lesson(name, step=step)))
    run.go(run.lesson.ids.steps.index(step))
    return run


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
