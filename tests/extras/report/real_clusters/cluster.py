"""A cluster of real servers on the loopback interface, with a record of what happened to it."""

import json
import os
import shutil
import signal
import socket
import subprocess
import time
import urllib.request
from abc import ABC, abstractmethod
from collections.abc import Callable
from datetime import UTC, datetime
from http.client import HTTPException
from pathlib import Path
from typing import Any, ClassVar, TypeVar

HOST = "127.0.0.1"

FIRST_MEMBERS = ("n1", "n2", "n3")

LONGEST_S = 90
"""The time limit for an election or a start on a busy computer."""

_Result = TypeVar("_Result")


def free_ports(count: int) -> list[int]:
    """Return ports that no program uses."""
    sockets = [socket.create_server((HOST, 0)) for _ in range(count)]
    ports = [connection.getsockname()[1] for connection in sockets]
    for connection in sockets:
        connection.close()
    return ports


def patiently(attempt: Callable[[], _Result | None]) -> _Result:
    """Repeat a request until it has a result. Servers refuse requests while they start or elect."""
    end, problem = time.monotonic() + LONGEST_S, None
    while time.monotonic() < end:
        try:
            if (result := attempt()) is not None:
                return result
        except (OSError, HTTPException, LookupError, subprocess.SubprocessError) as error:
            problem = error
        time.sleep(0.3)
    raise TimeoutError(f"no result after {LONGEST_S} seconds: {problem}")


class Cluster(ABC):
    """Three servers, and a fourth one that can join. Each server writes its log to ``folder``."""

    programs: ClassVar[tuple[str, ...]]
    """The programs that must be installed."""
    logged: ClassVar[tuple[str, ...]] = ("added", "removed", "stopped")
    """The actions that the logs of this program show, so that a report must name them."""

    def __init__(self, folder: Path, data: Path, *, is_json: bool) -> None:
        self.folder, self.data, self.is_json = folder, data, is_json
        ports = iter(free_ports(12))
        self.ports = {
            name: (next(ports), next(ports), next(ports)) for name in (*FIRST_MEMBERS, "n4")
        }
        """For each server, its ports: for clients, for Raft, and for gossip."""
        self.environment = {
            "PATH": os.environ["PATH"],
            "HOME": str(data),
            "TZ": "UTC",
            "CHECKPOINT_DISABLE": "1",
            "DBUS_SESSION_BUS_ADDRESS": "disabled:",
        }
        """Without proxies, credentials and update checks."""
        self.running: dict[str, subprocess.Popen[bytes]] = {}
        self.leaders: dict[int, str] = {}
        """The leaders of the terms, as the servers have told them."""
        self.actions: list[dict[str, str]] = []

    @abstractmethod
    def command(self, name: str) -> list[str]:
        """Return the command that starts a server."""

    @abstractmethod
    def led_term(self, name: str) -> int | None:
        """Return the term in which a server says that it is the leader, or None."""

    @abstractmethod
    def transfer(self, leader: str, successor: str) -> None:
        """Make the leader hand over its role."""

    @abstractmethod
    def add(self, leader: str, name: str) -> None:
        """Start a new member."""

    @abstractmethod
    def remove(self, leader: str, name: str) -> None:
        """Remove a member."""

    def begin(self) -> None:
        """Start the first members."""
        self.start(*FIRST_MEMBERS)

    def write(self, leader: str) -> None:  # noqa: B027 - most programs write entries without a client
        """Make the leader append an entry."""

    def note(self, kind: str, name: str) -> None:
        """Record what happens to a server now."""
        self.actions.append({"time": datetime.now(UTC).isoformat(), "kind": kind, "server": name})

    def start(self, *names: str) -> None:
        for name in names:
            (self.data / name).mkdir(mode=0o700, exist_ok=True)
            self.note("started", name)
            with (self.folder / f"{name}.log").open("ab") as log:
                self.running[name] = subprocess.Popen(
                    self.command(name), stdout=log, stderr=log, env=self.environment
                )

    def kill(self, *names: str) -> None:
        for name in names:
            self.note("crashed", name)
            self.running[name].kill()
        for name in names:
            self.running.pop(name).wait()

    def stop(self, name: str, how: signal.Signals = signal.SIGTERM) -> None:
        self.note("stopped", name)
        self.running[name].send_signal(how)
        self.running[name].wait(LONGEST_S)
        del self.running[name]

    def erase(self, name: str) -> None:
        self.note("lost_data", name)
        shutil.rmtree(self.data / name)

    def close(self) -> None:
        """End all servers, and cut off what they write about each other's end."""
        sizes = {log: log.stat().st_size for log in self.folder.glob("*.log")}
        for process in self.running.values():
            process.kill()
        for process in self.running.values():
            process.wait()
        for log, size in sizes.items():
            os.truncate(log, size)

    def leader(self, other_than: str = "") -> str:
        """Return the leader as soon as there is one."""

        def find() -> str | None:
            for name in self.others(other_than):
                try:
                    if term := self.led_term(name):
                        time.sleep(1)  # a new leader can still tell the term of its last entry
                        term = self.led_term(name)
                except (OSError, HTTPException, LookupError, subprocess.SubprocessError):
                    continue
                if term:
                    assert self.leaders.setdefault(term, name) == name
                    return name
            return None

        return patiently(find)

    def others(self, name: str) -> list[str]:
        """Return the running servers except one."""
        return sorted(self.running.keys() - {name})

    def ask(self, name: str, path: str, body: object = None, **headers: str) -> Any:
        """Send a request to the HTTP interface of a server."""
        request = urllib.request.Request(
            f"http://{HOST}:{self.ports[name][0]}{path}",
            None if body is None else json.dumps(body).encode(),
            headers,
        )
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(request, timeout=5 if body is None else LONGEST_S) as response:
            return json.loads(response.read() or "{}")
