"""``raftviz lessons exam`` writes the sheets and a separate key, or one message."""

import re
from pathlib import Path

import pytest
from click.testing import CliRunner

from raftviz.cli.exam import exam
from raftviz.teaching.exams.exam_file import read_exam
from raftviz.teaching.rounds.recipes import RECIPES
from tests.teaching.exams.stored_exam import STORED


def saved(sheets: Path, *options: str):
    """Run the command, and return the exam that it has saved."""
    assert CliRunner().invoke(exam, [str(sheets), *options]).exit_code == 0
    return read_exam(sheets.with_suffix(".raftviz-exam"))


@pytest.mark.slow
@pytest.mark.usefixtures("qapp")
def test_three_questions_need_two_pages_for_each_group(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setattr("raftviz.teaching.exams.exam.random_seed", lambda: 1)
    options = "--topics elections,commit --questions 3 --groups 2 --paper letter"
    assert CliRunner().invoke(exam, [str(tmp_path / "a.pdf"), *options.split()]).exit_code == 0
    pages = {
        path.name: len(re.findall(rb"/Type /Page\b", path.read_bytes()))
        for path in tmp_path.glob("*.pdf")
    }
    assert pages == {"a.pdf": 4, "a-key.pdf": 4}


@pytest.mark.parametrize(
    "arguments",
    [
        "a.pdf --topics elektions",
        "a.pdf --topics persistence --questions 3",
        "a.pdf --groups 7",
        "a.pdf --replace 1",
        "a.pdf --from missing.raftviz-exam",
        "a.pdf --from STORED --replace 5",
        "a.pdf --from STORED --groups 2",
        "a.pdf --seed 1",
        "a.txt",
        "missing/a.pdf",
        "notes.pdf",
    ],
)
def test_bad_input_writes_no_file(arguments: str, tmp_path: Path) -> None:
    folder = tmp_path / "exams"
    folder.mkdir()
    (folder / "notes-key.pdf").write_text("not a PDF document")
    out, *options = (str(STORED) if word == "STORED" else word for word in arguments.split())
    assert CliRunner().invoke(exam, [str(folder / out), *options]).exit_code == 2
    assert [path.name for path in folder.iterdir()] == ["notes-key.pdf"]


@pytest.mark.slow
@pytest.mark.usefixtures("qapp")
def test_a_saved_exam_is_printed_without_any_recipe(tmp_path: Path, monkeypatch) -> None:
    for topic in [*RECIPES]:
        monkeypatch.delitem(RECIPES, topic)
    assert saved(tmp_path / "a.pdf", "--from", str(STORED)) == read_exam(STORED)


@pytest.mark.slow
@pytest.mark.usefixtures("qapp")
def test_a_replacement_keeps_the_other_questions(tmp_path: Path) -> None:
    changed = saved(tmp_path / "a.pdf", "--from", str(STORED), "--replace", "3")
    pairs = zip(read_exam(STORED).questions, changed.questions, strict=True)
    assert [old == new for old, new in pairs] == [True, True, False, True]


@pytest.mark.slow
@pytest.mark.usefixtures("qapp")
@pytest.mark.parametrize(("options", "code"), [("", 0), ("--replace 1", 2), ("--title B", 2)])
def test_the_file_that_is_read_never_changes(options: str, code: int, tmp_path: Path) -> None:
    path, sheets = tmp_path / "a.raftviz-exam", tmp_path / "a.pdf"
    path.write_bytes(STORED.read_bytes())
    result = CliRunner().invoke(exam, [str(sheets), "--from", str(path), *options.split()])
    assert (result.exit_code, sheets.exists()) == (code, not code)
    assert path.read_bytes() == STORED.read_bytes()


@pytest.mark.long
@pytest.mark.usefixtures("qapp")
def test_printing_the_same_exam_again_needs_no_force(tmp_path: Path) -> None:
    sheets = tmp_path / "a.pdf"
    first = saved(sheets, "--from", str(STORED))
    assert saved(sheets, "--from", str(tmp_path / "a.raftviz-exam"), "--paper", "Letter") == first


@pytest.mark.parametrize("options", [(), ("--from", str(STORED), "--replace", "1")])
def test_another_exam_is_refused_with_the_command_that_prints_it(options, tmp_path: Path) -> None:
    (tmp_path / "a.raftviz-exam").write_bytes(STORED.read_bytes())
    result = CliRunner().invoke(exam, [str(tmp_path / "a.pdf"), *options])
    assert (result.exit_code, "--from" in result.stderr) == (2, True)
    assert [path.name for path in tmp_path.iterdir()] == ["a.raftviz-exam"]


def test_printing_again_keeps_another_document_with_the_name_of_the_key(tmp_path: Path) -> None:
    (tmp_path / "a.raftviz-exam").write_bytes(STORED.read_bytes())
    (tmp_path / "a-key.pdf").write_bytes(b"%PDF-mine")
    result = CliRunner().invoke(exam, [str(tmp_path / "a.pdf"), "--from", str(STORED)])
    assert (result.exit_code, (tmp_path / "a.pdf").exists()) == (2, False)
