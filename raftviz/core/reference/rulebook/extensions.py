"""The extensions in Ongaro's dissertation. A cluster only uses one if an option or an action asks for it."""

from collections.abc import Collection

from raftviz.core.reference.rulebook.rule import Chapter, FigureBox, Rule
from raftviz.core.sim.history import Record
from raftviz.raft.cluster import Options
from raftviz.raft.extensions import (
    check_quorum,
    leadership_transfer,
    membership,
    pre_vote,
    reads,
    rules,
)
from raftviz.raft.extensions import reasons as why
from raftviz.raft.server import Leader, Server
from raftviz.raft.state_machine import Replica


def _lacks_own_entry(record: Record) -> bool:
    """Return whether a new leader could not change the members, because it had not committed an entry."""
    return any(
        because.reason is why.CHANGE_TOO_EARLY
        and "committed_term" in because.values  # Old recordings do not contain this value.
        and because.values["committed_term"] != because.values["term"]
        for because in record.because
    )


def _has_changed_members(_: Options, servers: Collection[Server]) -> bool:
    return any(server.log.configurations for server in servers)


def _protects_leader(options: Options, servers: Collection[Server]) -> bool:
    is_set = options.pre_vote or options.check_quorum or options.reads == "lease"
    return is_set or _has_changed_members(options, servers)


ELECTIONS = Chapter(
    FigureBox.BEYOND,
    "PreVote and CheckQuorum",
    (
        Rule(
            "ask-pre-votes",
            "Ask before you start an election",
            "Before starting an election, a server asks the others whether they would vote for it. It only "
            "starts the election if a majority says yes.",
            (pre_vote.ask_pre_votes, pre_vote.count_pre_vote),
            lesson="pre-vote-and-check-quorum",
            used_if=lambda options, _: options.pre_vote,
        ),
        Rule(
            "answer-pre-votes",
            "Answer a pre-vote without changing anything",
            "A server says yes if it has no leader to protect and the pre-candidate's log is up-to-date. It "
            "doesn't change its own term or vote.",
            (pre_vote.handle_pre_vote_request, rules.answers_pre_vote),
            implied="It answers no matter what term it's in. It says no if the proposed term is stale, or if it has "
            "voted for someone else in that term. A no includes its own term, so a stale pre-candidate finds out.",
            lesson="pre-vote-and-check-quorum",
            used_if=lambda options, _: options.pre_vote,
        ),
        Rule(
            "protect-leader",
            "Protect a working leader",
            "A server that has recently heard from a leader doesn't help replace it. It says no to pre-votes.",
            (rules.hears_from_leader,),
            implied="With CheckQuorum or leases, or after a membership change, it also ignores real vote "
            "requests and the terms in them. A leader that isn't hearing from a majority only ignores removed "
            "servers whose logs are no newer than its own. No server ignores a candidate that has an entry "
            "from a later term.",
            section="§6, dissertation §4.2.3, dissertation §9.6",
            lesson="pre-vote-and-check-quorum",
            used_if=_protects_leader,
        ),
        Rule(
            "check-quorum",
            "Step down without a majority",
            "If a leader doesn't hear from a majority for a whole election timeout, it becomes a follower. "
            "It stays in the same term, so it keeps its vote.",
            (
                rules.keeps_leading,
                rules.vote_after_lost_quorum,
                check_quorum.send_heartbeats_with_tasks,
            ),
            lesson="pre-vote-and-check-quorum",
            used_if=lambda options, _: options.check_quorum,
        ),
    ),
)

TRANSFER = Chapter(
    FigureBox.BEYOND,
    "Leadership transfer",
    (
        Rule(
            "transfer-leadership",
            "Bring your successor up to date",
            "To transfer leadership, the leader first sends the chosen server any entries it's missing. The "
            "leader doesn't process new commands until the transfer is over.",
            (leadership_transfer.transfer_leadership, leadership_transfer.hold_command),
            lesson="changing-members-and-leaders",
        ),
        Rule(
            "timeout-now",
            "Tell your successor to take over",
            "To finish a leadership transfer, the leader tells the chosen server to start an election right "
            "away. It only does this once that server has every entry.",
            (
                rules.may_take_over,
                leadership_transfer.ask_successor,
                leadership_transfer.handle_timeout_now,
            ),
            lesson="changing-members-and-leaders",
        ),
        Rule(
            "end-transfer",
            "Give up a slow transfer",
            "If a leadership transfer takes longer than an election timeout, the leader keeps its role and "
            "starts accepting commands again.",
            (check_quorum.end_transfer,),
        ),
    ),
    lambda _, servers: any(
        isinstance(role := server.role, Leader) and role.tasks.transfer for server in servers
    ),
)

