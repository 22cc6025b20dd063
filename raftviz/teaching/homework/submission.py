"""The file that a student hands in, with the evidence for each item of an assignment.

The file gives no points: only its replay does. Its checksum shows an edit, but it is no secret: a student can compute it.
"""

import json
import re
from collections.abc import Mapping
from hashlib import sha256
from typing import NamedTuple, TypeVar

import attrs
import msgspec

from raftviz.system.text_rules import id_fault, name_fault, words_in
from raftviz.teaching.lessons.model.evidence import Evidence
from raftviz.teaching.lessons.progress.evidence_json import (
    evidence_from_json,
    evidence_to_json,
    text_from_json,
)

SUFFIX = ".raftviz-homework"

FORMAT = "raftviz homework"

VERSION = 1

MAX_SIZE = 2_000_000
"""The maximum size of a file in bytes."""

_START = re.compile(rf'\s*\{{\s*"format"\s*:\s*"{FORMAT}"'.encode())
_T = TypeVar("_T")
_BOM = b"\xef\xbb\xbf"


class SubmissionError(ValueError):
    """A submission cannot be read or written. The message says why, without a file name or a full stop."""


class SeenResult(NamedTuple):
    """The edition on which a student worked, and how many parts were correct on the student's computer."""

    edition: str
    correct_parts: int | None
    """None if the file comes from a web page, which counts nothing."""


@attrs.frozen
class Submission:
    """A student's work on an assignment."""

    assignment_id: str
    assignment_title: str
    fingerprint: str
    """The fingerprint of the assignment's version on which the student worked."""
    name: str
    student_id: str
    evidence: Mapping[str, Evidence]
    """The evidence by the id of the item. Items on which the student has not worked are omitted."""
    results: Mapping[str, SeenResult] = attrs.field(factory=dict)
    """By the id of the item. If the teacher's replay has another result, the item is not graded."""
    left_out: Mapping[str, int] = attrs.field(factory=dict)
    """By the id of the item, the number of failed tries that the evidence omits: ``EvidenceStore.left_out``."""
    version: str = ""
    """The ``AssignmentVersion.text`` of the student's version. Files of earlier releases lack it."""
    handed_in_s: int = attrs.field(default=0, eq=False)
    """When the file was written, as Unix time on the student's clock, or 0."""
    has_other_name: bool = False
    """Whether the browser or the window had answered questions of the assignment under another name or id."""

    @property
    def file_name(self) -> str:
        """A name for the file that is valid on each system, such as ``Ada-1815-Week-3.raftviz-homework``."""
        limits = ((self.name, 60), (self.student_id, 100), (self.assignment_title, 60))
        parts = ("-".join(words_in(text)).encode()[:size].strip(b"-") for text, size in limits)
        return b"-".join(filter(None, parts)).decode(errors="ignore").strip("-") + SUFFIX


def is_submission(start: bytes) -> bool:
    """Return whether a file that begins with these bytes is a submission, whatever its name is."""
    return _START.match(start.removeprefix(_BOM)) is not None


def submission_bytes(submission: Submission) -> bytes:
    """Return the content of the file. Raises SubmissionError if ``read_submission`` would refuse it."""
    content = {
        "format": FORMAT,
        "version": VERSION,
        "assignment": submission.assignment_id,
        "title": submission.assignment_title,
        "fingerprint": submission.fingerprint,
        "name": submission.name,
        "student_id": submission.student_id,
        "items": {id_: evidence_to_json(evidence) for id_, evidence in submission.evidence.items()},
        "results": dict(submission.results),
        "left_out": dict(submission.left_out),
        "assignment_version": submission.version,
        "handed_in_s": submission.handed_in_s,
        "other_name": submission.has_other_name,
    }
    content["checksum"] = _checksum(content)
    lines = (
        f'"{key}": {json.dumps(value, ensure_ascii=False, separators=(",", ":"))}'
        for key, value in content.items()
    )
    data = ("{" + ",\n".join(lines) + "}\n").encode(errors="replace")
    read_submission(data)
    return data


def read_submission(data: bytes) -> Submission:
    """Read the content of a file. ``MAX_SIZE`` + 1 bytes are enough. Raises SubmissionError."""
    content = _content(data)
    version = content.get("version")
    if isinstance(version, int) and version > VERSION:
        raise SubmissionError("the file needs a newer version of raftviz")
    if content.pop("checksum", None) != _checksum(content) or version != VERSION:
        raise SubmissionError("the file was edited after raftviz saved it (its checksum is wrong)")
    try:
        keys = ("assignment", "title", "fingerprint", "name", "student_id")
        assignment, title, fingerprint, name, id_ = (
            text_from_json(content.get(k), k) for k in keys
        )
        if fault := name_fault(name) or id_fault(id_):
            raise ValueError(fault)  # noqa: TRY301 - reported like all other invalid values
        items = content.get("items")
        if not isinstance(items, dict):
            raise ValueError("“items” isn't an object")  # noqa: TRY004, TRY301
        evidence = {item: evidence_from_json(stored) for item, stored in items.items()}
        results = _optional(content, "results", dict[str, SeenResult])
        left_out = _optional(content, "left_out", dict[str, int])
        known = _optional(content, "assignment_version", str)
        time_s = _optional(content, "handed_in_s", int)
        has_other_name = _optional(content, "other_name", bool)
    except ValueError as error:
        raise SubmissionError(f"the file is invalid: {error}") from error
    return Submission(
        assignment,
        title,
        fingerprint,
        name,
        id_,
        evidence,
        results,
        left_out,
        known,
        time_s,
        has_other_name,
    )


def _optional(content: Mapping[str, object], key: str, kind: type[_T]) -> _T:
    """Return a value that older files lack. Raises ValueError."""
    try:
        return msgspec.convert(content.get(key, kind()), kind)
    except msgspec.ValidationError:
        raise ValueError(f"“{key}” has the wrong format") from None


def _content(data: bytes) -> dict[str, object]:
    """Return the JSON object in a file. Raises SubmissionError."""
    if not data.strip():
        raise SubmissionError("the file is empty")
    if len(data) > MAX_SIZE:
        raise SubmissionError(f"the file is larger than {MAX_SIZE // 1_000_000} MB")
    try:
        content = json.loads(data.decode("utf-8-sig"))
    except (ValueError, RecursionError) as error:
        if is_submission(data):
            is_whole = re.search(rb'"checksum"\s*:\s*"\w*"\s*\}', data[-200:])
            cause = (
                "was edited and is no longer valid JSON"
                if is_whole
                else "is incomplete (its end is missing)"
            )
            raise SubmissionError(f"the file {cause}") from error
        content = None
    if not isinstance(content, dict) or content.get("format") != FORMAT:
        raise SubmissionError("this isn't a raftviz homework file")
    return content


def _checksum(content: Mapping[str, object]) -> str:
    """Return a hash of the values. Other line ends or another layout do not change the hash."""
    try:
        text = json.dumps(content, sort_keys=True, separators=(",", ":"))
    except RecursionError as error:
        raise SubmissionError("the file is invalid: its lists are nested too deeply") from error
    return sha256(text.encode()).hexdigest()
