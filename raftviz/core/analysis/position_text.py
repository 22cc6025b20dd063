"""Reads and writes a position as text, in the forms in which exercises print logs.

A wrongly read position would get a right answer to another question. So each line and each word must have a form
that the reader knows, and the rows must agree in their forms. If only the signs are unusual, the words and numbers
are read with a remark. Any other text is refused, with its place.
"""

import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from itertools import pairwise
from operator import attrgetter

import attrs

from raftviz.core.analysis.ignored_text import partly_read_servers
from raftviz.core.analysis.position import HIGHEST_TERM, MOST_ENTRIES, MOST_SERVERS, Position, Terms
from raftviz.core.analysis.typed_blocks import has_indexes
from raftviz.core.analysis.typed_facts import CRASH_WORD
from raftviz.core.analysis.typed_lines import (
    TypedLines,
    split_lines,
)
from raftviz.core.analysis.typed_names import short_name
from raftviz.core.analysis.typed_row import MIXED_SEPARATORS, TypedRow, forms_in, read_row
from raftviz.core.analysis.typed_table import is_header
from raftviz.core.analysis.typed_text import (
    EXAMPLE,
    MistakeKind,
    TextPiece,
    TypedLogError,
    counts_up,
    numbers_in,
)
from raftviz.core.analysis.typed_words import without_empty_column, without_signs
from raftviz.raft.addresses import standard_name
from raftviz.system.text_rules import without_control_characters
from raftviz.system.word_lists import listed

HIGHEST_START = 200

COUNTING_ROW = (
    "The first row is read as S1's log. If it lists the indexes, put “index:” in front of it."
)
BLANK_LINE = "Lines without entries are skipped. Write “-” for an empty log."
EMPTY_COLUMN = "Empty cells before the logs are skipped, so they don't count as missing entries."
COUNTING_COLUMN = "The first number in each row is read as a term. If it's the server's number, write “S1:” instead."
NUMBERED_FOLLOWERS = "The number after “Follower” is read as part of the name. If it's a term, put “Follower:” in front of it."
LEADING_TERM = "The first number in each log is read as an entry. If it's the current term, write “S1: 1 1 2 (term 3)”."
UNUSUAL_FORM = (
    "This format is unusual, so check that the logs look right. A number after “term” is read as the current "
    "term, and any other number in a log is read as an entry. The usual format is “S1: 1 1 2 (term 3)”."
)
ONE_LINE = (
    "There's more than one way to split this line into logs. To be safe, write one log per line."
)
UNNAMED_SERVER = "A row like “leader: -” is read as a server with an empty log. If there's no such server, delete the row."
DASHED_PAIR = "Two numbers joined by a dash are read as the terms of two entries, not as a range."
UNREAD_CRASH = (
    "The ignored text might mean that a server is down. If so, write “down” after its log."
)

_INDEXES_OR_LOG = "this row could be the indexes or a log. Put “index:” or “S1:” in front of it"
_EMPTY_ROW = "this line could be an empty log. Start each log with a name, such as “S1:”"

_LONGEST_TEXT = 20_000
_LONGEST_LINE = 3_000
_MOST_LINES = 8 * MOST_SERVERS


def read_position(text: str) -> Position:
    """Return the position in a text. Raises TypedLogError with the place of a mistake."""
    if _is_too_long(text):
        raise TypedLogError(f"this text is too long to be a set of logs. {EXAMPLE}")
    try:
        return _read_any_form(text)
    except TypedLogError as error:
        if error.kind is not MistakeKind.MISSING_ENTRY:
            raise
    position = _read_any_form(without_empty_column(text))
    return attrs.evolve(position, doubts=(*position.doubts, EMPTY_COLUMN))


def _read_any_form(text: str) -> Position:
    try:
        position = _read_known_form(text)
    except TypedLogError as error:
        if error.kind is MistakeKind.WRONG_FORM and (by_words := _read_words(text)):
            return by_words
        raise
    # A row with many labels can look like a caption.
    by_words = _read_words(text) if position.unread else None
    return by_words if by_words and len(by_words.logs) > len(position.logs) else position


