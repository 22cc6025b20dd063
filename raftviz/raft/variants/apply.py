"""Bugs in how servers apply entries and respond to clients (§5.3, §8)."""

from msgspec.structs import replace

from raftviz.raft.log import Command
from raftviz.raft.state_machine import Replica
from raftviz.raft.variants.variant import replaces


@replaces(
    "applied_after_failure",
    "§5.3",
    "A failed command counts as applied",
    "applied_in_order",
)
def apply_error_skips(last_applied: int, index: int) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: after a temporary local error, a server tries the command again before the next command.

    Mistake: the code increases last_applied first and then executes the command. If the command
    fails, the server does not try it again. This is right only for errors that all servers get, because
    such an error is the result of the command.

    Effect: the property "Applied In Order" is violated. This server never executes the command. So
    its state machine differs from those of the other servers, although all logs are equal.
    """
    return index


@replaces(
    "may_answer",
    "§8",
    "The leader responds to the client before it commits the command",
    "correct_responses",
    lesson="replicating-a-command",
)
def ack_before_commit(index: int, commit_index: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: the leader responds to a client after the command is committed and executed.

    Mistake: the leader appends the command to its log, sends it to the followers and responds "ok"
    to the client at once. It does not wait until the followers have stored the command.

    Effect: the property "Correct Responses" is violated. If the leader crashes before a majority
    has the entry, the next leader can replace the entry. Then the command is lost, although the
    client has received "ok".
    """
    return True


@replaces(
    "execute",
    "§8; dissertation §6.3",
    "A repeated client request is executed twice",
    "exactly_once_execution",
    lesson="clients",
)
def no_sessions(replica: Replica, command: Command) -> tuple[Replica, str]:
    """Correct: servers recognize a repeated request of a client, and execute its command only once.

    Mistake: the log entries do not say which client sent a command. If a client receives no response,
    it sends its request again. The servers cannot detect that both requests are the same.

    Effect: the property "Exactly-Once Execution" is violated. If the first request was executed and only
    the response was lost, the command is executed a second time. For example, a counter increases twice.
    """
    # The number 0 means that the client is unknown.
    return replica.apply(replace(command, client=0))


@replaces(
    "session_id",
    "dissertation §6.3",
    "A client always has the same session",
    "linearizability",
)
def session_per_client(index: int, client: int) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: each registration of a client starts a new session with a new id.

    Mistake: the code uses the number of the client as the id of its session.

    Effect: Linearizability is violated. After a session has expired, a delayed copy of the client's
    registration makes the session valid again. But the servers have forgotten which commands they have
    executed in this session. If a delayed copy of such a command arrives, they execute it a second time.
    """
    return -client
