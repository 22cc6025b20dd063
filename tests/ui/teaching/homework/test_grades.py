"""The window with the grades of a class."""

from pathlib import Path

import pytest
from PySide6.QtCore import Qt

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.homework.grade_table import as_csv
from raftviz.teaching.homework.hand_in import evidence_of
from raftviz.teaching.lessons.progress.evidence import Evidence
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.progress.work_recorder import record_work
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.teaching.homework.grades_dialog import GradesDialog
from tests.teaching.homework.graded_class import HEAD, PLAN, assignment, grade, hand_in, submission
from tests.ui.teaching.homework.test_homework import cells
from tests.ui.user import SharedWindow


@pytest.fixture
def grades_of(shared_window: SharedWindow, qtbot, tmp_path: Path):
    context = shared_window.open(Session.of_settings(Settings())).window.context

    def grades(*students: tuple[str, str, Evidence], text: str = PLAN) -> GradesDialog:
        files = [hand_in(tmp_path, submission(*one, text=text)) for one in students]
        dialog = GradesDialog(context, grade(*files, text=text))
        qtbot.addWidget(dialog)
        return dialog

    return grades


def after_show_me() -> Evidence:
    store, (item,) = ProgressStore(), assignment().items
    run = LessonRun(item.lesson_for("1"))
    for step in run.lesson.steps:
        run.solve(step)
        record_work(store, run)
        run.next()
    return evidence_of(store, item, "1")


@pytest.mark.slow
def test_only_the_window_tells_show_me_from_no_work(grades_of) -> None:
    dialog = grades_of(("1", "Ada", after_show_me()), ("2", "Bob", Evidence()))
    assert [row[3] for row in cells(dialog.grades)] == ["0 (Show me)", "no work"]
    assert {tuple(row[2:5]) for row in cells(dialog.mistakes)} == {("0 of 2", "1", "1")}
    assert as_csv(dialog.book).splitlines()[1:] == [b"1,Ada,0,0,6", b"2,Bob,0,0,6"]


@pytest.mark.slow
def test_names_and_ids_are_sorted_as_people_expect(grades_of) -> None:
    names = ["ada", "Ærø", "Bob", "Émile", "Łukasz", "Mallory", "O'Neil", "Øystein", "Zoë", "李明"]
    table = grades_of(*((str(14 - at), one, Evidence()) for at, one in enumerate(names))).grades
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
