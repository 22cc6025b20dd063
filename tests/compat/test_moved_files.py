"""The paths that settings have stored for built-in lessons and classes still open."""

from pathlib import Path

import pytest

from raftviz.compat.moved_files import current_path
from raftviz.resources import lesson_path
from raftviz.ui.base.preferences import Preferences


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("03-a-leader-falls.md", "course/03-a-leader-falls.md"),
        ("29-figure-8.md", "challenges/14-figure-8.md"),
        ("57-who-lost-bobs-seat.md", "cases/who-lost-bobs-seat.md"),
        ("figure-8.plan.md", "classes/figure-8.plan.md"),
    ],
)
def test_an_old_path_leads_to_the_moved_file(old, new):
    assert Path(current_path(str(lesson_path() / old))) == lesson_path(new)


def test_a_missing_lesson_of_the_user_is_not_replaced(tmp_path):
    file = str(tmp_path / "03-a-leader-falls.md")
    assert current_path(file) == file


def test_the_settings_return_the_new_paths():
    preferences = Preferences()
    preferences.add_recent(str(lesson_path() / "45-was-it-luck.md"))
    moved = str(lesson_path("further", "was-it-luck.md"))
    assert (preferences.recent, preferences.last_opened) == ([moved], moved)
