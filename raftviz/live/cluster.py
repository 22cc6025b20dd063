"""Start, stop and kill the processes of a real cluster."""

import contextlib
import signal
import subprocess
import time
from pathlib import Path
from typing import BinaryIO

import attrs

from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.sim.actions.types import Action
from raftviz.core.sim.links.network import Network
from raftviz.live import event_file as events
from raftviz.live.admin import Unreachable, ask, last_known_voters
from raftviz.live.event_file import DiskState, EventWriter, delete_events, has_events, now_us
from raftviz.live.folder import Folder
from raftviz.live.replacement import replacement_advice
from raftviz.live.server_process import DATA_LOST, FAILED
from raftviz.raft.addresses import name
from raftviz.raft.quorum import majority
from raftviz.raft.server import Persistent
from raftviz.resources import PACKAGE_FOLDER
from raftviz.system.platforms.pausing import PauseSwitch, own_group
from raftviz.system.platforms.python_command import python_command

_START_S = 10
"""How long a pause waits for a server that is starting."""

_STOP_S = 10
"""If a server does not stop within this time, its process is killed."""


class ClusterError(Exception):
    """The cluster could not start. The message says why."""


@attrs.frozen
class StoppedServer:
    """A server whose process has ended, although this program has not stopped it.

    ``can_restart`` is False if the server cannot use its disk. After a restart, it would stop again. If the reason is
    that its data is missing or damaged, ``is_lost`` is true.
    """

    server: int
    reason: str
    can_restart: bool
    is_lost: bool = False


class LiveCluster:
    """The processes of all servers. A ``with`` statement starts them, and stops them at the end.

    ``recording`` is the folder in which the servers record their events, or None to record nothing.
    ``synchronous`` is False only in benchmarks: then the servers do not write to their disks. If another
    program already runs the cluster, the start raises FolderError.
    """

    def __init__(
        self, folder: Folder, recording: Path | None = None, *, synchronous: bool = True
    ) -> None:
        self.folder = folder
        self.recording = recording
        self._synchronous = synchronous
        self._processes: dict[int, subprocess.Popen[str]] = {}
        self._switches: dict[int, PauseSwitch] = {}
        self._last_number = 0
        self._lock: BinaryIO | None = None
        self._stopped: list[StoppedServer] = []
        """The servers that have stopped before there was a leader."""
        self._process_numbers: dict[int, int] = {}
        """The number of the latest process of each server. Each new process gets the next number."""
        if recording is not None:
            delete_events(recording)
        # In the names of event files, process 0 of server 0 stands for this program.
        self._own_events = EventWriter(None if recording is None else recording / "000000-0")

    def __enter__(self) -> "LiveCluster":
        try:
            for server in self.folder.servers:
                self.start(server)
        except BaseException:
            self.stop()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    @property
    def is_running(self) -> bool:
        """Whether the process of at least one server has not ended yet."""
        return bool(self._processes)

    def start(self, server: int) -> None:
        """Start the process of a server. Raises ClusterError if the system does not allow this."""
        if self._lock is None:
            self._lock = self.folder.lock()
            # An earlier program can have cut links, and then ended without repairing them.
            self.folder.write_links(Network(self.folder.settings.quality))
        self._last_number += 1
        self._process_numbers[server] = self._last_number
        file = ""
        if self.recording is not None:
            file = str(self.recording / f"{self._last_number:06d}-{server}")
        sync = "sync" if self._synchronous else "fast"
        try:
            process = start_child("server_process", str(self.folder.path), str(server), file, sync)
        except OSError as error:
            raise ClusterError(f"can't start {name(server)}'s process: {error.strerror}") from None
        self._processes[server] = process
        self._switches[server] = PauseSwitch(process, lambda: self._pid_of(server))

    def _pid_of(self, server: int) -> int:
        """Ask a server for the id of its process. If it is starting, wait for it. Raises Unreachable."""
        end = time.monotonic() + _START_S
        while True:
            try:
                return int(ask(self.folder, server, "status")["pid"])
            except Unreachable:
                if time.monotonic() > end or self._processes[server].poll() is not None:
                    raise
                time.sleep(0.05)

    def wait_for_leader(self, timeout_s: float = 120.0) -> int:
        """Wait until one server is the leader, and all others run or have stopped. Return the leader.

        ``take_stopped`` then returns the servers that have stopped. Raises ClusterError if too few servers run, or if
        there is no leader after ``timeout_s`` seconds. On a busy computer, a process can need half a minute to start.
        """
        end = time.monotonic() + timeout_s
        while time.monotonic() < end:
            self._stopped += self._take_ended()
            with contextlib.suppress(Unreachable):
                roles = {
                    server: ask(self.folder, server, "status")["role"] for server in self._processes
                }
                for server, role in roles.items():
                    if role == "leader":
                        return server
                if self._stopped:
                    self._check_majority()
            time.sleep(0.05)
        raise ClusterError(f"the cluster still has no leader after {timeout_s:.0f} seconds")

    def _check_majority(self) -> None:
        """Raise ClusterError if the servers that run cannot elect a leader."""
        voters = last_known_voters(self.folder)
        if sum(voter in self._processes for voter in voters) >= majority(len(voters)):
            return
        reasons = "; ".join(
            f"{name(stopped.server)} couldn't start: {stopped.reason}" for stopped in self._stopped
        )
        advice = "A majority of the members must be running"
        if lost := [stopped.server for stopped in self._stopped if stopped.is_lost]:
            advice = replacement_advice(self.folder.path, voters, lost)
        raise ClusterError(f"{reasons}. {advice}")

    def kill(self, *servers: int) -> None:
        """Kill the processes of one or more servers at the same time."""
        now = now_us()
        killed = {s: self._processes.pop(s) for s in servers if s in self._processes}
        for process in killed.values():
            process.kill()
        for server, process in killed.items():
            _output_of(process)
            self._record_end(server, now)

    def pause(self, server: int) -> None:
        """Pause the process of a server."""
        if server in self._processes:
            self._switches[server].pause()

    def resume(self, server: int) -> None:
        """Let a paused process continue."""
        if server in self._processes:
            self._switches[server].resume()

    def _record_end(self, server: int, time_us: int) -> None:
        """Record that the process of a server has ended."""
        del self._switches[server]
        self._own_events.add((events.KILLED, time_us, server, self._process_numbers[server]))
        self._own_events.flush()

    def _record_missing_start(self, server: int) -> None:
        """If a server has never started, record an empty server, because the history contains all servers."""
        if self.recording is None or has_events(self.recording, server):
            return
        writer = EventWriter(self.recording / f"{self._process_numbers[server]:06d}-{server}")
        now = now_us()
        writer.add((events.STARTED, now, now, now, DiskState.of(Persistent())))
        writer.close()

    def take_stopped(self) -> list[StoppedServer]:
        """Return the servers whose processes have ended by themselves since the last call."""
        stopped, self._stopped = [*self._stopped, *self._take_ended()], []
        return stopped

    def _take_ended(self) -> list[StoppedServer]:
        ended = [
            server for server, process in self._processes.items() if process.poll() is not None
        ]
        for server in ended:
            self._record_missing_start(server)
            self._record_end(server, now_us())
        return [_why_stopped(server, self._processes.pop(server)) for server in ended]

    def change_links(self, network: Network) -> None:
        """Cut, repair or slow down the real links, so that they are like those in ``network``."""
        self.folder.write_links(network)
        for server in self._processes:
            with contextlib.suppress(Unreachable):
                ask(self.folder, server, "read links")

    def record_action(self, act: Action) -> None:
        """Record an action of the user, so that the history of the cluster contains this action."""
        self._own_events.add((events.ACTED, now_us(), act_to_text(act)))
        self._own_events.flush()

    def stop(self) -> None:
        """Stop all servers."""
        for server, process in self._processes.items():
            self.resume(server)
            assert process.stdin is not None
            with contextlib.suppress(OSError):  # the process has already ended
                process.stdin.close()
        for process in self._processes.values():
            try:
                process.wait(_STOP_S)
            except subprocess.TimeoutExpired:
                process.kill()
            _output_of(process)
        self._processes.clear()
        self._switches.clear()
        self._own_events.close()
        if self._lock is not None:
            self._lock.close()
            self._lock = None


