"""Recognize programs whose messages raftviz cannot read. Otherwise, they would look unfinished.

Each function can raise UnreadableError.
"""

from collections.abc import Iterable, Sequence

from raftviz.extras.check.dialect.copies import ProgramCopy
from raftviz.extras.check.dialect.json_values import leaves
from raftviz.extras.check.dialect.observation import ObservedExchange
from raftviz.extras.check.program import ProgramError, Trouble

_STEADY_REQUESTS = 6


class UnreadableDialectError(ProgramError):
    """No mapping file can describe the messages of a program."""

    def __init__(self, sentence: str) -> None:
        super().__init__(Trouble.NOT_UNDERSTOOD, sentence)


def refuse_hidden_commands(
    before: Sequence[ObservedExchange], after: Sequence[ObservedExchange]
) -> None:
    """Fail if a command has changed a leader's requests, although raftviz finds no command in them.

    Numbers and new texts prove nothing, because ids and timestamps change, too.
    """
    old = [pair for exchange in before for pair in leaves(exchange.request.body).items() if pair[1]]
    used = {path for path, _ in old}
    for request in (exchange.request for exchange in after):
        for path, value in leaves(request.body).items():
            is_new_list = isinstance(value, list) and (path, value) not in old
            if value and (is_new_list or (isinstance(value, str) and path not in used)):
                raise UnreadableDialectError(
                    f"After getting a command, the leader sends data in the {path} field of {request.type}, "
                    "but raftviz can't find the command there. To be checked, a program has to send its "
                    "entries as a list without encoding the commands."
                )


def refuse_one_request_type(sent: Sequence[ObservedExchange]) -> None:
    """Fail if a candidate that seems never to lead has changed to other requests of the same type."""
    first = sent[0].request
    bodies = [
        leaves(exchange.request.body)
        for exchange in sent
        if exchange.response
        and (exchange.request.type, exchange.request.receiver) == (first.type, first.receiver)
    ]
    if len(bodies) < 2 * _STEADY_REQUESTS:
        return
    late = bodies[len(bodies) // 2 :]
    for path, value in late[-1].items():
        if bodies[0].get(path) != value and all(body.get(path) == value for body in late):
            raise _one_type(first.type, "vote requests and heartbeats")


def refuse_one_message_type(
    sent: Sequence[ObservedExchange], voters: Iterable[ProgramCopy]
) -> None:
    """Fail if voters that seem mute have responded with the type of the request.

    Their own vote requests have this type, too, but those go to all servers.
    """
    first = sent[0].request

    def has_responded(voter: ProgramCopy) -> bool:
        receivers = [envelope.receiver for envelope in voter.unread if envelope.type == first.type]
        return 2 * receivers.count(first.sender) > len(receivers)

    if not any(exchange.response for exchange in sent) and all(map(has_responded, voters)):
        raise _one_type(first.type, "requests and responses")


def _one_type(type_: str, uses: str) -> ProgramError:
    return UnreadableDialectError(
        f"The program uses the {type_} message for both {uses}. raftviz can only check programs that use a "
        "different message type for each."
    )
