"""Tests of the warnings of the lesson checker."""

import pytest

from raftviz.teaching.lessons.authoring.checker import check_lesson
from raftviz.teaching.lessons.authoring.lesson_length import estimated_minutes
from raftviz.teaching.lessons.authoring.lesson_warnings import find_warnings
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.parser import read_lesson
from tests.teaching.lessons.sample_lessons import CRASH, HEAD, PREDICTION, lesson

SEVEN = HEAD.replace("servers: 3", "servers: 7")


def step(number: int, text: str = "Look at S1.") -> str:
    question = f"Will S1 lead at {number}?\n- [x] Yes\n- [ ] No\ncheck: leader == S1"
    return f"\n# Step {number}\n\n{text}\n\n```{{predict}} {question}\n```\n"


def lines(body: str, head: str = HEAD) -> list[int]:
    return [warning.line for warning in find_warnings(lesson(body, head))]


GOOD = "".join(map(step, range(8)))


@pytest.mark.slow
def test_a_lesson_of_normal_length_has_no_warnings() -> None:
    assert lines(GOOD) == []


@pytest.mark.slow
def test_too_many_steps_are_reported() -> None:
    assert lines("".join(map(step, range(13)))) == [1]


@pytest.mark.slow
def test_too_much_time_is_reported() -> None:
    assert lines(
        GOOD + "```{predict} Why?\n- [x] A\n- [ ] B\nbecause: " + "word " * 2000 + "\n```\n"
    ) == [1]


def test_a_short_lesson_has_no_warnings() -> None:
    assert lines("\n# Only step\n\nLook.\n") == []


@pytest.mark.slow
def test_a_long_text_is_reported_at_its_step() -> None:
    assert lines(GOOD + "\n# Long\n\n" + "word " * 61) == [len((HEAD + GOOD).splitlines()) + 2]


@pytest.mark.slow
def test_highlighted_servers_need_no_warning_because_all_logs_fit() -> None:
    view = "\n```{watch}\npanels: logs\nhighlight: S1, S7\n```\n"
    assert lines(GOOD + view, SEVEN) == []


def test_the_size_of_a_challenge_is_not_checked() -> None:
    long = CRASH.replace("crash S1", "run 1s\ncrash S1") + "\n```{watch}\nspeed: 1/1000\n```\n"
    assert lines(long) == [1]
    assert lines(long, HEAD.replace("seed: 7", "seed: 7\nchallenge: true")) == []


def test_tasks_questions_and_slow_playback_take_time() -> None:
    slow = PREDICTION.replace("```{until}", "```{watch}\nspeed: 1/1000\n```\n\n```{until}")
    short, long, longest = (
        estimated_minutes(lesson(CRASH + more)) for more in ("", PREDICTION, slow)
    )
    assert 0.5 < short < long - 0.5
    assert long + 1 < longest


def test_the_check_reports_commands_that_the_state_machine_does_not_know() -> None:
    head = HEAD.replace("start: leader S1 in term 2", "start: |\n  run 1ms\n  request add 1")
    text = head + CRASH.replace("crash S1", "request x to S2\ncrash S1", 1)
    found = check_lesson(lambda _: read_lesson(text, "test"), {"test"})
    lines = [number for number, line in enumerate(text.splitlines(), 1) if "request" in line]
    assert [fault.line for fault in found if "doesn't recognize" in fault.sentence] == lines


def test_a_lesson_without_a_seed_is_checked_with_several_seeds() -> None:
    read = []

    def reader(seed: int | None) -> Lesson:
        read.append(seed)
        return read_lesson(HEAD.replace("seed: 7\n", "") + CRASH, "test", seed=seed)

    assert check_lesson(reader, {"test"}, runs=3) == []
    assert read == [None, 1, 2, 3]


TOO_FAST = """
# Crash and restart S1

S1 is the leader.

```{until} Restart S1 at the time of its crash.
did(restart) == 1 and time_since(crash) == 0
```

```{solution}
crash S1
restart S1
```
"""


def test_in_a_lesson_with_a_seed_the_student_acts_later_in_each_run() -> None:
    def reader(seed: int | None) -> Lesson:
        assert seed is None
        return lesson(TOO_FAST)

    assert check_lesson(reader, {"test"}, runs=1) == []
    assert check_lesson(reader, {"test"}, runs=2)


@pytest.mark.long
@pytest.mark.parametrize(
    ("task", "warnings"),
    [
        ("Click S1, then press K.", 1),
        ("Press `Space`, and wait.", 1),
        ("Click S1, then “Crash” (K).", 0),
        ("Click “Crash”, or press K.", 0),
        ("Type “get x” and press Enter.", 0),
    ],
)
def test_a_task_must_name_more_than_a_key(task: str, warnings: int) -> None:
    assert len(lines(GOOD + CRASH.replace("Crash the leader.", task))) == warnings


@pytest.mark.parametrize(("linked", "count"), [("removed", 1), ("own", 0), ("the-title", 0)])
def test_a_link_to_a_removed_step_gets_a_warning(tmp_path, linked: str, count: int) -> None:
    other = HEAD + "# The title {#own #removed #the-title}\n\nA text.\n"
    (tmp_path / "other.md").write_text(other, encoding="utf-8")
    linking = lesson(step(1, f"See [this step](lesson:other#{linked})."), HEAD)
    assert len(find_warnings(linking, [tmp_path])) == count
