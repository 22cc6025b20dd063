"""Tests of the earlier versions of a student's functions, and of who owns their files."""

import random
from pathlib import Path

import pytest

from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.write_raft.code_history import (
    ATTACKED,
    MOST_VERSIONS,
    OUTSIDE,
    SOLVED,
    TYPED,
)
from raftviz.teaching.write_raft.function_text import with_body
from raftviz.teaching.write_raft.student_file import StudentFile

RULE = "may_vote"
TEXT = "def may_vote(a, b):\n    return 0\n\n\ndef quorum(a, b):\n    return 0\n"


@pytest.fixture
def store() -> ProgressStore:
    return ProgressStore(student="Bea")


@pytest.fixture
def path(tmp_path: Path) -> Path:
    path = tmp_path / "raft.py"
    path.write_bytes(TEXT.encode())
    return path


@pytest.fixture
def file(path: Path, store: ProgressStore) -> StudentFile:
    return StudentFile(path, store.code)


def reopened(file: StudentFile) -> StudentFile:
    return StudentFile(file.path, file.history)


def typed(file: StudentFile, *bodies: str, rule: str = RULE) -> StudentFile:
    for body in bodies:
        file.edit(rule, body)
        file.save()
    return file


def save_outside(file: StudentFile, body: str) -> None:
    file.path.write_bytes(with_body(file.path.read_text("utf-8"), RULE, body).encode())


def earlier(file: StudentFile, kind: str = "") -> list[str]:
    return [old.code for old in file.earlier_versions(RULE) if kind in ("", old.kind)]


def test_pauses_in_typing_leave_no_versions(file: StudentFile) -> None:
    typed(file, "return 1", "return (", "return 0", "return 12", "return 123")
    assert earlier(file) == ["return 0"]


@pytest.mark.parametrize("body", ["", "return not a or a == b"], ids=["deleted", "pasted over"])
def test_code_is_kept_when_the_student_starts_over(file: StudentFile, body: str) -> None:
    typed(file, "if a:\n    return a == b\nreturn True", body)
    assert earlier(reopened(file), TYPED) == ["if a:\n    return a == b\nreturn True"]


@pytest.mark.parametrize("body", ["return 2", "return ("], ids=["saved", "draft"])
@pytest.mark.parametrize("is_open", [True, False], ids=["open", "closed"])
def test_typed_code_that_a_stale_copy_replaces_is_offered_back(
    file: StudentFile, body: str, *, is_open: bool
) -> None:
    typed(file, "return 1", body)
    file.path.write_bytes(TEXT.encode())
    file = file if is_open else reopened(file)
    file.read()
    assert (file.code(RULE), file.replaced) == ("return 0", {RULE: body})
    assert body in earlier(reopened(file))


def test_keys_typed_just_before_an_outside_save_are_kept(file: StudentFile) -> None:
    save_outside(file, "return 1")
    typed(file, "return 2")
    assert (file.code(RULE), file.replaced) == ("return 1", {RULE: "return 2"})
    assert "return 2" in earlier(reopened(file))


def test_a_replacement_is_reported_once(file: StudentFile) -> None:
    save_outside(typed(file, "return 1"), "return 2")
    assert [bool(reopened(file).replaced) for _ in range(2)] == [True, False]


def test_work_in_another_editor_is_kept_without_a_report(file: StudentFile) -> None:
    for body in ("return 1", "return 2"):
        save_outside(file, body)
        file.read()
    assert (earlier(file, OUTSIDE), file.replaced) == (["return 1", "return 0"], {})


def test_bringing_a_version_back_keeps_the_present_one(file: StudentFile) -> None:
    typed(file, "return 1").bring_back(RULE, "return 0")
    typed(file, "return 0", "return 5")
    assert {*earlier(file)} == {"return 0", "return 1"}


def test_a_bug_to_repair_keeps_the_function_it_replaces(file: StudentFile) -> None:
    typed(file, "return (", rule="vote_in_term").add_bug("vote_in_term", "vote_never_reset")
    assert [old.code for old in file.earlier_versions("vote_in_term")] == ["return ("]


def test_the_code_of_a_deleted_file_can_be_brought_back(file: StudentFile) -> None:
    typed(file, "return 1").path.unlink()
    assert "return 1" in earlier(StudentFile(file.path.with_name("new.py"), file.history))


