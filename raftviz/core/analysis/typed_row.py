"""Reads one typed log, such as “S1 (leader, term 3): 1 1 2”.

A row has a name and notes, then entries, and then more notes. Each part must have a known form.
"""

import re
from contextlib import suppress

import attrs

from raftviz.core.analysis.position import HIGHEST_TERM
from raftviz.core.analysis.typed_names import NAME, NAME_LIST, SERVER_WORD, names_in
from raftviz.core.analysis.typed_text import (
    EXAMPLE,
    NUMBER,
    TextPiece,
    TypedLogError,
    numbers_in,
    pattern,
)

MIXED_SEPARATORS = f"use the same separator between all the entries in a log. {EXAMPLE}"
_FIRST_NUMBER_APART = (
    "the first number could be the current term or an entry. Write it like “S1: 1 1 2 (term 3)”"
)

_NOTE = pattern(
    rf"""(?:highest|max\.?|maximum|largest)[ _-]?term\s*(?:is|[=:])?\s*(?P<highest>{NUMBER})
    | (?P<own>current[ _-]?|(?:for|of|in|at)\s+)?term\s*(?:is|[=:])?\s*(?P<term>{NUMBER})(?![.][0-9])
    | (?P<leader>leader\b|(?<=\()l(?=[,)]))
    | (?P<down>(?:down|crashed|failed|offline)\b)
    | (?P<follower>follower\b|(?<=\()f(?=[,)]))
    | (?P<candidate>candidate\b|(?<=\()c(?=[,)]))
    | (?:is|are|has|have|both|the|for|of|in|at)\b | (?<=\()(?:up|alive|running|online)(?=[,)])"""
)
_LABEL = pattern(
    rf"""(?:'s\s)?\s*(?:logs?|entries|terms)\b | {SERVER_WORD}\b | (?:role|state|status)(?=\s*[=:])
    | (?:(?<=[0-9]\ )term:(?!.*\[) | term\b(?!\s*(?:is|[=:])?\s*[0-9])) (?!.*(?:log|entries))"""
)
_PUNCTUATION = pattern(r"""<-|->|\s+|[,;:=|()\[\]{}<>"'←→]|\.(?![.0-9])""")
_EMPTY = pattern(r"[-–—∅_](?![0-9>])|(?:empty(?:\slog)?|none)\b")
_SEPARATOR = pattern(r"""(?<=[0-9])[-–](?=t?[0-9])|(?:[\s,;|()\[\]{}<>→"']|->)+""")
_SIGN = r"(?:[-–,;|→>]|->)?"
_KNOWN_SEPARATOR = pattern(rf"""{_SIGN} | [\])}}>"'] {_SIGN} [\[({{<"']""")
_EMPTY_CELL = pattern(r"""([,;|\t])[ "]*\1""")

_TERM = rf"t?(?P<term>{NUMBER})"
_ASSIGNMENT = r"(?!t\s*=)[a-z]{1,2}\s?(?:←|<-|:=|[+]?=)\s?-?\w+|no-?op"
_COMMAND = rf"""(?P<command>{_ASSIGNMENT}|"[^"]*"|'[^']*'|(?:set|put|add|del)\ [^,;|()\[\]]+|(?!t[0-9]|term|i[0-9]|idx|index)[a-z][\w-]*)"""
COMMAND_WORD = r"command|cmd|operation|op|value|data|payload"
_ANY_COMMAND = r"""(?!t?[0-9]|term|index|idx|leader|follower|candidate|down|crashed|current)
    (?P<command>[a-z"'](?:<-|->|\([^()]*\)|[^,()<>\[\]{}])*)"""
_TWO_NUMBERS = rf"i?{_TERM}\s*,\s*[it]?(?P<second>{NUMBER})"
_NAMED_TERM = rf"""["']?(?:term|t)["']?\ ?[=:]?\ ?(?P<term>{NUMBER})"""
_NAMED_INDEX = rf"""["']?(?:index|idx|i)["']?\ ?[=:]?\ ?(?P<index>{NUMBER})"""
_OPEN, _CLOSE = r"[(<\[{]\ ?", r"\ ?[)>\]}]"
ENTRY_FORMS = tuple(
    pattern(form + r"(?![\w:=←]|-(?!t?[0-9]|>)|\.[0-9.])")
    for form in (
        _TERM,
        rf"term\ ?(?P<term>{NUMBER})(?![^(]*\)|[ ,]*[0-9])",
        rf"\(term\ ?(?P<term>{NUMBER})\)",
        rf"{_TERM}[.:/]t?(?P<second>{NUMBER})",
        rf"[(<\[]{_TERM}\s*,\s*t?(?P<second>{NUMBER})[)>\]]",
        rf"{_TERM}(?::\ ?|/){_COMMAND}",
        rf"{_TERM}\ ?\({_COMMAND}\)",
        rf"{_TERM}(?P<command>[a-z])",
        rf"[(<\[]{_TERM}\s*,\s*{_COMMAND}[)>\]]",
        rf"[(<\[]{_COMMAND}\s*,\s*{_TERM}[)>\]]",
        rf"{_TERM}\ +(?P<command>{_ASSIGNMENT})",
        rf"(?P<command>{_ASSIGNMENT})(?:\ +|\ ?(?P<open>\()){_TERM}(?(open)\))",
        rf"{_OPEN}{_NAMED_INDEX}[,\ ]+{_NAMED_TERM}(?:[,\ ]+{_ANY_COMMAND})?{_CLOSE}",
        rf"{_OPEN}{_NAMED_TERM}[,\ ]+{_NAMED_INDEX}(?:[,\ ]+{_ANY_COMMAND})?{_CLOSE}",
        rf"{_OPEN}{_TWO_NUMBERS}\s*,\s*{_ANY_COMMAND}{_CLOSE}",
        rf"{_OPEN}{_ANY_COMMAND},\s*{_TWO_NUMBERS}{_CLOSE}",
        rf"{_TERM}[.:/]t?(?P<second>{NUMBER})[:/](?P<command>{_ASSIGNMENT}|[a-z][\w-]*)",
    )
)
"""The ways to write an entry: its term alone, with a second number, with its command, or with both."""


