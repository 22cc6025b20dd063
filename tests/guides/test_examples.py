"""Tests that all examples in the README and the guides work."""

import json
import os
import re
import shlex
import subprocess
import sys
import zipfile
from collections.abc import Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner

from raftviz.cli import commands, lessons
from raftviz.cli.scenario_language import LANGUAGE
from raftviz.core.scenario.condition_parser import Variable, parse_condition
from raftviz.core.scenario.value_types import MESSAGE
from raftviz.files.export_marks import ByteMark
from raftviz.resources import asset_path
from raftviz.teaching.homework.submission import submission_bytes
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.guides.code_blocks import blocks
from tests.guides.tables import GUIDES
from tests.teaching.homework import graded_class

NOT_RUN = ("architecture", "checks-and-releases", "file-formats", "performance", "recipes")
"""Guides for contributors. Their examples are parts of the code, or commands that take minutes."""

PAGES = [
    GUIDES.parent / "README.md",
    *(page for page in sorted(GUIDES.rglob("*.md")) if page.stem not in NOT_RUN),
]

OTHER_LANGUAGES = ("go", "java", "rust")
"""The languages of examples that ``python -m tests.guides.recorders`` runs."""

PROGRAM = re.compile(r"^(python3 -m )?raftviz")

SHORTER = {
    "futures ": "--runs 5",
    "experiment failover": "--trials 1 --timeouts 150-300 --jobs 1",
    "experiment outcomes": "--runs 1 --for 1s --jobs 1",
    "--exhaustive": "--within 'servers=2 terms=1 commands=0 crashes=0'",
}
"""Options that make slow commands fast."""

STEP = """
# A step

Crash the server.

```{until} Crash S1.
crashed(S1)
```

```{solution}
crash S1
```
"""


class Terminal:
    """Runs commands in an empty folder. At most one real cluster runs at the same time."""

    def __init__(self, clone: Path) -> None:
        self.environment = {**os.environ, "PYTHONPATH": str(clone)}
        self.cluster: subprocess.Popen[str] | None = None
        self.folder = ""

    def run(self, command: str) -> None:
        words = shlex.split(command, comments=True)
        for part, more in SHORTER.items():
            if part in command:
                words += shlex.split(more)
        if words[:1] == ["live"]:
            self.start(words)
            return
        if "--dir" in words:
            self.use(words[words.index("--dir") + 1])
        result = CliRunner().invoke(commands.main, words)
        # 1 means that the command found a mistake, such as a rule that is not written yet.
        assert result.exit_code in (0, 1), result.output
        assert result.exception is None or isinstance(result.exception, SystemExit), result.output

    def use(self, folder: str) -> None:
        if folder != self.folder:
            self.start(["live", "--dir", folder])

    def start(self, words: list[str]) -> None:
        self.stop()
        program = "from raftviz.cli.entry_point import main; main()"
        self.cluster = subprocess.Popen(
            [sys.executable, "-c", program, *words],
            env=self.environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8",
        )  # fmt: skip
        self.folder = words[words.index("--dir") + 1]
        assert self.cluster.stdout is not None
        output = []
        for line in self.cluster.stdout:
            output.append(line)
            if "Ctrl+C" in line:
                return
        pytest.fail("".join(output))

    def stop(self) -> None:
        if self.cluster is not None:
            self.cluster.terminate()
            self.cluster.communicate()
        self.cluster, self.folder = None, ""


