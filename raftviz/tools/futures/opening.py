"""Open a counted run exactly as it was measured, to save and replay it like any other."""

from collections.abc import Iterator

from raftviz.core.scenario import syntax_tree
from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.scenario.cluster_grammar import cluster_lines
from raftviz.core.scenario.parser import VERSION
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor, free_name
from raftviz.core.sim.history import Branch, Moment
from raftviz.core.sim.units import instant_text
from raftviz.tools.futures import paper_trial
from raftviz.tools.futures.outcome import Outcome
from raftviz.tools.futures.plan import start_of
from raftviz.tools.futures.question import FuturesQuestion
from raftviz.tools.futures.rows import OutcomeRow
from raftviz.tools.futures.start import FutureStart, starts_of

STALL_BEGINS, STALL_ENDS, STILL_STALLED = "The stall begins", "The stall ends", "Still stalled"


def open_future(
    session: Session, moment: Moment, question: FuturesQuestion, outcome: Outcome, name: str = ""
) -> Branch:
    """Open a future of ``moment`` as a new branch, and show its start. One undo removes the branch.

    The branch has all events that were counted. By default, its name contains the number of the future.
    If its row ``is_separate``, use ``run_text`` instead.
    """
    moment = start_of(moment, question)
    schedule = starts_of(moment, session.checker, question)[outcome.row].schedule(outcome.number)
    session.restore_cursor(Cursor(moment.branch, moment.count, moment.time_us))
    branch = session.open_branch(
        free_name(name or f"future {outcome.number}", session.branch_names())
    )
    now_us, start = moment.time_us, session.cursor
    for time_us, act in schedule.actions:
        if time_us > now_us:
            now_us = time_us
            _run(session, syntax_tree.RunUntilTime(time_us), syntax_tree.ActionStatement(act))
        else:
            _run(session, syntax_tree.ActionStatement(act))
        if time_us == moment.time_us:
            start = Cursor(branch, len(branch), time_us)
    _run(session, syntax_tree.RunEvents(outcome.events))
    if session.end_of(branch) < outcome.end_us:
        _run(session, syntax_tree.RunUntilTime(outcome.end_us))
    session.restore_cursor(start)
    return branch


def stall_marks(outcome: Outcome) -> dict[str, int]:
    """Return the times at which a run's stall begins and ends, by the names of their bookmarks."""
    stall = outcome.stall
    if stall is None:
        return {}
    end = STILL_STALLED if stall.is_cut_off else STALL_ENDS
    return {STALL_BEGINS: stall.start_us, end: stall.end_us}


def run_text(row: OutcomeRow, number: int) -> str:
    """Return a run of a row that ``is_separate`` as a ``.raft`` file, which opens where the stall begins."""
    if isinstance(row.start, paper_trial.PaperStart):
        return paper_trial.session_text(row.start.trial(number))
    return "\n".join((*_run_lines(row.start, row.outcome(number)), ""))


def _run_lines(start: FutureStart, outcome: Outcome) -> Iterator[str]:
    branch = f"run {outcome.number}"
    schedule = start.schedule(outcome.number)
    look_us = outcome.stall.start_us if outcome.stall else schedule.failure_us
    yield f"raft {VERSION}"
    yield f'look "{branch}" at {instant_text(look_us)}'
    yield from cluster_lines(start.moment.history.settings)
    yield from ("", f'branch "{branch}"')
    lines = [(time_us, act_to_text(act)) for time_us, act in schedule.actions]
    lines += [(time_us, f'bookmark "{name}"') for name, time_us in stall_marks(outcome).items()]
    previous_us = 0
    for time_us, line in sorted(lines, key=lambda timed: timed[0]):
        yield f"at {instant_text(time_us)} {line}" if time_us > previous_us else line
        previous_us = time_us
    yield from (f"at {instant_text(outcome.end_us)}", "", "end")


def _run(session: Session, *statements: syntax_tree.Statement) -> None:
    session.runner_for(tuple(syntax_tree.NumberedStatement(it, 0) for it in statements)).play()
