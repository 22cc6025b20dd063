"""Tests of the table of *Outcomes*: a repeated failure, its dots, and the paper's Figure 16."""

import csv
import multiprocessing

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest

from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.history import Recording
from raftviz.core.sim.units import ms
from raftviz.tools.futures.paper import GRAPHS
from raftviz.tools.futures.paper_trial import run_trial
from raftviz.ui.stage.playback.time_slider import TimeSlider
from raftviz.ui.teaching.lessons.control.links import follow_link
from raftviz.ui.tools.futures import panel
from raftviz.ui.tools.futures.dots import DotAxis
from tests.ui.teaching.lessons.student import Student
from tests.ui.tools.futures.waiting import CRASH, finish, pick, session_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("without_workers")]

RUNS = 2
SITES = """cluster 3
site Oslo S1 S2
site Rome S3
round-trip Oslo Rome 30ms
timeout S1
at 300ms crash Oslo
"""


def opened(shared, text=CRASH):
    person = shared.open(session_of(text), new_panel="futures")
    return person, person.window.context.open_panel("futures")


def measured(shared, text=CRASH, varied="Only luck", values=""):
    """Open the page, and fill its table with a few short runs."""
    person, view = opened(shared, text)
    view.form.runs.setItemData(0, RUNS)
    view.form.duration.setCurrentText("for 2 s")
    pick(view.form.varied, varied)
    if values:
        enter(view.form.values, values)
    finish(view)
    return person, view


def enter(field, text):
    field.selectAll()
    QTest.keyClicks(field, text)
    QTest.keyClick(field, Qt.Key.Key_Return)


def click(view, row, at):
    strip = view.table.strips[row]
    QTest.mouseClick(strip, Qt.MouseButton.LeftButton, pos=strip.places()[at].toPoint())
    return view.inquiry.rows[row].outcome(strip.opened)


def texts(view):
    return [[cell.text().replace("\n", " ") for cell in cells] for cells in view.table.cells[1:]]


def test_the_page_starts_by_itself_with_the_failure_and_suggested_timeouts(shared_window):
    _, view = opened(shared_window)
    assert view.job.runs
    assert view.inquiry.question.varied == "election_timeout"
    assert len(texts(view)) > 1
    assert "crash S2" in view.origin.text()


def test_without_a_failure_the_runs_continue_from_the_moment(shared_window):
    _, view = opened(shared_window, "cluster 3\nat 400ms\n")
    assert "continues from 400 ms" in view.origin.text()


def test_the_sentence_names_the_site_of_the_leader(shared_window):
    _, view = opened(shared_window, SITES)
    assert "S1 in Oslo" in view.origin.text()


@pytest.mark.long
def test_each_typed_value_gets_a_row_with_a_dot_for_each_run(shared_window):
    _, view = measured(shared_window, varied="Election timeout", values="150-300, 200-400")
    assert [row[:2] for row in texts(view)] == [["150–300 ms", "2 of 2"], ["200–400 ms", "2 of 2"]]
    assert [len(strip.dots) for strip in view.table.strips] == [RUNS, RUNS]


def test_a_bad_value_is_refused_and_named(shared_window):
    _, view = measured(shared_window, varied="Election timeout", values="soon")
    assert "soon" in view.origin.text()
    assert not view.results.isVisible()


@pytest.mark.long
def test_runs_that_never_recover_have_no_place_on_the_axis(shared_window):
    _, view = measured(shared_window, SITES)
    assert texts(view)[0][1:4] == ["0 of 2", "never recovered", "never recovered"]
    assert [dot.time_us for dot in view.table.strips[0].dots] == [None] * RUNS


@pytest.mark.parametrize(("varied", "values"), [("Only luck", ""), ("Number of servers", "3")])
def test_a_dot_opens_its_run_at_the_marked_stall_and_the_way_back_loses_nothing(
    shared_window, varied, values
):
    person, view = measured(shared_window, varied=varied, values=values)
    own, cursor, table = person.session, person.session.cursor, texts(view)
    slider = person.window.findChild(TimeSlider)
    for at in range(RUNS):
        stall = click(view, 0, at).stall
        assert person.session.time_us == stall.start_us
        assert slider.stall().right() == pytest.approx(slider.x_of(stall.end_us))
    view.back.click()
    assert (person.session, person.session.cursor, texts(view)) == (own, cursor, table)
    assert slider.stall() is None
    assert not view.back.isVisible()


@pytest.mark.long
def test_the_keyboard_opens_a_run_and_escape_leads_back(shared_window):
    person, view = measured(shared_window)
    cursor, strip = person.session.cursor, view.table.strips[0]
    strip.setFocus()
    for key in (Qt.Key.Key_Right, Qt.Key.Key_Return):
        QTest.keyClick(strip, key)
    assert strip.dots[1].words in view.told.text()
    assert "Worst of 2 runs: " in strip.accessibleName()
    person.press("Escape")
    assert person.session.cursor == cursor


@pytest.mark.long
def test_a_new_choice_in_an_opened_run_repeats_the_users_own_failure(shared_window):
    _, view = measured(shared_window)
    failure = view.inquiry.question.failure
    click(view, 0, 0)
    pick(view.form.varied, "PreVote")
    assert view.inquiry.question.failure == failure


