"""Finds the rows with logs in a typed text, such as a list or a table."""

import re
import unicodedata
from collections.abc import Iterator
from contextlib import suppress
from itertools import pairwise, takewhile

import attrs

from raftviz.core.analysis.typed_blocks import without_blocks
from raftviz.core.analysis.typed_facts import with_plain_facts, without_marked_remarks
from raftviz.core.analysis.typed_names import NAME_LIST, SERVER_WORD
from raftviz.core.analysis.typed_remarks import can_be_title, is_caption, without_remarks
from raftviz.core.analysis.typed_row import COMMAND_WORD, readable_row
from raftviz.core.analysis.typed_table import (
    INDEX_WORD,
    ColumnKind,
    TypedTable,
    cells_in,
    is_header,
    is_table_row,
    kind_of_column,
    table_below,
    transposed_table,
)
from raftviz.core.analysis.typed_text import (
    EXAMPLE,
    NUMBER,
    TextPiece,
    TypedLogError,
    counts_up,
    numbers_in,
    pattern,
)

_SIGNS = str.maketrans("│┃、。’“”\ufeff⟨⟩〈〉", '||,.\'"" <><>')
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
_DASH_AFTER_NAME = pattern(r"^(\s*[a-z][a-z #]*[0-9]*)\ [-–—]\ ")

_GAP = r"""[\s|,;:="'.()<>{}\[\]]"""
_INDEX_ROW = pattern(
    rf"""{_GAP}*(?:(?:{INDEX_WORD}|(?P<label>{SERVER_WORD}|name|log|terms?))(?:{_GAP}|[/\\])*){{0,4}}
    (?P<numbers>(?:{NUMBER}(?:{_GAP}|-)*(?:(?:{INDEX_WORD}){_GAP}*)?)*)"""
)
_TITLE = pattern(r"[^|;:]*:(?=\s[^:]*[|/;][^:]*$)")
_LABELS_AND_BULLET = pattern(
    rf"(?:\W*(?:{SERVER_WORD}|logs?|entries|terms))+\W*[-–—]\s+(?:follower\s+)?"
)
_TWO_COMMANDS = pattern(r"[0-9]\ ?\([a-z][^()]*\)[\s,;|]*t?[0-9]+\ ?\([a-z]")
_TWO_TRIPLES = pattern(r"(?:\([0-9]+,\ ?[0-9]+,\ ?[a-z][^()]*\)[\s,]*){2}")
_SHORT_LOG_WITH_REMARK = pattern(r"\([0-9]+,\ ?[0-9]+,\ ?[a-z][a-z\ -]*\)")
_PART = rf"\ ?(?:term|index|idx|{COMMAND_WORD})\ ?"
_LEGEND = pattern(rf"\D*[(<\[{{]{_PART}(?:,{_PART}){{1,2}}[)>\]}}]\D*")
_FIRST_NUMBER = pattern(
    rf"""[\s|"]*(?:(?P<role>follower|leader|candidate|log)\ )?(?P<number>{NUMBER})(?P<gap>[\s,;|="]+|$)(?![:\s])"""
)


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
    has_guessed_names: bool = False
    """Whether the first numbers of the rows were taken for names only because the terms would otherwise fall."""


def split_lines(text: str) -> TypedLines:
    """Return the parts of a text. Only lines without words and numbers are left out. Raises TypedLogError."""
    lines = [TextPiece(_plain(line), number) for number, line in enumerate(text.splitlines(), 1)]
    if all(line.text.startswith("\t") for line in lines if line.text.strip()):
        lines = [attrs.evolve(line, text=re.sub(r"^\t+", _spaces, line.text)) for line in lines]
    found = TypedLines([line for line in lines if line.text.strip(" \t\xa0,;|")])
    if len(found.pieces) > 1:
        found.pieces = [line for line in found.pieces if not RULER.fullmatch(line.text)]
    found.unread += [line for line in found.pieces if _LEGEND.fullmatch(line.text)]
    found.pieces, unread = without_blocks(
        [line for line in found.pieces if line not in found.unread]
    )
    found.unread += unread
    _simplify_facts(found)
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
    _mark_server_numbers(found)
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


