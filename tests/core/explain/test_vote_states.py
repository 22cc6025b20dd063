"""The state of a vote that is not on its way."""

import pytest

from raftviz.core.explain.findings.vote_states import Votes
from tests.core.sim.whiteboards import board


@pytest.mark.parametrize(
    ("moves", "expected"),
    [("", "open"), ("crash S2", "cannot"), ("partition S2", "cannot"), ("cut S2 -> S1", "cannot")],
)
def test_on_the_whiteboard_a_reachable_voter_can_still_be_asked(moves, expected):
    state = board(f"elect S1; {moves}").moment.state
    assert Votes.of(state).of_voter(state.hosts[1], 2) == expected
