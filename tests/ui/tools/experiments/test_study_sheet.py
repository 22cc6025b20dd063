"""Tests of a study's sliders, timelines and curve."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest

from raftviz.tools.experiments.studies import read_study, shipped_study
from raftviz.tools.experiments.sweep import curve_steps
from raftviz.ui.base.widgets import chunked_task
from raftviz.ui.tools.experiments.study_controller import StudyController
from raftviz.ui.tools.experiments.study_page import StudySheet

LEFT = Qt.MouseButton.LeftButton
ELECTION = "raft 1\ncluster 3\nslider latency 5ms 40ms\nslider pre_vote off on\nmeasure leader\n"
WITH_CURVE = ELECTION + "show 0..400ms\nseeds 2\n"


@pytest.fixture
def show(qtbot):
    def shown(text=""):
        sheet = StudySheet(read_study(text) if text else shipped_study("pipelining"))
        qtbot.addWidget(sheet)
        sheet.resize(900, 500)
        sheet.show()
        return sheet

    return shown


def move(sheet, *positions):
    sheet.controller.set_positions(positions)
    sheet.controller.finish()


def test_a_move_returns_before_the_study_runs(show):
    sheet = show()
    sheet.sliders.sliders[0].setValue(7)
    assert (sheet.sliders.values[0].text(), sheet.controller.result.positions) == ("8", (0, 0))


def test_the_last_position_wins_over_a_run_that_has_begun(qtbot, monkeypatch):
    monkeypatch.setattr(chunked_task, "SLICE_S", 0)
    controller = StudyController(shipped_study("pipelining"))
    controller.move(0, 3)
    controller.findChild(chunked_task.BackgroundTask).timeout.emit()
    assert controller.result.positions == (0, 0)
    with qtbot.waitSignal(controller.changed):
        controller.move(0, 5)
    assert controller.result.positions == (5, 0)


def test_the_result_changes_before_the_user_releases_the_slider(show, qtbot):
    sheet = show()
    slider = sheet.sliders.sliders[0]
    with qtbot.waitSignal(sheet.controller.changed):
        QTest.mousePress(slider, LEFT, pos=QPoint(10, 5))
        QTest.mouseMove(slider, QPoint(slider.width() + 50, 5))
    headline = sheet.sliders.headline.text()
    QTest.mouseRelease(slider, LEFT)
    assert " ".join(headline.split()) == "All tickets arrived within 108 ms"


def test_each_click_toggles_a_switch(show):
    sheet = show(ELECTION)
    for text in ("on", "off"):
        QTest.mouseClick(sheet.sliders.sliders[1], LEFT, pos=QPoint(3, 5))
        assert sheet.sliders.values[1].text() == text


def test_a_kept_run_stays_until_the_user_removes_it(show):
    sheet = show()
    view = sheet.view
    view.keep_button.click()
    move(sheet, 7, 0)
    assert view.kept.isVisible()
    assert (view.kept.result.positions, view.timeline.result.positions) == ((0, 0), (7, 0))
    view.remove_button.click()
    assert not view.kept.isVisible()


def test_a_move_scrolls_a_low_page_to_the_current_run(show, qapp):
    sheet = show()
    sheet.resize(900, 160)
    sheet.view.keep_button.click()
    timeline = sheet.view.timeline
    for _ in range(5):  # Each nested layout needs one round.
        qapp.processEvents()
    assert not timeline.visibleRegion().contains(timeline.rect().center())
    move(sheet, 1, 0)
    assert timeline.visibleRegion().contains(timeline.rect().center())


def test_runs_of_different_lengths_share_one_scale(show):
    sheet = show(ELECTION + "timeout S1\nuntil leader\n")
    view = sheet.view
    view.keep_button.click()
    move(sheet, 1, 0)
    assert view.kept.end_us == view.timeline.end_us > view.kept.result.end_us


def test_the_result_names_an_action_that_no_longer_applies(show):
    sheet = show(ELECTION + "timeout S1\nat 50ms crash leader\n")
    assert not sheet.sliders.notes.isVisible()
    move(sheet, 1, 0)
    assert sheet.sliders.notes.isVisible()
    assert "crash leader" in sheet.sliders.notes.text()


@pytest.mark.usefixtures("shared_plots")
class TestCurve:
    def test_it_belongs_to_the_position_of_the_second_slider(self, show, qtbot):
        sheet = show(WITH_CURVE)
        for positions in ((0, 0), (0, 1), (1, 0)):
            move(sheet, *positions)
            qtbot.waitUntil(lambda: not sheet.view.curve.is_simulating)
            *_, expected = curve_steps(sheet.controller.study, positions)
            assert sheet.view.curve.points == expected

    def test_it_simulates_only_while_it_is_visible(self, show):
        sheet = show(WITH_CURVE)
        sheet.hide()
        assert not sheet.view.curve.is_simulating
        sheet.show()
        assert sheet.view.curve.is_simulating

    def test_a_click_moves_the_first_slider(self, show, qtbot):
        sheet = show(WITH_CURVE)
        curve = sheet.view.curve
        qtbot.waitUntil(lambda: not curve.is_simulating)
        QTest.mouseClick(curve.viewport(), LEFT, pos=QPoint(curve.width() - 5, 20))
        assert sheet.sliders.values[0].text() == "40 ms"


def test_the_dot_of_the_curve_is_the_shown_run(show):
    sheet = show(WITH_CURVE)
    dot = sheet.view.curve._marks.points()[0].pos()
    assert dot.y() == sheet.controller.result.numbers.values["leader"] / 1000


def test_the_caption_counts_no_runs_before_the_first_results(show):
    assert "with several runs per setting" in show(WITH_CURVE).view.curve.caption.text()
