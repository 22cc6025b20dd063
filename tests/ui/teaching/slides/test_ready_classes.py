"""A teacher finds the included classes, and takes their slides into an own plan."""

from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.raft.messages import ClientResponse
from raftviz.teaching.lessons.library.catalog import classes_folder, plans_in, shipped_folder
from raftviz.teaching.slides.class_plan import ENDING, read_plan
from raftviz.teaching.slides.slide_pictures import picture_files
from raftviz.tools.search.verdict.adapted import WITHOUT_NO_OP
from raftviz.ui.home.tiles import Tile
from raftviz.ui.shell.presenter.projected_bar import ProjectedBar
from raftviz.ui.teaching.lessons.polls.answer_rows import AnswerRow
from raftviz.ui.teaching.slides.what_if.another_rule import show_change
from tests.teaching.slides.prepared_slides import prepared
from tests.teaching.slides.ready_classes import CLASSES, SHORT_TALK, slides_of
from tests.ui.teaching.slides.class_votes import finish_search
from tests.ui.teaching.slides.class_window import begin, one_screen, person
from tests.ui.teaching.slides.slide_editing import choose
from tests.ui.teaching.slides.what_if_bar import present_slide, take
from tests.ui.user import Person

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

__all__ = ["one_screen", "person"]


def test_the_home_page_offers_each_included_plan(person: Person) -> None:
    names = {path.name.removesuffix(ENDING) for path in plans_in(shipped_folder())}
    assert names <= {*person.home("classes")}


def test_the_short_talk_comes_before_the_classes(person: Person) -> None:
    tiles = person.home("classes")[CLASSES[0]].window().findChildren(Tile)
    assert [tile.objectName() for tile in tiles if tile.isVisible()][:4] == [SHORT_TALK, *CLASSES]


def test_a_ready_talk_shows_its_minutes(person: Person) -> None:
    assert person.home("classes")[SHORT_TALK].about.text().startswith("10 min")


@pytest.mark.usefixtures("one_screen")
def test_a_slide_about_logs_gives_them_the_whole_stage(person: Person) -> None:
    present_slide(person, "The leader repairs the logs")
    assert person.window.stage.logs.width() == person.window.stage.width()


@pytest.mark.long
@pytest.mark.usefixtures("one_screen")
def test_the_switches_leave_their_room_to_the_fields_of_a_message(person: Person) -> None:
    show, shown = present_slide(person, "An election"), []
    (bar,) = person.window.findChildren(ProjectedBar)
    for stop in (0, 1, 3):
        show.open(show.number, stop)
        QApplication.processEvents()
        shown.append((bar.fields.isVisible(), any(it.isVisible() for it in bar.switches.values())))
    assert shown == [(False, True), (True, False), (False, True)]


@pytest.mark.usefixtures("one_screen")
def test_an_experiment_brings_the_ring_back(person: Person) -> None:
    present_slide(person, "The leader repairs the logs")
    take(person, 3, "Crash")
    QApplication.processEvents()
    assert person.window.canvas.width() > 0


@pytest.mark.usefixtures("one_screen")
def test_a_click_on_an_answer_counts_a_hand(person: Person) -> None:
    present_slide(person, "How many copies are enough?")
    rows = [row for row in person.window.findChildren(AnswerRow) if row.isVisible()]
    QTest.mouseClick(rows[3].words, Qt.MouseButton.LeftButton)
    assert person.window.lessons.run.progress.poll.hands == (0, 0, 0, 1)


@pytest.mark.long
@pytest.mark.parametrize("is_edited", [True, False])
def test_a_copy_of_a_class_has_its_figures(person: Person, tmp_path: Path, is_edited) -> None:
    plans = person.window.class_plans
    plans.open(str(classes_folder() / "second-class.plan.md"))
    if is_edited:
        plans.change(plans.show.slides[:-1], 0)
    else:
        plans.save_as(tmp_path / "copy.plan.md")
    plans.show.cache.stop()
    assert plans.folder != classes_folder()
    assert len([*picture_files(plans.show.slides, plans.folder)]) == 18


@pytest.mark.long
@pytest.mark.usefixtures("one_screen")
@pytest.mark.parametrize("slide", ["A snapshot shortens the log", "Backup: Pipelining"])
def test_other_rules_keep_the_no_op_and_the_reads_of_a_slide(person: Person, slide) -> None:
    detours = present_slide(person, slide).detours
    show_change(detours, "commit_any_term")
    assert WITHOUT_NO_OP in person.window.controller.given_caption_text
    for change in ("no_log_check", "always_saves"):
        show_change(detours, change)
        options = detours.current.history.settings.options
        assert (options.no_op, options.reads) == (True, "index")


@pytest.mark.long
def test_added_slides_of_the_third_class_open_again_with_their_stops(person: Person) -> None:
    slides = slides_of("third-class")
    live = [slide for slide in slides if slide.directives]
    begin(person)
    for slide in live:
        choose(person, slide.title)
    _, *added, _ = read_plan(person.window.class_plans.path.read_bytes()).slides
    assert [slide.text for slide in added] == [slide.text for slide in live]
    assert all(stop.sentence for slide in added for stop in prepared(slide).stops)


@pytest.mark.long
@pytest.mark.usefixtures("one_screen")
def test_without_sessions_bob_gets_seat_2_while_the_old_leader_stays_crashed(person: Person):
    show = present_slide(person, "Bob retries with a new leader", -1)
    show.wrong_answer.begin_requested(show.shown)
    finish_search(show)
    end = show.wrong_answer.player.story.run.moment
    results = [
        flight.message for record in end.branch.records(0, end.count) for flight in record.flights
    ]
    assert [it.result for it in results if isinstance(it, ClientResponse)][-1] == "seat 2"
    assert not end.state.hosts[1].is_up
