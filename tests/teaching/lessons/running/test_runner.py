"""Tests of an open lesson: tasks, predictions, steps, hints and solutions."""

import pytest

from raftviz.core.sim.actions.types import Crash, Restart, Timeout
from raftviz.core.sim.units import ms
from raftviz.raft.server import Leader
from raftviz.teaching.lessons.running.hints import open_hint, written_hints
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.teaching.lessons.sample_lessons import CRASH, PREDICTION, start_lesson


def play(run: LessonRun, milliseconds: int) -> None:
    """Play the session event by event, and check the tasks after each event, as the window does."""
    session = run.session
    target = session.time_us + ms(milliseconds)
    while session.time_us < target:
        session.step()
        run.observe()


def leads(run: LessonRun, server: int) -> bool:
    host = run.session.moment.state.hosts[server]
    return host.is_up and isinstance(host.server.role, Leader)


def any_leader(run: LessonRun) -> bool:
    return any(leads(run, server) for server in run.session.moment.state.hosts)


TWO = """
# Two things

Do both.

```{until} Crash S2.
crashed(S2)
```

```{until} Crash S3.
crashed(S3)
```

```{solution}
crash S2
run 10ms
crash S3
```
"""

BACK = """
# Back

S1 leads.

```{do}
bookmark "before"
```

```{predict} Who leads a second later?
- [x] S1
- [ ] Another
check: leader == S1
within: 1 s
```

```{watch}
panels: Logs
```

```{do}
branch "again" from "before"
```

```{until} Crash S1.
crashed(S1)
```

```{solution}
crash S1
```
"""


def test_a_lesson_begins_in_the_state_that_its_start_setting_describes() -> None:
    run = start_lesson(CRASH)
    state = run.session.moment.state
    assert state.hosts[1].server.current_term == 2
    assert run.number == 0
    assert not run.current.is_done


class TestTasks:
    def test_a_task_is_completed_when_its_condition_becomes_true(self) -> None:
        run = start_lesson(CRASH)
        play(run, 100)
        assert not run.current.done_tasks
        run.session.dispatch(Crash(1))
        assert run.observe()
        assert run.current.is_done

    def test_a_task_is_completed_even_if_its_condition_is_true_only_briefly(self) -> None:
        run = start_lesson(CRASH)
        run.session.dispatch(Crash(1))
        run.session.dispatch(Restart(1))
        run.observe()
        assert run.current.is_done

    def test_a_completed_task_stays_completed(self) -> None:
        run = start_lesson(CRASH)
        run.session.dispatch(Crash(1))
        run.observe()
        run.session.go_to_start()
        run.observe()
        assert run.current.is_done

    def test_a_task_can_be_completed_in_a_new_branch(self) -> None:
        run = start_lesson(CRASH)
        play(run, 200)
        run.session.seek(run.current.start.time_us + ms(50))
        run.session.dispatch(Crash(1))
        run.observe()
        assert run.current.is_done

    def test_a_step_begins_when_the_tasks_of_the_previous_step_were_completed(self) -> None:
        run = start_lesson(CRASH + "\n# The next step\n\nS1 has crashed.\n")
        run.session.dispatch(Crash(1))
        run.observe()
        finished = run.session.time_us
        play(run, 500)
        run.session.dispatch(Restart(1))
        run.observe()
        assert run.next()
        assert run.session.time_us == finished
        assert not run.session.moment.state.hosts[1].is_up

    def test_after_going_back_the_next_step_begins_in_the_same_state_as_before(self) -> None:
        run = start_lesson(CRASH + "\n# The next step\n\nS1 has crashed.\n")
        run.session.dispatch(Crash(1))
        run.observe()
        assert run.next()
        run.go(0)
        run.session.restore_cursor(run.current.start)
        assert run.session.moment.state.hosts[1].is_up
        assert run.next()
        assert not run.session.moment.state.hosts[1].is_up

    def test_the_tasks_of_a_step_can_be_completed_in_any_order(self) -> None:
        run = start_lesson(TWO)
        run.session.dispatch(Crash(3))
        run.observe()
        assert len(run.current.done_tasks) == 1
        assert not run.current.is_done
        run.session.dispatch(Crash(2))
        run.observe()
        assert run.current.is_done

    def test_actions_in_an_earlier_step_do_not_complete_a_task(self) -> None:
        step = "\n# Once more\n\nCrash one.\n\n```{until} Crash one.\ndid(crash) >= 1\n```\n"
        run = start_lesson(step + step.replace("Once", "And once"))
        run.session.dispatch(Crash(3))
        run.observe()
        assert run.next()
        run.observe()
        assert not run.current.is_done
        run.session.dispatch(Crash(2))
        run.observe()
        assert run.is_finished

    @pytest.mark.parametrize("condition", ["crashed(S1)", "did(crash) >= 1"])
    def test_the_actions_of_the_lesson_do_not_complete_a_task(self, condition: str) -> None:
        step = "\n# Again\n\nS1 has restarted.\n\n```{do}\ncrash S1\nrestart S1\n```\n"
        run = start_lesson(f"{step}\n```{{until}} Crash a server.\n{condition}\n```\n")
        play(run, 20)
        assert not run.current.is_done
        run.session.dispatch(Crash(1))
        run.observe()
        assert run.current.is_done


