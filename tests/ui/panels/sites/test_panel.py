"""*Sites* in the window, from the home page to *Outcomes*."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.session import Session
from raftviz.core.sim.units import ms
from raftviz.files.startup_document import FIRST_CLUSTER
from raftviz.ui.home.entrances import EXPLORE
from raftviz.ui.panels.sites.panel import SitesView
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(FIRST_CLUSTER), new_panel=PanelId.SITES)


@pytest.fixture
def view(person: Person) -> SitesView:
    return person.window.context.open_panel(PanelId.SITES, SitesView)


def enter(*texts: str) -> None:
    """Type each text into a field and press Tab. Then press Enter."""
    for text in texts:
        QTest.keyClicks(QApplication.focusWidget(), text)
        QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Tab)
    QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Return)


def test_the_keyboard_alone_fills_the_form_that_home_opens(person):
    person.home(EXPLORE)["sites"].click()
    enter("Oslo", "", "", "Paris", "", "", "Rome", "3", "", "20", "50", "40", "", "500")
    sites = person.session.moment.network.sites
    assert (sites.servers_in("Rome"), sites.round_trip_us("Paris", "Rome")) == ((5, 6, 7), ms(40))
    assert person.session.history.settings.election_timeout_us == (ms(500), ms(1000))
    assert person.leader()
    assert not person.session.playback.playing


def test_a_wrong_field_gets_the_focus_and_the_other_texts_stay(person, view):
    before = person.session
    enter("Oslo", "many")
    assert person.session is before
    assert QApplication.focusWidget().objectName() == "servers-0"
    assert view.form.draft.placement.sites[0].name == "Oslo"


def test_one_button_crashes_a_site_and_then_restarts_it(person, view):
    enter()
    button = view.answers.losses[1].buttons[0]
    button.click()
    assert [host.id for host in person.state.hosts.values() if not host.is_up] == [3, 4]
    assert [line.verdict.property("tone") for line in view.answers.losses[:3]] == [
        "broken",
        "good",
        "broken",
    ]
    button.click()
    assert all(host.is_up for host in person.state.hosts.values())


def test_a_click_moves_the_leader_while_the_clock_is_paused(person, view):
    enter()
    site_of = person.session.moment.network.sites.site_of
    at = 1 if site_of(person.leader().id) == "Region A" else 0
    view.answers.places[at].click()
    assert site_of(person.leader().id) == person.session.moment.network.sites.names[at]


def test_a_button_opens_outcomes_beside_the_panel(person, view):
    enter()
    view.outcomes.click()
    assert {PanelId.SITES, PanelId.OUTCOMES} <= person.open_panels()


def test_help_gives_way_to_the_form_and_to_its_cluster(person, view):
    context = person.window.context
    for then in (lambda: context.show_panel(PanelId.SITES), view.form.start.click):
        context.show_panel(PanelId.GLOSSARY)
        then()
        assert PanelId.GLOSSARY not in person.open_panels()


def test_network_leads_to_the_panel(person):
    person.window.cluster_settings.open()
    person.window.cluster_settings.popover.sites.click()
    assert PanelId.SITES in person.open_panels()
