"""Write a gradebook as CSV, for a spreadsheet or for the grade import of Moodle or Canvas.

Both platforms import an empty cell over the existing grade, and Moodle does the same with feedback. So their
tables leave out the student or the column instead.
"""

import csv
import html
import io
import re
from collections.abc import Iterator
from pathlib import Path
from typing import assert_never

from raftviz.system.text_file import searchable_text
from raftviz.system.text_rules import as_spreadsheet_text, without_control_characters
from raftviz.teaching.homework.gradebook import Gradebook, GradeRow
from raftviz.teaching.homework.roster import RosterStudent, TableForm

Cell = str | float | None

_FOR_MOODLE = TableForm.MOODLE, TableForm.MOODLE_FEEDBACK

_CANVAS_TOTALS = re.compile(r"(?:Current|Final|Override) (?:Score|Points|Grade)")
"""Canvas ignores a column whose title contains these words with these capitals."""

_CANVAS_ID = re.compile(r"(?<=\s)\((\d+)\)\s*$")
"""Canvas reads this end of a column's title as the id of an assignment."""


def as_csv(gradebook: Gradebook, form: TableForm = TableForm.SPREADSHEET) -> bytes:
    """Return the table in UTF-8, with one row for each student who is not ``left_out``."""
    text = io.StringIO()
    csv.writer(text).writerows(map(_cell_text, row) for row in _rows(gradebook, form))
    # Without a byte order mark, Excel reads the names in the encoding of the system.
    return text.getvalue().encode("utf-8-sig" if form is TableForm.SPREADSHEET else "utf-8")


def lost_cells(table: bytes, path: Path) -> str:
    """Return where ``table`` would change or remove a filled-in cell of a file, or an empty text.

    CSV has no room for a checksum, so any such cell may be the teacher's edit.
    """
    try:
        old, new = _filled_cells(path.read_bytes()), _filled_cells(table)
    except csv.Error:
        return "can't be read as a table"
    for number, cells in enumerate(old, 1):
        if not any(cells <= row for row in new):
            return f"has cells in row {number} that the new table would change or remove"
    return ""


def _filled_cells(table: bytes) -> list[set[tuple[int, str]]]:
    rows = csv.reader(io.StringIO(searchable_text(table), newline=""))
    return [{(column, cell) for column, cell in enumerate(row) if cell} for row in rows]


def left_out(book: Gradebook, form: TableForm) -> list[tuple[str, str]]:
    """Return the names of the students whom the table omits, each with the reason."""
    return [(row.name, reason) for row, _, reason in _students(book, form) if reason]


def student_count(book: Gradebook, form: TableForm) -> int:
    """Return how many students have a row in the table."""
    return sum(not reason for _, _, reason in _students(book, form))


def empty_total_reason(row: GradeRow) -> str:
    """Return why a student has no total."""
    if row.is_undecided:
        return f"someone with a different name also used the ID {row.student_id}"
    return "an item doesn't have a score yet" if row.file else "no file was graded"


def import_hint(book: Gradebook, form: TableForm) -> str:
    """Return what the teacher must know to import the table. For a spreadsheet, it is empty."""
    if form is TableForm.SPREADSHEET:
        return ""
    if form in _FOR_MOODLE and _lacks_moodle_ids(book):
        return (
            "Moodle can't import this table because the roster has no ID numbers, email addresses or "
            "usernames. Use Moodle's grade export as the roster, or save the table for a spreadsheet instead."
        )
    if book.roster is None:
        hint = "The IDs appear just as the students typed them. Add a roster to check them before you import the table."
    elif form in _FOR_MOODLE:
        hint = (
            "In Moodle, import this CSV file into the gradebook, and set both “Map from” and “Map to” to "
            f"“{_moodle_column(book)[0]}”."
        )
    else:
        hint = f"Canvas will add the points to the assignment “{_canvas_title(book)}” or ask which assignment you mean."
    if form is TableForm.CANVAS:
        hint += (
            f" Canvas doesn't scale points, so make the assignment worth {book.possible:g} there."
        )
    else:
        hint += f" Moodle doesn't scale points, so set the assignment's maximum grade to {book.possible:g}."
    if _has_feedback(book, form):
        hint += (
            " If you map the “Feedback” column to the assignment's feedback, your remarks will replace any "
            "feedback these students already have."
        )
    elif any(map(_has_remark, book.rows)):
        other = "“Moodle, only students with remarks” (moodle-feedback)"
        hint += (
            " This table doesn't include your remarks. To get them, save the table for "
            f"{other if form in _FOR_MOODLE else 'a spreadsheet'}."
        )
    return hint


