"""Find out from the messages why a server does not catch up with its leader."""

from collections.abc import Sequence
from typing import NamedTuple

from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.tools.check.cluster.cluster_transcript import is_install, message_in
from raftviz.tools.check.cluster.lab_cluster import LabCluster
from raftviz.tools.check.dialect.json_values import leaves
from raftviz.tools.check.program import Envelope
from raftviz.tools.check.report import Severity

_REPETITIONS = 5
"""A leader that sends a request so often makes no progress."""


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
    to_server = (one for one in sent if (one.sender, one.receiver) == (leader, server))
    installs = [*filter(is_install, to_server)]
    if installs and not any("$gob" in path for path in leaves(installs[-1].body)):
        return Diagnosis(leader, f"sent InstallSnapshot to S{server} without data", "send-chunks")
    accepted = (one for one, is_accepted in answers if is_accepted and one.entries)
    confirmed = max((one.last_new_index for one in accepted), default=0)
    if max(last, confirmed) < base and not installs:
        text = f"sent no InstallSnapshot to S{server}, which needs entries from its snapshot"
        return Diagnosis(leader, text, "send-chunks")
    if max(last, confirmed) < base:
        text = "received InstallSnapshot, but sent no snapshot on applyCh"
        return Diagnosis(server, text, "install")
    if rejected := [one for one, is_accepted in answers[-2 * _REPETITIONS :] if not is_accepted]:
        # A heartbeat can name the end of the log while the leader backs up.
        index = min(one.prev_log_index for one in rejected)
        return diagnose_rejections(server, leader, index, applied=last, confirmed=confirmed)
    if len(installs) > _REPETITIONS and confirmed <= base:
        text = f"sent its snapshot to S{server} again and again, instead of the entries after it"
        return Diagnosis(leader, text, "next-index")
    return Diagnosis(server, f"never sent entry {last + 1} on applyCh")


def diagnose_rejections(
    server: int, leader: int, index: int, *, applied: int, confirmed: int
) -> Diagnosis:
    """The follower must accept a previous entry that it has. Otherwise, the leader must back up."""
    rejected = f"AppendEntries with the previous index {index} again and again"
    if index <= applied:
        return Diagnosis(server, f"rejected {rejected}, and never caught up", "entries-match")
    if index <= confirmed:
        text = f"had confirmed the entries up to {confirmed}, but rejected {rejected}"
        return Diagnosis(server, text, "store-entries", Severity.SAFETY)
    text = f"sent {rejected}, although S{server} rejected it, so S{server} never caught up"
    return Diagnosis(leader, text, "back-off")


def _answers(cluster: LabCluster, server: int) -> list[tuple[AppendEntriesRequest, bool]]:
    """Return the requests of the latest term to which a server has responded, and whether it accepted."""
    requests: dict[int | None, AppendEntriesRequest] = {}
    answers = []
    for one in cluster.sent:
        message = message_in(cluster.dialect, one) if server in (one.sender, one.receiver) else None
        if isinstance(message, AppendEntriesRequest) and one.receiver == server:
            requests[one.id] = message
        elif isinstance(message, AppendEntriesResponse) and one.reply_to in requests:
            answers.append((requests[one.reply_to], message.success))
    term = max((request.term for request, _ in answers), default=0)
    return [one for one in answers if one[0].term == term]
