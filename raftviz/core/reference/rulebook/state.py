"""The box *State* of Figure 2."""

from collections.abc import Callable, Mapping

from raftviz.core.reference.rulebook.rule import Chapter, FigureBox, Rule, changes
from raftviz.raft import rules
from raftviz.raft.disk_writes import note_durable
from raftviz.raft.leader import become_leader
from raftviz.raft.log import Entry, Log
from raftviz.raft.server import Leader, Persistent, Server, server_after_restart
from raftviz.raft.transition import must_wait


def _of_leader(field: Callable[[Leader], Mapping[int, int]]) -> Callable[[Server, Server], bool]:
    """Return a function that compares a leader's field, such as ``next_index``, before and after an event.

    The function returns True if the field has changed, or if the server has just become the leader.
    """

    def differ(was: Server, now: Server) -> bool:
        if not isinstance(now.role, Leader):
            return False
        return not isinstance(was.role, Leader) or field(now.role) != field(was.role)

    return differ


_PERSISTENT = (
    Rule(
        "current-term",
        "Remember the latest term",
        "`currentTerm` is the highest term you've seen. It starts at 0 and never decreases.",
        (Persistent, Server),
        seen_in=changes(lambda was, now: was.current_term != now.current_term),
        section="§5.1",
        lesson="terms-and-heartbeats",
    ),
    Rule(
        "voted-for",
        "Keep your vote until the term changes",
        "`votedFor` is the candidate you voted for in `currentTerm`. It starts empty.",
        (rules.vote_in_term, Persistent),
        seen_in=changes(lambda was, now: was.voted_for != now.voted_for),
        section="§5.2",
        implied="A new term clears it, and nothing else does.",
        lesson="a-leader-falls",
        teaches_implied=True,
    ),
    Rule(
        "log",
        "Keep a log of commands",
        "`log[]` starts empty, and its first index is 1. Each entry holds a command and the term in which a "
        "leader received it.",
        (Entry, Log, rules.log_with_new_leader),
        seen_in=changes(lambda was, now: was.log is not now.log),
        section="§5.3",
        implied="Pretend that every log has an entry from term 0 at index 0. Keep your whole log when a new leader "
        "is elected.",
        lesson="replicating-a-command",
    ),
    Rule(
        "persist-first",
        "Save to disk before you respond",
        "If `currentTerm`, `votedFor`, or `log[]` has changed, write it to disk before you answer an RPC.",
        (rules.must_persist, must_wait, note_durable, rules.first_write),
        section="Figure 2",
        implied="Also save before you ask for votes, and before you count your own vote or your own copy of an "
        "entry. Save a term and its vote in one write.",
        lesson="what-must-be-on-disk",
    ),
    Rule(
        "restart",
        "Restart with the saved term, vote and log",
        "Every server starts as a follower. After a crash, read `currentTerm`, `votedFor`, and `log[]` from "
        "disk, and give everything else its initial value.",
        (server_after_restart, rules.recovered),
        section="§5.2, Figure 2, dissertation §3.8",
        implied="As you learn which entries are committed, apply them again. If the disk is corrupted, don't start. "
        "Start your election timer whenever you start.",
        lesson="what-must-be-on-disk",
        is_added=True,
    ),
)

_VOLATILE = (
    Rule(
        "commit-index",
        "Track what's committed",
        "`commitIndex` is the highest index you know is committed. It starts at 0 and only grows.",
        (Server,),
        seen_in=changes(lambda was, now: was.commit_index != now.commit_index),
        section="§5.3",
        lesson="replicating-a-command",
    ),
    Rule(
        "last-applied",
        "Track what's applied",
        "`lastApplied` is the highest index you've applied to your state machine. It starts at 0 and only grows.",
        (Server,),
        seen_in=changes(lambda was, now: was.last_applied != now.last_applied),
        section="Figure 2",
        lesson="replicating-a-command",
    ),
)

_OF_LEADERS = (
    Rule(
        "next-index",
        "Track what to send next",
        "For each follower, `nextIndex[]` holds the index of the next entry to send. It starts at your last "
        "log index + 1.",
        (rules.next_index_at_start, become_leader, Leader),
        seen_in=changes(_of_leader(lambda leader: leader.next_index)),
        section="§5.3",
        lesson="repairing-a-follower",
    ),
    Rule(
        "match-index",
        "Track what each follower has",
        "For each follower, `matchIndex[]` holds the highest index up to which you know its log matches "
        "yours. It starts at 0 and only grows.",
        (rules.match_index_after_success, Leader),
        seen_in=changes(_of_leader(lambda leader: leader.match_index)),
        section="Figure 2",
        lesson="replicating-a-command",
    ),
)

CHAPTERS = (
    Chapter(FigureBox.STATE, "On every server, on disk (persistent)", _PERSISTENT),
    Chapter(FigureBox.STATE, "On every server, in memory (volatile)", _VOLATILE),
    Chapter(FigureBox.STATE, "On leaders, in memory, reset after each election", _OF_LEADERS),
)
