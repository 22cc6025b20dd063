"""Real servers with sockets, clocks and disks, but in the process of the test."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import attrs

from raftviz.core.sim.units import ms
from raftviz.live.folder import Folder, create_or_open
from raftviz.live.server_process import ServerProcess
from raftviz.live.settings import live_settings, with_options


def new_folder(path: Path, options: str = "", servers: int = 1) -> Folder:
    """Create a cluster with short timeouts, so that a test soon has a leader."""
    settings = with_options(live_settings(servers), options)
    quick = attrs.evolve(settings, heartbeat_us=ms(20), election_timeout_us=(ms(60), ms(120)))
    return create_or_open(path, quick)


def _refuse_late_connections(loop: asyncio.AbstractEventLoop) -> None:
    """Close each connection that asyncio accepts in the same round in which its listener closes.

    Otherwise, an assertion in asyncio fails, and the socket stays open. A real server is not affected,
    because its process ends. Here, the error would stop another server in the same event loop.
    """
    make_transport = loop._make_socket_transport

    def make(socket, *arguments, server=None, **keywords):
        if server is not None and not server.is_serving():
            socket.close()
            raise asyncio.CancelledError  # asyncio then stops accepting, and reports no error
        return make_transport(socket, *arguments, server=server, **keywords)

    loop._make_socket_transport = make


class RunningServers:
    """The servers of a cluster. ``servers`` contains those that run."""

    def __init__(self, folder: Folder) -> None:
        self.folder = folder
        self.servers: dict[int, ServerProcess] = {}
        self._tasks: dict[int, asyncio.Task[None]] = {}
        _refuse_late_connections(asyncio.get_running_loop())

    def start(self, server: int) -> None:
        """Start a server."""
        process = ServerProcess(self.folder, server, None)
        # Tests do not crash the computer, so the servers need not wait for the disk.
        process._database._connection.execute("PRAGMA synchronous = OFF")
        self.servers[server] = process
        self._tasks[server] = asyncio.create_task(self.servers[server].run())

    async def stop(self, server: int) -> None:
        """Stop a server, and close its connections, as the end of its process would."""
        process = self.servers.pop(server)
        process.stop()
        await self._tasks.pop(server)
        for _ in range(3):  # asyncio needs these rounds to finish accepting a connection
            await asyncio.sleep(0)
        for connection in process._incoming:
            connection.close()
        await asyncio.sleep(0)  # asyncio closes the sockets in its next round

    async def leader(self) -> int:
        """Wait until the cluster has a leader, and return the leader."""
        while True:
            for server, process in self.servers.items():
                if process.status()["role"] == "leader":
                    return server
            await asyncio.sleep(0.005)


@asynccontextmanager
async def running(folder: Folder) -> AsyncIterator[RunningServers]:
    """Run all servers of a cluster."""
    cluster = RunningServers(folder)
    for server in folder.servers:
        cluster.start(server)
    await cluster.leader()
    try:
        yield cluster
    finally:
        for server in list(cluster.servers):
            await cluster.stop(server)
        await asyncio.sleep(0.001)  # asyncio closes the sockets in its next rounds
