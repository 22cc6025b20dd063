"""Turns a table into ordinary rows of typed logs. Its header decides what the cells of each column mean."""

import csv
import re
from enum import Enum

import attrs

from raftviz.core.analysis.typed_facts import CRASH_WORD, stated_facts
from raftviz.core.analysis.typed_names import NAME, SERVER_WORD
from raftviz.core.analysis.typed_remarks import UNUSED_FIELD
from raftviz.core.analysis.typed_row import readable_row
from raftviz.core.analysis.typed_text import (
    EXAMPLE,
    NUMBER,
    TextPiece,
    counts_up,
    numbers_in,
    pattern,
)

INDEX_WORD = r"(?:(?:log|entry)[ _]?)?(?:index(?:es)?|indices|idx|slot|position)|\#|entry"


class ColumnKind(Enum):
    """What a column contains, with the pattern of its heading."""

    NAME = rf"{SERVER_WORD}s?(?:[ _]?(?:id|name|number|no\.?|\#))?|name|id"
    LOG = r"(?:log\ entries|log\ terms|log|entries|terms)(?:\ \(.*\))?"
    TERM = r"(?:(?:current|curr?\.?)[ _-]?)?term"
    ROLE = r"role|state|status"
    INDEX = rf"(?:(?:{INDEX_WORD}|log|[ei])[ _=]?)?\[?{NUMBER}\]?(?:\ +{NUMBER})*"
    UNUSED = r".*"


_HEADING = pattern(
    rf"""(?:{ColumnKind.NAME.value}|{ColumnKind.TERM.value}|{UNUSED_FIELD}|{ColumnKind.LOG.value}
    | (?:{INDEX_WORD})\ {NUMBER}(?!\ +[0-9]))(?!\S) | \S+"""
)
_CELL = pattern(rf"(?:^\ *(?:{SERVER_WORD}|follower)\ )?(?:\[[^\]]*\](?!\S)|\S+)")
_WIDE_CELL = pattern(r"\S+(?:\ \S+)*")
_LOG_LABEL = pattern(rf"(?:{INDEX_WORD}|logs?|entries|terms)?\W*")
_LOG_TITLE = pattern(r"\W*(?:log|entry|index)\W+(?:entry|entries|terms|term\ +[0-9])")
"""Several words that together describe the entries, and have no columns of their own."""
_REMARK_HEADING = pattern(r"(?:(?:remark|note|comment)s?)?")
_EMPTY_CORNER = "?"
"""Stands for the missing heading of the names in a table without signs."""
_LOG_KINDS = {ColumnKind.LOG, ColumnKind.INDEX}


@attrs.frozen
class TypedTable:
    """The headings of a table with their kinds, and the place and the cells of each server."""

    header: TextPiece
    headings: list[str]
    kinds: list[ColumnKind]
    servers: list[tuple[TextPiece, list[str]]]

    @property
    def indexes(self) -> TextPiece | None:
        """The numbers above the entries."""
        text = " ".join(self._cells_of(ColumnKind.INDEX, self.headings))
        return attrs.evolve(self.header, text=text) if text else None

    @property
    def unread(self) -> list[TextPiece]:
        """The headings of the columns that the answers do not use, or their cells if they have no heading."""
        return [
            attrs.evolve(line, text=text)
            for line, cells in self.servers
            for heading, kind, cell in zip(self.headings, self.kinds, cells, strict=True)
            if kind is ColumnKind.UNUSED and cell
            for text in _read_other_cell(heading, cell)[1]
        ]

    @property
    def rows(self) -> list[TextPiece]:
        """An ordinary row for each server."""
        return [attrs.evolve(line, text=self._row_text(cells)) for line, cells in self.servers]

    def _cells_of(self, wanted: ColumnKind, cells: list[str]) -> list[str]:
        return [cell for kind, cell in zip(self.kinds, cells, strict=True) if kind is wanted]

    def _row_text(self, cells: list[str]) -> str:
        name = "".join(f"{cell}: " for cell in self._cells_of(ColumnKind.NAME, cells))
        log = self._cells_of(ColumnKind.INDEX, cells) or self._cells_of(ColumnKind.LOG, cells)
        terms = [cell for cell in self._cells_of(ColumnKind.TERM, cells) if cell.strip("-–—?")]
        notes = [
            *self._cells_of(ColumnKind.ROLE, cells),
            *(f"current term {term.lstrip('tT')}" for term in terms),
        ]
        for heading, kind, cell in zip(self.headings, self.kinds, cells, strict=True):
            facts = _read_other_cell(heading, cell)[0] if kind is ColumnKind.UNUSED else []
            notes += [fact for fact in facts if fact.split()[0] not in " ".join(notes).lower()]
        return (
            name + " | ".join(cell or "-" for cell in log) + "".join(f" ({note})" for note in notes)
        )


