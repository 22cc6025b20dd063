"""How a leader begins its term and sends heartbeats (§5.2).

Its other rules in Figure 2 are in ``client_commands``, ``replication_requests``, ``replication_responses`` and
``commit``, in this order.
"""

from msgspec.structs import replace

from raftviz.raft import narration
from raftviz.raft.apply import apply_committed
from raftviz.raft.cluster import Cluster
from raftviz.raft.commit import advance_commit_index, has_missed_commit
from raftviz.raft.log import Entry
from raftviz.raft.messages import Outgoing
from raftviz.raft.reasons import RESEND_ENTRIES, Because, explain
from raftviz.raft.replication_requests import send_to, with_all_batched
from raftviz.raft.server import PROBING, Leader, Server
from raftviz.raft.transition import HEARTBEAT, Transition


def become_leader(cluster: Cluster, server: Server, because: Because) -> Transition:
    """Make a candidate the leader after it has won its election, and send the first heartbeats (§5.2).

    If the option ``no_op`` is enabled, the leader also appends an entry without a command. Committing
    this entry also commits all earlier entries (§5.4.2, §8).
    """
    log = server.log
    server = server.with_log(cluster.rules.log_with_new_leader(server, server.id))
    because += narration.entries_given_up(server, log, server.id)
    others = cluster.others(server)
    first = cluster.rules.next_index_at_start(server.log)
    log = server.log
    if cluster.rules.begins_with_no_op(cluster.options.no_op):
        log = log.append((Entry(log.last_index + 1, server.current_term),))
    role = Leader(
        next_index=dict.fromkeys(others, first),
        # The leader's own log is already on its disk, because a candidate writes its log to disk
        # before it requests votes.
        match_index=dict.fromkeys(cluster.configuration_of(server).members, 0)
        | {server.id: server.log.last_index},
        # Until a follower accepts a request, send it only one request at a time. The first accepted
        # request shows up to which entry the logs match.
        flow=dict.fromkeys(others, PROBING),
        batched=log.last_index,
    )
    server = replace(server, role=role, log=log)
    server, messages = send_to(cluster, server, others, heartbeat=True)
    return Transition(server, because, messages, HEARTBEAT)


def resend_entries(cluster: Cluster, server: Server) -> Transition:
    """Count all requests without a response as lost, and send each follower what it may lack (§5.3)."""
    role = server.as_leader
    flow = {
        follower: replace(window, overdue=window.in_flight[0]) if window.in_flight else window
        for follower, window in role.flow.items()
    }
    sent = send_heartbeats(cluster, server.with_role(replace(role, flow=flow)))
    return replace(sent, because=explain(RESEND_ENTRIES, server.id) + sent.because[1:])


def send_heartbeats(cluster: Cluster, server: Server) -> Transition:
    """Send heartbeats to all followers. If a request with entries was lost, send the entries again (§5.3)."""
    answers: Outgoing = ()
    # If the state machine could not execute a committed command earlier, try again now.
    if server.last_applied < server.commit_index:
        server, answers = apply_committed(cluster, server, server.commit_index)
    server = with_all_batched(server)
    role = server.as_leader
    to = cluster.rules.heartbeat_to(role, cluster.others(server))
    server, messages = send_to(cluster, server, to, heartbeat=True)
    because = narration.heartbeats_sent(server.id, server.current_term)
    # The next response makes up for a missed commit. But if no follower responds, it may never come.
    if has_missed_commit(cluster, server) and all(flow.in_flight for flow in role.flow.values()):
        committed = advance_commit_index(cluster, server, because, answers + messages)
        return replace(committed, timer=HEARTBEAT)
    return Transition(server, because, answers + messages, HEARTBEAT)
