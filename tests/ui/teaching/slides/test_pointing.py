"""On a slide, a teacher points at a thing, chooses an action in the bar, and lets Raft go on."""

import pytest
from PySide6.QtCore import QPointF, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.session.going_on import QUIET
from raftviz.core.session.selection import PickedClient, PickedServer
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.actions.types import Restart
from raftviz.ui.teaching.slides.what_if.bar import VOTE_IS_OPEN
from raftviz.ui.teaching.slides.what_if.pointing import IDLE_CLIENT
from tests.ui.minimized import minimized
from tests.ui.teaching.slides.class_window import click_remote, one_screen, person, projected
from tests.ui.teaching.slides.what_if_bar import (
    actions,
    bar_of,
    present_slide,
    present_ticket,
    take,
)
from tests.ui.user import Person

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("shipped", "one_screen")]

__all__ = ["one_screen", "person"]


@pytest.fixture
def show(person: Person, request: pytest.FixtureRequest):
    for fixture in ("shipped", "one_screen"):
        request.getfixturevalue(fixture)
    return present_slide(person, "Backup: A booking without a majority", -1)


@pytest.fixture
def voting(person: Person):
    show = present_slide(person, "Backup: The candidate tries again")
    while not show.detours.is_voting():
        show.forward()
    QApplication.processEvents()
    return show


def test_a_click_only_shows_the_actions(person: Person, show) -> None:
    stop = show.player.stop
    person.click_server(2)
    assert (actions(person)["Crash"], show.player.stop) == ("1", stop)


@pytest.mark.usefixtures("show")
def test_a_right_click_shows_the_actions_in_the_bar(person: Person) -> None:
    QTest.mouseClick(person.window.canvas, Qt.MouseButton.RightButton, pos=person.server_at(2))
    assert bar_of(person).heading.text() == "S2"


@pytest.mark.usefixtures("show")
def test_the_picture_keeps_its_layout(person: Person) -> None:
    def places():
        QApplication.processEvents()
        return person.window.stage.size(), person.server_at(3), person.window.logs.grid.head(2)

    before = places()
    take(person, 2, "Crash")
    assert places() == before


@pytest.mark.usefixtures("show")
def test_tab_and_enter_reach_an_action(person: Person) -> None:
    click_remote(person, "Tab", "Tab", "Return", "Return")
    assert not person.state.hosts[2].is_up


def test_raft_goes_on_until_the_bar_says_that_nothing_happens(person: Person, show) -> None:
    take(person, leader_of(person.state.hosts).id, "Crash")
    for _ in range(30):
        if not show.detours.last_words:
            show.forward()
    assert leader_of(person.state.hosts)
    assert QUIET in projected(person)
    show.forward()
    assert show.player.stop is show.shown.stops[-1]


def test_a_whiteboard_waits_in_a_minimized_window(person: Person) -> None:
    detours = present_slide(person, "How many copies are enough?", -1).detours
    take(person, 0, "Crash leader")
    click_remote(person, "Space")
    with minimized(person.window):
        before = person.session.cursor
        detours.pace.timeout.emit()
        assert person.session.cursor == before


def test_space_lets_raft_go_on_by_itself_on_a_whiteboard(person: Person) -> None:
    detours = present_slide(person, "How many copies are enough?", -1).detours
    take(person, 0, "Crash leader")
    click_remote(person, "Space")
    for _ in range(10):
        if detours.pace.isActive():
            detours.pace.timeout.emit()
    assert leader_of(person.state.hosts)
    assert not detours.is_playing


def test_the_sentence_of_a_what_if_replaces_the_question(person: Person, voting) -> None:
    take(person, 2, "Crash")
    assert voting.detours.current
    assert person.window.controller.caption.headline.sentence in projected(person)


def test_page_up_takes_back_the_action_before_it_returns(person: Person, show) -> None:
    take(person, 2, "Crash")
    click_remote(person, "PgUp")
    assert show.detours.current.moment.state.hosts[2].is_up
    click_remote(person, "PgUp")
    assert show.player.stop is show.shown.stops[-1]


