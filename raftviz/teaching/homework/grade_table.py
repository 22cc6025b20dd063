"""Write a gradebook as CSV, for a spreadsheet or for the grade import of Moodle or Canvas."""

import csv
import io
import re
from collections.abc import Iterator
from enum import StrEnum

from raftviz.system.text_rules import as_spreadsheet_text
from raftviz.teaching.homework.gradebook import Gradebook

Cell = str | float | None


class TableForm(StrEnum):
    """The program that reads the table."""

    SPREADSHEET = "spreadsheet"
    MOODLE = "moodle"
    CANVAS = "canvas"


def as_csv(gradebook: Gradebook, form: TableForm = TableForm.SPREADSHEET) -> bytes:
    """Return the table in UTF-8, with one row for each student."""
    text = io.StringIO()
    csv.writer(text).writerows(map(_cell_text, row) for row in _rows(gradebook, form))
    # Without a byte order mark, Excel reads the names in the encoding of the system.
    return text.getvalue().encode("utf-8-sig" if form is TableForm.SPREADSHEET else "utf-8")


def _rows(book: Gradebook, form: TableForm) -> Iterator[list[Cell]]:
    match form:
        case TableForm.SPREADSHEET:
            yield ["id", "name", *(one.title for one in book.columns), "total", "possible points"]
            for row in book.rows:
                yield [
                    _exact_id(row.student_id),
                    row.name,
                    *row.points,
                    row.final_total,
                    book.possible,
                ]
        case TableForm.MOODLE:
            yield ["ID number", "Full name", book.title]
            for row in book.rows:
                yield [row.student_id, row.name, row.final_total]
        case TableForm.CANVAS:
            # Canvas requires these five columns in this order, but only one id for each student.
            yield ["Student", "ID", "SIS User ID", "SIS Login ID", "Section", book.title]
            yield ["Points Possible", "", "", "", "", book.possible]
            for row in book.rows:
                yield [row.name, "", row.student_id, "", "", row.final_total]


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