def test_two_windows_keep_their_drafts_of_different_functions(file: StudentFile) -> None:
    other = reopened(file)
    typed(file, "if a")
    typed(other, "if b", "if b:", rule="quorum")
    assert reopened(file).drafts == {RULE: "if a", "quorum": "if b:"}


def test_two_windows_keep_their_drafts_of_one_function(file: StudentFile) -> None:
    other = reopened(file)
    typed(file, "if a")
    typed(other, "if b", "if b:")
    assert (reopened(file).code(RULE), earlier(other, TYPED)) == ("if b:", ["if a"])


def test_two_windows_share_a_file_that_neither_had_created(
    tmp_path: Path, store: ProgressStore
) -> None:
    first, second = (StudentFile(tmp_path / "new.py", store.code) for _ in range(2))
    typed(first, "return 1")
    typed(second, "return 2", rule="quorum")
    assert (second.drafts, second.code(RULE)) == ({}, "return 1")


def test_a_draft_stays_while_the_student_works_in_another_file(file: StudentFile) -> None:
    typed(file, "if a")
    for number in range(MOST_VERSIONS[TYPED] + 1):
        typed(StudentFile(file.path.with_name("other.py"), file.history), f"return {number}")
    assert reopened(file).code(RULE) == "if a"


def test_the_list_is_short_and_keeps_the_last_solved_version(
    file: StudentFile, store: ProgressStore
) -> None:
    typed(file, "return 'solved'").set_verdict(RULE, SOLVED)
    file.set_verdict(RULE, ATTACKED)
    for number in range(1, 20):
        typed(reopened(file), f"return {number}")
        save_outside(file, f"return -{number}")
        typed(reopened(file), f"return {number}.5").set_verdict(RULE, ATTACKED)
    assert earlier(reopened(file), SOLVED) == ["return 'solved'"]
    ((rows,),) = store.file.execute("SELECT COUNT(*) FROM code_version WHERE rule = ?", RULE)
    assert rows <= sum(MOST_VERSIONS.values())


@pytest.mark.parametrize("seed", range(3))
def test_what_was_typed_last_is_never_lost(file: StudentFile, seed: int) -> None:
    draw, windows, last = random.Random(seed), [file, reopened(file)], "return 0"
    for number in range(1, 40):
        at = draw.randrange(2)
        match draw.choice(["type", "type", "restart", "read", "outside"]):
            case "type":
                last = draw.choice([f"return {number}", f"if {number}"])
                typed(windows[at], last)
            case "restart":
                windows[at] = reopened(file)
            case "read":
                windows[at].read()
            case "outside":
                save_outside(file, f"return -{number}")
        assert last in [version.code for version in file.history.versions(RULE)]


def test_code_survives_a_reset(file: StudentFile, store: ProgressStore) -> None:
    typed(file, "return (")
    store.forget()
    assert (store.code.files(), reopened(file).code(RULE)) == ([file.path], "return (")


def test_a_file_keeps_its_first_owner(file: StudentFile, store: ProgressStore) -> None:
    store.student = "Dan"
    store.code.claim(file.path)
    assert (store.code.files(), store.code.other_owner(file.path)) == ([], "Bea")


def test_another_student_sees_no_versions(file: StudentFile, store: ProgressStore) -> None:
    typed(file, "return 1")
    store.student = "Dan"
    assert store.code.versions(RULE) == []


def test_code_follows_a_student_who_gets_a_name(path: Path) -> None:
    store = ProgressStore()
    file = typed(StudentFile(path, store.code), "if a")
    store.identify("Bea", "", claimed="")
    typed(file, "if b", rule="quorum")
    assert (store.students(), reopened(file).drafts) == (["Bea"], {RULE: "if a", "quorum": "if b"})


@pytest.mark.parametrize("student", ["Bea", ""])
def test_removing_a_student_erases_their_history(path: Path, student: str) -> None:
    store = ProgressStore(path.with_name("progress.sqlite"), student)
    typed(StudentFile(path, store.code), "return 'SECRET'", "if SECRET")
    store.remove_student(student)
    assert store.code.files() == []
    assert b"SECRET" not in store.file.path.read_bytes()
