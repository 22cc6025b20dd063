"""Read the list of a course's students from a CSV table.

Moodle exports such tables as participants, as grades and as the grading worksheet of an assignment. Canvas
exports its gradebook. Columns are found by their titles, so their order and all other columns do not matter.
"""

import csv
import io
import re
import unicodedata
from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from itertools import islice
from pathlib import Path

import attrs

from raftviz.system.input_errors import ScriptError
from raftviz.system.text_file import MAX_SIZE, decode_text, read_start, searchable_text
from raftviz.system.text_rules import for_display, normal_id, words_in
from raftviz.teaching.homework.moodle_words import COLUMNS, LANGUAGES, PARTICIPANTS


class TableForm(StrEnum):
    """The program that writes or reads a table."""

    SPREADSHEET = "spreadsheet"
    MOODLE = "moodle"
    CANVAS = "canvas"
    MOODLE_FEEDBACK = "moodle-feedback"
    """The table for Moodle, with only the students who have a remark."""


@attrs.frozen
class RosterStudent:
    """A student in a roster. Values that the roster lacks are empty."""

    name: str
    number: str = ""
    """The id that the university has given: *ID number* in Moodle, and *SIS User ID* in Canvas."""
    login: str = ""
    email: str = ""
    upload_id: str = ""
    """The number that the platform puts into the names of the student's files."""
    section: str = ""
    is_late: bool = False

    @property
    def id(self) -> str:
        """The id in the table of grades."""
        return self.number or self.login or self.email or self.upload_id


@attrs.frozen
class Roster:
    """The students of a course. ``name`` is the name of the file."""

    name: str
    platform: TableForm
    students: tuple[RosterStudent, ...]
    ignored: tuple[str, ...] = ()
    """The name or the id in each row that lacks the other."""


def _title_key(title: str) -> str:
    return "".join(words_in(normal_id(title))).casefold()


_OTHER_TITLES = {
    "number": "sis user id, student id, student number, matriculation number, matrikelnummer, "
    "número de identificação",
    "login": "sis login id, login",
    "email": "endereço de email",
    "name": "student, name, student name, 姓名, 氏名",
    "first": "given name",
    "last": "surname, family name, nom, sobrenome",
    "section": "section",
}
"""The titles in Canvas, in other versions of Moodle, and in the tables of teachers."""

_MOODLE_FIELDS = [
    dict(zip(map(_title_key, words.titles.split("|")), COLUMNS, strict=True))
    for words in LANGUAGES.values()
]

_FIELDS = {title: field for fields in _MOODLE_FIELDS for title, field in fields.items()} | {
    _title_key(title): field
    for field, titles in _OTHER_TITLES.items()
    for title in titles.split(", ")
}

_OTHER_LATE = r"\b(?:late|später|verspätet|retard|tarde?|atrasado|ritardo|laat)\b"
"""The words in other versions of Moodle, and in the tables of teachers."""

_MOODLE_LATE = [
    re.escape(words.late).replace(r"\{\}", r"\d.{1,40}") for words in LANGUAGES.values()
]

_LATE = re.compile("|".join([_OTHER_LATE, *_MOODLE_LATE]))
"""A part of a status, such as “Submitted for grading - 2 days late”."""

_PARTICIPANT = re.compile(rf"(?:{'|'.join(PARTICIPANTS)}) ?(\d+)")

_ROUNDED = re.compile(r"\d(?:[.,]\d+)?E\+\d+", re.IGNORECASE)

_TOTALS = re.compile(
    r"(?:(?:grand|class|overall) )?(?:(?:sub)?totals?|sum|count|average|mean|median|summe|gesamt(?:summe|ergebnis)?"
    r"|ergebnis|anzahl|durchschnitt|mittelwert|somme|moyenne|totale|totaal|suma|promedio|toplam|итого|всего"
    r"|合计|总计|合計|平均)(?: (?:of )?(?:students|participants|general|général|geral))?(?: \d+)?"
)
"""The label of a row that sums up the others, in lower case and without punctuation."""

_WORKBOOKS = (".xlsx", ".xls", ".ods", ".numbers")

_MOST_TITLE_ROWS = 20

_HEAD = 1 << 14


def is_roster(path: Path) -> bool:
    """Return whether a file is meant as a roster. ``read_roster`` can still refuse it."""
    if path.suffix.lower() in _WORKBOOKS:
        return True
    try:
        head = _start_of(path, _HEAD)
    except ScriptError:
        return False
    return _header(searchable_text(head)) is not None


def read_roster(path: Path) -> Roster:
    """Read a roster. Raises ScriptError."""
    data = _start_of(path, MAX_SIZE + 1)
    if data.startswith((b"PK\x03\x04", b"\xd0\xcf\x11\xe0")):
        raise ScriptError(
            "the roster has to be a CSV file. Export it from your course site as CSV or plain text, or save "
            "your spreadsheet as “CSV UTF-8”"
        )
    text = decode_text(data, kind="roster", advice="In a spreadsheet, choose “CSV UTF-8”")
    if (header := _header(text)) is None:
        raise ScriptError(
            "can't find a row of column headings. Use the heading “ID number” for the IDs and “Full name” for the names"
        )
    separator, header_line, columns = header
    is_canvas = {"id", "section"} <= columns.keys() and "sis login id" in text.casefold()
    students: dict[str, RosterStudent] = {}
    ignored = []
    for line, row in _rows(text, separator):
        cells = {field: _cell(row, at) for field, at in columns.items()}
        if line <= header_line or _columns(row) == columns or _is_no_student(cells):
            continue
        if any("\n" in row[at].strip() for at in columns.values() if at < len(row)):
            message = (
                "a cell runs over several lines. Check for a missing quotation mark above this line"
            )
            raise ScriptError(message, line, 1)
        student = _student(cells, line, is_canvas=is_canvas)
        if not (student.id and student.name):
            ignored.append(student.name or student.id or f"line {line}")
        elif (other := students.setdefault(id_key(student.id), student)).name != student.name:
            message = f"{other.name} and {student.name} both have the ID {student.id}. Correct one of them"
            raise ScriptError(message, line, 1)
    if not students:
        raise ScriptError("none of the students in this table has both a name and an ID")
    is_moodle = "id" not in columns or any(student.upload_id for student in students.values())
    platform = TableForm.MOODLE if is_moodle else TableForm.SPREADSHEET
    return Roster(
        path.name,
        TableForm.CANVAS if is_canvas else platform,
        tuple(students.values()),
        tuple(ignored),
    )


