"""Tests of ``raftviz lessons check --pictures``."""

import json
from pathlib import Path

import pytest

from tests.cli.command_line import run
from tests.teaching.lessons.sample_lessons import lesson_file

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("qapp")]

HEAD = "---\ntitle: Moves\nservers: 3\nseed: 1\ncluster: no_op=off\nstart: whiteboard on\n---\n"
STEPS = """
# Copy
Store a command.

```{until} Elect S1.
leader == S1
```

```{until} Copy an entry to S2.
S2.last_log_index == 1
```

```{solution}
elect S1 with S2
request x=1 to S1
copy S1 -> S2
```

# Ask
Look at the logs.

```{predict} Can S3 win?
- [ ] Yes
- [x] No
because: Its log is empty.
```
"""


@pytest.fixture
def check(tmp_path):
    file = lesson_file(tmp_path, STEPS, HEAD)
    return lambda *options: run("check", file, "--pictures", str(tmp_path / "new"), *options)


@pytest.mark.long
def test_a_question_has_a_picture_for_each_answer(check, tmp_path):
    assert check("--step", "2")[0] == 0
    assert {path.name for path in (tmp_path / "new").iterdir()} == {
        "test-02-opening.png",
        "test-02-question-1-right.png",
        "test-02-question-1-wrong-1.png",
    }


@pytest.mark.long
def test_a_task_on_the_whiteboard_rests_at_the_end_of_its_move(check):
    pictures = json.loads(check("--json")[1])[0]["pictures"]
    sentences = {Path(picture["file"]).stem: picture["sentence"] for picture in pictures}
    assert "commit" in sentences["test-01-task-2-done"]


@pytest.mark.long
def test_there_is_a_picture_between_two_tasks(check, tmp_path):
    check("--step", "1")
    assert (tmp_path / "new" / "test-01-task-1-halfway.png").exists()


def test_a_missing_step_is_bad_input(check):
    status, output = check("--step", "3")
    assert status == 2
    assert "1 to 2" in output


def test_a_missing_step_is_bad_input_without_pictures():
    assert run("check", "why-agree", "--step", "99")[0] == 2


@pytest.mark.long
@pytest.mark.parametrize(("step", "wrong"), [("1", []), ("2", ["entry:8", "entry:9"])])
def test_only_the_pointers_of_the_chosen_step_are_checked(tmp_path, step, wrong):
    hint = "```{hint}\nSee [this](entry:9).\n```\n"
    file = lesson_file(tmp_path, STEPS.replace("the logs", "[the logs](entry:8)") + hint, HEAD)
    [found] = json.loads(run("check", file, "--step", step, "--json")[1])
    assert [fault["sentence"].split("“")[1].split("”")[0] for fault in found["faults"]] == wrong


def test_a_picture_replaces_no_other_kind_of_file(check, tmp_path):
    notes = tmp_path / "new" / "test-01-opening.png"
    notes.parent.mkdir()
    notes.write_text("my notes")
    assert check()[0] == 2
    assert notes.read_text() == "my notes"
