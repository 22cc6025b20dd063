"""Test real clusters with each option of the Raft algorithm."""

import asyncio
from pathlib import Path

import pytest

from raftviz.live.client import LiveClient
from tests.live.running_servers import new_folder, running


@pytest.mark.slow
@pytest.mark.parametrize(
    "options",
    [
        "reads=log",
        "reads=lease",
        "batch=1 pipeline=1 max_entries=1",
        "snapshot_every=3 chunk=20",
        "pre_vote=off check_quorum=off",
        "no_op=off skip_terms=off",
        "sessions=off",
    ],
)
def test_a_server_that_was_stopped_receives_all_changes(options: str, tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", options, servers=3)
        async with running(folder) as cluster, LiveClient(folder) as client:
            await client.put("first", "1")
            stopped = 1 if await cluster.leader() != 1 else 2
            await cluster.stop(stopped)
            await asyncio.gather(*[client.put(f"key {number}", "2") for number in range(10)])
            cluster.start(stopped)
            await client.put("last", "3")
            assert await client.get("first") == "1"

            server = cluster.servers[stopped]._live_server
            while "last" not in server.server.replica.values:
                await asyncio.sleep(0.005)
            assert len(server.server.replica.values) == 12

    asyncio.run(main())
