"""The file of an exam has all of its content, and any other file gets one message."""

import json
from pathlib import Path

import attrs
import pytest

from raftviz.files.document_kind import DocumentKind, kind_of_file
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.exams.exam import EXAM_SUBJECTS, ExamChoices, draw_exam
from raftviz.teaching.exams.exam_file import exam_data, read_exam
from tests.teaching.exams.stored_exam import STORED


def test_a_stored_exam_is_read_without_any_loss() -> None:
    assert exam_data(read_exam(STORED)).strip() == STORED.read_bytes().strip()


@pytest.mark.slow
@pytest.mark.parametrize("subject", EXAM_SUBJECTS)
def test_a_saved_exam_is_read_as_it_was_drawn(subject: str, tmp_path: Path) -> None:
    questions = len(EXAM_SUBJECTS[subject][1])
    exam = draw_exam(ExamChoices((subject,), questions, 2, seed=3), "Prüfung “1”")
    (tmp_path / "a").write_bytes(exam_data(exam))
    assert read_exam(tmp_path / "a") == exam


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_an_exam_is_recognized_with_any_name(encoding: str, tmp_path: Path) -> None:
    path = tmp_path / "a.json"
    path.write_text(STORED.read_text(encoding="utf-8"), encoding=encoding)
    assert (kind_of_file(path), read_exam(path)) == (DocumentKind.EXAM, read_exam(STORED))


def test_the_order_of_the_keys_does_not_matter(tmp_path: Path) -> None:
    path, values = tmp_path / "a.json", json.loads(STORED.read_bytes())
    path.write_text(json.dumps(dict(reversed(values.items())), indent=1), encoding="utf-8")
    assert (kind_of_file(path), read_exam(path)) == (DocumentKind.EXAM, read_exam(STORED))


@pytest.mark.parametrize(
    ("old", "new", "cause"),
    [
        ("raftviz exam", "raftviz homework", "isn't a saved exam"),
        ('"version": 1', '"version": 2', "newer version"),
        ('"version": 1', '"version": "1"', "damaged"),
        ('"questions": [', '"questions": [], "other": [', "damaged"),
        ('"questions": [', '"questions": ', "damaged"),
        ('"topics": [', '"other": ' + "[" * 100_000, "damaged"),
        ('"topics": [', '"topics": ["cooking", ', "unknown topic “cooking”"),
        ('"topic": "', '"topic": "x', "unknown topic"),
        ('"log": [', '"log": [1, 1, 1, 1, 1, 1, 1, 1, ', "damaged"),
        ('"reason": "', '"reason": "' + "long " * 1000, "damaged"),
        ('"answer"', '"other"', "damaged"),
    ],
    ids=lambda text: text[:24],
)
def test_a_damaged_file_gets_its_cause(old: str, new: str, cause: str, tmp_path: Path) -> None:
    path = tmp_path / "a.raftviz-exam"
    path.write_text(STORED.read_text(encoding="utf-8").replace(old, new, 1), encoding="utf-8")
    with pytest.raises(ScriptError, match=f"can't open .*a.raftviz-exam: .*{cause}"):
        read_exam(path)


def test_all_questions_need_the_same_groups(tmp_path: Path) -> None:
    exam = read_exam(STORED)
    first, *others = exam.questions
    questions = (attrs.evolve(first, parts=first.parts[:1]), *others)
    (tmp_path / "a").write_bytes(exam_data(attrs.evolve(exam, questions=questions)))
    with pytest.raises(ScriptError, match="the same number of groups"):
        read_exam(tmp_path / "a")
