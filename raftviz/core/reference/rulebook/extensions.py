"""The rules of the extensions in Ongaro's dissertation. Each extension is an option of the cluster."""

from raftviz.core.reference.rulebook.rule import Chapter, Rule
from raftviz.core.sim.history import Record
from raftviz.raft.extensions import (
    check_quorum,
    leadership_transfer,
    membership,
    pre_vote,
    reads,
    rules,
)
from raftviz.raft.extensions import reasons as why
from raftviz.raft.state_machine import Replica


def _lacks_own_entry(record: Record) -> bool:
    """Return whether a new leader could not change the members, because it had not committed an entry."""
    return any(
        because.reason is why.CHANGE_TOO_EARLY
        and "committed_term" in because.values  # Old recordings do not contain this value.
        and because.values["committed_term"] != because.values["term"]
        for because in record.because
    )


ELECTIONS = Chapter(
    "Stable leaders · PreVote and CheckQuorum",
    (
        Rule(
            "ask-pre-votes",
            "Before a server starts an election, it asks the other servers whether they would vote for "
            "it. It starts the election only if a majority answers yes.",
            (pre_vote.ask_pre_votes, pre_vote.count_pre_vote),
        ),
        Rule(
            "answer-pre-votes",
            "If a server is asked whether it would vote for another server, it only answers yes or no. It "
            "does not change its own term or vote.",
            (pre_vote.handle_pre_vote_request,),
        ),
        Rule(
            "protect-leader",
            "A server that has recently received a message from a leader ignores vote requests and their "
            "terms. So the requests of a removed or disconnected server cannot depose a working leader. Except "
            "for pre-votes, this rule applies only with CheckQuorum or leases, or after the members have "
            "changed. If no majority responds to the leader, the leader itself ignores only removed servers "
            "whose logs are no newer. No server ignores a candidate that has an entry of a later term. Without "
            "CheckQuorum, followers can protect a leader that commits nothing.",
            (rules.hears_from_leader,),
            section="§6, dissertation §4.2.3",
        ),
        Rule(
            "check-quorum",
            "If a leader does not receive responses from a majority during an election timeout, it "
            "becomes a follower.",
            (
                rules.keeps_leading,
                rules.vote_after_lost_quorum,
                check_quorum.send_heartbeats_with_tasks,
            ),
        ),
    ),
)

TRANSFER = Chapter(
    "Leadership transfer",
    (
        Rule(
            "transfer-leadership",
            "To hand the leadership to another server, the leader first sends this server all missing "
            "entries. Until the transfer ends, the leader does not process new commands.",
            (leadership_transfer.transfer_leadership, leadership_transfer.hold_command),
        ),
        Rule(
            "timeout-now",
            "When a leader hands over the leadership, it tells the chosen server to start an election at "
            "once. The leader does this only after this server has received all entries.",
            (
                rules.may_take_over,
                leadership_transfer.ask_successor,
                leadership_transfer.handle_timeout_now,
            ),
        ),
        Rule(
            "end-transfer",
            "If a transfer of the leadership takes longer than an election timeout, the leader keeps its "
            "role and accepts commands again.",
            (check_quorum.end_transfer,),
        ),
    ),
)

MEMBERS = Chapter(
    "Changing the members",
    (
        Rule(
            "append-configuration",
            "The leader stores the new list of members in an entry of the log. Each server uses the new list as "
            "soon as this entry is in its log, even before the entry is committed.",
            (membership.change_members, rules.next_configuration),
        ),
        Rule(
            "one-change",
            "A leader can change the members only after the previous change is committed.",
            (rules.may_change_members,),
            section="dissertation §4.1",
        ),
        Rule(
            "own-entry-first",
            "Before a new leader changes the members, it must commit an entry of its own term.",
            (rules.may_change_members,),
            seen_in=_lacks_own_entry,
            section="dissertation errata",
        ),
        Rule(
            "catch-up",
            "A new server first receives the log as a learner, which has no vote. It becomes a voting "
            "member when its log is almost the same as the leader's log. If the leader changes before this, "
            "the new leader continues the change.",
            (rules.has_caught_up, membership.next_round, membership.continue_change),
        ),
        Rule(
            "permanent-learners",
            "A server can stay a learner. It receives the log, but it starts no elections and counts for no "
            "majority. A voting member becomes a learner after the removal of its vote is committed.",
            (membership.change_learners,),
            section="dissertation §4.2.1",
        ),
        Rule(
            "leave-cluster",
            "If a change removes the leader from the cluster, the leader keeps its role until this change "
            "is committed. A server whose removal is committed starts no elections.",
            (rules.may_start_election, membership.continue_change),
        ),
    ),
)

READS = Chapter(
    "Reads without the log",
    (
        Rule(
            "read-index",
            "Before a leader answers a read request, it applies all entries that were committed when the "
            "request arrived. A new leader must first commit an entry of its own term.",
            (rules.read_index, rules.read_is_ready, reads.accept_read),
        ),
        Rule(
            "confirm-leader",
            "Before a leader answers a read request, it sends heartbeats. The responses of a majority "
            "confirm that it is still the leader. Several read requests can share one round of "
            "heartbeats.",
            (rules.confirmed_round, reads.answer_reads),
        ),
        Rule(
            "follower-read",
            "When a follower receives a read request, it asks the leader for the index of the last "
            "committed entry (the read index). The follower answers after it has applied all entries up "
            "to this index.",
            (reads.forward_read, reads.note_read_index, reads.answer_own_reads),
        ),
        Rule(
            "lease-read",
            "After a majority has responded to heartbeats, no other server can become the leader for a "
            "short time. During this time (the lease), the leader answers read requests at once. This is "
            "safe only if the clocks are accurate enough.",
            (rules.lease_is_valid, reads.accept_read),
        ),
        Rule(
            "local-read",
            "If a server answers a read request from its own state without asking other servers, the "
            "answer can be outdated.",
            (reads.accept_read,),
        ),
    ),
)

SESSIONS = Chapter(
    "Client sessions",
    (
        Rule(
            "expire-sessions",
            "The servers can limit the number of client sessions. Each client must then open a "
            "session before it sends commands. If there are too many sessions, the servers delete the session that has "
            "not been used for the longest time, and reject later commands of this session.",
            (rules.session_id, Replica.execute),
        ),
    ),
)

CHAPTERS = (ELECTIONS, TRANSFER, MEMBERS, READS, SESSIONS)
"""The chapters of the rule book that describe extensions of Raft."""
