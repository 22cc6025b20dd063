"""Test that raftviz can open many files, and that it says when it cannot."""

import asyncio
import errno
import math
from pathlib import Path

import pytest

from raftviz.live import client as clients
from raftviz.live import cluster as clusters
from raftviz.live.admin import BlockingConnection
from raftviz.live.client import TOO_MANY_FILES, LiveClient, Unavailable
from raftviz.live.cluster import ClusterError, LiveCluster
from raftviz.live.connections import RESERVED_FILES, RefusedError
from raftviz.system.platforms import open_files
from raftviz.system.platforms.open_files import raise_limit
from tests.live.running_servers import new_folder, running


@pytest.mark.posix("sets resource limits")
@pytest.mark.parametrize(
    ("soft", "hard", "raised"),
    [(256, -1, 10_240), (256, 512, 512), (20_000, 30_000, 20_000), (-1, -1, math.inf)],
)
def test_the_limit_becomes_as_high_as_the_system_permits(
    monkeypatch: pytest.MonkeyPatch, soft: int, hard: int, raised: float
) -> None:
    import resource

    limits = [(soft, hard)]
    monkeypatch.setattr(resource, "RLIM_INFINITY", -1)
    monkeypatch.setattr(resource, "getrlimit", lambda _: limits[-1])
    monkeypatch.setattr(resource, "setrlimit", lambda _, limit: limits.append(limit))

    assert raise_limit() == raised
    assert raise_limit() == raised
    assert limits[-1] == (soft if math.isinf(raised) else raised, hard)


@pytest.mark.slow
def test_a_client_says_that_a_server_has_too_many_connections(tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", servers=3)
        async with running(folder) as cluster, LiveClient(folder, 60) as client:
            leader = await cluster.leader()
            cluster.servers[leader]._max_files = 7
            put = asyncio.create_task(client.put("x", "1"))
            while not client._cause:
                await asyncio.sleep(0.001)
            for _ in range(20):  # meanwhile, the client connects to the followers
                await asyncio.sleep(0.005)
                message = str(client._unavailable())
                assert f"S{leader} " in message
                assert " 7 " in message
            cluster.servers[leader]._max_files = math.inf
            await put

    asyncio.run(main())


def test_on_windows_a_server_counts_its_connections(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster")
        async with running(folder) as cluster:
            cluster.servers[1]._max_files = RESERVED_FILES + 1
            with (
                await asyncio.to_thread(BlockingConnection, folder, 1, 60),
                pytest.raises(RefusedError),
            ):
                await asyncio.to_thread(BlockingConnection, folder, 1, 60)

    monkeypatch.setattr(open_files, "IS_WINDOWS", True)
    asyncio.run(main())


@pytest.mark.slow
def test_a_client_says_that_its_program_has_too_many_open_files(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def fail(*_: object) -> None:
        raise OSError(errno.EMFILE, "too many files")

    async def main() -> None:
        async with LiveClient(new_folder(tmp_path / "cluster"), 0.1) as client:
            with pytest.raises(Unavailable, match=TOO_MANY_FILES):
                await client.put("x", "1")

    monkeypatch.setattr(clients, "connect", fail)
    asyncio.run(main())


def test_the_error_names_the_server_that_cannot_start(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(*_: object) -> None:
        raise OSError(errno.EMFILE, "too many files")

    monkeypatch.setattr(clusters, "start_child", fail)
    with pytest.raises(ClusterError, match=r"S1.*too many files"):
        LiveCluster(new_folder(tmp_path / "cluster")).__enter__()
