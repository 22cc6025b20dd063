"""An experiment on a slide keeps the slide's picture, and adds only what its events need."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest

from raftviz.core.sim.actions.types import Copy, Crash, Elect, Timeout
from raftviz.core.sim.units import ms
from raftviz.ui.shell.figure_view import FigureView
from tests.ui.teaching.slides.class_window import one_screen, person
from tests.ui.teaching.slides.what_if_bar import bar_of, present_slide, take
from tests.ui.user import Person

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("shipped", "one_screen")]

__all__ = ["one_screen", "person"]

FIGURE = "Backup: The other ending of Figure 8"


def figure(person: Person) -> FigureView:
    view = person.window.findChild(FigureView)
    view.grab()
    return view


def click_in_figure(person: Person, server: int) -> None:
    view = figure(person)
    x, y = view.server_boxes[server].at(0.5, 0.5)
    QTest.mouseClick(view, Qt.MouseButton.LeftButton, pos=QPoint(round(x), round(y)))


def test_a_figure_keeps_the_size_of_its_cards(person: Person) -> None:
    detours = present_slide(person, FIGURE).detours
    before = figure(person).server_boxes
    detours.perform(Crash(4))
    detours.rest()
    assert figure(person).server_boxes == before


def test_a_sentence_beside_a_figure_names_an_entry_by_its_term(person: Person) -> None:
    detours = present_slide(person, FIGURE).detours
    detours.perform(Copy(1, (2,)))
    detours.rest()
    sentence = person.window.controller.caption.headline.sentence
    assert "entry 3 (t4)" in sentence
    assert "x=" not in sentence


def test_a_click_in_a_figure_chooses_the_receiver(person: Person) -> None:
    detours = present_slide(person, FIGURE).detours
    take(person, 1, "Copy to…")
    click_in_figure(person, 2)
    detours.rest()
    assert person.state.hosts[2].server.log.last_index == 3


def test_a_click_on_an_impossible_receiver_says_why_and_keeps_the_choice(person: Person) -> None:
    detours, refusals = present_slide(person, FIGURE).detours, []
    detours.refused.connect(refusals.append)
    take(person, 1, "Copy to…")
    click_in_figure(person, 5)
    assert (len(refusals), bar_of(person).heading.text()) == (1, "S1: Copy to…")


def test_terms_appear_with_an_election(person: Person) -> None:
    detours, shown = present_slide(person, "Joint consensus").detours, []
    for action in Crash(4), Elect(1, (2,)):
        detours.perform(action)
        detours.rest()
        shown.append(person.session.moment.secrecy.shows_terms)
    assert shown == [False, True]


def test_terms_stay_hidden_from_a_class_that_has_not_met_them(person: Person) -> None:
    detours = present_slide(person, "The leader sends heartbeats").detours
    detours.perform(Timeout(2))
    person.session.advance_to(person.session.time_us + ms(50))
    assert person.state.hosts[2].server.current_term == 2
    assert not person.session.moment.secrecy.shows_terms
