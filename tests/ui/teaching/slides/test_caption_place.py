"""Captions keep one place throughout a class."""

from pathlib import Path

import pytest
from PySide6.QtCore import QPoint, QRect
from PySide6.QtWidgets import QApplication

from raftviz.teaching.slides.slide_text import slide_text
from tests.teaching.slides.prepared_slides import prepared
from tests.teaching.slides.ready_classes import CLASSES, SHORT_TALK, place_of, slides_of
from tests.ui.teaching.slides.class_votes import MOMENT, ask, finish_search, vote
from tests.ui.teaching.slides.class_window import next_stop, one_screen, person, press, resize
from tests.ui.teaching.slides.what_if_bar import present, present_slide
from tests.ui.user import Person

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("one_screen", "shipped")]

__all__ = ["one_screen", "person"]


def caption_place(person: Person) -> QRect:
    for _ in range(3):
        QApplication.processEvents()
    caption = person.window.caption_widget
    assert caption.isVisible()
    return QRect(caption.mapTo(person.window, QPoint()), caption.size())


@pytest.mark.parametrize("plan", [*CLASSES, SHORT_TALK])
def test_each_caption_of_a_ready_class_is_below_the_picture(plan):
    for slide in (prepared(slide) for slide in slides_of(plan) if slide.stops):
        for stop in slide.stops if slide and slide.has_cluster and not slide.has_list else ():
            slide.restore(stop)
            text = slide_text(slide, stop)
            assert (text.given_caption, text.has_band) == (stop.sentence, True)


def test_cards_diagrams_polls_and_figure_2_leave_the_caption_in_place(person: Person):
    show = present(person, "third-class", 1)
    resize(person, 1366, 768)
    place = caption_place(person)
    while show.number < 3:
        next_stop(person)
        assert caption_place(person) == place
    press(person, "figure-box")
    assert caption_place(person) == place


@pytest.mark.usefixtures("discards_window")
@pytest.mark.parametrize("has_buttons", [True, False])
def test_the_fields_of_a_message_leave_the_caption_in_place(person: Person, has_buttons):
    show = present_slide(person, "How many copies are enough?")
    person.window.lessons.audience.set_votes_elsewhere(elsewhere=not has_buttons)
    corner = caption_place(person).topLeft()
    show.open(place_of("An election")[1])
    assert show.shown.selects_message
    assert caption_place(person).topLeft() == corner


def test_the_replay_of_a_wrong_vote_leaves_the_caption_in_place(person: Person, tmp_path: Path):
    show = ask(person, tmp_path, MOMENT, presents=True)
    place = caption_place(person)
    vote(person, 1, 9, 0)
    press(person, "present-next")
    finish_search(show)
    while show.wrong_answer.player.endings is None:
        assert caption_place(person) == place
        next_stop(person)
    assert caption_place(person) == place


def test_only_the_picture_with_the_poll_leaves_room_for_its_column():
    slide = prepared(slides_of("third-class")[1])
    names = [stop.name for stop in slide.stops if slide_text(slide, stop).has_column]
    assert names == ["repetition", "one seat"]