def _read_other_cell(heading: str, cell: str) -> tuple[list[str], list[str]]:
    """Return the facts in a cell of an unused column, and the texts that stand for its unread parts."""
    facts, unread = stated_facts(cell)
    if facts and _REMARK_HEADING.fullmatch(heading):
        return facts, unread
    return [], [cell if CRASH_WORD.search(cell) else heading or cell]


def kind_of_column(heading: str) -> ColumnKind:
    """Return what the cells below a heading contain."""
    return next(kind for kind in ColumnKind if pattern(kind.value).fullmatch(heading.rstrip(":")))


def cells_in(line: TextPiece, header: TextPiece) -> list[str]:
    """Split a line of a table at the sign that its header uses."""
    sign, text = _sign_in(header), line.text.strip(" ")
    if sign is None:
        return re.split(r"\s{2,}" if "  " in header.text.strip() else r"\s+", text)
    if sign == "|" and header.text.lstrip().startswith(sign):
        text = text.removeprefix("|")
    if header.text.rstrip(" ").endswith(sign):
        text = text.removesuffix(sign)
    cells = next(csv.reader([text], delimiter=sign, skipinitialspace=True))
    # pandas writes “2.0” in a column that has empty cells.
    return [re.sub(r"^([0-9]+)\.0$", r"\1", cell.strip()) for cell in cells]


def _sign_in(header: TextPiece) -> str | None:
    return next((sign for sign in "|\t;," if sign in header.text), None)


def _spaced_headings(header: TextPiece) -> list[re.Match[str]]:
    """Find the headings in a line without signs. A word such as “index” before the numbers has no column."""
    headings = [*_HEADING.finditer(header.text)]
    if any(kind_of_column(heading[0]) is ColumnKind.INDEX for heading in headings):
        return headings[:1] + [
            heading for heading in headings[1:] if not _LOG_LABEL.fullmatch(heading[0])
        ]
    return [*_WIDE_CELL.finditer(header.text)] if "  " in header.text.strip() else headings


def _headings(header: TextPiece) -> list[str]:
    if _sign_in(header):
        return cells_in(header, header)
    return [heading[0] for heading in _spaced_headings(header)]


def is_header(line: TextPiece) -> bool:
    """Return whether a line has only known headings, which together can look like a caption."""
    headings = [
        text for text in _headings(line) if text and not pattern(UNUSED_FIELD).fullmatch(text)
    ]
    kinds = {*map(kind_of_column, headings)}
    return ColumnKind.UNUSED not in kinds and bool(kinds & _LOG_KINDS) and len(kinds) > 1


def is_table_row(line: TextPiece, header: TextPiece) -> bool:
    """Return whether a line begins with a cell that names a server. Its other cells can look like prose."""
    cells = cells_in(line, header) if _sign_in(header) else []
    has_cells = len(cells) >= len(cells_in(header, header)) or any(map(str.isdigit, cells[1:]))
    is_below_header = ColumnKind.NAME in map(kind_of_column, _headings(header)) or is_header(header)
    return bool(
        is_below_header and has_cells and cells and NAME.match(f"{cells[0]}:") and any(cells[1:])
    )


