"""Tests of pipelining: several requests to a follower can be in flight (dissertation §10.2.2)."""

import itertools

import pytest

from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse, Message
from raftviz.raft.server import IDLE, PROBING, ReplicationWindow, Server
from raftviz.raft.transition import Transition
from tests.raft.builders import (
    THREE,
    answer,
    append,
    append_refusal,
    append_success,
    fire,
    leader,
    leader_role,
    receive,
    request,
    sent,
    server,
    terms,
    win_election,
)
from tests.raft.figure_7_logs import FOLLOWERS, LEADER
from tests.raft.manual_network import ManualNetwork

PIPE = Cluster.of_size(3, Options(pipeline=3))
SINGLE_ENTRIES = Cluster.of_size(3, Options(pipeline=3, max_entries=1))
READY = leader(4, (4,), match={2: 1, 3: 1})


def _send_commands(who: Server, count: int = 1, cluster: Cluster = PIPE) -> Transition:
    transition = Transition(who, ())
    for number in range(count):
        transition = receive(cluster, transition.server, -1, request(f"x={number}", 0, 0))
    return transition


def _requests(transition: Transition, follower: int = 2) -> list[tuple[int, int]]:
    """Return the previous log index and the number of entries of each request."""
    messages = sent(transition, AppendEntriesRequest)
    return [(m.prev_log_index, len(m.entries)) for to, m in messages if to == follower]


def test_next_index_increases_before_the_follower_responds() -> None:
    who = _send_commands(READY).server
    assert leader_role(who).next_index == {2: 3, 3: 3}
    assert leader_role(who).match_index[2] == 1


def test_a_leader_sends_the_next_command_before_it_receives_a_response() -> None:
    who = _send_commands(READY).server
    transition = _send_commands(who)
    assert _requests(transition) == [(2, 1)]
    assert leader_role(transition.server).flow[2].in_flight == (2, 3)


@pytest.mark.parametrize("window", [1, 2, 3, 7])
def test_the_pipeline_option_limits_the_number_of_requests_in_flight(window: int) -> None:
    cluster = Cluster.of_size(3, Options(pipeline=window))
    who, messages = READY, 0
    for _ in range(10):
        transition = _send_commands(who, 1, cluster)
        who, messages = transition.server, messages + len(_requests(transition))
        assert len(leader_role(who).flow[2].in_flight) <= window
    assert messages == window


def test_after_a_response_the_leader_sends_all_waiting_entries_in_one_request() -> None:
    who = _send_commands(READY, 6).server
    assert _requests(receive(PIPE, who, 2, append_success(4, 2))) == [(4, 3)]


def test_max_entries_splits_entries_into_several_requests_in_flight() -> None:
    who = leader(4, [4] * 9, match={2: 1, 3: 9}, next_index={2: 2})
    beat = fire(SINGLE_ENTRIES, who)
    assert _requests(beat) == [(1, 1), (2, 1), (3, 1)]
    assert _requests(receive(SINGLE_ENTRIES, beat.server, 2, append_success(4, 3))) == [
        (4, 1),
        (5, 1),
    ]


def test_a_successful_response_also_acknowledges_all_earlier_requests() -> None:
    """The follower would have rejected the later request without the earlier entries."""
    who = _send_commands(READY, 3).server
    who = receive(PIPE, who, 2, append_success(4, 4)).server
    assert (leader_role(who).flow[2], leader_role(who).match_index[2]) == (IDLE, 4)


@pytest.mark.parametrize("order", list(itertools.permutations([2, 3, 4])))
def test_the_order_of_successful_responses_does_not_matter(order: tuple[int, ...]) -> None:
    who = _send_commands(READY, 3).server
    for match in order:
        transition = receive(PIPE, who, 2, append_success(4, match))
        assert transition.messages == () or transition.server.commit_index > who.commit_index
        who = transition.server
    assert leader_role(who).match_index[2] == 4
    assert leader_role(who).next_index[2] == 5
    assert leader_role(who).flow[2] == IDLE


def test_match_index_only_counts_acknowledged_entries() -> None:
    who = _send_commands(READY, 3).server
    who = receive(PIPE, who, 2, append_success(4, 3)).server
    assert leader_role(who).match_index[2] == 3
    assert leader_role(who).flow[2].in_flight == (4,)
    assert receive(PIPE, who, 3, append_success(4, 3)).server.commit_index == 3


