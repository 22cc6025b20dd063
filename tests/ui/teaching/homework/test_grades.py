"""The window with the grades of a class, and with the work of one student."""

from collections.abc import Iterator
from functools import partial
from pathlib import Path

import attrs
import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QDialog, QLabel

from raftviz.core.session.edits import add_bookmark
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.homework.grade_table import as_csv
from raftviz.teaching.homework.gradebook import FileChoice
from raftviz.teaching.homework.grading import grade_files
from raftviz.teaching.homework.hand_in import evidence_of, submission_of
from raftviz.teaching.lessons.model.evidence import Evidence
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.progress.work_recorder import record_work
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.teaching.homework import grading_job
from raftviz.ui.teaching.homework.grades_dialog import GradesDialog
from raftviz.ui.teaching.homework.grading_dialog import GradingDialog
from raftviz.ui.teaching.homework.points_dialog import PointsDialog
from raftviz.ui.teaching.homework.shared_id_dialog import SharedIdDialog
from raftviz.ui.teaching.slides.assignment_dialog import AssignmentDialog
from tests.teaching.homework.graded_class import HEAD, PLAN, assignment, hand_in, submission, work
from tests.ui.teaching.homework.homework_window import cells, save_in, shown
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow

QUESTION = f"""{HEAD}- 2 points: **Terms**

  ```{{predict}} How many leaders can a term have?
  - [x] At most one
  - [ ] <b>Two</b>
  ```
"""

ROSTER = "First name,Last name,ID number\nAda,Lovelace,1\nBob,Kahn,2\n"


@pytest.fixture
def person(shared_window: SharedWindow, monkeypatch: pytest.MonkeyPatch) -> Iterator[Person]:
    monkeypatch.setattr(grading_job, "grade_files", partial(grade_files, jobs=0))
    person = shared_window.open(Session.of_settings(Settings()))
    yield person
    for dialog in person.window.findChildren(QDialog):
        dialog.reject()


@pytest.fixture
def grades_of(person: Person, tmp_path: Path):
    """Drop an assignment together with the files of these students, and grade them."""

    def grades(*students: tuple[str, str, Evidence], text: str = QUESTION) -> GradesDialog:
        own = assignment(text)
        (tmp_path / "week.plan.md").write_text(text, encoding="utf-8")
        (tmp_path / "roster.csv").write_text(ROSTER, encoding="utf-8")
        (tmp_path / "class").mkdir()
        for student_id, name, evidence in students:
            made = submission_of(ProgressStore(), own, name, student_id)
            hand_in(tmp_path / "class", attrs.evolve(made, evidence={own.items[0].id: evidence}))
        person.drop(tmp_path / "week.plan.md", tmp_path / "class")
        return start(person)

    return grades


def start(person: Person) -> GradesDialog:
    shown(person, GradingDialog).start.click()
    return shown(person, GradesDialog)


def open_again(person: Person) -> GradesDialog:
    shown(person, GradesDialog).reject()
    person.window.homework.grade()
    return start(person)


def open_first_student(dialog: GradesDialog) -> None:
    place = dialog.grades.visualItemRect(dialog.grades.item(0, 1)).center()
    QTest.mouseClick(dialog.grades.viewport(), Qt.MouseButton.LeftButton, pos=place)


def change_points(person: Person, points: str) -> PointsDialog:
    shown(person, GradesDialog).work.cards[0].changing.click()
    dialog = shown(person, PointsDialog)
    dialog.points.setText(points)
    dialog.remark.setText("Unclear")
    QTest.keyClick(dialog.remark, Qt.Key.Key_Return)
    return dialog


def totals(dialog: GradesDialog) -> list[str]:
    return [row[2] for row in cells(dialog.grades)]


@pytest.fixture
def wrong(grades_of) -> GradesDialog:
    """The grades of one student who has chosen the wrong answer."""
    return grades_of(("1", "Ada Lovelace", work(0, QUESTION)))


def test_a_click_shows_the_given_and_the_correct_answer_as_plain_text(wrong: GradesDialog) -> None:
    open_first_student(wrong)
    (label,) = (label for label in wrong.work.findChildren(QLabel) if "At most one" in label.text())
    assert label.isVisible()
    assert "<b>Two</b>" in label.text()
    assert label.textFormat() is Qt.TextFormat.PlainText


def test_enter_opens_a_student_and_esc_leads_back(wrong: GradesDialog) -> None:
    QTest.keyClick(wrong.grades, Qt.Key.Key_Down)
    QTest.keyClick(wrong.grades, Qt.Key.Key_Return)
    assert wrong.work.isVisible()
    QTest.keyClick(wrong.work, Qt.Key.Key_Escape)
    assert wrong.grades.isVisible()


