"""Quote the lines about Raft that the report does not explain.

The routine of healthy servers is omitted, and so is the level DEBUG, except in excerpts.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

import attrs

from raftviz.extras.report.reading.log_file import LogFile
from raftviz.extras.report.reading.log_levels import LogLevel
from raftviz.extras.report.reading.unknown_lines import SimilarLines, UnknownLines
from raftviz.system.plurals import counted

UNEXPLAINED = "Lines raftviz can't explain"

MOST_SHOWN = 8
"""The number of quotations in a terminal and in the window."""

_EXCERPT_LINES = 50
"""In a file of at most this length, a person has probably chosen each line."""


class Quotation(NamedTuple):
    """The first of some similar lines."""

    file: str
    similar: SimilarLines

    @property
    def place(self) -> str:
        """Where the line is, and how often it is repeated."""
        place, others = f"{self.file}:{self.similar.line}", self.similar.count - 1
        return f"{place} and at least {counted(others, 'similar line')}" if others else place


def quotations(files: Sequence[LogFile], *, is_explained: bool) -> list[Quotation]:
    """Return one quotation for each kind of line, the most serious first.

    ``is_explained`` says whether the recognized lines have led to a history or a problem.
    """
    found: dict[tuple[str, ...], Quotation] = {}
    for file in files:
        for similar in _kinds(file, is_explained=is_explained):
            first = Quotation(file.source.name, attrs.evolve(similar, count=0))
            found.setdefault(similar.words, first).similar.count += similar.count
    return sorted(found.values(), key=lambda quotation: quotation.similar.severity)


def _kinds(file: LogFile, *, is_explained: bool) -> Iterator[SimilarLines]:
    is_excerpt = file.line_count <= _EXCERPT_LINES
    recognized = UnknownLines()
    if is_excerpt and not is_explained and not file.pattern.is_own:
        for number, line in file.quotes.items():
            recognized.add(number, line, file.pattern)
    kinds = [*file.unknown.kinds(), *recognized.kinds()]
    for similar in sorted(kinds, key=lambda similar: similar.line):
        if is_excerpt or similar.severity < LogLevel.DEBUG:
            yield similar


def omission_notes(found: Sequence[Quotation]) -> list[str]:
    """Return a sentence about the quotations that are not shown, if there are any."""
    if len(found) <= MOST_SHOWN:
        return []
    more = counted(len(found) - MOST_SHOWN, "more kind")
    return [f"“raftviz report --json” lists {more} of unexplained lines."]