@attrs.define
class TypedRow:
    """What a piece of text says about one server."""

    piece: TextPiece
    name: re.Match[str] | None = None
    notes: dict[str, str] = attrs.field(factory=dict)
    """The text of each note, by the name of its group in ``_NOTE``."""
    entries: list[re.Match[str]] = attrs.field(factory=list)
    has_log: bool = False
    """Whether the row has entries, or says that it has none."""
    separators: list[str] = attrs.field(factory=list)
    """The signs between the entries, without spaces."""
    other_names: list[re.Match[str]] = attrs.field(factory=list)
    """The further servers that share this row."""
    lines: frozenset[int] = frozenset()
    """The numbers of the lines that describe the server."""

    @property
    def numbers(self) -> list[int]:
        """The first number of each entry."""
        return [int(entry["term"]) for entry in self.entries]

    @property
    def key(self) -> tuple[str, str]:
        """The kind of the name, and its number or letter. Both are empty in a row without a name."""
        if self.name is None or (kind := self.name.lastgroup) is None:
            return "", ""
        return kind, self.name[kind].lower()

    @property
    def title(self) -> str:
        """The name as it was typed."""
        return self.name[0].strip(" \t:.()") if self.name else ""

    def for_each_server(self) -> list["TypedRow"]:
        """Return a separate row for each server that shares this one."""
        return [
            attrs.evolve(self, name=name, notes={**self.notes}, other_names=[])
            for name in (self.name, *self.other_names)
        ]

    def add(self, other: "TypedRow") -> None:
        """Add what another piece says about the same server."""
        repeated = (other.notes.keys() & self.notes.keys()) - {"down", "leader"}
        has_conflict = any(self.notes[kind] != other.notes[kind] for kind in repeated)
        if has_conflict or "follower" in repeated or (self.has_log and other.has_log):
            raise other.piece.error(f"it's not clear which server this belongs to. {EXAMPLE}")
        self.notes |= other.notes
        self.lines |= other.lines
        if other.has_log:
            self.piece, self.entries, self.has_log = other.piece, other.entries, True
            self.separators = other.separators

    def error_at_entry(self, message: str, place: int = 0) -> TypedLogError:
        """Return an error about an entry. The first one has the place 0."""
        return self.piece.error(message, self.entries[place].start())


