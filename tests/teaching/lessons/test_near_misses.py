"""A task with the clock is finished only by what its text asks for, and a near miss gets a note."""

from pathlib import Path

import pytest

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.teaching.lessons.library.catalog import read_file
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.teaching.lessons.running.wanderer import follow_way, forecast_of, make_move, wait

pytestmark = pytest.mark.slow

LESSONS = Path(__file__).parents[2] / "data" / "near-misses"

THREE_WRITES = ["request a=1 to S1", 90, "request b=2 to S1", 90, "request c=3 to S1"]


def played(lesson: int, step: int, moves: list[str | int]) -> LessonRun:
    """Return the run after these actions and waiting times in ms."""
    run = LessonRun(read_file(next(LESSONS.glob(f"{lesson:02}-*"))))
    for earlier in run.lesson.steps[: step - 1]:
        run.solve(earlier)
        run.next()
    for move in moves:
        if isinstance(move, int):
            wait(run, move * 1000)
        else:
            make_move(run, act_from_text(move, run.lesson.settings.servers))
    return run


@pytest.mark.long
@pytest.mark.parametrize(
    ("lesson", "step", "moves"),
    [
        (5, 2, ["latency 3ms", "crash S3", "crash S2", 400, "restart S3", "restart S2"]),
        (13, 2, [15, "drop AppendEntries S1 -> S2"]),
        (15, 7, ["crash S1", "partition S1 | S2 | S3 | S4 S5", "restart S1"]),
        (18, 1, ["request x=1 to S2"]),
        (18, 2, [15, "request y=2 to S1"]),
        (18, 6, ["timeout S2", 100]),
    ],
)
def test_a_near_miss_gets_a_note_and_no_tick(lesson, step, moves):
    run = played(lesson, step, moves)
    assert forecast_of(run).dead_end
    wait(run, 600_000)
    assert not run.current.done_tasks


@pytest.mark.parametrize(
    ("lesson", "step", "moves"),
    [
        (18, 1, ["request x=1 to S2", 203, "request y=2 to S1"]),
        (18, 2, [200, "request y=2 to S1", 5, "request z=3 to S1"]),
        (18, 6, ["partition S2", *THREE_WRITES]),
    ],
)
def test_another_way_finishes_the_task(lesson, step, moves):
    assert played(lesson, step, [*moves, 200]).current.done_tasks


def test_a_note_says_that_further_actions_finish_the_task():
    run = played(15, 7, ["partition S1"])
    forecast = forecast_of(run)
    assert "can still finish" in forecast.dead_end.sentence
    follow_way(run, forecast.way)
    assert run.current.is_done


def test_a_note_promises_no_way_after_a_wrong_action():
    assert "That didn't finish" in forecast_of(played(13, 8, ["crash S2"])).dead_end.sentence
