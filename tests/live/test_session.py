"""The session of a real cluster, without processes."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from raftviz.core.properties.properties import ELECTION_SAFETY, Violation
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import ActionError
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import US_PER_S, ms
from raftviz.live import event_file
from raftviz.live import session as live_session
from raftviz.live.event_file import EventFileReader
from raftviz.live.replay import read_beginning
from raftviz.live.session import IN_THE_PAST, NOT_ON_A_REAL_CLUSTER, LiveSession
from tests.live.local_cluster import LocalCluster
from tests.live.manual_cluster import ManualCluster


class Executor:
    """Remembers the actions that a real cluster would perform."""

    def __init__(self) -> None:
        self.performed: list[acts.Action] = []

    def perform(self, act: acts.Action, leader: int) -> None:
        self.performed.append(act)


@pytest.fixture
def cluster(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[LocalCluster]:
    """Servers whose events the session knows at once, because its clock is a second ahead."""
    now_us = event_file.now_us
    monkeypatch.setattr(event_file, "now_us", lambda: now_us() + US_PER_S)
    with closing(LocalCluster(tmp_path)) as cluster:
        yield cluster


@pytest.fixture
def executor() -> Executor:
    return Executor()


@pytest.fixture
def session(cluster: LocalCluster, executor: Executor) -> Iterator[LiveSession]:
    with closing(EventFileReader(cluster.recording)) as reader:
        beginning = read_beginning(cluster.settings, reader)
        assert beginning is not None
        session = LiveSession(beginning, reader, executor, clock=lambda: 0.0)
        session.playback.playing = True
        yield session


def frame(session: LiveSession) -> None:
    assert session.read_events()
    session.tick(0.016)


def test_playback_shows_the_current_time_of_the_cluster(
    session: LiveSession, cluster: LocalCluster
) -> None:
    frame(session)
    cluster.elect(2)
    frame(session)
    leader = leader_of(session.moment.state.hosts)
    assert leader is not None
    assert leader.id == 2
    assert session.is_present


def test_only_a_leader_can_be_chosen_for_a_change_of_the_members(
    session: LiveSession, cluster: LocalCluster, executor: Executor
) -> None:
    cluster.elect(2)
    frame(session)
    with pytest.raises(ActionError, match="S1"):
        session.dispatch(acts.ChangeMembers((1, 2), 1))
    session.dispatch(acts.ChangeMembers((1, 2), "leader"))
    assert executor.performed == [acts.ChangeMembers((1, 2), 2)]


def test_a_paused_session_keeps_its_time_while_new_events_arrive(
    session: LiveSession, cluster: LocalCluster
) -> None:
    frame(session)
    session.playback.playing = False
    cluster.elect(2)
    frame(session)
    assert session.count == 0
    assert len(session.branch) > 0


def test_playback_continues_from_the_displayed_time(
    session: LiveSession, cluster: LocalCluster
) -> None:
    cluster.elect(2)
    frame(session)
    session.seek_event(0)
    frame(session)
    assert not session.is_present
    session.go_to_end()
    frame(session)
    assert session.is_present


def test_playback_shows_the_current_time_if_events_arrive_between_two_frames(
    session: LiveSession, cluster: LocalCluster
) -> None:
    frame(session)
    cluster.elect(2)
    session.read_events()
    frame(session)
    assert session.is_present
    assert session.count == len(session.branch)


def test_slow_playback_shows_an_earlier_time_than_the_current_time(
    session: LiveSession, cluster: LocalCluster
) -> None:
    frame(session)
    session.playback.change_speed(-9)
    cluster.elect(2)
    frame(session)
    frame(session)
    assert not session.is_present


def test_an_action_at_the_current_time_is_sent_to_the_servers(
    session: LiveSession, cluster: LocalCluster, executor: Executor
) -> None:
    cluster.elect(2)
    frame(session)
    assert session.obstacle(acts.Crash) == ""
    session.dispatch(acts.Crash("leader"))
    assert executor.performed == [acts.Crash(2)]


def test_actions_in_the_past_of_a_real_cluster_are_rejected(
    session: LiveSession, cluster: LocalCluster
) -> None:
    cluster.elect(2)
    frame(session)
    session.seek_event(0)
    frame(session)
    assert session.obstacle(acts.Crash) == IN_THE_PAST
    with pytest.raises(ActionError):
        session.dispatch(acts.Crash(2))


def test_bugs_cannot_be_enabled_in_a_real_cluster(session: LiveSession) -> None:
    frame(session)
    assert session.obstacle(acts.EnableVariant) == NOT_ON_A_REAL_CLUSTER


def test_playback_stops_at_a_violation(session: LiveSession, cluster: LocalCluster) -> None:
    cluster.elect(2)
    session.read_events()
    session.checker.violations.append(Violation(ELECTION_SAFETY, 0, 5, 0, "", frozenset({1, 2})))
    frame(session)
    assert not session.playback.playing
    assert session.count == 6


def test_the_session_warns_if_the_clocks_of_the_computers_differ(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings = Settings(servers=3, heartbeat_us=ms(1), election_timeout_us=(ms(5), ms(10)))
    cluster = ManualCluster(settings, tmp_path, 0, monkeypatch, {1: -3_000_000, 3: 500_000})
    for _ in range(500):
        cluster.step()
    cluster.finish()
    with closing(EventFileReader(tmp_path)) as reader:
        beginning = read_beginning(settings, reader)
        assert beginning is not None
        session = LiveSession(beginning, reader, Executor(), clock=lambda: 0.0)
        session.read_events()
        state = session.live_state
        assert state is not None
        assert state.note


def test_the_first_events_of_a_long_history_are_deleted(
    session: LiveSession, cluster: LocalCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(live_session, "KEPT_EVENTS", 100)
    monkeypatch.setattr(live_session, "MAX_EVENTS", 200)
    cluster.elect(2)
    for serial in range(1, 60):
        cluster.request(2, f"x={serial}", serial)
    frame(session)
    session.seek_event(len(session.branch) - 30)
    before = session.moment.state
    tail = None
    while tail is None:
        tail = session.prepare_shorter_history()
    session.use_shorter_history(tail)
    assert len(session.branch) == 100
    after = session.moment.state
    assert after.time_us == before.time_us
    assert after.hosts[1].server == before.hosts[1].server
    # The servers continue in the shorter history.
    cluster.request(2, "x=done", 60)
    session.go_to_end()
    frame(session)
    assert session.moment.state.hosts[2].server.replica.values == {"x": "done"}
    assert not session.violations


def test_old_events_are_deleted_while_many_new_events_arrive(
    session: LiveSession, cluster: LocalCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(live_session, "KEPT_EVENTS", 50)
    monkeypatch.setattr(live_session, "MAX_EVENTS", 100)
    monkeypatch.setattr(live_session, "COPIED_EVENTS", 1)
    cluster.elect(2)
    for serial in range(1, 100):
        cluster.request(2, f"x={serial}", serial)
        frame(session)
        if session.prepare_shorter_history() is not None:
            return
    pytest.fail("the copy is never complete")


def test_the_history_keeps_the_events_at_the_displayed_time(
    session: LiveSession, cluster: LocalCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(live_session, "KEPT_EVENTS", 10)
    monkeypatch.setattr(live_session, "MAX_EVENTS", 20)
    cluster.elect(2)
    cluster.request(2, "x=1", 1)
    frame(session)
    session.seek_event(2)
    assert 20 <= len(session.branch) < 30
    assert session.prepare_shorter_history() is None
    assert session.prepare_shorter_history() is None
    session.go_to_end()
    assert session.prepare_shorter_history() is not None
