"""Tests of the panel “What happened”, and of the commands that open logs."""

import gzip
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.extras.report import log_files
from raftviz.extras.report.conclusions.evidence import Statement
from raftviz.extras.report.window.controller import LogController
from raftviz.extras.report.window.panel import LogReportView
from raftviz.extras.report.window.rows import TOO_LONG, ReportRows
from raftviz.ui.base.widgets.row_list import ROW
from tests.extras.report.sample_logs import etcd_lines, opened, write_etcd_logs
from tests.ui.stage.logs.tables import table_at
from tests.ui.user import Person, SharedWindow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings()))


def panel(person: Person) -> LogReportView:
    view = person.window.panels["what-happened"].view
    assert isinstance(view, LogReportView)
    return view


def texts(person: Person) -> list[str]:
    model = panel(person).list.model()
    return [model.index(row, 0).data() for row in range(model.rowCount())]


def row_with(person: Person, text: str) -> int:
    return next(at for at, told in enumerate(texts(person)) if text in told)


def open_logs(person: Person, folder: Path) -> list[Path]:
    paths = write_etcd_logs(folder)
    assert person.drop(*paths)
    return paths


def click(person: Person, row: int) -> None:
    rows = panel(person).list
    QApplication.processEvents()
    rows.scrollTo(rows.model().index(row, 0))
    place = rows.visualRect(rows.model().index(row, 0)).center()
    QTest.mouseClick(rows.viewport(), Qt.MouseButton.LeftButton, pos=place)


@pytest.mark.slow
def test_dropped_logs_are_opened_as_one_run(person: Person, tmp_path: Path) -> None:
    open_logs(person, tmp_path)
    assert len(person.state.hosts) == 3
    assert person.session.is_recording


@pytest.mark.slow
def test_the_panel_opens_with_the_logs(person: Person, tmp_path: Path) -> None:
    open_logs(person, tmp_path)
    assert person.window.context.panel_widgets["what-happened"].isVisible()


@pytest.mark.slow
def test_a_click_on_a_sentence_goes_to_its_moment(person: Person, tmp_path: Path) -> None:
    open_logs(person, tmp_path)
    click(person, row_with(person, "n2 became leader of term 3 with"))
    assert person.leader().server.current_term == 3


def test_a_click_on_a_sentence_selects_its_server(person: Person, tmp_path: Path) -> None:
    open_logs(person, tmp_path)
    click(person, row_with(person, "n2 became leader of term 3 with"))
    assert person.selected_server() == 2


def test_a_statement_goes_to_its_first_line_that_has_an_event(tmp_path: Path) -> None:
    opening = opened(*write_etcd_logs(tmp_path))
    rows = ReportRows(opening.report, opening.session.branch)
    known = next(iter(opening.report.sentences())).lines[0]
    statement = Statement("n1 ended.", "seen", [known._replace(line=9_999), known])
    events = [row.event for row in rows.lines(statement) if row.event is not None]
    assert [rows._row(statement).event] == events


def test_the_list_selects_the_sentence_at_the_displayed_time(
    person: Person, tmp_path: Path
) -> None:
    open_logs(person, tmp_path)
    person.window.controller.end()
    current = panel(person).list.currentIndex().data(ROW)
    assert "term 3" in current.text


def test_a_statement_leads_to_each_of_its_lines(person: Person, tmp_path: Path) -> None:
    open_logs(person, tmp_path)
    click(person, row_with(person, "n2 became leader of term 3 with"))
    lines = panel(person).lines
    for at in range(1, lines.model().rowCount()):
        index = lines.model().index(at, 0)
        lines.activated.emit(index)
        assert lines.isVisible()
        assert index.data(ROW).text in reason_sentence(person.session.moment.last.because[0])
    assert lines.model().rowCount() > 1


def test_the_toolbar_shows_the_time_of_day(person: Person, tmp_path: Path) -> None:
    open_logs(person, tmp_path)
    person.window.controller.end()
    assert person.window.play_bar.time.text() == "07:08:05.007"


@pytest.mark.slow
def test_a_log_that_becomes_unknown_has_lost_no_entries(person: Person, tmp_path: Path) -> None:
    open_logs(person, tmp_path)
    for number in range(len(person.session.branch)):
        person.window.controller.seek_event(number)
        assert table_at(person.session.moment).focus.deletions == ()


