"""Measure the speed of a real cluster, and compare it with PySyncObj, another Raft library for Python.

Both libraries run three servers on this computer, and each has the settings that make it fastest. They take
turns, so that other programs on the computer slow down both of them.

The benchmark also measures how long a single request takes. It compares this time with the time that the
disk and the network need for a request.
"""

import asyncio
import importlib.util
import os
import socket
import statistics
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from itertools import count
from pathlib import Path

from raftviz.benchmarks import MissingLibraryError
from raftviz.benchmarks.workload import Figures, seconds
from raftviz.live import message_format
from raftviz.live.admin import BlockingConnection, ask
from raftviz.live.cluster import LiveCluster
from raftviz.live.connections import HOST, BufferedConnection, connect
from raftviz.live.folder import Folder, create_or_open
from raftviz.live.message_format import CommandFields, FrameReader, frame
from raftviz.live.settings import live_settings
from raftviz.raft.state_machine import registration
from raftviz.resources import PACKAGE_FOLDER
from raftviz.system.platforms.python_command import installation_advice, python_command
from raftviz.system.progress_bar import progress_bar
from raftviz.system.sqlite_connection import connect as open_sqlite

_SERVERS = 3
_OUTSTANDING = 1_000
"""The number of requests that wait for their results at any time."""

_SECONDS = 2.0
"""How long each round measures each library."""

_WARM_UP_S = 0.3
"""How long the clients send requests before the measurement begins."""

_ROUNDS = 5
_REPETITIONS = 200
"""How often each round measures the disk and the network."""

_REQUEST_SERIES = 5
"""Single requests are measured in this number of series. In a short time, the processor time would be inexact."""

_FIRST_WRITES = 2_000
"""The number of disk writes before the measurement begins."""

_COMMANDS = [f"key{number:02d}={'v' * 58}" for number in range(100)]
"""Commands with 64 bytes."""

_ECHO = """
import socket, sys
connection = socket.create_connection(("127.0.0.1", int(sys.argv[1])))
connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
while data := connection.recv(100):
    connection.sendall(data)
"""
"""Python code of a process that returns everything that it receives."""


def measure() -> Figures:
    """Run the benchmark. Return the median of each result.

    Raises MissingLibraryError if PySyncObj is not installed.
    """
    if importlib.util.find_spec("pysyncobj") is None:
        raise MissingLibraryError(
            "the “live” benchmark needs PySyncObj for its comparison. "
            + installation_advice('"raftviz[benchmark]"')
        )
    steps = progress_bar(range(_ROUNDS), desc="live", unit="round", disable=None, leave=False)
    rounds = [_round() for _ in steps]
    return {name: statistics.median(figures[name] for figures in rounds) for name in rounds[0]}


def _round() -> dict[str, float]:
    """Measure everything once."""
    result: dict[str, float] = {}
    for name, durable in (("memory", False), ("disk", True)):
        own, other = _raftviz_per_second(durable=durable), _pysyncobj_per_second(durable=durable)
        result |= {f"raftviz_{name}": own, f"pysyncobj_{name}": other, f"ratio_{name}": own / other}
    with _running_cluster(durable=True) as (folder, leader):
        latency_s, processor_s = _request_s(folder, leader)
        minimum_s = _disk_write_s(folder.path) + 2 * _round_trip_s()
    return {
        **result,
        "latency_ms": latency_s * 1000,
        "processor_ms": processor_s * 1000,
        "minimum_ms": minimum_s * 1000,
        "latency_ratio": latency_s / minimum_s,
    }


# Measure a cluster of raftviz


