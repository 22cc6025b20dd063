"""A teacher finds a choice of *What if…* by its digit or by words, and the picture stays."""

from collections.abc import Iterator
from pathlib import Path
from unittest.mock import Mock

import pytest
from PySide6.QtCore import QSize, QTimer
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QWidget

from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.ui.teaching.slides.what_if import other_answer, other_runs
from raftviz.ui.teaching.slides.what_if.action_offers import action_offers
from raftviz.ui.teaching.slides.what_if.another_rule import ANOTHER_RULE, another_rule
from raftviz.ui.teaching.slides.what_if.bar import WhatIfBar
from raftviz.ui.teaching.slides.what_if.choice_card import NOTHING_FOUND, ChoiceCard
from raftviz.ui.teaching.slides.what_if.offer import WhatIfOffer
from raftviz.ui.teaching.slides.what_if.offer_search import OfferSearch
from raftviz.ui.teaching.slides.what_if.other_runs import other_size, prepared_stories
from tests.core.sim.whiteboards import COMMITTED, board
from tests.ui.teaching.slides.class_votes import DECISION, ask
from tests.ui.teaching.slides.class_window import one_screen, person
from tests.ui.teaching.slides.what_if_bar import choose, click, present, present_slide
from tests.ui.user import Person

__all__ = ["one_screen", "person"]


def found(typed: str) -> list[str]:
    questions = [
        offer(Mock(), Mock(shown=None)) for offer in (another_rule, other_size, prepared_stories)
    ]
    return [offer.title for offer in OfferSearch(lambda: questions).find(typed)]


@pytest.mark.parametrize(
    ("typed", "title"),
    [
        ("What if the longest log just wins?", "Rule: The longest log wins"),
        ("vote restart loses", "Rule: A restart loses the vote"),
        ("reboot loses vote", "Rule: A restart loses the vote"),
        ("forgotten votes", "Rule: A restart loses the vote"),
        ("all nodes rebooted", "Story: All the servers crash and restart"),
        ("longest log winning", "Rule: The longest log wins"),
        ("6 nodes", "Cluster size: Six servers"),
        ("lease ne", "Rule: A lease never expires"),
        ("two candidates", "Story: Two candidates start at the same time"),
        ("six servers", "Cluster size: Six servers"),
    ],
)
def test_the_words_of_a_title_find_its_choice(typed: str, title: str) -> None:
    assert found(typed) == [title]


@pytest.mark.parametrize("typed", ["leader renumbers old entries", "reboot loses money", "S1 dies"])
def test_words_that_no_title_has_find_nothing(typed: str) -> None:
    assert not found(typed)


@pytest.mark.parametrize("typed", ["snapshot lost", "snapshots dropped"])
def test_a_part_of_its_name_finds_a_message(typed: str) -> None:
    kinds = "InstallSnapshot", "Snapshot response"
    offers = [WhatIfOffer(f"Lost message: {kind}", Mock()) for kind in kinds]
    assert OfferSearch(offers.copy).find(typed) == offers


@pytest.mark.parametrize(("hidden", "count"), [(set(), 4), ({"roles"}, 0)])
def test_only_a_visible_role_finds_actions(hidden: set[str], count: int) -> None:
    detours = Mock(obstacle="", position=board(COMMITTED, "5").moment)
    offers = action_offers(detours, Secrecy(details=USUAL_DETAILS - hidden))
    assert len(OfferSearch(offers.copy).find("follower read")) == count


@pytest.mark.parametrize(
    "typed", ["What if the leader crashes right now?", "And if we kill the leader here?"]
)
def test_an_action_on_the_picture_comes_before_stories(typed: str) -> None:
    detours = Mock(obstacle="", position=board(COMMITTED, "5").moment)
    offers = [prepared_stories(Mock(), Mock(shown=None)), *action_offers(detours, Secrecy())]
    assert OfferSearch(offers.copy).find(typed)[0].title == "Cluster: Crash the leader"


def pause(card: ChoiceCard) -> None:
    for timer in [timer for timer in card.findChildren(QTimer) if timer.isActive()]:
        timer.stop()
        timer.timeout.emit()


