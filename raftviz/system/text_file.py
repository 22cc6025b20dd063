"""Read text files in the encodings in which text editors and other programs save them.

The encodings are UTF-8, UTF-16 and Windows-1252, which Windows calls ANSI. raftviz itself writes only
UTF-8. Windows-1252 is always a guess, so the code that reads a file passes its path for a warning.
"""

import codecs
import io
import re
import stat
from collections.abc import Iterator
from pathlib import Path

from raftviz.system.file_warnings import warn_about_file
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_rules import without_control_characters

NOT_TEXT = "it contains data that is not text"

GUESSED_ENCODING = (
    "{name} is not saved as UTF-8, so raftviz assumes Windows-1252 and reads “{word}” in line {line}. "
    "If this is wrong, save the file with the encoding UTF-8."
)

MAX_SIZE = 1 << 22
"""The maximum size of a ``.raft`` file, in bytes."""

_NOT_TEXT = re.compile(rb"[\0-\x08\x0e-\x1a\x1c-\x1f]")
"""Control characters that no text file contains."""

_OTHER_CODE_PAGE = re.compile(r"[^\0-\x7f\s]{4}|[a-z][¹³¿£¥](?=[a-z])|[ðþ]", re.IGNORECASE)
"""Characters that a Greek, Russian, Polish or Turkish text contains if it is read as Windows-1252."""


RTF = b"{\\rtf"
"""The beginning of files that TextEdit and WordPad save as formatted text."""


def read_start(path: Path, size: int) -> bytes:
    """Return at most ``size`` bytes of a file. Raises OSError, also for a named pipe, which could block forever."""
    if not stat.S_ISREG(path.stat().st_mode):
        raise OSError("this is not a regular file")
    with path.open("rb") as file:
        return file.read(size)


def encoding_of(start: bytes) -> str:
    """Return the Unicode encoding of a text that begins with these bytes.

    The first character of all our files is an ASCII character. In UTF-16, one of its two bytes is zero.
    """
    if start.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return "utf-16"
    if len(start) < 2 or (start[0] == 0) == (start[1] == 0):
        return "utf-8-sig"
    return "utf-16-be" if start[0] == 0 else "utf-16-le"


def decode_text(
    data: bytes, max_size: int = MAX_SIZE, kind: str = "scenario", path: Path | None = None
) -> str:
    """Decode the content of a file. Raises ScriptError if the file is too large or not text.

    ``kind`` is the word that the error message uses for the expected file, such as “scenario”.
    With a ``path``, warn if the encoding is a guess.
    """
    if len(data) > max_size:
        raise ScriptError(f"the file is too large for a {kind}: the maximum is {max_size:,} bytes")
    if data.startswith(RTF):
        message = "this file contains formatted text (RTF). Save the file as plain text."
        raise ScriptError(message, 1, 1)
    line = 1
    try:
        text = data.decode(encoding_of(data))
    except UnicodeDecodeError as error:
        line = data.count(b"\n", 0, error.start) + 1
        text = "\0" if _NOT_TEXT.search(data) else decode_ansi(data)
        if not text:
            message = "the encoding of this line is unknown. Save the file with the encoding UTF-8."
            raise ScriptError(message, line, 1) from error
        if path is not None:
            warn_if_guessed(data, path)
    if "\0" in text:
        message = f"this file is not a {kind}: {NOT_TEXT}"
        raise ScriptError(message, line, 1)
    return text


def decode_ansi(data: bytes) -> str:
    """Decode a text in Windows-1252. If the text probably has another encoding, return an empty text."""
    try:
        text = data.decode("cp1252")
    except UnicodeDecodeError:
        return ""
    return "" if _OTHER_CODE_PAGE.search(text) else text


def warn_if_guessed(data: bytes, path: Path, first_line: int = 1) -> bool:
    """If these lines of a file are read as Windows-1252, tell the user and return True."""
    if data.isascii():
        return False
    try:
        data.decode(encoding_of(data))
    except UnicodeDecodeError:
        text = "" if _NOT_TEXT.search(data) else decode_ansi(data)
        if word := re.search(r"\w{0,20}[^\0-\x7f]{1,20}\w{0,20}", text):
            line = first_line + len(re.findall(r"\r\n?|\n", text[: word.start()]))
            warning = GUESSED_ENCODING.format(name=path.name, word=word[0], line=line)
            warn_about_file(without_control_characters(warning))
            return True
    return False


def encoded_lines(path: Path, longest: int) -> Iterator[bytes]:
    """Yield the lines of a large text file in UTF-8. If a line is longer than ``longest``, split it.

    The caller decodes the lines, because a line can contain other bytes than valid UTF-8.
    """
    has_warned = False
    for number, line in enumerate(_lines(path, longest), 1):
        if not has_warned and len(line) <= longest:  # A split line can end inside a character.
            has_warned = warn_if_guessed(line, path, number)
        yield line


def _lines(path: Path, longest: int) -> Iterator[bytes]:
    with path.open("rb") as file:
        start = file.peek(1)
        encoding = encoding_of(start)
        if encoding == "utf-8-sig" and (b"\n" in start or b"\r" not in start):
            while line := file.readline(longest + 1):
                yield line
            return
        # Latin-1 keeps all bytes of a file whose lines end with “\r”.
        old, new = ("latin-1", "latin-1") if encoding == "utf-8-sig" else (encoding, "utf-8")
        with io.TextIOWrapper(file, old, errors="replace") as text:
            while decoded := text.readline(longest + 1):
                yield decoded.encode(new, "replace")