def _read_words(text: str) -> Position | None:
    with suppress(TypedLogError):
        position = _read_known_form(without_signs(text))
        return attrs.evolve(position, doubts=(UNUSUAL_FORM,))
    return None


def _read_known_form(text: str) -> Position:
    """Return the position in a text whose rows all have a known form. Raises TypedLogError."""
    lines = split_lines(text)
    rows, notes = _joined(_read_rows(lines.pieces))
    if not rows:
        raise TypedLogError(f"there are no logs in this text. {EXAMPLE}")
    _check_size(rows)
    doubts = (
        *_doubts_about_separators(rows),
        *_doubts_about_unnamed(rows, lines),
        *_doubts_about_first_numbers(rows, lines),
        *_doubts_about_crashes(rows, lines),
    )
    servers = _numbered(rows)
    assumed = _first_index(rows, lines.indexes, text.splitlines()) - 1
    term_in = _term_reader(rows, assumed)
    logs = {server: tuple(map(term_in, row.entries)) for server, row in servers.items()}
    for server, row in servers.items():
        _check_terms(row, logs[server], logs)
    _check_commands(servers, logs, assumed)
    down = frozenset(server for server, row in servers.items() if "down" in row.notes)
    terms = {server: row.notes.get("term", notes.get("term")) for server, row in servers.items()}
    unread = [piece.text.strip(" \t|,;") for piece in sorted(lines.unread, key=attrgetter("line"))]
    unread += ["candidate" for row in rows if "candidate" in row.notes]
    return Position(
        {server: (1,) * assumed + log for server, log in logs.items()},
        {server: int(term) for server, term in terms.items() if term},
        frozenset(server for server, row in servers.items() if "leader" in row.notes) - down,
        down,
        int(notes["highest"]) if "highest" in notes else None,
        assumed,
        tuple(dict.fromkeys(unread)),
        doubts,
        _typed_names(servers),
        frozenset(partly_read_servers(servers, lines.unread)),
    )


def _typed_names(servers: dict[int, TypedRow]) -> dict[int, str]:
    """Return the names that differ from the standard ones. Among rows with names, “Leader” is a name, too."""
    names = {server: row.title for server, row in servers.items() if row.name}
    leaders = [server for server, row in servers.items() if "leader" in row.notes and not row.name]
    if names and len(leaders) == 1:
        names[leaders[0]] = servers[leaders[0]].notes["leader"]
    return {
        server: name
        for server, name in sorted(names.items())
        if short_name(name) != standard_name(server)
    }


def begins_like_position(text: str) -> bool:
    """Return whether a text is meant as a position, even if it has a mistake after its first log."""
    if _is_too_long(text) or len(text.strip().splitlines()) > _MOST_LINES:
        return False
    try:
        return bool(read_position(text))
    except TypedLogError as error:
        above = (TextPiece(line, 0) for line in text.splitlines()[: error.line])
        has_header = any(is_header(line) or has_indexes(line) for line in above)
        if error.kind is MistakeKind.TWO_MEANINGS and has_header:
            return True
    with suppress(TypedLogError):
        lines = split_lines(text)
        return bool(lines.indexes) or any(row.has_log for row in _read_rows(lines.pieces[:1]))
    return False


def _is_too_long(text: str) -> bool:
    return len(text) > _LONGEST_TEXT or any(len(line) > _LONGEST_LINE for line in text.splitlines())


def _read_rows(pieces: list[TextPiece]) -> list[TypedRow]:
    """Read all rows with the same form of entries. If no form fits, raise the error of the one that fits longest."""
    errors = []
    for form in forms_in(pieces):
        try:
            return [row for piece in pieces for row in read_row(piece, form).for_each_server()]
        except TypedLogError as error:
            errors.append(error)
    raise max(errors, key=lambda error: (error.line, error.column))


