"""Check the decisions of a lesson: whether their messages come, and whether a wrong answer has an effect."""

from raftviz.core.session.session import Session
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.teaching.lessons.running.arrival import arrivals, why_not_chosen
from raftviz.teaching.lessons.running.step_progress import Answer
from raftviz.teaching.rounds.other_answer import other_answer
from raftviz.tools.consequences.consequence import find_consequence


def why_not_posed(session: Session, question: DecisionQuestion, answer: Answer) -> str:
    """Return why the lesson could not ask a decision."""
    found = [*arrivals(session.history, answer.asked_at, question)]
    return why_not_chosen(found, question, "cause it with {do}")


def missing_consequence(session: Session, answer: Answer) -> str:
    """If the most tempting wrong answer to a decision has no effect, return a message for the author."""
    decision = answer.decision
    if decision is None:
        return ""
    given = other_answer(decision)
    if given is None:
        return "every answer to this decision is right; ask about another message"
    found = result_of(find_consequence(session.checker, answer.asked_at, decision, given))
    if found.kind != "none":
        return ""
    return (
        f"students who {decision.deed(given)} see neither harm nor delay; prepare a cluster in which "
        "this decision matters"
    )
