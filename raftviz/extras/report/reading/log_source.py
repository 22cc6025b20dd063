"""The bytes of one log, without their compression and in UTF-8.

A compressed log that ends too early is read as far as it goes. A damaged log is not used at all, because
the damage can change numbers before the checksum shows it.
"""

import bz2
import codecs
import gzip
import io
import json
import lzma
import re
from collections.abc import Callable, Generator, Iterable, Iterator
from contextlib import closing
from functools import partial
from itertools import chain
from pathlib import Path
from typing import IO, Any

import attrs

from raftviz.system.input_errors import ScriptError
from raftviz.system.packed_files import (
    CHUNK,
    UNPACKING_ERRORS,
    ChunkStream,
    DamageError,
    LimitError,
    check_size,
    packing_of,
)

MAX_COMPRESSIONS = 2
"""How often a file can be compressed. Some web servers compress a .gz file again."""

BINARY_FILE = "{} isn't a text file, so it can't be a log"
EMPTY_FILE = "{} is empty"
OTHER_FORMAT = "{} is in {} format, which raftviz can't read. Unpack it first"
JOURNAL_FILE = "{} is a systemd journal. Convert it to text with “journalctl --file”"
TOO_DEEP = "{} has too many layers of compression. Unpack it first"
_DECOMPRESSORS: dict[str, Callable[[IO[bytes]], Any]] = {
    "gzip": lambda file: gzip.GzipFile(fileobj=file),
    "bzip2": bz2.BZ2File,
    "xz": lzma.LZMAFile,
}

_SAMPLE = 1 << 16
"""The number of bytes that show whether a file is text."""

_NOT_TEXT = re.compile(rb"[\0-\x06\x0e-\x1a]")
"""Control characters that programs do not write to a terminal. They do write the bell and the backspace."""

_HOLE = re.compile(rb"\0{64,}")
"""A crash of the computer or the rotation of an open file leaves such zero bytes between the lines."""

_MOST_CONTROL = 0.02
"""The highest share of control characters in a text."""

_FEW_CONTROL = 3
"""Even a text of one line can contain this number of control characters."""

Chunks = Generator[bytes, None, None]


@attrs.define(eq=False)
class LogSource:
    """A log: a file, a member of an archive, or the copy of a pipe."""

    name: str
    """The name for people, such as ``logs.zip/n1.log``."""
    path: Path
    stem: str
    """What the name of the file or of its folder says about the name of the server. It can be empty."""
    size: int
    """The number of bytes in the file."""
    is_cut: bool = False
    """Whether reading has shown that the end of the compressed data is missing."""
    owner: object = None
    """A temporary file exists as long as this object."""

    @classmethod
    def of(cls, path: Path) -> "LogSource":
        """Return the log in a single file. Raises OSError."""
        return cls(path.name, path, path.name.split(".")[0], path.stat().st_size)

    def open(self) -> IO[bytes]:
        """Open the text. This function and reading raise OSError, or ScriptError if it is not a text."""
        with self.path.open("rb") as file:
            head = file.read(_SAMPLE)
        if (
            not packing_of(head)
            and json.detect_encoding(head) == "utf-8"
            and not head.startswith(b"\0")
        ):
            _check_text(self.name, head)
            return self.path.open("rb")
        log = io.BufferedReader(ChunkStream(self._text), CHUNK)
        log.peek()
        return log

    def unpacked(self) -> Chunks:
        """Yield the bytes without their compression. Raises EOFError if their end is missing."""
        with self.path.open("rb") as file:
            size, chunks = 0, iter(partial(file.read, CHUNK), b"")
            for chunk in without_compression(self.name, chunks):
                size += len(chunk)
                check_size(self.name, size, file.tell())
                yield chunk

    def _text(self) -> Chunks:
        with closing(self.unpacked()) as chunks:
            try:
                yield from as_text(self.name, chunks)
            except EOFError:
                self.is_cut = True


