"""A slide's diagram grows arrow by arrow, and the talk rests at the end of each of its pages."""

from pathlib import Path

import pytest

from raftviz.ui.stage.diagram.layout.sizes import SLIDE_FONT_PX
from raftviz.ui.teaching.slides.slide_show import SlideShow
from tests.ui.teaching.slides.class_votes import ask
from tests.ui.teaching.slides.class_window import next_stop, one_screen, person, press, resize
from tests.ui.user import Person

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("one_screen")]

__all__ = ["one_screen", "person"]

QUESTION = "\n  ```{predict} Who leads?\n  - [x] S1\n  - [ ] S2\n  ```\n"


def present(person: Person, folder: Path, first: int, second: int, question: str = "") -> SlideShow:
    """Present a diagram with these numbers of writes before its two stops."""
    write = "  request x=1 to S1\n  copy S1 -> S2\n"
    slide = f"""**Writes**

  ```{{stops}} bookmarks
  one: The first caption.
  two: The second caption.
  ```

  ```{{moment}}
  at: 0 ms
  diagram: start
  {"ask: one" if question else "play: steps"}
  ```

  ```{{session}}
  raft 2
  cluster 3 seed=1 no_op=off
  whiteboard on
  elect S1 with S2
{write * first}  bookmark "one"
{write * second}  bookmark "two"
  ```
"""
    show = ask(person, folder, slide + question, presents=True)
    resize(person, 1366, 768)
    show.open(0)
    return show


def rests(person: Person, show: SlideShow) -> list[int]:
    """Go to the last stop, and return the number of events at each rest."""
    counts = [person.session.count]
    while show.player.stop is not show.shown.stops[-1]:
        next_stop(person)
        counts.append(person.session.count)
    return counts


def test_arrows_appear_one_at_a_time_on_one_sheet(person: Person, tmp_path: Path):
    present(person, tmp_path, 0, 1)
    view = person.window.stage.diagram
    sheet, shown = view.sheet, {len(view.targets)}
    press(person, "present-next")
    while person.session.playback.playing:
        person.wait(0.1)
        shown.add(len(view.targets))
        assert view.sheet is sheet
    assert len(shown) >= 4


def test_reduced_motion_shows_the_next_stop_at_once(person: Person, tmp_path: Path, monkeypatch):
    show = present(person, tmp_path, 0, 1)
    monkeypatch.setattr(type(person.window.context.preferences), "reduced_motion", True)
    press(person, "present-next")
    assert show.shown.current_stop is show.shown.stops[1]


@pytest.mark.parametrize(("first", "second"), [(0, 14), (14, 1)])
def test_the_talk_rests_at_the_end_of_each_page(person: Person, tmp_path: Path, first, second):
    counts = rests(person, present(person, tmp_path, first, second))
    ends = person.window.stage.page_ends(person.session.moment)
    assert ends
    assert {*ends} < {*counts}


def test_playback_pauses_by_itself_at_the_end_of_a_page(person: Person, tmp_path: Path):
    show = present(person, tmp_path, 0, 14)
    press(person, "present-next")
    while person.session.playback.playing:
        person.wait(1)
    view = person.window.stage.diagram
    assert person.session.count == view.sheet.panels[0].places.diagram.scope.end.count
    assert show.player.stop is None


def test_pages_keep_large_text_and_the_captions_of_the_plan(person: Person, tmp_path: Path):
    show = present(person, tmp_path, 0, 14)
    captions = [person.window.controller.given_caption_text]
    while show.player.stop is not show.shown.stops[-1]:
        next_stop(person)
        captions.append(person.window.controller.given_caption_text)
        assert person.window.stage.diagram.sheet.sizes.font >= SLIDE_FONT_PX
    assert [*filter(None, captions)] == ["The first caption.", "The second caption."]


def test_going_back_shows_the_same_pages_at_once(person: Person, tmp_path: Path):
    show = present(person, tmp_path, 0, 14)
    for count in reversed(rests(person, show)[:-1]):
        show.back()
        assert (person.session.count, person.session.playback.playing) == (count, False)


def test_a_poll_waits_for_the_pages_before_it_and_hides_later_ones(person: Person, tmp_path: Path):
    show = present(person, tmp_path, 14, 8, QUESTION)
    assert not show.awaits_vote
    while not show.awaits_vote:
        next_stop(person)
    view, asked = person.window.stage.diagram, show.shown.stops[0].cursor.count
    assert view.present.count == person.session.count == asked
