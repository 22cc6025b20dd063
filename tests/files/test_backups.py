"""Tests that unsaved sessions can be restored after the process has crashed."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from raftviz.files import backups
from raftviz.files.backups import (
    FILE_IS_GONE,
    SessionBackup,
    UnsavedSession,
    unsaved_sessions,
)
from tests.files.session_files import abandon

TEXT = "raft 1\ncluster 3\n"

ENDLESS_PROGRAM = """
import sys
from pathlib import Path
from raftviz.files.backups import SessionBackup

copies = SessionBackup(Path(sys.argv[1]))
number = 0
while True:
    number += 1
    copies.keep("raft 1\\n" + f"{number}\\n" * 5_000 + "end\\n", None)
    print(number, flush=True)
"""
"""A program that saves copies until it is killed, and prints the number of each copy."""

KILLED_PROGRAM = """
import os, sys
from pathlib import Path
from raftviz.files.backups import SessionBackup

left = int(sys.argv[2])

def watch(event, arguments):
    global left
    if event in ("open", "os.mkdir", "os.rename", "os.remove", "os.chmod", "os.listdir"):
        left -= 1
        if not left:
            os.kill(os.getpid(), 9)

copies = SessionBackup(Path(sys.argv[1]))
sys.addaudithook(watch)
for number in (1, 2):
    copies.keep(f"raft 1\\n{number}\\nend\\n", Path("/somewhere/mine.raft"))
