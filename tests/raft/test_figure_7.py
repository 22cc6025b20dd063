"""Tests of Figure 7: the logs of six followers differ from the log of a new leader."""

import pytest

from raftviz.raft.cluster import Cluster
from raftviz.raft.messages import AppendEntriesResponse, Message, RequestVoteResponse
from raftviz.raft.server import Leader
from tests.raft.builders import (
    PLAIN,
    THREE,
    answer,
    leader,
    receive,
    request,
    server,
    terms,
    vote_request,
)
from tests.raft.figure_7_logs import FOLLOWERS, LEADER
from tests.raft.manual_network import ManualNetwork

REJECTIONS = {"a": 1, "b": 1, "c": 0, "d": 0, "e": 2, "f": 2}


@pytest.mark.parametrize("row", FOLLOWERS)
def test_the_log_of_each_follower_becomes_equal_to_the_leaders_log(row: str) -> None:
    net = ManualNetwork.of(
        THREE, leader(8, LEADER), server(7, FOLLOWERS[row], me=2), server(7, LEADER, me=3)
    )
    net.ask(1, request("y=1"))
    net.settle()
    assert terms(net.up[2].log) == [*LEADER, 8]
    assert net.up[2].log == net.up[1].log
    assert net.up[1].commit_index == 11


@pytest.mark.parametrize("row", FOLLOWERS)
def test_a_follower_rejects_at_most_one_request_for_each_conflicting_term(row: str) -> None:
    rejected: list[Message] = []
    net = ManualNetwork.of(
        THREE,
        leader(8, LEADER),
        server(7, FOLLOWERS[row], me=2),
        watcher=lambda _, transition: rejected.extend(
            m
            for _, m in transition.messages
            if isinstance(m, AppendEntriesResponse) and not m.success
        ),
    )
    net.ask(1, request("y=1"))
    net.settle(1, 2)
    assert len(rejected) == REJECTIONS[row]


@pytest.mark.parametrize(
    ("row", "granted"), [("a", 1), ("b", 1), ("c", 0), ("d", 0), ("e", 1), ("f", 1)]
)
def test_the_leader_of_figure_7_can_receive_votes_from_a_b_e_and_f(row: str, granted: int) -> None:
    """With its own vote, the leader has five of seven votes."""
    transition = receive(THREE, server(7, FOLLOWERS[row]), 2, vote_request(8, (10, 6)))
    assert answer(transition, RequestVoteResponse).vote_granted == bool(granted)


@pytest.mark.parametrize("no_op", [True, False])
def test_all_servers_of_figure_7_end_with_the_same_log(no_op: bool) -> None:
    cluster = Cluster.of_size(7) if no_op else Cluster.of_size(7, PLAIN)
    followers = [server(7, log, me=me) for me, log in enumerate(FOLLOWERS.values(), 2)]
    net = ManualNetwork.of(cluster, server(7, LEADER), *followers)
    net.fire(1)
    net.settle()
    assert isinstance(net.up[1].role, Leader)
    net.ask(1, request("y=1"))
    net.settle()
    net.fire(1)
    net.settle()
    for who in net.up.values():
        assert terms(who.log) == [*LEADER, *([8] if no_op else []), 8]
        assert who.commit_index == who.log.last_index
        assert who.replica == net.up[1].replica
