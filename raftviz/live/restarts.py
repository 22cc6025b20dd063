"""Start the servers of a real cluster again after their processes have ended."""

import time

from raftviz.live.admin import Unreachable, last_known_voters, read_voters, runs
from raftviz.live.cluster import LiveCluster, StoppedServer
from raftviz.live.replacement import replacement_advice
from raftviz.raft.addresses import name

_AFTER_CRASH_S = 2.0
"""The time after which a server starts again whose process has crashed."""

_LONGEST_PAUSE_S = 30.0
"""The longest time between two attempts to start a server that cannot use its disk."""

_CHECK_S = 1.0
"""The time between two checks whether a server that has lost its data is still a member."""


class Restarts:
    """Watches the processes of a cluster. Call ``check`` regularly.

    A crashed server starts again if ``after_crash`` is true. If a server cannot use its disk, for example because the
    disk is full, and ``after_error`` is true, the server starts again and again until it can. A server that has lost
    its data starts as soon as it is not a member any more. Then it can join the cluster as a new server. The messages
    contain ``how_to_replace``, see ``replacement_advice``.
    """

    def __init__(
        self,
        cluster: LiveCluster,
        *,
        after_crash: bool = True,
        after_error: bool = True,
        how_to_replace: str = "",
    ) -> None:
        self._cluster = cluster
        self._after_crash = after_crash
        self._after_error = after_error
        self._how_to_replace = how_to_replace
        self.lost: set[int] = set()
        """The members whose data is missing or damaged."""
        self._due_s: dict[int, float] = {}
        self._pause_s: dict[int, float] = {}
        """The time until the next attempt, for each server that cannot use its disk."""
        self._starting: set[int] = set()
        self._next_removed_s = 0.0
        """The time of the next attempt to start servers that are not members any more."""

    @property
    def is_waiting(self) -> bool:
        """Whether a server will start again."""
        return bool(self._due_s or self._starting)

    def check(self) -> list[str]:
        """Start the servers that are due. Return what has happened since the last call, as sentences."""
        messages = [self._handle(stopped) for stopped in self._cluster.take_stopped()]
        for server in self._removed():
            self._start(server)
        for server, due_s in list(self._due_s.items()):
            if time.monotonic() >= due_s:
                self._start(server)
        for server in list(self._starting):
            if runs(self._cluster.folder, server):
                self._starting.discard(server)
                self.lost.discard(server)
                self._pause_s.pop(server, None)
                messages.append(f"{name(server)} restarted.")
        return [message for message in messages if message]

    def _handle(self, stopped: StoppedServer) -> str:
        """Decide when a server starts again. Return a message, or an empty text after a failed attempt."""
        server = stopped.server
        self._starting.discard(server)
        message = f"{name(server)} stopped: {stopped.reason}."
        if stopped.is_lost:
            is_known = server in self.lost
            self.lost.add(server)
            folder = self._cluster.folder
            advice = replacement_advice(
                folder.path, last_known_voters(folder), sorted(self.lost), self._how_to_replace
            )
            return "" if is_known else f"{message} {advice}"
        if stopped.can_restart:
            if not self._after_crash:
                return message
            self._due_s[server] = time.monotonic() + _AFTER_CRASH_S
            return f"{message} It will restart in {_AFTER_CRASH_S:.0f} seconds."
        if not self._after_error:
            return message
        is_known = server in self._pause_s
        pause_s = self._pause_s.get(server, _AFTER_CRASH_S / 2) * 2
        self._pause_s[server] = min(pause_s, _LONGEST_PAUSE_S)
        self._due_s[server] = time.monotonic() + self._pause_s[server]
        return "" if is_known else f"{message} It will restart as soon as the problem is fixed."

    def _removed(self) -> list[int]:
        """Return the servers to start that have lost their data and are not members any more."""
        if not self.lost - self._starting or time.monotonic() < self._next_removed_s:
            return []
        self._next_removed_s = time.monotonic() + _CHECK_S
        try:
            voters = read_voters(self._cluster.folder)
        except Unreachable:
            return []
        return [server for server in self.lost - self._starting if server not in voters]

    def _start(self, server: int) -> None:
        self._due_s.pop(server, None)
        self._starting.add(server)
        self._cluster.start(server)
