"""The stops, the texts and the exported pages of a slide with a ``{fix}``."""

import pytest

from raftviz.system.generators import result_of
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.prepared_slide import PreparedSlide
from raftviz.teaching.slides.slide_text import slide_text
from raftviz.teaching.slides.stop_pages import stop_pages
from tests.teaching.lessons.sample_fixes import BODY, HEAD
from tests.teaching.slides.prepared_slides import prepared

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module", params=["mine", "mine#fix-it"])
def slide(tmp_path_factory, request) -> PreparedSlide:
    folder = tmp_path_factory.mktemp("fix")
    (folder / "mine.md").write_text(HEAD + BODY, encoding="utf-8")
    return prepared(Slide(5, "Rules", lesson=request.param), folder)


@pytest.fixture
def stops(slide):
    return [stop for stop in slide.stops if stop.name.startswith("fix-it")]


def test_the_stops_have_names_for_a_plan(stops) -> None:
    assert [stop.name for stop in stops] == ["fix-it start", "fix-it done"]


def test_the_rules_stand_beside_the_harm_of_the_attack(slide, stops) -> None:
    cursor = stops[0].cursor
    assert slide_text(slide, stops[0]).open_fix
    assert slide.session.checker.violations_at(cursor.branch, cursor.count)


def test_only_the_second_stop_names_rafts_rule(slide, stops) -> None:
    texts = (" ".join(block.text for block in slide_text(slide, stop).blocks) for stop in stops)
    assert ["Raft's rule" in text for text in texts] == [False, True]


def test_an_export_offers_the_rules_a_page_before_it_names_rafts(slide, stops) -> None:
    fix, pages = stops[0].state.current.open_fix, result_of(stop_pages("Rules", slide))
    (at,) = (at for at, page in enumerate(pages) if page.question == fix.question)
    assert pages[at].choices == tuple(option.text for option in fix.options)
    assert ["Raft's rule" in page.text for page in pages[at : at + 2]] == [False, True]