def _joined(rows: list[TypedRow]) -> tuple[list[TypedRow], dict[str, str]]:
    """Return one row for each server, and the notes about all servers.

    A name can stand above its log, and a sentence such as “S2 is down” can stand apart from it.
    """
    servers: list[TypedRow] = []
    everyone = TypedRow(TextPiece("", 0))
    heading: TypedRow | None = None
    for row in rows:
        if "highest" in row.notes:
            everyone.add(TypedRow(row.piece, notes={"highest": row.notes.pop("highest")}))
        # Below a name that still lacks its log, only “leader:” begins another server.
        is_awaited = (
            heading and not heading.has_log and not re.match(r"(?i)\W*leader.*:", row.piece.text)
        )
        is_named = bool(row.name) or ("leader" in row.notes and not is_awaited)
        namesake = next((other for other in servers if row.name and other.key == row.key), None)
        if heading and not is_named and row.piece.line > heading.piece.line:
            for sharer in [other for other in servers if other.piece is heading.piece]:
                sharer.add(row)
        elif namesake and any(part.notes and not part.has_log for part in (row, namesake)):
            namesake.add(row)
        elif namesake:
            raise row.piece.error(f"{row.title} appears twice")
        elif is_named or row.has_log or row.notes.keys() - {"term"}:
            servers.append(row)
            heading = row if is_named and not row.has_log else None
        elif row.notes and sum(other.piece.line == row.piece.line for other in rows) > 1:
            raise row.piece.error(
                "this term has no log to go with it. For an empty log, write “- term 3”"
            )
        else:
            everyone.add(row)
    return _without_role_labels(servers), everyone.notes


