"""Opens the typical run of a group as a branch, at the event that shows the group's outcome."""

from raftviz.core.explain.findings.election_start import is_win
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.session.session import Session
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.sim.history import Branch, Moment
from raftviz.tools.futures.opening import open_future
from raftviz.ui.tools.futures.groups import SectionKind, TypicalRun
from raftviz.ui.tools.futures.inquiry import Inquiry


def open_run(inquiry: Inquiry, run: TypicalRun, branch: Branch | None = None) -> Branch:
    """Show the outcome of a run. Add the run to its session, unless ``branch`` already contains it."""
    origin = inquiry.origins[run.side]
    session, moment = origin.session, origin.moment
    if branch is None or branch.hidden:
        start = Moment(moment.history, origin.branch, moment.count, moment.time_us)
        branch = open_future(session, start, inquiry.question, run.outcome, run.name)
    session.switch_to_branch(branch)
    number = _decisive_event(session, run, moment.count)
    if number is None:
        session.seek(run.outcome.end_us)
    else:
        session.seek_event(number)
    return branch


def _decisive_event(session: Session, run: TypicalRun, first: int) -> int | None:
    """Return the event in which the outcome of a run appears, or None if only its end shows it."""
    branch = session.branch
    if run.topic in (SectionKind.VIOLATIONS, SectionKind.DIFFERENCES):
        found = session.checker.violations_at(branch, len(branch))
        numbers = (violation.event for violation in found if violation.property.name == run.sought)
        return next((number for number in numbers if number >= first), None)
    if run.sought:
        condition = parse_condition(run.sought, session.history.most_servers)
        states = StateCursor(session.history, branch, first, watcher=session.checker)
        return next(
            (n for n in range(first, len(branch)) if condition.holds(states.at(n + 1))), None
        )
    if run.topic in (SectionKind.CONDITION, SectionKind.FATE):
        return None
    return next((n for n in range(first, len(branch)) if is_win(branch[n])), None)
