"""Find the logs in the files, folders and archives that the user has named."""

import os
from collections.abc import Generator, Iterator, Sequence
from contextlib import closing, suppress
from pathlib import Path, PurePosixPath

from raftviz.extras.report.reading.log_source import (
    TOO_DEEP,
    LogSource,
    as_text,
    with_head,
    without_compression,
)
from raftviz.extras.report.reading.source_names import LogOrigin, name_sources
from raftviz.live.folder import FolderError, open_folder
from raftviz.system.archives import MAX_UNPACKED, Member, tar_members, zip_members
from raftviz.system.input_copy import InputCopy, InputName, SelfDeletingFolder
from raftviz.system.input_errors import ScriptError
from raftviz.system.packed_files import (
    MAX_BYTES,
    TOO_LARGE,
    DamageError,
    LimitError,
    check_size,
    packing_of,
)
from raftviz.system.terminal_command import terminal_command

MAX_FILES = 2_000
"""The maximum number of files and folders, including those in archives."""

MAX_DEPTH = 2
"""An archive can contain archives, but these cannot contain others."""

TOO_MANY = f"{{}} has too many files (the limit is {MAX_FILES:,}). Choose only the logs you need"
OUTER_LINK = "{} links to a file outside the folder. To read it, name the link directly"
NO_FILE = "{} isn't a regular file"

_ARCHIVES = ("zip", "tar")

Steps = Generator[None, None, None]


