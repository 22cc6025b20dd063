"""While a student searches for a drawn bug, no part of the window names it."""

from pathlib import Path

import pytest
from PySide6.QtCore import QPointF
from PySide6.QtWidgets import QApplication, QLabel, QPushButton, QWidget
from pytestqt.qtbot import QtBot

from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.recordings.writer import recording_lines
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.files.session_writer import SessionWriter, outline_of
from raftviz.raft.variants import VARIANTS
from raftviz.teaching.lessons.library.catalog import LessonFile
from raftviz.teaching.lessons.progress.carried_places import first_step
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.teaching.lessons.cards.against_raft_cards import AGAINST_RAFT
from raftviz.ui.teaching.lessons.control.homework_step import first_tries
from raftviz.ui.teaching.lessons.control.progress_recorder import ProgressRecorder
from raftviz.ui.teaching.lessons.questions.question_card import PredictCard
from tests.course import shipped_lessons
from tests.teaching.lessons.progress.guided_hunts import guided_progress
from tests.teaching.lessons.sample_hunts import BUGS, HEAD, QUESTIONS, TASK, explained_bugs
from tests.ui.user import Person, SharedWindow, open_window

pytestmark = pytest.mark.slow

HUNTS = [found for found in shipped_lessons() if found.lesson and found.lesson.candidates]


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(seed=4)), new_panel="lessons")


def told(person: Person) -> str:
    """Return all texts of the window, and what raftviz would save now."""
    window, session = person.window, person.session
    rules = window.context.open_panel("rules")
    window.context.show_panel("cluster")
    texts = [window.windowTitle(), *rules.changes]
    for widget in window.findChildren(QWidget):
        texts += [widget.toolTip(), widget.accessibleName(), widget.accessibleDescription()]
        texts += [widget.text()] if isinstance(widget, QLabel | QPushButton) else []
    assert window.canvas.picture is not None
    badge = window.canvas.picture.rules
    assert badge is not None
    texts += [badge.words, window.canvas.tip_at(QPointF(badge.box.x + 1, badge.box.y + 1))]
    texts += [branch.name for branch in session.history.branches]
    texts += [
        reason_sentence(because)
        for record in session.branch.records()
        for because in record.because
    ]
    texts += [SessionWriter(session.history).write(outline_of(session))]
    texts += recording_lines(session.history, session.title)
    return "\n".join(texts)


