"""Tests of the simulation ahead, which finds tasks that only need time, and dead ends."""

import pytest

from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.actions.types import Action, Crash, Partition, Request, Restart
from raftviz.teaching.lessons.progress.resuming import place_of, resumed_run
from raftviz.teaching.lessons.running.look_ahead import TaskForecast
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.teaching.lessons.running.sample_tasks import IN_TIME
from tests.teaching.lessons.running.wanderer import act_and_watch, wait
from tests.teaching.lessons.sample_lessons import FIVE, start_lesson

TWO_LEADERS = """
# Two leaders

S1 is the leader.

```{until} Partition the network.
partitioned
```

```{until} Wait for a second leader.
leaders == 2
```

```{solution}
partition S1
until leaders == 2 within 1s
```
"""

CRASH_TWO = """
# A majority

S1 is the leader.

```{until} Crash S4 and S5, and let S1 commit x=1.
crashed(S4) and crashed(S5) and committed("x=1")
```

```{solution}
crash S4
crash S5
request x=1 to S1
```
"""


def after(*actions: Action, text: str = TWO_LEADERS) -> LessonRun:
    run = start_lesson(text, FIVE)
    run.guide_user()
    for action in actions:
        run.session.dispatch(action)
        run.observe()
    return run


def forecast(run: LessonRun) -> TaskForecast:
    looking = run.look_ahead.looking(run.current, run.session.cursor)
    while True:
        try:
            next(looking)
        except StopIteration as end:
            found: TaskForecast = end.value
            return found


def test_a_task_that_needs_an_action_does_not_play() -> None:
    assert forecast(after()) == TaskForecast()


def test_another_way_than_the_solution_only_needs_time() -> None:
    run = after(Partition(((1, 2),)))
    count = forecast(run).done_count
    assert count is not None
    while not run.current.is_done:
        run.session.step()
        run.observe()
    assert run.session.count == count


def test_a_harmless_action_is_no_dead_end() -> None:
    assert forecast(after(Crash(5))).dead_end is None


@pytest.mark.slow
@pytest.mark.parametrize(
    ("actions", "cause"),
    [
        ([Partition(((4,),))], "leader, S1, can still reach"),
        ([Partition(((1,), (2, 3), (4, 5)))], "No group"),
    ],
)
def test_a_dead_end_names_its_cause(actions, cause) -> None:
    sentence = forecast(after(*actions)).dead_end.sentence
    assert cause in sentence


@pytest.mark.slow
def test_undo_goes_back_over_any_number_of_actions() -> None:
    text = TWO_LEADERS.replace("leaders == 2", "leaders == 2 and did(crash) == 0")
    run = after(Crash(5), *(Request(f"x={value}", 1) for value in range(5)), text=text)
    dead_end = forecast(run).dead_end
    assert (dead_end.cursor, dead_end.progress is None) == (run.current.student_start, False)


@pytest.mark.slow
def test_a_fault_that_a_restart_repairs_is_no_dead_end() -> None:
    assert forecast(after(Crash(1), text=CRASH_TWO)).dead_end is None


def test_an_action_that_finishes_no_task_plays_until_it_has_had_its_effects() -> None:
    run = after(Request("y=2", 1), text=CRASH_TWO)
    count = forecast(run).stop_count
    while run.session.count < count:
        run.session.step()
    assert all(host.server.commit_index for host in run.session.moment.state.hosts.values())


@pytest.mark.slow
def test_a_resumed_lesson_still_knows_its_dead_end() -> None:
    run = after(Partition(((4,),)))
    assert forecast(resumed_run(run.lesson, place_of(run))).dead_end is not None


@pytest.mark.slow
def test_undoing_a_dead_end_opens_the_task_that_the_action_has_finished() -> None:
    run = after(Crash(5), Partition(((4,),)))
    dead_end = forecast(run).dead_end
    assert dead_end is not None
    assert run.current.done_tasks
    run.undo(dead_end)
    state = run.session.moment.state
    assert not run.current.done_tasks
    assert not state.network.groups
    assert state.hosts[5].is_up


@pytest.mark.slow
def test_the_forecast_names_the_restart_that_the_solution_needs() -> None:
    assert forecast(after(Crash(1), text=CRASH_TWO)).repairs == (Restart(1),)


def test_waiting_too_long_is_a_dead_end_that_can_be_undone() -> None:
    run = after(text=IN_TIME)
    wait(run, 200_000)
    run.undo(forecast(run).dead_end)
    run.session.dispatch(Crash(1))
    run.observe()
    assert run.current.is_done


@pytest.mark.slow
def test_a_forbidden_action_is_named_as_the_cause() -> None:
    text = TWO_LEADERS.replace("\npartitioned", "\npartitioned and did(crash) == 0")
    assert "you aren't allowed to" in forecast(after(Crash(5), text=text)).dead_end.sentence


def test_a_message_that_comes_again_is_no_missed_moment() -> None:
    text = IN_TIME.replace('crashed(S1) and not committed("x=1")', "did(drop) == 1")
    run = after(text=text.replace("crash S1", "drop Heartbeat S1 -> S3"))
    wait(run, 200_000)
    wait(run, 200_000, lambda: not run.session.moment.state.flights)
    assert forecast(run).dead_end is None


def test_a_read_is_not_taken_for_the_write_of_the_solution():
    text = CRASH_TWO.replace("x=1 to S1\n", "x=1 to S1\nrun 100ms\n")
    run = after(Crash(4), Crash(5), Request("get x", 1), text=text)
    assert forecast(run).dead_end is None


def test_an_action_that_comes_too_early_plays_its_effects():
    text = """
# No majority

```{until} Let S1 store a command that it cannot commit.
not reaches_majority(S1) and S1.last_log_index > S1.commit_index
```

```{solution}
partition S1
request x=1 to S1
```
"""
    run = after(Request("x=2", 1), text=text)
    assert forecast(run).stop_count > run.session.count


WRITE = """
# Write

```{until} Write x=1.
committed("x=1")
```

```{solution}
request x=1 to S1
```
"""


def test_playback_goes_on_until_a_leader_can_take_the_next_request() -> None:
    run = after(Crash(1), text=WRITE)
    act_and_watch(run, Restart(1))
    assert leader_of(run.session.moment.state.hosts) is not None


THREE_COPIES = """
# Three copies

S1 is the leader.

```{do}
request x=1 to S1
```

```{until} Commit x=1 while S4 and S5 lack it.
committed("x=1") and not has(S4, "x=1") and not has(S5, "x=1")
```

```{solution}
crash S4
crash S5
until committed("x=1") within 1s
```
"""


@pytest.mark.slow
def test_the_forecast_names_no_restarts_after_which_playing_loses_the_task() -> None:
    found = forecast(after(*map(Crash, (2, 3, 4, 5)), text=THREE_COPIES))
    assert found.way
    assert not found.repairs


@pytest.mark.slow
def test_a_limit_of_crashes_counts_all_servers_together() -> None:
    text = CRASH_TWO.replace("crashed(S4) and", "did(crash) <= 2 and crashed(S4) and")
    found = forecast(after(*map(Crash, (3, 4, 5)), text=text))
    assert "only crash servers 2 times in total" in found.dead_end.sentence