class TestPredictions:
    def ready(self) -> LessonRun:
        run = start_lesson(CRASH + PREDICTION)
        run.session.dispatch(Crash(1))
        run.observe()
        assert run.next()
        return run

    def test_tasks_after_a_question_cannot_be_completed_before_the_answer(self) -> None:
        run = self.ready()
        assert run.current.question is not None
        play(run, 600)
        assert not run.current.done_tasks

    def test_calculating_the_correct_answer_does_not_change_the_history(self) -> None:
        run = self.ready()
        history, events = run.session.history, len(run.session.branch)
        branches = len(history.branches)
        run.questions.answer(1)
        assert len(history.branches) == branches
        assert len(run.session.branch) == events

    def test_the_result_of_a_prediction_is_hidden_until_the_event_has_happened(self) -> None:
        run = self.ready()
        answer = run.questions.answer(1)
        assert answer is not None
        assert answer.is_right
        play(run, 30)
        assert run.current.hidden_answer is answer
        play(run, 800)
        assert run.is_finished

    def test_the_result_of_a_wrong_prediction_is_also_shown(self) -> None:
        run = self.ready()
        answer = run.questions.answer(0)
        play(run, 800)
        assert answer is not None
        assert answer.is_revealed
        assert not answer.is_right

    def test_the_prediction_is_correct_after_any_earlier_actions(self) -> None:
        """S1 has restarted and wins the election, so the other answer is correct."""
        run = self.ready()
        run.session.dispatch(Restart(1))
        run.session.dispatch(Timeout(1))
        answer = run.questions.answer(0)
        assert answer is not None
        assert answer.correct.value == 0

    def test_playback_before_the_answer_does_not_change_the_predicted_run(self) -> None:
        run = self.ready()
        asked_us = run.session.time_us
        play(run, 800)
        assert run.session.time_us > asked_us
        answer = run.questions.answer(1)
        assert answer is not None
        assert answer.branch.forked_us == asked_us
        assert run.session.time_us == asked_us

    def test_an_action_during_the_predicted_run_reveals_the_result(self) -> None:
        run = self.ready()
        answer = run.questions.answer(1)
        play(run, 20)
        run.session.step_back()
        run.session.dispatch(Crash(2))
        run.observe()
        assert answer is not None
        assert answer.is_revealed

    def test_a_question_can_be_answered_only_once(self) -> None:
        run = self.ready()
        run.questions.answer(0)
        assert run.questions.answer(1) is None

    def test_the_answer_to_a_question_can_be_a_server_or_a_number(self) -> None:
        run = start_lesson("""
# Which, and how many?

S1 leads.

```{predict} Who leads now?
answer: leader
within: 1 ms
```

```{predict} How many are a majority?
answer: majority
within: 1 ms
```
""")
        first = run.questions.answer(1)
        assert first is not None
        assert first.is_right
        play(run, 20)
        assert run.current.question is not None
        assert run.current.question.kind == "number"
        second = run.questions.answer(3)
        assert second is not None
        assert second.correct.value == 2


