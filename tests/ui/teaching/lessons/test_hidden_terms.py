"""While a lesson hides terms, the descriptions of servers, messages and entries name none."""

import re

import pytest
from PySide6.QtWidgets import QApplication, QLabel

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.selection import PickedEntry, PickedMessage, PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash, Restart
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.units import ms
from raftviz.tools.futures.question import FollowedEntry
from raftviz.ui.stage.ring.request_text import target_note
from raftviz.ui.tools.futures.groups import SectionKind, sections_of
from tests.tools.futures.moments import summary_of
from tests.ui.stage.descriptions import item_lines, summary

RUN = "raft 1\ncluster 3\ntimeout S1\nrun 100ms\nrequest x=1 to S1\nrun 100ms\ncrash S3\nuntil messages > 0\n"


def terms_in(*texts: str) -> list[str]:
    return [text for text in texts if re.search(r"(?i)term \d|_term", text)]


@pytest.fixture
def session() -> Session:
    session = Session.of_scenario(parse_scenario(RUN))
    session.go_to_end()
    session.spoilers.of_story = lambda: Secrecy(untaught=frozenset({"terms"}))
    return session


def items(session: Session) -> list:
    messages = map(PickedMessage, session.moment.state.flights)
    return [*map(PickedServer, (1, 2, 3)), PickedEntry(1, 2, 1), *messages]


def test_a_request_names_no_term(session):
    note = target_note(session.moment, 1)
    assert "S1" in note
    assert not terms_in(note)


def test_the_diagram_describes_no_term(session):
    tips = (item_lines(session.moment, session.time_us, item) for item in items(session))
    assert not terms_in(summary(session.moment), *tips)


@pytest.mark.long
@pytest.mark.parametrize("panel", ["inspector", "why", "story", "deciding-rule"])
def test_a_panel_names_no_term(shared_window, session, panel):
    window = shared_window.open(session).window
    view = window.context.open_panel(panel)
    for picked in (None, *items(session)):
        window.controller.select(picked)
        if panel == "why":
            window.command_actions["why"].trigger()
        QApplication.processEvents()
        labels = [label.text() for label in view.findChildren(QLabel) if label.isVisible()]
        if panel == "story":
            labels += [view.list.item(at).text() for at in range(view.list.count())]
        assert labels
        assert not terms_in(*labels)


@pytest.mark.slow
@pytest.mark.usefixtures("shared_plots")
def test_the_plots_name_no_term(shared_window, session):
    view = shared_window.open(session).window.context.open_panel("plots")
    QApplication.processEvents()
    assert "term" not in [plot.id for plot in view.canvas.shown]
    assert view.canvas.accessibleDescription()
    assert not terms_in(view.canvas.accessibleDescription())


def test_the_futures_of_an_entry_name_no_term(session):
    session.dispatch(Restart(3))
    session.dispatch(Crash(1))
    found = summary_of(session, 2, duration_us=ms(800), followed=FollowedEntry(2, 1))
    sections = sections_of([found], session.moment)
    counts = (
        count for section in sections.values() for group in section.groups for count in group.counts
    )
    texts = [
        *(section.title for section in sections.values()),
        *(count.run.name for count in counts if count.run),
    ]
    assert SectionKind.FATE in sections
    assert not [text for text in texts if "term" in text]


TWO_BRANCHES = """raft 1
cluster 3
timeout S1
run 100ms
request x=1 to S1
run 3ms
bookmark "sent"
run 200ms
branch "other" from "sent"
timeout S2
run 200ms
"""


@pytest.fixture
def compared(shared_window):
    """Return a window that compares the ends of two branches with different terms."""
    session = Session.of_scenario(parse_scenario(TWO_BRANCHES))
    session.go_to_end()
    session.spoilers.of_story = lambda: Secrecy(untaught=frozenset({"terms"}))
    window = shared_window.open(session).window
    other = next(branch for branch in session.history.visible if branch is not session.branch)
    window.controller.comparing.start(other)
    window.controller.go(session.branch, len(session.branch), ms(300))
    QApplication.processEvents()
    return window


@pytest.mark.slow
def test_the_outcomes_of_a_comparison_name_no_term(compared):
    view = compared.compare.view
    texts = [view.sentence.text(), *(scope.heading.title for scope in view.scopes())]
    assert "leads" in texts[0]
    assert not terms_in(*texts)
