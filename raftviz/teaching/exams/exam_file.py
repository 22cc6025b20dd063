"""The file of an exam: JSON with everything that the sheets and the key show, in the fields of ``Exam``."""

import json
from contextlib import suppress
from itertools import chain
from pathlib import Path
from typing import Annotated, Any

import msgspec

from raftviz.files.document_kind import DocumentKind
from raftviz.files.output_file import OutputFile, OutputKind
from raftviz.system.input_errors import ScriptError, check_name
from raftviz.system.text_file import MAX_SIZE, decode_text, read_start
from raftviz.teaching.exams.exam import Exam, topics_of
from raftviz.teaching.puzzles.kinds import PUZZLES
from raftviz.teaching.rounds.topics import TOPICS

_FORMAT, _VERSION = "raftviz exam", 1


class _Header(msgspec.Struct):
    version: Annotated[int, msgspec.Meta(ge=1)]


def exam_path(sheets: Path) -> Path:
    """Return the file of the exam that belongs to a PDF file with sheets."""
    return sheets.with_suffix(DocumentKind.EXAM.ending)


def key_path(sheets: Path) -> Path:
    """Return the file of the key that belongs to a PDF file with sheets."""
    return sheets.with_name(f"{sheets.stem}-key{sheets.suffix}")


def exam_outputs(sheets: Path, exam: Exam | None) -> list[OutputFile]:
    """Return the files to write: the exam, the sheets and the key. ``exam`` is None if it isn't drawn yet.

    A drawn exam can't be made again, so all three are protected. But if its file already has this exam,
    only the sheets and the key are written, and they may replace earlier printouts.
    """
    path, printouts = exam_path(sheets), (sheets, key_path(sheets))
    if exam and _is_saved_in(path, exam):
        return [OutputFile(printout, OutputKind.EXAM_PDF) for printout in printouts]
    return [OutputFile(file, None) for file in (path, *printouts)]


def _is_saved_in(path: Path, exam: Exam) -> bool:
    with suppress(ScriptError):
        return read_exam(path) == exam
    return False


def exam_data(exam: Exam) -> bytes:
    """Return the content of the file of an exam. Parts without further state omit that field."""
    values: dict[str, Any] = {"format": _FORMAT, "version": _VERSION, **msgspec.to_builtins(exam)}
    for question in values["questions"]:
        for part in chain(*question["parts"]):
            if "given" in part and not part["given"]["further"]:
                del part["given"]["further"]
    return f"{json.dumps(values, ensure_ascii=False)}\n".encode(errors="replace")


def read_exam(path: Path) -> Exam:
    """Return the exam in a file. Raises ScriptError."""
    try:
        return _parse(decode_text(read_start(path, MAX_SIZE + 1), kind="saved exam"))
    except (OSError, ValueError) as error:
        cause = getattr(error, "strerror", None) or getattr(error, "cause", error)
        raise ScriptError(f"can't open {path}: {cause}") from error


def _parse(text: str) -> Exam:
    if f'"{_FORMAT}"' not in text:
        raise ValueError(
            f"it isn't a saved exam. Choose a file such as exam{DocumentKind.EXAM.ending}"
        )
    try:
        version = msgspec.json.decode(text, type=_Header).version
        if version == _VERSION:
            return _checked(msgspec.json.decode(text, type=Exam))
    except (ValueError, RecursionError) as error:
        raise ValueError(f"the exam is damaged ({error}). Try another copy of the file") from error
    raise ValueError(
        f"the exam uses file format {version}, so you need a newer version of raftviz to open it"
    )


def _checked(exam: Exam) -> Exam:
    topics_of(exam.topics)
    for question in exam.questions:
        check_name("topic", question.topic, [*TOPICS, *PUZZLES])
        if len(question.parts) != exam.groups:
            raise ValueError("its questions don't all have the same number of groups")
    return exam