def test_after_a_rejection_the_leader_sends_one_request_at_a_time() -> None:
    who = _send_commands(READY, 3).server
    transition = receive(PIPE, who, 2, append_refusal(4, 2))
    assert leader_role(transition.server).next_index[2] == 2
    assert leader_role(transition.server).flow[2].probing
    assert _requests(transition) == [(1, 3)]
    more = _send_commands(transition.server)
    assert _requests(more) == []
    assert _requests(more, 3) == []


def test_after_a_successful_response_the_leader_pipelines_requests_again() -> None:
    who = _send_commands(READY, 3).server
    who = receive(PIPE, who, 2, append_refusal(4, 2)).server
    who = receive(PIPE, who, 2, append_success(4, 4)).server
    assert not leader_role(who).flow[2].probing
    assert leader_role(_send_commands(_send_commands(who).server).server).flow[2].in_flight == (
        5,
        6,
    )


def test_a_late_successful_response_does_not_end_probing() -> None:
    """Otherwise, the leader would repeat the current request and receive another rejection."""
    who = receive(PIPE, _send_commands(READY, 3).server, 2, append_refusal(4, 3)).server
    transition = receive(PIPE, who, 2, append_success(4, 2))
    assert leader_role(transition.server).match_index[2] == 2
    assert leader_role(transition.server).flow[2].probing
    assert transition.messages == ()


def test_further_rejections_of_pipelined_requests_are_ignored() -> None:
    who = _send_commands(READY, 3).server
    who = receive(PIPE, who, 2, append_refusal(4, 2)).server
    again = receive(PIPE, who, 2, append_refusal(4, 2))
    assert again.server is who
    assert again.messages == ()


@pytest.mark.parametrize("conflict_term", [0, 3])
def test_a_late_rejection_does_not_stop_pipelining(conflict_term: int) -> None:
    """The follower has stored entry 4 since it sent the rejection."""
    who = receive(PIPE, _send_commands(READY, 3).server, 2, append_success(4, 4)).server
    who = _send_commands(who, 2).server
    transition = receive(PIPE, who, 2, append_refusal(4, 2, conflict_term=conflict_term))
    assert transition.server is who
    assert transition.messages == ()


def test_without_skipping_terms_the_leader_sends_all_rejected_entries_again() -> None:
    cluster = Cluster.of_size(3, Options(pipeline=3, skip_terms=False))
    who = _send_commands(READY, 3, cluster).server
    assert _requests(receive(cluster, who, 2, append_refusal(4, 2))) == [(1, 3)]


def test_a_new_leader_probes_each_follower_before_it_pipelines_requests() -> None:
    who = win_election(PIPE, server(3, (1, 1, 3))).server
    assert leader_role(who).next_index == {2: 4, 3: 4}
    assert {flow.probing for flow in leader_role(who).flow.values()} == {True}
    assert _requests(_send_commands(who)) == []


def test_the_second_heartbeat_contains_all_unacknowledged_entries() -> None:
    who = _send_commands(READY, 3).server
    first = fire(PIPE, who)
    assert _requests(first) == [(4, 0)]
    second = fire(PIPE, first.server)
    assert _requests(second) == [(1, 3)]
    assert leader_role(second.server).flow[2].in_flight == (4,)


def test_the_leader_repeats_a_lost_request_together_with_all_later_entries() -> None:
    """The first request arrives. The second request and the rejection of the third request are lost."""
    who = receive(PIPE, _send_commands(READY, 3).server, 2, append_success(4, 2)).server
    who = fire(PIPE, fire(PIPE, who).server).server
    assert leader_role(who).flow[2].in_flight == (4,)
    assert leader_role(who).next_index[2] == 5
    who = receive(PIPE, who, 2, append_success(4, 4)).server
    assert (leader_role(who).match_index[2], leader_role(who).flow[2]) == (4, IDLE)


def test_a_rejected_heartbeat_makes_the_leader_repeat_a_lost_request() -> None:
    who = _send_commands(READY, 1).server
    beat = fire(PIPE, who)
    assert _requests(beat) == [(2, 0)]
    transition = receive(PIPE, beat.server, 2, append_refusal(4, 2))
    assert _requests(transition) == [(1, 1)]


def test_a_leader_sends_no_entry_twice_while_the_follower_responds() -> None:
    who = READY
    seen: set[int] = set()
    for number in range(12):
        asked = _send_commands(who)
        for prev, count in _requests(asked):
            new = set(range(prev + 1, prev + count + 1))
            assert not new & seen
            seen |= new
        who = receive(PIPE, asked.server, 2, append_success(4, number + 2)).server
        beat = fire(PIPE, who)
        assert all(count == 0 for _, count in _requests(beat))
        who = beat.server
    assert seen == set(range(2, 14))


