"""Find out from its content what a file is, because the ending of its name can be missing or wrong."""

import re
from collections.abc import Sequence
from enum import Enum
from pathlib import Path

from raftviz.scenario.text_file import RTF, encoding_of
from raftviz.scenario.typed_text import list_item, plain

_HEAD = 1 << 16
"""The number of bytes at the beginning of a file that show what the file is."""

_SCENARIO = re.compile(r"(?:\s*#.*\n)*\s*raft\s+\d", re.IGNORECASE)

_JSON = re.compile(r"\{|\[\s*(?:[\[\]{\"]|$)")

_JSON_LOG = re.compile(r'\{.*"(?:@?level|@?timestamp|ts|time)"\s*:')

_PAGE = re.compile(r"<!doctype html|<html|<!-- saved from", re.IGNORECASE)

_COMPRESSED = (b"\x1f\x8b", b"BZh", b"\xfd7zXZ")
"""The beginnings of compressed files. Only logs can be compressed."""


class DocumentKind(Enum):
    """What a file is: its content in words, its usual ending, and the command that uses the file."""

    SCENARIO = "a scenario", ".raft", "open"  # or a saved session
    RECORDING = "a recording", ".jsonl", "open"
    CLASS_PLAN = "a class plan", ".plan.md", "lessons", "play"
    LESSON = "a lesson", ".md", "lessons", "play"
    PROGRESS = "the progress of students", ".sqlite", "lessons", "report"
    RULES = "Python code", ".py", "lab", "check"
    PAGE = "a shared page", ".html", "open"
    LOG = "a log", ".log", "open"

    def __init__(self, about: str, ending: str, *command: str) -> None:
        self.about, self.ending, self.command = about, ending, command


LESSONS = (DocumentKind.LESSON, DocumentKind.CLASS_PLAN)
"""The files that the panel *Lessons* opens."""


def kind_of_file(name: str | Path) -> DocumentKind:
    """Return what a file is. If it does not exist or its content is not clear, its ending decides.

    Any other text is a log, because programs write logs in many forms.
    """
    otherwise = DocumentKind.SCENARIO
    try:
        # Read only regular files, because reading from a named pipe could take forever.
        if Path(name).is_file():
            with Path(name).open("rb") as file:
                head = file.read(_HEAD)
            if found := _kind_of(head):
                return found
            if head.strip() and b"\0" not in head and not head.startswith(RTF):
                otherwise = DocumentKind.LOG
    except (OSError, ValueError):
        pass  # the function that opens the file reports the error
    lower = str(name).lower()
    kinds = (kind for kind in DocumentKind if lower.endswith(kind.ending))
    return next(kinds, otherwise)


def several_files_fault(names: Sequence[str]) -> str:
    """Return why several files cannot be opened together, or an empty text if all are logs."""
    for name in names:
        if not Path(name).is_file():
            return f"file “{name}” not found"
        if (kind := kind_of_file(name)) is not DocumentKind.LOG:
            return f"{name} contains {kind.about}, and you can open only logs together. Open this file alone"
    return ""


def _kind_of(head: bytes) -> DocumentKind | None:
    """Return what a file with this beginning is. If this is not clear, return None."""
    if head.startswith(b"SQLite format 3\0"):
        return DocumentKind.PROGRESS
    if head.startswith(_COMPRESSED):
        return DocumentKind.LOG
    text = head.decode(encoding_of(head), "replace").strip()
    if _JSON.match(text) and not head.startswith(RTF):
        return DocumentKind.LOG if _JSON_LOG.match(text) else DocumentKind.RECORDING
    if _PAGE.match(text) or _SCENARIO.match(text):
        return DocumentKind.PAGE if _PAGE.match(text) else DocumentKind.SCENARIO
    lines = (plain(line).strip() for line in text.splitlines() if line.strip())
    if not text or next(lines).strip("-"):
        return None
    # Lessons and class plans begin with settings between two lines “---”.
    for line in lines:
        if not line.strip("-"):
            break
    is_plan = list_item(next(lines, "")).startswith("-")
    return DocumentKind.CLASS_PLAN if is_plan else DocumentKind.LESSON