def _without_role_labels(rows: list[TypedRow]) -> list[TypedRow]:
    """Remove the word “follower” if it stands before each of several logs. Elsewhere, it is an empty log."""
    labels = [{*row.notes} == {"follower"} and not (row.name or row.has_log) for row in rows]
    return rows[1::2] if rows[2:] and labels == [True, False] * (len(rows) // 2) else rows


def _doubts_about_separators(rows: list[TypedRow]) -> Iterator[str]:
    """Yield a remark if dashes can mean ranges. Refuse commas that can separate logs or pairs of numbers."""
    for row in rows:
        if len({*row.separators}) > 1:
            has_pairs = row.separators == ["", ","] * (len(row.entries) // 2 - 1) + [""]
            if has_pairs or row.numbers != sorted(row.numbers) or not (row.name or rows[1:]):
                place = max(row.separators.index(""), row.separators.index(",")) + 1
                raise row.error_at_entry(MIXED_SEPARATORS, place)
    if {len(row.entries) for row in rows if {"-", "–"} & {*row.separators}} == {2}:
        yield DASHED_PAIR


def _doubts_about_first_numbers(rows: list[TypedRow], lines: TypedLines) -> Iterator[str]:
    """Yield a remark if the first number after each name can have another meaning."""
    if lines.has_guessed_names:
        yield NUMBERED_FOLLOWERS
    logs = [row.numbers for row in rows]
    can_be_terms = all(log and log[0] == max(log) for log in logs) and not any(
        "term" in row.notes for row in rows
    )
    if can_be_terms and rows[-1].name and sum(log[:2] != sorted(log[:2]) for log in logs) > 1:
        yield LEADING_TERM


def _doubts_about_crashes(rows: list[TypedRow], lines: TypedLines) -> Iterator[str]:
    """Yield a remark if an unread text mentions a crash, unless the server in its line is known to be down."""
    known = {row.piece.line for row in rows if "down" in row.notes}
    if any(CRASH_WORD.search(piece.text) for piece in lines.unread if piece.line not in known):
        yield UNREAD_CRASH


def _doubts_about_unnamed(rows: list[TypedRow], lines: TypedLines) -> Iterator[str]:
    """Yield a remark if rows without names can have another meaning. Refuse them if that meaning is likely."""
    if any(row.name for row in rows):
        if any(not (row.name or row.entries) for row in rows):
            yield UNNAMED_SERVER
        return
    logs = [row.numbers for row in rows]
    first, longest = logs[0], max(map(len, logs))
    is_too_wide = lines.indexes is not None and longest > len(numbers_in(lines.indexes.text))
    if rows[0].piece.line == rows[-1].piece.line:
        yield from _doubts_about_one_line(rows, lines, is_too_wide=is_too_wide)
        return
    if lines.doubt:
        if lines.doubt.text.strip(" ") and not re.search(r"[\w-]", lines.doubt.text):
            raise lines.doubt.ambiguity(_EMPTY_ROW)
        yield BLANK_LINE
    followers = [
        log
        for log, row in zip(logs, rows, strict=True)
        if re.search(r"(?i)follower +[0-9]", row.piece.text)
    ]
    firsts = [log[0] if log else 0 for log in followers or logs]
    is_numbered = firsts == sorted({*firsts}) and 0 < firsts[0] <= firsts[-1] <= len(rows)
    is_bare = followers or all(re.match(r'[\s|"(]*[0-9]', row.piece.text) for row in rows)
    is_likely = (
        followers[1:] or (longest > 1 and rows[2:]) or any(log != sorted(log) for log in logs)
    )
    if is_too_wide or (is_numbered and is_bare and is_likely):
        yield COUNTING_COLUMN
    is_marked = rows[0].notes or not all(entry[0].isdigit() for entry in rows[0].entries)
    if lines.indexes or is_marked or len(first) < 2 or not counts_up(first):
        return
    is_even = len(rows) > 2 and len(rows) % 2 == 0  # Clusters usually have odd sizes.
    if len(first) == longest and (first[0] == 0 or (first[0] == 1 and is_even)):
        raise rows[0].piece.ambiguity(_INDEXES_OR_LOG)
    if len(first) >= min(3, longest):
        yield COUNTING_ROW


def _doubts_about_one_line(
    rows: list[TypedRow], lines: TypedLines, *, is_too_wide: bool
) -> Iterator[str]:
    """Yield a remark if a single line without names can have a header, or other borders between its logs."""
    first, longest = rows[0], max(len(row.entries) for row in rows)
    labeled = [row for row in rows if re.match(r"(?i)\W*[a-z]{2}", row.piece.text)]
    has_title = any(piece.line == first.piece.line for piece in lines.unread)
    has_label = labeled == [first] or (has_title and len(first.entries) >= max(3, longest))
    if rows[1:] and has_label and not first.notes and counts_up(first.numbers):
        yield COUNTING_ROW
    has_bars = any(
        left.piece.column + len(left.piece.text) < right.piece.column
        and not {*"[{"} & {*left.piece.text}
        for left, right in pairwise(rows)
    )
    has_falling_terms = any(row.numbers != sorted(row.numbers) for row in rows)
    has_odd_row = any(not row.has_log or "---" in row.piece.text for row in rows)
    if (
        is_too_wide
        or has_odd_row
        or (not has_bars and (has_falling_terms or longest == 1 < len(rows)))
    ):
        yield ONE_LINE


def _check_size(rows: list[TypedRow]) -> None:
    if len(rows) > MOST_SERVERS:
        raise rows[MOST_SERVERS].piece.error(f"you can enter at most {MOST_SERVERS} servers")
    for row in rows:
        if len(row.entries) > MOST_ENTRIES:
            raise row.error_at_entry(f"each log can have at most {MOST_ENTRIES} entries")


def _numbered(rows: list[TypedRow]) -> dict[int, TypedRow]:
    """Give each row its server. Names such as S2 keep their numbers, but if the first is S0, it becomes S1."""
    if ("letter", "l") in (keys := [row.key for row in rows]) and ("letter", "k") not in keys:
        rows[keys.index(("letter", "l"))].notes["leader"] = "L"
    leader = next((row for row in rows if row.key[1] in ("", "l") and "leader" in row.notes), None)
    named = [row for row in rows if row is not leader]
    numbers = {int(row.key[1]) for row in named if row.key[0] in ("server", "row")}
    if (
        leader
        and len(leader.entries) == 1
        and (
            leader.numbers[0] in numbers
            or (rows[0].name and leader is not rows[0] and not leader.name)
        )
    ):
        raise leader.error_at_entry(
            "this could be a server or a term. Write it like “S1: 1 1 2 (leader)”"
        )
    if all(_fits_place(row, server) for server, row in enumerate(rows, 1)):
        return dict(enumerate(rows, 1))
    for row in named:
        if row.key[0] != named[0].key[0]:
            raise row.piece.error(f"name all the logs the same way, or don't name any. {EXAMPLE}")
    if leader and leader is not rows[0] and not leader.has_log and named[0].name:
        raise leader.piece.error(f"it's not clear which server is the leader. {EXAMPLE}")
    if not named or named[0].key[0] not in ("server", "row"):
        return dict(enumerate(rows, 1))
    by_number = {int(row.key[1]): row for row in named}
    wanted = range(min(1, *by_number), min(1, *by_number) + len(rows))
    free = [number for number in wanted if number not in by_number]
    if leader:
        by_number[free.pop(0)] = leader
    if free:
        raise by_number[max(by_number)].piece.error(
            f"S{free[0]}'s log is missing. If it's empty, write “S{free[0]}: -”"
        )
    return {server: by_number[number] for server, number in enumerate(wanted, 1)}


def _fits_place(row: TypedRow, server: int) -> bool:
    """Return whether a row has a log, and a name or role that fits a server. “Candidate: 2” is no such row."""
    kind, name = row.key
    if kind in ("server", "row"):
        return row.has_log and int(name) == server
    has_role = row.notes.keys() & {"leader", "follower", "candidate"}
    is_log = row.entries[1:] or ("follower" in row.notes and not row.entries)
    return row.has_log and bool(kind or (has_role and is_log))


def _first_index(rows: list[TypedRow], indexes: TextPiece | None, typed_lines: list[str]) -> int:
    if indexes is None:
        return 1
    numbers = numbers_in(indexes.text)
    if not counts_up(numbers):
        raise indexes.error("the indexes must count up, as in “index: 1 2 3”")
    if not 1 <= numbers[0] <= HIGHEST_START:
        raise indexes.error(
            f"the first index must be between 1 and {HIGHEST_START}. In the Raft paper, logs start at index 1"
        )
    columns = [indexes.column + number.start() for number in re.finditer(r"[0-9]+", indexes.text)]
    starts = [row.piece.column + row.entries[0].start() for row in rows if row.entries]
    for row in (row for row in rows if row.entries):
        before = row.piece.text[: row.entries[0].start()]
        if (
            columns[0] in starts
            and row.piece.column + len(before) in columns[1:]
            and before.endswith("   ")
            # The marks of a bold entry have become spaces in the row.
            and not typed_lines[row.piece.line - 1].startswith(("*", "`"), columns[0] - 1)
        ):
            raise row.piece.missing_entry(len(before))
        if len(row.entries) > len(numbers) and numbers[0] > 1:
            raise row.error_at_entry("this entry has no index in the first row", len(numbers))
    return numbers[0]


def _term_reader(rows: list[TypedRow], assumed: int) -> Callable[[re.Match[str]], int]:
    """Return the function that finds the term in an entry. Of two numbers, the other one must count the entries."""
    entries = [entry for row in rows for entry in row.entries]
    groups = entries[0].re.groupindex if entries else {}
    places = [
        (index, entry) for row in rows for index, entry in enumerate(row.entries, assumed + 1)
    ]
    counters = {
        group
        for group in groups.keys() & {"term", "second"}
        if all(int(entry[group]) == index for index, entry in places)
    }
    longest = max(len(row.entries) for row in rows)
    if "index" in groups:
        _check_indexes(rows, assumed)
        is_clear, term = True, "term"
    elif "second" not in groups:
        is_clear, term = not ("command" in groups and counters and longest > 2), "term"
    elif marked := [group for group in ("term", "second") if _is_marked(entries[0], group)]:
        is_clear, term = len(marked) == 1 and bool(counters - {*marked}), marked[0]
    elif "second" in counters:
        is_clear, term = True, "term"
    elif "command" in groups:
        is_clear, term = bool(counters), "second"
    else:
        is_clear = longest > 1 and bool(counters) != all(map(_counts_in_terms, rows))
        term = "second" if counters else "term"
    if not is_clear:
        row = next(row for row in rows if row.entries)
        raise row.error_at_entry(
            f"raftviz can't tell which number is the term and which is the index. {EXAMPLE}"
        )
    return lambda entry: int(entry[term])


def _check_indexes(rows: list[TypedRow], assumed: int) -> None:
    for row in rows:
        for at, entry in enumerate(row.entries):
            if int(entry["index"]) != assumed + at + 1:
                raise row.error_at_entry(
                    f"expected the entry at index {assumed + at + 1}. If all the logs start later, add a row "
                    "of indexes at the top, such as “index: 21 22 23”",
                    at,
                )


def _is_marked(entry: re.Match[str], group: str) -> bool:
    return entry.string[: entry.start(group)].endswith(("t", "T"))


def _counts_in_terms(row: TypedRow) -> bool:
    """Return whether the second numbers begin again in each term, as in “1.1 1.2 2.1”."""
    terms = [entry["term"] for entry in row.entries]
    return all(
        int(entry["second"]) == terms[:length].count(entry["term"])
        for length, entry in enumerate(row.entries, 1)
    )


def _check_terms(row: TypedRow, log: Terms, logs: dict[int, Terms]) -> None:
    if len(log) == 1 and log[0] > 9:
        digits = row.entries[0][0]
        is_clear = any(len(other) > 1 and max(other) > 9 for other in logs.values())
        if digits.isdigit() and "0" not in digits and not is_clear:
            raise row.error_at_entry(
                f"“{digits}” could be one term or several. Write “{' '.join(digits)}” for several entries, or "
                f"“t{digits}” for one"
            )
    if "leader" in row.notes and not int(row.notes.get("term", 1)):
        raise row.piece.error("a leader's term must be at least 1")
    for at, term in enumerate(log):
        if not 1 <= term <= HIGHEST_TERM:
            raise row.error_at_entry(
                f"an entry's term must be a number from 1 to {HIGHEST_TERM}", at
            )


def _check_commands(servers: dict[int, TypedRow], logs: dict[int, Terms], assumed: int) -> None:
    """A position has no commands, so it cannot show that they contradict each other."""
    commands: dict[tuple[int, int], str] = {}
    for server, row in servers.items():
        for at, (term, entry) in enumerate(zip(logs[server], row.entries, strict=True)):
            command = re.sub(r"\s", "", entry.groupdict().get("command") or "")
            if commands.setdefault((at, term), command) != command:
                raise row.error_at_entry(
                    f"entry {assumed + at + 1} from term {term} has a different command in an earlier log. "
                    "That's impossible: each term has at most one leader, and it writes each index only once",
                    at,
                )


def position_text(position: Position) -> str:
    """Return a position as ``read_position`` reads it, with one line for each server."""
    lines = []
    if assumed := position.assumed:
        last = max(assumed + 1, *map(len, position.logs.values()))
        lines.append("index: " + " ".join(map(str, range(assumed + 1, last + 1))))
    for server, whole in position.logs.items():
        notes = [
            *(["leader"] if server in position.leaders else []),
            *(["down"] if server in position.down else []),
            *([f"term {position.terms[server]}"] if server in position.terms else []),
        ]
        log = whole[assumed:]
        terms = f"t{log[0]}" if len(log) == 1 and log[0] > 9 else " ".join(map(str, log))
        lines.append(f"S{server}: {terms or '-'}" + (f" ({', '.join(notes)})" if notes else ""))
    if position.highest_term is not None:
        lines.append(f"highest term {position.highest_term}")
    return "\n".join(lines)


def reading_remarks(position: Position) -> str:
    """Return the sentences about what was renamed, was not read or can have another meaning, or an empty text."""
    quotes = listed(f"“{without_control_characters(text)}”" for text in position.unread)
    names = listed(
        f"{standard_name(server)} is your “{name}”" for server, name in position.names.items()
    )
    sentences = [f"In the answers, {names}."] if names else []
    if quotes:
        sentences.append(f"The answers ignore {quotes}.")
    return " ".join([*sentences, *position.doubts])
