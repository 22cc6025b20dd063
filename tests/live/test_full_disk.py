"""Test what a server does if its disk is full."""

import asyncio
import errno
from pathlib import Path

import pytest

from raftviz.live.client import LiveClient, Unavailable
from raftviz.live.message_format import CommandFields
from tests.live.running_servers import new_folder, running

pytestmark = pytest.mark.slow


def test_a_server_with_a_full_disk_stops_and_loses_no_acknowledged_value(tmp_path: Path) -> None:
    folder = new_folder(tmp_path / "cluster")
    acknowledged: dict[str, str] = {}

    async def put_values(client: LiveClient) -> None:
        for number in range(1_000):
            key, value = f"x{number % 10}", str(number) * 200
            await client.put(key, value)
            acknowledged[key] = value

    async def fill() -> None:
        async with running(folder) as cluster, LiveClient(folder, 1) as client:
            server = cluster.servers[1]
            server._database._connection.execute("PRAGMA max_page_count = 20")
            with pytest.raises(Unavailable):
                await put_values(client)
            assert "full" in server.failure

    async def read() -> None:
        async with running(folder), LiveClient(folder) as client:
            found = {key: await client.get(key) for key in acknowledged}
            # The cluster can also have stored the last value, which it did not acknowledge.
            assert sum(found[key] != value for key, value in acknowledged.items()) <= 1

    asyncio.run(fill())
    assert acknowledged
    asyncio.run(read())


def test_a_server_that_cannot_record_its_events_stops_without_an_answer(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail() -> None:
        raise OSError(errno.ENOSPC, "no space left")

    async def put() -> None:
        folder = new_folder(tmp_path / "cluster", "batch=1")
        async with running(folder) as cluster, LiveClient(folder, 1) as client:
            await client.put("x", "1")
            server = cluster.servers[1]
            monkeypatch.setattr(server._event_writer, "flush", fail)
            with pytest.raises(Unavailable):
                await client.put("x", "2")
            assert "no space left" in server.failure

    asyncio.run(put())


def test_a_server_that_cannot_record_a_command_stops(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail() -> None:
        raise OSError(errno.ENOSPC, "no space left")

    async def put() -> None:
        folder = new_folder(tmp_path / "cluster", "batch=1", servers=3)
        async with running(folder) as cluster, LiveClient(folder) as client:
            leader = cluster.servers[await cluster.leader()]
            execute = leader._live_server.execute

            def execute_with_full_disk(commands: list[CommandFields]) -> None:
                with monkeypatch.context() as patch:
                    patch.setattr(leader._event_writer, "flush", fail)
                    execute(commands)

            monkeypatch.setattr(leader._live_server, "execute", execute_with_full_disk)
            await client.put("x", "1")  # the other servers elect a new leader
            assert "no space left" in leader.failure

    asyncio.run(put())
