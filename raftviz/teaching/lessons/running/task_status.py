"""Say how much of a task's time limit has passed."""

from raftviz.core.session.session import Session
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.units import ms_text
from raftviz.teaching.lessons.model.blocks import Task
from raftviz.teaching.lessons.model.requirements import parts_of, requirement_of
from raftviz.teaching.lessons.running.step_progress import StepProgress


def stopwatch_text(step: StepProgress, at: int, session: Session) -> str:
    """Return the time that the task with this index limits, or an empty text. It stops when the task is done."""
    task = step.step.blocks[at]
    assert isinstance(task, Task)
    end = step.done_tasks.get(at, session.cursor)
    for limit in map(requirement_of, parts_of(task.condition)):
        is_limit = limit.relation in ("<", "<=") and isinstance(limit.value, int | float)
        if limit.name != "time_since" or not is_limit:
            continue
        for record in end.branch.acts(step.student_start.count, end.count):
            event, word = record.event, limit.arguments[0]
            if isinstance(event, ActionPerformed) and event.act.word == word and not event.note:
                return f"Time since the {word}: {ms_text(end.time_us - record.time_us, 0)} ms"
    return ""
