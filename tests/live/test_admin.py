"""Test how the status and the members of a running cluster are read and changed."""

import asyncio
import time
from pathlib import Path

import pytest

from raftviz.live import database as databases
from raftviz.live.admin import (
    change_members,
    is_running,
    read_members_change,
    read_status,
    read_voters,
)
from raftviz.live.client import LiveClient
from raftviz.live.database import Database
from tests.live.running_servers import new_folder, running


@pytest.mark.slow
def test_the_members_of_a_running_cluster_change(tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", "members=3", servers=4)
        async with running(folder) as cluster, LiveClient(folder) as client:
            await client.put("x", "1")
            await asyncio.to_thread(change_members, folder, [1, 2, 4, 4])
            assert await asyncio.to_thread(read_voters, folder) == [1, 2, 4]
            status = await asyncio.to_thread(read_status, folder)
            assert [server.is_voter for server in status] == [True, True, False, True]

            await cluster.stop(3)
            assert await client.get("x") == "1"

    asyncio.run(main())


@pytest.mark.slow
def test_a_change_of_the_members_ends_although_the_leader_stops(tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", "members=3", servers=4)
        async with running(folder) as cluster:
            await cluster.stop(4)
            changing = asyncio.create_task(asyncio.to_thread(change_members, folder, [1, 2, 3, 4]))
            while not await asyncio.to_thread(read_members_change, folder):
                await asyncio.sleep(0.01)
            await cluster.stop(await cluster.leader())
            cluster.start(4)
            await changing
            assert await asyncio.to_thread(read_voters, folder) == [1, 2, 3, 4]
            assert await asyncio.to_thread(read_members_change, folder) == ""

    asyncio.run(main())


def test_a_stopped_server_keeps_its_term(tmp_path: Path) -> None:
    folder = new_folder(tmp_path / "cluster")

    async def main() -> int:
        async with running(folder):
            (found,) = await asyncio.to_thread(read_status, folder)
            assert (found.role, found.is_voter) == ("leader", True)
            assert found.commit_index
            assert found.current_term
            return found.current_term

    term = asyncio.run(main())
    (stopped,) = read_status(folder)

    assert (stopped.pid, stopped.role, stopped.current_term) == (None, "stopped", term)


def test_the_commit_index_of_a_stopped_server_is_unknown(tmp_path: Path) -> None:
    (stopped,) = read_status(new_folder(tmp_path / "cluster"))

    assert (stopped.commit_index, stopped.is_voter) == (None, None)


def test_a_server_that_starts_is_not_stopped(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(databases, "_TIMEOUT_S", 300)  # more than a busy machine needs
    folder = new_folder(tmp_path / "cluster")
    database = Database(folder.database_path(1), folder.settings.options.blank)

    began_s = time.monotonic()
    (starting,) = read_status(folder)
    database.close()

    assert starting.role == "no response"
    assert time.monotonic() - began_s < databases._TIMEOUT_S  # it did not wait for the lock


def test_the_status_says_why_a_server_cannot_run(tmp_path: Path) -> None:
    folder = new_folder(tmp_path / "cluster")
    folder.database_path(1).unlink()

    (stopped,) = read_status(folder)

    assert stopped.is_lost
    assert str(folder.database_path(1)) in stopped.problem


def test_another_program_at_the_port_of_a_server_is_not_this_server(tmp_path: Path) -> None:
    folder = new_folder(tmp_path / "cluster")
    other = new_folder(tmp_path / "other")

    async def main() -> None:
        async with running(other):
            address = other.address(1)
            assert address is not None
            folder.write_address(1, address.port)
            assert not await asyncio.to_thread(is_running, folder)
            assert await asyncio.to_thread(is_running, other)

    asyncio.run(main())