@pytest.mark.usefixtures("show")
def test_the_class_reads_nothing_about_branches(person: Person) -> None:
    take(person, 2, "Crash")
    click_remote(person, "PgUp")
    take(person, 3, "Crash")
    assert "branch" not in projected(person) + person.window.mode_hint.text()


def test_the_digit_of_an_impossible_action_says_why(person: Person, show) -> None:
    take(person, 2, "Crash")
    before = person.session.cursor
    click_remote(person, "2")
    assert show.pointer.page.shown[1].obstacle in projected(person)
    assert (person.session.cursor, person.session.playback.playing) == (before, False)


def test_a_refused_action_does_not_leave_the_slide(person: Person, show) -> None:
    show.detours.perform(Restart(2))
    assert person.window.presenter.prompt.text
    assert not show.detours.current


def test_a_click_belongs_to_an_open_vote(person: Person, voting) -> None:
    bar_of(person).point_at(PickedServer(2))
    assert VOTE_IS_OPEN in projected(person)
    assert not voting.pointer.is_active


def test_after_the_slash_a_digit_acts_and_is_no_vote(person: Person, voting) -> None:
    click_remote(person, "7", "/")
    person.click_server(2)
    click_remote(person, "1")
    assert not person.state.hosts[2].is_up
    assert sum(voting.shown.run.progress.poll.hands) == 7


def test_a_clicked_message_can_be_dropped(person: Person, tmp_path) -> None:
    present_ticket(person, tmp_path)
    canvas = person.window.canvas
    (ticket,) = canvas.picture.tokens
    QTest.mouseClick(
        canvas, Qt.MouseButton.LeftButton, pos=QPointF(*ticket.box.at(0.5, 0.5)).toPoint()
    )
    click_remote(person, actions(person)["Drop"])
    assert person.state.flights[ticket.id].lost_why == "dropped"


@pytest.mark.parametrize("slide", ["An election", "How many copies are enough?"])
def test_space_goes_on_while_a_write_is_on_its_way(person: Person, slide) -> None:
    detours = present_slide(person, slide, -1).detours
    take(person, leader_of(person.state.hosts).id, "Write")
    click_remote(person, "Space")
    assert detours.is_playing


@pytest.mark.usefixtures("show")
def test_a_click_chooses_a_server_that_the_bar_lists(person: Person) -> None:
    take(person, 2, "More…", "Network…", "Isolate with…")
    person.click_server(4)
    assert {2, 4} in person.state.network.groups


def test_a_click_stops_a_story_at_the_picture_of_its_sentence(person: Person) -> None:
    detours = present_slide(person, "How many copies are enough?", -1).detours
    detours.offer_actions()
    click_remote(person, "4", "1")
    run = detours.story.run
    while run.scene < 0:
        run.tick(0.1)
    person.click_server(2)
    assert run.cursor == run.stops[1]


def test_clock_and_whiteboard_have_the_same_digits(person: Person) -> None:
    show, digits = present_slide(person, "The leader sends heartbeats"), []
    for slide in (1, 7):
        show.open(slide)
        take(person, 2)
        more = actions(person)["More…"]
        click_remote(person, more)
        digits.append((more, actions(person)["Network…"]))
    assert digits[0] == digits[1]


@pytest.mark.usefixtures("show")
def test_a_client_without_actions_says_so(person: Person) -> None:
    bar_of(person).point_at(PickedClient(-1))
    assert IDLE_CLIENT.format("Ann") in projected(person)


@pytest.mark.parametrize("has_arrived", [False, True])
def test_page_down_after_a_write_goes_on_if_its_result_is_shown(
    person: Person, has_arrived
) -> None:
    show = present_slide(person, "Backup: A follower takes a snapshot", -1)
    take(person, 1, "Write")
    detour = show.detours.current
    end = len(detour.branch)
    while has_arrived and not detour.at_end:
        detour.step()
    assert show.detours.is_playing
    show.forward()
    assert (detour.count > end) == has_arrived
