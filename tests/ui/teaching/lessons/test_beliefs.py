"""A student with a wrong answer watches what would happen if the answer were correct."""

import re
from functools import cache
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from pytestqt.qtbot import QtBot

from raftviz.core.properties.properties import LEADER_COMPLETENESS
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.running.step_progress import Poll
from raftviz.tools.search.results import SearchFinding
from raftviz.tools.search.search_process import SearchRequest, search_of
from raftviz.ui.base.widgets.background_job import BackgroundJob
from raftviz.ui.teaching.lessons.belief_runs import request_for
from raftviz.ui.teaching.lessons.cards import BeliefCard
from raftviz.ui.teaching.lessons.panel import LessonPanel
from raftviz.ui.teaching.lessons.question_card import PredictCard
from tests.course import shipped_lessons
from tests.teaching.lessons.sample_lessons import HEAD
from tests.ui.user import Person, SharedWindow

QUESTION = """
# Who leads?

S1 leads.

```{predict} Does S2 win without the entry?
- [ ] Yes `believes: no_log_check`
- [ ] Perhaps
- [x] No
check: leader == S1
until: leader != S1
within: 10 ms
```
"""

HUNT = """
# Find the bug

```{until} Crash S1.
crashed(S1)
```

```{do}
variant-on no_log_check
```
"""


@cache
def found(request: SearchRequest) -> SearchFinding:
    """Search in this process, and return the result."""
    search = search_of(request)
    while True:
        try:
            next(search)
        except StopIteration as end:
            result: SearchFinding = end.value
            return result


@pytest.fixture
def searches(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The variants for which the window searched. Each search ends at once."""
    variants: list[str] = []

    def begin(job: BackgroundJob, request: SearchRequest) -> None:
        variants.append(request.variant)
        job.ended.emit(found(request))

    monkeypatch.setattr(BackgroundJob, "begin", begin)
    return variants


@pytest.fixture
def person(shared_window: SharedWindow, searches: list[str]) -> Person:
    person = shared_window.open(Session.of_settings(Settings(seed=4)))
    person.window.lessons.beliefs.findings.clear()
    return person


def choose(person: Person, path: Path, body: str, text: str) -> None:
    """Open a lesson, and answer its first question."""
    path.write_text(HEAD + body, encoding="utf-8")
    assert person.window.lessons.open(str(path))
    (card,) = panel(person).findChildren(PredictCard)
    button = next(button for button in card.choices if button.text() == text)
    QTest.mouseClick(button, Qt.MouseButton.LeftButton)
    person.wait(1, frames=20)


def panel(person: Person) -> LessonPanel:
    view = person.window.panels["lessons"].view
    assert isinstance(view, LessonPanel)
    return view


def cards(person: Person) -> list[BeliefCard]:
    return [card for card in panel(person).findChildren(BeliefCard) if card.isVisible()]


@pytest.mark.slow
def test_a_wrong_answer_offers_a_run(person: Person, tmp_path: Path, searches: list[str]) -> None:
    choose(person, tmp_path / "a.md", QUESTION, "Yes")
    (card,) = cards(person)
    assert searches == ["no_log_check"]
    assert card.rows["no_log_check"][1].isVisible()


@pytest.mark.slow
@pytest.mark.parametrize("text", ["No", "Perhaps"])
def test_other_answers_offer_nothing(
    person: Person, tmp_path: Path, searches: list[str], text: str
) -> None:
    choose(person, tmp_path / "a.md", QUESTION, text)
    assert cards(person) == []
    assert searches == []


def test_a_poll_shows_how_many_students_believe_in_a_bug(person: Person, tmp_path: Path) -> None:
    path = tmp_path / "a.md"
    path.write_text(HEAD + QUESTION, encoding="utf-8")
    lessons = person.window.lessons
    assert lessons.open(str(path))
    assert lessons.run is not None
    assert lessons.run.current.question is not None
    person.press("Ctrl+Alt+V")
    order = lessons.run.current.question.order()
    lessons.steps.answer(0.0, Poll(tuple(11 if at == 0 else 9 for at in order)))
    person.wait(1, frames=20)
    (card,) = cards(person)
    assert re.findall(r"\d+", card.rows["no_log_check"][0].text())[:2] == ["11", "29"]


@pytest.mark.slow
def test_a_bug_that_the_student_must_find_is_not_named(
    person: Person, tmp_path: Path, searches: list[str]
) -> None:
    choose(person, tmp_path / "a.md", QUESTION + HUNT, "Yes")
    assert cards(person) == []
    assert searches == []


@pytest.mark.slow
def test_the_lesson_continues_after_the_run(person: Person, tmp_path: Path, qtbot: QtBot) -> None:
    choose(person, tmp_path / "a.md", QUESTION, "Yes")
    lessons, lesson_session = person.window.lessons, person.session
    run = lessons.run
    QTest.mouseClick(cards(person)[0].rows["no_log_check"][1], Qt.MouseButton.LeftButton)
    qtbot.waitUntil(lambda: bool(person.window.lessons.beliefs.shown))
    assert person.session is not lesson_session
    person.press("Escape")
    qtbot.waitUntil(lambda: lessons.run is run)
    assert person.session is lesson_session
    assert len(cards(person)) == 1


@pytest.mark.slow
def test_the_run_plays_until_the_property_is_violated(
    person: Person, tmp_path: Path, qtbot: QtBot
) -> None:
    choose(person, tmp_path / "a.md", QUESTION, "Yes")
    QTest.mouseClick(cards(person)[0].rows["no_log_check"][1], Qt.MouseButton.LeftButton)
    qtbot.waitUntil(lambda: bool(person.window.lessons.beliefs.shown))
    assert person.session.playback.playing
    while person.session.playback.playing:
        person.wait(0.25, frames=1)
    (violation,) = person.session.violations
    assert violation.property is LEADER_COMPLETENESS
    assert person.window.controller.caption


@pytest.mark.slow
def test_the_lesson_stays_closed_if_the_student_opens_something_else(
    person: Person, tmp_path: Path, qtbot: QtBot
) -> None:
    choose(person, tmp_path / "a.md", QUESTION, "Yes")
    QTest.mouseClick(cards(person)[0].rows["no_log_check"][1], Qt.MouseButton.LeftButton)
    qtbot.waitUntil(lambda: bool(person.window.lessons.beliefs.shown))
    other = Session.of_settings(Settings(seed=5))
    person.window.controller.open(other)
    qtbot.wait(50)
    assert person.session is other
    assert person.window.lessons.run is None


def believed() -> set[str]:
    """The variants that answers in shipped lessons imply."""
    lessons = (found.lesson for found in shipped_lessons() if found.lesson is not None)
    questions = (
        question for lesson in lessons for step in lesson.steps for question in step.predictions
    )
    return {option.belief for question in questions for option in question.options if option.belief}


@pytest.mark.slow
@pytest.mark.parametrize("variant", sorted(believed()))
def test_a_short_run_is_found_quickly_for_each_belief(variant: str) -> None:
    """If this test fails after a change of the search, choose another seed for this variant."""
    result = found(request_for(variant))
    assert result.found
    assert result.runs <= 200
    assert result.acts <= 10
