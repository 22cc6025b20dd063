"""Tests that the content of a file decides what it is, and not the ending of its name."""

import gzip
import sqlite3
from pathlib import Path

import pytest

from raftviz.files.document_kind import DocumentKind, kind_of_file
from raftviz.files.scenario_files import UnreadableError, read_scenario
from raftviz.files.startup_document import open_session
from raftviz.teaching.lessons.library.catalog import find_lesson, lessons_in, plans_in
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.plan_check import check_lesson_or_plan
from tests.teaching.lessons.sample_lessons import CRASH, HEAD

PLAN = "---\ntitle: Monday\n---\n\n- 5 min: Vote.\n"
CONTENTS = {
    DocumentKind.SCENARIO: "# One\n\n  # Two\nRaft 1\ncluster 3\n",
    DocumentKind.RECORDING: '\n{"schema":"raftviz-trace","version":1,"servers":["S1"]}\n',
    DocumentKind.LESSON: HEAD + CRASH,
    DocumentKind.CLASS_PLAN: PLAN.replace("---", "—").replace("- 5", "• 5"),
}


@pytest.mark.parametrize("ending", ["", ".txt", ".jsonl", ".md", ".raft", ".PY"])
@pytest.mark.parametrize("kind", CONTENTS)
@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_a_file_is_recognized_by_its_content(
    tmp_path: Path, kind: DocumentKind, ending: str, encoding: str
) -> None:
    path = tmp_path / f"a{ending}"
    path.write_text(CONTENTS[kind], encoding=encoding)
    assert kind_of_file(path) is kind


@pytest.mark.parametrize(
    "text",
    [
        '{"level":"info","ts":"2026-05-06T07:08:09.123Z","msg":"became leader"}\n',
        "[S1] 12.5 becomes leader\n",
        "raft 2025/06/03 14:20:08 INFO: a1 became leader at term 2\n",
        "2026/05/06 07:08:09 [INFO] raft: Node at 1.2.3.4:1 [Leader] entering Leader state\n",
    ],
)
@pytest.mark.parametrize("ending", ["", ".txt", ".log"])
def test_a_log_is_recognized_by_its_content(tmp_path: Path, text: str, ending: str) -> None:
    path = tmp_path / f"a{ending}"
    path.write_text(text)
    assert kind_of_file(path) is DocumentKind.LOG


def test_a_compressed_file_is_a_log(tmp_path: Path) -> None:
    (tmp_path / "n1.gz").write_bytes(gzip.compress(b"S1 becomes leader\n"))
    assert kind_of_file(tmp_path / "n1.gz") is DocumentKind.LOG


def test_the_progress_of_students_is_recognized_and_named_in_the_error(tmp_path: Path) -> None:
    path = tmp_path / "a.raft"
    with sqlite3.connect(path) as database:
        database.execute("create table a (b)")
    database.close()
    assert kind_of_file(path) is DocumentKind.PROGRESS
    with pytest.raises(UnreadableError, match="lessons report"):
        read_scenario(str(path))


@pytest.mark.parametrize(
    ("name", "kind"),
    [
        ("a.jsonl", DocumentKind.RECORDING),
        ("a.MD", DocumentKind.LESSON),
        ("a.plan.md", DocumentKind.CLASS_PLAN),
        ("a.py", DocumentKind.RULES),
        ("a.raft", DocumentKind.SCENARIO),
        ("split-vote", DocumentKind.SCENARIO),
        ("a\0b", DocumentKind.SCENARIO),
    ],
)
def test_the_ending_decides_if_the_file_is_missing(name: str, kind: DocumentKind) -> None:
    assert kind_of_file(name) is kind


def test_a_recording_can_be_opened_if_windows_has_hidden_a_second_ending(tmp_path: Path) -> None:
    path = tmp_path / "run.jsonl.txt"
    path.write_text(CONTENTS[DocumentKind.RECORDING])
    assert open_session(str(path)).is_recording


def test_lessons_and_class_plans_in_a_folder_are_told_apart_by_their_content(
    tmp_path: Path,
) -> None:
    (tmp_path / "monday.md").write_text(PLAN)
    (tmp_path / "crash.md").write_text(HEAD + CRASH)
    assert [path.name for path in plans_in(tmp_path)] == ["monday.md"]
    assert [path.name for path in lessons_in(tmp_path)] == ["crash.md"]


def test_a_lesson_can_have_another_ending(tmp_path: Path) -> None:
    path = tmp_path / "crash.txt"
    path.write_text(HEAD + CRASH)
    assert find_lesson(str(path)) == path
    assert check_lesson_or_plan(path, set(), 1) == []


@pytest.mark.parametrize("before", ["\r\n\r\n", "\u200b\n \n"])
def test_a_plan_can_begin_with_empty_lines(tmp_path: Path, before: str) -> None:
    path = tmp_path / "monday.txt"
    path.write_bytes((before + PLAN).encode())
    assert kind_of_file(path) is DocumentKind.CLASS_PLAN
    assert read_plan(path.read_bytes()).title == "Monday"
