"""A leader that answers reads with a lease needs a clock. Real processes do not always run in time."""

from pathlib import Path

import pytest

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.raft.cluster import Options
from raftviz.raft.log import Command
from raftviz.raft.messages import AppendEntriesRequest, RequestVoteRequest
from raftviz.raft.server import Leader
from tests.live.manual_cluster import ManualCluster
from tests.live.replayed import replayed

SETTINGS = Settings(
    servers=3,
    heartbeat_us=ms(1),
    election_timeout_us=(ms(5), ms(10)),
    options=Options(reads="lease"),
)


def leading(cluster: ManualCluster, *, besides: int = 0) -> int:
    """Continue until there is a leader that can answer reads at once, and return this leader."""
    while True:
        cluster.step()
        for server, process in cluster.running.items():
            role = process.live.server.role
            if (
                server != besides
                and isinstance(role, Leader)
                and role.tasks.lease_until > role.tasks.beats
            ):
                return server


def answers_at_once(cluster: ManualCluster, server: int) -> bool:
    """Send a read request to a server. Return whether it answers before it hears from other servers."""
    cluster.operations[-9] = Command("get x", -9, 1)
    cluster.act(server, [cluster.operations[-9]])
    return not cluster.operations[-9].text


def test_a_leader_with_a_lease_answers_reads_at_once(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = ManualCluster(SETTINGS, tmp_path, 0, monkeypatch, crashes=False)
    assert answers_at_once(cluster, leading(cluster))


def test_a_leader_does_not_use_its_lease_after_its_process_was_stopped_for_some_time(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = ManualCluster(SETTINGS, tmp_path, 0, monkeypatch, crashes=False)
    old = leading(cluster)
    cluster.stalled_until_us[old] = cluster.now_us + ms(1_000)
    leading(cluster, besides=old)
    assert not answers_at_once(cluster, old)


def test_a_leader_keeps_its_lease_in_the_history_after_a_short_pause(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = ManualCluster(SETTINGS, tmp_path, 0, monkeypatch, crashes=False)
    leader = leading(cluster)
    cluster.pause(leader, 0)
    assert answers_at_once(cluster, leader)
    cluster.finish()
    world, _ = replayed(SETTINGS, tmp_path)
    assert world.clients[-9].answered


def test_a_restarted_server_does_not_vote_while_the_leader_can_have_a_lease(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = ManualCluster(SETTINGS, tmp_path, 0, monkeypatch, crashes=False)
    voter, candidate = set(cluster.running) - {leading(cluster)}
    cluster.crash(voter)
    cluster.start(voter)
    cluster.now_us += ms(4)
    server = cluster.running[voter].live.server
    request = RequestVoteRequest(server.current_term + 1, candidate, 1_000, server.current_term + 1)
    cluster.act(voter, (candidate, 0, request))
    assert cluster.running[voter].live.server == server


def test_a_person_cannot_start_an_election_during_a_lease(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = ManualCluster(SETTINGS, tmp_path, 0, monkeypatch, crashes=False)
    leader = leading(cluster)
    follower = next(server for server in cluster.running if server != leader)
    with pytest.raises(ValueError, match="lease"):
        cluster.act(follower, acts.Timeout(follower))


def test_a_late_vote_does_not_let_a_follower_vote_again_during_the_lease(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = ManualCluster(SETTINGS, tmp_path, 0, monkeypatch, crashes=False)
    cluster.act(3, (1, 0, AppendEntriesRequest(2, 1, 0, 0, (), 0)))
    cluster.act(3, (1, 1, RequestVoteRequest(2, 1, 0, 0, leadership_transfer=True)))
    cluster.act(3, (2, 0, RequestVoteRequest(3, 2, 0, 0)))
    server = cluster.running[3].live.server
    assert (server.current_term, server.voted_for) == (2, 1)
