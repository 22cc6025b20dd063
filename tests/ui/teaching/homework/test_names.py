"""What students and teachers read as the names of rounds and of handed-in files."""

from pathlib import Path

import pytest

from raftviz.teaching.homework.submission_files import find_files
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.teaching.homework.grade_tables import FactTable
from raftviz.ui.teaching.homework.model import item_state
from tests.teaching.homework.given_scores import gradebook_of, graded
from tests.teaching.homework.graded_class import HEAD, assignment
from tests.ui.teaching.homework.homework_window import cells

ROUNDS = f"{HEAD}- 1 point: [Practice](test:practice?topics=terms&questions=1)\n"


def test_a_round_has_its_own_title_and_the_stored_id() -> None:
    (step,) = assignment(ROUNDS).items[0].lesson_for("7").steps
    assert (step.title, step.id) == ("Round 1", "question-1")


def test_the_list_counts_rounds(tmp_path: Path) -> None:
    state = item_state(ProgressStore(tmp_path / "progress.db"), assignment(ROUNDS).items[0])
    assert "1 round" in state.left


@pytest.mark.parametrize("chosen", ["class", "class/ada"])
def test_equal_names_get_the_folders_that_differ(tmp_path: Path, chosen: str) -> None:
    days = [tmp_path / "monday", tmp_path / "friday"]
    for day in days:
        (day / "class").mkdir(parents=True)
        (day / "class" / "ada").touch()
    names = [file.name for file in find_files([day / chosen for day in days])]
    assert names == ["monday/class/ada", "friday/class/ada"]


def test_each_fact_about_two_files_of_a_student_names_its_file(qtbot) -> None:
    qtbot.addWidget(table := FactTable())
    files = (graded("Ada", file=f"class/{folder}/ada") for folder in ("page", "window"))
    table.show_book(gradebook_of(*files))
    ignored, counted = (fact for _, fact in cells(table))
    assert "The file window/ada from Ada (score: 0) has the same student ID" in ignored
    assert "page/ada from Ada counts" in counted
