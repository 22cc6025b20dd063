"""Find out whether files, folders or zip archives contain the homework of students, and not logs."""

import os
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import islice
from pathlib import Path

from raftviz.files.document_kind import DocumentKind, kind_of_file
from raftviz.system.input_copy import InputName
from raftviz.system.input_errors import ScriptError

_MOST_NAMES = 2_000
"""This number of names decides what a folder or an archive contains."""


def contains_homework(paths: Sequence[InputName]) -> bool:
    """Return whether there is a file with homework, and not more logs than such files."""
    names = [name.lower() for path in paths for name in islice(_names(path), _MOST_NAMES)]
    homework = sum(DocumentKind.HOMEWORK.ending in name for name in names)
    return homework >= max(1, sum(DocumentKind.LOG.ending in name for name in names))


def _names(path: InputName) -> Iterator[str]:
    """Yield the names in a folder or a zip archive. For a file, yield the usual ending of its content."""
    if not isinstance(path, str):
        return
    if os.path.isdir(path):  # noqa: PTH112 - Path raises errors for invalid names
        for _, folders, files in os.walk(path):
            yield from (*files, *folders)
    elif path.lower().endswith(".zip") and os.path.isfile(path):  # noqa: PTH113 - never raises
        from raftviz.system.archives import zip_members  # noqa: PLC0415 - slow to import

        with suppress(ScriptError):  # the function that opens the archive reports the error
            yield from (member.path for member in zip_members(path, Path(path)))
    else:
        yield kind_of_file(path).ending
