"""A teacher finds a choice of *What if…* by its digit or by words, and the picture stays."""

from contextlib import closing
from unittest.mock import Mock

import pytest
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.ui.teaching.classes.what_if.another_rule import ANOTHER_RULE, another_rule
from raftviz.ui.teaching.classes.what_if.bar import WhatIfBar
from raftviz.ui.teaching.classes.what_if.choice_card import NOTHING_FOUND, ChoiceCard
from raftviz.ui.teaching.classes.what_if.offer_search import OfferSearch
from raftviz.ui.teaching.classes.what_if.other_runs import other_size
from tests.ui.teaching.classes.class_window import one_screen, person
from tests.ui.teaching.classes.what_if_bar import choose, click, present
from tests.ui.user import Person

__all__ = ["one_screen", "person"]

CLASS = "class-of-45-minutes"


def found(typed: str) -> tuple[str, bool]:
    questions = [ask(Mock(), Mock(shown=None)) for ask in (another_rule, other_size)]
    with closing(OfferSearch(lambda: questions)) as search:
        offers, is_exact = search.find(typed)
    return offers[0].title, is_exact


@pytest.mark.parametrize(
    ("typed", "title"),
    [
        ("What if the longest log just wins?", "Rule: The longest log wins"),
        ("reboot loses vote", "Rule: A restart loses the vote"),
        ("lease ne", "Rule: A lease never ends"),
        ("only 4 nodes", "Cluster size: Four"),
    ],
)
def test_the_words_of_a_student_find_a_choice(typed: str, title: str) -> None:
    assert found(typed) == (title, True)


def test_a_similar_rule_does_not_pass_for_the_wanted_one() -> None:
    assert not found("leader renumbers old entries")[1]


def opened(person: Person) -> ChoiceCard:
    click(person, "what-if")
    return person.window.findChild(WhatIfBar).choices


@pytest.mark.slow
@pytest.mark.usefixtures("one_screen", "shipped")
class TestOnSlides:
    def test_the_questions_keep_their_digits(self, person: Person) -> None:
        show = present(person, "figure-8", 0)
        for stop in (0, 2):
            show.open(0, stop)
            assert opened(person).offers["4"].title == "An action…"

    def test_a_long_list_leaves_the_picture_its_size(self, person: Person) -> None:
        present(person, CLASS, 2)
        QApplication.processEvents()
        before = person.window.stage.size()
        opened(person)
        choose(person.window, ANOTHER_RULE)
        QApplication.processEvents()
        assert person.window.stage.size() == before

    def test_enter_plays_the_first_result(self, person: Person) -> None:
        show = present(person, CLASS, 2)
        QTest.keyClicks(opened(person), "only 4 servers\r")
        assert "4 servers" in show.detours.title

    def test_unknown_words_get_a_plain_answer(self, person: Person) -> None:
        present(person, CLASS, 2)
        QTest.keyClicks(card := opened(person), "bitcoin")
        assert NOTHING_FOUND in card.heading.text()

    def test_backspace_returns_to_the_previous_list(self, person: Person) -> None:
        present(person, CLASS, 2)
        QTest.keyClicks(card := opened(person), "2\b")
        assert card.offers["2"].title == ANOTHER_RULE
