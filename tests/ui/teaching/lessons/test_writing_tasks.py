"""A student writes a rule of Raft in a lesson, or continues without it."""

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.write_raft.exercises import SURVIVED, VIOLATES
from raftviz.teaching.write_raft.rule_search import RuleResult
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.shell.main_window import MainWindow
from raftviz.ui.teaching.lessons.cards.boxes import WritingCard, WritingLink
from raftviz.ui.teaching.lessons.column.panel import LessonPanel
from raftviz.ui.teaching.write_raft.controller import LabController
from tests.teaching.lessons.sample_lessons import CRASH, HEAD
from tests.ui.teaching.write_raft.trial_panel import panel
from tests.ui.user import ManualClock, Person

pytestmark = pytest.mark.slow

BODY = """
# Write it

Now write this rule.

```{write} leader_commit_index commit_any_term
```

# The end

This is all.
"""

Show = Callable[[RuleResult], None]


@pytest.fixture
def person(qtbot: QtBot, tmp_path: Path) -> Iterator[Person]:
    clock = ManualClock()
    controller = SessionController(Session.of_settings(Settings(seed=4)), clock=clock)
    window = MainWindow(controller, progress=ProgressStore(tmp_path / "progress.sqlite"))
    qtbot.addWidget(window)
    with qtbot.waitActive(window):
        window.show()
        window.activateWindow()
    path = tmp_path / "a-lesson.md"
    path.write_text(HEAD + BODY, encoding="utf-8")
    assert window.lessons.open(str(path))
    yield Person(window, clock)
    window.filing.let_go()
    window.close()


@pytest.fixture
def show(person: Person, monkeypatch: pytest.MonkeyPatch) -> Show:
    """A function that shows the result of a rule, as if the student had saved the file."""
    results: dict[str, RuleResult] = {}
    monkeypatch.setattr(LabController, "results", property(lambda _: results))

    def show_result(result: RuleResult) -> None:
        results[result.name] = result
        person.window.lab.changed.emit()

    return show_result


def card(person: Person) -> WritingCard:
    view = person.window.panels["lessons"].view
    assert isinstance(view, LessonPanel)
    return next(card for card in view.findChildren(WritingCard) if card.isVisible())


def click(button: object) -> None:
    QTest.mouseClick(button, Qt.MouseButton.LeftButton)


def done_steps(person: Person) -> frozenset[str]:
    lessons = person.window.lessons
    assert lessons.run is not None
    return lessons.progress.store.progress_in(lessons.run.lesson.ids).steps


def test_the_button_opens_the_bug_in_the_editor(person: Person) -> None:
    click(card(person).write)
    workbench = panel(person).workbench
    assert workbench.isVisible()
    assert person.window.lab.rule == "leader_commit_index"
    assert "return" in workbench.editor.source
    assert "commit_any_term" not in person.window.lab.text


def test_the_step_is_done_when_the_rule_violates_no_property(person: Person, show: Show) -> None:
    show(RuleResult("leader_commit_index", VIOLATES, message="Wrong.", line=1, session="{}"))
    assert done_steps(person) == set()
    show(RuleResult("leader_commit_index", SURVIVED, line=1, runs=5000))
    assert done_steps(person) == {"write-it"}


def test_an_exercise_in_the_last_step_waits_for_the_main_button(
    person: Person, tmp_path: Path
) -> None:
    path = tmp_path / "b-lesson.md"
    path.write_text(HEAD + BODY.partition("# The end")[0], encoding="utf-8")
    lessons = person.window.lessons
    lessons.load(str(path))
    ids = lessons.run.lesson.ids
    assert done_steps(person) == set()
    person.window.panels["lessons"].view.buttons.on.click()
    assert "write-it" in lessons.progress.store.progress_in(ids).steps


def test_a_step_with_other_work_links_to_the_exercise_at_its_end(
    person: Person, tmp_path: Path
) -> None:
    path, lessons = tmp_path / "b-lesson.md", person.window.lessons
    path.write_text(HEAD + CRASH + BODY[BODY.index("```{write}") :], encoding="utf-8")
    lessons.load(str(path))
    page = person.window.panels["lessons"].view._page
    assert not page.widget().findChildren(WritingCard)
    lessons.run.solve(lessons.run.current.step)
    lessons.active.update()
    (exercise,) = page.widget().findChildren(WritingLink)
    assert (
        lessons.run.current.step.id
        in lessons.progress.store.progress_in(lessons.run.lesson.ids).steps
    )
    click(exercise.link)
    assert person.window.lab.rule == "leader_commit_index"
    assert person.window.context.is_panel_shown("write-raft")


def test_a_rule_solved_in_the_editor_counts_back_in_the_lesson(person: Person, show: Show) -> None:
    click(card(person).write)
    show(RuleResult("leader_commit_index", SURVIVED, message="Fine.", line=1))
    click(panel(person).workbench.back)
    QApplication.processEvents()
    assert done_steps(person) == {"write-it"}
    assert card(person).result.text().startswith("✓")


def test_a_student_can_continue_without_the_rule(person: Person) -> None:
    assert done_steps(person) == set()
    person.press("Ctrl+PgDown")
    assert person.window.lessons.run is not None
    assert person.window.lessons.run.number == 1
    assert done_steps(person) == {"write-it", "the-end"}


def test_show_me_neither_writes_nor_runs_the_code_of_the_student(person: Person) -> None:
    person.window.lessons.steps.show_me()
    assert person.window.lab.path is None
    assert person.window.lab.results == {}
