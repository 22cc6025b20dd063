"""Finds the rows with logs in a typed text, such as a list or a table."""

import csv
import re
import unicodedata
from collections.abc import Iterator
from contextlib import suppress
from itertools import pairwise, takewhile

import attrs

from raftviz.core.analysis.typed_remarks import can_be_title, is_caption, split_remark
from raftviz.core.analysis.typed_row import (
    EXAMPLE,
    NUMBER,
    SERVER_WORD,
    TextPiece,
    numbers_in,
    pattern,
    readable_row,
)
from raftviz.system.input_errors import ScriptError

_SIGNS = str.maketrans("│┃、。’“”\ufeff", '||,.\'"" ')
RULER = pattern(
    r"[\s|:+]*(?:--|==|-:?\|)[\s|:+=-]*|[\s|\u2500-\u257f]*─[\s|\u2500-\u257f]*|\s*```\w*\s*|[\s*]+|sep=.|\s*[\[\]{}],?\s*"
)
_DECORATION = pattern(r"((?<![0-9]{2})\*\*|`|(?<![\w*])\*(?!\s))([^*`]+)\1")
_STARRED_ENTRY = pattern(r"\b(t?[0-9]+)\*(?!\w|\s*:)")
_BULLET = pattern(
    rf"""\s*(?:[•◦▪‣·*+>] | // | (?:[-–—]|[0-9]+[.)])
    (?=\s+(?:(?:leader|follower|down|crashed)\ )?[("\[]?
    (?:[a-su-z][0-9]*\b|{SERVER_WORD}|log|highest|(?:leader|follower)[^|]*:)))\s+"""
)
_DASH = pattern(r"\s*[-–—\#]\s+(?=\S)")
_DASH_AFTER_NAME = pattern(r"^(\s*[a-z][a-z ]*[0-9]*)\ [-–—]\ ")

_GAP = r"""[\s|,;:="'.()<>{}\[\]]"""
_INDEX_WORD = r"(?:(?:log|entry)[ _]?)?(?:index(?:es)?|indices|idx|slot|position)|\#|entry"
_INDEX_ROW = pattern(
    rf"""{_GAP}*(?:(?:{_INDEX_WORD}|(?P<label>{SERVER_WORD}|name|log|terms?))(?:{_GAP}|[/\\])*){{0,4}}
    (?P<numbers>(?:{NUMBER}(?:{_GAP}|-)*(?:(?:{_INDEX_WORD}){_GAP}*)?)*)"""
)
_TITLE = pattern(r"[^|;:]*:(?=\s[^:]*[|/;][^:]*$)")
_LABELS_AND_BULLET = pattern(
    rf"(?:\W*(?:{SERVER_WORD}|logs?|entries|terms))+\W*[-–—]\s+(?:follower\s+)?"
)
_COLUMNS = {
    "name": pattern(rf"{SERVER_WORD}(?:\ id)?|name|id|"),
    "log": pattern(r"(?:log|entries|terms|log\ entries)(?:\ \(.*\))?"),
    "term": pattern(r"(?:current[ _]?)?term"),
    "role": pattern(r"role|state|status"),
}


@attrs.define
class TypedLines:
    """The pieces of a text that can be rows, and what the other lines say."""

    pieces: list[TextPiece]
    indexes: TextPiece | None = None
    """The numbers of the columns."""
    unread: list[TextPiece] = attrs.field(factory=list)
    """The captions and remarks."""
    doubt: TextPiece | None = None
    """A line without entries that can mean an empty log, unless the rows have names."""


def split_lines(text: str) -> TypedLines:
    """Return the parts of a text. Only lines without words and numbers are left out. Raises ScriptError."""
    lines = [TextPiece(_plain(line), number) for number, line in enumerate(text.splitlines(), 1)]
    if all(line.text.startswith("\t") for line in lines if line.text.strip()):
        lines = [attrs.evolve(line, text=re.sub(r"^\t+", _spaces, line.text)) for line in lines]
    found = TypedLines([line for line in lines if line.text.strip(" \t\xa0,;|")])
    if len(found.pieces) > 1:
        found.pieces = [line for line in found.pieces if not RULER.fullmatch(line.text)]
    _remove_captions(found)
    found.pieces = _without_bullets(found.pieces)
    _remove_remarks(found)
    _remove_titles(found)
    if len(found.pieces) > 1:
        _read_header(found, lines)
    if logs := found.pieces:
        between = lines[logs[0].line : logs[-1].line]
        gaps = {second.line - first.line for first, second in pairwise(logs)}
        blank = [line for line in between if not line.text.strip() and len(gaps) > 1]
        cells = [
            line for line in lines[logs[0].line :] if re.fullmatch(r"[ ,;|\t]*[,;|\t] *", line.text)
        ]
        dashes = [line for line in lines if line.text.strip() == "--"]
        labels = [
            line for line in logs[1:] if re.fullmatch(r"(?i)\W*(?:log|server|terms)\W*", line.text)
        ]
        found.doubt = next(iter(cells + blank + dashes + labels), None)
    logs = [line for line in logs if not _lacks_log(line)]
    if len(logs) == 1 and not (found.pieces[1:] and all(map(_has_name, found.pieces))):
        at = found.pieces.index(logs[0])
        found.pieces[at : at + 1] = _split_line(logs[0])
        _remove_captions(found)
        if found.pieces and not found.indexes and (first := _labeled_indexes(found.pieces[0])):
            _remove_indexes(found, first)
    return found


