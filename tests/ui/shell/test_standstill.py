"""If *Step* or *Play* cannot go on, the caption says why."""

import pytest
from PySide6.QtCore import QTimer

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.ui.base.session.controller import START_CLOCK
from tests.core.sim.whiteboards import COMMITTED, board

pytestmark = pytest.mark.slow

BLOCKED = "raft 1\ncluster 3 seed=1\ntimeout S1\nat 100ms\ncut S2 -> S1\nrequest x=1\n"


@pytest.fixture
def stopped(shared_window):
    person = shared_window.open(Session.of_scenario(parse_scenario(BLOCKED)))
    before = None
    while before != person.session.cursor:
        before = person.session.cursor
        person.press("Right")
    return person


def test_the_reason_is_in_the_caption_instead_of_the_status_bar(stopped):
    hint = stopped.window.caption_widget.hint
    assert hint.isVisible()
    assert "until you do something" in hint.text()
    assert not stopped.status


def test_the_reason_does_not_expire(stopped):
    assert stopped.window.mode_hint.text()
    assert not stopped.window.mode_hint.findChild(QTimer).isActive()


@pytest.mark.parametrize("key", ["Left", "Space"])
def test_the_reason_disappears_when_the_run_moves(stopped, key):
    assert stopped.window.caption_widget.hint.isVisible()
    stopped.press(key)
    assert not stopped.window.caption_widget.hint.isVisible()


@pytest.mark.parametrize("key", ["Right", "Space"])
def test_after_the_last_move_the_whiteboard_asks_for_a_move(shared_window, key):
    person = shared_window.open(board(COMMITTED))
    person.press(key)
    assert START_CLOCK in person.window.caption_widget.hint.text()
