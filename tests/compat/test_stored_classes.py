"""A teacher's class plans keep their slides, stops and polls if lessons lose steps and the included classes change.

The window has written the plans ``my-…`` as copies of the included classes, after the teacher has moved and renamed
slides, reworded and removed stops, and chosen to show wrong decisions. It has also copied the PDF of the second class.

For edition 12, a teacher has also typed two plans. ``links`` only links the steps 4.5, 5.5 and 15.12. ``linked-stops``
rewords and removes stops of these steps with ``{stops} current``, both in slides of one step and in slides of a whole
lesson. From this plan, “Save as…” has written ``saved-stops``, which contains its lessons.

Edition 14 has a typed ``linked-stops`` too. It links all 18 lessons of the course and three single steps with
``{stops} current``, removes one stop from each slide and gives all other stops a caption. Its polls aren't stored,
because their words come from the installed lessons.

Edition 15 has copies of the four talks and of the Figures 7 and 8. ``my-course`` is like ``linked-stops``, but contains
its lessons. The story editor has written ``my-stories``, and a teacher has typed ``typed-panels``.

Edition 16 has ``my-class``. The story editor has written its first slide, and a teacher has typed the others.
"""

from functools import cache
from pathlib import Path

import pytest

from raftviz.teaching.slides.class_plan import Slide, read_plan
from tests.compat import stored_meaning, stored_results
from tests.compat.stored_editions import EDITIONS, stored, unpacked, with_keys

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]


@pytest.fixture
def work(edition: int, tmp_path_factory: pytest.TempPathFactory) -> Path:
    return unpacked(edition, "plans", tmp_path_factory)


@cache
def slides(work: Path, plan: str) -> dict[str, Slide]:
    data = (work / f"{plan}.plan.md").read_bytes()
    return {slide.title: slide for slide in read_plan(data).slides}


@with_keys("outlines", "plan", editions=(*EDITIONS, 16))
def test_a_plan_keeps_its_slides(edition, work, plan):
    outline = [
        [slide.minutes, title, slide.lesson or slide.picture]
        for title, slide in slides(work, plan).items()
    ]
    assert outline == stored(edition, "outlines")[plan]


@with_keys("slides", "plan", "title", editions=(*EDITIONS, 16))
def test_a_slide_keeps_its_stops(edition, work, plan, title):
    stops = stored_meaning.slide_stops(slides(work, plan)[title], work)
    assert stops == stored(edition, "slides")[plan][title]


@with_keys("captions", "plan", "title", editions=(15, 16))
def test_a_story_keeps_the_captions_that_the_editor_wrote(edition, work, plan, title):
    captions = stored_results.slide_captions(slides(work, plan)[title], work)
    assert captions == stored(edition, "captions")[plan][title]


@with_keys("polls", "plan", "title", editions=(*EDITIONS, 16))
def test_a_slide_keeps_its_polls(edition, work, plan, title):
    polls = stored_meaning.slide_polls(slides(work, plan)[title], work)
    assert polls == stored(edition, "polls")[plan][title]


@pytest.mark.parametrize("edition", [16])
def test_a_story_keeps_its_note(work):
    assert slides(work, "my-class")["Can S3 win?"].note == "Private: wait for all hands."


@pytest.mark.parametrize("edition", [16])
def test_a_slide_keeps_its_box_of_figure_2(edition, work):
    boxes = stored_results.slide_boxes(slides(work, "my-class")["The box"], work)
    assert boxes == stored(edition, "pointers")["box"]


@with_keys("wrong-answers", "plan", "title")
def test_a_wrong_decision_keeps_its_stops(edition, work, plan, title):
    stops = stored_meaning.wrong_answer_stops(slides(work, plan)[title], work)
    assert stops == stored(edition, "wrong-answers")[plan][title]
