"""Write the file that a command creates, without destroying another file.

A terminal asks no question before a command replaces a file, and a forgotten argument turns the last input
into the output. So a command replaces only a file whose content is of the kind that the command writes.
"""

import contextlib
import errno
import os
import re
import shutil
import stat
import tempfile
from collections.abc import Iterator, Sequence
from enum import Enum
from pathlib import Path
from typing import BinaryIO

import attrs

from raftviz.core.recordings.schema import SCHEMA
from raftviz.extras_table.logs import is_unknown_log
from raftviz.files.document_kind import ASSIGNMENT_ELEMENT, EXAM_START, DocumentKind, kind_of_file
from raftviz.system.atomic_write import check_replaceable
from raftviz.system.text_file import MAX_SIZE, searchable_text

_STANDARD_OUTPUTS = (1, 2)


class OutputKind(Enum):
    """What a command writes: its content in words, and an expression that matches the start of such a file."""

    EVENT_LIST = "a list of events", r"branch “"
    RECORDING = "a recording", rf'\s*\{{.*"schema"\s*:\s*"{SCHEMA}"'
    SHIVIZ = "a log for ShiViz that raftviz has written", re.escape(r"(?<ms>\S+) (?<event>.*)")
    # Unlike a scenario that a user has written, a saved session contains checksums, unless it has no events.
    SESSION = (
        "a saved run",
        (
            r"(?s:raft \d.*\ntrace \d+ events? [0-9a-f]+\s)"
            r'|raft \d+\nlook "main" at \S+\n(?:(?:title|cluster|variant|server) [^#\n]*\n)+\nbranch "main"\nat \S+\n\nend\n\Z'
        ),
    )
    PAGE = "a shared page", r"""(?is:\s*<[!h].*<script\b[^<>]{0,200}\bid=["']?raftviz-runs\b)"""
    HOMEWORK_PAGE = (
        "a page of homework",
        rf"(?is:\s*<[!h].*(?:{ASSIGNMENT_ELEMENT}|\nconst HandIn =))",
    )
    HTML_HANDOUT = (
        "a handout",
        r'<!DOCTYPE html><html><head><meta charset="utf-8"><title>[^<]*</title><style>\s*body \{ font',
    )
    GRADES = (
        "a table of grades that raftviz has written",
        (
            r"\ufeff?(?:id,name,.*,total,possible points(?:,remarks)?"
            r"|(?:ID number|Email address|Username),Full name,(?:Feedback,)?(?:[^,\r]*|\".*\")"
            r'|Student,ID,SIS User ID,SIS Login ID,Section,(?:[^,]*|".*")\r\nPoints Possible,.*)\r\n'
        ),
    )
    EXAM = "an exam", EXAM_START
    PDF = "a PDF document", "%PDF-"
    PNG = "a PNG image", ".PNG\r\n"
    SVG = "an SVG image", r"(?:<\?xml[^>]*>\s*)?<svg"
    GIF = "a GIF image", "GIF8[79]a"
    MENU_ENTRY = "a menu entry", r"(?:#.*\n)*\[Desktop Entry\]"
    XML = "an XML document", r"<\?xml|<svg"

    def __init__(self, about: str, start: str) -> None:
        self.about, self.start = about, start


@attrs.frozen
class OutputFile:
    """A file that a command writes. If ``kind`` is None, the command never replaces a file.

    ``inputs`` are the files that the command reads.
    """

    path: Path
    kind: OutputKind | None
    inputs: Sequence[Path] = ()

    def check(self) -> None:
        """Raise OSError if writing would destroy a file, or is impossible. Call this before long work."""
        try:
            status = self.path.stat()
        except FileNotFoundError:
            Path(os.path.realpath(self.path)).parent.stat()  # the folder must exist
            return
        if stat.S_ISREG(status.st_mode) and any(map(self._is_same, self.inputs)):
            raise _refusal("this command reads the file")
        if self._is_stream:
            return
        if self.kind is None:
            raise _refusal("the file already exists")
        check_replaceable(self.path)
        if not self._has_kind(self.kind):
            raise _refusal(f"the file already exists and is not {self.kind.about}")

    @contextlib.contextmanager
    def writing(self) -> Iterator[Path]:
        """Check the file, and yield the path to write with ``raftviz.system.atomic_write``. Raises OSError.

        A pipe or a device cannot be replaced. It receives the data at the end of the block.
        """
        self.check()
        if not self._is_stream:
            yield self.path
            return
        with tempfile.TemporaryDirectory() as folder:
            temporary = Path(folder, self.path.name)
            yield temporary
            with temporary.open("rb") as data, self._open_stream() as stream:
                shutil.copyfileobj(data, stream)

    @property
    def descriptor(self) -> int | None:
        """1 or 2 if the file is the standard output or the standard error of this process, or else None."""
        for number in _STANDARD_OUTPUTS:
            with contextlib.suppress(OSError):
                status = os.fstat(number)
                # On Windows, pipes and devices have no numbers by which they could be compared.
                if status.st_ino and os.path.samestat(status, self.path.stat()):
                    return number
        return None

    @property
    def _is_stream(self) -> bool:
        return self.path.is_fifo() or self.path.is_char_device() or self.descriptor is not None

    def _open_stream(self) -> BinaryIO:
        # If the shell has redirected the output to a file, opening this file again would delete its content.
        number = self.descriptor
        return self.path.open("wb") if number is None else os.fdopen(os.dup(number), "wb")

    def _is_same(self, other: Path) -> bool:
        try:
            return self.path.samefile(other)
        except (OSError, ValueError):
            return False

    def _has_kind(self, kind: OutputKind) -> bool:
        with self.path.open("rb") as file:
            data = file.read(_size_to_read(kind))
        if not data:  # A script has reserved the name, or a server has not written to its log yet.
            return kind is OutputKind.EVENT_LIST or kind_of_file(self.path) is not DocumentKind.LOG
        if re.match(kind.start, searchable_text(data)):
            return True
        return kind is OutputKind.EVENT_LIST and _is_plain_text(self.path)


def _size_to_read(kind: OutputKind) -> int:
    """Return how many bytes show whether a file is of this kind. The run of a page is near its end."""
    return -1 if kind in (OutputKind.PAGE, OutputKind.HOMEWORK_PAGE) else MAX_SIZE


def _is_plain_text(path: Path) -> bool:
    """Return whether a file is a .txt file, and neither a document of raftviz nor a log about Raft."""
    if path.resolve().suffix.lower() != ".txt" or kind_of_file(path) is not DocumentKind.LOG:
        return False
    return is_unknown_log(path)


def _refusal(reason: str) -> OSError:
    return FileExistsError(errno.EEXIST, f"{reason}. It was not changed; choose another name")
