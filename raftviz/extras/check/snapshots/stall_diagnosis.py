"""Find out from the messages why a server does not catch up with its leader."""

from collections.abc import Sequence
from typing import NamedTuple

from raftviz.extras.check.cluster.cluster_transcript import is_install, message_in
from raftviz.extras.check.cluster.lab_cluster import LabCluster
from raftviz.extras.check.dialect.dialect import Meaning, MessageFormat, MessagePart
from raftviz.extras.check.dialect.json_values import leaves
from raftviz.extras.check.program import Envelope
from raftviz.extras.check.report import Severity
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse

_REPETITIONS = 5
"""A leader that sends a request so often makes no progress."""


_NO_HINTS = (Meaning.TERM, Meaning.SUCCESS, Meaning.SENDER, Meaning.RECEIVER, Meaning.COUNTER)


class _StallAnswer(NamedTuple):
    request: AppendEntriesRequest
    is_accepted: bool
    response: Envelope


class Diagnosis(NamedTuple):
    """The server that causes a stall, and what it does, as a predicate."""

    server: int
    text: str
    rule: str = ""
    severity: Severity = Severity.LIVENESS


def diagnose(
    cluster: LabCluster, server: int, leader: int, base: int, sent: Sequence[Envelope]
) -> Diagnosis:
    """``base`` is the index of the leader's snapshot, and ``sent`` are the messages of the stall."""
    last, answers = cluster.applied.last[server], _answers(cluster, server)
    to_server = (
        envelope for envelope in sent if (envelope.sender, envelope.receiver) == (leader, server)
    )
    installs = [*filter(is_install, to_server)]
    if installs and not any("$gob" in path for path in leaves(installs[-1].body)):
        return Diagnosis(
            leader, f"sent InstallSnapshot to S{server} without any data", "send-chunks"
        )
    accepted = (request for request, is_accepted, _ in answers if is_accepted and request.entries)
    confirmed = max((request.last_new_index for request in accepted), default=0)
    if max(last, confirmed) < base and not installs:
        text = f"didn't send InstallSnapshot to S{server}, even though S{server} needs entries from the snapshot"
        return Diagnosis(leader, text, "send-chunks")
    if max(last, confirmed) < base:
        text = "received InstallSnapshot but didn't send a snapshot on applyCh"
        return Diagnosis(server, text, "install")
    if rejected := [answer for answer in answers[-2 * _REPETITIONS :] if not answer.is_accepted]:
        # A heartbeat can name the end of the log while the leader backs up.
        lowest = min(reversed(rejected), key=lambda answer: answer.request.prev_log_index)
        index = lowest.request.prev_log_index
        hint = hint_text(cluster.dialect.layouts[MessagePart.APPEND_RESPONSE], lowest.response.body)
        return diagnose_rejections(
            server, leader, index, applied=last, confirmed=confirmed, hint=hint
        )
    if len(installs) > _REPETITIONS and confirmed <= base:
        text = f"kept sending S{server} its snapshot instead of the entries after it"
        return Diagnosis(leader, text, "next-index")
    return Diagnosis(server, f"never sent entry {last + 1} on applyCh")


def diagnose_rejections(
    server: int, leader: int, index: int, *, applied: int, confirmed: int, hint: str = ""
) -> Diagnosis:
    """The follower must accept a previous entry that it has. Otherwise, the leader must back up."""
    rejected = f"AppendEntries with previous index {index}"
    ending = hint and f". The rejection contained {hint}"
    if index <= applied:
        return Diagnosis(
            server, f"kept rejecting {rejected} and never caught up{ending}", "entries-match"
        )
    if index <= confirmed:
        text = f"had acknowledged entries up to index {confirmed} but kept rejecting {rejected}{ending}"
        return Diagnosis(server, text, "store-entries", Severity.SAFETY)
    text = f"kept sending {rejected} after S{server} had rejected it, so S{server} never caught up{ending}"
    return Diagnosis(leader, text, "back-off")


def hint_text(layout: MessageFormat, rejection: object) -> str:
    """Return the numbers that can tell a leader where to continue, with the program's own names."""
    others = {path for path, field in layout.fields.items() if field.means in _NO_HINTS}
    return ", ".join(
        f"{path} = {value}"
        for path, value in leaves(rejection).items()
        if path not in others and type(value) is int
    )


def _answers(cluster: LabCluster, server: int) -> list[_StallAnswer]:
    """Return the requests of the latest term to which a server has responded, and whether it accepted."""
    requests: dict[int | None, AppendEntriesRequest] = {}
    answers = []
    for envelope in cluster.sent:
        message = None
        if server in (envelope.sender, envelope.receiver):
            message = message_in(cluster.dialect, envelope)
        if isinstance(message, AppendEntriesRequest) and envelope.receiver == server:
            requests[envelope.id] = message
        elif isinstance(message, AppendEntriesResponse) and envelope.reply_to in requests:
            answers.append(_StallAnswer(requests[envelope.reply_to], message.success, envelope))
    term = max((answer.request.term for answer in answers), default=0)
    return [answer for answer in answers if answer.request.term == term]
