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


def waiting_reads(server: Server) -> tuple[PendingRead | FollowerRead, ...]:
    """Return the server's unanswered reads, the oldest first."""
    role = server.role
    if type(role) is Leader:
        return role.tasks.reads
    return role.reads if type(role) is Follower else ()
