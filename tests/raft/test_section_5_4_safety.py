"""Tests of the election restriction and of the rule for committing entries (§5.4)."""

from collections.abc import Callable

import attrs
import pytest

from raftviz.raft import reasons as why
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster
from raftviz.raft.inputs import Persisted
from raftviz.raft.log import Log
from raftviz.raft.messages import AppendEntriesResponse, RequestVoteResponse
from raftviz.raft.rules import RULES, log_is_up_to_date
from raftviz.raft.server import Leader
from tests.raft.builders import (
    FIVE,
    PLAIN,
    THREE,
    answer,
    append,
    append_success,
    leader,
    reasons,
    receive,
    request,
    server,
    terms,
    vote_request,
    win_election,
)
from tests.raft.manual_network import ManualNetwork

# §5.4.1


@pytest.mark.parametrize(
    ("mine", "theirs", "holds"),
    [
        ([], (0, 0), True),
        ([1], (0, 0), False),
        ([1], (1, 1), True),
        ([1, 1], (1, 1), False),
        ([1], (2, 1), True),
        ([1, 1, 1], (1, 2), True),
        ([2], (9, 1), False),
    ],
)
def test_the_log_with_the_higher_last_term_or_more_entries_is_up_to_date(
    mine: list[int], theirs: tuple[int, int], holds: bool
) -> None:
    assert log_is_up_to_date(Log.of_terms(*mine), *theirs) is holds


def test_a_server_does_not_vote_for_a_candidate_with_an_outdated_log() -> None:
    transition = receive(THREE, server(3, (1, 2)), 2, vote_request(3, (5, 1)))
    assert not answer(transition, RequestVoteResponse).vote_granted
    assert transition.server.voted_for == 0
    assert reasons(transition) == [why.REFUSE_VOTE_LOG_BEHIND]


def test_a_server_can_vote_for_another_candidate_after_it_rejected_an_outdated_log() -> None:
    rejected = receive(THREE, server(3, (1, 2)), 2, vote_request(4, (1, 1)))
    granted = receive(THREE, rejected.server, 3, vote_request(4, (2, 2), sender=3))
    assert answer(granted, RequestVoteResponse).vote_granted


def test_the_last_entry_in_the_snapshot_counts_when_logs_are_compared() -> None:
    log = Log((), 5, 3)
    assert not log_is_up_to_date(log, 4, 3)
    assert log_is_up_to_date(log, 5, 3)


# §5.4.2


def test_a_leader_does_not_commit_entries_of_earlier_terms_by_counting_copies() -> None:
    who = leader(4, (1, 2), of=3)
    transition = receive(THREE, who, 2, append_success(4, 2))
    assert transition.server.commit_index == 0
    assert reasons(transition)[-1] is why.HOLD_COMMIT


def test_an_entry_of_the_current_term_also_commits_all_earlier_entries() -> None:
    transition = receive(THREE, leader(4, (1, 2, 4)), 2, append_success(4, 3))
    assert transition.server.commit_index == 3
    assert transition.server.last_applied == 3


def test_a_leader_commits_nothing_until_a_majority_has_an_entry_of_its_term() -> None:
    """A majority has entry 2, but only the leader has entry 3, which is of its own term."""
    transition = receive(THREE, leader(4, (1, 2, 4)), 2, append_success(4, 2))
    assert transition.server.commit_index == 0


def test_the_no_op_of_a_new_leader_commits_the_entries_of_earlier_leaders() -> None:
    won = win_election(THREE, server(3, (1, 2))).server
    durable = step(THREE, won, Persisted(4, 3)).server
    assert receive(THREE, durable, 2, append_success(4, 3)).server.commit_index == 3


# Figure 8 as a sequence of messages


