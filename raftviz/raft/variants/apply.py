"""Bugs in how servers apply entries and respond to clients (§5.3, §8)."""

from msgspec.structs import replace

from raftviz.raft.log import Command
from raftviz.raft.reasons import RAFTVIZ_RULE
from raftviz.raft.state_machine import Replica
from raftviz.raft.variants.variant import replaces


@replaces(
    "applied_after_failure",
    RAFTVIZ_RULE,
    "A failed command counts as applied",
    "applied_in_order",
)
def apply_error_skips(last_applied: int, index: int) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: after a temporary local error, a server retries the command before applying the next one.

    Mistake: the code increments last_applied before executing the command, so a failed command is
    never retried. That's only right for errors every server gets, because then the error is the
    command's result.

    Effect: the “Applied In Order” property is violated. This server never executes the command, so
    its state machine differs from the others even though all the logs are identical.
    """
    return index


@replaces(
    "may_answer",
    "§5.3",
    "The leader responds to the client before committing the command",
    "correct_responses",
    lesson="replicating-a-command",
)
def ack_before_commit(index: int, commit_index: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: the leader responds to a client once the command is committed and executed.

    Mistake: the leader appends the command to its log, sends it to the followers, and tells the
    client “ok” right away. It doesn't wait for the followers to store it.

    Effect: the “Correct Responses” property is violated. If the leader crashes before a majority
    has the entry, the next leader can replace it. Then the command is lost, even though the client
    got an “ok”.
    """
    return True


@replaces(
    "execute",
    "§8; dissertation §6.3",
    "A retried client request is executed twice",
    "exactly_once_execution",
    lesson="clients",
)
def no_sessions(replica: Replica, command: Command) -> tuple[Replica, str]:
    """Correct: servers detect a duplicate client request and only execute its command once.

    Mistake: log entries don't say which client sent a command. When a client gets no response and
    retries, the servers can't tell that the two requests are the same.

    Effect: the “Exactly-Once Execution” property is violated. If the first request was executed and
    only the response was lost, the command runs a second time. For example, a counter goes up
    twice.
    """
    # The number 0 means that the client is unknown.
    return replica.apply(replace(command, client=0))


@replaces(
    "session_id",
    "dissertation §6.3",
    "A client always gets the same session",
    "linearizability",
)
def session_per_client(index: int, client: int) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: each time a client registers, it gets a new session with a new ID.

    Mistake: the code uses the client's number as its session ID.

    Effect: Linearizability is violated. After a session expires, a delayed copy of the client's
    registration makes the session valid again. But the servers have forgotten which commands they
    executed in that session. If a delayed copy of one of those commands arrives, they execute it a
    second time.
    """
    return -client


@replaces(
    "answers_by_index",
    "§5.3, §8",
    "A client gets the result of another command at the same index",
    "correct_responses",
)
def result_matched_by_index() -> bool:
    """Correct: a client only gets a result if the entry applied at its index is its own.

    Mistake: the leader remembers each waiting client by index alone. When it applies that index, even as a
    follower, it sends the client the result without checking the entry's term.

    Effect: the “Correct Responses” property is violated. If a later leader has replaced the entry, the
    client gets the result of someone else's command, and its own command was never executed.
    """
    return True
