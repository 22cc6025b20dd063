"""Decide whether a student's futures finish a ``{futures}`` task."""

from raftviz.core.sim.history import Moment
from raftviz.teaching.lessons.model.blocks import FuturesTask
from raftviz.teaching.lessons.running.step_progress import StepProgress, shared_events
from raftviz.tools.futures.question import FollowedEntry, FuturesQuestion

OTHER_MOMENT = (
    "This task is about the futures of a different moment. Click “Restart step” to go back to it."
)
ABOUT_MOMENT = "For this task, click “Who wins from this moment?”."
KEEP_TIMERS = "For this task, turn off “Was it luck?”."
DRAW_TIMERS = "For this task, turn on “Was it luck?”."
TOO_SHORT = "These futures end before the entry is committed or lost. Set the duration to 2 s."


def obstacles(step: StepProgress, moment: Moment, asked: FuturesQuestion) -> dict[int, str]:
    """Return why the futures of a moment do not finish each open ``{futures}``, or "" if they do."""
    position = step.position
    is_same = shared_events(position, moment.branch) == position.count == moment.count
    return {
        at: _difference(task.question, asked) if is_same else OTHER_MOMENT
        for at, task in step.open_measurements.items()
        if isinstance(task, FuturesTask)
    }


def _difference(wanted: FuturesQuestion, asked: FuturesQuestion) -> str:
    if asked.load:
        return ABOUT_MOMENT
    if asked.fresh_timers != wanted.fresh_timers:
        return DRAW_TIMERS if wanted.fresh_timers else KEEP_TIMERS
    if isinstance(entry := wanted.followed, FollowedEntry):
        if asked.followed != entry:
            return f"For this task, first select entry {entry.index} from term {entry.term} in one of the logs."
        if asked.until_leader or asked.duration_us < wanted.duration_us:
            return TOO_SHORT
    return f"For this task, choose {wanted.runs:,} runs." if asked.runs < wanted.runs else ""
