"""A cluster of real processes. The tests wait for events; the time limits only end a test that hangs."""

import asyncio
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import attrs
import pytest

from raftviz.core.sim.actions.types import Crash, Restart
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.units import ms
from raftviz.live.admin import NotResponding, ask
from raftviz.live.client import BlockingClient
from raftviz.live.cluster import ClusterError, LiveCluster
from raftviz.live.folder import create_or_open
from raftviz.live.settings import live_settings
from tests.live.kills import Load
from tests.live.replayed import replayed, wrong_disks

SETTINGS = attrs.evolve(
    live_settings(3), heartbeat_us=ms(50), election_timeout_us=(ms(300), ms(600))
)
LIMIT_S = 300


@pytest.fixture(scope="module")
def running(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LiveCluster]:
    """A running cluster with three servers."""
    folder = create_or_open(tmp_path_factory.mktemp("cluster"), SETTINGS)
    with LiveCluster(folder) as cluster:
        yield cluster


@pytest.mark.slow
def test_a_cluster_elects_a_leader_and_stores_a_value(running: LiveCluster) -> None:
    with BlockingClient(running.folder, LIMIT_S) as client:
        client.put("city", "Berlin")
        assert client.get("city") == "Berlin"
        assert running.wait_for_leader() in running.folder.servers


@pytest.mark.long
def test_a_value_is_still_there_after_all_servers_were_killed(running: LiveCluster) -> None:
    with BlockingClient(running.folder, LIMIT_S) as client:
        client.put("river", "Spree")
        running.kill(*running.folder.servers)
        for server in running.folder.servers:
            running.start(server)
        assert client.get("river") == "Spree"


@pytest.mark.slow
def test_a_cluster_starts_without_the_cut_links_of_an_earlier_program(tmp_path: Path) -> None:
    folder = create_or_open(tmp_path / "cluster", SETTINGS)
    (folder.path / "links.json").write_text('{"1-2": {"is_cut": true, "delay_us": [0, 0]}}')

    cluster = LiveCluster(folder)
    cluster.start(1)

    assert not any(link.is_cut for link in folder.read_links().values())
    cluster.stop()


@pytest.mark.slow
def test_a_paused_server_does_not_respond_until_it_is_resumed(running: LiveCluster) -> None:
    running.wait_for_leader()

    running.pause(1)
    running.pause(1)  # Windows counts the pauses
    with pytest.raises(NotResponding):
        ask(running.folder, 1, "status", timeout_s=0.1)
    running.resume(1)

    assert ask(running.folder, 1, "status", timeout_s=LIMIT_S)["id"] == 1


@pytest.mark.long
def test_a_paused_server_ends_if_the_program_that_started_it_is_killed(
    clone: Path, tmp_path: Path
) -> None:
    folder = create_or_open(tmp_path / "cluster", live_settings(1))
    program = (
        "import os, pathlib, sys\n"
        "from raftviz.live import admin, cluster, folder\n"
        "running = cluster.LiveCluster(folder.open_folder(pathlib.Path(sys.argv[1]))).__enter__()\n"
        f"running.wait_for_leader({LIMIT_S})\n"
        "running.pause(1)\n"
        "while admin.read_status(running.folder)[0].role != 'no response': pass\n"
        "os._exit(0)\n"
    )
    subprocess.run(
        [sys.executable, "-c", program, folder.path], cwd=clone, check=True, timeout=LIMIT_S
    )

    end_s = time.monotonic() + LIMIT_S
    while folder.has_process(1):
        assert time.monotonic() < end_s
        time.sleep(0.01)


@pytest.mark.slow
def test_the_reason_why_a_server_stops_keeps_all_letters(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PYTHONIOENCODING", "cp1252")  # like Windows
    folder = create_or_open(tmp_path / "Łódź", live_settings(1))
    folder.database_path(1).unlink()

    with LiveCluster(folder) as cluster, pytest.raises(ClusterError, match=r"Łódź.S1"):
        cluster.wait_for_leader(LIMIT_S)


@pytest.mark.long
def test_no_acknowledged_write_is_lost_when_the_leader_is_killed(tmp_path: Path) -> None:
    async def kill_leader_under_load(cluster: LiveCluster) -> None:
        load = Load(cluster.folder, seed=0)
        running = asyncio.create_task(load.run())
        for is_outside in (False, True):
            await load.wait_for_write()
            leader = await asyncio.to_thread(cluster.wait_for_leader)
            if is_outside:
                address = folder.address(leader)
                assert address is not None
                os.kill(address.pid, signal.SIGTERM)
                while not cluster.take_stopped():
                    await asyncio.sleep(0.01)
            else:
                await asyncio.to_thread(cluster.kill, leader)
            await load.wait_for_write()
            if not is_outside:
                cluster.start(leader)
        load.stop()
        await running
        await load.check()
        load.close()

    folder = create_or_open(tmp_path / "cluster", SETTINGS)
    recording = tmp_path / "recording"
    with LiveCluster(folder, recording) as cluster:
        asyncio.run(asyncio.wait_for(kill_leader_under_load(cluster), LIMIT_S))
    world, checker = replayed(SETTINGS, recording)
    assert checker.violations == []
    assert wrong_disks(folder, world) == []
    acts = [
        record.event.act
        for record in world.branch.records()
        if isinstance(record.event, ActionPerformed)
    ]
    assert [type(act) for act in acts] == [Crash, Restart, Crash]
