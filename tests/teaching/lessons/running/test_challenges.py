"""Tests of challenges, in which a student reaches a goal with few actions."""

from itertools import combinations
from pathlib import Path

import pytest

from raftviz.core.scenario.trace_text import trace_lines
from raftviz.core.sim.actions.types import Crash, Partition, Request, Restart
from raftviz.core.sim.units import ms
from raftviz.files.session_file import SessionLoader
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.authoring.checker import check_lesson
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.running.challenge import ActionCount, solution_text
from raftviz.teaching.lessons.running.runner import LessonRun

BODY = """
# Two down

Crash two.

```{until} Two are down.
crashed(S1) and crashed(S2)
```

```{solution}
crash S1
crash S2
```
"""


def head(more: str = "") -> str:
    return f"---\ntitle: A challenge\nservers: 5\nseed: 3\nchallenge: true\n{more}---\n"


def challenge(more: str = "", body: str = BODY) -> Lesson:
    return read_lesson(head(more) + body, "test")


def faults(more: str = "", body: str = BODY) -> list[str]:
    found = check_lesson(lambda seed: read_lesson(head(more) + body, "test", seed=seed), {"test"})
    return [fault.sentence for fault in found]


def begun(more: str = "") -> LessonRun:
    return LessonRun(challenge(more))


class TestActionCount:
    def test_only_actions_with_an_effect_count(self) -> None:
        run = begun()
        run.session.dispatch(Restart(1))
        run.session.advance_to(ms(500))
        run.session.dispatch(Crash(1))
        assert run.observer.count_actions().acts == 1

    def test_only_the_actions_in_the_current_branch_count(self) -> None:
        run = begun()
        run.session.dispatch(Crash(3))
        run.session.dispatch(Crash(4))
        run.session.go_to_start()
        run.session.dispatch(Crash(1))
        run.session.dispatch(Crash(2))
        run.observe()
        assert run.observer.challenge_result is not None
        assert run.observer.challenge_result.acts == 2

    def test_all_tasks_of_a_challenge_must_be_completed_in_the_same_branch(self) -> None:
        two = BODY.replace(
            "```{until} Two are down.\ncrashed(S1) and crashed(S2)\n```",
            "```{until} One.\ndid(crash) == 1 and crashed(S1)\n```\n\n"
            "```{until} Two.\ncrashed(S2) and not crashed(S1)\n```",
        )
        run = LessonRun(challenge(body=two))
        run.session.dispatch(Crash(1))
        run.observe()
        assert len(run.current.done_tasks) == 1
        run.session.go_to_start()
        run.session.dispatch(Crash(2))
        run.observe()
        assert len(run.current.done_tasks) == 1
        assert run.observer.challenge_result is None

    def test_a_student_can_return_to_an_earlier_branch_and_complete_the_challenge(self) -> None:
        run = begun()
        run.session.dispatch(Crash(1))
        line = run.session.cursor
        run.session.go_to_start()
        run.session.dispatch(Crash(4))
        run.observe()
        run.session.restore_cursor(line)
        run.observe()
        run.session.dispatch(Crash(2))
        run.observe()
        assert run.observer.challenge_result is not None

    def test_undone_actions_do_not_count(self) -> None:
        run = begun("allow: [crash]\n")
        undo = []
        run.session.on_edit = lambda edit: undo.append(edit.undo)
        run.session.dispatch(Request("x=1"))
        assert run.observer.count_actions().forbidden_actions == ("request",)
        undo[-1]()
        assert run.observer.count_actions() == ActionCount()
        run.session.dispatch(Crash(1))
        run.session.dispatch(Crash(2))
        run.observe()
        assert run.observer.challenge_result is not None
        assert run.observer.challenge_result.acts == 2


