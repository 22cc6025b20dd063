"""A task is open, won or lost, and it is never lost while it can still be won."""

from itertools import combinations

import pytest

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.sim.actions.types import Copy, Crash, Elect, Partition, Restart
from raftviz.teaching.lessons.exercises.puzzles import puzzle_lesson
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.task_result import TaskResult, task_result
from raftviz.teaching.lessons.running.trials import action_of, solution_of
from raftviz.teaching.puzzles import kinds
from raftviz.teaching.puzzles.puzzle import draw_puzzle
from tests.course import shipped_lessons
from tests.teaching.lessons.lesson_steps import archived_step
from tests.teaching.lessons.running import wanderer
from tests.teaching.lessons.running.sample_tasks import BOARD, LOSE
from tests.teaching.lessons.running.wanderer import forecast_of, make_move
from tests.teaching.lessons.sample_lessons import FIVE, start_lesson

pytestmark = pytest.mark.slow

CHALLENGES = [found.lesson for found in shipped_lessons() if found.lesson.is_challenge]


def challenge(goal, rules, head=FIVE):
    text = f"\n# Goal\n\n```{{until}} Reach the goal.\n{goal}\n```\n"
    return start_lesson(text, head.replace("---\n", f"---\nchallenge: true\n{rules}\n", 1))


def result_after(run, *moves):
    for move in moves:
        make_move(run, move)
    return task_result(run, forecast_of(run))


@pytest.mark.parametrize("lesson", CHALLENGES, ids=lambda lesson: lesson.name)
def test_no_position_of_a_solution_is_lost(lesson, monkeypatch):
    def checked_move(run, move):
        make_move(run, move)
        assert not forecast_of(run).loss

    monkeypatch.setattr(wanderer, "make_move", checked_move)
    run = LessonRun(lesson)
    wanderer.follow_way(run, solution_of(run.current))
    assert result_after(run).state == "won"


@pytest.mark.long
@pytest.mark.parametrize("servers", [*combinations(range(1, 6), 3)], ids=str)
def test_the_result_comes_only_after_the_run_has_gone_on(servers):
    run = LessonRun(read_file(find_lesson("repair")))
    assert result_after(run, *map(Restart, servers)).state == "open"
    forecast = forecast_of(run)
    wanderer.wait(run, 10_000_000)
    assert task_result(run, forecast).state == ("won" if servers == (1, 2, 3) else "lost")


@pytest.mark.parametrize("goal", ["time_since(partition) >= 9000", "time - 9000 > 0", "term >= 40"])
def test_a_goal_that_only_needs_a_long_time_is_not_lost(goal):
    run = challenge(goal, "acts: 1")
    make_move(run, Partition(((5,),)))
    assert not forecast_of(run).loss


def test_the_endless_elections_of_a_minority_do_not_delay_a_loss():
    run = challenge("leader == S5", "acts: 1")
    make_move(run, Partition(((5,),)))
    assert "no actions left" in forecast_of(run).loss


@pytest.mark.parametrize(("rules", "state"), [("allow: [copy, elect]", "lost"), ("", "open")])
def test_a_proof_must_hold_for_all_allowed_actions(rules, state):
    run = challenge('any_leader and not has(leader, "x=1")', rules, BOARD)
    assert result_after(run, Copy(1, (2, 3))).state == state


def test_a_lesson_says_why_its_task_is_lost():
    assert result_after(start_lesson(LOSE, BOARD), Copy(1, (2, 3))) == TaskResult(
        "lost", "You can't finish the task from here: a server without x=1 can't win anymore."
    )


def test_the_reason_for_a_loss_names_a_booking_by_its_passenger():
    run = archived_step("replicating-a-command", "lose-an-entry")
    assert result_after(run, Restart(3), Copy(1, (3,))) == TaskResult(
        "lost",
        "You can't finish the task from here: a server without Eve's booking can't win anymore.",
    )


def test_a_passenger_who_asks_again_can_replace_her_own_entry():
    run = archived_step("replicating-a-command", "lose-an-entry")
    retry = act_from_text("wake C5 to S3", 5)
    for move in (*map(Restart, (3, 4, 5)), Elect(3, (4, 5)), retry, Copy(3, (1,))):
        make_move(run, move)
    assert not run.current.is_done
    make_move(run, Copy(3, (2,)))
    assert run.current.is_done


@pytest.mark.parametrize(("move", "state"), [(Elect(2, (3,)), "open"), (Crash(5), "lost")])
def test_the_last_move_is_open_while_its_votes_can_win(move, state):
    puzzle = start_lesson(LOSE, BOARD)
    puzzle.look_ahead.most_moves = 1
    for run in (puzzle, challenge("leader == S2", "acts: 1\nmoves: [elect, crash]", BOARD)):
        assert result_after(run, move).state == state


def test_waiting_is_no_win():
    text = "\n# A\n\n```{until} Wait.\ntime > 500\n```\n\n```{solution}\nrun 1s\n```\n"
    run = start_lesson(text, FIVE)
    wanderer.wait(run, 1_000_000)
    assert (run.current.is_done, result_after(run)) == (True, TaskResult())


@pytest.mark.parametrize("level", kinds.LEVELS)
def test_a_puzzle_stays_open_between_the_copies_of_its_last_move(level):
    puzzle = draw_puzzle(kinds.LOSE, 1, level)
    run = start_lesson(puzzle_lesson(puzzle), "")
    run.look_ahead.most_moves = len(puzzle.solution)
    *first, last = map(action_of, solution_of(run.current))
    for move in first:
        make_move(run, move)
    states = [result_after(run, Copy(last.sender, (to,))).state for to in last.receivers]
    assert ("lost" not in states, states[-1]) == (True, "won")
