"""Tests that every command that takes a run takes every file that contains one."""

import json
from pathlib import Path

import pytest

from raftviz.files.page_file import PageOpening, unpacked
from raftviz.live.folder import create_or_open
from raftviz.live.settings import live_settings
from tests.cli.command_line import raftviz
from tests.cli.sample_inputs import LOG, PATTERN, SCENARIO

pytestmark = pytest.mark.usefixtures("qapp")

LESSON = """---
title: My lesson
servers: 3
seed: 5
---
# First

```{do}
timeout S1
run 100ms
```

# Second

```{do}
run 300ms
```
"""
PLAN = """---
title: My plan
---
- 1 min: **Welcome**
- 2 min: **An election**

  ```{moment}
  scenario: a
  ```
- 2 min: [A lesson](lesson:a)
"""

RUNS = {
    "scenario": "a.raft",
    "scenario by name": "split-vote",
    "session": "session.raft",
    "recording": "a.jsonl",
    "page": "a.html",
    "page with a recording": "part.html",
    "page without its ending": "download",
    "log": "n1.log",
    "logs": "n1.log n2.log",
    "logs with a pattern": "own.log --pattern p.toml",
    "lesson": "a.md",
    "step of a lesson": "a.md --step 1",
    "lesson by name": "a-leader-falls --step 1",
    "moment of a plan": "a.plan.md --step 2",
    "lesson of a plan": "a.plan.md --step 3",
}
COMMANDS = {
    "run": ("run {} --trace {}", "out.txt"),
    "trace": ("trace {} {}", "out.jsonl"),
    "page": ("export {} {}", "out.html"),
    "animation": ("export {} {} --to 3 --size 640x480", "out.gif"),
    "screenshot": ("screenshot {} {} --size 640x480", "out.png"),
}


@pytest.fixture(scope="module")
def inputs(tmp_path_factory: pytest.TempPathFactory, qapp) -> Path:
    folder = tmp_path_factory.mktemp("runs")
    later = "raft2024/05/01 10:00:01 INFO: a1 became leader at term 2\n"
    texts = {
        "a.raft": SCENARIO,
        "a.md": LESSON,
        "a.plan.md": PLAN,
        "p.toml": PATTERN,
        "n1.log": LOG.format("a1") + later,
        "n2.log": LOG.format("a2"),
        "own.log": "10:00:00.000 one became follower at term 1\n10:00:01.000 one became leader at term 2\n",
    }
    for name, text in texts.items():
        (folder / name).write_text(text, encoding="utf-8")
    raftviz("trace", folder / "a.raft", folder / "a.jsonl")
    raftviz("export", folder / "a.raft", folder / "a.html")
    raftviz("export", folder / "a.raft", folder / "part.html", "--to", "300")
    (folder / "download").write_bytes((folder / "a.html").read_bytes())
    session = PageOpening(str(folder / "a.html")).read_runs()[0][0]
    (folder / "session.raft").write_text(session, encoding="utf-8")
    (folder / "empty").mkdir()
    create_or_open(folder / "cluster", live_settings(1))
    return folder


@pytest.fixture(autouse=True)
def in_inputs(inputs: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(inputs)


def perform(command: str, run: str, folder: Path):
    words, out = COMMANDS[command]
    if command == "screenshot":
        run = f"--session {run.replace(' n2', ' --session n2')}"
    arguments = [folder / out if word == out else word for word in words.format(run, out).split()]
    return raftviz(*arguments), folder / out


def result_of(*arguments: str) -> dict:
    return json.loads(raftviz("run", *arguments, "--json").stdout)


@pytest.mark.long
@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.parametrize("run", RUNS)
def test_a_command_takes_a_run(command: str, run: str, tmp_path: Path) -> None:
    result, out = perform(command, RUNS[run], tmp_path)
    assert result.exit_code == 0, result.stderr
    assert out.stat().st_size


@pytest.mark.slow
@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.parametrize(
    ("run", "hint"),
    [
        ("cluster", "status --dir cluster"),
        ("empty", "empty"),
        ("a-leader-fals", "“a-leader-falls”"),
        ("a.plan.md --step 9", "1 to 3"),
    ],
)
def test_something_without_a_run_gets_a_hint(command, run, hint, tmp_path: Path) -> None:
    result, out = perform(command, run, tmp_path)
    assert (result.exit_code, out.exists()) == (2, False)
    assert hint in result.stderr


@pytest.mark.parametrize("name", ["a.html", "download", "session.raft", "a.jsonl", "a.md"])
def test_all_files_of_a_run_have_the_same_result(name: str) -> None:
    assert result_of(name)["servers"] == result_of("a.raft")["servers"]


def test_the_session_in_a_page_can_have_another_seed() -> None:
    assert result_of("a.html", "--seed", "6")["trace_hash"] != result_of("a.html")["trace_hash"]


@pytest.mark.parametrize("name", ["part.html", "a.md", "n1.log"])
def test_a_seed_is_refused_for_events_that_cannot_change(name: str) -> None:
    assert raftviz("run", name, "--seed", "6").exit_code == 2


def test_a_lesson_plays_until_the_end_of_the_chosen_step() -> None:
    assert result_of("a.md", "--step", "1")["events"] < result_of("a.md")["events"]


@pytest.mark.parametrize("name", ["a.html", "a.raft"])
def test_the_report_about_logs_names_the_command_for_other_runs(name: str) -> None:
    assert f"run {name}" in raftviz("report", name).stderr


def test_a_plan_has_several_runs_so_a_slide_must_be_chosen() -> None:
    result = raftviz("run", "a.plan.md")
    assert result.exit_code == 2
    assert "--step" in result.stderr


@pytest.mark.slow
@pytest.mark.parametrize(("run", "slides"), [("a.md", 2), ("a.md --step 2", 1), ("a.plan.md", 3)])
def test_a_page_has_a_slide_for_each_step(run: str, slides: int, tmp_path: Path) -> None:
    _, out = perform("page", run, tmp_path)
    data = out.read_text(encoding="utf-8").split('id="data"')[1].split(">")[1].split("<")[0]
    assert len(unpacked(data)["slides"]) == slides


@pytest.mark.parametrize("command", [(), ("open",)])
def test_the_window_opens_a_lesson_by_its_name(command, monkeypatch: pytest.MonkeyPatch) -> None:
    opened = []
    monkeypatch.setattr("raftviz.ui.startup.show_lesson", lambda name: opened.append(name) or 0)
    assert raftviz(*command, "a-leader-falls").exit_code == 0
    assert "a-leader-falls" in opened[0]