def _figure_8_until_c(cluster: Cluster) -> ManualNetwork:
    """Return the cluster of Figure 8 (c): S1 leads term 4, and S2 and S3 have its entry of term 2."""
    net = ManualNetwork.of(cluster, *(server(1, (1,), me=who, commit=1) for who in range(1, 6)))
    # (a) S1 leads term 2 and copies entry 2 to S2 only.
    net.fire(1)
    net.settle()
    net.ask(1, request("a=1"))
    net.settle(1, 2)
    net.crash(1)
    # (b) S5 leads term 3 with the votes of S3 and S4, and writes another entry 2.
    net.fire(5)
    net.settle(3, 4, 5)
    net.ask(5, request("b=1"))
    net.lose_all()
    net.crash(5)
    # (c) S1 leads term 4 (in term 3 it finds no majority) and copies entry 2 to S3.
    net.restart(1)
    net.fire(1)
    net.lose_all()
    net.fire(1)
    net.settle(1, 2, 3)
    return net


def _logs(net: ManualNetwork) -> list[list[int]]:
    return [terms(net.disks[who].log) for who in range(1, 6)]


def _five(rules: Callable[..., int] = RULES.leader_commit_index) -> Cluster:
    return attrs.evolve(FIVE, options=PLAIN, rules=attrs.evolve(RULES, leader_commit_index=rules))


def test_figure_8_c_a_majority_stores_the_entry_but_it_is_not_committed() -> None:
    net = _figure_8_until_c(_five())
    assert _logs(net) == [[1, 2], [1, 2], [1, 2], [1], [1, 3]]
    assert net.up[1].current_term == 4
    assert isinstance(net.up[1].role, Leader)
    assert net.up[1].commit_index < 2


def _figure_8_d(net: ManualNetwork) -> None:
    net.ask(1, request("c=1", -3))
    net.lose_all()
    net.crash(1)
    net.restart(5)
    net.fire(5)
    net.lose_all()  # in term 4, S2 and S3 have voted
    net.fire(5)
    net.settle()


def test_figure_8_d_s5_becomes_the_leader_and_replaces_the_entry() -> None:
    net = _figure_8_until_c(_five())
    _figure_8_d(net)
    assert isinstance(net.up[5].role, Leader)
    assert _logs(net) == [[1, 2, 4], [1, 3], [1, 3], [1, 3], [1, 3]]


def test_figure_8_e_s5_cannot_win_after_a_majority_stores_the_new_entry() -> None:
    net = _figure_8_until_c(_five())
    net.ask(1, request("c=1", -3))
    net.settle(1, 2, 3)
    assert net.up[1].commit_index == 3
    net.crash(1)
    net.restart(5)
    for _ in range(3):
        net.fire(5)
        net.settle()
    assert not isinstance(net.up[5].role, Leader)
    assert _logs(net) == [[1, 2, 4], [1, 2, 4], [1, 2, 4], [1], [1, 3]]


def test_a_leader_that_counts_copies_of_old_entries_loses_a_committed_entry() -> None:
    """With an incorrect rule, S1 commits entry 2 in (c), and S5 replaces this entry in (d)."""

    def counts_copies(_log: Log, replicated: int, _term: int, commit_index: int) -> int:
        return max(replicated, commit_index)

    net = _figure_8_until_c(_five(counts_copies))
    assert net.up[1].commit_index == 2
    committed_entry = net.up[1].log[2]
    _figure_8_d(net)
    assert net.up[2].log[2] != committed_entry


def test_two_leaders_of_the_same_term_do_not_exchange_messages_endlessly() -> None:
    """Two leaders are only possible with a bug. Users must still be able to watch the simulation."""
    first, two = leader(4, (1, 4)), leader(4, (1, 4), me=2)
    net = ManualNetwork.of(THREE, first, two)
    net.fire(1)
    net.fire(2)
    net.settle(1, 2)
    assert isinstance(net.up[1].role, Leader)
    assert isinstance(net.up[2].role, Leader)


def test_a_follower_that_keeps_a_committed_entry_asks_for_the_entries_after_it() -> None:
    refused = receive(THREE, server(4, (1, 1), commit=2), 2, append(4, (0, 0), (4,)))
    assert answer(refused, AppendEntriesResponse).conflict_index == 3
