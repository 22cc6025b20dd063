"""Turns logs that span several lines into ordinary rows.

Such a block has a line of indexes and a line of terms, or a line for each entry below the headings “Index” and “Term”.
"""

import re
from collections.abc import Iterator
from itertools import takewhile

import attrs

from raftviz.core.analysis.typed_names import NAME
from raftviz.core.analysis.typed_remarks import UNUSED_FIELD
from raftviz.core.analysis.typed_row import COMMAND_WORD, readable_row
from raftviz.core.analysis.typed_table import INDEX_WORD, ColumnKind, cells_in, kind_of_column
from raftviz.core.analysis.typed_text import (
    EXAMPLE,
    NUMBER,
    TextPiece,
    counts_up,
    numbers_in,
    pattern,
)

_KIND = (
    rf"(?P<index>{INDEX_WORD})|(?P<term>(?:log[ _]?)?terms?|log)|(?P<command>(?:{COMMAND_WORD})s?)"
)
_HEADING = pattern(rf"{_KIND}|(?P<name>{ColumnKind.NAME.value})")
_LABEL = pattern(rf"(?<![\w\#])(?:{_KIND})(?![\w\#])")
_CONTENTS = pattern(r"\b(?:(?:log[ _]?)?entr(?:y|ies)|(?:content|action|request)s?)\b")
"""These labels mean commands only if the log also has indexes and terms."""
_VARIABLE = pattern(
    rf"\W*(?:(?:{ColumnKind.TERM.value}|{ColumnKind.ROLE.value}|{UNUSED_FIELD})\s*[:=].*|(?:down|crashed)\W*)"
)
_EVENT_HEADING = pattern(r"\b(?:time|event|message)")
"""A table with such a heading is a log file."""
_NO_ENTRIES = pattern(r"(?:\W|_|empty|none)*")


@attrs.frozen
class _LabeledLine:
    """A line such as “S1 Term: 1 1 2”. ``kind`` is the name of a group in ``_KIND``."""

    owner: str
    kind: str
    values: TextPiece


@attrs.frozen
class _LogBlock:
    """The log of one server. ``owner`` is empty if the name stands above the block."""

    owner: str
    indexes: TextPiece
    terms: TextPiece


def without_blocks(lines: list[TextPiece]) -> tuple[list[TextPiece], list[TextPiece]]:
    """Return the lines with one row for each block, and the unread parts. Raises TypedLogError."""
    unread: list[TextPiece] = []
    parts = _paired_lines(lines, unread) or [*_listed_entries(lines, unread)]
    blocks = [part for part in parts if isinstance(part, _LogBlock)]
    rows: list[TextPiece] = []
    first_row, is_in_block = None, False
    for part in parts:
        if isinstance(part, TextPiece):
            if is_in_block and _VARIABLE.fullmatch(part.text):
                rows[-1] = attrs.evolve(rows[-1], text=f"{rows[-1].text} ({_bare(part.text)})")
            else:
                rows.append(part)
                is_in_block = False
            continue
        owner = part.owner
        if not (owner or is_in_block) and rows and _is_owner(rows[-1].text):
            owner = rows.pop().text
        if first_row is None:
            first_row = next((at for at, row in enumerate(rows) if _is_owner(row.text)), len(rows))
        name = f"{_bare(owner)}: " if owner else ""
        rows.append(TextPiece(name + _log_of(part), part.terms.line))
        is_in_block = True
    if indexes := _shared_indexes(blocks):
        rows.insert(first_row or 0, indexes)
    return rows, unread


def has_indexes(line: TextPiece) -> bool:
    """Return whether a line has the indexes of a block, or is the header of a table of entries."""
    kinds = {*map(_kind_of_heading, cells_in(line, line))}
    if "" not in kinds and kinds >= {"index", "term"}:
        return True
    labeled = _labeled(line)
    return labeled is not None and labeled.kind == "index" and bool(numbers_in(labeled.values.text))


