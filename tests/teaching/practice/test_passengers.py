"""Rounds and puzzles of *Practice* book seats, and those of tests keep their commands."""

import pytest

from raftviz.teaching.lessons.exercises.puzzles import puzzle_lesson, puzzle_step
from raftviz.teaching.lessons.exercises.rounds import round_lesson, round_step
from raftviz.teaching.puzzles.kinds import PUZZLES
from raftviz.teaching.puzzles.puzzle import draw_puzzle
from raftviz.teaching.rounds.round import draw_round


def test_a_round_has_passengers_only_in_practice() -> None:
    drawn = draw_round("conflicts", 1)
    assert round_lesson(drawn).count('request "book ') == round_step(drawn).count("request ") > 0
    assert "book " not in round_step(drawn)


@pytest.mark.slow
@pytest.mark.parametrize("topic", PUZZLES)
def test_a_puzzle_has_passengers_only_in_practice(topic: str) -> None:
    puzzle = draw_puzzle(topic, 1, 2)
    assert "book Ann" in puzzle_lesson(puzzle)
    assert not any(f"{key}=" in puzzle_lesson(puzzle) for key in "xyz")
    assert "book " not in puzzle_step(puzzle, "A puzzle", "start")
