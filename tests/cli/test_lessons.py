"""Tests of ``raftviz lessons``."""

import json
import os
import shutil
from pathlib import Path

import pytest

from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from tests.cli.command_line import run
from tests.teaching.lessons.sample_lessons import CRASH, HEAD


def test_the_list_shows_the_built_in_lessons_before_the_challenges() -> None:
    status, output = run("list")
    assert status == 0
    assert (
        output.index("Elections\n") < output.index("three-split-votes") < output.index("The log\n")
    )
    assert "why-agree" in output


def test_the_json_list_contains_invalid_lessons_with_their_errors(tmp_path: Path) -> None:
    (tmp_path / "bad.md").write_text("no head")
    status, output = run("list", "--json", "--folder", str(tmp_path))
    rows = {row["name"]: row for row in json.loads(output)}
    assert status == 0
    assert rows["figure-8"]["challenge"] is True
    assert rows["why-agree"]["challenge"] is False
    assert rows["bad"]["fault"].startswith(
        f"{tmp_path / 'bad.md'}:1: the file must start with its settings"
    )


@pytest.mark.slow
@pytest.mark.parametrize("kind", [(), ("--challenge",)])
def test_a_newly_created_lesson_passes_the_check(tmp_path: Path, kind: tuple[str, ...]) -> None:
    path = tmp_path / "mine.md"
    assert run("new", str(path), "--title", 'On: "a" & b', *kind)[0] == 0
    status, output = run("check", str(path))
    assert status == 0
    assert output.endswith("Checked 1 file, 0 with errors.\n")


def test_creating_a_lesson_never_overwrites_an_existing_file(tmp_path: Path) -> None:
    path = tmp_path / "mine.md"
    path.write_text("mine")
    status, output = run("new", str(path))
    assert status == 2
    assert "already exists" in output
    assert path.read_text() == "mine"


def test_an_error_in_a_lesson_is_reported_with_file_and_line(tmp_path: Path) -> None:
    path = tmp_path / "mine.md"
    path.write_text(HEAD + CRASH.replace("crashed(S1)", "crashd(S1)"))
    status, output = run("check", str(tmp_path))
    assert status == 1
    assert f"{path}:13: unknown function “crashd”. Did you mean “crashed”?" in output


def test_a_lesson_with_warnings_passes_the_check(tmp_path: Path) -> None:
    path = tmp_path / "mine.md"
    path.write_text(HEAD + CRASH.replace("S1 is the leader in term 2.", "word " * 61))
    status, output = run("check", "--seeds", "2", str(path))
    assert status == 0
    assert f"{path}:8: warning: " in output
    rows = json.loads(run("check", "--json", str(path))[1])
    assert rows[0]["faults"] == []
    assert rows[0]["warnings"]
    assert rows[0]["notes"] == []


def test_an_unsafe_picture_is_reported_with_file_and_line(tmp_path: Path) -> None:
    path = tmp_path / "mine.md"
    path.write_text(HEAD + CRASH.replace("S1 is the leader in term 2.", "![a plan](plan.svg)"))
    (tmp_path / "plan.svg").write_text("<svg width='9' height='9'><image href='/dev/ptmx'/></svg>")
    status, output = run("check", str(path))
    assert status == 1
    assert f"{path}:10: can't show the picture “plan.svg”: the file refers to “/dev/ptmx”" in output


@pytest.mark.posix("needs named pipes or devices")
def test_a_pipe_is_not_read_as_a_lesson(tmp_path: Path) -> None:
    os.mkfifo(tmp_path / "pipe.md")
    status, output = run("check", str(tmp_path / "pipe.md"))
    assert status == 1
    assert "pipe.md:0: can't read" in output


def test_a_missing_lesson_is_reported() -> None:
    status, output = run("check", "nowhere.md")
    assert status == 2
    assert output.startswith("raftviz: nowhere.md doesn't exist")
    status, output = run("play", "why-agre")
    assert status == 2
    assert "Did you mean “why-agree”?" in output


def test_two_steps_with_the_same_title_are_reported(tmp_path: Path) -> None:
    path = tmp_path / "mine.md"
    path.write_text(HEAD + CRASH + CRASH)
    status, output = run("check", str(path))
    assert status == 1
    assert "has the ID “crash-it”" in output


def test_a_link_can_use_the_former_name_of_a_lesson(tmp_path: Path) -> None:
    head = HEAD.replace("seed: 7", "seed: 7\nformer_names: [before]")
    (tmp_path / "now.md").write_text(head + CRASH)
    (tmp_path / "other.md").write_text(
        HEAD + CRASH.replace("Take", "See [it](lesson:before). Take")
    )
    status, output = run("check", str(tmp_path))
    assert status == 0
    assert output.endswith("Checked 2 files, 0 with errors.\n")
    assert find_lesson("before", [tmp_path]) == tmp_path / "now.md"


@pytest.fixture
def progress_file(tmp_path: Path) -> Path:
    """Return a file in which two students have given the same wrong answer."""
    path = tmp_path / "progress.sqlite"
    (question,) = (
        question for question in read_file(find_lesson("what-is-committed")).steps[2].predictions
    )
    wrong = next(option.text for option in question.options if option.belief)
    for student in ("Ada", "Bea"):
        store = ProgressStore(path, student)
        store.answered("what-is-committed", question.id, right=False, chosen=wrong)
    return path


def test_the_report_of_a_class_counts_students_and_correct_answers(progress_file: Path) -> None:
    status, output = run("report", str(progress_file))
    assert status == 0
    assert "2 of 2 students" in output
    (row,) = json.loads(run("report", str(progress_file), "--json")[1])
    assert (row["students"], row["correct"]) == (2, 0)


@pytest.mark.not_in_wine("Wine has no symbolic links")
def test_a_progress_file_and_its_copies_and_links_count_only_once(progress_file: Path) -> None:
    copy, link = (progress_file.with_name(name) for name in ("copy.sqlite", "link.sqlite"))
    shutil.copy(progress_file, copy)
    link.symlink_to(progress_file)
    files = map(str, (progress_file, progress_file, copy, link))
    (row,) = json.loads(run("report", *files, "--json")[1])
    assert row["students"] == 2


def test_a_report_needs_a_progress_file(tmp_path: Path) -> None:
    path = tmp_path / "notes.txt"
    path.write_text("no progress" * 100)
    status, output = run("report", str(path))
    assert status == 2
    assert str(path) in output