def _bare(text: str) -> str:
    return text.strip(' \t\xa0|,;:="#*•-')


def _is_owner(text: str) -> bool:
    """Return whether a text has the name or the role of a server, but no log."""
    row = readable_row(TextPiece(re.sub(r"(?<=\w) ?\(.*\)", "", _bare(text)) + ":", 0))
    return bool(row and not row.has_log and (row.name or row.notes.keys() - {"term", "highest"}))


def _labeled(line: TextPiece) -> _LabeledLine | None:
    for label in reversed([*_LABEL.finditer(line.text)][:3]):
        owner, values = _bare(line.text[: label.start()]), line.text[label.end() :]
        has_words = label["index"] and not _NO_ENTRIES.fullmatch(re.sub(NUMBER, "", values))
        if not has_words and (not owner or _is_owner(owner)):
            piece = TextPiece(values, line.line, line.column + label.end())
            return _LabeledLine(owner, str(label.lastgroup), piece)
    return None


def _has_commands(labeled: list[tuple[TextPiece, _LabeledLine | None]], at: int) -> bool:
    """Return whether a line has the commands of a block."""
    line, found = labeled[at]
    if label := _CONTENTS.search(line.text):
        owner = _bare(line.text[: label.start()])
        for first in range(max(0, at - 2), at):
            near = labeled[first : first + 3]
            others = [other for piece, other in near if other and not _CONTENTS.search(piece.text)]
            is_block = {other.kind for other in others} == {"index", "term"}
            if is_block and owner in ("", others[0].owner):
                return True
    return found is not None and found.kind == "command"


def _paired_lines(lines: list[TextPiece], unread: list[TextPiece]) -> list[TextPiece | _LogBlock]:
    """Replace each line of indexes and its line of terms. The result is empty if the text has another form."""
    labeled = [(line, _labeled(line)) for line in lines]
    commands = [line for at, line in enumerate(lines) if _has_commands(labeled, at)]
    labeled = [pair for pair in labeled if pair[0] not in commands]
    indexes, terms = (
        {at: found for at, (_, found) in enumerate(labeled) if found and found.kind == kind}
        for kind in ("index", "term")
    )
    side = next((side for side in (1, -1) if all(at + side in terms for at in indexes)), 0)
    if not indexes or not side:
        return []
    first = min(indexes)
    has_owner = indexes[first].owner or any(_is_owner(line.text) for line, _ in labeled[:first])
    if len(indexes) == 1 and (len(terms) > 1 or not has_owner):
        return []  # These indexes stand above all logs.
    parts: list[TextPiece | _LogBlock] = []
    for at, (line, _) in enumerate(labeled):
        if at in indexes:
            index, term = indexes[at], terms[at + side]
            if index.owner and term.owner and not index.owner.startswith(term.owner):
                raise line.ambiguity(f"it's not clear which server this belongs to. {EXAMPLE}")
            parts.append(_LogBlock(index.owner or term.owner, index.values, term.values))
        elif at - side not in indexes:
            parts.append(line)
    unread += commands
    return parts