class _BusyClients(BufferedConnection):
    """Clients that send their next request as soon as they have the result of the last one.

    ``committed`` is the number of results.
    """

    def __init__(self, clients: range) -> None:
        super().__init__()
        self.committed = 0
        self._clients = clients
        self._sessions: dict[int, int] = {}
        self._reader = FrameReader()
        self._reader.limit = message_format.MAX_FRAME

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Open a session for each client."""
        super().connection_made(transport)
        command = registration(2 * len(self._clients))
        self._send([(command, client, 1, 0) for client in self._clients])

    def _send(self, commands: list[CommandFields]) -> None:
        assert self.transport is not None
        self.transport.write(frame(message_format.COMMANDS, commands))

    def data_received(self, data: memoryview) -> None:
        """Count the results, and send the next requests."""
        sessions = self._sessions
        for _, answers in self._reader.read(data):
            if len(sessions) < len(self._clients):
                sessions |= {client: int(result) for client, _, result, _ in answers}
            elif {result for _, _, result, _ in answers} != {"ok"}:
                raise RuntimeError("the cluster has rejected a request")
            self.committed += len(answers)
            self._send(
                [
                    (_COMMANDS[serial % 100], client, serial + 1, sessions[client])
                    for client, serial, _, _ in answers
                ]
            )


def _folder() -> tempfile.TemporaryDirectory[str]:
    """Create a temporary folder in the current folder, because the default place can be in memory."""
    return tempfile.TemporaryDirectory(prefix="raftviz-", dir=Path.cwd())


@contextmanager
def _running_cluster(*, durable: bool) -> Iterator[tuple[Folder, int]]:
    """Run a cluster that records its events. Yield its folder and its leader."""
    with _folder() as path:
        folder = create_or_open(Path(path) / "cluster", live_settings(_SERVERS))
        with LiveCluster(folder, Path(path) / "recording", synchronous=durable) as cluster:
            yield folder, cluster.wait_for_leader()


def _raftviz_per_second(*, durable: bool) -> float:
    """Return how many requests per second a cluster of raftviz commits."""
    with _running_cluster(durable=durable) as (folder, leader):
        return asyncio.run(_committed_per_second(folder, leader))


async def _committed_per_second(folder: Folder, leader: int) -> float:
    requests = _BusyClients(folder.new_client_addresses(_OUTSTANDING))
    await connect(folder, leader, requests)
    await asyncio.sleep(_WARM_UP_S)
    first, begins_s = requests.committed, time.perf_counter()
    await asyncio.sleep(_SECONDS)
    committed, took_s = requests.committed - first, time.perf_counter() - begins_s
    requests.close()
    return committed / took_s


def _request_s(folder: Folder, leader: int) -> tuple[float, float]:
    """Return the median time of a request while the cluster has no other requests, and its mean processor time."""
    (client,) = folder.new_client_addresses(1)
    serials = count(2)
    with BlockingConnection(folder, leader) as connection:
        opened = connection.exchange(message_format.COMMANDS, [(registration(1), client, 1, 0)])
        session = int(opened[0][2])

        def request() -> None:
            command = _COMMANDS[0], client, next(serials), session
            connection.exchange(message_format.COMMANDS, [command])

        _median_s(request)  # the first requests take longer
        before_s = _processor_s(folder)
        medians_s = [_median_s(request) for _ in range(_REQUEST_SERIES)]
        processor_s = (_processor_s(folder) - before_s) / (_REQUEST_SERIES * _REPETITIONS)
        return statistics.median(medians_s), processor_s


def _processor_s(folder: Folder) -> float:
    """Return the processor time that this process and all servers have used so far."""
    servers_s = (
        float(ask(folder, server, "processor time")["seconds"]) for server in folder.servers
    )
    return time.process_time() + sum(servers_s)


# Measure PySyncObj


def _pysyncobj_per_second(*, durable: bool) -> float:
    """Return how many requests per second a cluster of PySyncObj commits."""
    with _folder() as path:
        addresses = [f"{HOST}:{port}" for port in _free_ports(_SERVERS)]
        read, write = os.pipe()
        servers = [
            subprocess.Popen(
                python_command(
                    "-m",
                    "raftviz.benchmarks.pysyncobj_server",
                    own,
                    ",".join(other for other in addresses if other != own),
                    str(Path(path) / f"journal{number}") if durable else "",
                    str(_OUTSTANDING),
                    str(_SECONDS),
                ),
                stdout=write,
                env={**os.environ, "PYTHONPATH": str(PACKAGE_FOLDER.parent)},
            )
            for number, own in enumerate(addresses)
        ]
        os.close(write)
        try:
            with open(read, encoding="ascii") as results:  # noqa: PTH123 - a pipe has no path
                return float(results.readline())
        finally:
            for server in servers:
                server.kill()
                server.wait()


def _free_ports(count: int) -> list[int]:
    """Return the numbers of free network ports."""
    sockets = [socket.create_server((HOST, 0)) for _ in range(count)]
    ports = [connection.getsockname()[1] for connection in sockets]
    for connection in sockets:
        connection.close()
    return ports


# Measure the disk and the network


def _disk_write_s(folder: Path) -> float:
    """Return the median time until a command in an SQLite database is on the disk."""
    with closing(open_sqlite(folder / "benchmark.sqlite", timeout_s=0)) as database:
        database.execute("PRAGMA journal_mode = WAL")
        database.execute("PRAGMA synchronous = OFF")
        database.execute("CREATE TABLE entries (content TEXT)")
        insert = "INSERT INTO entries VALUES (?)"
        # The first writes take longer, because the files grow.
        for _ in range(_FIRST_WRITES):
            database.execute(insert, (_COMMANDS[0],))
        database.execute("PRAGMA synchronous = FULL")
        return _median_s(lambda: database.execute(insert, (_COMMANDS[0],)))


def _round_trip_s() -> float:
    """Return the median time to send one command to another process and to receive it again."""
    command = _COMMANDS[0].encode()
    with socket.create_server((HOST, 0)) as listener:
        echo = subprocess.Popen(python_command("-c", _ECHO, str(listener.getsockname()[1])))
        connection, _ = listener.accept()
    with connection, echo:
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

        def exchange() -> None:
            connection.sendall(command)
            connection.recv(100)

        result = _median_s(exchange)
        connection.shutdown(socket.SHUT_WR)
        return result


def _median_s(task: Callable[[], object]) -> float:
    return statistics.median(seconds(task) for _ in range(_REPETITIONS))


def lines(figures: Figures) -> Iterator[str]:
    """Return the lines that show the results."""
    yield f"real clusters with three servers and {_OUTSTANDING:,} outstanding requests:"
    yield f"  {'committed requests per second':<32}{'raftviz':>10}{'PySyncObj':>11}{'ratio':>8}"
    for name, title in (("memory", "without writing to disk"), ("disk", "with durable writes")):
        own, other = figures[f"raftviz_{name}"], figures[f"pysyncobj_{name}"]
        yield f"  {title:<32}{own:>10,.0f}{other:>11,.0f}{figures[f'ratio_{name}']:>8.1f}"
    yield (
        f"  a single request takes {figures['latency_ms']:.1f} ms, {figures['latency_ratio']:.1f} times as "
        "long as one durable write plus two round trips to another process"
    )
    yield f"  the client and servers spend {figures['processor_ms']:.2f} ms of CPU time on that request"