def test_an_action_outdates_the_table_but_playing_on_does_not(shared_window):
    person, view = measured(shared_window)
    person.session.play_to(ms(700))
    person.window.controller.refresh()
    assert not view.told.isVisible()
    person.window.controller.actions.dispatch(Crash(1))
    assert view.told.text() == panel.OUTDATED
    view.button.click()
    assert "crash S1" in view.origin.text()
    assert not view.told.isVisible()


def test_a_click_on_simulate_after_typing_starts_the_runs(shared_window):
    _, view = opened(shared_window)
    view.cancel()
    view.form.values.setFocus()
    view.form.values.selectAll()
    QTest.keyClicks(view.form.values, "200")
    view.button.setFocus()
    view.button.click()
    assert view.job.runs
    assert view.inquiry.question.values == "200"


def test_a_click_on_simulate_never_cancels(shared_window):
    _, view = opened(shared_window)
    pick(view.form.runs, "100 runs")
    view.button.click()
    assert view.job.runs


@pytest.mark.long
def test_the_table_has_the_room_of_the_stage_until_a_run_opens(shared_window, monkeypatch):
    monkeypatch.setattr("raftviz.ui.shell.place_sizes._OUTCOMES_PX", 10_000)
    person, view = measured(shared_window)
    assert not person.window.stage.isVisible()
    click(view, 0, 0)
    assert person.window.stage.isVisible()


def test_an_old_link_to_election_timeouts_chooses_figure_16(shared_window):
    person, view = opened(shared_window)
    follow_link(person.window.context, print, "view:election-timeouts")
    assert view.form.choice is GRAPHS[0]


def test_the_button_of_sites_updates_an_outdated_table(shared_window):
    person, view = opened(shared_window, SITES)
    person.window.controller.actions.dispatch(Crash(3))
    person.window.context.open_panel("sites").outcomes.click()
    assert "crash S3" in view.origin.text()


def test_cancel_keeps_the_finished_runs(shared_window):
    _, view = opened(shared_window)
    while not view.inquiry.finished:
        view.job.look()
    view.stop.click()
    assert not view.job.runs
    assert any(strip.dots for strip in view.table.strips)
    assert view.told.text() == panel.CANCELLED


@pytest.mark.long
def test_closing_the_page_stops_the_workers(shared_window, qtbot, monkeypatch):
    monkeypatch.setattr(
        "raftviz.tools.futures.computation.RowRuns._are_workers_useful", lambda _: True
    )
    monkeypatch.setattr("raftviz.ui.tools.futures.inquiry.usable_cpus", lambda: 1)
    before = set(multiprocessing.active_children())
    person, view = opened(shared_window)
    view.job.look()
    assert set(multiprocessing.active_children()) - before
    person.window.context.hide_panel("futures")
    assert not view.job.runs
    qtbot.waitUntil(lambda: set(multiprocessing.active_children()) <= before, timeout=60_000)


def test_another_document_removes_the_table(shared_window):
    person, view = opened(shared_window)
    first = view.inquiry
    person.window.controller.open(session_of(CRASH))
    assert view.inquiry is not first


def test_the_table_is_copied_and_saved(shared_window, tmp_path, monkeypatch):
    _, view = measured(shared_window)
    path = tmp_path / "outcomes.csv"
    monkeypatch.setattr(
        "raftviz.ui.base.session.app_context.AppContext.ask_for_new_file",
        lambda _self, _title, _kind, _name, save: save(path),
    )
    view.copy.click()
    view.save.click()
    copied = QGuiApplication.clipboard().text().splitlines()[1].split("\t")
    assert [*copied[:4], f"{copied[4]} of 40 {copied[-1]} missed"] == texts(view)[0]
    (record,) = csv.DictReader(path.read_text("utf-8-sig").splitlines())
    assert record["recovered"] == str(RUNS)


def paper_table(person):
    view = person.window.context.open_panel("futures")
    view.form.runs.setItemData(0, 1)
    pick(view.form.varied, f"Figure 16: {GRAPHS[1].title}")
    finish(view)
    return view


def test_figure_16_has_the_trials_of_the_terminal_and_needs_no_simulated_run(shared_window):
    session = session_of("cluster 3\n")
    session.history.recording = Recording({}, frozenset(), complete=True)
    view = paper_table(shared_window.open(session, new_panel="futures"))
    times_us = [run_trial(timeouts, 10_000).downtime_us for timeouts in GRAPHS[1].ranges]
    assert [strip.dots[0].time_us for strip in view.table.strips] == times_us
    assert "In the paper: mean 35 ms" in view.notes.text()


def test_the_command_for_election_timeouts_starts_figure_16(shared_window):
    person = shared_window.open(session_of("cluster 3\n"), new_panel="futures")
    person.press("Shift+F5")
    assert person.window.panels["futures"].view.inquiry.graph is GRAPHS[0]


@pytest.mark.long
def test_a_trial_opens_at_its_crash_and_keeps_the_lesson(shared_window):
    person = shared_window.open(session_of("cluster 3\n"), new_panel="futures")
    student = Student(person, "split-votes")
    run, view = student.run, paper_table(person)
    stall = click(view, 0, 0).stall
    assert (person.session.time_us, person.state.hosts[1].is_up) == (stall.start_us, False)
    view.back.click()
    assert student.run is run
    assert person.session is run.session


def test_a_logarithmic_axis_gives_each_power_of_ten_the_same_room():
    axis = DotAxis(longest_us=ms(1_000), shortest_us=ms(10))
    assert [axis.share(time_us) for time_us in axis.ticks(5)] == pytest.approx([0, 0.5, 1])
