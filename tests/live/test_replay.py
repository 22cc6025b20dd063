"""The history that raftviz computes from recorded events is the history of the servers."""

from pathlib import Path

import attrs
import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.recordings.writer import recording_lines
from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import Lost
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.live import event_file, replay
from raftviz.live.event_file import EventFileReader
from raftviz.raft.cluster import Options
from raftviz.raft.log import Command
from raftviz.raft.reasons import Reason
from tests.core.recordings.recording_builder import read_bytes
from tests.live.manual_cluster import ManualCluster
from tests.live.replayed import replayed

SEEDS = 1
STEPS = 2_000

OPTIONS = {
    "plain": Options(),
    "snapshots": Options(snapshot_every=20, chunk=40, batch=8, pipeline=4, max_entries=3),
    "leases": Options(reads="lease"),
    "extensions": Options(pre_vote=True, check_quorum=True, reads="index", snapshot_every=50),
}


@pytest.mark.long
@pytest.mark.parametrize("clocks_us", [{}, {1: -3_000_000, 3: 500_000}], ids=["equal", "different"])
@pytest.mark.parametrize("options", OPTIONS.values(), ids=OPTIONS)
def test_the_history_leads_to_the_states_of_the_servers_after_crashes_at_any_point(
    options: Options, clocks_us: dict[int, int], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for seed in range(SEEDS):
        folder = tmp_path / str(seed)
        settings = Settings(
            heartbeat_us=ms(1), election_timeout_us=(ms(5), ms(10)), options=options
        )
        cluster = ManualCluster(settings, folder, seed, monkeypatch, clocks_us)
        for _ in range(STEPS):
            cluster.step()
        states = cluster.finish()
        world, checker = replayed(settings, folder)
        violated = {violation.property.name for violation in checker.violations}
        # Without a common clock, it is unknown which one of two requests on different servers was first.
        assert violated <= ({"linearizability"} if clocks_us else set())
        assert world.changed_disks == []
        assert world.checked == len(states) > 0
        assert (world.corrected > 0) == bool(clocks_us)
        assert cluster.crashes > 3
        assert cluster.completed > 10


@pytest.mark.slow
def test_the_history_can_begin_with_the_data_of_an_earlier_cluster(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings = Settings(heartbeat_us=ms(1), election_timeout_us=(ms(5), ms(10)), members=3)
    settings = attrs.evolve(settings, options=OPTIONS["snapshots"])
    earlier = ManualCluster(settings, tmp_path / "1", 1, monkeypatch)
    for _ in range(STEPS):
        earlier.step()
    cluster = ManualCluster(settings, tmp_path / "2", 2, monkeypatch, stores=earlier.stores)
    cluster.operations = earlier.operations
    for _ in range(STEPS):
        cluster.step()
    states = cluster.finish()
    world, checker = replayed(settings, tmp_path / "2")
    assert checker.violations == []
    assert world.checked == len(states) > 0


def test_one_event_can_answer_more_clients_than_a_record_has_messages(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(replay, "_MOST_ANSWERS", 2)
    settings = Settings(servers=1, options=Options(batch=100))
    cluster = ManualCluster(settings, tmp_path, 0, monkeypatch, crashes=False)
    cluster.act(1, "timeout")
    cluster.act(1, [Command(f"x={client}", -client, 1) for client in range(1, 10)])
    cluster.finish()
    world, checker = replayed(settings, tmp_path)
    assert checker.violations == []
    assert [client.answered for client in world.clients.values()] == [1] * 9


@pytest.mark.long
@pytest.mark.parametrize("clocks_us", [{}, {1: -3_000_000, 3: 500_000}], ids=["equal", "different"])
def test_a_recording_of_a_real_cluster_can_be_read(
    clocks_us: dict[int, int], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings = Settings(heartbeat_us=ms(1), election_timeout_us=(ms(5), ms(10)))
    cluster = ManualCluster(settings, tmp_path, 0, monkeypatch, clocks_us)
    for _ in range(1_000):
        cluster.step()
    cluster.finish()
    world, _ = replayed(settings, tmp_path)
    recording = read_bytes("\n".join((*recording_lines(world.history), "")).encode())
    assert len(recording.records) == len(world.branch)
    assert recording.violations == []


@pytest.mark.slow
def test_a_real_cluster_can_be_slower_than_a_simulated_one(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings = Settings(
        heartbeat_us=ms(1),
        election_timeout_us=(ms(50), ms(60)),
        options=Options(check_quorum=True),
    )
    cluster = ManualCluster(settings, tmp_path, 0, monkeypatch, crashes=False)
    for number in range(1_000):
        cluster.step()
        cluster.now_us += 500 if number % 300 else ms(300)
    cluster.finish()
    _, checker = replayed(settings, tmp_path)
    assert cluster.completed
    assert checker.violations == []


@pytest.mark.parametrize(
    ("crash", "found"), [("before", faults.WRITE_MISSING), ("after", faults.WRITE_COMPLETE)]
)
def test_the_restart_says_whether_an_interrupted_write_is_on_the_disk(
    crash: str, found: Reason, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings = Settings(servers=3)
    cluster = ManualCluster(settings, tmp_path, 0, monkeypatch, crashes=False)
    cluster.stores[1].crash = crash
    cluster.act(1, "timeout")
    cluster.start(1)
    cluster.finish()
    world, _ = replayed(settings, tmp_path)
    reasons = [because.reason for record in world.branch.records() for because in record.because]
    assert reasons[1:] == [faults.CRASH_DURING_WRITE, found, faults.RESTART]
    assert world.hosts[1].server.current_term == (crash == "after")


def test_a_message_that_was_lost_with_its_connection_does_not_arrive_later(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings = Settings(servers=3)
    cluster = ManualCluster(settings, tmp_path, 0, monkeypatch, crashes=False)
    while len(cluster.connections) < 6:
        cluster.step()
    cluster.act(1, "timeout")
    cluster.crash(2)
    for _ in range(100):
        cluster.step()
    cluster.finish()
    world, _ = replayed(settings, tmp_path)
    lost = [record.event for record in world.branch.records() if isinstance(record.event, Lost)]
    assert [event.why for event in lost if event.flight.target == 2][:1] == ["crashed"]
    assert not [flight for flight in world.flights.values() if flight.target == 2]


def test_a_process_that_was_killed_while_it_started_does_not_change_the_order_of_the_events(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings = Settings(servers=3)
    cluster = ManualCluster(settings, tmp_path, 0, monkeypatch, crashes=False)
    cluster.crash(2)
    cluster.crash_during_start(2)
    cluster.act(1, "timeout")
    cluster.start(2)
    cluster.finish()
    world, _ = replayed(settings, tmp_path)
    servers = [record.part for record in world.branch.records() if record.part > 0]
    assert servers == [2, 1, 1, 2]


@pytest.mark.slow
@pytest.mark.parametrize("lag_us", [0, ms(2)])
def test_a_reader_that_follows_the_servers_computes_the_same_states(
    lag_us: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings = Settings(heartbeat_us=ms(1), election_timeout_us=(ms(5), ms(10)))
    cluster = ManualCluster(settings, tmp_path, 3, monkeypatch)
    monkeypatch.setattr(event_file, "now_us", lambda: cluster.now_us)
    monkeypatch.setattr(replay, "LAG_US", lag_us)
    reader = EventFileReader(tmp_path, deletes=True)
    beginning = replay.read_beginning(settings, reader)
    assert beginning is not None
    checker = Checker(beginning.history)
    world = replay.LiveWorld(beginning, reader, checker)
    for _ in range(STEPS):
        cluster.step()
        world.poll()
        while world.step() is not None:
            pass
    assert len(world.branch) > STEPS / 2
    states = cluster.finish()
    world.finish()
    reader.close()
    assert checker.violations == []
    assert world.checked == len(states)


def test_a_real_server_can_stay_a_learner(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    settings = Settings(servers=2, members=1)
    cluster = ManualCluster(settings, tmp_path, 0, monkeypatch, crashes=False)
    cluster.act(1, "timeout")
    cluster.act(1, acts.SetLearners((2,)))
    states = cluster.finish()
    world, _ = replayed(settings, tmp_path)
    assert world.hosts[1].server.log.configuration.permanent == (2,)
    assert world.checked == len(states) > 0
