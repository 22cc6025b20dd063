"""The process of one server, but in the process of the test."""

import asyncio
import contextlib
import runpy
import sys
import time
from pathlib import Path

import pytest

from raftviz.live import event_file as events
from raftviz.live import server_process
from raftviz.live.admin import ask
from raftviz.live.client import LiveClient
from raftviz.live.connections import Connection, connect
from raftviz.live.folder import create_or_open
from raftviz.live.server_process import ServerProcess
from raftviz.live.settings import live_settings
from tests.live.running_servers import new_folder, running


def test_a_lost_message_is_recorded_before_the_next_input(tmp_path: Path) -> None:
    async def lose_message() -> list[int]:
        folder = create_or_open(tmp_path / "cluster", live_settings(2))
        process = ServerProcess(folder, 1, tmp_path / "recording" / "000001-1")
        running = asyncio.create_task(process.run())
        while folder.address(1) is None:
            await asyncio.sleep(0.001)
        process._links[2].send(None)  # S2 does not run
        await asyncio.sleep(0.001)
        unwritten = [event[0] for event in process._event_writer._events]
        process.stop()
        await running
        return unwritten

    assert events.LOST not in asyncio.run(lose_message())


def test_a_server_reports_its_processor_time(tmp_path):
    async def ask_server():
        folder = new_folder(tmp_path / "cluster")
        async with running(folder):
            return await asyncio.to_thread(ask, folder, 1, "processor time", 60)

    before_s = time.process_time()
    assert before_s < asyncio.run(ask_server())["seconds"] <= time.process_time()


def test_without_uvloop_a_server_uses_the_event_loop_of_asyncio(monkeypatch):
    monkeypatch.setitem(sys.modules, "uvloop", None)
    module = runpy.run_path(server_process.__file__)
    assert module["new_event_loop"] is asyncio.SelectorEventLoop


async def greet(folder, sender, receiver):
    """Open a connection, as the server ``sender`` does when it starts."""
    connection = Connection()
    while connection.transport is None:
        with contextlib.suppress(TimeoutError):  # the computer is busy
            await connect(folder, receiver, connection, sender)
    connection.close()


async def open_transport(cluster, source, target):
    """Wait until a link has a connection, and return it."""
    link = cluster.servers[source]._links[target]
    while link.transport is None or link.transport.is_closing():
        await asyncio.sleep(0.001)
    return link.transport


@pytest.mark.slow
def test_a_server_reaches_a_restarted_server_whose_old_sockets_stay_open(tmp_path):
    async def restart():
        folder = new_folder(tmp_path / "cluster", servers=2)
        async with running(folder) as cluster:
            old = await open_transport(cluster, 1, 2)
            old_process = cluster.servers[2]
            left_open, old_process._incoming = old_process._incoming, set()
            await cluster.stop(2)
            cluster.start(2)
            await open_transport(cluster, 2, 1)
            try:
                assert old.is_closing()
                async with LiveClient(folder, 300) as client:
                    await client.put("city", "Berlin")  # needs both servers
            finally:
                for connection in left_open:
                    connection.close()

    asyncio.run(restart())


@pytest.mark.slow
@pytest.mark.parametrize("has_address", [True, False])
def test_a_link_stays_open_if_the_same_process_connects_again(tmp_path, has_address):
    async def is_closed_after_greeting():
        folder = new_folder(tmp_path / "cluster", servers=2)
        async with running(folder) as cluster:
            transport = await open_transport(cluster, 1, 2)
            if not has_address:
                (folder.server_folder(2) / "address").unlink()
            await greet(folder, 2, 1)
            return transport.is_closing()

    assert not asyncio.run(is_closed_after_greeting())