class TestActionsOfTheLesson:
    def test_a_prediction_includes_the_actions_directly_after_the_question(self) -> None:
        run = start_lesson("""
# Predict

S1 leads, and crashes as soon as you have answered.

```{predict} Who will lead?
- S1 `if leader == S1`
- Another `if leader != S1 and any_leader`
until: term > 2 and any_leader
```

```{do}
crash S1
```
""")
        answer = run.questions.answer(1)
        assert answer is not None
        assert answer.is_right
        assert not run.session.moment.state.hosts[1].is_up
        play(run, 900)
        assert run.is_finished
        acts = list(run.session.branch.acts(run.steps[0].start.count, len(run.session.branch)))
        assert len(acts) == 1

    def test_the_actions_of_a_step_happen_when_the_step_begins(self) -> None:
        run = start_lesson("""
# It crashes

Now S3 crashes.

```{do}
crash S3
```
""")
        assert run.session.moment.state.hosts[3].status.value == "crashed"
        assert run.is_finished

    def test_a_lesson_can_perform_an_action_when_a_condition_becomes_true(self) -> None:
        run = start_lesson("""
# Wait for it

As soon as S2 is down, S3 is too.

```{do} when crashed(S2)
crash S3
```

```{until} Crash S2.
crashed(S2)
```
""")
        play(run, 100)
        assert run.session.moment.state.hosts[3].is_up
        run.session.dispatch(Crash(2))
        run.observe()
        assert not run.session.moment.state.hosts[3].is_up

    def test_a_lesson_can_return_to_a_bookmark_after_a_question(self) -> None:
        run = start_lesson(BACK)
        run.questions.answer(0)
        play(run, 1_200)
        assert run.session.branch.name == "again"
        run.session.dispatch(Crash(1))
        run.observe()
        assert run.is_finished

    def test_a_step_can_open_panels_highlight_servers_and_pause_the_session(self) -> None:
        run = start_lesson("""
# Look

At the logs.

```{watch}
panels: Logs
speed: 1/50
highlight: S1, S2
pause: yes
```
""")
        watching = run.blocks.view_directive
        assert watching is not None
        assert watching.panels == ("logs",)
        assert watching.highlight == ("S1", "S2")
        assert watching.pause


class TestSteps:
    def test_a_reset_restarts_the_step_and_keeps_the_old_branch(self) -> None:
        run = start_lesson(CRASH + PREDICTION)
        run.session.dispatch(Crash(2))
        play(run, 100)
        astray = run.session.branch
        run.reset()
        assert run.session.moment.state.hosts[2].is_up
        assert run.session.branch is not astray
        assert not astray.hidden
        assert not run.current.done_tasks

    def test_skipping_a_step_performs_the_solution_of_this_step(self) -> None:
        run = start_lesson(CRASH + PREDICTION)
        run.go(1)
        assert run.number == 1
        assert not run.session.moment.state.hosts[1].is_up

    def test_going_back_to_a_finished_step_shows_its_result(self) -> None:
        run = start_lesson(CRASH + PREDICTION)
        run.go(1)
        run.go(0)
        assert not run.session.moment.state.hosts[1].is_up

    def test_back_and_next_keep_a_finished_step(self) -> None:
        run = start_lesson("\n# Before\n\nText.\n" + CRASH)
        run.next()
        run.session.dispatch(Crash(1))
        run.observe()
        run.go(0)
        run.next()
        assert run.is_finished
        assert not run.session.moment.state.hosts[1].is_up

    def test_back_and_next_do_not_replay_an_unfinished_attempt(self) -> None:
        run = start_lesson("\n# Before\n\nText.\n" + CRASH)
        run.next()
        run.session.dispatch(Crash(2))
        run.go(0)
        run.next()
        assert len(run.session.branch) == run.session.count

    def test_going_back_to_a_step_that_opened_a_branch_shows_this_branch(self) -> None:
        marks = '\n# Before\n\nText.\n\n```{do}\nbookmark "whole"\ncrash S3\n```\n'
        branches = '\n# Again\n\nText.\n\n```{do}\nbranch "again" from "whole"\n```\n'
        run = start_lesson(marks + branches + CRASH)
        run.go(2)
        run.go(1)
        assert run.session.moment.state.hosts[3].is_up

    def test_going_to_a_step_after_the_last_step_is_an_error(self) -> None:
        with pytest.raises(IndexError):
            start_lesson(CRASH).go(1)

    def test_the_next_step_is_not_available_until_the_tasks_are_completed(self) -> None:
        run = start_lesson(CRASH + PREDICTION)
        assert not run.next()
        assert run.number == 0


