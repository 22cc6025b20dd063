"""Tests when the menu entries of commands are updated."""

import pytest
from PySide6.QtCore import QObject
from PySide6.QtGui import QAction

from raftviz.ui.base.session.action_table import ActionTable


@pytest.fixture
def refreshed():
    return []


@pytest.fixture
def table(qapp, refreshed):
    parent = QObject(qapp)
    yield ActionTable({"play": QAction(parent), "undo": QAction(parent)}, refreshed.append, parent)
    parent.deleteLater()


def test_all_changes_of_a_batch_cause_one_update(table, refreshed):
    with table.batch():
        with table.batch():
            table.update()
        table.update()
    assert refreshed == [{"play", "undo"}]


def test_an_entry_that_is_looked_up_in_a_batch_is_updated_first(table, refreshed):
    with table.batch():
        table.update()
        table["undo"]
        assert refreshed == [{"undo"}]


def test_a_batch_that_runs_the_event_loop_leaves_no_entry_outdated(table, refreshed, qtbot):
    with table.batch():
        table.update()
        qtbot.waitUntil(lambda: refreshed == [{"play", "undo"}])


@pytest.fixture
def updates_of_undo(person, monkeypatch):
    """Return a list that gets an item whenever the window enables or disables *Undo*."""
    calls = []
    monkeypatch.setattr(person.window.command_actions["undo"], "setEnabled", calls.append)
    return calls


@pytest.mark.slow
def test_the_start_of_a_lesson_updates_the_menus_once(person, updates_of_undo):
    person.window.lessons.open("why-agree")
    assert len(updates_of_undo) == 1


@pytest.mark.slow
def test_a_command_updates_the_menus_once(person, updates_of_undo):
    person.window.command_actions["whiteboard"].trigger()
    assert len(updates_of_undo) == 1