def _listed_entries(
    lines: list[TextPiece], unread: list[TextPiece]
) -> Iterator[TextPiece | _LogBlock]:
    """Yield the blocks in each table that has a line for each entry, and yield all other lines."""
    at = 0
    while at < len(lines):
        header, at = lines[at], at + 1
        headings = cells_in(header, header)
        kinds = [*map(_kind_of_heading, headings)]
        if kinds.count("index") > 1:
            kinds = [
                "" if _CONTENTS.fullmatch(cell) else _kind_of_heading(cell) for cell in headings
            ]
        has_whole_logs = numbers_in(header.text) or ColumnKind.LOG in map(kind_of_column, headings)
        if (
            has_whole_logs
            or _EVENT_HEADING.search(header.text)
            or not kinds.count("index") == kinds.count("term") == 1
        ):
            yield header
            continue
        entries = _entries_below(header, kinds, lines[at:])
        if not entries and not (at > 1 and _is_owner(lines[at - 2].text)):
            yield header
            continue
        logs: dict[str, list[dict[str, str]]] = {} if entries else {"": []}
        name = ""
        for entry in entries:
            name = entry.get("name") or name
            logs.setdefault(name, []).append(entry)
        for name, log in logs.items():
            number = lines[at + entries.index(log[0])].line if log else header.line
            indexes, terms = (
                TextPiece(" ".join(entry[kind] for entry in log), number)
                for kind in ("index", "term")
            )
            yield _LogBlock(name, indexes, terms)
        unread += [
            TextPiece(heading, header.line)
            for heading, kind in zip(headings, kinds, strict=True)
            if heading and kind in ("command", "")
        ]
        at += len(entries)


def _kind_of_heading(heading: str) -> str:
    found = _HEADING.fullmatch(heading)
    return str(found.lastgroup) if found else ""


def _entries_below(
    header: TextPiece, kinds: list[str], lines: list[TextPiece]
) -> list[dict[str, str]]:
    """Return the cells of each entry, by their kinds. Raises TypedLogError if a damaged row would end the table."""
    table = [dict(zip(kinds, _cells(line, header), strict=False)) for line in lines]
    entries = [*takewhile(_is_entry, table)]
    rest = table[len(entries) :]
    if (
        "name" in kinds
        and any(map(_is_entry, table))
        and any("term" in cells and NAME.match(f"{cells.get('name')}:") for cells in rest)
    ):
        raise lines[len(entries)].ambiguity(
            "each row in this table needs a server, plus whole numbers for the index and term"
        )
    return entries


def _cells(line: TextPiece, header: TextPiece) -> list[str]:
    cells = cells_in(line, header)
    return cells if cells[1:] else line.text.split()


def _is_entry(cells: dict[str, str]) -> bool:
    numbers = f"{cells.get('index')} {cells.get('term')}"
    has_numbers = bool(re.fullmatch(rf"{NUMBER} (?:[tT]?{NUMBER}|-)|-? -?", numbers))
    return has_numbers and (not cells.get("name") or bool(NAME.match(f"{cells['name']}:")))


def _log_of(block: _LogBlock) -> str:
    """Return the text of a block's terms, if they fit its indexes. Raises TypedLogError."""
    terms, count = block.terms, len(numbers_in(block.indexes.text))
    if _NO_ENTRIES.fullmatch(terms.text):
        return "-"
    numbers = re.split(r"(?i)[a-z]{2}", terms.text)[0]
    has_empty_cells = re.search(r"(?:[-–—_]|[,;\t]|\|\s*\|)\W*$", numbers)
    found = len(numbers_in(numbers))
    if found > count or (found < count and not has_empty_cells):
        raise terms.ambiguity(
            f"each index on line {block.indexes.line} needs one term. Write “-” where there's no entry"
        )
    return terms.text.lstrip(' :="')


def _shared_indexes(blocks: list[_LogBlock]) -> TextPiece | None:
    """Return the row of indexes for all logs, unless they begin at index 1. Raises TypedLogError."""
    longest: list[int] = []
    for block in blocks:
        numbers = numbers_in(block.indexes.text)
        if numbers and not counts_up(numbers):
            raise block.indexes.ambiguity("the indexes must count up, as in “index: 1 2 3”")
        if numbers and longest and numbers[0] != longest[0]:
            raise block.indexes.ambiguity(
                f"this log starts at index {numbers[0]}, but an earlier one starts at {longest[0]}. Start them "
                "all at the same index"
            )
        longest = max(longest, numbers, key=len)
    if not longest or longest[0] == 1:
        return None
    return TextPiece(f"index: {' '.join(map(str, longest))}", blocks[0].indexes.line)
