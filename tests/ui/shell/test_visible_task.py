"""What the side column of a lesson shows: the task beside other cards, the verdict and the closing screen."""

from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication

from raftviz.core.explain.rule_checks.decision_text import answer_line
from tests.teaching.lessons.sample_lessons import CRASH, PREDICTION
from tests.ui.answering import give_answer
from tests.ui.shell.lesson_layout import LONG, file_with, view_of
from tests.ui.teaching.lessons.lesson_panel import crash_leader, panel, play, words
from tests.ui.user import Person

pytestmark = pytest.mark.slow

QUESTION = (
    "\n# Choose\n\n"
    + "A paragraph.\n\n" * 5
    + "```{predict} Which one?\n- [x] One\n- [ ] Two\n- [ ] Three\n- [ ] Four\n```\n"
)


@pytest.mark.long
@pytest.mark.parametrize("body", [LONG, QUESTION], ids=["task", "question"])
@pytest.mark.parametrize("opened", ["inspector", "glossary", "settings"])
def test_no_card_covers_the_task_or_the_picture(person: Person, tmp_path: Path, body, opened):
    view_of(person, file_with(tmp_path, body))
    window, task = person.window, panel(person)._page.pinned
    if opened == "settings":
        window.cluster_settings.open()
    else:
        window.context.show_panel(opened)
    QApplication.processEvents()
    assert window.stage.isVisible()
    for corner in (task.rect().topLeft(), task.rect().bottomLeft()):
        assert task.isAncestorOf(window.childAt(task.mapTo(window, corner)))


def test_the_step_gets_its_room_back_from_the_settings(person: Person, tmp_path: Path) -> None:
    view_of(person, file_with(tmp_path, LONG))
    size = panel(person)._page.size()
    for _ in range(2):
        person.window.cluster_settings.toggle()
        QApplication.processEvents()
    assert panel(person)._page.size() == size


@pytest.mark.long
def test_the_closing_screen_replaces_the_last_step_until_back(person: Person, tmp_path: Path):
    view_of(person, file_with(tmp_path, CRASH))
    place = panel(person)
    crash_leader(person.window.lessons)
    for key, is_closing in (("Ctrl+PgDown", True), ("Ctrl+PgUp", False)):
        person.press(key)
        assert ("You've finished" in words(place)) is is_closing
        assert ("Crash the leader" in words(place)) is not is_closing
        assert person.window.lessons.run.is_finished


def test_a_wrong_answer_is_called_wrong(person: Person, tmp_path: Path) -> None:
    view_of(person, file_with(tmp_path, CRASH + PREDICTION), 1)
    give_answer(panel(person), "Yes")
    play(person)
    assert answer_line("Yes", is_right=False) in words(panel(person))


def test_a_hint_stays_open_after_a_restart(person: Person, tmp_path: Path) -> None:
    view_of(person, file_with(tmp_path, CRASH + "\n```{hint}\nThink.\n```\n"))
    lessons = person.window.lessons
    lessons.tasks.open_hint()
    lessons.steps.reset()
    assert lessons.run.current.hints == 1


def test_a_task_shows_emphasis_and_keeps_other_asterisks(person: Person, tmp_path: Path) -> None:
    task = "\n# Act\n\n```{until} Click *Crash* 2*3*4 times.\nleaders == 0\n```\n"
    view_of(person, file_with(tmp_path, task + "\n```{solution}\ncrash S1\n```\n"))
    assert "Click <em>Crash</em> 2*3*4 times." in words(panel(person))


def test_the_settings_end_with_the_step_and_select_nothing(person: Person, tmp_path: Path) -> None:
    view_of(person, file_with(tmp_path, CRASH + PREDICTION))
    person.window.cluster_settings.open()
    person.window.lessons.steps.begin_at(1)
    assert not person.window.cluster_settings.is_open()
    assert person.window.controller.selected is None
