"""The rules about a server's state (Figure 2, State)."""

from collections.abc import Callable, Mapping

from raftviz.core.reference.rulebook.rule import Chapter, Rule, changes
from raftviz.raft import rules
from raftviz.raft.disk_writes import note_durable
from raftviz.raft.leader import become_leader
from raftviz.raft.log import Entry, Log
from raftviz.raft.replication_responses import forget_match_index
from raftviz.raft.server import Leader, Persistent, Server, Snapshot, server_after_restart
from raftviz.raft.transition import must_wait, split_new_entries


def _of_leader(field: Callable[[Leader], Mapping[int, int]]) -> Callable[[Server, Server], bool]:
    """Return a function that compares a leader's field, such as ``next_index``, before and after an event.

    The function returns True if the field has changed, or if the server has just become the leader.
    """

    def differ(was: Server, now: Server) -> bool:
        if not isinstance(now.role, Leader):
            return False
        return not isinstance(was.role, Leader) or field(now.role) != field(was.role)

    return differ


PERSISTENT = Chapter(
    "State · on disk, on all servers",
    (
        Rule(
            "current-term",
            "currentTerm: the highest term the server has seen. It starts at 0 and never decreases.",
            (Persistent, Server),
            seen_in=changes(lambda was, now: was.current_term != now.current_term),
            section="§5.1",
        ),
        Rule(
            "voted-for",
            "votedFor: the candidate the server voted for in its current term, if any. It's empty at the "
            "start of each term.",
            (rules.vote_in_term, Persistent),
            seen_in=changes(lambda was, now: was.voted_for != now.voted_for),
            section="§5.2",
        ),
        Rule(
            "log",
            "log[]: the log entries, starting at index 1. Each entry holds a command and the term in which a "
            "leader appended it.",
            (Entry, Log),
            seen_in=changes(lambda was, now: was.log is not now.log),
            section="§5.3",
        ),
        Rule(
            "snapshot",
            "snapshot: a copy of the state machine. It replaces all log entries up to and including "
            "last_included_index.",
            (Snapshot,),
            seen_in=changes(lambda was, now: was.snapshot is not now.snapshot),
            section="§7",
        ),
        Rule(
            "persist-first",
            "A server writes any change to its term, vote, or log to disk before sending a message that "
            "depends on it. Until that write finishes, a candidate doesn't count its own vote, and a leader "
            "doesn't count its own copy of an entry. If everything is already on disk, the server responds "
            "right away.",
            (rules.must_persist, must_wait, note_durable, rules.first_write),
            section="Figure 2",
        ),
        Rule(
            "parallel-write",
            "A leader writes a new entry to disk before sending it. With parallel writes, it does both at the "
            "same time. It can then commit the entry before its own write finishes, as long as a majority has "
            "it on disk.",
            (split_new_entries, note_durable),
            section="dissertation §10.2.1",
        ),
        Rule(
            "restart",
            "After a crash, a server restarts as a follower with the term, vote, and log from its disk. As it "
            "learns which entries are committed, it applies them again, except for those in its snapshot. If "
            "the data on its disk is corrupted, the server doesn't start.",
            (server_after_restart, rules.recovered),
            section="§5.5, Figure 2",
        ),
        Rule(
            "stable-storage",
            "Raft assumes a disk keeps everything written to it. If a disk is wiped or restored from a "
            "backup, the leader resends the lost entries. But until then, the server can vote twice or help "
            "elect a leader that's missing committed entries.",
            (forget_match_index,),
            section="dissertation §3.8",
        ),
    ),
)

VOLATILE = Chapter(
    "State · in memory, on all servers",
    (
        Rule(
            "commit-index",
            "commitIndex: the index of the last entry the server knows is committed. It never decreases while "
            "the server is running.",
            (Server,),
            seen_in=changes(lambda was, now: was.commit_index != now.commit_index),
            section="§5.3",
        ),
        Rule(
            "last-applied",
            "lastApplied: the index of the last entry the server has applied to its state machine. It's never "
            "higher than commitIndex.",
            (Server,),
            seen_in=changes(lambda was, now: was.last_applied != now.last_applied),
            section="Figure 2",
        ),
    ),
)

OF_LEADERS = Chapter(
    "State · in memory, on leaders, reset after each election",
    (
        Rule(
            "next-index",
            "nextIndex[]: for each follower, the index of the next log entry to send. It starts just after "
            "the leader's last entry.",
            (rules.next_index_at_start, become_leader, Leader),
            seen_in=changes(_of_leader(lambda leader: leader.next_index)),
            section="§5.3",
        ),
        Rule(
            "match-index",
            "matchIndex[]: for each server, the index of the last entry the leader knows is on that server's "
            "disk. It starts at 0.",
            (rules.match_index_after_success, Leader),
            seen_in=changes(_of_leader(lambda leader: leader.match_index)),
            section="Figure 2",
        ),
    ),
)

CHAPTERS = (PERSISTENT, VOLATILE, OF_LEADERS)