class TestRules:
    def test_a_challenge_cannot_be_completed_after_an_action_that_is_not_allowed(self) -> None:
        run = begun("allow: [crash]\n")
        run.session.dispatch(Request("x=1"))
        run.session.dispatch(Crash(1))
        run.session.dispatch(Crash(2))
        run.observe()
        assert run.observer.challenge_result is None
        rules = run.lesson.rules
        assert rules is not None
        assert Request.activity in run.observer.count_actions().obstacle(rules)
        run.session.go_to_start()
        run.session.dispatch(Crash(1))
        run.session.dispatch(Crash(2))
        run.observe()
        assert run.observer.challenge_result is not None

    def test_a_challenge_can_forbid_certain_actions(self) -> None:
        run = begun("forbid: [partition]\n")
        run.session.dispatch(Partition(((1, 2), (3, 4, 5))))
        assert run.observer.count_actions().forbidden_actions == ("partition",)

    def test_a_challenge_cannot_be_completed_with_too_many_actions(self) -> None:
        run = begun("acts: 2\n")
        for server in (3, 1, 2):
            run.session.dispatch(Crash(server))
        run.observe()
        assert run.observer.challenge_result is None

    @pytest.mark.parametrize(
        ("text", "line", "words"),
        [
            (head("allow: [crsh]\n") + BODY, 6, "Did you mean “crash”"),
            (head("acts: 0\n") + BODY, 6, "a number from 1"),
            (head("allow: [crash]\nforbid: [drop]\n") + BODY, 7, "has no effect"),
            ("---\ntitle: A\nacts: 3\n---\n" + BODY, 3, "add “challenge: true”"),
            (head() + BODY + BODY.replace("# ", "# Another "), 21, "one step"),
            (head() + "\n# A\n\nNothing to do.\n", 8, "needs at least one task"),
        ],
    )
    def test_invalid_settings_of_a_challenge_are_reported_with_their_line(
        self, text: str, line: int, words: str
    ) -> None:
        with pytest.raises(ScriptError) as caught:
            read_lesson(text, "test")
        assert words in caught.value.message
        assert caught.value.line == line


class TestLessonChecker:
    @pytest.mark.slow
    def test_the_lesson_checker_reports_a_solution_that_does_not_reach_the_goal(self) -> None:
        assert faults() == []
        assert "the solution doesn't finish" in faults(body=BODY.replace("crash S2\n", ""))[0]

    @pytest.mark.slow
    def test_the_lesson_checker_reports_a_solution_that_violates_the_rules(self) -> None:
        assert "more than 1 act" in faults("acts: 1\n")[0]
        assert Crash.activity in faults("forbid: [crash]\n")[0]

    def test_the_lesson_checker_reports_a_goal_that_needs_no_action(self) -> None:
        body = BODY.replace("crashed(S1) and crashed(S2)", "any_leader and time > 2000")
        assert faults(body=body) == ["the goal is reached even if the student does nothing"]


class TestSolutions:
    def test_the_saved_session_of_a_solution_contains_the_same_events(self) -> None:
        run = begun()
        run.session.advance_to(ms(400))
        run.session.dispatch(Crash(4))
        run.session.go_to_start()
        run.session.dispatch(Crash(1))
        run.session.advance_to(ms(300))
        run.session.dispatch(Crash(2))
        run.observe()
        assert run.progress.latest_success is not None
        text = solution_text(
            run.session, "A challenge", run.current.start, run.progress.latest_success
        )
        opening = SessionLoader(text)
        for _ in opening.working():
            pass
        assert opening.notice == ""
        (branch,) = opening.session.history.visible
        told = list(trace_lines(run.progress.latest_success.branch))[
            : len(list(trace_lines(branch)))
        ]
        assert list(trace_lines(branch)) == told
        assert opening.session.moment.state.hosts[1].is_up

    def test_a_shown_solution_does_not_count_as_a_solution_of_the_student(self) -> None:
        run = begun()
        run.show_solution()
        run.session.go_to_end()
        run.observe()
        assert run.observer.challenge_result is not None
        assert run.observer.challenge_result.by_lesson

    @pytest.mark.parametrize(
        ("name", "acts"),
        [
            ("three-split-votes", 12),
            ("figure-8", 8),
            ("leaderless", 3),
            ("an-empty-promise", 5),
            ("three-of-five", 5),
            ("repair", 6),
            ("a-lost-answer", 5),
        ],
    )
    @pytest.mark.usefixtures("shipped")
    def test_each_included_challenge_can_be_solved_with_this_number_of_actions(
        self, name: str, acts: int
    ) -> None:
        path: Path = find_lesson(name)
        run = LessonRun(read_file(path))
        for _ in run.solving(run.current.step):
            pass
        assert run.observer.challenge_result is not None
        assert run.observer.challenge_result.acts == acts


def test_playback_stops_only_at_the_first_violation_of_a_step() -> None:
    run = LessonRun(read_file(find_lesson("four-servers")))
    run.go(2)
    for _ in run.solving(run.current.step):
        pass
    session = run.session
    events = [
        violation.event
        for violation in session.checker.violations_at(session.branch, session.count)
    ]
    stops = {
        violation.event
        for violation in session.checker.violations
        if run.questions.stops_at(violation)
    }
    assert len(set(events)) > 1
    assert stops == {events[0]}


@pytest.mark.slow
def test_only_three_of_the_crashed_servers_can_commit_the_command() -> None:
    lesson = read_file(find_lesson("repair"))
    found = []
    for servers in combinations(range(1, 6), 3):
        run = LessonRun(lesson)
        for server in servers:
            run.session.dispatch(Restart(server))
        run.session.advance_to(run.session.time_us + ms(5_000))
        run.observe()
        if run.current.is_done:
            found.append(servers)
    assert found == [(1, 2, 3)]