@pytest.fixture
def terminal(clone: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Terminal]:
    """A terminal in a folder with the files that the guides mention. No command opens a window."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(commands, "open_window", lambda *_, **__: None)
    monkeypatch.setattr(lessons, "open_lesson", lambda *_: None)
    scenario = next(
        text for kind, text in blocks(GUIDES / "scenario-language.md") if kind == "raft"
    )
    Path("my-scenario.raft").write_text(scenario, encoding="utf-8")
    recording = dict(blocks(GUIDES / "sessions-and-recordings.md"))["json"]
    Path("my-cluster.jsonl").write_text(recording, encoding="utf-8")
    Path("runs").mkdir()
    failure = asset_path("traces", "two-leaders.jsonl").read_text("utf-8")
    Path("runs/may_vote.jsonl").write_bytes(ByteMark.RECORDING.add_to(failure.encode()))
    for room in (1, 2):
        store = ProgressStore(Path(f"room-{room}.sqlite"), "Ann")
        store.answered("split-votes", "a-question", right=True, chosen="Yes")
    Path("my-homework.plan.md").write_text(graded_class.PLAN, encoding="utf-8")
    homework = graded_class.submission()
    with zipfile.ZipFile("submissions.zip", "w") as archive:
        archive.writestr(homework.file_name, submission_bytes(homework))
    terminal = Terminal(clone)
    yield terminal
    terminal.stop()


@pytest.mark.long
@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.stem)
@pytest.mark.usefixtures("shipped")
def test_commands_and_programs_run(page: Path, terminal: Terminal) -> None:
    for kind, text in blocks(page):
        if kind == "sh":
            for line in text.splitlines():
                command = PROGRAM.sub("", line)
                assert command != line
                if command.split()[:1] != ["test"]:  # these tests
                    terminal.run(command)
        elif kind == "python":
            if "my-cluster" in text or "raftviz.live" in text:
                terminal.use("my-cluster")
            exec(compile(text, page.name, "exec"), {"__name__": "__main__"})


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.stem)
@pytest.mark.usefixtures("shipped")
def test_files_are_valid(page: Path, tmp_path: Path) -> None:
    for kind, text in blocks(page):
        if kind in ("raft", "json"):
            file = tmp_path / ("a.raft" if kind == "raft" else "a.jsonl")
            file.write_text(text, encoding="utf-8")
            result = CliRunner().invoke(commands.main, ["run", str(file)])
            assert result.exit_code == 0, result.output
            assert " line " not in result.output  # for example, a line without an effect
        elif kind == "markdown" and text.startswith("---"):
            file = tmp_path / "a.md"
            file.write_text(text, encoding="utf-8")
            result = CliRunner().invoke(commands.main, ["lessons", "check", str(file)])
            assert result.exit_code == 0, result.output
        elif kind == "markdown":
            hidden = "variant: hidden no_log_check log_not_persisted\n" if "hidden" in text else ""
            read_lesson(f"---\ntitle: A lesson\n{hidden}---\n\n# A step\n\nText.\n\n{text}", "a")
        elif kind == "yaml":
            read_lesson(text + STEP, "a")
        else:
            assert kind in ("sh", "python", "text", "toml", *OTHER_LANGUAGES)


@pytest.mark.usefixtures("shipped")
def test_the_example_of_an_assignment_passes_the_check(tmp_path: Path) -> None:
    (text,) = (
        text
        for kind, text in blocks(GUIDES / "development" / "file-formats.md")
        if kind == "markdown"
    )
    file = tmp_path / "a.plan.md"
    file.write_text(text, encoding="utf-8")
    result = CliRunner().invoke(commands.main, ["lessons", "check", str(file)])
    assert result.exit_code == 0, result.output
    assert f"{file}:" not in result.output  # a warning names its line


@pytest.mark.parametrize("file", ["docs/sharing.md", ".ci/run"])
def test_the_animation_of_an_election_shows_one(clone: Path, tmp_path: Path, file: str) -> None:
    example = r"export (\S+) election\.gif --from (\d+) --to (\d+)"
    ((scenario, start, end),) = re.findall(example, (clone / file).read_text(encoding="utf-8"))
    recording = tmp_path / "run.jsonl"
    CliRunner().invoke(commands.main, ["trace", scenario, str(recording)])
    events = [
        (event["kind"], event.get("state", {}).get("role"))
        for event in map(json.loads, recording.read_text(encoding="utf-8").splitlines())
        if int(start) < event.get("time_us", 0) / 1_000 < int(end)
    ]
    assert events[0] == ("timeout", "candidate")
    assert ("deliver", "leader") in events


@pytest.mark.parametrize(
    "example",
    [row[0] for title, rows in LANGUAGE.items() if "in conditions" in title for row in rows],
)
def test_conditions_are_valid(example: str) -> None:
    example = example.replace("SERVER", "S1").replace("ENTRY", "entry(S1, 1)")
    example = example.replace("MESSAGE", "it")
    parse_condition(f"{example} == {example}", 5, it=Variable(MESSAGE, lambda _: None))
