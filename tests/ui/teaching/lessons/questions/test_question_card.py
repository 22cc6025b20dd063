"""The card of a question: before its task, after an unexpected action, and in a low panel."""

import pytest
from PySide6.QtWidgets import QApplication, QLabel

from raftviz.core.explain.rule_checks.decision_text import answer_line
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.settings import Settings
from raftviz.ui.teaching.lessons.column import step_widgets
from raftviz.ui.teaching.lessons.column.step_widgets import RETURNED
from raftviz.ui.teaching.lessons.questions.question_card import RETURN_FIRST, PredictCard
from tests.teaching.lessons.sample_lessons import ANY_FOLLOWER, CRASH, FIVE
from tests.ui.teaching.lessons.lesson_panel import card, choice, click, play, runs, words

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window):
    person = shared_window.open(Session.of_settings(Settings(seed=4)))
    person.window.controller.set_speed(None)
    return person


@pytest.fixture
def opened(person, tmp_path):
    def open_lesson(body):
        path = tmp_path / f"{tmp_path.name}.md"
        path.write_text(FIVE + body, encoding="utf-8")
        assert person.window.lessons.open(str(path))
        QApplication.processEvents()
        return person.window.panels["lessons"].view

    return open_lesson


def crash(person, *servers):
    """Crash servers like *Type an action*, which stays while the lesson hides its moves."""
    for server in servers:
        assert person.window.command_actions["act"].isEnabled()
        person.window.controller.actions.dispatch(Crash(server))


def is_in_view(widget):
    QApplication.processEvents()
    return widget.visibleRegion().boundingRect().height() == widget.height()


def test_a_question_appears_when_the_task_before_it_is_done(person, opened):
    place = opened(ANY_FOLLOWER)
    assert not place.findChildren(PredictCard)
    crash(person, 5)
    assert choice(place, "Yes").isEnabled()


def test_after_an_extra_crash_a_question_takes_no_answer(person, opened):
    place = opened(ANY_FOLLOWER)
    crash(person, 5, 4)
    assert RETURN_FIRST in card(place).verdict.text()
    person.window.lessons.steps.answer(1)
    assert not person.window.lessons.run.current.answers


@pytest.mark.long
@pytest.mark.parametrize("crashed", [(5, 4), (1,)])
def test_after_the_way_back_an_answer_gets_its_verdict(person, opened, crashed):
    place = opened(ANY_FOLLOWER)
    lessons = person.window.lessons
    crash(person, *crashed)
    click(card(place).way_back)
    click(choice(place, "No"))
    click(card(place).form.confirm)
    play(person)
    lessons.side_trips.continue_story()  # The story of the wrong belief comes first.
    click(choice(place, "Yes"))
    click(card(place).form.confirm)
    play(person)
    assert answer_line("Yes", is_right=True) in words(place)
    assert [*lessons.progress.answers(lessons.run).values()] == [False]


def test_a_summary_without_a_cluster_does_not_mention_its_reset(person, opened, monkeypatch):
    monkeypatch.setattr(step_widgets, "needs_return_note", lambda _: True)
    place = opened(CRASH + "# Summary\nText.\n```{rules}\nvote-once\n```\n")
    assert RETURNED in words(place)
    crash(person, 4, 1)
    click(place.buttons.on)
    assert RETURNED not in words(place)


def test_next_ends_a_detour_and_says_so(person, opened):
    place = opened(CRASH + ANY_FOLLOWER)
    crash(person, 4, 1)
    click(place.buttons.on)
    assert RETURNED in words(place)
    assert runs(person, 4)
    assert not runs(person, 1)


@pytest.mark.long
@pytest.mark.parametrize("enlarged", [False, True])
def test_question_verdict_and_explanation_stay_in_view(person, opened, enlarged):
    wrong = "".join(f"- Answer {n} {'word ' * 12}`if term == 9{n}`\n" for n in range(7))
    question = (
        f"```{{predict}} Who?\n- Right `if term == 2`\n{wrong}shuffle: no\nwithin: 5 ms\n```\n"
    )
    place = opened(f"# Long\n\nText.\n\n{question}\n" + "More text.\n\n" * 30)
    person.window.lessons.audience.set_polling(polling=False, enlarged=enlarged)
    click(choice(place, "6"))
    click(card(place).form.confirm)
    play(person)
    shown = [is_in_view(widget) for widget in card(place).findChildren(QLabel)]
    person.window.lessons.audience.set_polling(polling=False, enlarged=False)
    assert shown == [True] * 3


@pytest.mark.parametrize(("setting", "title"), [("", "Question"), ("within: 1s\n", "Predict")])
def test_only_a_simulated_question_is_called_a_prediction(opened, setting, title):
    place = opened(f"# Size\n\n```{{predict}} Five servers?\n- [x] Yes\n- [ ] No\n{setting}```\n")
    assert card(place).accessibleName().startswith(title)
