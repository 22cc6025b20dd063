"""Tests of the program that the user checks in the window, and of its files."""

from pathlib import Path

import pytest

from raftviz.extras.check.window.target import CheckTarget
from raftviz.system.platforms import terminal


def watched(folder: Path, command: str, *names: str) -> set[str]:
    for name in names:
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).touch()
    files = CheckTarget(folder, command).source_files()
    return {path.relative_to(folder).as_posix() for path in files}


def test_a_command_depends_on_its_script_and_the_sources_beside_it(tmp_path: Path) -> None:
    names = "my raft/main.rb", "my raft/log.rb"
    assert watched(tmp_path, 'ruby "my raft/main.rb"', *names, "other/x.rb") == {*names}


def test_a_command_does_not_depend_on_logs_and_on_files_of_editors(tmp_path: Path) -> None:
    names = "raft.py", "out.log", "state.json", ".#raft.py", "raft.py~"
    assert watched(tmp_path, "python raft.py --log out.log", *names) == {"raft.py"}


def test_a_command_without_a_file_depends_on_the_sources_of_its_folder(tmp_path: Path) -> None:
    assert watched(tmp_path, "cargo run", "src/main.rs") == {"src/main.rs"}


def test_a_stored_target_is_read_again(tmp_path: Path) -> None:
    target = CheckTarget(tmp_path, 'ruby "a, b.rb"', tmp_path / "names.toml")
    assert CheckTarget.from_text(target.text) == target


@pytest.mark.parametrize("text", ["", "[1, 2, 3]", '{"a": 1}'])
def test_a_damaged_target_is_ignored(text: str) -> None:
    assert CheckTarget.from_text(text) is None


def test_backslashes_of_a_command_are_kept_on_windows(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(terminal, "IS_WINDOWS", True)
    words = terminal.split_command(r'"C:\My Python\python.exe" src\raft.py')
    assert words == [r"C:\My Python\python.exe", r"src\raft.py"]
