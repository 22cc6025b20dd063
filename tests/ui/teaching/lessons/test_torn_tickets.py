"""A challenge about a ticket is won exactly when the stage tears a ticket."""

import pytest

from raftviz.core.explain.findings.receipts import receipts_at
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.trials import action_of, solution_of
from raftviz.ui.stage.model.state import stage_state
from tests.random_runs import runs
from tests.teaching.lessons.challenge_variations import CHALLENGES, VARIATIONS, play, variations

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

BY_TITLE = {challenge.title: challenge for challenge in CHALLENGES}
ABOUT_TICKETS = [
    "Any leader will do",
    "The longest log wins",
    "Tidy followers",
    "A majority is enough",
    "The bug of 2015",
]


def stage_of(run):
    moment = run.session.moment
    return stage_state(moment, run.session.checker.violations_at(moment.branch, moment.count))


def shows_torn_ticket(run):
    stage = stage_of(run)
    shown = {
        receipt.number: receipt for receipt in (*receipts_at(stage.moment), *stage.harm.receipts)
    }
    return any(receipt.passenger and receipt.is_broken for receipt in shown.values())


def solution(run):
    return [*map(action_of, solution_of(run.current))]


@pytest.mark.long
@pytest.mark.parametrize("title", ABOUT_TICKETS)
def test_the_goal_and_the_stage_agree_after_each_move(title):
    for run, moves in variations(BY_TITLE[title], runs(20, VARIATIONS)):
        made = []
        for move in moves:
            made += play(run, [move])
            assert run.current.is_done == shows_torn_ticket(run), made
            if run.current.is_done:
                break


@pytest.mark.parametrize("title", ABOUT_TICKETS)
def test_the_solution_wins_with_its_last_move(title):
    run = LessonRun(BY_TITLE[title])
    moves = solution(run)
    assert play(run, moves) == moves
    assert run.current.is_done


def test_the_booking_may_follow_the_change_of_the_members():
    run = LessonRun(BY_TITLE["The bug of 2015"])
    moves = solution(run)
    moves[2], moves[3] = moves[3], moves[2]
    play(run, moves)
    assert run.current.is_done
