"""No activity leaks into the next one, and the home page leads back to each."""

from contextlib import contextmanager
from itertools import cycle, permutations, product

import pytest
from PySide6.QtWidgets import QAbstractButton

from raftviz.core.session.session import Session
from raftviz.files.startup_document import FIRST_CLUSTER
from raftviz.ui.base.activities import Activity
from raftviz.ui.base.files.autosave import AutosaveController
from tests.random_runs import runs
from tests.ui.shell.occupations import USES, appearance
from tests.ui.user import open_window

WAYS = "home", "search", "esc"
PAIRS = [*permutations(USES, 2)]
CASES = runs([*zip(PAIRS, cycle((*WAYS, "home")))], [*product(PAIRS, WAYS)])
SAMPLE = {
    ("class", "lesson"),
    ("lesson", "summary"),
    ("exercise", "class"),
    ("taken-over server", "rules"),
    ("comparison", "practice"),
}


@pytest.fixture
def new_window(qtbot, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    @contextmanager
    def opened():
        with open_window(qtbot, Session.of_settings(FIRST_CLUSTER)) as person:
            window = person.window
            parts = window.context, window.filing, window.opener
            window.filing.autosave = AutosaveController(*parts, tmp_path / "copies")
            yield person

    return opened


@pytest.fixture(scope="module")
def fresh():
    """The appearance of each use in a fresh window, as far as the tests have needed it."""
    return {}


def check(person, expected, suspended):
    """Compare the window with its expected appearance. Only an unfinished test has an effect on pages."""
    if (suspended, person.window.activities.current) == (Activity.TEST, Activity.PAGE):
        assert ("secrets", False, "") not in appearance(person)
    else:
        assert appearance(person) == expected


def test_each_activity_is_used():
    assert {use.activity for use in USES.values()} == {*Activity}


@pytest.mark.parametrize(
    ("first", "second", "way"),
    [
        pytest.param(*pair, way, marks=pytest.mark.slow if pair in SAMPLE else pytest.mark.long)
        for pair, way in CASES
    ],
)
def test_two_activities_do_not_change_each_other(new_window, fresh, first, second, way):
    left, following = USES[first], USES[second]
    if second not in fresh:
        with new_window() as person:
            following.from_home(person)
            fresh[second] = appearance(person)
    with new_window() as person:
        left.from_home(person)
        left.work(person)
        assert person.window.activities.current is left.activity
        if way == "esc":
            person.press("Esc")
        halfway = appearance(person)
        (following.from_home if way == "home" else following.directly)(person)
        check(person, fresh[second], left.activity)
        if (left.activity, way) != (Activity.PAGE, "esc"):  # Esc has closed the page.
            person.home()
            person.window.home.page.sheet.findChild(QAbstractButton, "suspended").click()
            check(person, halfway, following.activity)