class SourceSearch:
    """Finds logs. Run the generator ``working`` until it ends."""

    def __init__(self, names: Sequence[InputName]) -> None:
        self._names = names
        self.places: dict[LogSource, LogOrigin] = {}
        """All texts that were found, with their origins."""
        self.skipped: list[ScriptError] = []
        """Why other files cannot be used."""
        self.cut: list[str] = []
        """The names of archives and their members whose end is missing."""
        self._seen: set[Path] = set()
        self._folder: SelfDeletingFolder | None = None
        self._count = self._stored = self._unpacked = self._packed = 0

    def working(self) -> Steps:
        """Find the texts in small steps. Raises ScriptError, or OSError for a file that the user has named."""
        files = [file for name in self._names for file in self._files_of(name)]
        for source, place in files:
            self._packed += source.size
            yield from self._add(source, place, 0)
        if sum(source.size for source in self.places) > MAX_BYTES:
            raise LimitError(TOO_LARGE.format(self._whole(), MAX_BYTES))
        name_sources(self.places)

    def _whole(self) -> str:
        return str(self._names[0]) if len(self._names) == 1 else "the list of logs"

    def _count_entry(self) -> None:
        self._count += 1
        if self._count > MAX_FILES:
            raise LimitError(TOO_MANY.format(self._whole()))

    # Files and folders

    def _files_of(self, name: InputName) -> Iterator[tuple[LogSource, LogOrigin]]:
        path = Path(name)
        if path.is_dir():
            os.scandir(path).close()  # a folder that the user has named must be readable
            check_not_cluster(str(name))
            yield from sorted(self._files_in(path), key=lambda file: file[1].parts)
            return
        self._count_entry()
        size = path.stat().st_size
        if not path.is_file():
            raise ScriptError(NO_FILE.format(name))
        path.open("rb").close()  # a file that the user has named must be readable
        if isinstance(name, InputCopy):
            yield (
                LogSource(str(name), path, "", size, owner=name),
                LogOrigin(str(name), str(name), ()),
            )
        elif self._is_new(path):
            yield (
                LogSource(path.name, path, "", size),
                LogOrigin(path.name, name, path.absolute().parts),
            )

    def _files_in(self, folder: Path) -> Iterator[tuple[LogSource, LogOrigin]]:
        for path in entries_in(folder):
            self._count_entry()
            name = path.relative_to(folder).as_posix()
            try:
                if path.is_symlink():
                    if not Path(os.path.realpath(path)).is_relative_to(folder.resolve()):
                        self.skipped.append(ScriptError(OUTER_LINK.format(name)))
                elif path.is_dir():
                    os.scandir(path).close()
                elif path.is_file() and self._is_new(path):
                    place = LogOrigin(name, str(path), path.absolute().parts)
                    yield LogSource(name, path, "", path.stat().st_size), place
            except OSError as error:
                self.skipped.append(ScriptError(unreadable_text(error, name)))

    def _is_new(self, path: Path) -> bool:
        known = len(self._seen)
        self._seen.add(path.resolve())
        return len(self._seen) > known

    def _add(self, source: LogSource, place: LogOrigin, depth: int) -> Steps:
        """Add a text, or the texts in an archive. If neither is possible, note why."""
        known = len(self.places)
        try:
            with closing(source.unpacked()) as unpacked:
                head, chunks = with_head(unpacked)
                if (packing := packing_of(head)) in _ARCHIVES:
                    yield from self._add_archive(source, place, depth, packing, chunks)
                else:
                    next(as_text(source.name, chunks))
                    self.places[source] = place
        except LimitError:
            raise
        except ScriptError as error:
            self.places = dict(list(self.places.items())[:known])
            self.skipped.append(error)
        except PermissionError as error:
            self.skipped.append(ScriptError(unreadable_text(error, source.name)))
        yield

    # Archives

    def _add_archive(
        self, source: LogSource, place: LogOrigin, depth: int, packing: str, chunks: Iterator[bytes]
    ) -> Steps:
        if depth == MAX_DEPTH:
            raise LimitError(TOO_DEEP.format(source.name))
        chunks = self._counted(source.name, chunks)
        try:
            if packing == "tar":
                members = tar_members(source.name, chunks)
            else:
                with source.path.open("rb") as file:
                    is_plain = packing_of(file.read(8)) == "zip"
                path = source.path if is_plain else self._new_path()
                if not is_plain:
                    yield from _store(path, chunks)
                members = zip_members(source.name, path)
            for member in members:
                self._count_entry()
                check_size(source.name, member.size, self._packed, MAX_UNPACKED)
                yield from self._add_member(member, place, depth, is_counted=packing == "tar")
        except EOFError:
            self.cut.append(source.name)

    def _add_member(
        self, member: Member, outer: LogOrigin, depth: int, *, is_counted: bool
    ) -> Steps:
        parts = PurePosixPath(member.path.lstrip("/")).parts
        if member.chunks is None or any(_is_hidden(part) for part in parts if part != ".."):
            return
        place, path = outer.inside(parts), self._new_path()
        source = LogSource(place.short, path, "", 0, owner=self._folder)
        try:
            head, chunks = with_head(member.chunks)
            chunks = without_compression(source.name, chunks)
            if not is_counted or packing_of(head):
                chunks = self._counted(source.name, chunks)
            head, chunks = with_head(chunks)
            is_text = packing_of(head) not in _ARCHIVES
            try:
                yield from _store(path, as_text(source.name, chunks) if is_text else chunks)
            except EOFError:
                source.is_cut = True
        except LimitError:
            raise
        except ScriptError as error:
            if isinstance(error, DamageError) and not error.name.startswith(source.name):
                raise  # the archive itself is damaged
            self.skipped.append(error)
            return
        source.size = path.stat().st_size
        yield from self._add(source, place, depth + 1)

    def _counted(self, name: str, chunks: Iterator[bytes]) -> Iterator[bytes]:
        """Yield unpacked data. All archives share one limit, so that many small ones cannot fill the disk."""
        for chunk in chunks:
            self._unpacked += len(chunk)
            check_size(name, self._unpacked, self._packed, MAX_UNPACKED)
            yield chunk

    def _new_path(self) -> Path:
        self._folder = self._folder or SelfDeletingFolder()
        self._stored += 1
        return self._folder.path / str(self._stored)


def _store(path: Path, chunks: Iterator[bytes]) -> Steps:
    with path.open("wb") as file:
        for chunk in chunks:
            file.write(chunk)
            yield


def _is_hidden(name: str) -> bool:
    return name.startswith(".") or name == "__MACOSX"


def entries_in(folder: Path) -> Iterator[Path]:
    """Yield the files, links and folders in a folder and its subfolders, except hidden ones."""
    waiting = [folder]
    while waiting:
        inner = waiting.pop()
        with suppress(OSError), os.scandir(inner) as entries:
            for entry in entries:
                if not _is_hidden(entry.name):
                    yield Path(entry.path)
                    if entry.is_dir(follow_symlinks=False):
                        waiting.append(Path(entry.path))


def unreadable_text(error: OSError, name: object = None) -> str:
    """Return the message for a file that the system cannot read."""
    name = name or error.filename
    reason = error.strerror or str(error)
    return f"can't read {name}: {reason}" if name else f"can't unpack the logs: {reason}"


def check_not_cluster(name: str) -> None:
    """Raise ScriptError if a folder is that of a real cluster of raftviz."""
    try:
        open_folder(Path(name))
    except FolderError:
        return
    raise ScriptError(
        f"{name} holds a real cluster's data but no events. To record events, start the cluster in the app and "
        f"export a recording. To see its state, run: {terminal_command('status', '--dir', name)}"
    )
