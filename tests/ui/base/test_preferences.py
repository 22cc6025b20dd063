"""Tests of the saved settings."""

import pytest

from raftviz.ui.base.preferences import Preferences, saved_settings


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
