"""Tests of the saved settings."""

import subprocess
import sys
from pathlib import Path

import pytest
from PySide6.QtCore import QSettings

from raftviz.ui.base.preferences import Preferences, saved_settings

ADD_TO_LISTS = """
import os, sys
from PySide6.QtCore import QSettings
from raftviz.ui.base.preferences import Preferences

preferences = Preferences(QSettings(sys.argv[1], QSettings.Format.IniFormat))
preferences.add_recent("second")
preferences.add_own_code("second")
preferences.add_own_program("second")
preferences.add_recent_command("second")
preferences.solved_rules += ("second",)
os._exit(0)  # A process that's still running hasn't written its settings on exit either.
"""


@pytest.mark.parametrize("in_memory", [True, False])
def test_a_reset_restores_the_defaults_and_keeps_recent_files(in_memory: bool) -> None:
    preferences = Preferences(None if in_memory else saved_settings())
    preferences.theme = "dark"
    preferences.text_scale = 1.5
    preferences.lesson_folder = "mine"
    preferences.add_recent("mine.raft")
    preferences.reset()
    assert (preferences.theme, preferences.text_scale) == ("system", 1.0)
    assert preferences.lesson_folders == ()
    assert preferences.recent == ["mine.raft"]


def test_cleared_recent_files_are_not_offered_to_continue() -> None:
    preferences = Preferences()
    preferences.add_recent("mine.raft")
    preferences.forget_recent()
    assert preferences.last_opened == ""


@pytest.mark.slow
def test_two_processes_keep_each_others_items(tmp_path: Path) -> None:
    path = str(tmp_path / "settings.ini")
    preferences = Preferences(QSettings(path, QSettings.Format.IniFormat))

    def add_to_lists(item: str) -> None:
        preferences.solved_rules += (item,)
        preferences.add_recent(item)
        preferences.add_own_code(item)
        preferences.add_own_program(item)
        preferences.add_recent_command(item)

    add_to_lists("first")
    subprocess.run([sys.executable, "-c", ADD_TO_LISTS, path], check=True)
    add_to_lists("third")

    newest_first = ["third", "second", "first"]
    assert preferences.recent == preferences.recent_commands == newest_first
    assert preferences.own_code == preferences.own_programs == newest_first
    assert preferences.solved_rules == ("first", "second", "third")


@pytest.mark.parametrize("in_memory", [True, False])
def test_a_reset_keeps_the_way_to_a_begun_final_test(in_memory: bool) -> None:
    preferences = Preferences(None if in_memory else saved_settings())
    preferences.final_test = 30012
    preferences.reset()
    assert preferences.final_test == 30012
