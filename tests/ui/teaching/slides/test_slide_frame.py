"""The picture, the text and the question keep their places through all stops of a slide."""

from pathlib import Path

import pytest
from PySide6.QtCore import QPoint, QRect
from PySide6.QtWidgets import QApplication, QLabel, QPushButton, QSlider, QWidget

from raftviz.ui.teaching.lessons.column.slide_column import SlideColumn
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.polls.answer_rows import AnswerRow
from tests.ui.teaching.slides.class_votes import DECISION, ask, decide
from tests.ui.teaching.slides.class_window import (
    next_stop,
    one_screen,
    person,
    projected,
    resize,
    type_at,
)
from tests.ui.user import Person

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("one_screen")]

__all__ = ["one_screen", "person"]

LATE_QUESTION = f"""**Three stops**

  ```{{moment}}
  at: 0 ms
  ask: second
  ```

  ```{{session}}
  raft 1
  cluster 3 seed=1
  timeout S1
  until leader == S1
  bookmark "first"
  run 1ms
  bookmark "second"
  run 1ms
  bookmark "third"
  ```

  ```{{stops}} bookmarks
  second: A short text.
  third: {"A long text. " * 12}
  ```

  ```{{predict}} Who leads?
  - [x] S1
  - [ ] S2
  because: It has the votes of a majority.
  ```
"""


def shown(person: Person, kind: type[QWidget]) -> list[QWidget]:
    for _ in range(3):
        QApplication.processEvents()
    (column,) = [found for found in person.window.findChildren(SlideColumn) if found.isVisible()]
    return [widget for widget in column.findChildren(kind) if widget.isVisible()]


def box(widget: QWidget) -> QRect:
    return QRect(widget.mapTo(widget.window(), QPoint()), widget.size())


def test_the_picture_and_the_text_keep_their_places_and_sizes(person: Person, tmp_path: Path):
    ask(person, tmp_path, LATE_QUESTION, presents=True)
    places = []
    for _ in range(3):
        shown(person, QLabel)
        text = person.window.caption_widget
        places.append((box(person.window.stage), box(text).topLeft(), text.font().pointSizeF()))
        next_stop(person)
    assert places == places[:1] * 3


def test_a_stop_without_a_text_tells_its_event_below_the_picture(person: Person, tmp_path: Path):
    ask(person, tmp_path, LATE_QUESTION, presents=True)
    assert "S1 won" in projected(person)
    assert person.window.caption_widget.isVisible()


def test_the_answers_keep_their_places_through_the_vote(person: Person, tmp_path: Path):
    ask(person, tmp_path, DECISION, presents=True)
    places = [box(row.words) for row in shown(person, AnswerRow)]
    decide(person, right=120, wrong=7)
    assert [box(row.words) for row in shown(person, AnswerRow)] == places
    next_stop(person)
    assert sorted(row.is_right for row in shown(person, AnswerRow)) == [False, True]
    assert [box(row.words) for row in shown(person, AnswerRow)] == places


def test_a_poll_has_buttons_only_after_a_typed_number(person: Person, tmp_path: Path):
    ask(person, tmp_path, DECISION, presents=True)
    assert not shown(person, QPushButton)
    assert not any(row.words.buddy().text() for row in shown(person, AnswerRow))
    type_at(person.window.canvas, "0")
    assert "Vote again" in [button.text() for button in shown(person, QPushButton)]


@pytest.mark.usefixtures("shipped")
def test_a_slider_keeps_its_place_below_texts_of_any_length(person: Person, tmp_path: Path):
    ask(person, tmp_path, "[Latency](lesson:election-timeouts#a-slow-network)", presents=True)
    (before,) = map(box, shown(person, QSlider))
    next_stop(person)
    assert [*map(box, shown(person, QSlider))] == [before]


def test_a_tall_question_does_not_shrink_the_stops_before_it(person: Person, tmp_path: Path):
    answers = "".join(
        f"  - [ ] The server that has stored {n} entries of the current term\n" for n in range(5)
    )
    slide = LATE_QUESTION.replace("  - [ ] S2\n", answers).replace("A long text. " * 11, "")
    slide = slide.replace("second: A", "second: 1. A")  # A list puts the texts into the column.
    ask(person, tmp_path, slide, presents=True)
    resize(person, 1280, 720)
    first = shown(person, QLabel)[0].font().pointSizeF()
    next_stop(person)
    assert first > shown(person, QLabel)[0].font().pointSizeF()


REQUESTS = "".join(f"  request x={n} to S1\n" for n in range(11)) + "  run 100ms\n"
SHORT_TEXTS = LATE_QUESTION.replace("A long text. " * 11, "")
WIDE_CARDS = SHORT_TEXTS.replace('  bookmark "first"', f'{REQUESTS}  bookmark "first"')


@pytest.mark.parametrize(
    ("slide", "is_narrow"),
    [
        (WIDE_CARDS, True),
        (WIDE_CARDS.replace("A long text. ", "A long text. " * 20), False),
        (SHORT_TEXTS, False),
    ],
    ids=["short texts", "a long text", "large cards"],
)
def test_short_texts_give_room_to_small_cards(person: Person, tmp_path: Path, slide, is_narrow):
    ask(person, tmp_path, slide, presents=True)
    resize(person, 1280, 720)
    widths = set()
    for _ in range(3):
        shown(person, QLabel)
        widths.add(person.window.stage.width())
        next_stop(person)
    (width,) = widths
    assert (width > 0.7 * person.window.width()) == is_narrow


def test_the_words_of_an_answer_stand_beside_its_letter(person: Person, tmp_path: Path):
    ask(person, tmp_path, DECISION, presents=True)
    rows = shown(person, AnswerRow)
    assert [row.letter.text() for row in rows] == ["A)", "B)"]
    assert all(row.letter.geometry().right() < row.words.x() for row in rows)


def test_long_answers_get_no_narrow_column(person: Person, tmp_path: Path):
    ask(person, tmp_path, DECISION, presents=True)
    frame = person.window.context.get(LessonController).audience.slide_text.frame
    assert not frame.is_short