@pytest.mark.long
@pytest.mark.parametrize("found", HUNTS, ids=[found.name for found in HUNTS])
@pytest.mark.usefixtures("shipped")
def test_nothing_names_the_bug_before_the_student_has_repaired_it(
    found: LessonFile, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    lesson, path = found.lesson, str(found.path)
    assert lesson is not None
    with open_window(qtbot, Session.of_settings(Settings(seed=4))) as person:
        lessons = person.window.lessons
        for draw, bug in enumerate(lesson.candidates):
            monkeypatch.setattr(ProgressRecorder, "draw_number", lambda *_, draw=draw: draw)
            assert lessons.open(path)
            lessons.steps.begin_at(len(lesson.steps) - 4)  # the question about the wrong rule
            assert person.session.moment.variants == (bug,)
            text = told(person)
            assert bug not in text
            assert VARIANTS[bug].title not in text
            assert "Raft doesn't allow" not in text
            person.window.update_actions()
            assert not person.window.command_actions["mend-rules"].isEnabled()
            lessons.steps.begin_at(len(lesson.steps) - 1)  # the summary
            assert bug in told(person)


@pytest.mark.long
@pytest.mark.usefixtures("first_edition_course")
def test_the_window_first_hides_a_bug_that_no_lesson_explains(qtbot: QtBot) -> None:
    with open_window(qtbot, Session.of_settings(Settings(seed=4))) as person:
        progress = person.window.lessons.progress
        for student in range(10):
            progress.store = ProgressStore(student=f"student {student}")
            for lesson in (found.lesson for found in HUNTS if found.lesson):
                assert lesson.candidates[progress.draw_number(lesson)] not in explained_bugs()


def test_progress_from_a_guided_version_does_not_skip_the_hunt() -> None:
    lesson = next(found.lesson for found in HUNTS if found.name == "told-too-early")
    assert lesson is not None
    store = guided_progress(lesson.name, 3)
    assert first_step(store, lesson, None) == 0
    store.answered(lesson.name, lesson.steps[2].predictions[0].id, right=True)
    assert first_step(store, lesson, None) == 3


def open_hunt(person: Person, folder: Path) -> None:
    file = folder / "hunt.md"
    file.write_text(HEAD + TASK + QUESTIONS, encoding="utf-8")
    assert person.window.lessons.open(str(file))


@pytest.mark.parametrize(("choice", "step"), [("cancel", 0), ("skip", 1)])
def test_skipping_the_search_asks_first(person: Person, tmp_path: Path, choice, step) -> None:
    lessons = person.window.lessons
    lessons.progress.store = store = ProgressStore()
    open_hunt(person, tmp_path)
    lessons.steps.go(1)
    person.answer(choice)
    assert (lessons.run.number, len(first_tries(store, lessons.run.lesson))) == (step, step)


def test_the_question_and_the_inspector_are_visible_together(person: Person) -> None:
    window = person.window
    window.resize(1024, 700)
    assert window.lessons.open("two-leaders")
    window.lessons.steps.begin_at(2)
    QApplication.processEvents()
    for panel in ("lessons", "inspector"):
        assert window.context.panel_widgets[panel].isVisible()


def test_a_wrong_answer_is_explained_and_leaves_the_other_answers_open(person: Person) -> None:
    lessons = person.window.lessons
    assert lessons.open("no-new-leader")
    lessons.steps.begin_at(2)
    assert lessons.run is not None
    question = lessons.run.current.question
    assert question is not None
    wrong = next(
        at for at, option in enumerate(question.options) if option.condition.text == "False"
    )
    lessons.steps.answer(float(wrong))
    (card,) = person.window.findChildren(PredictCard)
    assert card.verdict.text().startswith(question.options[wrong].because)
    assert question.because not in card.verdict.text()
    assert not any(button.property("right") for button in card.choices)
    assert sum(button.isEnabled() for button in card.choices) == len(question.options) - 1


def test_the_search_shows_the_rules_of_the_later_question(person: Person, tmp_path: Path) -> None:
    open_hunt(person, tmp_path)
    question = person.window.lessons.run.lesson.steps[1].predictions[0]
    shown = {label.text() for label in person.window.findChildren(QLabel)}
    assert {option.text for option in question.options} <= shown


def test_a_search_on_the_whiteboard_offers_to_hold_a_message(person: Person) -> None:
    assert person.window.lessons.open("a-lost-command")
    person.window.lessons.steps.begin_at(1)
    QApplication.processEvents()
    names = [thing.name for thing in person.window.logs.accessible_things()]
    assert any(name.startswith("Lose or hold: S1 ") for name in names)


def press(person: Person, name: str) -> None:
    """Click a button in the lesson."""
    button = person.window.findChild(QPushButton, name)
    assert button is not None
    button.click()


def test_a_closed_lesson_still_hides_the_bug(person: Person, tmp_path: Path) -> None:
    open_hunt(person, tmp_path)
    person.window.lessons.close()
    assert person.session.moment.named_variants == ()


@pytest.mark.long
def test_the_student_compares_both_runs_and_then_gets_another_bug(
    person: Person, tmp_path: Path
) -> None:
    progress = ProgressStore(tmp_path / "progress.sqlite", "Ada")
    lessons = person.window.lessons
    lessons.progress.store = progress
    open_hunt(person, tmp_path)
    lessons.steps.begin_at(1)
    for question in ("rules", "code"):
        assert lessons.run is not None
        asked = lessons.run.current.question
        assert asked is not None
        assert asked.about_bug == question
        right = next(
            at for at, option in enumerate(asked.options) if option.condition.text == "True"
        )
        lessons.steps.answer(float(right))
    assert lessons.run is not None
    lesson = lessons.run.lesson
    first = lesson.hidden_variant
    assert progress.found_bugs(lesson.ids) == {first}

    press(person, AGAINST_RAFT)
    assert [ending.tone for ending in lessons.side_trips.player.story.endings] == ["broken", "good"]
    person.press("Esc")
    assert person.session is lessons.run.session

    lessons.go_forward()
    press(person, "find-another-bug")
    assert lessons.run.lesson.hidden_variant == next(bug for bug in BUGS if bug != first)