def _spaces(found: re.Match[str]) -> str:
    return " " * len(found[0])


def _plain(line: str) -> str:
    """Replace full-width signs, indexes of names and the marks of Markdown. Each character keeps its column."""
    line = re.sub(
        r"[\uff01-\uff5e\u3000]|(?<=[^\W\d])[₀-₉]+",
        lambda sign: unicodedata.normalize("NFKC", sign[0]),
        line.translate(_SIGNS),
    )
    return _DECORATION.sub(lambda marked: marked[2].center(len(marked[0])), line)


def _remove_captions(found: TypedLines) -> None:
    """Remove the prose above and below the logs."""
    pieces = found.pieces
    while pieces and is_caption(pieces[0]) and not _has_only_logs(pieces[0]):
        found.unread.append(pieces.pop(0))
    while pieces and is_caption(pieces[-1]) and not _has_only_logs(pieces[-1]):
        found.unread.append(pieces.pop())


def _remove_titles(found: TypedLines) -> None:
    """Remove the words above or before a line that has all logs. There, they cannot be the row of a server."""
    titles = [*takewhile(_is_title, found.pieces)]
    rest = found.pieces[len(titles) :]
    logs = [line for line in rest if not _lacks_log(line)]
    if len(logs) != 1:
        return
    line, start = logs[0], _TITLE.match(logs[0].text)
    if start and _is_title(title := attrs.evolve(line, text=start[0])):
        titles.append(title)
        rest[rest.index(line)] = TextPiece(
            line.text[start.end() :], line.line, line.column + start.end()
        )
    if titles and len([*_split_line(line)]) > 1:
        found.pieces = rest
        found.unread += titles


def _is_title(piece: TextPiece) -> bool:
    return can_be_title(piece) and not _labeled_indexes(piece)


def _labeled_indexes(piece: TextPiece) -> re.Match[str] | None:
    numbered = _INDEX_ROW.fullmatch(piece.text)
    return numbered if re.search(_INDEX_WORD, piece.text, re.IGNORECASE) else None


def _remove_remarks(found: TypedLines) -> None:
    """Remove the prose at the end of each line, and the stars that mark entries."""
    for at, line in enumerate(found.pieces):
        text, stars = _STARRED_ENTRY.subn(r"\1 ", line.text)
        found.pieces[at] = attrs.evolve(line, text=text)
        row, remark = split_remark(found.pieces[at])
        if stars:
            found.unread.append(TextPiece("*", line.line))
        if remark and not _has_only_logs(found.pieces[at]):
            found.pieces[at] = row
            found.unread.append(TextPiece(remark, line.line))


def _has_only_logs(line: TextPiece) -> bool:
    """Return whether each part of a line is a log. Its labels can make such a line look like prose."""
    with suppress(ScriptError):
        rows = map(readable_row, _split_line(*_without_bullets([line])))
        return all(row and row.has_log for row in rows)
    return False


def _has_name(line: TextPiece) -> bool:
    row = readable_row(line)
    return row is not None and bool(row.name)


def _lacks_log(line: TextPiece) -> bool:
    """Return whether a line has only notes or labels. A name alone stands for an empty log."""
    row = readable_row(line)
    return row is not None and not row.has_log and (bool(row.notes) or not row.name)


def _without_bullets(pieces: list[TextPiece]) -> list[TextPiece]:
    """Remove bullets, and dashes after names. A dash can also be a missing entry, unless each line has it."""
    if (
        len(pieces) > 2
        and _lacks_log(pieces[0])
        and all(_DASH.match(row.text) for row in pieces[1:])
        and not _DASH.match(pieces[0].text)
    ):
        return [*_without_bullets(pieces[:1]), *_without_bullets(pieces[1:])]
    if len(pieces) > 1 and all(_DASH_AFTER_NAME.match(piece.text) for piece in pieces):
        return [
            attrs.evolve(piece, text=_DASH_AFTER_NAME.sub(r"\1 : ", piece.text)) for piece in pieces
        ]
    has_dashes = len(pieces) > 1 and all(_DASH.match(piece.text) for piece in pieces)
    is_list = has_dashes and any(re.match(r"\W*[0-9]|#", piece.text) for piece in pieces)
    bullets = ((_DASH if is_list else _BULLET).match(piece.text) for piece in pieces)
    return [
        TextPiece(piece.text[bullet.end() :], piece.line, bullet.end() + 1) if bullet else piece
        for piece, bullet in zip(pieces, bullets, strict=True)
    ]


