"""Which wrong answer has won the vote of a class."""

import pytest

from raftviz.core.scenario.condition_parser import Condition
from raftviz.teaching.lessons.model.pointing import PointQuestion, ServerTarget, options_of
from raftviz.teaching.lessons.model.questions import Option, Question
from raftviz.teaching.lessons.running.step_progress import Poll
from raftviz.teaching.slides.class_vote import wrong_vote

NEVER = Condition("False", lambda _: False)
OPTIONS = (
    Option("Right", NEVER, 1),
    Option("Wrong", NEVER, 2, because="REASON"),
    Option("Bug", NEVER, 3, belief="no_log_check"),
)
QUESTION = Question(line=0, question="?", id="", options=OPTIONS, because="", is_shuffled=False)


@pytest.mark.parametrize(
    ("poll", "sentence"),
    [
        (Poll(()), None),
        (Poll((0, 0, 0)), None),
        (Poll((5, 4, 4)), None),
        (Poll((35, 80, 0)), "80 of 115 students chose “Wrong”."),
        (Poll((5, 5, 0)), "It's a tie: 5 of 10 students chose “Wrong”."),
        (Poll((0, 5, 5)), "It's a tie: 5 of 10 students chose “Bug”."),
        (Poll((9, 1, 0), first=Poll((1, 9, 0))), None),
        (Poll((0, 0, 0), first=Poll((1, 9, 0))), "9 of 10 students chose “Wrong”."),
    ],
)
def test_the_wrong_answer_with_the_most_votes_wins(poll: Poll, sentence: str | None) -> None:
    vote = wrong_vote(QUESTION, 3, poll, 0)
    assert (vote and vote.sentence) == sentence


def test_one_of_several_right_servers_is_no_wrong_answer() -> None:
    targets = tuple(map(ServerTarget, (1, 2, 3)))
    question = PointQuestion(
        0, "?", "", options_of(targets, 0, {}), "", targets=targets, where=NEVER, asks_for_all=True
    )
    assert wrong_vote(question, 3, Poll((9, 2, 1, 0)), 0b011) is None
    assert wrong_vote(question, 3, Poll((1, 2, 9, 0)), 0b011).value == 0b100