def id_key(student_id: str) -> str:
    """Return the same text for ids that differ only in case and spaces."""
    return "".join(normal_id(student_id).split()).casefold()


def ungrouped(student_id: str) -> str:
    """Return an id without thousands separators: 5001 for “5,001”, “5.001” and “5 001”."""
    is_grouped = re.fullmatch(r"\d{1,3}(?:[,.'’ ]\d{3})+", student_id)
    return re.sub(r"\D", "", student_id) if is_grouped else student_id


def _start_of(path: Path, size: int) -> bytes:
    try:
        return read_start(path, size)
    except OSError as error:
        raise ScriptError(f"can't read the file: {error.strerror or error}") from error


def _header(text: str) -> tuple[str, int, dict[str, int]] | None:
    """Return the separator, the line with the titles, and the place of each known column."""
    found = []
    for separator in ",;\t|":
        try:
            for line, row in islice(_rows(text, separator), _MOST_TITLE_ROWS):
                columns = _columns(row)
                has_name = not columns.keys().isdisjoint(("name", "first", "last"))
                if has_name and not columns.keys().isdisjoint(("number", "login", "email", "id")):
                    found.append((separator, line, columns))
                    break
        except ScriptError:
            continue
    return max(found, key=lambda header: len(header[2]), default=None)


def _rows(text: str, separator: str) -> Iterator[tuple[int, list[str]]]:
    reader = csv.reader(io.StringIO(text, newline=None), delimiter=separator, skipinitialspace=True)
    try:
        for row in reader:
            yield reader.line_num, row
    except csv.Error as error:
        raise ScriptError(f"this isn't valid CSV: {error}", reader.line_num, 1) from error


def _columns(row: Sequence[str]) -> dict[str, int]:
    columns: dict[str, int] = {}
    titles = [*map(_title_key, row)]
    # “Nom” is the first name in Catalan, but the last name in French.
    language = max(_MOODLE_FIELDS, key=lambda fields: len(fields.keys() & titles))
    for at, title in enumerate(titles):
        if field := language.get(title) or _FIELDS.get(title):
            columns.setdefault(field, at)
    return columns


def _cell(row: Sequence[str], at: int) -> str:
    """Return a cell without the marks with which spreadsheets keep it as text."""
    text = " ".join(for_display(row[at]).split()) if at < len(row) else ""
    text = re.sub(r'^="(.*)"$', r"\1", text)
    return "" if text == "-" else re.sub(r"^'(?=[\d=+@-])", "", text)


def _is_no_student(cells: Mapping[str, str]) -> bool:
    """Return whether a row is empty, has totals, or is the possible points or the test student of Canvas."""
    name = _name(cells).casefold()
    is_test = name in ("student, test", "test student") and not cells.get("number")
    return is_test or name == "points possible" or not any(cells.values()) or _is_totals(cells)


def _is_totals(cells: Mapping[str, str]) -> bool:
    """Return whether a row's only text is a label like “Total”. So a student named Sum Lee stays."""
    texts = (cell for cell in cells.values() if any(map(str.isalpha, cell)))
    return _TOTALS.fullmatch(" ".join(words_in(" ".join(texts))).casefold()) is not None


def _name(cells: Mapping[str, str]) -> str:
    # Beside a column with first names, the column “Name” has the last names.
    return " ".join(filter(None, (cells.get("first"), cells.get("last") or cells.get("name"))))


def _student(cells: Mapping[str, str], line: int, *, is_canvas: bool) -> RosterStudent:
    number, login, other = (_id(cells.get(field, ""), line) for field in ("number", "login", "id"))
    participant = _PARTICIPANT.fullmatch(other)
    upload_id = ""
    if participant:
        upload_id = participant[1]
    elif is_canvas:
        upload_id = other
    if not upload_id and "number" not in cells:
        number = other
    return RosterStudent(
        _name(cells),
        number,
        login,
        cells.get("email", ""),
        upload_id,
        cells.get("section", ""),
        _LATE.search(unicodedata.normalize("NFC", cells.get("status", ""))) is not None,
    )


def _id(cell: str, line: int) -> str:
    if _ROUNDED.fullmatch(cell):
        message = (
            f"a spreadsheet rounded one of the IDs to {cell}. Export the roster again and use it without "
            "editing it"
        )
        raise ScriptError(message, line, 1)
    number = re.sub(r"^(\d[\d., ]*)[.,]00?$", r"\1", normal_id(cell))
    # Only a spreadsheet puts commas into an id. Dots and spaces can be part of it.
    return ungrouped(number) if "," in number else number
