"""Typing gives no advantage in a challenge that counts actions."""

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from tests.ui.teaching.lessons.challenge_window import type_action
from tests.ui.user import SharedWindow


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
@pytest.mark.parametrize(
    ("lesson", "text", "clicks"),
    [
        ("three-split-votes", "elect S1 with S2", 2),
        ("three-split-votes", "elect S1 with S2 S3", 3),
        ("three-split-votes", "elect S1 with S2 S3 S4", 2),
        ("a-lost-answer", "copy S1 -> S2 S3", 2),
        ("repair", "elect S1 with S2", 0),
    ],
)
def test_a_typed_move_counts_as_its_clicks(
    shared_window: SharedWindow, lesson: str, text: str, clicks: int
) -> None:
    person = shared_window.open(Session.of_settings(Settings(seed=4)))
    assert person.window.lessons.open(lesson)
    type_action(person, text)
    assert person.window.lessons.run.observer.count_actions().acts == clicks
