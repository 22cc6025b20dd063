"""What a line of a log can say. Patterns state these facts, and everything else relies on their meaning."""

import re
from collections.abc import Mapping

from raftviz.core.recordings.schema import ROLES

EVENTS: Mapping[str, str] = {
    "start": "the process starts (one start may log several such lines)",
    "ready": "startup is complete, and the server has applied all earlier membership changes",
    "stop": "the process was told to stop, but it may still log lines and transfer leadership",
    "leave": "the server starts leaving the cluster, but it's still running Raft",
    "panic": "the process exits because of the “error”",
    "lost-data": "the server is missing data that the cluster expects it to have",
    "removed-self": "the server learned that it's no longer a member",
    "timeout": "the server starts an election or a pre-vote (its timer expired, unless “transfer” came first)",
    "transfer": "the server starts an election because the leader told it to",
    "hand-over": "the leader starts transferring leadership (to “to_server”, if known), which may fail",
    "handed-over": "the server has transferred leadership (to “to_server”, if known)",
    "pre-vote-start": "the server asks for pre-votes",
    "pre-vote": "the server won the pre-vote and starts the election for “term”",
    "pre-vote-failed": "a majority refused the pre-vote or couldn't be reached",
    "election-failed": "the server gives up on its election or pre-vote (another server may have won)",
    "no-majority": "the leader steps down because it can't reach a majority",
    "not-leader": "the server is no longer the leader (it may know who the next one is)",
    "follows": "only a follower logs this line, so “leader” is another server",
    "lost-leader": "the server no longer sees “last_leader” as the leader, though that server may still be running",
    "no-leader": "the server doesn't know of a leader right now, though other servers may",
    "no-voters": "the server doesn't know of any voting members",
    "slow-disk": "a disk write just finished after taking “duration”",
    "late-heartbeat": "the leader sent a heartbeat “duration” late",
    "boundary": "a new test or cluster starts at this line",
}
"""The values of the fact ``event``, with their meaning."""

FACTS: Mapping[str, str] = {
    "time": "when the line was written",
    "server": "the server this line is about (default: the server that wrote the file)",
    "name": "a more readable name for this server, such as its host name",
    "id": "another name for this server: its ID",
    "address": "another name for this server: its network address",
    "other_name": "names that belong to the same server, such as its ID and address (use the group once per name)",
    "cluster": "the cluster's ID",
    "event": f"what happens to the server: {', '.join(EVENTS)}",
    "role": "the server's role: follower, pre-candidate, candidate, or leader (the first letters are enough)",
    "term": "the server's current term",
    "led_term": "the term this server was leading until this line",
    "voted_for": "who this server voted for in its current term (-1 or “none” means nobody)",
    "leader": "who this server thinks is the leader now, possibly itself. If the line has a “term”, that's "
    "the term it leads",
    "last_leader": "who this server thought was the leader until now, possibly from an earlier term",
    "elected": "a leader whose election this server just noticed",
    "to_server": "the server the leader is transferring leadership to",
    "voter": "a server that voted for this candidate",
    "refuser": "a server that refused to vote for this candidate",
    "refused": "a candidate this server refused to vote for (without “term”, the election is unknown)",
    "pre_voter": "a server that granted this server a pre-vote",
    "pre_refuser": "a server that denied this server a pre-vote",
    "pre_refused": "a server whose pre-vote request this server denied",
    "why": "why this server voted no: “log” (its log is more up-to-date), “voted” (it voted for another "
    "server), “leader” (it has one), or “member” (the candidate isn't a voting member)",
    "candidate_index": "the refused candidate's last log index, which raftviz uses to infer “why”",
    "candidate_log_term": "the term of the refused candidate's last entry",
    "index": "the index of the last entry in the server's log",
    "log_term": "the term of the last entry in the server's log",
    "commit": "the index of the last entry the server knows is committed",
    "election_timeout": "the server's election timeout, such as 300ms or 1s",
    "duration": "how long the event took, or how long an unreachable server has been silent, such as 1.5s",
    "message": "the type of message this server sent or received, such as RequestVote",
    "message_term": "the term in the message or vote (default: the server's term)",
    "to": "the server this message was sent to",
    "from": "the server this message came from",
    "alive": "another server that was running at this time",
    "newer": "another server whose response has a higher term than this leader's request",
    "gone": "another server that closed its connection (which doesn't prove it crashed)",
    "unreachable": "another server that this server couldn't reach",
    "attempt": "the number of the failed attempt, starting over at 1 once the connection has worked",
    "how": "how the attempt failed: refused, timeout, tls, closed, route (no route to host), or name (host not found)",
    "error": "an error message, which raftviz uses to infer “how”",
    "added": "a server that becomes a member or a voting member",
    "removed": "a server that's removed from the cluster",
    "members": "all the voting members this server knows of, separated by spaces or commas",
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
