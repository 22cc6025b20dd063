"""Tests of how the window and another editor share a student's file."""

import codecs
import stat
from pathlib import Path

import pytest

from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.write_raft.exercises import EXERCISES
from raftviz.teaching.write_raft.starting_code import starting_file
from raftviz.teaching.write_raft.student_file import StudentFile

TEXT = '''# Zoë's Raft  \n\x0c
def helper(a):  # mine
    return a


def may_vote(voted_for, candidate_id):
    """The task."""
    # Why.
    return False
    # Afterwards.

# Next
def quorum(voters, configuration):
    return 1'''

OLD_BODY = "    # Why.\n    return False\n    # Afterwards.\n"
BODY = "if voted_for:\n    return False\nreturn True"
INDENTED = "    if voted_for:\n        return False\n    return True\n"


@pytest.fixture
def path(tmp_path: Path) -> Path:
    path = tmp_path / "raft.py"
    path.write_bytes(TEXT.encode())
    return path


def opened(path: Path) -> StudentFile:
    """Open a file without a history."""
    return StudentFile(path, ProgressStore().code)


def typed(file: StudentFile, code: str, rule: str = "may_vote") -> StudentFile:
    file.edit(rule, code)
    file.save()
    return file


def save_outside(path: Path, old: str, new: str) -> None:
    path.write_bytes(path.read_bytes().replace(old.encode(), new.encode()))


@pytest.mark.parametrize("indentation", ["    ", "\t"], ids=["spaces", "tabs"])
@pytest.mark.parametrize("newline", ["\n", "\r\n", "\r"], ids=["LF", "CRLF", "CR"])
@pytest.mark.parametrize(
    ("mark", "encoding"),
    [
        (b"", "utf-8"),
        (codecs.BOM_UTF8, "utf-8"),
        (codecs.BOM_UTF16_LE, "utf-16-le"),
        (codecs.BOM_UTF16_BE, "utf-16-be"),
        (b"", "utf-16-le"),
    ],
)
def test_saving_changes_only_the_body(
    path: Path, mark: bytes, encoding: str, newline: str, indentation: str
) -> None:
    def encoded(text: str) -> bytes:
        return mark + text.replace("    ", indentation).replace("\n", newline).encode(encoding)

    path.write_bytes(encoded(TEXT))
    typed(opened(path), BODY)
    assert path.read_bytes() == encoded(TEXT.replace(OLD_BODY, INDENTED))
    assert opened(path).code("may_vote") == BODY


@pytest.mark.parametrize(
    ("text", "body"),
    [
        ("def may_vote(é, b): return é  # short\n", "return é  # short"),
        ('def may_vote(a, b):\n  "Task."; return a\n', '"Task."; return a'),
        ("def may_vote(\n    a, b\n):\n  # First.\n  return a", "# First.\nreturn a"),
        ('def may_vote(a, b):\n    """Task."""', ""),
        ("def may_vote(a, b):\n    @id\n    def f(): pass\n", "@id\ndef f(): pass"),
        ("def may_vote(a, b): return 1\ndef may_vote(a, b):\n    return 2\n", "return 2"),
        ("def quorum(a, b): return 1", ""),
        ("", ""),
    ],
    ids=["one line", "after docstring", "long header", "no code", "decorated", "twice", "missing", "empty"],
)  # fmt: skip
def test_a_body_of_any_form_is_read_and_replaced(path: Path, text: str, body: str) -> None:
    path.write_text(text, "utf-8")
    file = opened(path)
    assert file.code("may_vote") == body
    typed(file, BODY)
    assert opened(path).code("may_vote") == BODY


def test_every_exercise_begins_empty_and_editable(tmp_path: Path) -> None:
    file = opened(tmp_path / "new.py")
    assert {(file.code(rule), file.is_editable(rule)) for rule in EXERCISES} == {("", True)}


def test_a_rule_without_def_is_left_to_another_editor(path: Path) -> None:
    path.write_text(f"{TEXT}\nmay_vote = helper\n", "utf-8")
    assert not opened(path).is_editable("may_vote")


def test_a_new_file_never_replaces_one_that_has_appeared(tmp_path: Path) -> None:
    file = opened(tmp_path / "new.py")
    file.path.write_text("def may_vote(a, b): return 'foreign'")
    typed(file, BODY)
    assert "foreign" in file.path.read_text()
    assert (file.text, file.code("may_vote")) == (starting_file("new.py"), BODY)


@pytest.mark.parametrize(
    ("code", "line"), [("x = 1\nreturn (", 10), ("def may_vote(a, b):\n    return a", 9), ("\0", 9)]
)
def test_a_mistake_stays_out_of_the_file(path: Path, code: str, line: int) -> None:
    file = typed(opened(path), code)
    assert path.read_bytes() == TEXT.encode()
    assert (file.code("may_vote"), file.mistakes["may_vote"].line) == (code, line)


def test_a_mistake_lets_other_functions_be_saved(path: Path) -> None:
    typed(typed(opened(path), "return ("), "return 2", "quorum")
    assert opened(path).code("quorum") == "return 2"


def test_changes_to_different_functions_are_merged(path: Path) -> None:
    file = opened(path)
    save_outside(path, "return 1", "return 2")
    typed(file, BODY)
    assert (opened(path).code("may_vote"), file.code("quorum")) == (BODY, "return 2")


def test_an_invalid_file_is_not_overwritten(path: Path) -> None:
    file = opened(path)
    save_outside(path, "return 1", "return (")
    typed(file, BODY)
    assert path.read_text("utf-8").endswith("return (")
    assert file.code("may_vote") == BODY


def test_a_deleted_file_returns_with_its_other_functions(path: Path) -> None:
    file = opened(path)
    path.unlink()
    typed(file, BODY)
    assert path.read_bytes() == TEXT.replace(OLD_BODY, INDENTED).encode()


def test_a_read_only_file_keeps_the_draft(path: Path) -> None:
    path.chmod(stat.S_IREAD)
    file = typed(opened(path), BODY)
    assert "read-only" in file.write_error
    assert file.code("may_vote") == BODY


def test_a_bug_to_repair_is_added_once_after_the_students_code(path: Path) -> None:
    path.write_bytes(before := TEXT.replace("\n", "\r\n").encode())
    file = opened(path)
    for _ in range(2):
        file.add_bug("vote_in_term", "vote_never_reset")
    after = path.read_bytes()
    assert after.startswith(before)
    assert after.count(b"def vote_in_term(") == 1
    assert after.count(b"\n") == after.count(b"\r\n")