def _simplify_facts(found: TypedLines) -> None:
    """Reduce each remark that states a fact about its server to this fact."""
    kept: list[TextPiece] = []
    for line in found.pieces:
        row, clauses = with_plain_facts(line)
        if clauses and _adds_nothing(row, kept):
            found.unread.append(line)
        else:
            kept.append(row)
            found.unread += [TextPiece(clause, line.line) for clause in clauses]
    found.pieces = kept


def _remove_captions(found: TypedLines) -> None:
    """Remove the prose above and below the logs."""
    pieces = found.pieces
    while (
        pieces and is_caption(pieces[0]) and not (_has_only_logs(pieces[0]) or is_header(pieces[0]))
    ):
        found.unread.append(pieces.pop(0))
    if (
        pieces[2:]
        and is_header(pieces[1])
        and _labeled_indexes(pieces[0])
        and not numbers_in(pieces[0].text)
    ):
        found.unread.append(pieces.pop(0))
    while (
        pieces
        and is_caption(pieces[-1])
        and not (_has_only_logs(pieces[-1]) or is_table_row(pieces[-1], pieces[0]))
    ):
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
    return numbered if re.search(INDEX_WORD, piece.text, re.IGNORECASE) else None


def _remove_remarks(found: TypedLines) -> None:
    """Remove the remarks in each line, and the stars that mark entries."""
    has_commands = _have_commands(found.pieces)
    kept: list[TextPiece] = []
    for line in found.pieces:
        text, stars = _STARRED_ENTRY.subn(r"\1 ", line.text)
        piece = attrs.evolve(line, text=text)
        row, remarks = without_remarks(piece, has_commands=has_commands)
        row, marked = without_marked_remarks(row)
        remarks += marked
        if stars:
            found.unread.append(TextPiece("*", line.line))
        if not remarks or is_header(piece) or (_has_only_logs(piece) and not readable_row(piece)):
            kept.append(piece)
        elif _adds_nothing(row, kept):
            found.unread.append(line)
        else:
            kept.append(row)
            found.unread += [TextPiece(remark, line.line) for remark in remarks]
    found.pieces = kept


def _have_commands(lines: list[TextPiece]) -> bool:
    """Return whether several entries in a row have a command, or all entries have one."""
    has_indexes = lines[2:] and _INDEX_ROW.fullmatch(lines[0].text)
    rows = map(readable_row, lines[1:] if has_indexes else lines)
    forms = _TWO_COMMANDS, _TWO_TRIPLES
    if any(form.search(line.text) for form in forms for line in lines):
        return True
    return not any(_SHORT_LOG_WITH_REMARK.search(line.text) for line in lines) and all(
        row and all("command" in entry.groupdict() for entry in row.entries) for row in rows
    )


def _adds_nothing(piece: TextPiece, earlier: list[TextPiece]) -> bool:
    """Return whether a piece has at most the name of a server that has appeared before."""
    row = readable_row(piece)
    if row is None or row.has_log or row.notes:
        return False
    return not row.name or any(
        other and other.key == row.key for other in map(readable_row, earlier)
    )


def _has_only_logs(line: TextPiece) -> bool:
    """Return whether each part of a line is a log. Its labels can make such a line look like prose."""
    with suppress(TypedLogError):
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


def _read_header(found: TypedLines, lines: list[TextPiece]) -> None:
    """Remove the header of a table, and turn each other line into an ordinary row."""
    header, *rest = found.pieces
    if table := table_below(header, rest):
        _take_table(found, table)
        return
    cells = cells_in(header, header)
    columns = [kind_of_column(cell) if cell else ColumnKind.NAME for cell in cells]
    numbered = _INDEX_ROW.fullmatch(header.text)
    labels = [kind_of_column(cell) for cell in cells[1:] if cell]
    is_name_and_log = columns[0] is ColumnKind.NAME and (
        {*labels} == {ColumnKind.LOG} or labels == [ColumnKind.TERM]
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
        and ColumnKind.TERM not in columns
        and all(map(_has_name, rest))
    ):
        found.unread.append(found.pieces.pop(0))
    elif is_name_and_log:
        bare = [row for row in rest if re.match(r"[| ]*[0-9]+(?![0-9:.)])", row.text)]
        if bare and len(labels) == 1:
            raise bare[0].error(f"each server needs its own name or number. {EXAMPLE}")
        found.pieces = rest
    elif (
        len(cells) > 2
        and re.fullmatch(f"{INDEX_WORD}|", cells[0], re.IGNORECASE)
        and not _has_name(header)
    ):
        _take_table(found, transposed_table(header, rest))


