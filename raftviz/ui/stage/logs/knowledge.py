"""What a row shows of its server's knowledge: the commit index, and the values of the state machine."""

from heapq import nsmallest

from raftviz.core.sim.host import CRASHED, Host, shown_log
from raftviz.core.sim.secrecy import Secrecy
from raftviz.raft.extensions.leader_tasks import PendingRead
from raftviz.raft.server import Follower, FollowerRead, Leader, Server
from raftviz.system.text_rules import for_display
from raftviz.ui.stage.model.state import StageState

_MOST_VALUES = 2

READ_WAITS = "a read waits"
READ_INDEX = "read index: #{}"
AWAITS_READ_INDEX = "waits for a read index"
AWAITS_MAJORITY = "waits for a majority"
AWAITS_APPLY = "waits to apply #{}"


def shows_knowledge(state: StageState) -> bool:
    """Return whether tiles are solid or pale. An open question can build on a commit, and ask who knows of it."""
    secrecy = state.moment.secrecy
    is_asked_later = secrecy.hides_conclusions and "commit_index" in secrecy.withheld
    is_asked = secrecy.shows_only_facts or is_asked_later
    return "commit_index" in state.details or ("commits" in state.details and not is_asked)


def known_commit(state: StageState, host: Host) -> int | None:
    """Return the commit index of a server, or None if it is hidden or not recorded. Students know their own."""
    is_own = host.id == state.moment.secrecy.staging.own_server and "commits" in state.details
    if not (is_own or shows_knowledge(state)) or "commit_index" in host.unknown:
        return None
    if host.status is CRASHED:
        # A crash erases the commit index, but a snapshot contains only committed entries (§7).
        return 0 if "entries" in host.unknown else shown_log(host).snapshot_index
    return host.server.commit_index


def shows_values(state: StageState) -> bool:
    """Return whether the values matter: for the harm, for reads that avoid the log, or for a lesson's step."""
    if state.harm.values:
        return True
    if state.setting.around.cluster.options.reads != "log" and not state.moment.secrecy.hides_terms:
        return True
    return "commit_index" in state.moment.secrecy.given


def value_lines(host: Host, key: str) -> tuple[str, ...]:
    """Return the value of ``key`` on a server, such as “x is 1”. Without a key, return the first values."""
    if "replica" in host.unknown:
        return ()
    values = host.server.replica.values
    if host.status is CRASHED or not (values or key):
        return ("–",)
    if key:
        return (for_display(f"{key} is {values[key]}" if key in values else f"no {key}"),)
    names = nsmallest(_MOST_VALUES, values)
    lines = [for_display(f"{name} is {values[name]}") for name in names]
    if len(values) > _MOST_VALUES:
        lines[-1] += " …"
    return tuple(lines)


def read_indexes(state: StageState) -> dict[int, int]:
    """Return the read index of each server at which a read waits. An open question hides them."""
    if state.setting.around.cluster.options.reads == "log" or state.moment.secrecy.shows_only_facts:
        return {}
    return {
        server: read.index
        for server, host in state.cluster.hosts.items()
        if host.is_up and (read := waiting_read(host.server)) and read.index
    }


def waiting_read(server: Server) -> PendingRead | FollowerRead | None:
    """Return the server's oldest unanswered read, or None."""
    role = server.role
    if type(role) is Leader and role.tasks.reads:
        return role.tasks.reads[0]
    return role.reads[0] if type(role) is Follower and role.reads else None


def read_words(server: Server, secrecy: Secrecy) -> tuple[str, ...]:
    """Return the read index of the server's oldest unanswered read, and what this read waits for."""
    if (read := waiting_read(server)) is None:
        return ()
    if secrecy.shows_only_facts:
        return (READ_WAITS,)
    index = read.index
    if index is None:
        return (AWAITS_READ_INDEX,)
    awaited = AWAITS_APPLY.format(index) if server.last_applied < index else AWAITS_MAJORITY
    return READ_INDEX.format(index), awaited
