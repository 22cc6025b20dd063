"""All parts of the window show the times of opened logs as the timeline does."""

from pathlib import Path

import pytest

from raftviz.core.session.bookmarks import Bookmark, bookmarks_text
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.panels.plots.data_series import PLOTS, Measures, words_at
from raftviz.ui.panels.plots.plot_grid import Panel
from raftviz.ui.teaching.export.time_box import time_boxes
from tests.extras.report.sample_logs import write_etcd_logs
from tests.ui.teaching.export.pages import block_of, whole, write_page
from tests.ui.user import Person, SharedWindow

END = "07:08:05.007"


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings()))


@pytest.fixture
def session(person: Person, tmp_path: Path) -> Session:
    assert person.drop(*write_etcd_logs(tmp_path))
    person.window.controller.end()
    return person.session


@pytest.mark.slow
def test_a_plot_describes_the_time_of_day(session: Session) -> None:
    measures = Measures(session.history, session.branch, None)
    assert END in words_at(PLOTS[0], measures, session.time_us, 0)


@pytest.mark.slow
def test_the_axis_of_a_plot_has_times_of_day(session: Session) -> None:
    panel = Panel(PLOTS[0])
    panel.look(0, 4_000, session.history.times)
    ((spacing, values),) = panel._time.tickValues(0, 4_000, 4_000)
    assert "07:08:03" in " ".join(panel._time.tickStrings(values, 1, spacing))


def test_a_bookmark_has_the_time_of_day(session: Session) -> None:
    mark = Bookmark(session.branch.number, len(session.branch), session.time_us, "here")
    assert bookmarks_text([mark], session.history).endswith(END)


def test_the_end_of_an_export_can_be_typed_as_a_time_of_day(session: Session) -> None:
    _, end = time_boxes(session, "page")
    before_ms = end.value()
    assert end.text() == END
    end.lineEdit().setText("07:08:04.007")
    end.interpretText()
    assert end.value() == before_ms - 1_000


@pytest.mark.slow
def test_a_page_gets_the_time_of_day(session: Session, tmp_path: Path) -> None:
    (slide,) = block_of(write_page(tmp_path / "logs.html", whole(session)), "data")["slides"]
    assert (slide["start"] // 60_000_000, slide["clock"]) == (7 * 60 + 8, len(END))


def test_whole_seconds_get_no_milliseconds(person: Person, tmp_path: Path) -> None:
    (path := tmp_path / "n1.log").write_text(
        "2026/03/04 10:00:01.700 INFO: a1 became candidate at term 2\n"
        "2026/03/04 10:00:01 INFO: a1 became leader at term 2\n"
    )
    assert person.drop(path)
    person.window.controller.end()
    assert person.window.play_bar.time.text() == "10:00:01"


def test_a_term_that_becomes_unknown_does_not_fall_to_zero(session: Session) -> None:
    measures = Measures(session.history, session.branch, None)
    measures.extend()
    for server in measures.servers:
        terms = measures.of_server(server, "term").values.tolist()
        assert terms == sorted(terms)
