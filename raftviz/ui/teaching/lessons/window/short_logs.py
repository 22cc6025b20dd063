"""Foresees whether the logs stay short during a step, so that the stage is divided only once for it."""

from itertools import dropwhile

from raftviz.core.scenario.syntax_tree import OpenBranch
from raftviz.core.sim.actions.types import ChangeMembers, Compact, Request, SetRequests
from raftviz.teaching.lessons.model.blocks import PlayedAction, StatementBlock, Task
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.trials import action_of
from raftviz.ui.stage.layout import SHORT_LOG

_WIDE_DETAILS = ("sessions", "snapshots")


def has_short_logs(run: LessonRun) -> bool:
    """Return whether the first logs of the current step are short, even with the requests that it has planned."""
    step, start = run.current.step, run.current.student_start
    later = dropwhile(
        lambda block: not isinstance(block, Task | Question | PlayedAction), step.blocks
    )
    planned = [
        placed
        for block in later
        if isinstance(block, StatementBlock)
        for placed in block.statements
    ]
    acts = [*map(action_of, planned)]
    if (
        run.lesson.is_challenge
        or not step.details.shown.isdisjoint(_WIDE_DETAILS)
        or any(isinstance(placed.statement, OpenBranch) for placed in planned)
        or any(isinstance(act, SetRequests | ChangeMembers | Compact) for act in acts)
    ):
        return False
    hosts = run.session.history.state_at(start.branch, start.count, int(start.time_us)).hosts
    logs = [host.server.log for host in hosts.values()]
    if any(log.snapshot_index or log.configurations for log in logs):  # These need wide tiles.
        return False
    longest = max((log.last_index for log in logs), default=0)
    return longest + sum(isinstance(act, Request) for act in acts) <= SHORT_LOG