@pytest.mark.usefixtures("qapp")
class TestTyping:
    @pytest.fixture
    def card(self) -> Iterator[ChoiceCard]:
        self.play, window = Mock(), QWidget()
        offers = [WhatIfOffer("Result", self.play)]
        self.find = Mock(return_value=offers * 2)
        card = ChoiceCard(
            [WhatIfOffer("Group", offers.copy, is_group=True)], Mock(find=self.find), window
        )
        for timer in card.findChildren(QTimer):
            timer.setInterval(3_600_000)  # Only ``pause`` lets time pass.
        window.show()
        yield card
        window.close()

    @pytest.mark.parametrize("typed", ["S2 votes", "6 servers", "1 server", "split 3:3", "term 11"])
    def test_a_burst_is_searched_once_with_its_digits(self, card: ChoiceCard, typed: str) -> None:
        QTest.keyClicks(card, typed)
        pause(card)
        self.find.assert_called_once_with(typed)

    def test_letters_appear_without_a_new_layout(self, card: ChoiceCard) -> None:
        QTest.keyClicks(card, "r")
        card.fit(QSize(2000, 500), 10)
        layouts = []
        card.changed.connect(lambda: layouts.append(1))
        QTest.keyClicks(card, "eboot")
        assert (card.heading.text(), layouts) == ("Search: reboot", [])

    @pytest.mark.parametrize("pauses", [0, 1, 2], ids=["typing", "appearing", "seen"])
    def test_a_digit_acts_only_on_a_seen_list(self, card: ChoiceCard, pauses: int) -> None:
        QTest.keyClicks(card, "vote")
        for _ in range(pauses):
            pause(card)
        QTest.keyClicks(card, "1")
        assert self.play.called == (pauses == 2)

    def test_enter_plays_no_unseen_synonym(self, card: ChoiceCard) -> None:
        self.find.return_value = [WhatIfOffer("Restart", self.play)]
        QTest.keyClicks(card, "reboot\r")
        self.play.assert_not_called()

    def test_enter_plays_no_unseen_guess(self, card: ChoiceCard) -> None:
        QTest.keyClicks(card, "vote\r")
        self.play.assert_not_called()


@pytest.mark.usefixtures("qapp")
def test_an_open_number_question_keeps_its_solution(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(other_answer, "asked_question", lambda _: Mock(answers=[], is_open=True))
    assert not other_answer.other_answer(Mock()).is_possible


def test_a_search_does_not_complain_about_messages(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(other_runs, "losable_messages", lambda *_: [])
    show = Mock(shown=None)
    OfferSearch(lambda: [other_runs.lost_message(Mock(), show)]).find("vote")
    show.detours.refused.emit.assert_not_called()


def opened(person: Person) -> ChoiceCard:
    click(person, "what-if")
    return person.window.findChild(WhatIfBar).choices


@pytest.mark.slow
@pytest.mark.usefixtures("one_screen", "shipped")
class TestOnSlides:
    @pytest.mark.long
    def test_the_questions_keep_their_digits(self, person: Person) -> None:
        show = present(person, "figure-8", 0)
        for stop in (0, 2):
            show.open(0, stop)
            assert opened(person).offers["4"].title == "A story…"

    @pytest.mark.long
    def test_a_long_list_leaves_the_picture_its_size(self, person: Person) -> None:
        present_slide(person, "A second candidate")
        QApplication.processEvents()
        before = person.window.stage.size()
        opened(person)
        choose(person.window, f"{ANOTHER_RULE}…")
        QApplication.processEvents()
        assert person.window.stage.size() == before

    @pytest.mark.long
    def test_enter_plays_the_first_result(self, person: Person) -> None:
        show = present_slide(person, "A second candidate")
        QTest.keyClicks(opened(person), "four servers\r")
        assert "4 servers" in show.detours.title

    @pytest.mark.long
    def test_a_usual_rule_is_on_the_first_page(self, person: Person) -> None:
        present_slide(person, "Backup: An election during joint consensus", -1)
        QTest.keyClicks(card := opened(person), "vote")
        pause(card)
        assert "Rule: A restart loses the vote" in [offer.title for offer in card.offers.values()]

    @pytest.mark.long
    def test_unknown_words_get_a_plain_answer(self, person: Person) -> None:
        present_slide(person, "A second candidate")
        QTest.keyClicks(card := opened(person), "bitcoin")
        pause(card)
        assert NOTHING_FOUND in card.heading.text()

    @pytest.mark.long
    def test_backspace_returns_to_the_previous_list(self, person: Person) -> None:
        present_slide(person, "A second candidate")
        QTest.keyClicks(card := opened(person), "2\b")
        assert card.offers["2"].name == ANOTHER_RULE

    @pytest.mark.long
    def test_a_found_action_begins_a_what_if(self, person: Person, tmp_path: Path) -> None:
        show = ask(person, tmp_path, DECISION, presents=True)
        QTest.keyClicks(opened(person), "restart S1\r")
        assert show.detours.current.moment.state.hosts[1].is_up
