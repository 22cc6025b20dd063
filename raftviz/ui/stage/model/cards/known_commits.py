"""What a row shows of its server's knowledge: the commit index, and the reads that wait."""

from raftviz.core.sim.host import CRASHED, Host, shown_log
from raftviz.raft.extensions.leader_tasks import PendingRead
from raftviz.raft.server import Follower, FollowerRead, Leader, Server
from raftviz.ui.stage.model.state import StageState


def known_commit(state: StageState, host: Host) -> int | None:
    """Return the commit index of a server, or None if it is hidden or not recorded."""
    if not state.moment.secrecy.shows_known_commits or "commit_index" in host.unknown:
        return None
    if host.status is CRASHED:
        # A crash erases the commit index, but a snapshot contains only committed entries (§7).
        return 0 if "entries" in host.unknown else shown_log(host).snapshot_index
    return host.server.commit_index


def read_indexes(state: StageState) -> dict[int, int]:
    """Return the read index of each server at which a read waits. An open question hides them."""
    if (
        state.setting.around.cluster.options.reads == "log"
        or state.moment.secrecy.hides_explanations
    ):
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
