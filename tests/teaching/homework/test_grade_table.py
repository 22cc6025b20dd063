"""Tests of the table of grades as CSV."""

import csv
import io

import attrs
import pytest

from raftviz.files.output_file import OutputFile, OutputKind
from raftviz.teaching.homework.grade_table import as_csv, import_hint, left_out, lost_cells
from raftviz.teaching.homework.gradebook import Gradebook, GradeColumn, GradeRow, PointChange
from raftviz.teaching.homework.roster import TableForm

WHOLE_CLASS = TableForm.SPREADSHEET, TableForm.MOODLE, TableForm.CANVAS


def book(name="Ada", student_id="17", code=0):
    columns = GradeColumn("a", "Votes", 10), GradeColumn("b", "Code", 2)
    return Gradebook(
        "Week 1, logs", columns, (GradeRow(student_id, name, (2.5, code), "f"),), (), ()
    )


def book_with_one_remark():
    changes = PointChange("18", "a", 3, 10, "Well argued"), None
    bob = GradeRow("18", "Bob", (3, 0), "g", changes=changes)
    return attrs.evolve(book(), rows=(*book().rows, bob))


def cells(data):
    return [*csv.reader(io.StringIO(data.decode("utf-8-sig")))]


def test_a_spreadsheet_gets_the_points_of_each_item():
    assert cells(as_csv(book())) == [
        ["id", "name", "Votes", "Code", "total", "possible points"],
        ["17", "Ada", "2.5", "0", "2.5", "12"],
    ]


def test_a_total_with_unchecked_code_is_empty():
    assert cells(as_csv(book(code=None)))[-1][-2] == ""


@pytest.mark.parametrize("name", ["Łukasz", "李明", 'O"Neil, Jr.', "Anne-Marie"])
def test_names_stay_intact_after_a_byte_order_mark(name):
    data = as_csv(book(name))
    assert (data[:3], cells(data)[1][1]) == (b"\xef\xbb\xbf", name)


@pytest.mark.parametrize("form", WHOLE_CLASS)
@pytest.mark.parametrize(
    ("text", "cell"), [("=1+1", "'=1+1"), ("@A1", "'@A1"), (" -1", "' -1"), ("a;=1", "a;'=1")]
)
def test_formulas_stay_text(form, text, cell):
    assert cells(as_csv(book(text, text), form))[-1].count(cell) == 2


def test_only_a_spreadsheet_needs_protection_for_leading_zeros():
    tables = (as_csv(book(student_id="007"), form) for form in WHOLE_CLASS)
    assert [b"'007" in data for data in tables] == [True, False, False]


def test_moodle_gets_the_id_number_and_the_total():
    assert cells(as_csv(book(), TableForm.MOODLE)) == [
        ["ID number", "Full name", "Week 1, logs"],
        ["17", "Ada", "2.5"],
    ]


@pytest.mark.parametrize("form", [TableForm.MOODLE, TableForm.CANVAS])
def test_a_platform_gets_no_empty_total_that_would_delete_a_grade(form):
    assert b"Ada" not in as_csv(book(code=None), form)
    assert left_out(book(code=None), form) == [("Ada", "an item doesn't have a score yet")]


def test_moodle_gets_no_empty_feedback_that_would_delete_feedback():
    table = cells(as_csv(book_with_one_remark(), TableForm.MOODLE))
    assert table[1:] == [["17", "Ada", "2.5"], ["18", "Bob", "3"]]


def test_the_hint_names_the_table_with_the_remarks():
    assert TableForm.MOODLE_FEEDBACK in import_hint(book_with_one_remark(), TableForm.MOODLE)


def test_the_table_with_feedback_has_only_students_with_a_remark():
    assert cells(as_csv(book_with_one_remark(), TableForm.MOODLE_FEEDBACK)) == [
        ["ID number", "Full name", "Feedback", "Week 1, logs"],
        ["18", "Bob", "Votes: Well argued", "3"],
    ]


def test_canvas_gets_its_five_columns_and_the_possible_points():
    assert cells(as_csv(book(), TableForm.CANVAS)) == [
        ["Student", "ID", "SIS User ID", "SIS Login ID", "Section", "Week 1, logs"],
        ["Points Possible", "", "", "", "", "12"],
        ["Ada", "", "17", "", "", "2.5"],
    ]


@pytest.mark.parametrize("form", TableForm)
def test_a_command_replaces_its_own_table_but_no_other(tmp_path, form):
    out = OutputFile(tmp_path / "grades.csv", OutputKind.GRADES)
    out.path.write_bytes(as_csv(book_with_one_remark(), form))
    out.check()
    out.path.write_bytes(b"id,name,exam\r\n17,Ada,3\r\n")
    with pytest.raises(FileExistsError):
        out.check()


@pytest.mark.parametrize(
    ("title", "heading"),
    [
        ("Raft (2026)", "Raft [2026]"),
        ("Lab (1) (2) ", "Lab (1) [2]"),
        ("Raft (part 2)", "Raft (part 2)"),
        ("Raft(2)", "Raft(2)"),
    ],
)
def test_canvas_gets_no_heading_that_ends_like_an_id(title, heading):
    assert cells(as_csv(attrs.evolve(book(), title=title), TableForm.CANVAS))[0][-1] == heading


@pytest.mark.parametrize("form", TableForm)
def test_a_table_for_a_platform_belongs_only_to_its_assignment(tmp_path, form):
    path, graded = tmp_path / "grades.csv", book_with_one_remark()
    path.write_bytes(as_csv(graded, form))
    assert not lost_cells(as_csv(graded, form), path)
    other = as_csv(attrs.evolve(graded, title="Midterm"), form)
    assert bool(lost_cells(other, path)) == (form is not TableForm.SPREADSHEET)


@pytest.mark.parametrize(
    ("old", "is_lost"),
    [
        ("id,a,b\n17,1,2\n\n", False),
        ("id,a,b\n18,,\n17,1,\n", False),
        ("id,a,b\n17,1,3\n", True),
        ("id,a,b\n17,2,1\n", True),
        ("id,a,b\n17,3,4\n", True),
        ("id,a,b\n17,1,2,late\n", True),
        ("id,a,b\n19,1,2\n", True),
        ("id,a,bonus\n17,1,2\n", True),
        pytest.param("id,a,b\n" + "x" * 200_000, True, id="huge cell"),
    ],
)
def test_a_new_table_may_only_add_rows_and_fill_in_cells(tmp_path, old, is_lost):
    path = tmp_path / "grades.csv"
    path.write_text(old, "utf-8-sig")
    assert bool(lost_cells(b"id,a,b\r\n17,1,2\r\n18,3,4\r\n", path)) == is_lost