def _rows(book: Gradebook, form: TableForm) -> Iterator[list[Cell]]:
    """Yield the headings and then a row for each student, as the program of ``form`` expects them."""
    students = [(row, student) for row, student, reason in _students(book, form) if not reason]
    match form:
        case TableForm.SPREADSHEET:
            titles = (column.title for column in book.columns)
            remarks = ["remarks"] if any(any(row.changes) for row in book.rows) else []
            yield ["id", "name", *titles, "total", "possible points", *remarks]
            for row in book.rows:
                start = _exact_id(row.student_id), row.name
                end = [_remarks(book, row)] if remarks else []
                yield [*start, *row.points, row.final_total, book.possible, *end]
        case TableForm.MOODLE | TableForm.MOODLE_FEEDBACK:
            title, field = _moodle_column(book)
            feedback = ["Feedback"] if _has_feedback(book, form) else []
            yield [title, "Full name", *feedback, book.title]
            for row, student in students:
                said = [_as_moodle_text(_remarks(book, row))] if feedback else []
                yield [getattr(student, field), row.name, *said, row.final_total]
        case TableForm.CANVAS:
            # Canvas requires these five columns in this order, but only one id for each student.
            title = _canvas_title(book)
            yield ["Student", "ID", "SIS User ID", "SIS Login ID", "Section", title]
            yield ["Points Possible", "", "", "", "", book.possible]
            for row, student in students:
                yield [row.name, *_canvas_ids(book, student), student.section, row.final_total]
        case _:
            assert_never(form)


def _students(book: Gradebook, form: TableForm) -> Iterator[tuple[GradeRow, RosterStudent, str]]:
    """Yield each row with its ids, and the reason why the platform cannot import it."""
    listed = {student.id: student for student in book.roster.students} if book.roster else {}
    title, field = _moodle_column(book)
    for row in filter(_has_remark, book.rows) if form is TableForm.MOODLE_FEEDBACK else book.rows:
        student, reason = listed.get(row.student_id, RosterStudent(row.name, row.student_id)), ""
        if form is not TableForm.SPREADSHEET and row.is_unknown:
            reason = f"the ID {row.student_id} isn't on the roster"
        elif form in _FOR_MOODLE and getattr(student, field) in ("", "0"):
            # Moodle would give these points to the student in the previous row.
            reason = f"this student's “{title}” is missing"
        elif form is not TableForm.SPREADSHEET and row.final_total is None:
            reason = empty_total_reason(row)
        elif form is TableForm.CANVAS and "Points Possible" in row.name:
            reason = "Canvas would mistake this row for its “Points Possible” row"
        yield row, student, reason


def _moodle_column(book: Gradebook) -> tuple[str, str]:
    """Return the title and the field of the kind of id that identifies the most students."""
    students = book.roster.students if book.roster else ()
    columns = ("ID number", "number"), ("Email address", "email"), ("Username", "login")
    return max(
        columns,
        key=lambda column: len({getattr(student, column[1]) for student in students} - {""}),
    )


def _lacks_moodle_ids(book: Gradebook) -> bool:
    return book.roster is not None and not any(
        student.number or student.email or student.login for student in book.roster.students
    )


def _canvas_title(book: Gradebook) -> str:
    title = _CANVAS_TOTALS.sub(lambda words: words[0].capitalize(), book.title)
    return _CANVAS_ID.sub(r"[\1]", title)


def _canvas_ids(book: Gradebook, student: RosterStudent) -> tuple[str, str, str]:
    is_canvas = book.roster is not None and book.roster.platform is TableForm.CANVAS
    return student.upload_id if is_canvas else "", student.number, student.login or student.email


def _has_remark(row: GradeRow) -> bool:
    return any(change and change.remark for change in row.changes)


def _has_feedback(book: Gradebook, form: TableForm) -> bool:
    """Return whether the table is for Moodle, and each of its students has a remark."""
    rows = [row for row, _, reason in _students(book, form) if not reason]
    return form in _FOR_MOODLE and bool(rows) and all(map(_has_remark, rows))


def _as_moodle_text(text: str) -> str:
    """Escape what could begin a tag or an entity, because Moodle shows feedback as HTML."""
    return re.sub(r"[<&](?=[\w/!?#])", lambda sign: html.escape(sign[0]), text)


def _remarks(book: Gradebook, row: GradeRow) -> str:
    remarks = (
        f"{column.title}: {change.remark or 'points changed'}"
        for column, change in zip(book.columns, row.changes, strict=False)
        if change
    )
    return without_control_characters(" | ".join(remarks))


def _exact_id(student_id: str) -> str:
    """Mark an id as text if a spreadsheet would change it as a number, such as 007."""
    is_changed = re.fullmatch(r"0\d+|\d{12,}|\d+[eE]\d+", student_id)
    return f"'{student_id}" if is_changed else student_id


def _cell_text(cell: Cell) -> str:
    if cell is None:
        return ""
    if isinstance(cell, str):
        return as_spreadsheet_text(cell)
    return f"{cell:.2f}".rstrip("0").rstrip(".")
