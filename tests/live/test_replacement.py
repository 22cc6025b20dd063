"""Test how a server that has lost its data is replaced by a new member."""

import asyncio
import shutil
from pathlib import Path

import pytest

from raftviz.live import replacement
from raftviz.live.admin import change_members, read_voters
from raftviz.live.client import LiveClient
from raftviz.live.database import DatabaseError, DataLostError, read_database
from raftviz.live.folder import Folder, create_or_open
from raftviz.live.replacement import (
    begin_again,
    remaining_data,
    replace_server,
    replacement_advice,
)
from raftviz.live.server_process import DATA_LOST
from raftviz.raft.log import Log
from raftviz.raft.server import Persistent
from tests.live.running_servers import RunningServers, new_folder, running

LOST = DataLostError("the data is lost")


def data_of(folder: Folder, server: int) -> Persistent:
    return read_database(folder.database_path(server), folder.settings.options.blank)


async def lose_follower(cluster: RunningServers) -> int:
    """Stop a follower, and delete its data."""
    leader = await cluster.leader()
    follower = next(server for server in cluster.servers if server != leader)
    await cluster.stop(follower)
    shutil.rmtree(cluster.folder.server_folder(follower))
    return follower


async def remove(cluster: RunningServers, server: int) -> None:
    others = [other for other in cluster.folder.servers if other != server]
    await asyncio.to_thread(change_members, cluster.folder, others)


def test_a_member_that_has_lost_its_data_does_not_begin_again(tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", servers=3)
        async with running(folder) as cluster:
            lost = await lose_follower(cluster)
            with pytest.raises(DataLostError):
                await asyncio.to_thread(begin_again, folder, lost, LOST)
            assert not folder.server_folder(lost).exists()

    asyncio.run(main())


@pytest.mark.slow
def test_a_removed_server_begins_again_without_a_vote_in_the_current_term(tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", servers=3)
        async with running(folder) as cluster:
            lost = await lose_follower(cluster)
            await remove(cluster, lost)
            await asyncio.to_thread(begin_again, folder, lost, LOST)
            leader = cluster.servers[await cluster.leader()].status()
            assert data_of(folder, lost) == Persistent(leader["current_term"], leader["id"], Log())

    asyncio.run(main())


@pytest.mark.slow
def test_a_leader_that_may_have_been_replaced_cannot_confirm_the_removal(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", servers=3)
        async with running(folder) as cluster:
            lost = await lose_follower(cluster)
            await remove(cluster, lost)
            monkeypatch.setattr(replacement, "_term_of", lambda *_: 1_000)
            with pytest.raises(DataLostError):
                await asyncio.to_thread(begin_again, folder, lost, LOST)

    asyncio.run(main())


@pytest.mark.slow
def test_a_replaced_server_votes_again_and_has_all_data(tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", servers=3)
        async with running(folder) as cluster, LiveClient(folder) as client:
            await client.put("city", "Berlin")
            lost = await lose_follower(cluster)
            loop = asyncio.get_running_loop()

            def start() -> None:
                if not folder.server_folder(lost).exists():
                    begin_again(folder, lost, LOST)
                    loop.call_soon_threadsafe(cluster.start, lost)

            await asyncio.to_thread(replace_server, folder, lost, start)
            assert await asyncio.to_thread(read_voters, folder) == [1, 2, 3]
            log = cluster.servers[lost]._live_server.server.log
            assert any(entry.command and "Berlin" in entry.command.text for entry in log)

    asyncio.run(main())


@pytest.mark.slow
def test_a_server_with_its_data_is_not_replaced(tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", servers=3)
        async with running(folder) as cluster:
            leader = await cluster.leader()
            stopped = next(server for server in folder.servers if server != leader)
            await cluster.stop(stopped)
            for server in (leader, stopped):
                with pytest.raises(ValueError, match=f"S{server}"):
                    await asyncio.to_thread(replace_server, folder, server)
            assert await asyncio.to_thread(read_voters, folder) == [1, 2, 3]

    asyncio.run(main())


@pytest.mark.posix("deletes or replaces an open file")
def test_a_server_stops_when_its_database_is_deleted(tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster")
        async with running(folder) as cluster:
            process = cluster.servers[1]
            folder.database_path(1).unlink()
            await process.stopped
            assert process.exit_code == DATA_LOST
            assert str(folder.database_path(1)) in process.failure

    asyncio.run(main())


def test_the_advice_depends_on_whether_a_majority_is_left() -> None:
    path = Path("cluster")

    assert "raftviz replace S3 --dir cluster" in replacement_advice(path, (1, 2, 3), [3])
    assert "--copy-from cluster" in replacement_advice(path, (1, 2, 3), [2, 3])
    # Removed servers do not count.
    assert "raftviz replace" in replacement_advice(path, (1, 2, 3), [3, 4, 5])


@pytest.mark.slow
def test_the_remaining_data_continues_in_a_new_cluster(tmp_path: Path) -> None:
    folder = new_folder(tmp_path / "cluster", servers=3)

    async def put() -> None:
        async with running(folder) as cluster, LiveClient(folder) as client:
            await client.put("city", "Berlin")
            await lose_follower(cluster)

    async def get(copy: Folder) -> str | None:
        async with running(copy), LiveClient(copy) as client:
            await client.put("river", "Spree")  # the new client has the same address as the old one
            return await client.get("city")

    asyncio.run(put())
    copy = create_or_open(tmp_path / "copy", folder.settings, remaining_data(folder))

    assert asyncio.run(get(copy)) == "Berlin"


def test_without_any_data_there_is_nothing_to_copy(tmp_path: Path) -> None:
    folder = new_folder(tmp_path / "cluster")
    folder.database_path(1).unlink()

    with pytest.raises(DatabaseError, match="cluster"):
        remaining_data(folder)