def _cells(line: TextPiece, header: TextPiece) -> list[str]:
    """Split a line of a table at the sign that its header uses."""
    sign = next((sign for sign in "|\t;," if sign in header.text), None)
    text = line.text.strip(" ")
    if sign is None:
        return re.split(r"\s{2,}" if "  " in header.text.strip() else r"\s+", text)
    if sign == "|":
        text = text.removeprefix("|")
    if header.text.rstrip(" ").endswith(sign):
        text = text.removesuffix(sign)
    return [cell.strip() for cell in next(csv.reader([text], delimiter=sign))]


def _column_of(cell: str) -> str | None:
    return next((kind for kind, words in _COLUMNS.items() if words.fullmatch(cell)), None)


def _read_header(found: TypedLines, lines: list[TextPiece]) -> None:
    """Remove the header of a table, and turn each other line into an ordinary row."""
    header, *rest = found.pieces
    cells = _cells(header, header)
    columns = [_column_of(cell) for cell in cells]
    numbered = _INDEX_ROW.fullmatch(header.text)
    is_name_and_log = (
        {*columns} in ({"name", "log"}, {"name", "term"})
        and "name" not in columns[1:]
        and columns.count("term") < 2
    )
    if numbered and numbered["numbers"]:
        below = next(line for line in lines[header.line :] if line.text.strip())
        longest = max((len(row.entries) for row in map(readable_row, rest) if row), default=0)
        is_table = "|" in below.text or len(cells) > 1 or len(numbers_in(header.text)) >= longest
        is_ruled = bool(is_table and "|" in header.text and RULER.fullmatch(below.text))
        if _labeled_indexes(header) or _numbers_columns(numbered, rest, is_ruled=is_ruled):
            _remove_indexes(found, numbered)
    elif (
        _labeled_indexes(header)
        and len(cells) < 3
        and "term" not in columns
        and all(map(_has_name, rest))
    ):
        found.unread.append(found.pieces.pop(0))
    elif is_name_and_log and not any(re.match(r"[| ]*[0-9]+(?![0-9:])", row.text) for row in rest):
        found.pieces = rest
    elif len({*columns}) > 1 and all(columns) and ("term" in columns or columns.count("log") < 2):
        found.pieces = [_from_columns(row, header, columns) for row in rest]
    elif (
        len(cells) > 2
        and re.fullmatch(f"{_INDEX_WORD}|", cells[0], re.IGNORECASE)
        and not _has_name(header)
    ):
        _transpose(found, cells[1:])


def _remove_indexes(found: TypedLines, numbered: re.Match[str]) -> None:
    header = found.pieces.pop(0)
    column = header.column + numbered.start("numbers")
    found.indexes = TextPiece(numbered["numbers"], header.line, column)


def _numbers_columns(numbered: re.Match[str], rows: list[TextPiece], *, is_ruled: bool) -> bool:
    """Return whether a first row of numbers is a header, although it lacks the word “index”."""
    if ":" in numbered["numbers"] or not counts_up(numbers_in(numbered["numbers"])):
        return False
    if word := numbered["label"]:
        # If another row begins in the same way, the word belongs to a log.
        start = numbered.string[: numbered.start("numbers")].lower().lstrip().rstrip("([{<")
        if any(
            re.match(rf"\W*{re.escape(start)}\W*(?:[0-9]|empty|$)", row.text.lower())
            for row in rows
        ):
            return False
        if _column_of(word) == "name":
            return True
    name = pattern(r'[\s|("\[]*(?!t[0-9]|highest|max|current|term|the|empty|none)[a-z]')
    followers = [row for row in rows if "leader" not in row.text.lower()]
    stands_out = word or (numbered.string.startswith("   ") and not rows[0].text.startswith(" "))
    ending = re.search(r"[-)}>](?=\W*$)", numbered.string)
    ends_like_log = ending and any(ending[0] in row.text for row in rows)
    return (
        (is_ruled and not ends_like_log)
        or (bool(followers or (stands_out and rows[2:])) and all(map(_has_name, followers)))
        or (
            any(name.match(row.text) for row in rows)
            and not any(re.match(r"\W*t?[0-9]", row.text) for row in rows)
        )
    )


