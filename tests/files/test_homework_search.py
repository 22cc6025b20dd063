"""Folders and archives are homework only if they contain homework, and not mostly logs."""

import zipfile
from pathlib import Path

import pytest

from raftviz.files.homework_search import contains_homework
from raftviz.teaching.homework.submission import Submission, submission_bytes

CONTENTS = [
    (["Ada/Ada-1.raftviz-homework", "notes.txt"], True),
    (["s1.log", "s2.log"], False),
    (["s1.log", "s2.log", "Ada-1.raftviz-homework"], False),
    ([], False),
]


@pytest.mark.parametrize(("names", "expected"), CONTENTS)
def test_the_names_in_a_folder_decide(tmp_path: Path, names: list[str], *, expected: bool) -> None:
    (tmp_path / "Ada").mkdir()
    for name in names:
        (tmp_path / name).touch()
    assert contains_homework([str(tmp_path)]) is expected


@pytest.mark.parametrize(("names", "expected"), CONTENTS)
def test_the_names_in_an_archive_decide(
    tmp_path: Path, names: list[str], *, expected: bool
) -> None:
    with zipfile.ZipFile(tmp_path / "all.zip", "w") as archive:
        for name in names:
            archive.writestr(name, "")
    assert contains_homework([str(tmp_path / "all.zip")]) is expected


def test_a_renamed_file_is_homework(tmp_path: Path) -> None:
    (tmp_path / "a.txt").write_bytes(submission_bytes(Submission("a", "A", "f", "Ada", "1", {})))
    assert contains_homework([str(tmp_path / "a.txt")])


def test_a_damaged_archive_is_no_homework(tmp_path: Path) -> None:
    (tmp_path / "all.zip").write_bytes(b"PK\x03\x04")
    assert not contains_homework([str(tmp_path / "all.zip")])
