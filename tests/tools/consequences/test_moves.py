"""Tests of what a wrong decision in the middle of a move of the whiteboard causes."""

import re

import pytest

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.decisions.decision import NO, YES
from raftviz.core.sim.whiteboard import is_at_rest
from raftviz.system.generators import result_of
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.tools.consequences.delay import ClusterGoal, GoalDelay
from raftviz.tools.consequences.future import Future
from raftviz.tools.consequences.result_text import RECOVERS, of_delay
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
    assert found.yours.ending.endswith(f"only has a leader after 1 more message. {RECOVERS}")


def test_the_clock_measures_the_delay_after_a_move_that_has_failed():
    *_, found = decided("elect S1 with S2 S3", 2, "vote", NO)
    delay = r"The cluster only has a leader after \d+ ms, when S3 wins a new election in term 2\."
    assert re.fullmatch(f"{delay} {RECOVERS}", found.yours.ending)


@pytest.mark.parametrize("voters", ["S2 S3", "S2 S3 S4"])
def test_a_cluster_that_recovers_from_a_too_careful_answer_plays_until_it_has(voters):
    session, start, found = decided(f"elect S1 with {voters}", 2, "vote", NO)
    assert leader_of(last_state(session, start, found).hosts) is not None


def last_state(session, start, found):
    end = found.yours.open(session.checker, start, "end")[-1]
    return session.history.state_at(end.branch, end.count)


def test_after_a_win_the_cluster_is_not_said_to_still_have_no_leader():
    session = session_after("raft 1\ncluster 3\ntimeout S1")
    start, future = (Future.at(session.checker, session.cursor) for _ in range(2))
    future.begin(None)
    future.run(100_000)
    future.begin(acts.Crash(1))
    goal = ClusterGoal("the cluster", "has a leader", "has no leader", bool, is_leader=True)
    *_, (_, decision) = decisions_in(board(WRITTEN))
    ending, _ = of_delay(GoalDelay(goal, future, future, 0, is_missed=True), start.world, decision)
    assert ending == ["In the end, the cluster has no leader."]


def test_a_voter_that_keeps_refusing_blocks_the_only_possible_winner():
    moves = "elect S1 with S2 S3; request x=A to S1; copy S1 -> S3; crash S1; crash S5"
    *_, found = decided(f"{moves}; elect S3 with S2 S4", 2, "vote", NO)
    assert found.yours.ending == "The cluster still has no leader."


@pytest.mark.parametrize("before", ["", "crash S4; crash S5; "])
def test_a_client_still_waits_for_a_leader_that_keeps_committing_nothing(before):
    session, start, found = decided(before + COMMITTED, 1, "commit", 0)
    state = last_state(session, start, found)
    assert (state.network.is_whiteboard, state.hosts[1].server.commit_index) == (False, 0)
    assert found.yours.ending == "The client still doesn't get a response to x=A."


def test_a_rejection_that_blocks_the_leader_is_shown_without_the_elections_of_the_other_side():
    moves = f"{WRITTEN}; partition S1 S2 S3 | S4 S5; copy S1 -> S3; copy S1 -> S2"
    state = last_state(*decided(moves, 2, "accept", NO))
    assert max(host.server.current_term for host in state.hosts.values()) == 1


def test_the_ending_does_not_say_how_far_raft_commits():
    moves = f"{WRITTEN}; request x=B to S1; copy S1 -> S2 S3; copy S1 -> S4"
    *_, found = decided(moves, 4, "commit", 0)
    assert found.yours.ending.startswith("You still can't apply entry 1.")


def test_a_copy_is_told_before_the_deletion_and_the_commit_that_it_causes():
    *_, found = decided(*UNSAFE["outdated log"])
    assert re.search(r"copies .* to you.* delete.* commits", found.yours.texts[-1])


@pytest.mark.long
@pytest.mark.parametrize("case", UNSAFE)
def test_the_server_of_the_student_is_never_called_by_its_name(case):
    *_, found = decided(*UNSAFE[case])
    assert f"S{UNSAFE[case][1]}" not in " ".join((*found.yours.texts, found.yours.ending))


@pytest.mark.long
@pytest.mark.parametrize("case", UNSAFE)
def test_exactly_the_crashes_timeouts_and_losses_are_bad_luck(case):
    *_, found = decided(*UNSAFE[case])
    faults = [isinstance(it.act, acts.Crash | acts.Elect | acts.Drop) for it in found.yours.scenes]
    assert [text.startswith("Bad luck") for text in found.yours.texts] == faults


def test_the_clock_runs_after_raft_s_answer_too_so_that_other_clients_are_served():
    session, start, found = decided(
        f"{COMMITTED}; request x=B to S1; copy S1 -> S2", 2, "commit", 0
    )
    end = found.rafts.open(session.checker, start, "end")[-1]
    assert session.history.state_at(end.branch, end.count).hosts[1].server.commit_index == 2


def test_a_needless_write_is_nothing_to_recover_from():
    *_, found = decided(f"{COMMITTED}; copy S1 -> S2", 2, "save", YES)
    assert found.yours.ending.endswith("only gets your response after an unnecessary disk write.")
