"""Different names with one id, and the teacher's decision about them."""

import attrs
import pytest

from raftviz.teaching.homework.changed_points import (
    read_authors,
    read_changes,
    save_authors,
    save_change,
)
from raftviz.teaching.homework.grade_table import left_out
from raftviz.teaching.homework.gradebook import Author, GradeRow, PointChange
from raftviz.teaching.homework.roster import Roster, RosterStudent, TableForm
from tests.teaching.homework.given_scores import ITEM, gradebook_of, graded

ANN = graded("Ann Lee", student_id="1", correct_parts=1)
BOB = graded("Bob Ray", student_id="1", correct_parts=3)
OTHER_ID = Author("Bob Ray", "1", "Bob Ray", "2")
SAME_STUDENT = Author("Bob Ray", "1", "Ann Lee", "1")
BOBS_CHANGE = PointChange("1", ITEM, 5, 6, name="Bob Ray")
ROSTER = Roster("roster", TableForm.MOODLE, (RosterStudent("Ann Lee", "1"),))


def rows(book):
    return [(row.student_id, row.name, row.final_total) for row in book.rows]


@pytest.mark.parametrize("name", ["Bob Ray", "Bob Lee", "Ann Kim", "李明"])
def test_both_students_are_listed_without_a_total(name):
    book = gradebook_of(ANN, attrs.evolve(BOB, name=name))
    assert set(rows(book)) == {("1", "Ann Lee", None), ("1", name, None)}
    assert [shared.is_open for shared in book.shared_ids] == [True]


def test_two_uploaders_with_one_id_are_listed_too():
    files = (
        attrs.evolve(file, file=f"{file.name}_{at}_assignsubmission_file/work")
        for at, file in enumerate((ANN, BOB))
    )
    assert rows(gradebook_of(*files)) == [("1", "Ann Lee", None), ("1", "Bob Ray", None)]


@pytest.mark.parametrize("name", ["ann lee", "Lee, Ann", "Anne Lee", "A. Lee", "Ann M. Lée", "Ann"])
def test_another_spelling_needs_no_decision(name):
    book = gradebook_of(ANN, attrs.evolve(BOB, name=name))
    assert (rows(book), book.shared_ids) == ([("1", name, 6)], ())


def test_a_shared_last_name_does_not_join_two_students():
    files = (graded(name, student_id="1") for name in ("Lee", "Ann Lee", "Bob Lee"))
    assert len(gradebook_of(*files).rows) == 2


@pytest.mark.parametrize("form", [TableForm.MOODLE, TableForm.CANVAS])
def test_a_platform_gets_neither_student(form):
    assert [name for name, _ in left_out(gradebook_of(ANN, BOB), form)] == ["Ann Lee", "Bob Ray"]


def test_a_corrected_id_gives_each_student_a_total():
    book = gradebook_of(ANN, BOB, authors=[OTHER_ID])
    assert rows(book) == [("1", "Ann Lee", 2), ("2", "Bob Ray", 6)]


def test_a_corrected_name_makes_them_one_student():
    assert rows(gradebook_of(ANN, BOB, authors=[SAME_STUDENT])) == [("1", "Ann Lee", 6)]


def test_a_correction_to_a_third_students_id_is_undecided_again():
    book = gradebook_of(ANN, BOB, graded("Cy", student_id="2"), authors=[OTHER_ID])
    assert [row.final_total for row in book.rows] == [2, None, None]


@pytest.mark.parametrize(("authors", "total"), [([], None), ([SAME_STUDENT], 6)])
def test_a_strangers_file_counts_for_a_listed_student_only_if_the_teacher_says_so(authors, total):
    assert rows(gradebook_of(BOB, roster=ROSTER, authors=authors)) == [("1", "Ann Lee", total)]


def test_a_name_in_another_script_than_the_rosters_needs_no_decision():
    assert rows(gradebook_of(attrs.evolve(ANN, name="李安"), roster=ROSTER)) == [
        ("1", "Ann Lee", 2)
    ]


def test_changed_points_stay_with_their_name():
    book = gradebook_of(ANN, BOB, changes=[BOBS_CHANGE])
    assert [row.points for row in book.rows] == [(2,), (5,)]


def test_changed_points_move_to_the_corrected_id(tmp_path):
    save_change(path := tmp_path / "changes", "week", GradeRow("1", "", (), ""), BOBS_CHANGE)
    save_authors(path, "week", [OTHER_ID])
    assert [change.student_id for change in read_changes(path, "week")] == ["2"]


def test_changing_points_keeps_the_decision(tmp_path):
    save_authors(path := tmp_path / "changes", "week", [OTHER_ID])
    save_change(path, "week", GradeRow("1", "", (), ""), BOBS_CHANGE)
    assert read_authors(path, "week") == (OTHER_ID,)


def test_the_typed_id_undoes_the_decision(tmp_path):
    for student_id in ("2", "1"):
        save_authors(tmp_path / "changes", "week", [attrs.evolve(OTHER_ID, student_id=student_id)])
    assert not read_authors(tmp_path / "changes", "week")
