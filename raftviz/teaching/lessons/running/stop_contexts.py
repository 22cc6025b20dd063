"""Find what the current step of a lesson is about when its picture comes to rest."""

from raftviz.core.session.stop_context import StopContext
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.events import ActionPerformed, Wrote
from raftviz.core.sim.history import Moment
from raftviz.raft.reasons import COUNT_COPY
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.running.deciding_event import stop_position
from raftviz.teaching.lessons.running.step_progress import StepProgress, shared_events


def stop_context_of(step: StepProgress, moment: Moment) -> StopContext:
    """Return the context of the latest task or answer of a step before a moment."""
    since = shared_events(step.student_start, moment.branch)
    done = [at.count for at in step.done_tasks.values() if _is_latest(at, moment)]
    for answer in reversed(step.answers.values()):
        stop = stop_position(moment.history, answer) if answer.is_revealed else None
        if stop and _is_latest(stop, moment) and stop.count >= max(done, default=0):
            return answer_context(answer.question, stop, moment)
    if not done:
        return StopContext(since=since)
    event = max(done) - 1
    is_named = isinstance(moment.branch[event].event, ActionPerformed) or _is_shown_write(
        event, moment
    )
    return StopContext(event, is_named, since)


def answer_context(question: Question, stop: Cursor, moment: Moment) -> StopContext:
    """Return the context of a question whose answer is visible at ``stop``."""
    event = stop.count - 1
    is_named = question.stop_at is not None or _is_shown_write(event, moment)
    # A leader that rightly commits nothing only counts a copy.
    is_named |= isinstance(question, DecisionQuestion) and moment.branch[event].has(COUNT_COPY)
    return StopContext(event, is_named, event)


def _is_latest(at: Cursor, moment: Moment) -> bool:
    """Return whether a position leads to a moment without any further action."""
    if not 0 < at.count <= min(moment.count, shared_events(at, moment.branch)):
        return False
    return not [*moment.branch.act_numbers(at.count, moment.count)]


def _is_shown_write(number: int, moment: Moment) -> bool:
    return isinstance(moment.branch[number].event, Wrote) and moment.secrecy.features("disks")
