"""Why Raft needs the rules of the paper's Figure 2, and what a weaker or stricter rule would cost."""

from collections.abc import Mapping

PURPOSES: Mapping[str, str] = {
    "current-term": (
        "Terms let servers recognize stale leaders and messages without clocks. A server that forgets "
        "its term can vote twice in a term, which breaks safety."
    ),
    "voted-for": (
        "A server that forgets its vote within a term can elect a second leader, which breaks safety. "
        "Keeping the vote in a later term costs only progress."
    ),
    "persist-first": (
        "Other servers count a vote or a confirmed entry even after its sender has crashed. "
        "Responding before the write breaks safety. Writing more often costs only time."
    ),
    "commit-index": (
        "It tells which entries a server may apply. A value that is too high breaks safety. A low value "
        "only delays commands, and the server learns the right one again. So it need not be on disk."
    ),
    "next-index": (
        "It is only a guess, so a wrong value costs time, but not safety. If it is too high, the "
        "consistency check fails. If it is too low, the follower receives entries that it already has."
    ),
    "match-index": (
        "The leader counts these values to commit. A value that is too high can commit an entry without "
        "a majority, which breaks safety. A value that is too low only delays commits."
    ),
    "refuse-old-leader": (
        "An old leader can lack committed entries. A follower that accepts its entries can replace "
        "committed ones or apply different commands, which breaks safety."
    ),
    "entries-match": (
        "This check ensures that logs with a common entry are equal up to this entry. "
        "Omitting it breaks safety. Rejecting a matching request costs only progress."
    ),
    "replace-entries": (
        "The leader has all committed entries, so a conflicting entry is not committed. "
        "Keeping it would leave the logs different. Deleting entries without a conflict breaks safety."
    ),
    "store-entries": (
        "Requests can arrive late or twice. If a follower deleted all entries after prevLogIndex, an "
        "old request could delete confirmed entries. The leader still counts them, so this breaks safety."
    ),
    "follower-commits": (
        "The rest of the follower's log can be from an old leader. Committing it breaks safety. "
        "Committing less costs only progress."
    ),
    "vote-once": (
        "Any two majorities share a server. With one vote per server, a term has at most one leader. "
        "A second vote breaks safety. Granting fewer votes costs only progress."
    ),
    "up-to-date": (
        "Every majority contains a server with each committed entry, and this server rejects candidates "
        "without it. Comparing only the lengths breaks safety. A stricter check costs only progress."
    ),
    "grant-vote": (
        "The reset gives the candidate time to win. If rejected requests also reset the timer, an outdated "
        "candidate could delay all others. Mistakes with this timer cost only progress."
    ),
    "apply": (
        "State machines stay equal only if they execute the same commands in the same order. Applying "
        "an uncommitted entry or skipping an entry breaks safety. Applying later costs only time."
    ),
    "step-down": (
        "A leader is elected for one term only. If it adopted a higher term and stayed the leader, this "
        "term could have two leaders. That breaks safety. Stepping down without need costs only progress."
    ),
    "ignore-stale": (
        "A late response describes a vote or a log of an earlier term. Counting it breaks safety. "
        "Ignoring any message is safe, because the network could also have lost it."
    ),
    "hear-leader": (
        "Followers notice a crashed leader only by a timeout. The election timeout must be much longer "
        "than a round trip, or elections repeat without end. So distant servers or a slow network "
        "need a longer timeout. No other rule changes, because safety does not depend on timing."
    ),
    "start-election": (
        "In a new term, all servers can vote again. Random timeouts make split votes rare. Too many or "
        "too few elections cost only progress. So does a candidate that neither casts nor counts its own vote."
    ),
    "win": (
        "Any two majorities share a server, so two candidates cannot win the same term. "
        "Requiring fewer votes breaks safety. Requiring more votes costs only progress."
    ),
    "heartbeat": (
        "Missing heartbeats cause elections, which cost only progress. A term needs no time limit: "
        "an isolated leader keeps its role, but cannot commit new entries without a majority. "
        "It steps down when it learns of a higher term, or earlier with CheckQuorum."
    ),
    "take-command": (
        "A term has one leader, which never changes its own entries. So index and term identify an entry. "
        "Two different entries with the same index and term break safety."
    ),
    "send-entries": (
        "The previous entry lets the follower check that the logs match. The number of entries per "
        "AppendEntries request does not affect safety. Sending fewer entries, or only one, costs only time."
    ),
    "back-off": (
        "The leader must find the last entry on which both logs agree. The size of the steps affects "
        "only the speed, because the follower checks each request."
    ),
    "commit": (
        "Each later leader needs a vote from this majority, so it has the entry. Committing with fewer "
        "copies breaks safety. Committing later or with more copies costs only progress."
    ),
    "own-term-only": (
        "Counting copies of such an entry breaks safety (Figure 8). The entry is committed together with "
        "a later entry of the leader's term, so commitIndex must be able to skip it. "
        "A leader that stops at the earlier entry is safe, but commits nothing more."
    ),
}
"""The explanations, by the id of the rule."""
