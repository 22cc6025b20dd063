"""Tests of the panel that measures elections with different election timeouts."""

from collections.abc import Iterator

import pytest
from PySide6.QtCore import QPointF, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.system.worker_pools import InlinePool
from raftviz.tools.futures.paper import GRAPHS, Measurement, measure
from raftviz.tools.futures.paper_trial import FailoverTrial
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.background_job import BackgroundJob
from raftviz.ui.tools.experiments.panel import FailoverView
from tests.ui.user import SharedWindow

SHORTER = 1
"""The graph with shorter timeouts. It has no range without randomness, so its trials are fast."""


@pytest.fixture
def view(qtbot: QtBot) -> Iterator[FailoverView]:
    panel = FailoverView(BackgroundJob(lambda request: Measurement(request, InlinePool())))
    qtbot.addWidget(panel)
    panel.set_theme(LIGHT)
    panel.graphs.setCurrentIndex(SHORTER)
    panel.trials.setItemData(0, 3)  # three elections for each curve are enough here
    panel.trials.setCurrentIndex(0)
    panel.resize(1000, 400)
    panel.show()
    yield panel
    panel.let_go()


def measured(view: FailoverView) -> list[FailoverTrial]:
    """Run the experiment to its end. Return the list to which picked trials are added."""
    picked: list[FailoverTrial] = []
    view.open_wanted.connect(picked.append)
    QTest.mouseClick(view.button, Qt.MouseButton.LeftButton)
    while view.job.runs:
        view.job.look()
    QApplication.processEvents()
    return picked


@pytest.mark.slow
def test_the_results_do_not_differ_from_those_of_the_command_line(view: FailoverView) -> None:
    measured(view)
    expected = [
        trial
        for done in measure(GRAPHS[SHORTER].ranges, InlinePool(), trials=3)
        for trial in done or ()
    ]
    found = [
        trial for timeouts in GRAPHS[SHORTER].ranges for trial in view.results[timeouts].trials
    ]

    assert sorted(found, key=repr) == sorted(expected, key=repr)
    assert not view.job.runs


@pytest.mark.slow
def test_enter_on_the_longest_time_opens_its_run(view: FailoverView) -> None:
    picked = measured(view)
    view.table.setCurrentCell(1, view.table.columnCount() - 1)
    QTest.keyClick(view.table, Qt.Key.Key_Return)

    assert picked == [view.results[GRAPHS[SHORTER].ranges[1]].longest]


@pytest.mark.slow
def test_a_click_on_a_point_of_a_curve_opens_its_run(view: FailoverView) -> None:
    picked = measured(view)
    curve = view.chart._curves[0]
    scene = view.chart.box.mapViewToScene(QPointF(curve.x[2], curve.y[2]))
    QTest.mouseClick(
        view.chart.viewport(), Qt.MouseButton.LeftButton, pos=view.chart.mapFromScene(scene)
    )

    assert picked == [curve.trials[1]]


@pytest.mark.slow
def test_a_stopped_measurement_can_be_started_again(view: FailoverView) -> None:
    view.turn()
    assert view.job.runs
    assert not view.graphs.isEnabled()
    QTest.mouseClick(view.button, Qt.MouseButton.LeftButton)
    assert view.graphs.isEnabled()
    measured(view)
    assert all(view.results[timeouts].trials for timeouts in GRAPHS[SHORTER].ranges)


@pytest.mark.slow
def test_a_low_panel_shows_the_chart_beside_the_controls(view: FailoverView) -> None:
    view.resize(740, 250)
    QApplication.processEvents()
    chart = view.chart.mapTo(view, view.chart.rect().topLeft())
    button = view.button.mapTo(view, view.button.rect().topRight())

    assert chart.x() > button.x()
    assert chart.y() + view.chart.height() <= view.height()


@pytest.mark.usefixtures("shared_plots")
def test_a_run_opens_in_the_window_at_the_crash(qtbot: QtBot, shared_window: SharedWindow) -> None:
    person = shared_window.open(Session.of_settings(Settings(seed=7)))
    person.press("Shift+F5")
    QApplication.processEvents()
    panel = person.window.panels["election-timeouts"].view
    assert isinstance(panel, FailoverView)
    trial = FailoverTrial(GRAPHS[0].ranges[2], 10_000, 101_479, 299_206)
    panel.open_wanted.emit(trial)
    qtbot.waitUntil(lambda: person.session.time_us == trial.crash_us)

    assert not person.session.playback.playing
    assert not person.state.hosts[1].is_up


@pytest.mark.slow
@pytest.mark.usefixtures("shared_plots")
def test_a_lesson_closes_only_if_the_student_confirms_it(
    qtbot: QtBot, shared_window: SharedWindow
) -> None:
    person = shared_window.open(Session.of_settings(Settings(seed=7)))
    window = person.window
    assert window.lessons.open("split-votes")
    lesson = window.lessons.run
    trial = FailoverTrial(GRAPHS[0].ranges[2], 10_000, 101_479, 299_206)
    window.opener.open_trial(trial)
    person.answer("cancel")
    assert window.lessons.run is lesson
    window.opener.open_trial(trial)
    person.answer("open")
    qtbot.waitUntil(lambda: person.session.time_us == trial.crash_us)
    assert window.lessons.run is None
