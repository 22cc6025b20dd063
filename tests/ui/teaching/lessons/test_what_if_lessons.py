"""Tests that students finish the tasks of lessons with the page *Outcomes* and with the popover."""

import re
from pathlib import Path
from zipfile import ZipFile

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel

from raftviz import compat
from raftviz.core.session.selection import PickedEntry
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.running.futures_goals import ABOUT_MOMENT, DRAW_TIMERS
from tests.teaching.lessons.sample_lessons import FIVE
from tests.ui.panels.cluster_settings.value_input import type_value
from tests.ui.teaching.lessons.student import Student
from tests.ui.tools.futures.waiting import answers, finish, pick

pytestmark = pytest.mark.usefixtures("shared_plots")

TIMED = """
# Hurry

S1 leads.

```{until} Crash S1, and restart it within 2 seconds.
did(restart) == 1 and time_since(crash) <= 2000
```

```{solution}
crash S1
restart S1
```
"""


@pytest.fixture
def person(shared_window, monkeypatch):
    monkeypatch.setattr(
        "raftviz.tools.futures.computation.RowRuns._are_workers_useful", lambda _: False
    )
    return shared_window.open(Session.of_settings(Settings()), new_panel="futures")


def simulate(view):
    QTest.mouseClick(view.button, Qt.MouseButton.LeftButton)
    finish(view)


def shows(student, text):
    return any(text in label.text() for label in student.place.findChildren(QLabel))


@pytest.mark.long
def test_a_task_waits_for_the_futures_that_it_names(person):
    student = Student(person, "was-it-luck")
    student.go_to("draw-the-timers-again")
    view = person.window.panels["futures"].view
    simulate(view)
    assert not student.is_done
    assert DRAW_TIMERS in person.status
    assert not shows(student, "30 of 100")
    view.form.luck.click()
    finish(view)
    assert shows(student, "30 of 100")
    student.go_on()


@pytest.mark.long
def test_the_fates_of_entries_are_measured_and_a_typical_run_is_opened(person):
    student = Student(person, "was-it-luck")
    student.go_to("which-entries-survive")
    view = person.window.panels["futures"].view
    person.session.step()
    student.press("Ctrl+J")  # Show me returns to the moment of the task
    finish(view)
    person.window.controller.select(PickedEntry(2, 3, 1))
    simulate(view)
    assert not student.is_done
    answers(view)["Lost"].click()
    student.go_on()


@pytest.mark.long
def test_the_page_waits_for_the_students_guess(person):
    student = Student(person, "was-it-luck")
    student.go_to("a-hundred-futures")
    view = person.window.panels["futures"].view
    assert view.inquiry is None
    simulate(view)
    assert student.is_done
    assert "S3 wins in 100 of 100" in view.answer.text()


@pytest.mark.long
def test_the_fields_that_a_task_names_finish_it(person):
    student = Student(person, "was-it-luck")
    student.go_to("how-exact-is-36-of-100")
    view = person.window.panels["futures"].view
    assert view.form.duration.currentText().startswith("for 2 s")
    view.form.luck.click()
    pick(view.form.duration, "until elected")
    pick(view.form.runs, "1,000 runs")
    finish(view)
    assert student.is_done
    assert answers(view)["S2"].text() == "S2: 340 of 1,000 (31–37%)"


def stored_task(edition, directive, folder):
    """Write a lesson with the first such task of an archived edition."""
    with ZipFile(Path(compat.__file__).parent / "archive" / f"{edition}-edition.zip") as archive:
        texts = "".join(archive.read(name).decode() for name in sorted(archive.namelist()))
    task = re.search(rf"```{{{directive}}}.*?```", texts, re.DOTALL)[0]
    panel = "election-timeouts" if directive == "measure" else "futures"
    path = folder / "stored.md"
    path.write_text(
        f"{FIVE}\n# Old\n\n```{{watch}}\npanels: {panel}\npause: yes\n```\n\n{task}\n", "utf-8"
    )
    return str(path)


@pytest.mark.long
def test_a_stored_measurement_waits_for_all_runs_of_the_right_graph(person, tmp_path):
    student = Student(person, stored_task("first", "measure", tmp_path))
    view = person.window.panels["futures"].view
    view.form.runs.setItemData(0, 1)
    assert shows(student, "“More or less randomness” and press Simulate")
    pick(view.form.varied, "Figure 16: Longer or shorter timeouts")
    finish(view)
    pick(view.form.varied, "Figure 16: More or less randomness")
    view.button.click()
    assert not student.is_done
    simulate(view)
    assert student.is_done


@pytest.mark.long
@pytest.mark.parametrize("helps", [False, True])
def test_a_measurement_needs_no_choice_of_its_graph(person, tmp_path, helps):
    student = Student(person, stored_task("first", "measure", tmp_path))
    view = person.window.panels["futures"].view
    view.form.runs.setItemData(0, 1)
    if helps:
        student.press("Ctrl+J")  # Show me
    else:
        view.button.click()
    finish(view)
    assert student.is_done


@pytest.mark.long
def test_a_repeated_failure_is_no_answer_to_a_task_about_futures(person):
    student = Student(person, "was-it-luck")
    student.go_to("a-hundred-futures")
    view = person.window.panels["futures"].view
    view.form.runs.setItemData(0, 1)
    view.form.duration.setCurrentText("for 0.5 s")
    pick(view.form.varied, "PreVote")
    finish(view)
    assert ABOUT_MOMENT in person.status
    assert view.other_question.text() in ABOUT_MOMENT
    view.other_question.click()
    finish(view)
    assert student.is_done


@pytest.mark.long
@pytest.mark.parametrize(
    ("row", "text", "condition"),
    [
        ("Disk", "100", "disk_time(S3) == 100 and disk_time(S1) < 100"),
        ("Clock", "200", "clock_speed(S3) == 200 and clock_speed(S1) == 100"),
    ],
)
def test_one_server_is_changed_in_the_popover(person, tmp_path, row, text, condition):
    path = tmp_path / "odd.md"
    step = f"\n# Odd\n\nUse *Network*.\n\n```{{until}} Change only S3.\n{condition}\n```\n"
    solution = "\n```{solution}\ndisk 100ms for S3\nclock 200% for S3\n```\n"
    path.write_text(FIVE + step + solution, encoding="utf-8")
    student = Student(person, str(path))
    person.click_server(3)
    student.press("Shift+R")
    type_value(person.window.cluster_settings.popover.editors[row], text)
    student.press("Escape")
    assert student.run.current.is_done


@pytest.mark.slow
def test_a_timed_task_stays_in_view_while_the_timeouts_of_all_servers_are_chosen(person, tmp_path):
    path = tmp_path / "timed.md"
    path.write_text(FIVE + TIMED, encoding="utf-8")
    student = Student(person, str(path))
    person.click_server(1)
    person.window.controller.actions.dispatch(Crash(1))
    person.session.play_to(person.session.time_us + 300_000)
    person.window.controller.refresh()
    assert shows(student, "since the crash: 300 ms")
    student.press("Shift+R")
    popover = person.window.cluster_settings.popover
    task = student.place._page.pinned
    assert task.mapTo(person.window, task.rect().bottomLeft()).y() < popover.y()
    assert popover.scope is None
