"""In a talk, the stage gets the layout of the whole slide or story."""

from pathlib import Path

import pytest

from tests.ui.teaching.slides.class_votes import DECISION, ask, decide, finish_search
from tests.ui.teaching.slides.class_window import next_stop, one_screen, person, press, resize
from tests.ui.user import Person

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("one_screen")]

__all__ = ["one_screen", "person"]


def cards(person: Person) -> object:
    resize(person, 1366, 768)
    logs = person.window.stage.logs
    return [row.server for row in logs.table.rows], logs.grid.places, logs.grid.shape


def test_the_answer_has_the_cards_of_its_question(person: Person, tmp_path: Path):
    show = ask(person, tmp_path, DECISION, presents=True)
    asked = cards(person)
    assert show.shown.run.current.question
    next_stop(person)
    assert not show.shown.run.current.question
    assert cards(person) == asked


def test_the_story_of_a_wrong_vote_keeps_its_cards(person: Person, tmp_path: Path):
    show = ask(person, tmp_path, DECISION, presents=True)
    decide(person, right=35, wrong=80)
    press(person, "present-next")
    finish_search(show)
    first = cards(person)
    for _ in range(show.wrong_answer.player.story.moves):
        next_stop(person)
        assert cards(person) == first
