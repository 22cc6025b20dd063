"""Run a real cluster for the window, and perform the actions of the user on it.

To start a process or to wait for its response takes time. This module does it in a background thread,
one task after the other, so that the window does not freeze.
"""

import contextlib
import json
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path
from queue import Empty, SimpleQueue
from threading import Thread

from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import US_PER_S
from raftviz.core.sim.world import World, new_history
from raftviz.live.admin import ask
from raftviz.live.cluster import LiveCluster, start_child
from raftviz.live.folder import Folder, create_or_open
from raftviz.live.replacement import replace_server
from raftviz.live.restarts import Restarts
from raftviz.live.temporary_folder import TemporaryFolder
from raftviz.raft.addresses import name
from raftviz.system.platforms.keyboard import native_keys

HOW_TO_REPLACE = native_keys("press Ctrl+P and choose “Replace servers without data”.")

_CHECK_S = 0.1
"""The time between two checks whether a replaced server has started."""


class BackgroundCluster:
    """Runs the cluster in the folder ``path``, or in a temporary folder that is deleted at the end.

    ``started`` is a future, which is done as soon as the processes exist. Its result is the folder of the
    cluster, or a FolderError. ``recording`` is the folder in which the servers record their events.
    """

    _folder: Folder
    _cluster: LiveCluster
    _clients: subprocess.Popen[str]
    _model: World
    """A simulated cluster, of which only the network is used.

    Each action on the network first changes this simulated network. Then the real links become equal to
    its links.
    """

    def __init__(self, settings: Settings, path: Path | None = None) -> None:
        self._temporary = TemporaryFolder()
        self.recording = self._temporary.path / "recording"
        self.recording.mkdir()
        self._problems: SimpleQueue[str] = SimpleQueue()
        self._messages: SimpleQueue[str] = SimpleQueue()
        self.lost: frozenset[int] = frozenset()
        """The members whose data is missing or damaged, see ``replace_lost``."""
        self._thread = ThreadPoolExecutor(1, "cluster")
        self.started = self._thread.submit(
            self._start, settings, path or self._temporary.path / "cluster"
        )

    def _submit(self, task: Callable[..., object], *arguments: object) -> None:
        self._thread.submit(task, *arguments).add_done_callback(self._note_problem)

    def _note_problem(self, task: "Future[object]") -> None:
        error = task.exception()
        if error is not None:
            self._problems.put(str(error))

    def problem(self) -> str:
        """Return the next error message that the user has not seen, or an empty text."""
        return _next(self._problems)

    def message(self) -> str:
        """Return the next message about stopped servers that the user has not seen, or an empty text."""
        return _next(self._messages)

    # Start and stop the processes

    def _start(self, settings: Settings, path: Path) -> Folder:
        folder = self._folder = create_or_open(path, settings)
        self._model = World.at(new_history(folder.settings))
        self._cluster = LiveCluster(folder, self.recording)
        self._cluster.__enter__()
        # The user restarts crashed servers.
        self._restarts = Restarts(self._cluster, after_crash=False, how_to_replace=HOW_TO_REPLACE)
        self._clients = start_child("client_process", str(path))
        Thread(target=self._report_client_errors, daemon=True).start()
        return folder

    def _report_client_errors(self) -> None:
        """Report the errors of the clients until their process ends.

        If nothing read these errors, the process would stop when the buffer of its output is full.
        """
        assert self._clients.stderr is not None
        with self._clients.stderr as errors:
            for line in errors:
                self._problems.put(line.strip())

    def close(self, *, wait: bool = False) -> None:
        """Stop the servers, and delete the temporary folder. By default, do not wait for this."""
        self._submit(self._end)
        self._thread.shutdown(wait=wait)

    def _end(self) -> None:
        if self.started.exception() is None:
            assert self._clients.stdin is not None
            with contextlib.suppress(OSError):  # the process has already ended
                self._clients.stdin.close()
            self._clients.wait()
            self._cluster.stop()
        self._temporary.delete()

    def check_servers(self) -> None:
        """Report stopped servers, and start those that can use their disks again. See ``message``."""
        self._submit(self._check_servers)

    def _check_servers(self) -> None:
        messages = self._restarts.check()
        # The window reads this value after it has received a message.
        self.lost = frozenset(self._restarts.lost)
        for message in messages:
            self._messages.put(message)

    def replace_lost(self) -> None:
        """Replace the servers that have lost their data by new members."""
        for server in sorted(self.lost):
            self._submit(self._replace, server)

    def _replace(self, server: int) -> None:
        replace_server(self._folder, server, self._wait_for_restart)
        self._messages.put(
            f"{name(server)} joined the cluster as a new member and has all the data."
        )

    def _wait_for_restart(self) -> None:
        self._check_servers()
        time.sleep(_CHECK_S)

    # Perform actions

    def perform(self, act: acts.Action, leader: int) -> None:
        """Perform an action in the background thread. ``leader`` is the leader that the action asks, or 0.

        The action must name its servers by their numbers, not by words such as ``leader``.
        """
        self._submit(self._perform, act, leader)

    def _perform(self, act: acts.Action, leader: int) -> None:
        match act:
            case acts.Crash(target=server):
                self._cluster.kill(int(server))
            case acts.Restart(target=server):
                self._cluster.start(int(server))
            case acts.Pause(target=server):
                self._cluster.pause(int(server))
                self._cluster.record_action(act)
            case acts.Resume(target=server):
                self._cluster.record_action(act)
                self._cluster.resume(int(server))
            case acts.Timeout(target=server) | acts.Compact(target=server):
                self._ask(int(server), act)
            case acts.ChangeMembers() | acts.SetLearners() | acts.TransferLeadership():
                self._ask(leader, act)
            case acts.Request(command=command):
                self._tell_clients(command)
            case acts.SetRequests(every_us=every_us):
                self._cluster.record_action(act)
                self._tell_clients(US_PER_S / every_us if every_us else 0)
            case _:
                self._change_network(act)

    def _ask(self, server: int, act: acts.Action) -> None:
        ask(self._folder, server, "act", action=act_to_text(act))

    def _change_network(self, act: acts.Action) -> None:
        record = perform(self._model, act)
        assert isinstance(record.event, ActionPerformed)
        if record.event.note:
            raise ValueError(f"The action had no effect: {record.event.note}.")
        # In the recording, a link must be cut after its last message, and repaired before the next one.
        if isinstance(act, acts.Heal | acts.Restore):
            self._cluster.record_action(act)
            self._cluster.change_links(self._model.network)
        else:
            self._cluster.change_links(self._model.network)
            self._cluster.record_action(act)

    def _tell_clients(self, task: str | float) -> None:
        """Send a command, or the number of requests per second, to the process of the clients."""
        assert self._clients.stdin is not None
        self._clients.stdin.write(f"{json.dumps(task)}\n")
        self._clients.stdin.flush()


def _next(texts: "SimpleQueue[str]") -> str:
    try:
        return texts.get_nowait()
    except Empty:
        return ""
