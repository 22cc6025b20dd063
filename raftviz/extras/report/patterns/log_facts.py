"""What a line of a log can say. Patterns state these facts, and everything else relies on their meaning."""

import re
from collections.abc import Mapping

from raftviz.core.recordings.schema import ROLES

EVENTS: Mapping[str, str] = {
    "start": "the process starts; several lines of one start can say so",
    "ready": "the start is complete; the server has applied all earlier changes of the members",
    "stop": "the process was told to end; it can still write lines and hand over its role",
    "leave": "the server begins to leave the cluster; its Raft still runs",
    "panic": "the process ends because of the `error`",
    "lost-data": "the server lacks data that the cluster expects it to have",
    "removed-self": "the server has learned that it is no longer a member",
    "timeout": "the server begins an election or a pre-vote; unless “transfer” precedes, its timer expired",
    "transfer": "the server begins an election because the leader told it to",
    "hand-over": "the leader begins to hand over its role, to `to_server` if that is known; this can fail",
    "handed-over": "the server has handed over the role of the leader, to `to_server` if that is known",
    "pre-vote-start": "the server asks for pre-votes",
    "pre-vote": "the server won the pre-vote, and begins the election of `term`",
    "pre-vote-failed": "a majority refused the pre-vote or could not be reached",
    "election-failed": "the server gives up its election or pre-vote; another server can have won",
    "no-majority": "the leader steps down because it cannot reach a majority",
    "not-leader": "the server has lost the role of the leader; it can know the next leader",
    "follows": "only a follower writes this line, so `leader` is another server",
    "lost-leader": "the server no longer regards `last_leader` as the leader, which can still be running",
    "no-leader": "the server knows no leader at this moment; other servers can know one",
    "no-voters": "the server knows no voting members",
    "slow-disk": "a write to the disk took `duration`, and has just ended",
    "late-heartbeat": "the leader sent a heartbeat too late by `duration`",
    "boundary": "another test or cluster begins with this line",
}
"""The values of the fact ``event``, with their meaning."""

FACTS: Mapping[str, str] = {
    "time": "when the line was written",
    "server": "the server that the line is about; without this group, the server that wrote the file",
    "name": "another name of this server, which people prefer, such as its host name",
    "id": "another name of this server: its id",
    "address": "another name of this server: its network address",
    "other_name": "the names of any one server, such as its id and its address; write the group once for each",
    "cluster": "the id of the cluster",
    "event": f"what happens to the server: {', '.join(EVENTS)}",
    "role": "the role of the server: follower, pre-candidate, candidate or leader, or only the first letters",
    "term": "the current term of the server",
    "led_term": "the term that this server has led until this line",
    "voted_for": "the server for which this server votes in its current term; -1 or “none” is no server",
    "leader": "the server that this server regards as the leader now, which can be this server; it leads `term` if the line has one",
    "last_leader": "the server that this server regarded as the leader until now; its term can be an earlier one",
    "elected": "a leader whose election this server has just noticed",
    "to_server": "the server to which the leader hands over its role",
    "voter": "a server that voted for this candidate",
    "refuser": "a server that refused to vote for this candidate",
    "refused": "a candidate that this server refused to vote for; without `term`, the election is unknown",
    "pre_voter": "a server that granted this server a pre-vote",
    "pre_refuser": "a server that refused this server a pre-vote",
    "pre_refused": "a server that this server refused a pre-vote",
    "why": "why this server refused: “log” (its log is newer), “voted” (for another server), “leader” (it has "
    "one), or “member” (the candidate is no voting member)",
    "candidate_index": "the last index of the refused candidate; raftviz concludes `why` from it",
    "candidate_log_term": "the term of the last entry of the refused candidate",
    "index": "the index of the last entry in the server's log",
    "log_term": "the term of the last entry in the server's log",
    "commit": "the index of the last entry that the server knows to be committed",
    "election_timeout": "the election timeout of the server, such as 300ms or 1s",
    "duration": "how long the event took, or how long an unreachable server has not responded, such as 1.5s",
    "message": "the type of a message that this server sent or received, such as RequestVote",
    "message_term": "the term in the message or in the vote; without this group, the term of the server",
    "to": "the server to which this server sent the message",
    "from": "the server from which this server received the message",
    "alive": "another server that was running at this time",
    "newer": "another server whose response has a newer term than the request of this leader",
    "gone": "another server that closed its connection; this does not prove that it crashed",
    "unreachable": "another server that this server could not reach",
    "attempt": "the number of the failed attempt; it is 1 again after the connection has worked",
    "how": "how the attempt failed: refused, timeout, tls, closed, route (none to the host), or name (not found)",
    "error": "the text of an error; raftviz concludes `how` from it",
    "added": "a server that becomes a member, or a voting member",
    "removed": "a server that is removed from the members",
    "members": "all voting members as far as this server knows, separated by spaces or commas",
}
"""What a line of a log can say: the names of groups in patterns, with their meaning."""

IDENTITY = ("server", "name", "id", "address")
"""The facts that are names of the server that a line is about."""

SERVERS = (
    "voted_for", "leader", "last_leader", "elected", "to_server", "voter", "refuser", "refused", "pre_voter",
    "pre_refuser", "pre_refused", "to", "from", "alive", "gone", "unreachable", "added", "removed", "other_name",
    "newer",
)  # fmt: skip
"""The facts that are names of other servers. Spaces separate several names of one server."""

CONSTANTS = ("event", "role", "message", "why", "how")
"""The facts that a pattern can state for all its lines, because their words are not in the line."""

NUMBERS = (
    "term", "message_term", "index", "log_term", "commit", "candidate_index", "candidate_log_term",
    "led_term",
)  # fmt: skip
"""The facts that are terms or indexes."""

TOPIC_VALUES = ("value", "other_value")
"""The groups of a topic with numbers whose change the report describes."""


def role_in(text: str) -> str:
    """Return the role that a word means, such as “leader” for “StateLeader” or “L”. Otherwise, return ""."""
    word = re.sub(r"[^a-z]|^state", "", text.lower())
    return next((role for role in ROLES if word and role.replace("-", "").startswith(word)), "")
