"""Tests of the page *Try a setting* in the window."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.settings import Settings
from raftviz.tools.experiments.studies import read_study, shipped_studies, typical_study
from raftviz.ui.base.files.controller import KEPT
from raftviz.ui.shell.command_search import find_commands
from raftviz.ui.shell.command_table import COMMANDS
from raftviz.ui.tools.experiments.study_view import timeline_key

PAGE = "try-a-setting"

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shared_plots")]


@pytest.fixture
def person(shared_window):
    return shared_window.open(Session.of_settings(Settings()), new_panel=PAGE)


def open_page(person):
    person.window.command_actions["try-a-setting"].trigger()
    QApplication.processEvents()
    return person.window.panels[PAGE].view


def watch(person, qtbot, timeline):
    """Click the middle of a timeline, and return the clicked time."""
    with qtbot.waitSignal(timeline.open_wanted) as clicked:
        QTest.mouseClick(timeline, Qt.MouseButton.LeftButton)
    qtbot.waitUntil(person.window.canvas.isVisible)
    return clicked.args[1]


def test_the_home_page_opens_the_page_in_the_whole_window(person):
    person.home()[PAGE].click()
    assert person.window.context.arrangement.shown == [PAGE]
    assert person.window.panels[PAGE].isVisible()
    assert not person.window.canvas.isVisible()


@pytest.mark.parametrize("typed", ["try a setting", "what if", "slider", "batching", "slow disk"])
def test_the_search_finds_the_page(typed):
    assert PAGE in [command.id for command in find_commands(typed, COMMANDS)[:3]]


def test_an_arrow_key_moves_the_slider_and_not_the_time(person):
    page = open_page(person)
    QTest.keyClick(person.window.focusWidget(), Qt.Key.Key_Right)
    QTest.mouseClick(page.sheet.view.keep_button, Qt.MouseButton.LeftButton)
    QTest.keyClick(person.window.focusWidget(), Qt.Key.Key_Right)
    assert (page.sheet.controller.positions, person.session.time_us) == ((2, 0), 0)


@pytest.mark.long
@pytest.mark.parametrize("name", shipped_studies())
def test_a_click_opens_a_copy_of_the_run_at_that_time(person, qtbot, name):
    page = open_page(person)
    page.buttons[name].click()
    controller = page.sheet.controller
    controller.set_positions(controller.study.prepared[-1])
    controller.finish()
    time_us = watch(person, qtbot, page.sheet.view.timeline)
    session, shown = person.session, controller.result.branch
    assert (session.time_us, session.playback.playing) == (time_us, False)
    assert session.branch is not shown
    assert [*session.branch.records(0, len(shown))] == [*shown.records(0, len(shown))]


def test_esc_returns_to_the_sliders_as_they_were_and_then_closes_the_page(person, qtbot):
    page = open_page(person)
    page.sheet.view.keep_button.click()
    page.sheet.controller.move(0, 7)
    watch(person, qtbot, page.sheet.view.kept)
    person.press("Esc")
    assert page.sheet.view.kept.isVisible()
    assert page.sheet.controller.positions == (7, 0)
    for _ in range(2):
        person.press("Esc")
        assert not page.isVisible()


def test_unsaved_work_is_copied_before_a_run_opens(person, qtbot, monkeypatch):
    person.window.controller.actions.dispatch(Crash(1))
    own, copied = person.session, []
    autosave = person.window.filing.autosave
    monkeypatch.setattr(autosave, "save_now", lambda: copied.append(person.session) or True)
    monkeypatch.setattr("raftviz.ui.base.widgets.chunked_task.DIALOG_DELAY_S", 60)
    watch(person, qtbot, open_page(person).sheet.view.timeline)
    assert (copied[0], person.status) == (own, KEPT)


@pytest.mark.parametrize("work", ["lesson", "run without a copy"])
def test_the_user_can_keep_other_work_open(person, monkeypatch, work):
    if work == "lesson":
        person.window.lessons.open("split-votes")
    else:
        person.window.controller.actions.dispatch(Crash(1))
        monkeypatch.setattr(person.window.filing.autosave, "save_now", lambda: False)
    own, page = person.session, person.window.context.open_panel(PAGE)
    QTest.keyClick(page.sheet.view.timeline, Qt.Key.Key_Return)
    person.answer("cancel")
    assert person.session is own


def test_the_page_shows_a_typical_run(person):
    page = open_page(person)
    page.choose("pre-vote")
    assert page.sheet.controller.study == typical_study("pre-vote")


@pytest.mark.parametrize(("line", "has_dots"), [("timeout S1", False), ("request x=1", True)])
def test_the_key_names_green_dots_only_if_there_are_clients(line, has_dots):
    study = read_study(f"raft 1\ncluster 3\n{line}\nrun 1s")
    assert ("green dots" in timeline_key(study)) == has_dots
