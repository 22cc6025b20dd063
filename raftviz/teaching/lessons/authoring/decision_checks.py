"""Check the decisions of a lesson: whether their messages come, and whether a wrong answer has an effect."""

from raftviz.core.session.session import Session
from raftviz.core.sim.decisions.decision import (
    ENTRY_DIFFERS,
    ENTRY_MISSING,
    LOG_OUTDATED,
    OpenDecision,
)
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.teaching.lessons.running.arrival import arrivals, why_not_chosen
from raftviz.teaching.lessons.running.step_progress import Answer
from raftviz.teaching.rounds.other_answer import other_answer
from raftviz.tools.consequences.consequence import Consequence, find_consequence

_REFUSALS_BY_LOGS = (LOG_OUTDATED, ENTRY_MISSING, ENTRY_DIFFERS)


def why_not_posed(session: Session, question: DecisionQuestion, answer: Answer) -> str:
    """Return why the lesson could not ask a decision."""
    found = [*arrivals(session.history, answer.asked_at, question)]
    return why_not_chosen(found, question, "trigger it with {do}")


def tempting_consequence(session: Session, answer: Answer) -> Consequence | None:
    """Return what the most tempting wrong answer to a decision causes. Other questions have no consequence."""
    decision = answer.decision
    if decision is None or (given := other_answer(decision)) is None:
        return None
    return result_of(find_consequence(session.checker, answer.asked_at, decision, given))


def decision_warning(decision: OpenDecision, found: Consequence | None) -> str:
    """Return a message for the author if students cannot decide, or if a wrong answer has no effect."""
    given = other_answer(decision)
    if given is None or found is None:
        return "every answer to this decision is correct; ask about a different message"
    if "log_checks" in decision.untaught and decision.case in _REFUSALS_BY_LOGS:
        return "the answer depends on the logs; add “show: log_checks” to the step's “{watch}”"
    if found.kind != "none":
        return ""
    return (
        f"students who {decision.deed(given)} won't see any harm or delay; set up a cluster where this "
        "decision matters"
    )