def _output_of(process: subprocess.Popen[str]) -> str:
    """Wait until a process has ended, and return its error messages."""
    with process:
        assert process.stderr is not None
        return process.stderr.read()


def _why_stopped(server: int, process: subprocess.Popen[str]) -> StoppedServer:
    lines = _output_of(process).strip().splitlines()
    code = process.returncode
    if code < 0:
        return StoppedServer(server, f"it was killed by {signal.Signals(-code).name}", True)  # noqa: FBT003
    reason = lines[-1] if lines else f"it exited with code {code}"
    return StoppedServer(server, reason, code not in (FAILED, DATA_LOST), code == DATA_LOST)


# Start processes of raftviz.live

_PROGRAM = """
import sys
sys.stderr.reconfigure(encoding="utf-8", errors="backslashreplace")
sys.path.insert(0, sys.argv[1])
import raftviz
del sys.path[0]
from importlib import import_module
import_module(sys.argv[2]).main(sys.argv[3:])
"""
"""The Python code of the new process. It calls the function ``main`` of a module.

The first argument is the folder that contains the package ``raftviz``, so that both processes use the
same code. Error messages use UTF-8, because the usual encoding of Windows lacks letters that paths can contain.
"""


def start_child(module: str, *arguments: str) -> subprocess.Popen[str]:
    """Start a process that calls the function ``main`` of a module in ``raftviz.live``.

    The module must end when its standard input ends. This happens when the current process ends.
    """
    return subprocess.Popen(
        python_command(
            "-c",
            _PROGRAM,
            str(PACKAGE_FOLDER.parent),
            f"raftviz.live.{module}",
            *arguments,
        ),
        stdin=subprocess.PIPE,
        stderr=subprocess.PIPE,
        encoding="utf-8",
        errors="replace",
        # Ctrl+C in the terminal goes only to this process, which then stops its children.
        **own_group(),
    )
