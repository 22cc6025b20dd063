"""Test the servers that run in the process of a test."""

import asyncio
import socket

import pytest

from raftviz.live.connections import HOST
from tests.live.running_servers import new_folder, running


def is_closed_by_server(client: socket.socket) -> bool:
    try:
        while client.recv(1024):
            pass
    except OSError as error:
        return isinstance(error, ConnectionError)
    return True


@pytest.mark.parametrize("rounds", range(4))
def test_a_server_that_stops_closes_a_connection_that_has_just_arrived(tmp_path, rounds) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster")
        async with running(folder) as cluster:
            with socket.create_connection((HOST, folder.address(1).port), timeout=30) as client:
                for _ in range(rounds):
                    await asyncio.sleep(0)
                await cluster.stop(1)
                assert is_closed_by_server(client)

    asyncio.run(main())