def _kinds_of(headings: list[str], table: list[list[str]]) -> list[ColumnKind]:
    """Return the kind of each column. The names can lack a heading, and “Log” can span several columns."""
    kinds = [*map(kind_of_column, headings)]
    if ColumnKind.NAME not in kinds and kinds[0] is not ColumnKind.INDEX:
        has_words = not all(re.fullmatch(r"[tT]?[0-9]*", cells[0]) for cells in table)
        if kinds[0] is ColumnKind.UNUSED or (has_words and ColumnKind.INDEX in kinds):
            kinds[0] = ColumnKind.NAME
    for at, heading in enumerate(headings):
        if at and not heading and kinds[at - 1] is ColumnKind.LOG:
            kinds[at] = ColumnKind.LOG
        elif kinds[at] is ColumnKind.LOG and ColumnKind.INDEX in kinds:
            kinds[at] = ColumnKind.UNUSED
    if not {*kinds} & {*_LOG_KINDS, ColumnKind.UNUSED} and ColumnKind.TERM in kinds:
        at = kinds.index(ColumnKind.TERM)
        has_logs = any(numbers_in(" ".join(cells[at:]))[1:] for cells in table)
        if has_logs or (len(kinds) == 2 and headings[at].lower() == "term"):
            kinds[at] = ColumnKind.LOG
    return kinds


def _cells_below(line: TextPiece, header: TextPiece) -> list[str]:
    """Split a row. Without signs, only its alignment with the headings can show an empty cell."""
    if _sign_in(header):
        return cells_in(line, header) or [""]
    headings = _spaced_headings(header)
    is_wide = "  " in header.text.strip() and not numbers_in(header.text)
    cells = [*(_WIDE_CELL if is_wide else _CELL).finditer(line.text)]
    aligned = [
        next(
            (
                cell[0]
                for cell in cells
                if cell.start() < heading.end() and heading.start() < cell.end()
            ),
            "",
        )
        for heading in headings
    ]
    texts = [cell[0] for cell in cells]
    if "  " in line.text.strip() and [*filter(None, aligned)] == texts:
        return aligned
    return texts or [""]


def table_below(header: TextPiece, lines: list[TextPiece]) -> TypedTable | None:
    """Return a table with a row for each server, or None if the rows need no header. Raises TypedLogError."""
    if not _sign_in(header) and header.text.startswith("  ") and not lines[0].text.startswith(" "):
        header = attrs.evolve(header, text=_EMPTY_CORNER + header.text[1:])
    headings, table = _headings(header), [_cells_below(line, header) for line in lines]
    if len(headings) < 2 or _LOG_TITLE.match(header.text):
        return None
    kinds = _kinds_of(headings, table)
    if len({*kinds}) < 2 or _can_be_row(header, kinds, table):
        return None
    if ColumnKind.INDEX in kinds:
        if not _has_more_than_entries(header, kinds, table):
            return None
    elif ColumnKind.LOG not in kinds:
        if ColumnKind.TERM in kinds and kind_of_column(headings[0]) is ColumnKind.NAME:
            raise header.ambiguity(
                "this table has no logs. Name their column “Log”, or number the columns that hold entries"
            )
        return None
    elif (
        {*kinds} == {ColumnKind.NAME, ColumnKind.LOG}
        and kinds[0] is ColumnKind.NAME
        and not _is_numbered(table)
    ):
        return None
    if kinds.count(ColumnKind.NAME) > 1 or kinds.count(ColumnKind.TERM) > 1:
        raise header.error(f"two columns in this table mean the same thing. {EXAMPLE}")
    servers = [
        (line, _fitted(cells, kinds, line, header))
        for line, cells in zip(lines, table, strict=True)
    ]
    return TypedTable(header, headings, kinds, servers)


def _can_be_row(header: TextPiece, kinds: list[ColumnKind], table: list[list[str]]) -> bool:
    """Return whether a first line describes a server, like “S1, leader, 1, 2” or “Server 1 2 3 down”."""
    headings = _headings(header)
    corner, starts = headings[0].lower(), [cells[0].lower() for cells in table]
    if (corner and corner in starts) or (
        kinds[0] is ColumnKind.INDEX and kinds[-1] is not ColumnKind.TERM
    ):
        return True
    unknown = [text for text in headings if kind_of_column(text) is ColumnKind.UNUSED]
    if numbers_in(" ".join(unknown)):
        return True
    has_name_heading = kind_of_column(corner) is ColumnKind.NAME
    if has_name_heading and _sign_in(header):
        return False
    if kinds[1] is ColumnKind.INDEX and any(start.startswith(f"{corner} ") for start in starts):
        return kinds[-1] is ColumnKind.INDEX or not is_header(header)
    rows = [readable_row(TextPiece(text, 0)) for text in unknown]
    numbers = numbers_in(header.text)
    has_indexes = counts_up(numbers) and (len(numbers) > 1 or has_name_heading)
    return any(row and (row.name or row.has_log or row.notes) for row in rows) or (
        bool(numbers) and not has_indexes
    )


