"""Find out from its content what a file is, because the ending of its name can be missing or wrong."""

import os
import re
from collections.abc import Sequence
from contextlib import suppress
from enum import Enum
from pathlib import Path

from raftviz.core.scenario.typed_text import list_item
from raftviz.system.input_copy import InputName
from raftviz.system.packed_files import packing_of
from raftviz.system.plain_text import plain
from raftviz.system.text_file import RTF, read_start, searchable_text

_HEAD = 1 << 16
"""The number of bytes at the beginning of a file that show what the file is."""

_FIRST_RECORD = 1 << 13

_SCENARIO = re.compile(r"(?:\s*#.*\n)*\s*raft\s+\d(?!\d{3}[/-])", re.IGNORECASE)
"""A scenario begins with its version. In etcd's log files, a date follows the word instead."""

_SCENARIO_LINE = re.compile(
    r"^\W{0,8}(?:raft|cluster) +\d+(?![\w./:-])", re.IGNORECASE | re.MULTILINE
)

_JSON = re.compile(r"\{|\[\s*(?:[\[\]{\"]|$)")

_JSON_LOG = re.compile(
    r'''"(?:@?level|@?timestamp|ts|time|__CURSOR|MESSAGE)"\s*:|"(?:log|line|msg|@?message|textPayload)"\s*:\s*"'''
)
"""Keys that logs have, and recordings do not have."""

_SCHEMA = "raftviz-trace"

_HOMEWORK = re.compile(r'\{\s*"format"\s*:\s*"raftviz homework"')

_EXAM = re.compile(r'\s*\{(?s:.*)"format"\s*:\s*"raftviz exam"')

_PAGE = re.compile(r"<!doctype html|<html|<!-- saved from", re.IGNORECASE)

ASSIGNMENT_ELEMENT = r"""(?i:<script\b[^<>]{0,200}\bid=["']?raftviz-assignment\b[^<>]{0,200}>)"""
"""The start of the element in which a page of homework contains its assignment. It begins the page's body."""

JPEG_ENDINGS = (".jpg", ".jpeg", ".jfif", ".jpe", ".pjpeg", ".pjp")

SLIDE_ENDINGS = (".pdf", ".png", *JPEG_ENDINGS)
"""The endings of the files that a slide can show."""

_SLIDE_SIGNATURES = {b"%PDF-": ".pdf", b"\x89PNG": ".png", b"\xff\xd8\xff": ".jpg"}

_OTHER_PICTURES = (".svg", ".gif", ".webp", ".avif", ".heic", ".heif", ".bmp", ".tif", ".tiff")

_OTHER_DECKS = (".ppt", ".pptx", ".odp", ".key", *_OTHER_PICTURES)


class DocumentKind(Enum):
    """What a file is: its content in words, its usual ending, and the command that uses the file."""

    SCENARIO = "a scenario", ".raft", "open"  # or a saved session
    RECORDING = "a recording", ".jsonl", "open"
    CLASS_PLAN = "a class plan", ".plan.md", "lessons", "play"  # or the page of an assignment
    LESSON = "a lesson", ".md", "lessons", "play"
    PROGRESS = "student progress data", ".sqlite", "lessons", "report"
    RULES = "Python code", ".py", "lab", "check"
    PAGE = "a shared page", ".html", "open"
    HOMEWORK = "a student's homework", ".raftviz-homework", "lessons", "grades", "ASSIGNMENT"
    EXAM = "an exam", ".raftviz-exam", "lessons", "exam", "exam.pdf", "--from"
    LOG = "a log", ".log", "open"

    def __init__(self, about: str, ending: str, *command: str) -> None:
        self.about, self.ending, self.command = about, ending, command


LESSONS = (DocumentKind.LESSON, DocumentKind.CLASS_PLAN)
"""The files that the panel *Lessons* opens."""


def kind_of_file(name: InputName | Path) -> DocumentKind:
    """Return what a file is. If it does not exist or its content is not clear, its ending decides.

    Any other text is a log, because programs write logs in many forms. So are folders and archives.
    """
    if os.path.isdir(name):  # noqa: PTH112 - Path raises errors for invalid names
        return DocumentKind.LOG
    head = _head_of(name)
    if found := kind_of_head(head):
        return found
    is_text = _is_text(head) and not head.startswith(RTF)
    otherwise = DocumentKind.LOG if is_text else DocumentKind.SCENARIO
    lower = str(name).lower()
    kinds = (kind for kind in DocumentKind if lower.endswith(kind.ending))
    return next(kinds, otherwise)


