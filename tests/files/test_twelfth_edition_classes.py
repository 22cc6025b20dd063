"""A teacher's class plans keep their slides, stops and polls if lessons lose steps and the included classes change.

The release 0ecc9d418 has written the results in ``homework-12``. Never change them, or the plans in ``plans.zip``.
A teacher has typed two plans. ``links`` only links the steps 4.5, 5.5 and 15.12. ``linked-stops`` rewords and removes
stops of these steps with ``{stops} current``, both in slides of one step and in slides of a whole lesson. From this
plan, “Save as…” has written ``saved-stops``, which contains its lessons.

The window has written the three other plans as copies of the included classes, after the teacher has moved and renamed
slides, reworded and removed stops, and chosen to show wrong decisions.
"""

import json
import shutil
from functools import cache
from pathlib import Path

import pytest

from raftviz.teaching.classes.class_plan import Slide, read_plan
from tests.files import stored_meaning

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

FILES = Path(__file__).parent / "homework-12"


@cache
def stored(name: str):
    return json.loads((FILES / f"{name}.json").read_text(encoding="utf-8"))


def with_slides(results: str) -> pytest.MarkDecorator:
    titles = [(plan, title) for plan, titles in stored(results).items() for title in titles]
    return pytest.mark.parametrize(("plan", "title"), titles)


@pytest.fixture(scope="module")
def work(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("work")
    shutil.unpack_archive(FILES / "plans.zip", folder)
    return folder


@cache
def slides(work: Path, plan: str) -> dict[str, Slide]:
    data = (work / f"{plan}.plan.md").read_bytes()
    return {slide.title: slide for slide in read_plan(data).slides}


@pytest.mark.parametrize("plan", stored("outlines"))
def test_a_plan_keeps_its_slides(work, plan):
    outline = [
        [slide.minutes, title, slide.lesson or slide.picture]
        for title, slide in slides(work, plan).items()
    ]
    assert outline == stored("outlines")[plan]


@with_slides("slides")
def test_a_slide_keeps_its_stops(work, plan, title):
    stops = stored_meaning.slide_stops(slides(work, plan)[title], work)
    assert stops == stored("slides")[plan][title]


@with_slides("polls")
def test_a_slide_keeps_its_polls(work, plan, title):
    polls = stored_meaning.slide_polls(slides(work, plan)[title], work)
    assert polls == stored("polls")[plan][title]


@with_slides("wrong-answers")
def test_a_wrong_decision_keeps_its_stops(work, plan, title):
    stops = stored_meaning.wrong_answer_stops(slides(work, plan)[title], work)
    assert stops == stored("wrong-answers")[plan][title]