def _is_numbered(table: list[list[str]]) -> bool:
    """Return whether the first cell of each row has another number, and at most a note beside it."""
    numbers = [re.fullmatch(r"\#?([0-9]+)(?: ?\(\D*\))?", cells[0]) for cells in table]
    return len({number[1] for number in numbers if number}) == len(table) and any(
        cells[1:] for cells in table
    )


def _has_more_than_entries(
    header: TextPiece, kinds: list[ColumnKind], table: list[list[str]]
) -> bool:
    """Return whether the words beside some indexes have columns that could be taken for entries."""
    headings = _headings(header)
    is_full = any(len(cells) >= len(kinds) for cells in table)
    has_name_heading = ColumnKind.NAME in map(kind_of_column, headings)
    has_facts = any(
        kind not in (ColumnKind.NAME, ColumnKind.INDEX) and not _LOG_LABEL.fullmatch(heading)
        for heading, kind in zip(headings, kinds, strict=True)
    )
    firsts = [int(cells[0]) for cells in table if re.fullmatch(NUMBER, cells[0])]
    counts_rows = len(firsts) == len(table) and counts_up(firsts) and firsts[0] < 2
    if kinds[0] is ColumnKind.TERM and ColumnKind.NAME not in kinds and counts_rows and is_full:
        raise header.ambiguity(
            "the first column could be servers or terms. Start each row with a name, such as “S1”"
        )
    if not has_facts:
        if not has_name_heading:
            return counts_rows and is_full and kinds[0] is ColumnKind.NAME
        return _is_numbered([cells[kinds.index(ColumnKind.NAME) :] or [""] for cells in table])
    if has_name_heading and not (is_full or _sign_in(header)):
        raise header.ambiguity(
            "it's not clear which cells go with these headings. Separate the cells with commas"
        )
    return is_full or has_name_heading


def _fitted(
    cells: list[str], kinds: list[ColumnKind], line: TextPiece, header: TextPiece
) -> list[str]:
    """Return a cell for each column. Only a log at the end of a row can have fewer or more cells."""
    last, sign = len(kinds) - 1, _sign_in(header)
    if kinds[last] is ColumnKind.LOG and sign and cells[last:]:
        return [*cells[:last], " | ".join(cells[last:])]
    if any(cells[len(kinds) :]) or {*kinds[len(cells) :]} - _LOG_KINDS:
        raise line.ambiguity(f"this row doesn't match the columns on line {header.line}. {EXAMPLE}")
    return (cells + [""] * len(kinds))[: len(kinds)]


def transposed_table(header: TextPiece, lines: list[TextPiece]) -> TypedTable:
    """Return a table that has a column for each server, and a row for each index. Raises TypedLogError."""
    names = cells_in(header, header)
    table = [cells_in(line, header) for line in lines]
    for line, cells in zip(lines, table, strict=True):
        if len(cells) > len(names) or (len(cells) < len(names) and not _sign_in(header)):
            raise line.error(
                f"this row needs a cell for each server on line {header.line}. Write “-” where there's no entry"
            )
        cells.extend([""] * (len(names) - len(cells)))
    headings, *servers = ([*column] for column in zip(names, *table, strict=True))
    kinds = [ColumnKind.NAME, *map(kind_of_column, headings[1:])]
    is_known = all(
        kind in (ColumnKind.INDEX, ColumnKind.TERM, ColumnKind.ROLE)
        or pattern(UNUSED_FIELD).fullmatch(heading)
        for heading, kind in zip(headings[1:], kinds[1:], strict=True)
    )
    if not is_known or ColumnKind.INDEX not in kinds:
        raise header.error(f"the first column of this table must list the indexes. {EXAMPLE}")
    return TypedTable(lines[0], headings, kinds, [(header, cells) for cells in servers])
