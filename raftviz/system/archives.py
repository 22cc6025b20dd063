"""Read the files in zip and tar archives. Their names are only text: they never become paths."""

import io
import stat
import struct
import tarfile
import zipfile
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import NamedTuple

from raftviz.system.input_errors import ScriptError
from raftviz.system.packed_files import (
    CHUNK,
    UNPACKING_ERRORS,
    ChunkStream,
    DamageError,
    LimitError,
    check_size,
)

MAX_UNPACKED = 4_000_000_000
"""The maximum number of bytes in an archive after unpacking. They are stored in a temporary folder."""

PROTECTED_FILE = "{} is password-protected. Unpack it first"
OTHER_METHOD = "{} uses a compression method that raftviz can't read. Unpack it first"

_LONGEST_HEADER = 1 << 20
"""The library keeps the headers of a tar archive in memory, such as those with long names."""

_LONGEST_LIST = 10_000_000
"""The library keeps the list of the files of a zip archive in memory."""

_ZIP_ERRORS = (zipfile.BadZipFile, EOFError, ValueError, OverflowError, struct.error)
_TAR_ERRORS = (tarfile.TarError, ValueError, OverflowError, IndexError, RecursionError)


class Member(NamedTuple):
    """An entry of an archive. Read ``chunks`` before the next entry. Links and folders have none."""

    path: str
    size: int
    chunks: Iterator[bytes] | None


def zip_members(name: str, path: Path) -> Iterator[Member]:
    """Yield the entries of a zip archive. Raises ScriptError."""
    try:
        with _ZipData(path) as file, zipfile.ZipFile(file) as archive:
            entries = archive.infolist()
            unpacked = sum(member.file_size for member in entries)
            check_size(name, unpacked, path.stat().st_size, MAX_UNPACKED)
            for member in entries:
                inner = member.filename.replace("\\", "/")
                is_file = not inner.endswith("/") and not stat.S_ISLNK(member.external_attr >> 16)
                chunks = _zip_chunks(f"{name}/{inner}", archive, member) if is_file else None
                yield Member(inner, member.file_size, chunks)
    except ScriptError:
        raise
    except (*_ZIP_ERRORS, NotImplementedError, OSError) as error:
        raise DamageError(name, "can't read its file list") from error


class _ZipData(io.FileIO):
    def read(self, size: int | None = -1, /) -> bytes:
        """Read bytes, but not a huge list of files."""
        if size is not None and size > _LONGEST_LIST:
            raise LimitError(f"a zip archive's file list is larger than {_LONGEST_LIST:,} bytes")
        return super().read(size)


def _zip_chunks(name: str, archive: zipfile.ZipFile, entry: zipfile.ZipInfo) -> Iterator[bytes]:
    if entry.flag_bits & 1:
        raise ScriptError(PROTECTED_FILE.format(name))
    # For the other methods, the library unpacks each piece without a limit for the memory.
    if entry.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
        raise ScriptError(OTHER_METHOD.format(name))
    try:
        with archive.open(entry) as file:
            yield from iter(partial(file.read, CHUNK), b"")
    except (*_ZIP_ERRORS, *UNPACKING_ERRORS, NotImplementedError) as error:
        raise DamageError(name, "can't unpack its data") from error


class _TarEntry(tarfile.TarInfo):
    """An entry whose header is checked. The library would take a damaged header for the end."""

    @classmethod
    def fromtarfile(cls, archive: tarfile.TarFile) -> "_TarEntry":
        """Read the next header."""
        data = archive.fileobj
        assert data is not None
        place = data.tell()
        try:
            return super().fromtarfile(archive)
        except tarfile.HeaderError as error:
            if data.tell() - place < tarfile.BLOCKSIZE:
                raise EOFError from error
            if type(error).__name__ != "EOFHeaderError":  # the library does not export this class
                raise tarfile.ReadError from error
            raise


class _TarData(io.BufferedReader):
    """Data that can only be read forward. If it ends within an entry, reading raises EOFError."""

    def read(self, size: int | None = -1, /) -> bytes:
        """Read bytes, but not a huge header."""
        if size is None or not 0 <= size <= _LONGEST_HEADER:
            raise tarfile.ReadError
        return super().read(size)

    def seek(self, offset: int, _whence: int = io.SEEK_SET, /) -> int:
        """Skip the bytes before a place."""
        if offset < self.tell() - 1:
            raise tarfile.ReadError
        for _ in self.chunks(offset - self.tell()):
            pass
        return offset

    def chunks(self, size: int) -> Iterator[bytes]:
        """Yield the next ``size`` bytes."""
        while size > 0:
            if not (chunk := self.read1(min(size, CHUNK))):
                raise EOFError
            size -= len(chunk)
            yield chunk


def tar_members(name: str, chunks: Iterator[bytes]) -> Iterator[Member]:
    """Yield the entries of a tar archive. Raises ScriptError, or EOFError if its end is missing."""
    data = _TarData(ChunkStream(lambda: chunks))
    try:
        with tarfile.TarFile(fileobj=data, tarinfo=_TarEntry, errors="replace") as archive:
            while (entry := archive.next()) is not None:
                is_file = entry.isreg() and not entry.issparse()
                yield Member(entry.name, entry.size, data.chunks(entry.size) if is_file else None)
    except ScriptError:
        raise
    except _TAR_ERRORS as error:
        raise DamageError(name, "can't read its file list") from error
    while data.read1(CHUNK):  # the checksum of compressed data is at its end
        pass
