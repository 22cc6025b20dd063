"""Results of a student's rule with short recordings, so that tests need no search."""

from raftviz.core.properties.properties import LEADER_COMPLETENESS, VOTE_ONCE
from raftviz.core.recordings.writer import recording_lines
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Timeout
from raftviz.core.sim.history import BranchLabel
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.teaching.write_raft.exercises import VIOLATES
from raftviz.teaching.write_raft.rule_search import RuleResult
from raftviz.tools.search.counterexample_session import CORRECT, OWN, session_of
from raftviz.tools.search.run_plan import (
    ANY_PROPERTY,
    NO_VARIANT,
    Plan,
    PlannedAction,
    SearchGoal,
    run_to_violation,
)


def recorded_result(rule: str = "log_is_up_to_date") -> RuleResult:
    """Return a result whose recording has the two branches of a counterexample."""
    session = Session.of_settings(Settings(seed=7))
    session.advance_to(ms(400))
    session.history.root.label = BranchLabel(OWN)
    session.seek(ms(200))
    session.open_branch_without_undo(CORRECT)
    session.advance_to(ms(400))
    text = "".join(f"{line}\n" for line in recording_lines(session.history, "A violation"))
    return RuleResult(
        rule, VIOLATES, LEADER_COMPLETENESS.name, 6, message="It fails.", line=3, session=text
    )


def second_vote() -> RuleResult:
    """Return the result of a rule that allows a second vote in the same term.

    S1 votes for itself at 41 ms and for S2 about 10 ms later. With the correct rule, S1 votes only for itself.
    """
    settings = Settings(2, seed=1, latency_us=(ms(10), ms(10)))
    steps = PlannedAction(ms(40), Timeout(2)), PlannedAction(ms(41), Timeout(1))
    goal = SearchGoal(NO_VARIANT, ANY_PROPERTY, {"may_vote": lambda _voted_for, _candidate: True})
    runner = run_to_violation(Plan(settings, steps, ms(100)), goal)
    return RuleResult(
        "may_vote",
        VIOLATES,
        VOTE_ONCE.name,
        message="It fails.",
        line=3,
        session=session_of(runner, ""),
    )
