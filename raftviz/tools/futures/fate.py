"""Decide whether a followed log entry or command survives a future."""

from collections.abc import Iterator

from raftviz.core.properties.check_context import log_holds
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import State
from raftviz.core.sim.world import World
from raftviz.raft.log import Command, Log
from raftviz.tools.futures.outcome import FollowedFate
from raftviz.tools.futures.question import FollowedCommand, FollowedEntry

Followed = FollowedEntry | FollowedCommand


def entries_at(state: State, followed: Followed) -> set[FollowedEntry]:
    """Return the followed entry, or all entries that contain the followed command."""
    if isinstance(followed, FollowedEntry):
        return {followed}
    logs = (host.server.log for host in state.hosts.values())
    return {entry for log in logs for entry in new_entries(Log(), log, followed)}


def new_entries(old: Log, new: Log, followed: FollowedCommand) -> Iterator[FollowedEntry]:
    """Yield the entries with the followed command that only the ``new`` log contains."""
    for entry in new.slice_with_compacted(old.last_common_index(new) + 1, new.last_index):
        if entry.command is not None and _is_followed(entry.command, followed):
            yield FollowedEntry(entry.index, entry.term)


def fate_of(world: World, followed: Followed, entries: set[FollowedEntry]) -> FollowedFate:
    """Return the present fate of an entry or a command. ``entries`` are all entries that have contained it."""
    fates = {_fate_of_entry(world, entry) for entry in entries}
    if isinstance(followed, FollowedCommand):
        operations = (client.operation for client in world.clients.values())
        if any(
            operation is not None and _is_followed(operation.command, followed)
            for operation in operations
        ):
            fates.add(FollowedFate.UNDECIDED)  # the client repeats its request
        elif not entries and world.branch.committed(len(world.branch)).has_command(followed.text):
            fates.add(FollowedFate.COMMITTED)  # a snapshot has replaced the entry
    return next((fate for fate in FollowedFate if fate in fates), FollowedFate.LOST)


def _is_followed(command: Command, followed: FollowedCommand) -> bool:
    if followed.client:
        return (command.client, command.serial) == (followed.client, followed.serial)
    return command.text == followed.text


def _fate_of_entry(world: World, entry: FollowedEntry) -> FollowedFate:
    index, term = entry.index, entry.term
    hosts = world.hosts.values()
    logs = (log for host in hosts for log in (host.server.log, host.disk.durable.log))
    if not any(log_holds(log, index, term) for log in logs):
        return FollowedFate.LOST
    committed = world.branch.committed(len(world.branch))
    if committed.event_of(index, term) is None:
        return FollowedFate.LOST if committed.last_index >= index else FollowedFate.UNDECIDED
    # After a bug or the loss of a disk, the newest leader can lack a committed entry.
    leader = leader_of(world.hosts)
    if leader is None or any(h.server.current_term > leader.server.current_term for h in hosts):
        return FollowedFate.COMMITTED
    return (
        FollowedFate.COMMITTED if log_holds(leader.server.log, index, term) else FollowedFate.LOST
    )
