"""Tests of polls, in which the teacher enters the number of raised hands for each answer."""

from raftviz.teaching.lessons.running.step_progress import Poll


def test_a_poll_calculates_the_share_of_each_answer() -> None:
    poll = Poll((4, 12, 0))
    assert poll.all == 16
    assert [poll.share(at) for at in range(3)] == [0.25, 0.75, 0.0]
    assert poll.favourite == 1


def test_a_poll_with_a_tie_or_without_votes_has_no_most_common_answer() -> None:
    assert Poll((3, 3)).favourite is None
    assert Poll((0, 0)).favourite is None
    assert Poll((0, 0)).share(0) == 0.0


def test_the_text_of_a_poll_contains_the_number_of_correct_answers() -> None:
    assert Poll((4, 12)).words(0) == "4 of 16 students chose the correct answer."
    assert Poll((4, 12)).words(None) == "16 students answered."
    assert Poll((0, 0)).words(0) == "No one answered."


def test_the_text_of_a_repeated_poll_contains_both_results() -> None:
    words = Poll((4, 12), first=Poll((11, 5))).words(1)
    assert words.index("5 of 16") < words.index("12 of 16")
