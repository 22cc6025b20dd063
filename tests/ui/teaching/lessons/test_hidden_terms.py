"""While a lesson hides terms, the descriptions of servers, messages and entries name none."""

import re

import pytest
from PySide6.QtWidgets import QApplication, QLabel

from raftviz.core.explain.tooltips import item_lines
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.selection import PickedEntry, PickedMessage, PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.secrecy import Secrecy
from raftviz.ui.panels.next_events.model import sentence, what_is_next
from raftviz.ui.stage.ring.request_text import target_note
from raftviz.ui.stage.ring.screen_reader_text import summary

RUN = "raft 1\ncluster 3\ntimeout S1\nrun 100ms\nrequest x=1 to S1\nrun 100ms\ncrash S3\nuntil messages > 0\n"


def terms_in(*texts: str) -> list[str]:
    return [text for text in texts if re.search(r"(?i)term \d|_term", text)]


@pytest.fixture
def session() -> Session:
    session = Session.of_scenario(parse_scenario(RUN))
    session.go_to_end()
    session.spoilers.of_lesson = lambda: Secrecy(hides_terms=True)
    return session


def items(session: Session) -> list:
    messages = map(PickedMessage, session.moment.state.flights)
    return [*map(PickedServer, (1, 2, 3)), PickedEntry(1, 2, 1), *messages]


def test_a_request_names_no_term(session):
    note = target_note(session.moment, 1)
    assert "S1" in note
    assert not terms_in(note)


def test_the_diagram_describes_no_term(session):
    tips = (item_lines(session.moment, session.time_us, one) for one in items(session))
    assert not terms_in(summary(session.moment), *tips)


def test_the_next_events_name_no_term(session):
    following = what_is_next(session.moment)
    assert not terms_in(*(sentence(following, row) for row in following.rows))


@pytest.mark.parametrize("panel", ["inspector", "why"])
def test_a_panel_names_no_term(shared_window, session, panel):
    window = shared_window.open(session).window
    view = window.context.open_panel(panel)
    for picked in (None, *items(session)):
        window.controller.select(picked)
        QApplication.processEvents()
        labels = [one.text() for one in view.findChildren(QLabel) if one.isVisible()]
        assert labels
        assert not terms_in(*labels)


@pytest.mark.usefixtures("shared_plots")
def test_the_plots_name_no_term(shared_window, session):
    view = shared_window.open(session).window.context.open_panel("plots")
    QApplication.processEvents()
    assert view.canvas.accessibleDescription()
    assert not terms_in(view.canvas.accessibleDescription())
