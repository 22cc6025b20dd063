"""Test that a timeout does not count as a running server. Windows can need two seconds to refuse a connection."""

import asyncio
import socket
from contextlib import closing
from pathlib import Path

import pytest

from raftviz.live import admin, replacement
from raftviz.live import client as clients
from raftviz.live.client import LiveClient, Unavailable
from raftviz.live.connections import HOST
from raftviz.live.database import Database
from raftviz.live.folder import Folder
from raftviz.system.platforms.sockets import local_socket
from tests.live.running_servers import new_folder


class SlowSocket(socket.socket):
    """A socket whose timeout is over before the system refuses the connection."""

    def connect(self, _: object) -> None:
        raise TimeoutError


async def connect_slowly(*_: object) -> None:
    raise TimeoutError


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Folder:
    """A cluster whose server has run before, on a system that refuses connections too late."""
    monkeypatch.setattr(admin, "local_socket", SlowSocket)
    monkeypatch.setattr(clients, "connect", connect_slowly)
    folder = new_folder(tmp_path / "cluster")
    folder.write_address(1, 50_000)
    return folder


def error_of_client(folder: Folder) -> str:
    async def main() -> None:
        async with LiveClient(folder, 0.01) as client:
            await client.get("x")

    with pytest.raises(Unavailable) as error:
        asyncio.run(main())
    return str(error.value)


@pytest.mark.slow
def test_a_server_without_a_process_is_stopped(folder: Folder) -> None:
    (status,) = admin.read_status(folder)

    assert (status.role, status.pid) == ("stopped", None)
    assert not admin.is_running(folder)
    assert "S1 is running" not in error_of_client(folder)


@pytest.mark.slow
def test_a_server_that_locks_its_database_runs(folder: Folder) -> None:
    with closing(Database(folder.database_path(1), folder.settings.options.blank)):
        assert admin.read_status(folder)[0].role == "no response"
        assert admin.is_running(folder)
        assert "S1 is running" in error_of_client(folder)


def test_a_server_without_data_can_be_replaced(folder: Folder) -> None:
    folder.database_path(1).unlink()

    assert admin.read_status(folder)[0].is_lost
    replacement._check_lost(folder, 1)  # raises ValueError if the server seems to run


def test_a_closed_port_refuses_a_local_socket() -> None:
    with socket.socket() as closed, local_socket() as connection:
        closed.bind((HOST, 0))
        address = closed.getsockname()
        closed.close()
        with pytest.raises(ConnectionRefusedError):
            connection.connect(address)
