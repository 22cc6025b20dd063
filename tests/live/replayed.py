"""Compute the history of a real cluster after it has stopped, and compare it with its disks."""

from pathlib import Path

from raftviz.core.properties.checker import Checker
from raftviz.core.sim.settings import Settings
from raftviz.live.database import Database
from raftviz.live.event_file import EventFileReader
from raftviz.live.folder import Folder
from raftviz.live.replay import LiveWorld, read_beginning


def replayed(settings: Settings, recording: Path) -> tuple[LiveWorld, Checker]:
    """Compute the complete history from the recorded events, and check the properties of Raft.

    If a server has recorded its state, the history is compared with this state.
    """
    reader = EventFileReader(recording)
    try:
        beginning = read_beginning(settings, reader)
        assert beginning is not None, "not all servers have started"
        checker = Checker(beginning.history)
        world = LiveWorld(beginning, reader, checker)
        world.finish()
    finally:
        reader.close()
    return world, checker


def wrong_disks(folder: Folder, world: LiveWorld) -> list[int]:
    """Return the servers whose databases do not contain the data that they have according to the history."""
    wrong = []
    for server in folder.servers:
        database = Database(folder.database_path(server), folder.settings.options.blank)
        database.close()
        disk = world.hosts[server].disk
        possible = [disk.durable, *(write.persistent for write in disk.writes)]
        if server in world.interrupted:
            possible.append(world.interrupted[server])
        if database.saved not in possible:
            wrong.append(server)
    return wrong