def with_head(chunks: Iterator[bytes]) -> tuple[bytes, Iterator[bytes]]:
    """Return the beginning of some data, and an iterator over all of it. The iterator raises any EOFError."""
    head = b""
    try:
        while len(head) < _SAMPLE and (chunk := next(chunks, None)) is not None:
            head += chunk
    except EOFError:
        chunks = _missing_end()
    return head[:_SAMPLE], chain([head], chunks)


def _missing_end() -> Iterator[bytes]:
    yield b""
    raise EOFError


def without_compression(name: str, chunks: Iterator[bytes], depth: int = 0) -> Iterator[bytes]:
    """Yield data without its compression. Raises ScriptError, or EOFError if its end is missing."""
    head, chunks = with_head(chunks)
    decompressor = _DECOMPRESSORS.get(packing_of(head))
    if decompressor is None:
        yield from chunks
    elif depth == MAX_COMPRESSIONS:
        raise LimitError(TOO_DEEP.format(name))
    else:
        yield from without_compression(name, _decompressed(name, decompressor, chunks), depth + 1)


def _decompressed(
    name: str, decompressor: Callable[[IO[bytes]], Any], chunks: Iterator[bytes]
) -> Iterator[bytes]:
    size, packed = 0, ChunkStream(lambda: chunks)
    try:
        with decompressor(io.BufferedReader(packed)) as file:
            # If the end is missing, ``read`` would lose the bytes before it.
            while chunk := file.read1(CHUNK):
                size += len(chunk)
                check_size(name, size, packed.tell())
                yield chunk
    except (*UNPACKING_ERRORS, EOFError) as error:
        # Damage near the end can look like a missing end. But a whole gzip file ends with its size.
        is_whole = abs(int.from_bytes(packed.end, "little") - size % 2**32) < _SAMPLE
        if isinstance(error, EOFError) and not is_whole:
            raise
        raise DamageError(name, "can't unpack its data") from error


def as_text(name: str, chunks: Iterator[bytes]) -> Iterator[bytes]:
    """Yield a text in UTF-8. Raises ScriptError if the data is not a text.

    If ``chunks`` raises EOFError, leave out the incomplete last line, whose “term 1” can have been “term 12”.
    """
    head, chunks = with_head(chunks)
    if head.startswith(b"\0" * 8) and not packing_of(head):
        head, chunks = with_head(_without_leading_zeros(chunks))
        head = head or b"\0"
    if packing := packing_of(head):
        raise ScriptError(OTHER_FORMAT.format(name, packing))
    if (encoding := json.detect_encoding(head)) != "utf-8":
        decode = codecs.getincrementaldecoder(encoding)("replace").decode
        chunks = (decode(chunk).encode() for chunk in chunks)
        head = head.decode(encoding, "replace").encode()
    if head:
        _check_text(name, head)
    yield from _whole_lines(name, chunks)


def _without_leading_zeros(chunks: Iterator[bytes]) -> Iterator[bytes]:
    for chunk in chunks:
        if chunk.count(0) < len(chunk):
            yield chunk.lstrip(b"\0")
            break
    yield from chunks


def _whole_lines(name: str, chunks: Iterable[bytes]) -> Iterator[bytes]:
    rest, has_text = b"", False
    try:
        for chunk in chunks:
            end = chunk.rfind(b"\n") + 1
            if end or len(rest) > CHUNK:
                yield rest + chunk[:end]
                rest, has_text = b"", True
            rest += chunk[end:]
    except EOFError:
        if has_text:
            raise
        raise DamageError(name, "the end is missing") from None
    if not has_text and not rest:
        raise ScriptError(EMPTY_FILE.format(name))
    yield rest


def _check_text(name: str, head: bytes) -> None:
    if not head:
        raise ScriptError(EMPTY_FILE.format(name))
    if head.startswith(b"LPKSHHRH"):
        raise ScriptError(JOURNAL_FILE.format(name))
    head = _HOLE.sub(b"", head)
    # “journalctl -o export” writes binary lengths before lines with colors.
    is_export = head.startswith(b"__CURSOR=")
    allowed = max(len(head) * _MOST_CONTROL, min(_FEW_CONTROL, len(head) // 10))
    if len(_NOT_TEXT.findall(head)) > allowed and not is_export:
        raise ScriptError(BINARY_FILE.format(name))