MEMBERS = Chapter(
    FigureBox.BEYOND,
    "Membership changes",
    (
        Rule(
            "append-configuration",
            "Use joint consensus for a large change",
            "To change several members at once, the leader first appends an entry with both the old and the new "
            "voters. While that entry applies, elections and commits need a majority of each. Servers use a new "
            "membership even before it's committed.",
            (membership.change_members, rules.next_configuration),
            lesson="changing-members",
        ),
        Rule(
            "one-change",
            "Make one membership change at a time",
            "A leader can't start a membership change until the previous one is committed.",
            (rules.may_change_members,),
            section="dissertation §4.1",
            lesson="changing-members",
        ),
        Rule(
            "own-entry-first",
            "Commit in your term before changing members",
            "A new leader must commit an entry from its own term before it changes the membership.",
            (rules.may_change_members,),
            seen_in=_lacks_own_entry,
            section="dissertation errata",
            lesson="changing-members",
        ),
        Rule(
            "catch-up",
            "Let a new server catch up first",
            "A new server starts as a learner, which receives the log but can't vote. Once it has almost "
            "caught up, the leader changes the membership to make it a voter.",
            (rules.has_caught_up, membership.next_round, membership.continue_change),
            implied="In raftviz, a new leader that takes over before then continues the change.",
            lesson="changing-members",
        ),
        Rule(
            "permanent-learners",
            "Let a server stay a learner",
            "A server can stay a learner. It receives the log, but it doesn't start elections or count toward "
            "a majority.",
            (membership.change_learners,),
            implied="A voter becomes a learner once the change that removes its vote is committed.",
            section="dissertation §4.2.1",
        ),
        Rule(
            "leave-cluster",
            "Leave once your removal is committed",
            "A leader that's being removed from the cluster stays leader until that change is committed. "
            "Until then, a removed server can also start elections, but not afterward.",
            (rules.may_start_election, membership.continue_change),
            lesson="changing-members",
        ),
    ),
    _has_changed_members,
)

READS = Chapter(
    FigureBox.BEYOND,
    "Reads without the log",
    (
        Rule(
            "read-index",
            "Commit in your term before serving reads",
            "Before answering a read, the leader applies every entry that was committed when the read "
            "arrived. A new leader must first commit an entry from its own term.",
            (rules.read_index, rules.read_is_ready, reads.accept_read),
            lesson="reads-with-read-index",
        ),
        Rule(
            "confirm-leader",
            "Confirm you're the leader before a read",
            "Before answering a read, the leader waits for a majority to respond to heartbeats it sent after "
            "the read arrived.",
            (rules.confirmed_round, reads.answer_reads),
            lesson="reads-with-read-index",
        ),
        Rule(
            "follower-read",
            "Ask the leader for a read index",
            "When a follower gets a read, it asks the leader for the index of the last committed entry (the "
            "read index). It answers once it has applied everything up to that index.",
            (reads.forward_read, reads.note_read_index, reads.answer_own_reads),
            lesson="reads-with-read-index",
            used_if=lambda options, _: options.reads == "index",
        ),
        Rule(
            "lease-read",
            "Answer reads right away during a lease",
            "After a majority responds to heartbeats, no other server can become leader for a short time, "
            "called the lease. Until the lease expires, the leader answers reads right away. This is only "
            "safe if the clocks are accurate enough.",
            (rules.lease_is_valid, reads.accept_read),
            lesson="reads-with-leases",
            used_if=lambda options, _: options.reads == "lease",
        ),
        Rule(
            "local-read",
            "Answer reads from your own state",
            "If a server answers a read from its own state without asking the others, the answer can be stale.",
            (reads.accept_read,),
            lesson="reads-with-read-index",
            used_if=lambda options, _: options.reads == "local",
        ),
    ),
    lambda options, _: options.confirms_leader,
)

SESSIONS = Chapter(
    FigureBox.BEYOND,
    "Client sessions",
    (
        Rule(
            "expire-sessions",
            "Give each registration a new session",
            "The servers can limit the number of client sessions. In that case, each client must open a "
            "session before sending commands, and it never gets an old one back. When there are too many "
            "sessions, the servers delete the least recently used one and reject any later commands from it.",
            (rules.session_id, Replica.execute),
            lesson="clients",
        ),
    ),
    lambda options, _: options.sessions > 0,
)

CHAPTERS = (ELECTIONS, TRANSFER, MEMBERS, READS, SESSIONS)
"""The chapters of the rule book that describe extensions of Raft."""
