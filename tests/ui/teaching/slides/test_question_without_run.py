"""A teacher's question without a run is not shown beside an unrelated cluster."""

from pathlib import Path

import pytest

from raftviz.system.generators import result_of
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.preparation import preparing
from raftviz.ui.teaching.homework.item_list import ItemList
from raftviz.ui.teaching.lessons.handouts.handout import write_handout
from raftviz.ui.teaching.lessons.handouts.handout_content import HandoutPart
from tests.ui.teaching.export.pages import block_of, write_page
from tests.ui.teaching.homework.homework_window import ASSIGNMENT, answer, open_item, person, shown
from tests.ui.teaching.slides.class_window import begin, one_screen

__all__ = ["one_screen", "person"]


@pytest.fixture
def run(qapp):
    slide = read_plan(ASSIGNMENT.encode()).slides[0]
    return result_of(preparing(slide, None, [])).shared_runs(slide.title)[0]


@pytest.mark.slow
def test_homework_hides_the_stage_only_for_the_question(person) -> None:
    answer(person, 0, "Three")
    assert not person.window.places.stage_frame.isVisible()
    open_item(person, 2)
    assert person.window.places.stage_frame.isVisible()


@pytest.mark.slow
def test_a_page_has_no_cluster(run, tmp_path: Path) -> None:
    (slide,) = block_of(write_page(tmp_path / "a.html", run), "data")["slides"]
    assert not slide["hasCluster"]


def test_a_handout_has_no_picture(run, tmp_path: Path) -> None:
    write_handout("A", [HandoutPart("A", run)], tmp_path / "a.html", answers=True)
    assert "<img" not in (tmp_path / "a.html").read_text("utf-8")


@pytest.mark.long
@pytest.mark.usefixtures("one_screen")
def test_the_projector_shows_the_stage_again_on_the_next_slide(
    person, tmp_path: Path, qtbot
) -> None:
    plan = (
        ASSIGNMENT.replace("Week 3", "My class")
        .replace("split-votes#two-and-two", "a-leader-falls")
        .replace(" points:", " min:")
    )
    (tmp_path / "class.plan.md").write_text(plan.partition("- 5 min")[0], "utf-8")
    shown(person, ItemList).reject()
    person.window.lessons.choose_folder(str(tmp_path))
    show = begin(person)
    person.window.command_actions["present"].trigger()
    assert not person.window.stage.isVisible()
    show.open(2)
    qtbot.waitUntil(lambda: show.number == 2, timeout=60_000)
    assert person.window.stage.isVisible()
    assert person.window.caption_widget.isVisibleTo(person.window.below_stage)