def _take_table(found: TypedLines, table: TypedTable) -> None:
    found.pieces, found.indexes = table.rows, table.indexes
    found.unread += table.unread
    _simplify_facts(found)
    _remove_remarks(found)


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
        if kind_of_column(word) is ColumnKind.NAME:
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


def _mark_server_numbers(found: TypedLines) -> None:
    """Put a colon after the number in rows such as “Follower 1  1 1”, if these numbers are no entries."""
    starts = {
        at: start
        for at, piece in enumerate(found.pieces)
        if (start := _FIRST_NUMBER.match(piece.text))
    }
    followers = {
        at: start for at, start in starts.items() if (start["role"] or "").lower() == "follower"
    }
    for group in (starts, followers):
        if _are_server_numbers(group, found):
            for at, start in group.items():
                text, end = start.string, start.end("number")
                found.pieces[at] = attrs.evolve(
                    found.pieces[at], text=f"{text[:end]}: {text[end:].removeprefix('  ')}"
                )
            return


def _are_server_numbers(starts: dict[int, re.Match[str]], found: TypedLines) -> bool:
    """Return whether the first numbers of some rows count them, and differ from the entries in some way."""
    numbers = [int(start["number"]) for start in starts.values()]
    names = {start.group("role", "number") for start in starts.values()}
    if not numbers or len(names) < len(numbers) or max(numbers) > len(found.pieces):
        return False
    has_followers = any((start["role"] or "").lower() == "follower" for start in starts.values())
    others = [piece for at, piece in enumerate(found.pieces) if at not in starts]
    if not has_followers and not (numbers[1:] and all(map(_lacks_log, others))):
        return False
    logs = [start.string[start.end() :] for start in starts.values()]
    entry_gaps = {
        gap
        for text in (*logs, *(piece.text for piece in others))
        for gap in re.findall(r"(?<=[0-9])\W+(?=[tT]?[0-9])", text)
    }
    first_gaps = {
        start["gap"] for start, log in zip(starts.values(), logs, strict=True) if numbers_in(log)
    }
    if entry_gaps and first_gaps and first_gaps.isdisjoint({" ", *entry_gaps}):
        return True
    rows = [row.numbers for at in starts if (row := readable_row(found.pieces[at]))]
    if not rows[1:] or len({*numbers}) < len(numbers):
        return False
    if found.indexes and max(map(len, rows)) == len(numbers_in(found.indexes.text)) + 1:
        return True
    found.has_guessed_names = has_followers and any(row[:2] != sorted(row[:2]) for row in rows)
    return found.has_guessed_names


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
    for shared in NAME_LIST.finditer(text):
        if re.match(r" ?(?:\([^()]*\))?[:=]| are ", text[shared.end() :]):
            signs = [cut for cut in signs if not shared.start() < cut.start() < shared.end()]
            names = [cut for cut in names if not shared.start() < cut.start() < shared.end()]
    groups = list(re.finditer(r"(?<=[^a-z][\])}])[\s,]*(?=[\[{]|\([0-9)])", text))
    cuts = sorted(signs + names, key=re.Match.start) if signs or names else groups
    if len({sign[0] for sign in signs if re.match(r"\W*[0-9]", text[sign.end() :])}) > 1:
        raise line.error(
            f"use the same separator between all the logs. {EXAMPLE}", signs[-1].start()
        )
    if cuts is groups and re.fullmatch(r"\W*(?:\([0-9]+, ?[0-9]+\)\W*){2,}", text):
        raise line.error(f"each pair could be a log or an entry. {EXAMPLE}")
    if not cuts and len({*re.findall(r"""[0-9]["']?(\s+)(?=["']?[0-9])""", text)}) > 1:
        raise line.error(f"this line could be one log or several. {EXAMPLE}")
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
