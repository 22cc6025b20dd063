"""Tests of what a wrong decision in the middle of a move of the whiteboard causes."""

import re

import pytest

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.decisions.decision import NO, YES
from raftviz.core.sim.whiteboard import is_at_rest
from raftviz.system.generators import result_of
from raftviz.tools.consequences.consequence import find_consequence
from tests.tools.consequences.campaign import session_after
from tests.tools.consequences.decisions import decisions_in

WRITTEN = "elect S1 with S2 S3; request x=A to S1"
COMMITTED = f"{WRITTEN}; copy S1 -> S2 S3"
FIGURE_8 = (
    f"{WRITTEN}; copy S1 -> S2; elect S5; elect S5 with S3 S4; request x=B to S5; crash S5; "
    "crash S1; restart S1; elect S1; elect S1 with S2 S3; copy S1 -> S2 S3"
)


def board(moves):
    return session_after("raft 1\ncluster 5 no_op=off\nwhiteboard on\n" + moves.replace("; ", "\n"))


def decided(moves, server, name, answer):
    """Return the session, the position and the consequence of the last such decision of a server."""
    session = board(moves)
    *_, (start, decision) = (
        (start, decision)
        for start, decision in decisions_in(session)
        if (decision.server.id, decision.name) == (server, name) and answer in decision.answers
        if not decision.is_right(answer)
    )
    return session, start, result_of(find_consequence(session.checker, start, decision, answer))


UNSAFE = {
    "second vote": ("elect S1 with S3; elect S5 with S3", 3, "vote", YES),
    "outdated log": (f"{COMMITTED}; elect S5; elect S5 with S3", 3, "vote", YES),
    "too few votes": ("elect S1 with S2", 1, "lead", YES),
    "too few copies": (f"{WRITTEN}; copy S1 -> S2", 1, "commit", 1),
    "earlier term": (FIGURE_8, 1, "commit", 1),
    "unsaved vote": ("elect S1 with S2 S3 S4 S5", 2, "save", NO),
    "unsaved entry": (f"{WRITTEN}; copy S1 -> S2 S3 S4 S5", 2, "save", NO),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", UNSAFE)
def test_moves_without_a_partition_lead_to_the_harm(case):
    *_, found = decided(*UNSAFE[case])
    assert found.kind == "harm"
    assert not any(isinstance(scene.act, acts.Partition) for scene in found.yours.scenes)


def test_both_endings_rest():
    session, start, found = decided(*UNSAFE["outdated log"])
    for continuation in (found.yours, found.rafts):
        end = continuation.open(session.checker, start, "ending")[-1]
        assert is_at_rest(session.history.state_at(end.branch, end.count))


def test_a_delay_within_a_move_is_counted_in_messages():
    *_, found = decided("elect S1 with S2 S3 S4", 2, "vote", NO)
    assert found.yours.ending.endswith("no leader until the network delivers 1 more message.")


def test_the_clock_measures_the_delay_after_a_move_that_has_failed():
    *_, found = decided("elect S1 with S2 S3", 2, "vote", NO)
    assert re.fullmatch(r"The cluster has no leader for \d+ ms\.", found.yours.ending)


@pytest.mark.parametrize("voters", ["S2 S3", "S2 S3 S4"])
def test_a_run_with_a_too_careful_answer_ends_on_its_cost(voters):
    session, start, found = decided(f"elect S1 with {voters}", 2, "vote", NO)
    ends = (side.open(session.checker, start, "end")[-1] for side in (found.yours, found.rafts))
    leaders = [leader_of(session.history.state_at(end.branch, end.count).hosts) for end in ends]
    assert [leader is not None for leader in leaders] == [False, True]
