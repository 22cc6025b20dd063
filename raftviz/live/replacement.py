"""Replace a server whose data is missing or damaged.

Such a server has forgotten its votes and the entries that it has confirmed. If it continued, it could vote twice in
one term, or a majority could lose a committed entry. So it must leave the cluster, and then join it as a new member.
The new server has the same name, but an empty log.

``begin_again`` creates the data of the new server only after a leader of term T has confirmed the following:

1. The last committed configuration does not contain the server, and no change of the members is in progress.
2. The leader has committed an entry of term T, and a majority of the voters knows no higher term.

This is safe for the following reasons:

- *Votes up to term T:* The new server starts in term T, and has already given its vote to the leader of this term. So
  it never votes in a term in which the old server could have helped to elect a leader.
- *Votes in later terms:* The old server can have voted for a candidate in a term after T. Without the last committed
  entry, this candidate loses: each majority that contains the old server also contains a server with this entry, which
  refuses its vote. With this entry, the candidate does not count the old server, which is not a member.
- *Entries:* A leader forgets the match index of a server that leaves the cluster. When the new server joins, it receives
  the log like any other new member, before it can vote.
"""

import contextlib
import time
from collections.abc import Callable, Collection
from pathlib import Path

from raftviz.live import admin
from raftviz.live.database import (
    DatabaseError,
    DataLostError,
    read_database,
    replace_database,
)
from raftviz.live.folder import Folder
from raftviz.raft.addresses import name, names
from raftviz.raft.log import Log
from raftviz.raft.quorum import majority
from raftviz.raft.server import Persistent, Snapshot
from raftviz.raft.state_machine import Replica
from raftviz.system.terminal_command import terminal_command

_ELECTION_S = 5.0
"""How long ``replace_server`` waits until the cluster has a leader."""

_CHECK_S = 0.05
"""The time between two checks whether the cluster has a leader, or whether the new server runs."""


def replacement_advice(
    path: Path, voters: Collection[int], lost: Collection[int], how: str = ""
) -> str:
    """Say what the user can do if the data of the servers ``lost`` is missing or damaged.

    ``path`` is the folder of the cluster. ``how`` says how to replace servers, if not with a terminal command.
    """
    if len({*voters} - {*lost}) >= majority(len(voters)):
        commands = [terminal_command("replace", name(server), "--dir", path) for server in lost]
        how = how or f"run: {' && '.join(commands)}"
        return f"To replace {names(lost)}, {how}"
    copy = terminal_command("live", "--dir", f"{path}-copy", "--copy-from", path)
    return (
        "A majority of the members have lost their data, so this cluster can't work anymore. If you only "
        "moved the missing files, move them back. Otherwise, you can copy the remaining servers' data to a "
        f"new cluster, but the latest changes may be lost. To do that, run: {copy}"
    )


def remaining_data(folder: Folder) -> Persistent:
    """Return the data for a new cluster that continues with the newest log of a stopped cluster.

    This includes entries that may not be committed, because nothing shows which entries are. Raises DatabaseError if
    the cluster runs, or if no server has its data.
    """
    blank = folder.settings.options.blank
    states: list[Persistent] = []
    for server in folder.servers:
        with contextlib.suppress(DataLostError):
            states.append(read_database(folder.database_path(server), blank))
    if not states:
        raise DatabaseError(f"every server in {folder.path} has lost its data")
    newest = max(states, key=lambda state: (state.log.last_term, state.log.last_index))
    log = newest.log
    if not log.last_index:
        return Persistent()
    replica = blank if newest.snapshot is None else newest.snapshot.replica
    for entry in log:
        if entry.command is not None:
            replica, _ = replica.execute(entry.command)
    # The clients of the new cluster are others, so they need new sessions.
    snapshot = Snapshot(log.last_index, log.last_term, Replica(replica.machine))
    return Persistent(log.last_term, 0, Log((), log.last_index, log.last_term), snapshot)


def begin_again(folder: Folder, server: int, lost: DataLostError) -> None:
    """Create new data for a server that is not a member any more.

    ``lost`` is the exception that says what is wrong with the old data. If the server can still be a member, raise
    this exception again. The process of the old server must have ended.
    """
    try:
        leader = admin.status_of_leader(folder)
        if server in leader.voters or leader.members_change or not leader.has_committed:
            raise lost
        # Ask the voters after the leader. Otherwise, a newer leader could have added the server in the meantime.
        term = leader.current_term or 0
        confirmed = [voter for voter in leader.voters if _term_of(folder, voter) <= term]
    except admin.Unreachable:
        raise lost from None
    if len(confirmed) < majority(len(leader.voters)):
        raise lost
    blank = folder.settings.options.blank
    replace_database(folder.database_path(server), Persistent(term, leader.id), blank)


def _term_of(folder: Folder, server: int) -> float:
    """Return the current term of a server. If it does not respond, its term could be infinitely high."""
    with contextlib.suppress(admin.Unreachable):
        term = admin.status_of(folder, server).current_term
        if term is not None:
            return term
    return float("inf")


def replace_server(
    folder: Folder,
    server: int,
    wait: Callable[[], None] = lambda: time.sleep(_CHECK_S),
    timeout_s: float = 60.0,
) -> None:
    """Replace a server whose data is lost by a new member with the same name.

    The program that runs the cluster must start the removed server, see ``Restarts``. Until then, this function calls
    ``wait`` again and again. If a step fails, call this function again, and it continues.

    Raises ValueError if the data of the server is not lost, and Unreachable if the cluster has no leader, or if a step
    takes too long.
    """
    end_s = time.monotonic() + _ELECTION_S
    while not admin.find_leader(folder) and time.monotonic() < end_s:
        time.sleep(_CHECK_S)  # the lost server may have been the leader
    voters = admin.read_voters(folder)
    if server in voters:
        _check_lost(folder, server)
        admin.change_members(folder, [voter for voter in voters if voter != server], timeout_s)
    end_s = time.monotonic() + timeout_s
    while not admin.runs(folder, server):
        if time.monotonic() > end_s:
            raise admin.Unreachable(
                f"{name(server)} is no longer a member, but its new process didn't start within {timeout_s:g} seconds"
            )
        wait()
    admin.change_members(folder, [*voters, server], timeout_s)


def _check_lost(folder: Folder, server: int) -> None:
    """Raise ValueError if a server runs, or if its data is not lost."""
    if not admin.runs(folder, server):
        try:
            read_database(folder.database_path(server), folder.settings.options.blank)
        except DataLostError:
            return
        except DatabaseError as error:
            raise ValueError(str(error)) from None
    raise ValueError(f"{name(server)} hasn't lost its data, so it doesn't need to be replaced")