class _RowReader:
    """Moves through a piece from left to right."""

    def __init__(self, piece: TextPiece, form: re.Pattern[str]) -> None:
        self.row = TypedRow(piece, lines=frozenset({piece.line}))
        self._text, self._form, self._at = piece.text, form, 0

    def read(self) -> None:
        """Read the whole piece, or raise TypedLogError."""
        self._read_head()
        self._read_entries()
        while (
            self._read_note()
            or self._read_empty()
            or self._skip_own_name()
            or self._take(_LABEL)
            or self._take(_PUNCTUATION)
        ):
            pass
        if self._at == len(self._text):
            return
        found = self._text[self._at :].split()[0][:20]
        if found.startswith(("..", "…")):
            raise self._error(
                "raftviz can't tell how many entries the dots stand for. Remove them and add a row of indexes "
                "at the top, such as “index: 21 22 23”"
            )
        raise self._error(
            f"expected an entry's term but found “{found}”. If that's a comment, delete it. {EXAMPLE}"
        )

    def _error(self, message: str) -> TypedLogError:
        return self.row.piece.error(message, self._at)

    def _take(self, wanted: re.Pattern[str]) -> re.Match[str] | None:
        if found := wanted.match(self._text, self._at):
            self._at = found.end()
        return found

    def _read_head(self) -> None:
        while True:
            entry = self._form.match(self._text, self._at)
            is_command = entry and "command" in self._form.groupindex
            if not (self.row.name or is_command) and self._read_names():
                continue
            if entry:
                return
            if re.match(r"\[\s*\]|\(\)", self._text[self._at :]):
                self.row.has_log = True
                self._at += 1
            elif not (self._take(_LABEL) or self._read_note() or self._take(_PUNCTUATION)):
                return

    def _read_names(self) -> bool:
        shared = NAME_LIST.match(self._text, self._at)
        # Names without a log or a note are the header of a table.
        if shared and (self.row.notes or self._text[shared.end() :].strip(" \t,;|")):
            names = [found for name in names_in(shared) if (found := NAME.match(f"{name}:"))]
            if not names:
                raise self.row.piece.ambiguity(
                    f"“{shared[0]}” isn't a range of servers. Write “S1-S3” or “S1, S2, S3”"
                )
            self.row.name, *self.row.other_names = names
            self._at = shared.end()
        else:
            self.row.name = self._take(NAME)
        return self.row.name is not None

    def _read_note(self) -> bool:
        note = self._take(_NOTE)
        if note is None or note.lastgroup is None:
            return note is not None
        kind = note.lastgroup
        if kind in self.row.notes and kind not in ("down", "follower"):
            raise self.row.piece.error(
                f"“{kind}” can only appear once per server. {EXAMPLE}", note.start()
            )
        if kind == "term" and self._can_be_entry(note):
            raise self.row.piece.error(
                f"“{note[0]}” could be the current term or an entry. Write it like “S1: 1 1 2 (term 3)”",
                note.start(),
            )
        if note[kind].isdigit() and int(note[kind]) > HIGHEST_TERM:
            raise self.row.piece.error(f"a term can't be higher than {HIGHEST_TERM}", note.start())
        self.row.notes[kind] = note[kind]
        return True

    def _can_be_entry(self, note: re.Match[str]) -> bool:
        """Return whether “term 3” can begin a log, because no word or gap sets it apart from the next numbers."""
        following = re.match(r"(?:[ ,]+[0-9]+)+", self._text[self._at :])
        if following is None or note["own"]:
            return False
        first_gap, *gaps = re.findall(r"[ ,]+", following[0])
        is_apart = first_gap not in (gaps or [" "]) or "=" in note[0] or "leader" in self.row.notes
        return not is_apart or int(note["term"]) < max(numbers_in(following[0]))

    def _skip_own_name(self) -> bool:
        name = NAME.match(self._text, self._at)
        return bool(name and name[0] == self.row.title and self._take(NAME))

    def _read_empty(self) -> bool:
        start = self._at
        if not self._take(_EMPTY):
            return False
        self.row.has_log = True
        is_bullet = not self.row.name and re.match(r" +[0-9]+:\s", self._text[self._at :])
        if not is_bullet and re.match(r"[-–—∅_\s,;|]*t?[0-9]", self._text[self._at :]):
            raise self.row.piece.missing_entry(start)
        return True

    def _read_entries(self) -> None:
        """Read the entries of the row. Raises TypedLogError for an empty cell, or for mixed separators."""
        entries, separators = self.row.entries, self.row.separators
        while entry := self._take(self._form):
            entries.append(entry)
            # The longest run of signs could include the bracket with which the next entry begins.
            gap = _SEPARATOR.match(self._text, self._at)
            ends = range(self._at, gap.end() + 1 if gap else self._at)
            end = next((end for end in ends if self._form.match(self._text, end)), None)
            if end is None:
                break
            separator = re.sub(r"\s", "", self._text[self._at : end])
            separators.append(separator)
            if _EMPTY_CELL.search(self._text, self._at, end):
                raise self.row.piece.missing_entry(self._at)
            is_mixed = separator != separators[0] and {separator, separators[0]} != {"", ","}
            if is_mixed or not _KNOWN_SEPARATOR.fullmatch(separator):
                is_first_apart = (
                    self.row.name and len(entries) <= 2 and separators[0] in ("|", ")", "]")
                )
                raise self._error(_FIRST_NUMBER_APART if is_first_apart else MIXED_SEPARATORS)
            self._at = end
        if entries:
            self.row.has_log = True
            name = self.row.name
            if name and _EMPTY_CELL.search(self._text, name.start(), entries[0].start()):
                raise self.row.piece.missing_entry(entries[0].start())


def read_row(piece: TextPiece, form: re.Pattern[str]) -> TypedRow:
    """Return the row in a piece whose entries have one of the ``ENTRY_FORMS``. Raises TypedLogError."""
    reader = _RowReader(piece, form)
    reader.read()
    return reader.row


def forms_in(pieces: list[TextPiece]) -> list[re.Pattern[str]]:
    """Return the forms of entries that some pieces can have. The first one also fits empty logs."""
    used = (form for form in ENTRY_FORMS[1:] if any(form.search(piece.text) for piece in pieces))
    return [ENTRY_FORMS[0], *used]


def readable_row(piece: TextPiece) -> TypedRow | None:
    """Return the row in a piece with any form of entries, or None."""
    for form in forms_in([piece]):
        with suppress(TypedLogError):
            return read_row(piece, form)
    return None