def test_a_late_successful_response_does_not_decrease_match_index() -> None:
    who = receive(PIPE, _send_commands(READY, 3).server, 2, append_success(4, 4)).server
    transition = receive(PIPE, who, 2, append_success(4, 2))
    assert transition.server is who
    assert transition.messages == ()


def test_a_rejection_of_a_request_from_an_earlier_term_is_ignored() -> None:
    """The leader was elected in the follower's term before it received this rejection."""
    stale = answer(
        receive(THREE, server(5, (1,), me=2), 1, append(4, (3, 4), leader_id=1)),
        AppendEntriesResponse,
    )
    who = leader(
        5,
        (1, 4, 4, 5),
        next_index={2: 4, 3: 4},
        flow={2: ReplicationWindow((4,), 4, 0, probing=True)},
    )
    transition = receive(THREE, who, 2, stale)
    assert transition.server is who
    assert transition.messages == ()


def test_a_reelected_leader_starts_with_fresh_state() -> None:
    who = _send_commands(READY, 3).server
    deposed = receive(PIPE, who, 3, append(5, leader_id=3)).server
    won = win_election(Cluster.of_size(3, Options(pipeline=3, no_op=False)), deposed).server
    assert leader_role(won).flow == {2: PROBING, 3: PROBING}
    assert leader_role(won).next_index == {2: 5, 3: 5}
    assert leader_role(won).match_index == {1: 4, 2: 0, 3: 0}
    for late in (append_success(4, 4), append_refusal(4, 2), append_success(5, 1)):
        assert receive(PIPE, won, 2, late).server is won


# Without optimizations


def test_without_optimizations_the_leader_sends_the_messages_of_the_paper() -> None:
    """The leader sends one request at a time, with all new entries or as an empty heartbeat."""
    net = ManualNetwork.of(Cluster.of_size(3, Options(no_op=False, skip_terms=False)))
    messages: list[tuple[int, int, int]] = []

    def note(_: Server, transition: Transition) -> None:
        messages.extend(
            (to, m.prev_log_index, len(m.entries))
            for to, m in sent(transition, AppendEntriesRequest)
        )

    net.watchers.append(note)
    net.fire(1)
    net.settle()
    net.ask(1, request("x=1", -1, 1))
    net.ask(1, request("x=2", -1, 2))
    net.settle()
    net.fire(1)
    net.settle()
    assert messages == [
        (2, 0, 0),
        (3, 0, 0),
        (2, 0, 1),
        (3, 0, 1),
        (2, 1, 1),
        (3, 1, 1),
        (2, 2, 0),
        (3, 2, 0),
    ]


@pytest.mark.parametrize("row", FOLLOWERS)
@pytest.mark.parametrize("pipeline", [1, 4])
def test_figure_7_with_terms_skipped_and_one_by_one(row: str, pipeline: int) -> None:
    rejections = {}
    for skip_terms in (True, False):
        rejected: list[Message] = []

        def note(_: Server, transition: Transition, rejected: list[Message] = rejected) -> None:
            answers = [m for _, m in transition.messages if isinstance(m, AppendEntriesResponse)]
            rejected.extend(m for m in answers if not m.success)

        cluster = Cluster.of_size(3, Options(skip_terms=skip_terms, pipeline=pipeline))
        followers = (server(7, FOLLOWERS[row], me=2), server(7, LEADER, me=3))
        net = ManualNetwork.of(cluster, server(7, LEADER), *followers, watcher=note)
        net.fire(1)
        net.settle()
        assert terms(net.up[2].log) == [*LEADER, 8]
        rejections[skip_terms] = len(rejected)
    matching = next(
        (n for n, (a, b) in enumerate(zip(LEADER, FOLLOWERS[row], strict=False)) if a != b),
        min(len(LEADER), len(FOLLOWERS[row])),
    )
    assert rejections[False] == len(LEADER) - matching
    assert rejections[True] <= rejections[False]


def test_only_followers_in_the_same_state_share_a_request():
    before = leader(1, [1, 1], of=5, next_index={4: 1})
    requests = dict(sent(receive(Cluster.of_size(5), before, -1, request()), AppendEntriesRequest))
    assert requests[2] is requests[3]
    assert {
        to: append_entries_request.prev_log_index for to, append_entries_request in requests.items()
    } == {2: 2, 3: 2, 4: 0, 5: 2}
