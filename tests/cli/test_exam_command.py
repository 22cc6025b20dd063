"""``raftviz lessons exam`` writes the sheets and a separate key, or one message."""

import re
from pathlib import Path

import pytest
from click.testing import CliRunner

from raftviz.cli.exam import exam


@pytest.mark.slow
@pytest.mark.usefixtures("qapp")
def test_three_questions_need_two_pages_for_each_group(tmp_path: Path) -> None:
    options = "--topics elections,commit --questions 3 --groups 2 --seed 1 --paper letter"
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
        "a.pdf --seed 1 --replace 4",
        "a.pdf --replace 1",
        "a.txt",
        "missing/a.pdf",
        "notes.pdf",
    ],
)
def test_bad_input_writes_no_file(arguments: str, tmp_path: Path) -> None:
    folder = tmp_path / "exams"
    folder.mkdir()
    (folder / "notes-key.pdf").write_text("not a PDF document")
    out, *options = arguments.split()
    assert CliRunner().invoke(exam, [str(folder / out), *options]).exit_code == 2
    assert [path.name for path in folder.iterdir()] == ["notes-key.pdf"]


@pytest.mark.slow
@pytest.mark.usefixtures("qapp")
@pytest.mark.parametrize(
    ("options", "is_new"), [("", True), ("--seed 7", False), ("--seed 7 --edition 4", True)]
)
def test_only_a_seed_without_an_edition_gives_the_first_edition(
    options: str, is_new: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("raftviz.teaching.exams.exam.random_seed", lambda: 7)
    arguments = f"--questions 1 --groups 1 {options}".split()
    result = CliRunner().invoke(exam, [str(tmp_path / "a.pdf"), *arguments])
    assert f"--groups 1{' --edition 4' * is_new} --seed 7" in result.output
