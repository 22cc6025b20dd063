"""Tests of the files and the text that commands write."""

import io
import os
from pathlib import Path

import pytest

from raftviz.cli import entry_point
from tests.cli.command_line import raftviz

SCENARIO = b"raft 1\ncluster 3 seed=5\nrun 1ms\n"
LESSON = b"---\ntitle: My lesson\n---\n# A step\n\nA text.\n"


@pytest.mark.parametrize(
    ("name", "content", "command"),
    [
        pytest.param("a.raft", SCENARIO, ("run", "a.raft", "--trace", "a.raft"), id="run"),
        pytest.param("a.jsonl", SCENARIO, ("trace", "a.jsonl", "a.jsonl"), id="trace"),
        pytest.param("a.gif", SCENARIO, ("export", "a.gif", "a.gif"), id="export"),
        pytest.param(
            "a.raft", SCENARIO, ("screenshot", "--session", "a.raft", "a.raft"), id="screenshot"
        ),
        pytest.param(
            "a.md", LESSON, ("screenshot", "--lesson", "a.md", "a.md"), id="screenshot of a lesson"
        ),
        pytest.param("a.html", LESSON, ("lessons", "handout", "a.html", "a.html"), id="handout"),
    ],
)
def test_a_command_keeps_the_file_that_it_reads(
    name: str, content: bytes, command: tuple[str, ...], in_tmp_path: Path
) -> None:
    (in_tmp_path / name).write_bytes(content)
    result = raftviz(*command)
    assert result.exit_code == 2
    assert len(result.stderr.splitlines()) == 1
    assert (in_tmp_path / name).read_bytes() == content


@pytest.fixture
def in_tmp_path(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    return tmp_path


@pytest.mark.parametrize(
    "link",
    [
        os.link,
        pytest.param(os.symlink, marks=pytest.mark.not_in_wine("Wine has no symbolic links")),
    ],
)
def test_a_link_to_the_read_file_is_recognized(link, in_tmp_path: Path) -> None:
    Path("a.raft").write_bytes(SCENARIO)
    link("a.raft", "b.txt")
    assert raftviz("run", "a.raft", "--trace", "b.txt").exit_code == 2
    assert Path("a.raft").read_bytes() == SCENARIO


@pytest.mark.parametrize("name", ["run.jsonl", "run.shiviz"])
def test_a_text_trace_does_not_get_the_name_of_a_recording(name: str, in_tmp_path: Path) -> None:
    result = raftviz("run", "quiet-cluster", "--trace", name)
    assert result.exit_code == 2
    assert f"raftviz trace quiet-cluster {name}" in result.stderr
    assert not Path(name).exists()


def test_characters_that_the_terminal_cannot_show_are_replaced(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    terminal = io.TextIOWrapper(io.BytesIO(), encoding="latin-1")
    monkeypatch.setenv("PYTHONIOENCODING", "latin-1")  # Otherwise, raftviz uses UTF-8 on Windows.
    monkeypatch.setattr("sys.stdout", terminal)
    monkeypatch.setattr("sys.argv", ["raftviz", "actions"])
    monkeypatch.setattr(entry_point.bootstrap, "prepare", lambda _: None)
    monkeypatch.setattr(entry_point, "relax_gc", lambda: None)
    with pytest.raises(SystemExit) as end:
        entry_point.main()
    terminal.flush()
    assert end.value.code == 0
    assert "partition SERVERS | SERVERS ?" in terminal.buffer.getvalue().decode("latin-1")