@pytest.fixture
def joined(person: Person, tmp_path: Path) -> GradesDialog:
    """The grades of one student who has handed in one file for each of two items."""
    text = QUESTION + PLAN.removeprefix(HEAD)
    (tmp_path / "week.plan.md").write_text(text, encoding="utf-8")
    (tmp_path / "class").mkdir()
    for at, evidence in enumerate((work(1, QUESTION), work())):
        own = {assignment(text).items[at].id: evidence}
        hand_in(tmp_path / "class", attrs.evolve(submission(text=text), evidence=own), f"{at}-")
    person.drop(tmp_path / "week.plan.md", tmp_path / "class")
    return start(person)


def test_split_work_counts_by_default(joined: GradesDialog) -> None:
    assert (joined.facts.rowCount(), totals(joined), joined.warning.text()) == (1, ["8"], "")


@pytest.fixture
def split(joined: GradesDialog) -> GradesDialog:
    """The same grades, in which only the best file counts."""
    QTest.keyClick(joined.choice, Qt.Key.Key_Up)
    return joined


def test_split_work_is_listed_once_and_changes_no_total(split: GradesDialog) -> None:
    assert (split.facts.rowCount(), totals(split)) == (1, ["6"])


def test_best_results_stay_until_they_are_undone(person: Person, split: GradesDialog) -> None:
    split.facts.buttons["1"].click()
    again = open_again(person)
    assert totals(again) == ["8"]
    QTest.keyClick(again.facts.buttons["1"], Qt.Key.Key_Return)
    assert totals(again) == ["6"]


def test_a_second_try_keeps_its_points_and_is_listed_with_both_answers(
    person: Person, wrong: GradesDialog, tmp_path: Path
) -> None:
    second = submission("1", "Ada Lovelace", work(1, QUESTION), QUESTION)
    hand_in(tmp_path / "class", second, "window-")
    again = open_again(person)
    assert totals(again) == ["2"]
    assert any("At most one" in fact and "<b>Two</b>" in fact for _, fact in cells(again.facts))


def first_item_has_answer(dialog: GradesDialog) -> bool:
    labels = dialog.work.cards[0].findChildren(QLabel)
    return any("Student's answer" in label.text() for label in labels)


def test_a_best_result_shows_its_own_work_until_it_is_undone(split: GradesDialog) -> None:
    split.facts.buttons["1"].click()
    open_first_student(split)
    assert first_item_has_answer(split)
    split.work.cards[0].undoing.click()
    assert not first_item_has_answer(split)


def test_a_students_page_tells_split_work_once(split: GradesDialog) -> None:
    open_first_student(split)
    assert len(split.work.facts.text().splitlines()) == 1


def test_an_edited_best_result_is_the_teachers_own(person: Person, split: GradesDialog) -> None:
    split.facts.buttons["1"].click()
    open_first_student(split)
    split.work.cards[0].changing.click()
    shown(person, PointsDialog).saving.click()
    assert not split.book.rows[0].changes[0].is_best_result


def test_changed_points_stay_until_they_are_undone(person: Person, wrong: GradesDialog) -> None:
    open_first_student(wrong)
    change_points(person, "1,5")
    again = open_again(person)
    assert totals(again) == ["1.5"]
    assert "Unclear" in again.grades.item(0, 3).toolTip()
    open_first_student(again)
    again.work.cards[0].undoing.click()
    assert totals(again) == ["0"]


@pytest.fixture
def shared(grades_of) -> GradesDialog:
    """The grades of two students with one id. Only Bob has chosen the correct answer."""
    return grades_of(("1", "Ada", work(0, QUESTION)), ("1", "Bob", work(1, QUESTION)))


def test_students_with_one_id_have_their_own_work(shared: GradesDialog) -> None:
    shared.grades.cellClicked.emit(1, 0)
    assert shared.work.cards[0].points.text().startswith("2")


def test_a_decision_about_a_shared_id_stays(person: Person, shared: GradesDialog) -> None:
    shared.facts.buttons["ID 1"].click()
    dialog = shown(person, SharedIdDialog)
    dialog.ids[1].setText("2")
    dialog.saving.click()
    assert totals(shared) == totals(open_again(person)) == ["0", "2"]


def test_impossible_points_are_refused(person: Person, wrong: GradesDialog) -> None:
    open_first_student(wrong)
    for points in ("3", "-1", "nan", ""):
        dialog = change_points(person, points)
        assert dialog.fault.isVisible()
        dialog.reject()
    assert totals(wrong) == ["0"]


def test_a_corrected_key_changes_the_table(person: Person, wrong: GradesDialog) -> None:
    wrong.correcting.click()
    editor, path = shown(person, AssignmentDialog), wrong.job.path
    path.write_text(QUESTION.replace("[x]", "[ ]").replace("[ ] <", "[x] <"), encoding="utf-8")
    editor.accept()
    editor.saved.emit(path)
    assert totals(wrong) == ["2 (was 0)"]


