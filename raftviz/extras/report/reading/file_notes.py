"""Sentences about single log files, which a report joins if they say the same about several files."""

from collections import defaultdict
from collections.abc import Container, Iterable
from typing import NamedTuple

from raftviz.extras.report.reading.source_names import some_names


class FileNote(NamedTuple):
    """A sentence, in three parts: the name of a file, and the words around it."""

    before: str
    file: str
    after: str

    def __str__(self) -> str:
        return "".join(self)


def file_note(form: str, file: str, **values: object) -> FileNote:
    """Fill in a template that has the field ``{file}``."""
    before, after = (part.format(file=file, **values) for part in form.split("{file}", 1))
    return FileNote(before, file, after)


def joined_notes(notes: Iterable[FileNote | str], files: Container[str]) -> list[str]:
    """Return the texts of notes. Join those that differ only in the name of one of these files."""
    groups: dict[tuple[str, str], list[str]] = defaultdict(list)
    for note in dict.fromkeys(notes):
        # If a sentence begins with the name, its verb would not fit several files.
        if isinstance(note, FileNote) and note.before and note.file in files:
            groups[note.before, note.after].append(note.file)
        else:
            groups[str(note), ""] = []
    return [f"{before}{some_names(names)}{after}" for (before, after), names in groups.items()]
