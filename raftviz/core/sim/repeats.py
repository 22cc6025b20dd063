"""Finds the entries that a server has skipped, because its sessions recognized a repeated request (§8).

The log alone cannot tell this: a bug can execute a repeat, and the first request can be in a snapshot.
So each event in which a server may have skipped one is read once, when the stage first needs it.
"""

from bisect import bisect_left
from operator import itemgetter

from raftviz.core.sim.history import Branch, History, Moment
from raftviz.core.sim.host import Host
from raftviz.raft.log import Command
from raftviz.raft.server import Server
from raftviz.raft.state_machine import session_limit

_MOST_KEPT = 100
"""The number of a server's newest skipped entries that are remembered."""

_NEEDED = ("machine", "last_applied", "log", "clients", "language")


def skipped_indexes(moment: Moment, host: Host) -> tuple[int, ...]:
    """Return the indexes in a server's log that it has skipped since its last start, in ascending order."""
    server = host.server
    found = _skipped_before(moment.history, moment.branch, moment.count, host.id)
    return tuple([at for at in found if server.log.snapshot_index < at <= server.last_applied])


def skipped_with_compacted(moment: Moment, host: Host) -> tuple[int, ...]:
    """Return the ``skipped_indexes``, including those that a snapshot has replaced."""
    return _skipped_before(moment.history, moment.branch, moment.count, host.id)


def _skipped_before(history: History, branch: Branch, count: int, server: int) -> tuple[int, ...]:
    lines = [*branch.with_ancestors(count)]
    for line, end in reversed(lines):
        _read(history, line, end)
    return _noted(branch, count, server)


def _noted(branch: Branch, count: int, server: int) -> tuple[int, ...]:
    for line, end in branch.with_ancestors(count):
        changes = line.skips.get(server, [])
        if at := bisect_left(changes, end, key=itemgetter(0)):
            return changes[at - 1][1]
    return ()


def _read(history: History, branch: Branch, count: int) -> None:
    """Note the skipped entries in the events of a branch that have not been read yet."""
    unread = branch.possible_skips
    while unread and unread[0] < count:
        number = unread.popleft()
        record = branch[number]
        before, after = record.before, record.after
        if not (isinstance(before, Host) and isinstance(after, Host)):
            continue
        applied = before.server.last_applied
        found = (
            skipped_between(before.server, after.server)
            if before.unknown.isdisjoint(_NEEDED)
            else []
        )
        if found:
            from raftviz.raft.variants import VARIANTS  # noqa: PLC0415 - slow to import, and rarely needed

            bugs = history.network_at(branch, number).variants_of(after.id)
            if any(bug in VARIANTS and VARIANTS[bug].rule == "execute" for bug in bugs):
                found = []
        if found or after.server.last_applied < applied:
            earlier = _noted(branch, number, after.id)
            kept = [at for at in earlier if at <= after.server.last_applied]
            change = number, tuple([*kept, *found][-_MOST_KEPT:])
            branch.skips.setdefault(after.id, []).append(change)


def skipped_between(before: Server, after: Server) -> list[int]:
    """Return the repeats among the entries that a server applied in one event, if they had no effect."""
    entries = after.log.slice_with_compacted(before.last_applied + 1, after.last_applied)
    replica, found = before.replica, []
    commands = [(entry.index, entry.command) for entry in entries if entry.command]
    for index, command in commands:
        if is_repeat(command, replica.sessions.get(command.session_key)):
            found.append(index)
        replica, _ = replica.execute(command)
    return found if found and replica.values == after.replica.values else []


def is_repeat(command: Command, session: tuple[int, str] | None) -> bool:
    """Return whether a session shows that a command was already executed."""
    if session is None or not command.client or session_limit(command.text):
        return False
    return command.serial <= session[0]
