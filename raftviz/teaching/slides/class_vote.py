"""Finds the wrong answer that has won the vote of a class."""

import attrs

from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.markup.pointer_marks import without_pointers
from raftviz.teaching.lessons.model.cases import CaseQuestion
from raftviz.teaching.lessons.model.pointing import lettered_choices
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.running.answers import answer_prose
from raftviz.teaching.lessons.running.step_progress import Poll

GOES_ON = "Now let's continue without the bad luck."


@attrs.frozen
class WrongVote:
    """A wrong answer that no other answer has beaten. It has ``hands`` of ``total`` votes."""

    question: Question
    value: float
    hands: int
    total: int
    is_tie: bool

    @property
    def decision(self) -> OpenDecision | None:
        """The decision that the class has made for a server, or None for other questions."""
        return self.question.decision if isinstance(self.question, DecisionQuestion) else None

    @property
    def belief(self) -> str:
        """The bug with which the answer would be right, or an empty text."""
        return self.question.belief(self.value)

    @property
    def is_playable(self) -> bool:
        """Whether servers can follow the answer."""
        return bool(self.decision or self.belief or self.question.idea(self.value))

    @property
    def sentence(self) -> str:
        """A sentence such as: 80 of 115 students chose “Vote for S5”."""
        students = f"{self.hands} of {counted(self.total, 'student')}"
        if self.question.kind == "several":  # Each student can vote several times.
            students = counted(self.hands, "student")
        tie = "It's a tie: " if self.is_tie else ""
        return f"{tie}{students} chose “{answer_prose(self.question, self.value)}”."


def wrong_vote(
    question: Question, servers: int, poll: Poll, correct: float | None
) -> WrongVote | None:
    """Return the answer with the most votes if it is wrong. A second vote replaces the first one.

    In a tie, a wrong answer wins, because the class sees the right answer afterwards anyway.
    """
    poll = poll.last_counted
    if not poll.all or correct is None:
        return None
    most = max(poll.hands)
    votes = (
        WrongVote(question, value, most, poll.all, is_tie=poll.favourite is None)
        for value, hands in zip(lettered_choices(question, servers), poll.hands, strict=False)
        if hands == most and not question.is_part_of(value, correct)
    )
    return max(votes, key=_interest, default=None)


def _interest(vote: WrongVote) -> tuple[bool, bool]:
    """Rank tied answers by how much their effects can show."""
    return vote.is_playable, bool(vote.decision and vote.decision.is_unsafe(int(vote.value)))


def case_vote_text(case: CaseQuestion, poll: Poll) -> str:
    """Say how many students have found the illegal move, and why a more popular move was legal."""
    if case.solution is None:
        return ""
    poll = poll.last_counted
    result = poll.words(case.solution.move)
    if (vote := wrong_vote(case, 0, poll, case.value_of(case.solution))) is None:
        return result
    number, reason = case.accusation(vote.value).move + 1, case.why_wrong(vote.value)
    chose = f"**{counted(vote.hands, 'student')} chose move {number}, which was legal.**"
    return f"{chose} {without_pointers(reason)}\n\n{result}"
