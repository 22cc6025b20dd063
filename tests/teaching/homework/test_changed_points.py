"""The teacher's changes of points: their file, and their effect on a gradebook."""

import attrs
import pytest

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.changed_points import read_changes, remove_change, save_change
from raftviz.teaching.homework.grade_table import as_csv
from raftviz.teaching.homework.gradebook import GradeRow, PointChange, ProblemCause
from raftviz.teaching.homework.roster import Roster, RosterStudent, TableForm
from tests.teaching.homework.given_scores import ITEM, gradebook_of, graded

CHANGE = PointChange("1", ITEM, 4.5, 6, "=unclear;\n@question", "Äda")
ROW = GradeRow("1", "Ada", (), "")
ADA = graded("Ada", student_id="1")


@pytest.fixture
def path(tmp_path):
    save_change(tmp_path / "changes", "week", ROW, CHANGE)
    return tmp_path / "changes"


def test_a_change_replaces_only_the_change_of_the_same_student_and_item(path):
    other, again = attrs.evolve(CHANGE, item_id="other"), attrs.evolve(CHANGE, points=1)
    for change in (other, again):
        save_change(path, "week", ROW, change)
    assert read_changes(path, "week") == (other, again)


@pytest.mark.parametrize(
    ("old", "new"), [(b"]", b""), (b"4.5", b"45"), (b"4.5", b"NaN"), (b'"week"', b'"other"')]
)
def test_a_damaged_or_foreign_file_is_not_replaced(path, old, new):
    path.write_bytes(data := path.read_bytes().replace(old, new))
    with pytest.raises(ScriptError, match=path.name):
        save_change(path, "week", ROW, CHANGE)
    assert path.read_bytes() == data


def test_a_row_has_the_changed_and_the_computed_points():
    [row] = gradebook_of(ADA, changes=[CHANGE]).rows
    assert (row.final_total, row.computed) == (4.5, (0,))


def test_a_change_keeps_its_share_of_other_possible_points_and_is_listed():
    book = gradebook_of(ADA, changes=[PointChange("1", ITEM, 1, 2)])
    assert (book.rows[0].total, book.problems[0].cause) == (3, ProblemCause.CHANGED_POINTS)


def test_a_change_survives_the_correction_of_a_typo_in_the_id_of_its_item(tmp_path):
    change = attrs.evolve(CHANGE, item_id=ITEM.replace("leader", "leeder"))
    [row] = gradebook_of(ADA, changes=save_change(tmp_path / "a", "week", ROW, change)).rows
    assert (row.total, remove_change(tmp_path / "a", "week", row, ITEM)) == (4.5, ())


@pytest.mark.parametrize("other", [{"student_id": "2"}, {"item_id": "dropped"}])
def test_a_change_without_a_row_or_an_item_is_listed(other):
    [problem] = gradebook_of(ADA, changes=[attrs.evolve(CHANGE, **other)]).problems
    assert problem.cause is ProblemCause.CHANGED_POINTS


def test_a_change_follows_its_file_to_the_id_in_a_roster_and_can_be_removed_there(path):
    roster = Roster("roster", TableForm.MOODLE, (RosterStudent("Ada", "17"),))
    [row] = gradebook_of(ADA, roster=roster, changes=[CHANGE]).rows
    assert (row.student_id, row.total, remove_change(path, "week", row, ITEM)) == ("17", 4.5, ())


@pytest.mark.parametrize(("changes", "listed"), [([], [ProblemCause.CHANGED_ITEM]), ([CHANGE], [])])
def test_a_changed_item_is_listed_until_the_teacher_sets_points(changes, listed):
    file = graded("Ada", student_id="1", is_changed=True, is_checked=False)
    book = gradebook_of(file, changes=changes)
    assert ([problem.cause for problem in book.problems], book.has_unchecked_code) == (
        listed,
        False,
    )


def test_a_remark_stays_text_in_one_line():
    table = as_csv(gradebook_of(ADA, changes=[CHANGE])).decode()
    assert table.splitlines()[1].endswith(",Crash: =unclear;' @question")


def test_moodle_gets_a_remark_as_feedback_before_the_points():
    change = attrs.evolve(CHANGE, remark="<b> & a <= b")
    table = as_csv(gradebook_of(ADA, changes=[change]), TableForm.MOODLE).decode()
    head, row = (line.split(",") for line in table.splitlines())
    assert (head[2], row[2:]) == ("Feedback", ["Crash: &lt;b> & a <= b", "4.5"])