def counts_up(numbers: list[int]) -> bool:
    """Return whether each of some numbers is one more than the previous one."""
    return bool(numbers) and numbers == [*range(numbers[0], numbers[0] + len(numbers))]


def _from_columns(row: TextPiece, header: TextPiece, columns: list[str | None]) -> TextPiece:
    """Return a row of a table whose columns are the name, the log, the term and the role."""
    cells = _cells(row, header)
    if len(cells) != len(columns) or len({*columns}) < len(columns):
        raise row.error(f"this row does not fit the columns in line {header.line}. {EXAMPLE}")
    parts = dict(zip(columns, cells, strict=True))
    log = parts["log"] if "log" in parts else parts.pop("term", "")
    term = f"term {parts['term']}" if parts.get("term") else ""
    name = f"{parts['name']}: " if "name" in parts else ""
    return attrs.evolve(row, text=f"{name}{log or '-'} ({parts.get('role', '')} {term})")


def _transpose(found: TypedLines, names: list[str]) -> None:
    """Read a table that has a column for each server, and a row for each index."""
    header, *rest = found.pieces
    table = [_cells(row, header) for row in rest]
    has_signs = bool(re.search(r"[|\t;,]", header.text))
    for row, cells in zip(rest, table, strict=True):
        if len(cells) > len(names) + 1 or (len(cells) <= len(names) and not has_signs):
            raise row.error(
                f"this row needs a cell for each server in line {header.line}. Write “-” for no entry"
            )
        cells.extend([""] * (len(names) + 1 - len(cells)))
    indexes, *logs = zip(*table, strict=True)
    if not all(index.isdigit() for index in indexes):
        raise header.error(f"the first column of this table must have the indexes. {EXAMPLE}")
    found.indexes = attrs.evolve(rest[0], text=" ".join(indexes))
    found.pieces = [
        attrs.evolve(header, text=f"{name}: " + " | ".join(cell or "-" for cell in log))
        for name, log in zip(names, logs, strict=True)
    ]


def _introduces_name(piece: TextPiece) -> bool:
    """Return whether a piece belongs to the name after it, like “leader” in “leader S1: 1 2”."""
    row = (
        readable_row(piece)
        if re.fullmatch(r"(?:\D*\w|\W*leader\D*[0-9]+)\s+", piece.text)
        else None
    )
    return row is not None and not row.name and not row.has_log


def _split_line(line: TextPiece) -> Iterator[TextPiece]:
    """Yield the logs of a single line. Names, one kind of sign, or brackets separate them."""
    text = line.text
    if gap := re.search(r"[|/;]\s*[|/;]", text):
        raise line.error("a log is missing here. Write “-” for an empty log", gap.start() + 1)
    signs = list(re.finditer(r"[|;]|/(?![a-z]\s?[=←<])(?!(?:highest|max))", text))
    names = list(
        re.finditer(
            rf"""(?i)(?<=[\s,;|/])(?=["']?(?:(?:s|{SERVER_WORD} ?)[0-9]+\b|\([a-z]\)|(?:(?:server|node) )?[a-z]: |follower ?[0-9]*:))""",
            text,
        )
    )
    groups = list(re.finditer(r"(?<=[^a-z][\])}])[\s,]*(?=[\[{]|\([0-9)])", text))
    cuts = sorted(signs + names, key=re.Match.start) if signs or names else groups
    if len({sign[0] for sign in signs if re.match(r"\W*[0-9]", text[sign.end() :])}) > 1:
        raise line.error(
            f"the logs need the same separator between them. {EXAMPLE}", signs[-1].start()
        )
    if cuts is groups and re.fullmatch(r"\W*(?:\([0-9]+, ?[0-9]+\)\W*){2,}", text):
        raise line.error(f"each pair can be a log or an entry. {EXAMPLE}")
    if not cuts and len({*re.findall(r"""[0-9]["']?(\s+)(?=["']?[0-9])""", text)}) > 1:
        raise line.error(f"this line can be one log or several. {EXAMPLE}")
    start = 0
    for end, after in [*(cut.span() for cut in cuts), (len(text), 0)]:
        piece = TextPiece(text[start:end], line.line, line.column + start)
        is_role = (
            text.startswith("(", end)
            and re.fullmatch(r"\s*[^\W\d]+ ?[0-9]+ ", piece.text)
            and _has_name(piece)
        )
        if end == after and (is_role or _introduces_name(piece)):
            continue
        if piece.text.strip() and not (end == after and _LABELS_AND_BULLET.fullmatch(piece.text)):
            yield piece
        start = after
