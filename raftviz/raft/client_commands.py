"""What a server does with the commands of clients: a leader appends them and sends them on (§5.3, §8)."""

from msgspec.structs import replace

from raftviz.raft import narration
from raftviz.raft import reasons as why
from raftviz.raft.cluster import Cluster
from raftviz.raft.log import Entry
from raftviz.raft.messages import ClientRequest, ClientResponse, NotLeader, Outgoing
from raftviz.raft.reasons import explain
from raftviz.raft.replication_requests import send_to, with_all_batched
from raftviz.raft.server import Leader, Server, WaitingClient
from raftviz.raft.state_machine import passenger_of, session_limit
from raftviz.raft.transition import Transition, without_messages


def accept_command(cluster: Cluster, server: Server, request: ClientRequest) -> Transition:
    """Append a client's command to the log, and send it to the followers (§5.3, §8).

    If this server is not the leader, tell the client which server is the leader.
    """
    command, role = request.command, server.role
    if not isinstance(role, Leader):
        redirect = NotLeader(command.serial, server.leader_id)
        answers: Outgoing = ((command.client, redirect),) if command.client else ()
        because = explain(why.SEND_TO_LEADER, server.id, leader=server.leader_id)
        return Transition(server, because, answers)
    index = server.log.last_index + 1
    result = "ok"
    if session_limit(command.text):
        session = cluster.rules.session_id(index, command.client)
        command, result = replace(command, session=session), str(session)
    entry = Entry(index, cluster.rules.entry_term(server.current_term, command), command)
    log = server.log.append((entry,))
    answers = ()
    # Usually, the response must wait until the entry is committed. Otherwise, a later leader could
    # replace an entry whose client believes that its command was executed.
    if cluster.rules.may_answer(index, server.commit_index):
        if passenger_of(command.text):  # A ticket names the seat that the leader's log promises.
            result = _expected_result(server.with_log(log))
        answers = ((command.client, ClientResponse(command.serial, result)),)
    # A client that registers couldn't read another command's result as its session.
    if command.client and cluster.rules.answers_by_index() and not session_limit(command.text):
        waiting = WaitingClient(index, command.client, command.serial)
        server = replace(server, waiting_clients=(*server.waiting_clients, waiting))
    if index - role.batched < cluster.options.batch:
        because = narration.command_batched(cluster, server.id, entry)
        return Transition(server.with_log(log), because, answers, batch=True)
    server = replace(server, log=log, role=replace(role, batched=index))
    followers = cluster.others(server)
    server, messages = send_to(cluster, server, followers)
    because = narration.command_appended(server.id, entry, followers, messages)
    return Transition(server, because, answers + messages)


def _expected_result(server: Server) -> str:
    """Return the result that the last command will have if the server's whole log is committed."""
    replica, result = server.replica, ""
    for entry in server.log.slice(server.last_applied + 1, server.log.last_index):
        if entry.command is not None:
            replica, result = replica.execute(entry.command)
    return result


def send_batch(cluster: Cluster, server: Server) -> Transition:
    """Send all commands that the leader has collected to the followers."""
    role = server.role
    if not isinstance(role, Leader) or role.batched == server.log.last_index:
        return without_messages(server, why.NOTHING_GATHERED)
    because = explain(why.SEND_BATCH, server.id, count=server.log.last_index - role.batched)
    server, messages = send_to(cluster, with_all_batched(server), cluster.others(server))
    return Transition(server, because, messages)
