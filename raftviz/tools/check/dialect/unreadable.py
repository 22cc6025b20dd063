"""Recognize programs whose messages raftviz cannot read. Otherwise, they would look unfinished.

Each function can raise UnreadableError.
"""

from collections.abc import Iterable, Sequence

from raftviz.tools.check.dialect.copies import Copy
from raftviz.tools.check.dialect.json_values import leaves
from raftviz.tools.check.dialect.observation import Exchange
from raftviz.tools.check.program import ProgramError, Trouble

_STEADY_REQUESTS = 6


class UnreadableError(ProgramError):
    """No mapping file can describe the messages of a program."""

    def __init__(self, sentence: str) -> None:
        super().__init__(Trouble.NOT_UNDERSTOOD, sentence)


def refuse_hidden_commands(before: Sequence[Exchange], after: Sequence[Exchange]) -> None:
    """Fail if a command has changed a leader's requests, although raftviz finds no command in them.

    Numbers and new texts prove nothing, because ids and timestamps change, too.
    """
    old = [pair for one in before for pair in leaves(one.request.body).items() if pair[1]]
    used = {path for path, _ in old}
    for request in (one.request for one in after):
        for path, value in leaves(request.body).items():
            is_new_list = isinstance(value, list) and (path, value) not in old
            if value and (is_new_list or (isinstance(value, str) and path not in used)):
                raise UnreadableError(
                    f"After a command, the leader sends data in the field {path} of {request.type}, "
                    "but raftviz cannot find the command in this data. It can judge only programs "
                    "that send their entries as a list, with commands that are not encoded."
                )


def refuse_one_request_type(sent: Sequence[Exchange]) -> None:
    """Fail if a candidate that seems never to lead has changed to other requests of the same type."""
    first = sent[0].request
    bodies = [
        leaves(one.request.body)
        for one in sent
        if one.response and (one.request.type, one.request.receiver) == (first.type, first.receiver)
    ]
    if len(bodies) < 2 * _STEADY_REQUESTS:
        return
    late = bodies[len(bodies) // 2 :]
    for path, value in late[-1].items():
        if bodies[0].get(path) != value and all(one.get(path) == value for one in late):
            raise _one_type(first.type, "vote requests and for heartbeats")


def refuse_one_message_type(sent: Sequence[Exchange], voters: Iterable[Copy]) -> None:
    """Fail if voters that seem mute have responded with the type of the request.

    Their own vote requests have this type, too, but those go to all servers.
    """
    first = sent[0].request

    def has_responded(voter: Copy) -> bool:
        receivers = [one.receiver for one in voter.unread if one.type == first.type]
        return 2 * receivers.count(first.sender) > len(receivers)

    if not any(one.response for one in sent) and all(map(has_responded, voters)):
        raise _one_type(first.type, "requests and for responses")


def _one_type(type_: str, uses: str) -> ProgramError:
    return UnreadableError(
        f"The program uses the message {type_} both for {uses}. "
        "raftviz can judge only programs in which these messages have different types."
    )