def test_a_violation_is_marked(person: Person, tmp_path: Path) -> None:
    paths = write_etcd_logs(tmp_path)
    with paths[2].open("a") as file:
        file.write(
            paths[1].read_text("utf-8").splitlines(keepends=True)[-1].replace("60002", "60003")
        )
    assert person.drop(*paths)
    rows = panel(person)._rows
    assert [
        row.sentence.server
        for row in rows
        if getattr(row, "sentence", None) and row.sentence.is_violation
    ]
    assert len(person.session.checker.violations) == 1


def test_the_report_closes_with_its_session(person: Person, tmp_path: Path) -> None:
    open_logs(person, tmp_path)
    person.window.controller.open(Session.of_settings(Settings()))
    assert texts(person) == []


def test_long_logs_show_only_the_report(
    person: Person, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(log_files, "MAX_SHOWN", 3)
    open_logs(person, tmp_path)
    assert TOO_LONG in texts(person)
    assert len(person.session.branch) == 0


def test_a_compressed_log_is_opened(person: Person, tmp_path: Path) -> None:
    path = write_etcd_logs(tmp_path)[0]
    packed = tmp_path / "n1.log.gz"
    packed.write_bytes(gzip.compress(path.read_bytes()))
    assert person.drop(packed)
    assert row_with(person, "n1 became leader")


def test_a_dropped_folder_is_opened(person: Person, tmp_path: Path) -> None:
    write_etcd_logs(tmp_path)
    assert person.drop(tmp_path)
    assert len(person.session.moment.state.hosts) == 3


@pytest.mark.slow
def test_open_takes_a_folder(person: Person, tmp_path: Path) -> None:
    write_etcd_logs(tmp_path)
    person.press("Ctrl+O")
    dialog = QApplication.activeModalWidget()
    dialog.setDirectory(str(tmp_path))
    dialog.folder_button.click()
    assert len(person.session.moment.state.hosts) == 3


def test_pasted_lines_are_opened(person: Person) -> None:
    QApplication.clipboard().setText(etcd_lines("n1"))
    person.press("Ctrl+V")
    assert person.window.context.get(LogController).report_of(person.session)


class TestFollowing:
    def grow(self, person: Person, paths: list[Path]) -> None:
        """Add a line about a later term to a log, and let the window read it."""
        line = paths[1].read_text("utf-8").splitlines(keepends=True)[-1]
        with paths[1].open("a") as file:
            file.write(line.replace("became leader at term 3", "became follower at term 9"))
        logs = person.window.context.get(LogController)
        logs._look()
        while logs._reading.isActive():
            QApplication.processEvents()
        QApplication.processEvents()

    def follow(self, person: Person) -> None:
        switch = panel(person).switch
        switch.click()
        assert switch.isChecked()

    @pytest.mark.slow
    def test_the_newest_event_is_shown_at_the_end(self, person: Person, tmp_path: Path) -> None:
        paths = open_logs(person, tmp_path)
        self.follow(person)
        person.window.controller.end()
        self.grow(person, paths)
        assert person.state.hosts[2].server.current_term == 9

    @pytest.mark.slow
    def test_an_earlier_time_stays(self, person: Person, tmp_path: Path) -> None:
        paths = open_logs(person, tmp_path)
        self.follow(person)
        person.window.controller.seek(1_000_000)
        before = len(person.session.branch)
        self.grow(person, paths)
        assert len(person.session.branch) == before + 1
        assert person.session.time_us == 1_000_000

    def test_another_session_ends_it(self, person: Person, tmp_path: Path) -> None:
        open_logs(person, tmp_path)
        self.follow(person)
        person.window.controller.open(Session.of_settings(Settings()))
        person.window.context.get(LogController)._look()
        assert not person.window.context.get(LogController).follows


def test_a_paste_without_known_writers_shows_its_panic(person: Person, tmp_path: Path) -> None:
    line = '2026-02-03T08:00:0{0}.000Z [INFO]  raft: entering {1} state: {1}="Node at [::]:1 [X]"\n'
    roles = (line.format(*pair) for pair in enumerate(["follower", "leader", "candidate"]))
    (tmp_path / "paste.log").write_text("".join(roles) + "panic: bad page\n", encoding="utf-8")
    assert person.drop(tmp_path / "paste.log")
    click(person, row_with(person, "bad page"))
    assert TOO_LONG not in texts(person)


@pytest.mark.slow
def test_the_panel_quotes_a_line_that_is_not_explained(person: Person, tmp_path: Path) -> None:
    path = tmp_path / "n1.log"
    path.write_text(etcd_lines("n1", lines=[(1.0, "n1", "found an <b>odd</b> entry")]))
    assert person.drop(path)
    assert any("an <b>odd</b> entry" in text for text in texts(person))