def test_a_run_plays_and_leads_back_without_progress(person: Person, grades_of) -> None:
    person.window.lessons.open("a-leader-falls")
    dialog = grades_of(("1", "Ada", work()), text=PLAN)
    open_first_student(dialog)
    dialog.work.cards[0].playing[0].click()
    assert person.session.playback.playing
    assert not dialog.isVisible()
    assert person.window.lessons.run is None
    assert not person.window.filing.is_modified
    person.window.homework.grading.bar.back.click()
    assert dialog.work.isVisible()


def test_a_teachers_change_to_a_students_run_is_unsaved_work(person: Person, grades_of) -> None:
    dialog = grades_of(("1", "Ada", work()), text=PLAN)
    open_first_student(dialog)
    dialog.work.cards[0].playing[0].click()
    person.window.controller.edits.apply(lambda: add_bookmark(person.session, "Here", "Discuss"))
    assert person.window.filing.is_modified
    person.window.homework.grading.bar.back.click()


def test_the_roster_and_the_choice_are_remembered(person: Person, wrong: GradesDialog) -> None:
    Person(wrong, person.clock).drop(wrong.job.path.with_name("roster.csv"))
    QTest.keyClick(wrong.choice, Qt.Key.Key_Up)
    again = open_again(person)
    assert (again.grades.student_ids, again.job.choice) == (["1", "2"], FileChoice.BEST)


def test_a_roster_can_be_dropped_first(person: Person, wrong: GradesDialog, tmp_path: Path) -> None:
    wrong.reject()
    person.drop(tmp_path / "roster.csv")
    shown(person, GradingDialog).reject()
    person.drop(tmp_path / "class")
    dialog = start(person)
    dialog.facts.cellClicked.emit(0, 1)
    assert dialog.work.student_id == "2"


def test_saving_uses_the_roster_and_names_who_is_left_out(
    person: Person, grades_of, tmp_path: Path
) -> None:
    dialog = grades_of(("9", "Eve", Evidence()))
    dialog.use_roster(tmp_path / "roster.csv")
    dialog.saving.click()
    assert save_in(person, tmp_path).read_bytes().startswith(b"ID number,")
    assert "Eve" in person.question().details


def test_a_plan_among_the_files_of_students_is_no_assignment(tmp_path: Path) -> None:
    (tmp_path / "week.plan.md").write_text(PLAN, encoding="utf-8")
    hand_in(tmp_path, submission(evidence=Evidence()))
    assert grading_job.GivenFiles.of([*map(str, tmp_path.iterdir())]).plan is None


def after_show_me() -> Evidence:
    store, (item,) = ProgressStore(), assignment().items
    run = LessonRun(item.lesson_for("1"))
    for step in run.lesson.steps:
        run.solve(step)
        record_work(store, run)
        run.next()
    return evidence_of(store, item, "1")


def test_only_the_window_tells_show_me_from_no_work(grades_of) -> None:
    dialog = grades_of(("1", "Ada", after_show_me()), ("2", "Bob", Evidence()), text=PLAN)
    assert [row[3] for row in cells(dialog.grades)] == ["0 (Show me)", "no work"]
    assert {tuple(row[2:5]) for row in cells(dialog.mistakes)} == {("0 of 2", "1", "1")}
    assert as_csv(dialog.book).splitlines()[1:] == [b"1,Ada,0,0,6", b"2,Bob,0,0,6"]


def test_names_and_ids_are_sorted_as_people_expect(grades_of) -> None:
    names = ["ada", "Ærø", "Bob", "Émile", "Łukasz", "Mallory", "O'Neil", "Øystein", "Zoë", "李明"]
    table = grades_of(*((str(14 - at), name, Evidence()) for at, name in enumerate(names))).grades
    assert [row[1] for row in cells(table)] == names
    table.sortByColumn(0, Qt.SortOrder.AscendingOrder)
    assert [row[1] for row in cells(table)] == names[::-1]
    table.sortByColumn(1, Qt.SortOrder.AscendingOrder)
    assert [row[1] for row in cells(table)] == names


@pytest.mark.parametrize(
    "title", ["Is it linearizable?: A stale read from the old leader", "Linearizability?: Reads"]
)
def test_a_column_shows_its_whole_title_and_cuts_no_word(grades_of, title: str) -> None:
    text = f"{HEAD}- 6 points: [{title}](lesson:a-leader-falls)\n"
    table = grades_of(("1", "Ada", Evidence()), text=text).grades
    assert table.horizontalHeaderItem(3).text().split() == [*title.split(), "of", "6"]
