"""Find the files of students in folders and zip archives, and read them one at a time.

Nothing is unpacked to the disk, so the names in an archive never become paths.
"""

import os
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from pathlib import Path, PurePosixPath
from typing import NamedTuple

from raftviz.files.document_kind import DocumentKind, begins_assignment_page, kind_of_head
from raftviz.system.archives import MAX_UNPACKED, zip_members
from raftviz.system.input_errors import ScriptError
from raftviz.system.packed_files import CHUNK, MAX_RATIO, LimitError
from raftviz.system.text_rules import for_display
from raftviz.teaching.homework.changed_points import SUFFIX as CHANGES_SUFFIX
from raftviz.teaching.homework.gradebook import FileProblem, ProblemCause
from raftviz.teaching.homework.submission import SUFFIX

MAX_FILES = 20_000
"""The maximum number of files in one folder, with its subfolders, or in one archive."""

_ZIP_STARTS = (b"PK\x03\x04", b"PK\x05\x06")

_SYSTEM_NAMES = frozenset({"__MACOSX", ".DS_Store", "Thumbs.db", "desktop.ini"})
"""File managers create these files and folders without being asked."""

_MISTAKEN_FILES = {
    DocumentKind.CLASS_PLAN: "an assignment or a class plan",
    DocumentKind.PAGE: "a web page",
    DocumentKind.SCENARIO: "a scenario or a saved run",
}
"""Files that students can mistake for their homework."""


class FoundFile(NamedTuple):
    """A file that may be homework. ``name`` begins with the name of its folder or archive."""

    name: str
    chunks: Iterator[bytes]

    def read(self, max_size: int) -> bytes | FileProblem:
        """Return the content, or why it cannot be read. Call this before you ask for the next file."""
        data = b""
        try:
            for chunk in self.chunks:
                if not data and (words := _other_file_text(chunk)):
                    return problem(self.name, ProblemCause.OTHER_FILE, words)
                data += chunk
                if len(data) > max_size:
                    words = f"this file is too large to be homework (over {max_size:,} bytes)"
                    return problem(self.name, ProblemCause.LIMIT, words)
        except (OSError, ScriptError) as error:
            return _unreadable(self.name, error)
        return data


def _other_file_text(head: bytes) -> str:
    """If a file with this beginning is clearly no homework, say what it is. Otherwise, return an empty text."""
    if head.startswith(_ZIP_STARTS):
        return "this is a document or an archive, not a homework file. If there's homework inside, extract it first"
    kind = kind_of_head(head)
    if kind is None or kind not in _MISTAKEN_FILES:
        return ""
    what = "the assignment's web page" if begins_assignment_page(head) else _MISTAKEN_FILES[kind]
    return f"this is {what}, not a student's answers. Ask the student for the {SUFFIX} file they get from “Hand in”"


def problem(
    name: str, cause: ProblemCause, sentence: str, *, is_graded: bool = False
) -> FileProblem:
    """Return a problem whose texts each fit into one line, whatever a student has written."""
    return FileProblem(for_display(name), cause, for_display(sentence), is_graded)


def distinct_names(paths: Iterable[str]) -> dict[str, str]:
    """Return the name in each path, with as many of its folders as tell it from the other paths."""
    names, unclear, depth = dict[str, str](), set(paths), 1
    while unclear:
        endings = {path: "/".join(path.rsplit("/", depth)[-depth:]) for path in unclear}
        counts = Counter(endings.values())
        names |= endings
        unclear = {path for path, ending in endings.items() if counts[ending] > 1}
        depth += 1
    return names


def find_files(paths: Sequence[Path]) -> Iterator[FoundFile | FileProblem]:
    """Yield the files in ``paths``, and in the folders and archives among them. Yield each file once."""
    seen: set[str] = set()
    whole = {path: Path(os.path.abspath(path)).as_posix() for path in paths}  # noqa: PTH100 - keeps links
    names = distinct_names(whole.values())
    for path in paths:
        name = names[whole[path]]
        found = _files_in(name, path) if os.path.isdir(path) else [(name, path)]  # noqa: PTH112 - never raises
        for file in found:
            if isinstance(file, FileProblem):
                yield file
            elif file[0].endswith(CHANGES_SUFFIX):
                continue
            elif (real := os.path.realpath(file[1])) not in seen:
                seen.add(real)
                yield from _contents_of(*file)


def _files_in(top: str, folder: Path) -> Iterable[tuple[str, Path] | FileProblem]:
    found: list[tuple[str, Path] | FileProblem] = []

    def name_of(path: Path) -> str:
        return PurePosixPath(top, *path.relative_to(folder).parts).as_posix()

    def report(error: OSError) -> None:
        found.append(_unreadable(name_of(Path(error.filename)), error))

    for parent, folders, files in os.walk(folder, onerror=report):
        folders[:] = sorted(set(folders) - _SYSTEM_NAMES)
        for path in (Path(parent, name) for name in sorted(set(files) - _SYSTEM_NAMES)):
            words = "this is a link, and raftviz doesn't follow links inside folders"
            is_link = os.path.islink(path)  # noqa: PTH114 - never raises
            name = name_of(path)
            found.append(problem(name, ProblemCause.OTHER_FILE, words) if is_link else (name, path))
        if len(found) > MAX_FILES:
            return [_too_many(top)]
    return found


def _contents_of(name: str, path: Path) -> Iterator[FoundFile | FileProblem]:
    try:
        path.stat()
        if not path.is_file():  # Reading a named pipe could take forever.
            yield problem(name, ProblemCause.OTHER_FILE, "this isn't a regular file")
        elif path.suffix.lower() == ".zip":
            yield from _members_of(name, path)
        else:
            with path.open("rb") as file:
                yield FoundFile(name, iter(partial(file.read, CHUNK), b""))
    except (OSError, ScriptError) as error:
        yield _unreadable(name, error)


def _members_of(name: str, path: Path) -> Iterator[FoundFile | FileProblem]:
    if sum(member.chunks is not None for member in zip_members(name, path)) > MAX_FILES:
        yield _too_many(name)
        return
    for member in zip_members(name, path):
        inner = f"{name}/{member.path}"
        if member.path.endswith("/") or _SYSTEM_NAMES.intersection(member.path.split("/")):
            continue
        if member.chunks is None:
            yield problem(inner, ProblemCause.OTHER_FILE, "this is a link, not a file")
        else:
            yield FoundFile(inner, member.chunks)


def _too_many(name: str) -> FileProblem:
    words = f"there are more than {MAX_FILES:,} files here. Grade them in smaller batches"
    return problem(name, ProblemCause.LIMIT, words)


def _unreadable(name: str, error: OSError | ScriptError) -> FileProblem:
    if isinstance(error, OSError):
        return problem(
            name, ProblemCause.UNREADABLE, f"couldn't read this: {error.strerror or error}"
        )
    if isinstance(error, LimitError):
        words = (
            f"this archive is too large. The limits are {MAX_FILES:,} files, {MAX_UNPACKED:,} bytes, and "
            f"{MAX_RATIO} times its own size once it's extracted. Grade it in smaller batches"
        )
        return problem(name, ProblemCause.LIMIT, words)
    return problem(name, ProblemCause.UNREADABLE, error.message.replace(name, "this file", 1))
