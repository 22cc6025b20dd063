"""Write Raft's notes in progress of version 14 become owners and versions."""

import json
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.write_raft.code_history import SOLVED
from tests.compat.stored_editions import unpacked

PASSED = "def may_vote(a, b):\n    return a in (0, b)\n"


@pytest.fixture
def stored(tmp_path: Path, tmp_path_factory):
    """Return a function that opens a student's progress of version 14, with these rows of ``code``."""

    def open_as(student: str, *rows: tuple[str, str, str]) -> ProgressStore:
        path = tmp_path / "progress.sqlite"
        path.write_bytes((unpacked(16, "work", tmp_path_factory) / path.name).read_bytes())
        with closing(sqlite3.connect(path)) as base, base:
            base.execute("DELETE FROM code")
            base.executemany("INSERT INTO code VALUES (?, ?, ?)", rows)
        return ProgressStore(path, student)

    return open_as


def test_passed_code_is_the_solved_version(stored) -> None:
    (version,) = stored("Bea", ("Bea", "may_vote", PASSED)).code.versions("may_vote")
    assert (version.kind, version.code) == (SOLVED, "return a in (0, b)")


def test_a_shared_file_gets_one_owner_and_both_keep_their_drafts(stored) -> None:
    rows = [(name, "file a.py", json.dumps({"quorum": [name, ""]})) for name in ("Bea", "Dan")]
    history = stored("Bea", *rows).code
    assert history.other_owner(Path("a.py")) == "Dan"
    assert [version.code for version in history.versions("quorum")] == ["Bea"]


@pytest.mark.parametrize("text", ["", "[]", '{"quorum": 3}', '{"quorum": ["a"]}'])
def test_damaged_drafts_are_ignored(stored, text: str) -> None:
    history = stored("Bea", ("Bea", "file a.py", text)).code
    assert (history.files(), history.versions("quorum")) == ([Path("a.py")], [])


@pytest.mark.parametrize(
    ("student", "text", "is_own"),
    [("Bea", PASSED, True), ("Bea", "# edited", True), ("Carl", PASSED, False), ("Dan", "", False)],
)
def test_a_file_from_another_editor_goes_to_a_student_who_has_passed_with_it(
    stored, tmp_path: Path, student: str, text: str, *, is_own: bool
) -> None:
    path = tmp_path / "raft.py"
    path.write_bytes(text.encode())
    store = stored(student, ("Bea", "may_vote", PASSED), ("Carl", "may_vote", f"# Carl\n{PASSED}"))
    assert store.code_files([str(path)]) == [path] * is_own
