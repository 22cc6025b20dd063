"""Read text files in UTF-8 or UTF-16, with or without a byte order mark.

Any other encoding is refused. A code page can't be recognized from its bytes, and a wrong guess would
silently garble names and answers.
"""

import io
import json
import re
import stat
from collections.abc import Iterator
from pathlib import Path

from raftviz.system.input_errors import ScriptError

NOT_TEXT = "it contains binary data"

NOT_UTF_8 = "this line isn't valid UTF-8. Open the file in the program that created it, and save it as UTF-8"

MAX_SIZE = 1 << 22
"""The maximum size of a ``.raft`` file, in bytes."""

RTF = b"{\\rtf"
"""The beginning of files that TextEdit and WordPad save as formatted text."""


def read_start(path: Path, size: int) -> bytes:
    """Return at most ``size`` bytes of a file. Raises OSError, also for a named pipe, which could block forever."""
    if not stat.S_ISREG(path.stat().st_mode):
        raise OSError("it isn't a regular file")
    with path.open("rb") as file:
        return file.read(size)


def searchable_text(data: bytes) -> str:
    """Decode bytes just to look for something in them. They may be cut off, or not be text at all."""
    return data.decode(json.detect_encoding(data), "replace")


def decode_text(
    data: bytes, max_size: int = MAX_SIZE, kind: str = "scenario", advice: str = ""
) -> str:
    """Decode a file's content. Raises ScriptError if it's too large, or isn't UTF-8 or UTF-16 text.

    ``kind`` is the word that the error message uses for the expected file, such as “scenario”.
    ``advice`` says how to save this kind of file as UTF-8.
    """
    if len(data) > max_size:
        raise ScriptError(f"the file is too large for a {kind} (the limit is {max_size:,} bytes)")
    if data.startswith(RTF):
        message = "this file contains formatted text (RTF). Save it as plain text."
        raise ScriptError(message, 1, 1)
    if "\0" in searchable_text(data):
        raise ScriptError(f"this file isn't a {kind}: {NOT_TEXT}", 1, 1)
    try:
        return data.decode(json.detect_encoding(data))
    except UnicodeDecodeError as error:
        lines = re.split(r"\r\n?|\n", error.object[: error.start].decode(error.encoding))
        raise ScriptError(NOT_UTF_8, len(lines), len(lines[-1]) + 1, advice) from error


def encode_like(text: str, start: bytes) -> bytes:
    """Encode a text like the file that begins with these four bytes, with the same byte order mark."""
    for encoding in ("utf-32-le", "utf-32-be", "utf-16-le", "utf-16-be", "utf-8"):
        if start.startswith(mark := "\ufeff".encode(encoding)):
            return mark + text.encode(encoding)
    return text.encode(json.detect_encoding(start))


def encoded_lines(path: Path, longest: int) -> Iterator[bytes]:
    """Yield the lines of a large text file in UTF-8. If a line is longer than ``longest``, split it.

    The caller decodes the lines, and reports any that isn't valid UTF-8.
    """
    with path.open("rb") as file:
        start = file.peek(1)
        encoding = json.detect_encoding(start)
        is_utf_8 = encoding.startswith("utf-8")
        if is_utf_8 and (b"\n" in start or b"\r" not in start):
            while line := file.readline(longest + 1):
                yield line
            return
        errors = "surrogateescape" if is_utf_8 else "replace"
        with io.TextIOWrapper(file, encoding, errors) as text:
            while decoded := text.readline(longest + 1):
                yield decoded.encode(errors=errors)
