"""A challenge with a wrong rule can be won in several ways, but only because of this rule."""

import pytest

from raftviz.teaching.lessons.running.runner import LessonRun
from tests.random_runs import runs
from tests.teaching.lessons.challenge_variations import (
    CHALLENGES,
    VARIATIONS,
    play,
    solution_clicks,
    under_raft,
    winning_variations,
)

pytestmark = [
    pytest.mark.slow,
    pytest.mark.usefixtures("shipped"),
    pytest.mark.parametrize("challenge", CHALLENGES, ids=lambda lesson: lesson.name),
]


def test_the_solution_does_not_win_under_rafts_rule(challenge):
    run = LessonRun(under_raft(challenge))
    assert not run.start_failures
    assert play(run, solution_clicks(run))
    assert not run.current.is_done


@pytest.mark.long
def test_some_variations_win_under_the_wrong_rule(challenge):
    assert any(winning_variations(challenge))


@pytest.mark.long
def test_no_variation_wins_under_rafts_rule(challenge):
    assert [*winning_variations(under_raft(challenge), runs(20, VARIATIONS))] == []
