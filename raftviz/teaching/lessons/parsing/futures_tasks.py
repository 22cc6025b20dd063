"""Read the directive ``{futures}``, and decide whether a student's futures finish such a task."""

import re

from raftviz.core.scenario.typed_text import keyword, whole_number
from raftviz.core.sim.history import Moment
from raftviz.teaching.lessons.blocks import FuturesTask
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.running.step_progress import StepProgress, shared_events
from raftviz.tools.futures.question import RUNS, FollowedEntry, FuturesQuestion

MOST_RUNS = 10_000
"""The highest number of runs that a student can choose in the window."""

OTHER_MOMENT = "The task is about the futures of another moment. Click “Restart step” to go there."
KEEP_TIMERS = "For this task, turn off “Was it luck?”."
DRAW_TIMERS = "For this task, turn on “Was it luck?”."
TOO_SHORT = "These futures end before the entry is committed or lost. Choose a duration of 2 s."


def read_futures_question(directive: Directive) -> FuturesQuestion:
    """Return the question that a task asks for. Raises ScriptError."""
    values = directive.settings({"fresh_timers", "runs", "entry", "until_leader"})
    text, at = values.get("runs", (str(RUNS), 0))
    runs, followed = whole_number(text), None
    if not runs or runs > MOST_RUNS:
        raise directive.error(f"“runs” must be a number from 1 to {MOST_RUNS}", at)
    if "entry" in values:
        text, at = values["entry"]
        match = re.fullmatch(r"([1-9]\d{0,8})\s+of\s+term\s+([1-9]\d{0,19})", keyword(text))
        if match is None:
            raise directive.error("“entry” needs an index and a term, such as “3 of term 1”", at)
        followed = FollowedEntry(int(match[1]), int(match[2]))
    return FuturesQuestion(
        runs=runs,
        fresh_timers=directive.is_yes(values, "fresh_timers", "no"),
        followed=followed,
        until_leader=directive.is_yes(values, "until_leader", "no") and followed is None,
    )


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
    if asked.fresh_timers != wanted.fresh_timers:
        return DRAW_TIMERS if wanted.fresh_timers else KEEP_TIMERS
    if isinstance(entry := wanted.followed, FollowedEntry):
        if asked.followed != entry:
            return f"For this task, first select entry {entry.index} of term {entry.term} in a log."
        if asked.until_leader or asked.duration_us < wanted.duration_us:
            return TOO_SHORT
    return f"For this task, choose {wanted.runs:,} runs." if asked.runs < wanted.runs else ""
