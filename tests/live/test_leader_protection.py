"""A real server ignores vote requests only while its leader may work (dissertation §4.2.3)."""

from types import SimpleNamespace

import pytest

from raftviz.core.sim.settings import Settings
from raftviz.live import server as live_server
from raftviz.raft import messages
from raftviz.raft.cluster import Options
from tests.live.manual_cluster import MemoryStore

SETTINGS = Settings(servers=3, options=Options(reads="lease"))


@pytest.fixture
def clock(monkeypatch):
    clock = SimpleNamespace(now_us=0)
    monkeypatch.setattr(live_server, "now_us", lambda: clock.now_us)
    return clock


@pytest.fixture
def live(clock):
    events = SimpleNamespace(add=lambda _: None, flush=lambda: None)
    return live_server.LiveServer(1, SETTINGS, MemoryStore(), events, lambda _: None)


@pytest.mark.parametrize(("responds", "term"), [(True, 1), (False, 9)])
def test_a_leader_ignores_a_candidate_only_while_a_majority_responds(live, clock, responds, term):
    live.time_out()
    live.finish_round()
    live.receive(2, 0, messages.RequestVoteResponse(1, vote_granted=True))
    for _ in range(5):
        clock.now_us = live.timer_us
        live.time_out()
        if responds:
            live.receive(2, 0, messages.AppendEntriesResponse(1, success=True, match_index=1))
    live.receive(3, 0, messages.RequestVoteRequest(9, 3, 1, 1))
    assert live.server.current_term == term


@pytest.mark.parametrize(("last_log_term", "term"), [(1, 1), (2, 9)])
def test_a_follower_ignores_no_candidate_with_an_entry_of_a_later_term(live, last_log_term, term):
    live.receive(2, 0, messages.AppendEntriesRequest(1, 2, 0, 0, (), 0))
    live.receive(3, 0, messages.RequestVoteRequest(9, 3, 1, last_log_term))
    assert live.server.current_term == term


def test_a_leader_without_responses_still_ignores_a_server_that_is_no_member(live, clock):
    live.time_out()
    live.finish_round()
    live.receive(2, 0, messages.RequestVoteResponse(1, vote_granted=True))
    for _ in range(5):
        clock.now_us = live.timer_us
        live.time_out()
    live.receive(4, 0, messages.RequestVoteRequest(9, 4, 1, 1))
    assert live.server.current_term == 1
