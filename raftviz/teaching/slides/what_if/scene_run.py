"""A copy of a run that is simulated scene by scene, with a text for each scene."""

from raftviz.core.explain.harms.visible_harm import visible_harm
from raftviz.core.properties.properties import Property
from raftviz.core.session.background_run import BackgroundRun
from raftviz.core.session.detour import checked_past
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.clients.confirmations import entries_with
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.repeats import skipped_with_compacted
from raftviz.core.sim.world import World
from raftviz.raft.log import Command
from raftviz.raft.sentences import capitalized


class SceneRun(BackgroundRun):
    """Continues the position ``start`` in a copy of its history, which a session can show."""

    def __init__(self, start: Moment) -> None:
        self.start = start
        checker = checked_past(start)
        super().__init__(World.at(checker.history, time_us=start.time_us, watcher=checker), checker)
        self.is_whiteboard = start.network.is_whiteboard
        self._moments = [self.world.moment]
        self.texts: list[str] = []

    @property
    def stops(self) -> list[Cursor]:
        """The start, and the end of each of the ``texts``."""
        return [Cursor(at.branch, at.count, at.time_us) for at in self._moments]

    @property
    def harms(self) -> tuple[Property, ...]:
        """The property that the scenes have violated, if a passenger can see the harm."""
        new = [found for found in self.checker.violations if found.event >= self.start.count]
        harm = visible_harm(self._moments[-1], new)
        return (harm.violated,) if harm else ()

    def end_scene(self, clause: str) -> None:
        """Make a scene of the events since the previous one, if there are any."""
        before, after = self._moments[-1], self.world.moment
        if after.count > before.count:
            self.texts.append(f"{capitalized(clause)}.")
            self._moments.append(after)

    def extend_scene(self) -> None:
        """Add the events since the last scene to this scene."""
        self._moments[-1] = self.world.moment

    def merge_scenes(self, text: str) -> None:
        """If there are several scenes so far, make them one."""
        if self.texts[1:]:
            self.texts = [text]
            del self._moments[1:-1]

    def has_role(self, server: int, role: type) -> bool:
        """Return whether a server is running, and has this role."""
        host = self.world.hosts[server]
        return host.is_up and isinstance(host.server.role, role)

    def executions(self, command: Command, host: Host) -> tuple[int, int]:
        """Return how often a server has executed a command, and how often it has skipped it."""
        indexes = (entry.index for entry in entries_with(command, host))
        applied = {index for index in indexes if index <= host.server.last_applied}
        skipped = applied.intersection(skipped_with_compacted(self.world.moment, host))
        return len(applied - skipped), len(skipped)

    def name(self, address: int) -> str:
        """Return the name of a server or a client. A new client gets its name with its first booking."""
        return self.world.moment.naming.name(address)
