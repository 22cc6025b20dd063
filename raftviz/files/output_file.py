"""Write the file that a command creates, without destroying another file.

A terminal doesn't ask before a command replaces a file, and a forgotten argument turns the last input into the
output. So unless it's forced, a command replaces only an export of the kind it's about to write.
"""

import contextlib
import errno
import os
import re
import shutil
import stat
import tempfile
from collections.abc import Callable, Iterator, Sequence
from enum import Enum
from pathlib import Path
from typing import BinaryIO

import attrs

from raftviz.files.document_kind import ASSIGNMENT_ELEMENT, DocumentKind, kind_of_file
from raftviz.files.export_marks import EXAM_GENERATOR, GENERATOR, RECORDING_FIELD, is_exported_run
from raftviz.system.atomic_write import check_replaceable
from raftviz.system.text_file import MAX_SIZE, searchable_text

_STANDARD_OUTPUTS = (1, 2)


def _unedited_pdf(creator: str) -> str:
    """Return an expression for a PDF file as Qt writes it. An editor rewrites the start, or appends a second end."""
    return (
        rf"(?s)%PDF-.{{0,40}}/Title .*?\n/Creator \({creator}\)\n.{{0,40}}/Producer \({_pdf_text('Qt')}"
        r"(?!.*\n%%EOF.*%%EOF)"
    )


def _pdf_text(text: str) -> str:
    """Return an expression for a text in UTF-16, after its byte order mark."""
    return ".." + text.encode("utf-16-be").decode()


class OutputKind(Enum):
    """What a command writes: its content in words, and an expression that matches the start of such a file."""

    EVENT_LIST = "a list of events", r"branch “.*” from event \d+\n"
    RECORDING = "a recording exported by a command", rf'\{{.*"{RECORDING_FIELD}":"{GENERATOR}"'
    SHIVIZ = "a log for ShiViz that raftviz wrote", re.escape(r"(?<ms>\S+) (?<event>.*)")
    SESSION = "an unedited run exported by a command", r"raft \d"
    PAGE = "a shared page", r"""(?is:\s*<[!h].*<script\b[^<>]{0,200}\bid=["']?raftviz-runs\b)"""
    HOMEWORK_PAGE = (
        "a page of homework",
        rf"(?is:\s*<[!h].*(?:{ASSIGNMENT_ELEMENT}|\nconst HandIn =))",
    )
    HTML_HANDOUT = (
        "a handout that raftviz wrote",
        rf'<!DOCTYPE html><html><head><meta charset="utf-8"><meta name="generator" content="{GENERATOR}">',
    )
    GRADES = (
        "a table of grades that raftviz wrote",
        (
            r"\ufeff?(?:id,name,.*,total,possible points(?:,remarks)?"
            r"|(?:ID number|Email address|Username),Full name,(?:Feedback,)?(?:[^,\r]*|\".*\")"
            r'|Student,ID,SIS User ID,SIS Login ID,Section,(?:[^,]*|".*")\r\nPoints Possible,.*)\r\n'
        ),
    )
    PDF = "an unedited picture or handout from raftviz", _unedited_pdf(_pdf_text(GENERATOR))
    # The exam's own file beside it vouches for this one, so the creator may be missing.
    EXAM_PDF = (
        "an unedited printout of this exam",
        _unedited_pdf(f"(?:{_pdf_text(EXAM_GENERATOR)})?"),
    )
    PNG = "a picture that raftviz exported", rf"(?s).PNG\r\n.{{0,100}}tEXtSoftware\0{GENERATOR}"
    SVG = (
        "a picture that raftviz exported",
        rf"<\?xml[^>]*>\s*<svg [^>]*>\s*(?:<(?:title|desc)>[^<]*</\w+>\s*)*<metadata>{GENERATOR}<",
    )
    GIF = "an animation that raftviz exported", rf"(?s)GIF89a.{{0,900}}!.\x07{GENERATOR}\0"
    MENU_ENTRY = "raftviz's menu entry", r"\[Desktop Entry\]\n(?s:.*)\nExec=.* -m raftviz "
    ICON = "raftviz's icon", r'<svg [^>]*>\s*<rect x="4" y="4" [^>]*fill="#0b4f94"'
    FILE_TYPES = "raftviz's list of file types", r'<\?xml(?s:.*)type="application/x-raftviz"'

    def __init__(self, about: str, start: str) -> None:
        self.about, self.start = about, start


_READ_WHOLE = (OutputKind.PAGE, OutputKind.HOMEWORK_PAGE, OutputKind.PDF, OutputKind.EXAM_PDF)
"""Only the end of such a file shows its kind."""


class ProtectedFileError(FileExistsError):
    """A file may be a user's work, so only ``force`` replaces it."""

    def __init__(self, reason: str = "") -> None:
        super().__init__(errno.EEXIST, f"the file already exists{reason}")


@attrs.frozen
class OutputFile:
    """A file that a command writes. If ``kind`` is None, the file is a user's work, such as a lesson or an exam.

    ``inputs`` are the files that the command reads. Not even ``force`` replaces one of them.
    """

    path: Path
    kind: OutputKind | None
    inputs: Sequence[Path] = ()
    is_for_assignment: Callable[[Path], bool] = lambda _: True
    """Whether an existing page of homework or table of grades belongs to the assignment that's being written."""

    def check(self, *, force: bool = False) -> None:
        """Raise OSError if writing would destroy a file, or is impossible. Call this before long work."""
        try:
            status = self.path.stat()
        except FileNotFoundError:
            Path(os.path.realpath(self.path)).parent.stat()  # the folder must exist
            return
        if stat.S_ISREG(status.st_mode) and any(map(self._is_same, self.inputs)):
            raise FileExistsError(errno.EEXIST, "this command reads the file; choose another name")
        if self._is_stream:
            return
        check_replaceable(self.path)
        if force or (not status.st_size and self._may_replace_empty):
            return
        if self.kind is None:
            raise ProtectedFileError
        if not self._has_kind(self.kind):
            raise ProtectedFileError(f" and isn't {self.kind.about}")
        if not self.is_for_assignment(self.path):
            raise ProtectedFileError(" and isn't for this assignment")

    def is_writable(self) -> bool:
        """Return whether the file can be written without ``force``."""
        try:
            self.check()
        except OSError:
            return False
        return True

    @contextlib.contextmanager
    def writing(self, *, force: bool = False) -> Iterator[Path]:
        """Check the file, and yield the path to write with ``raftviz.system.atomic_write``. Raises OSError.

        A pipe or a device cannot be replaced. It receives the data at the end of the block.
        """
        self.check(force=force)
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

    @property
    def _may_replace_empty(self) -> bool:
        """A script may have reserved the name. But an empty log file may belong to a server that's still starting."""
        return self.kind is OutputKind.EVENT_LIST or kind_of_file(self.path) is not DocumentKind.LOG

    def _has_kind(self, kind: OutputKind) -> bool:
        with self.path.open("rb") as file:
            text = searchable_text(file.read(-1 if kind in _READ_WHOLE else MAX_SIZE))
        if not re.match(kind.start, text):
            return False
        return kind is not OutputKind.SESSION or is_exported_run(text)