def is_assignment_page(name: InputName | Path) -> bool:
    """Return whether a file is the page that students get. The window shows it only as homework."""
    return begins_assignment_page(_head_of(name))


def begins_assignment_page(head: bytes) -> bool:
    """Return whether a file with this beginning is the page that students get."""
    return _contains_assignment(searchable_text(head).strip())


def _contains_assignment(text: str) -> bool:
    return bool(_PAGE.match(text) and re.search(ASSIGNMENT_ELEMENT, text))


def is_deck(name: InputName) -> bool:
    """Return whether a file is a presentation or a picture, even in a format that no slide can show."""
    is_other = str(name).lower().endswith(_OTHER_DECKS)
    return bool(is_other or slide_ending(name)) and not is_own_document(_head_of(name))


def slide_ending(name: InputName | Path) -> str:
    """Return a file's ending if slides accept it, or else the ending for its content, or an empty text."""
    if (own := Path(str(name)).suffix).lower() in SLIDE_ENDINGS:
        return own
    head = _head_of(name)
    return next((end for start, end in _SLIDE_SIGNATURES.items() if head.startswith(start)), "")


def several_files_fault(names: Sequence[InputName]) -> str:
    """Return why files cannot be opened as logs, or an empty text. Unrelated files among logs are skipped."""
    for name in names:
        if not os.path.exists(name):  # noqa: PTH110 - Path raises errors for invalid names
            return f"there's no file named “{name}”"
    kinds = [kind_of_file(name) for name in names]
    # JSON that is not clearly a recording can be a log.
    has_log = not {DocumentKind.LOG, DocumentKind.RECORDING}.isdisjoint(kinds)
    for name, kind in zip(names, kinds, strict=True):
        if not has_log or is_own_document(_head_of(name)):
            return f"{name} contains {kind.about}, but only logs can be opened together. Open this file separately"
    return ""


def _head_of(name: InputName | Path) -> bytes:
    """Return the beginning of a regular file."""
    with suppress(OSError, ValueError):  # the function that opens the file reports the error
        return read_start(Path(name), _HEAD)
    return b""


def is_own_document(head: bytes) -> bool:
    """Return whether a file with this beginning is a scenario, a recording or a page."""
    kind = kind_of_head(head)
    if kind is DocumentKind.RECORDING:
        return _SCHEMA.encode() in head
    return kind in (DocumentKind.SCENARIO, DocumentKind.PAGE)


def is_pasted_log(text: str) -> bool:
    """Return whether text from the clipboard can be a log. All other text is read as a session."""
    return not _SCENARIO_LINE.search(text[:_HEAD]) and not is_own_document(
        text[:_HEAD].encode(errors="replace")
    )


def _is_text(head: bytes) -> bool:
    text = searchable_text(head)
    return bool(text.strip()) and "\0" not in text


def kind_of_head(head: bytes) -> DocumentKind | None:
    """Return what a file with this beginning is. If this is not clear, return None."""
    if head.startswith(b"SQLite format 3\0"):
        return DocumentKind.PROGRESS
    if packing_of(head):
        return DocumentKind.LOG
    text = searchable_text(head).strip()
    if _JSON.match(text) and not head.startswith(RTF):
        is_log = _SCHEMA not in text[:_FIRST_RECORD] and _JSON_LOG.search(text, 0, _FIRST_RECORD)
        kind = DocumentKind.LOG if is_log else DocumentKind.RECORDING
        kind = DocumentKind.EXAM if _EXAM.match(text) else kind
        return DocumentKind.HOMEWORK if _HOMEWORK.match(text) else kind
    if _PAGE.match(text) or _SCENARIO.match(text):
        kind = DocumentKind.PAGE if _PAGE.match(text) else DocumentKind.SCENARIO
        return DocumentKind.CLASS_PLAN if _contains_assignment(text) else kind
    lines = filter(None, (plain(line).strip() for line in text.splitlines()))
    if set(next(lines, "")) != {"-"}:
        return None
    # Lessons and class plans begin with settings between two lines “---”.
    for line in lines:
        if not line.strip("-"):
            break
    is_plan = list_item(next(lines, "")).startswith("-")
    return DocumentKind.CLASS_PLAN if is_plan else DocumentKind.LESSON
