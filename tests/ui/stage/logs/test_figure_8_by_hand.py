"""The clicks that reproduce Figure 8 on a blank whiteboard."""

import pytest
from PySide6.QtTest import QTest

from tests.core.sim.whiteboards import board, logs, server
from tests.ui.stage.logs.whiteboard_clicks import LEFT, middle

TO_PART_C = (
    (1, "Time out", "Ask all to vote for S1", "+", "Copy to all"),
    (1, "Crash", "Restart", "Time out", "Ask all to vote for S1", "+"),
    (2, "copy here"),
    (1, "Crash"),
    (5, "Time out", "Ask all to vote for S5", "+", "Crash"),
    (1, "Restart", "Time out", "Time out", "Ask all to vote for S1"),
    (3, "copy here"),
    (2, "Heartbeat from S1"),
    (1, "+"),
)


def click_on_card(person, number, label):
    view = person.window.logs
    place = next(
        middle(offer.box)
        for offer in view.moves.offers.all
        if offer.server == number and " ".join(getattr(offer.look, "lines", ())) == label
    )
    QTest.mouseMove(view.viewport(), place)
    QTest.mouseClick(view.viewport(), LEFT, pos=place)
    person.wait(12, frames=50)


@pytest.mark.long
def test_in_part_c_the_leader_knows_of_three_copies_and_does_not_commit(shared_window):
    person = shared_window.open(board())
    person.window.command_actions["new-whiteboard"].trigger()
    for number, *labels in TO_PART_C:
        for label in labels:
            click_on_card(person, number, label)
    leader = server(person.session, 1)
    assert logs(person.session) == "124 12 12 1 13"
    assert [leader.role.match_index[follower] for follower in (2, 3)] == [2, 2]
    assert leader.commit_index < 2