class TestHints:
    def test_each_request_for_a_hint_shows_the_next_hint(self) -> None:
        run = start_lesson(CRASH)
        offered = written_hints(run.current)
        hints = [open_hint(run.current, offered) for _ in range(3)]
        assert [hint.text if hint else None for hint in hints] == [
            "Press K.",
            "Click S1, then press K.",
            None,
        ]

    @pytest.mark.parametrize(
        ("order", "offered"),
        [("{task}{first}{other}{second}", ["B"]), ("{first}{task}{second}{other}", ["A", "B"])],
    )
    def test_a_hint_ends_with_the_task_above_it(self, order: str, offered: list[str]) -> None:
        blocks = order.format(
            task="```{until} Crash S2.\ncrashed(S2)\n```\n\n",
            other="```{until} Crash S3.\ncrashed(S3)\n```\n\n",
            first="```{hint}\nA\n```\n\n",
            second="```{hint}\nB\n```\n\n",
        )
        run = start_lesson(f"\n# Two tasks\n\n{blocks}```{{solution}}\ncrash S2\ncrash S3\n```\n")
        run.session.dispatch(Crash(2))
        run.observe()
        assert [hint.text for hint in written_hints(run.current)] == offered


class TestShowMe:
    def test_a_task_is_completed_only_when_playback_reaches_the_action_of_the_solution(
        self,
    ) -> None:
        run = start_lesson(CRASH)
        run.show_solution()
        assert leads(run, 1)
        assert not run.observe()
        assert not run.current.done_tasks
        run.session.step()
        assert run.observe()
        assert not leads(run, 1)
        assert run.current.is_done

    def test_the_solution_plays_if_the_step_began_between_two_microseconds(self) -> None:
        run = start_lesson(CRASH)
        run.session.advance_to(run.session.time_us + 0.5)
        run.begin(0)
        run.show_solution()
        assert not run.current.is_done

    def test_the_answer_of_a_solution_is_revealed_only_when_the_event_is_shown(self) -> None:
        run = start_lesson(PREDICTION)
        run.session.dispatch(Crash(1))
        run.begin(0)
        run.show_solution()
        while not run.current.is_done:
            (answer,) = run.current.answers.values()
            assert answer.by_lesson
            assert answer.is_revealed is any_leader(run)
            run.session.step()
            run.observe()
        assert any_leader(run)

    def test_the_student_can_continue_a_solution_with_own_actions(self) -> None:
        run = start_lesson(TWO)
        run.show_solution()
        run.session.step()
        run.observe()
        assert len(run.current.done_tasks) == 1
        run.session.dispatch(Crash(3))
        run.observe()
        assert run.current.is_done

    def test_a_solution_returns_to_the_same_bookmark_as_the_lesson(self) -> None:
        run = start_lesson(BACK)
        run.show_solution()
        seen = []
        for _ in range(200):
            if run.current.is_done:
                break
            run.session.step()
            run.observe()
            seen.append((run.session.branch.name, run.session.moment.state.hosts[1].is_up))
        assert run.current.is_done
        assert list(dict.fromkeys(seen)) == [
            ("step 1, solution", True),
            ("again", True),
            ("again", False),
        ]
