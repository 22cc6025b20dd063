"""Recognize compressed files, store data as compressed text, and limit the size of unpacked data."""

import base64
import io
import lzma
import re
import zlib
from collections.abc import Callable, Iterator
from typing import Any

from raftviz.system.input_errors import ScriptError

MAX_BYTES = 20_000_000_000
"""The maximum size of all logs together, and of one log after unpacking."""

MAX_RATIO = 500
"""Unpacked data can be this many times as large as the packed data. Logs reach about 20."""

ANY_RATIO = 250_000_000
"""Less unpacked data can have any ratio."""

DAMAGED_FILE = "{} is damaged or incomplete: {}"
TOO_DENSE = (
    f"{{}} would grow to more than {MAX_RATIO} times its size when unpacked, which is over the limit. If it's "
    "a log, unpack it yourself first"
)
TOO_LARGE = "{} is over the limit of {:,} bytes. Open only the time period you're interested in"

UNPACKING_ERRORS = (zlib.error, lzma.LZMAError, OSError)
"""What the standard library raises for damaged data."""

CHUNK = 1 << 18
"""The number of bytes that are unpacked at once."""

_STARTS = {
    "gzip": rb"\x1f\x8b",
    "bzip2": rb"BZh\d(?:1AY&SY|\x17rE8P\x90|.{0,5}\Z)",
    "xz": rb"\xfd7zXZ",
    "zip": rb"PK(?:\x03\x04|\x05\x06|\x07\x08)",
    "tar": rb".{257}ustar(?:\x00|  \x00)",
    "Zstandard": rb"\x28\xb5\x2f\xfd",
    "LZ4": rb"\x04\x22\x4d\x18",
    "7z": rb"7z\xbc\xaf\x27\x1c",
    "RAR": rb"Rar!\x1a\x07",
}


def packing_of(head: bytes) -> str:
    """Return the format of a file with this beginning, such as “gzip”. If it is not packed, return ""."""
    return next((name for name, start in _STARTS.items() if re.match(start, head, re.DOTALL)), "")


def pack_base64(data: bytes, level: int = zlib.Z_DEFAULT_COMPRESSION) -> str:
    """Return data compressed with zlib and written in Base64."""
    return base64.b64encode(zlib.compress(data, level)).decode()


def unpack_base64(text: str, max_size: int) -> bytes:
    """Undo ``pack_base64``. Raises ValueError if the data is damaged or exceeds ``max_size`` bytes."""
    stream = zlib.decompressobj()
    try:
        data = stream.decompress(base64.b64decode(text), max_size)
    except zlib.error as error:
        raise ValueError(error) from error
    if not stream.eof:
        raise ValueError("the data is incomplete or too large")
    return data


class LimitError(ScriptError):
    """The input is beyond a limit. Then raftviz refuses all files, and does not only skip one."""


class DamageError(ScriptError):
    """The packed data in the file ``name`` is damaged."""

    def __init__(self, name: str, damage: str) -> None:
        super().__init__(DAMAGED_FILE.format(name, damage))
        self.name = name


def check_size(name: str, unpacked: int, packed: int, limit: int = MAX_BYTES) -> None:
    """Raise LimitError if unpacked data is too large."""
    if unpacked > max(ANY_RATIO, MAX_RATIO * packed):
        raise LimitError(TOO_DENSE.format(name))
    if unpacked > limit:
        raise LimitError(TOO_LARGE.format(name, limit))


class ChunkStream(io.RawIOBase):
    """A file whose bytes come from an iterator. ``seek(0)`` begins with a new iterator."""

    def __init__(self, begin: Callable[[], Iterator[bytes]]) -> None:
        self._begin = begin
        self.end = b""
        """The last four bytes that the iterator has given."""
        self._chunks, self._rest, self._place = begin(), memoryview(b""), 0

    def readable(self) -> bool:
        """Return True."""
        return True

    def seekable(self) -> bool:
        """Return True, although the only possible place is the beginning."""
        return True

    def tell(self) -> int:
        """Return the number of bytes that have been read."""
        return self._place

    def seek(self, offset: int, whence: int = io.SEEK_SET, /) -> int:
        """Go to the beginning."""
        if (offset, whence) != (0, io.SEEK_SET):
            raise io.UnsupportedOperation("only seek(0) is possible")
        self._chunks, self._rest, self._place = self._begin(), memoryview(b""), 0
        return 0

    def readinto(self, buffer: Any, /) -> int:
        """Fill the beginning of a buffer, and return the number of bytes."""
        while not self._rest:
            if (chunk := next(self._chunks, None)) is None:
                return 0
            self._rest, self.end = memoryview(chunk), (self.end + chunk[-4:])[-4:]
        count = min(len(buffer), len(self._rest))
        buffer[:count], self._rest = self._rest[:count], self._rest[count:]
        self._place += count
        return count

    def close(self) -> None:
        """Release the iterator, so that it closes its file."""
        self._chunks = iter(())
        super().close()
