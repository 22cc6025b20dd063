"""The decisions about repeated requests (§8), reads (dissertation §6.4) and snapshots (§7).

Each function gets the server ``me`` before a message, and the transition ``raft`` in which the algorithm has
handled this message. It yields one decision or none.
"""

from collections.abc import Iterator

from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.decisions.decision import NO, YES, YOU, YOUR, OpenDecision
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.quorum_counts import Counted, count_quorum
from raftviz.raft.addresses import Naming
from raftviz.raft.cluster import Cluster
from raftviz.raft.messages import AppendEntriesResponse, InstallSnapshotRequest
from raftviz.raft.quorum import Configuration
from raftviz.raft.rules import execute
from raftviz.raft.sentences import say
from raftviz.raft.server import Leader, Server
from raftviz.raft.state_machine import SESSION_EXPIRED, session_limit
from raftviz.raft.transition import Transition


def about_execution(
    flight: Flight, me: Server, members: Configuration, raft: Transition, naming: Naming
) -> Iterator[OpenDecision]:
    """Yield whether the server executes the last command that the message lets it apply."""
    applied = raft.server.log.slice_with_compacted(me.last_applied + 1, raft.server.last_applied)
    commands = [(entry.index, entry.command) for entry in applied if entry.command]
    if not commands:
        return
    (*earlier, (index, command)), replica = commands, me.replica
    for _, other in earlier:
        replica, _ = execute(replica, other)
    after, result = execute(replica, command)
    if not command.client or session_limit(command.text) or result == SESSION_EXPIRED:
        return
    sessions = {key: serial for key, (serial, _) in replica.sessions.items()}
    last = sessions.get(command.session_key, 0)
    if after.sessions[command.session_key][0] == last:
        right, case, done = NO, d.REPEATED_REQUEST, f"already executed that client's request {last}"
    else:
        right, case = YES, d.NEW_REQUEST
        done = (
            f"only executed that client's requests up to number {last}"
            if last
            else "never executed a request from that client"
        )
    clause = say(
        "{index:entry} was request {serial} from its client, and {you} had {done}",
        index=index,
        serial=command.serial,
        you=YOU,
        done=done,
    )
    execution = d.DueCommand(index, command, sessions, len(earlier), naming)
    yield OpenDecision(
        d.EXECUTE, flight, me, members, (YES, NO), right, case, clause, execution=execution
    )


def about_read(
    flight: Flight, me: Server, cluster: Cluster, raft: Transition
) -> Iterator[OpenDecision]:
    """Yield whether a follower's response lets a leader answer its oldest read."""
    response, after = flight.message, raft.server
    if not (isinstance(me.role, Leader) and isinstance(after.role, Leader) and me.role.tasks.reads):
        return
    if not isinstance(response, AppendEntriesResponse) or response.term != me.current_term:
        return
    pending, rounds = me.role.tasks.reads[0], me.role.tasks.confirmed
    confirmed = frozenset(server for server in rounds if rounds[server] >= pending.round)
    read = d.WaitingRead(pending, confirmed, response.round >= pending.round, after.last_applied)
    agreed = {me.id, *confirmed, *([flight.source] if read.is_fresh else [])}
    count = count_quorum(cluster, me, Counted.READ, pending.round, agreed=agreed)
    leadership = say(
        "{servers} had confirmed {your} <term> since the read arrived ({majority})",
        servers=d.agreeing_servers(count),
        your=YOUR,
        majority=d.majority_words(count),
    )
    if pending not in after.role.tasks.reads:
        right, case = YES, d.READ_CONFIRMED
        template = "{leadership}, and {you} had applied everything up to the read index ({index})"
    elif count.is_reached:
        right, case = NO, d.READ_BEHIND
        template = "the read index was {index}, but {you} hadn't applied {index:entry} yet"
        if after.log.term_at(after.commit_index) != me.current_term:
            template = (
                "{you} hadn't committed an entry from the current <term> yet, so {you} couldn't know which "
                "entries were committed"
            )
    else:
        right, case = NO, d.READ_UNCONFIRMED
        template = "only {leadership}" if count.agreed else "{leadership}"
    clause = say(template, leadership=leadership, you=YOU, your=YOUR, index=pending.index)
    yield OpenDecision(d.READ, flight, me, count.members, (YES, NO), right, case, clause, read=read)


def about_snapshot(
    flight: Flight, me: Server, members: Configuration, raft: Transition
) -> Iterator[OpenDecision]:
    """If a server installs a snapshot that ends within its log, yield whether the later entries stay."""
    request, after = flight.message, raft.server
    assert isinstance(request, InstallSnapshotRequest)
    index = request.last_included_index
    if not me.commit_index < index == after.commit_index < me.log.last_index:
        return
    right, case = (YES, d.SNAPSHOT_MATCHES) if len(after.log) else (NO, d.SNAPSHOT_CONFLICTS)
    clause = say(
        "the snapshot ended with {index:entry} from <term> {term}, {conjunction} {your} {index:entry} was "
        "from {my_term}",
        index=index,
        term=request.last_included_term,
        conjunction="and" if right else "but",
        your=YOUR,
        my_term="the same term" if right else f"term {me.log.term_at(index)}",
    )
    yield OpenDecision(d.KEEP, flight, me, members, (YES, NO), right, case, clause)