copies.drop()
"""
"""A program that saves and deletes two copies, and is killed before a given file operation."""


def copies_in(folder: Path) -> list[str]:
    return [found.path.read_text(encoding="utf-8") for found in unsaved_sessions(folder)]


def only_copy_in(folder: Path) -> UnsavedSession:
    (found,) = unsaved_sessions(folder)
    return found


def python(source: str, *arguments: str) -> list[str]:
    return [sys.executable, "-c", source, *arguments]


@pytest.fixture(autouse=True)
def from_the_clone(clone: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PYTHONPATH", os.fspath(clone))


@pytest.mark.slow
@pytest.mark.parametrize("kept", [1, 2, 7, 30])
def test_a_process_that_is_killed_at_any_time_leaves_a_complete_copy(
    tmp_path: Path, kept: int
) -> None:
    """The process writes copies until it is killed, possibly in the middle of a copy."""
    with subprocess.Popen(
        python(ENDLESS_PROGRAM, os.fspath(tmp_path)), stdout=subprocess.PIPE, text=True
    ) as process:
        assert process.stdout is not None
        for _ in range(kept):
            process.stdout.readline()
        process.kill()
    (text,) = copies_in(tmp_path)
    first, *numbers, last = text.split()[1:]
    assert (first, last) == ("1", "end")
    assert len(numbers) == 5_000
    assert len(set(numbers)) == 1
    assert int(numbers[0]) >= kept


@pytest.mark.long
def test_a_process_killed_before_any_file_operation_leaves_only_complete_copies(
    tmp_path: Path,
) -> None:
    seen = []
    for step in range(1, 100):
        folder = tmp_path / str(step)
        ended = subprocess.run(python(KILLED_PROGRAM, os.fspath(folder), str(step)), check=False)
        texts = copies_in(folder)
        seen.append([text.split("\n")[2] for text in texts])
        assert all(text.endswith("\nend\n") for text in texts)
        if ended.returncode == 0:
            break
    assert seen[0] == []
    assert ["1"] in seen
    assert ["2"] in seen
    assert seen[-1] == []
    numbers = [int(numbers[0]) for numbers in seen if numbers]
    assert numbers == sorted(numbers)


def test_the_copy_of_an_open_session_is_not_listed(tmp_path: Path) -> None:
    backup, other = SessionBackup(tmp_path), SessionBackup(tmp_path)
    backup.keep(TEXT, None)
    other.keep(TEXT, None)
    assert [*unsaved_sessions(tmp_path)] == []
    backup.drop()
    other.drop()


def test_a_session_without_unsaved_changes_leaves_no_files(tmp_path: Path) -> None:
    copies = SessionBackup(tmp_path)
    copies.keep(TEXT, None)
    copies.keep(TEXT, None)
    copies.drop()
    copies.drop()
    assert list(tmp_path.iterdir()) == []


def test_a_copy_contains_the_path_of_the_session_file(tmp_path: Path) -> None:
    origin = Path('/home/user/a "strange"\nname \udc80.raft')
    abandon(tmp_path, TEXT, origin)
    copy = only_copy_in(tmp_path)
    assert copy.origin == origin
    assert copy.path.read_text(encoding="utf-8").splitlines()[0] == "raft 1"


def test_a_copy_contains_the_title_and_the_number_of_servers(tmp_path: Path) -> None:
    abandon(tmp_path, 'raft 1\ntitle "Mine"\ncluster 7 seed=4\n')
    copy = only_copy_in(tmp_path)
    assert (copy.title, copy.servers) == ("Mine", 7)


def test_a_copy_records_if_its_session_was_closed(tmp_path: Path) -> None:
    abandon(tmp_path, TEXT)
    assert [*unsaved_sessions(tmp_path, only_crashed=True)] == [only_copy_in(tmp_path)]
    only_copy_in(tmp_path).close()
    assert copies_in(tmp_path)
    assert [*unsaved_sessions(tmp_path, only_crashed=True)] == []


def test_a_restored_session_that_crashes_again_is_not_marked_as_closed(tmp_path: Path) -> None:
    abandon(tmp_path, TEXT)
    only_copy_in(tmp_path).close()
    copies = only_copy_in(tmp_path).take()
    copies.release()
    assert [*unsaved_sessions(tmp_path, only_crashed=True)] == [only_copy_in(tmp_path)]


def test_deleting_a_copy_removes_all_its_files(tmp_path: Path) -> None:
    abandon(tmp_path, TEXT)
    only_copy_in(tmp_path).delete()
    assert list(tmp_path.iterdir()) == []


def test_only_one_window_can_open_a_copy(tmp_path: Path) -> None:
    abandon(tmp_path, TEXT)
    copy = only_copy_in(tmp_path)
    opened = copy.take()
    with pytest.raises(BlockingIOError):
        copy.take()
    copy.delete()
    assert copy.path.exists()
    opened.drop()


def test_all_copies_are_kept_and_the_newest_is_listed_first(tmp_path: Path) -> None:
    for number in range(12):
        abandon(tmp_path, f"raft 1\n{number}\n")
    for path in tmp_path.glob("*/session.raft"):
        number = int(path.read_text(encoding="utf-8").split()[2])
        os.utime(path, (number, number))
    last = SessionBackup(tmp_path)
    last.keep("raft 1\nlast\n", None)
    last.close()
    numbers = [text.split()[2] for text in copies_in(tmp_path)]
    assert numbers == ["last", *(str(n) for n in range(11, -1, -1))]


def test_a_start_opens_only_the_newest_copy_and_those_of_a_crash(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for _ in range(12):
        backup = SessionBackup(tmp_path)
        backup.keep(TEXT, None)
        backup.close()
    abandon(tmp_path, TEXT)
    opened = []
    monkeypatch.setattr(backups, "lock", opened.append)

    next(unsaved_sessions(tmp_path))
    (crashed,) = unsaved_sessions(tmp_path, only_crashed=True)

    assert not (crashed.folder / "closed").exists()
    assert len(opened) == 2


@pytest.mark.parametrize("there", ["none", "file"])
def test_a_missing_or_unreadable_folder_contains_no_copies(tmp_path: Path, there: str) -> None:
    if there == "file":
        (tmp_path / there).touch()
    assert [*unsaved_sessions(tmp_path / there)] == []


def test_unknown_files_in_the_folder_are_ignored(tmp_path: Path) -> None:
    (tmp_path / "a file").write_text("mine")
    assert [*unsaved_sessions(tmp_path)] == []
    assert (tmp_path / "a file").exists()


def test_a_folder_that_cannot_be_created_is_reported(tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    with pytest.raises(OSError, match=re.escape(tmp_path.name)):
        SessionBackup(tmp_path / "file").keep(TEXT, None)


@pytest.mark.parametrize(
    ("newer_s", "expected"),
    [
        (0.5, "less than a second newer than “mine.raft”"),
        (300, "5 minutes newer"),
        (-7_300, "2 hours older"),
        (-86_400, "1 day older"),
    ],
)
def test_a_copy_says_whether_it_is_newer_than_the_file(
    tmp_path: Path, newer_s: float, expected: str
) -> None:
    origin = tmp_path / "mine.raft"
    origin.write_text(TEXT)
    os.utime(origin, (1_000_000, 1_000_000))
    abandon(tmp_path / "copies", TEXT, origin)
    copy = only_copy_in(tmp_path / "copies")
    os.utime(copy.path, (1_000_000 + newer_s, 1_000_000 + newer_s))
    assert expected in only_copy_in(tmp_path / "copies").age_text(2_000_000)


def test_a_copy_of_a_session_without_a_file_says_how_old_it_is(tmp_path: Path) -> None:
    abandon(tmp_path, TEXT)
    copy = only_copy_in(tmp_path)
    assert "3 minutes ago" in copy.age_text(copy.changed_s + 200)


@pytest.mark.parametrize("origin", ["/no/such/mine.raft", "/no\0such/mine.raft"])
def test_a_copy_says_that_its_file_is_missing(tmp_path: Path, origin: str) -> None:
    abandon(tmp_path, TEXT, Path(origin))
    assert FILE_IS_GONE.format("“mine.raft”") in only_copy_in(tmp_path).age_text(0)


@pytest.mark.parametrize("damaged", ["", "\0" * 100, f"raft 1\ncluster {'9' * 5_000}\n"])
def test_a_damaged_copy_does_not_hide_the_other_copies(tmp_path: Path, damaged: str) -> None:
    abandon(tmp_path, damaged)
    abandon(tmp_path, TEXT)
    assert TEXT in copies_in(tmp_path)
