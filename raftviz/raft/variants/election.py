"""Bugs in leader election (§5.2, §5.4.1), and in rules that protect or replace a working leader."""

from collections.abc import Collection

from raftviz.raft.log import Log
from raftviz.raft.messages import AppendEntriesResponse, ServerMessage
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Server
from raftviz.raft.transition import ELECTION, KEEP, SAME, Timer
from raftviz.raft.variants.variant import PROGRESS, Extension, Liveness, replaces


@replaces(
    "last_log",
    "§5.4.1",
    "A candidate sends a last log index that's one too low",
    "liveness",
    safety=False,
    slowdown="how long the cluster has no leader (forever, if all logs are identical and not empty)",
    progress=Liveness.STUCK,
    lesson="off-by-one",
)
def last_index_off_by_one(log: Log) -> tuple[int, int]:
    """Correct: a candidate sends the index and term of its last entry.

    Mistake: the paper counts entries from 1, but most programming languages count from 0. So the
    code sends a last log index that's one too low.

    Effect: the cluster can't make progress. A voter with an identical log votes no because the
    candidate's log looks shorter. If all logs are identical and not empty, no one can win an
    election.

    Safe: a candidate only makes its log look shorter, so any winner would also win in Raft. But a
    log that's identical to the voter's looks one entry behind. Servers with the same entries won't
    vote for each other, so they can't elect a leader.
    """
    return max(log.last_index - 1, 0), log.last_term


@replaces(
    "add_vote",
    "§5.2",
    "A duplicate vote counts twice",
    "election_safety",
    lesson="a-leader-falls",
)
def votes_counted_not_set(
    granted: frozenset[int], voter: int, configuration: Configuration
) -> frozenset[int]:
    """Correct: a candidate records which servers voted for it, so each vote only counts once.

    Mistake: the candidate just keeps a count and adds 1 for each vote it receives. That only works
    if the network never duplicates a message.

    Effect: Election Safety is violated. A candidate can win without a majority, so another
    candidate can win the same term.
    """
    if voter not in granted:
        return granted | {voter}
    others = (other for other in configuration.members if other not in granted)
    return granted | {next(others, voter)}


@replaces(
    "quorum",
    "§5.2",
    "Half the votes are enough to become leader",
    "election_safety",
    lesson="a-leader-falls",
    counts_like="wins: 2 * votes >= servers and (votes > 1 or servers == 1)",
)
def half_of_votes_wins(voters: Collection[int], configuration: Configuration) -> bool:
    """Correct: a candidate needs votes from more than half the servers, such as 3 of 4.

    Mistake: a candidate wins with half the votes. Most tests miss this because their clusters always
    have 3 or 5 members. As long as the code doesn't round down, 2 out of 5 votes still aren't enough.

    Effect: Election Safety is violated. With four servers, two candidates can win the same term
    with two votes each. They can then commit different entries at the same index.
    """
    return all(
        2 * sum(voter in voters for voter in members) >= len(members)
        for members in (configuration.voters, configuration.outgoing)
    )


@replaces(
    "accepts_term",
    "§5.2",
    "Servers accept responses from an earlier term",
    "election_safety",
    lesson="terms-and-heartbeats",
)
def stale_response_accepted(current_term: int, message_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a server ignores responses from earlier terms, such as a vote from a past election.

    Mistake: the code doesn't compare a response's term with the current term. Responses usually
    arrive quickly, so most tests miss this.

    Effect: Election Safety is violated. A candidate counts a late vote from its previous election.
    But that voter is free to vote for someone else in the current term, so both candidates can win.
    """
    return True


@replaces(
    "log_is_up_to_date",
    "§5.4.1",
    "Servers vote for candidates whose logs are behind",
    "leader_completeness",
    lesson="who-may-lead",
)
def no_log_check(log: Log, last_log_index: int, last_log_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a server votes no if the candidate's log is less up-to-date than its own.

    Mistake: the code doesn't compare logs. It only checks that each server votes once per term.
    That's enough to get at most one leader per term, so the mistake is easy to miss.

    Effect: Leader Completeness is violated. A server that's missing a committed entry can become
    leader and then replace that entry on all the other servers.
    """
    return True


@replaces(
    "wins_at_once",
    "§5.2",
    "A candidate only counts votes when a response arrives",
    "liveness",
    safety=False,
    slowdown="how long the cluster has no leader (forever)",
    progress=Liveness.STUCK,
    lesson="off-by-one",
)
def single_node_no_win(granted: frozenset[int], configuration: Configuration) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a candidate counts its own vote right away and checks whether that's a majority.

    Mistake: the code only checks for a majority when a response arrives. In a one-server cluster,
    the candidate's own vote is a majority, but no response ever comes.

    Effect: the cluster can't make progress. Its only server stays a candidate forever, and clients
    never get a response.

    Safe: a winner still needs votes from a majority, and larger clusters work as before. But a
    server on its own never gets a response, so it never counts its own vote.
    """
    return False


@replaces(
    "timer_after_vote_request",
    "Figure 2, Followers; §5.2",
    "Voting no resets the election timer",
    PROGRESS,
    safety=False,
    slowdown="how long the cluster has no leader while a server that can't win keeps asking for votes",
    progress=Liveness.SLOWER,
    lesson="election-timer",
)
def timer_reset_by_anyone(granted: bool) -> Timer:  # noqa: ARG001, FBT001 - same signature as the rule
    """Correct: a server resets its timer when it hears from the leader, votes yes, or starts an election.

    Mistake: the code resets the timer on every vote request, even when the server votes no.

    Effect: the cluster can't make progress for a long time. A server whose log is behind keeps
    asking for votes, and each request resets the timers of the servers that could win.

    Safe: timers only decide when elections start, and Raft's safety doesn't depend on timing. But a
    server that can't win can delay everyone else's elections.
    """
    return ELECTION


@replaces(
    "timer_for_election",
    "§5.2",
    "A server reuses its last timeout when it starts an election",
    PROGRESS,
    safety=False,
    slowdown="how many elections in a row have no winner",
    progress=Liveness.SLOWER,
    lesson="split-votes",
)
def same_timeout_again() -> Timer:
    """Correct: a server picks a new random timeout for each election.

    Mistake: when a server starts an election, the code restarts its timer with the previous
    timeout.

    Effect: the cluster can't make progress for a long time. If two servers have nearly the same
    timeout, they start elections together, and neither gets a majority. When they time out again,
    the same thing happens.

    Safe: timers only decide when elections start, and Raft's safety doesn't depend on timing. But
    servers with similar timeouts can split the vote again and again.
    """
    return SAME


@replaces(
    "vote_request_recipients",
    "§5.1, §5.2",
    "A candidate asks for votes one server at a time",
    PROGRESS,
    safety=False,
    slowdown="how long the cluster has no leader while one server isn't responding",
    progress=Liveness.STUCK,
    lesson="a-leader-falls",
)
def votes_one_by_one(others: tuple[int, ...], answered: frozenset[int]) -> tuple[int, ...]:
    """Correct: a candidate sends vote requests to all the other servers at the same time.

    Mistake: the code asks one server and waits for its response before asking the next. As long as
    every server is running, this only makes elections a little slower.

    Effect: the cluster can't make progress. If the first server has crashed, its response never
    comes. The candidate never asks the others, even though it could get a majority.

    Safe: this only delays requests, which the network can do anyway, and a winner still needs a
    majority. But if the first server is down, every candidate waits for it and never asks the
    others.
    """
    return tuple(other for other in others if other not in answered)[:1]


@replaces(
    "hears_from_leader",
    "dissertation §4.2.3",
    "Servers vote even while they're hearing from a leader",
    PROGRESS,
    safety=False,
    slowdown="how often the cluster replaces a working leader",
    unsafe_if=Extension.LEASES,
    lesson="pre-vote-and-check-quorum",
)
def vote_despite_leader(server: Server, heard_recently: bool) -> bool:  # noqa: ARG001, FBT001 - same signature as the rule
    """Correct: a server that has recently heard from a leader ignores vote and pre-vote requests.

    Mistake: the code answers all of these requests, as the basic algorithm does. It doesn't check
    whether the server already has a leader.

    Effect: the cluster keeps changing leaders. A server that isn't getting heartbeats asks for
    votes, and the others elect it even though their leader is working. If the old leader uses
    leases for reads, its clients can even read stale values.
    """
    return False


@replaces(
    "keeps_leading",
    "dissertation §6.2",
    "With CheckQuorum, a leader only needs to hear from one follower",
    "leader_keeps_a_majority",
    safety=False,
    progress=Liveness.STUCK,
    lesson="pre-vote-and-check-quorum",
)
def one_follower_is_enough(heard: Collection[int], configuration: Configuration) -> bool:
    """Correct: with CheckQuorum, a leader steps down if it no longer hears from a majority.

    Mistake: the code only checks whether any follower has responded. In a cluster with three
    members, that makes no difference.

    Effect: Leader Keeps a Majority is violated. In a five-server cluster, a leader that can only
    reach one follower stays leader. Its clients wait for responses that never come.

    Safe: a leader without a majority can't commit anything or confirm a read, whether it steps down
    or not. But with CheckQuorum, its last follower ignores all candidates as long as the heartbeats
    keep coming. If the other servers need that follower's vote, they can't elect a new leader.
    """
    return len(heard) > 1 or len(configuration.voters) == 1


@replaces(
    "may_take_over",
    "dissertation §3.10",
    "A leader transfers leadership before its successor has every entry",
    "successor_has_all_entries",
    safety=False,
    progress=Liveness.SLOWER,
    lesson="changing-members",
)
def hand_over_too_early(match_index: int, last_index: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: to transfer leadership, a leader first makes sure its successor has every entry.

    Mistake: the code tells the successor to start an election right away, since it usually has
    every entry already.

    Effect: Successor Has All Entries is violated. If the chosen server is missing an entry that's
    stored on a majority, it can't win. But its vote requests still force the leader to step down,
    so the cluster has no leader for a while.

    Safe: the successor still has to win a normal election, where the voters compare logs. If it
    loses, the cluster has no leader for a while.
    """
    return True


@replaces(
    "log_is_up_to_date",
    "§5.4.1",
    "Servers only vote for candidates with a strictly better log",
    "liveness",
    safety=False,
    slowdown="how long the cluster has no leader (forever, if all logs are identical)",
    progress=Liveness.STUCK,
)
def vote_needs_better_log(log: Log, last_log_index: int, last_log_term: int) -> bool:
    """Correct: a server can also vote for a candidate whose log is exactly as up-to-date as its own.

    Mistake: the code uses > instead of >=, so the candidate's log has to be more up-to-date than
    the voter's.

    Effect: the cluster can't make progress if all logs are identical, as they are in a new cluster.
    Each candidate only gets its own vote. A candidate that does win would also win under the
    correct rule, so it has all the committed entries.

    Safe: a voter only accepts logs it would also accept in Raft, so every winner has all the
    committed entries. But servers with identical logs won't vote for each other, so they can't
    elect a leader.
    """
    return (last_log_term, last_log_index) > (log.last_term, log.last_index)


@replaces(
    "adopts_term",
    "§5.1",
    "A leader ignores messages with a higher term",
    "liveness",
    safety=False,
    slowdown="how long a stale leader and its clients wait (until it restarts)",
    progress=Liveness.STUCK,
)
def leader_ignores_higher_term(leader: Server, message: ServerMessage) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader that gets a message with a higher term moves to that term.

    Mistake: the leader drops the message and stays leader in its stale term. Only followers and
    candidates compare terms.

    Effect: the old leader can't make progress. The others reject its requests, so it can't commit
    anything new. It also never votes or stores the new leader's entries, so in effect the cluster has
    lost a server.

    Safe: it's as if the network had lost those messages, which Raft tolerates. But the old leader
    never rejoins the cluster, and its clients never get a response.
    """
    return False


@replaces(
    "steps_down",
    "§5.1",
    "A leader adopts a higher term but stays leader",
    "election_safety",
)
def leader_stays_in_higher_term(leader: Server, message: ServerMessage) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader that moves to a higher term becomes a follower, since it hasn't won that term.

    Mistake: the code stores the higher term but doesn't change the role. That's only correct for a
    follower.

    Effect: Election Safety is violated. The old leader is now leading in a term that another server
    wins, and followers accept entries from both of them.
    """
    return False


@replaces(
    "follows_despite_mismatch",
    "§5.2",
    "A candidate that rejects the leader's entries stays a candidate",
    PROGRESS,
    safety=False,
    slowdown="how often the leader changes after an election with several candidates",
    progress=Liveness.SLOWER,
)
def candidate_stays_after_rejection() -> bool:
    """Correct: a candidate becomes a follower when it gets a request from the leader of its term.

    Mistake: the code checks the log first. If the logs differ, the candidate rejects the request
    without changing its role or resetting its election timer.

    Effect: the cluster has unnecessary elections. The candidate can time out while the leader is
    still looking for an entry that matches. The candidate's higher term then makes a working leader
    step down.

    Safe: the candidate can't win this term because a majority has voted for the leader. It follows
    the leader as soon as a request matches its log. But if it times out first, the cluster needs
    another election.
    """
    return False


@replaces(
    "vote_after_lost_quorum",
    "§5.2, dissertation §6.2",
    "With CheckQuorum, a leader forgets its vote when it steps down",
    "election_safety",
)
def deposed_forgets_vote(voted_for: int) -> int:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader that loses its majority steps down in the same term, so it keeps its vote.

    Mistake: the code clears the vote whenever a leader steps down. That's only right if the leader also
    moves to a higher term. Hazelcast had this bug.

    Effect: Election Safety is violated. If the old leader hasn't appended an entry yet, not even a no-op,
    it can grant a late vote request from the term it won. That term then has a second leader.
    """
    return 0


@replaces(
    "timer_after_rejection",
    "Figure 2, Followers; §5.2",
    "Rejecting the leader's entries doesn't reset the election timer",
    PROGRESS,
    safety=False,
    slowdown="how often the leader changes while it repairs a follower's log",
    progress=Liveness.STUCK,
)
def rejection_keeps_timer() -> Timer:
    """Correct: every request from the current leader resets the election timer, even if the logs differ.

    Mistake: the code resets the timer only after the log check, so a rejection skips the reset. Redpanda
    had this bug.

    Effect: the cluster has unnecessary elections. A follower can time out while the leader is still looking
    for an entry that matches. The follower's higher term then makes a working leader step down.

    Safe: timers only decide when elections start, and Raft's safety doesn't depend on timing. But each new
    leader starts the repair over. If it always takes longer than the timeout, the follower never catches up.
    """
    return KEEP


@replaces(
    "term_after_stale_response",
    "§5.1",
    "A late response takes a server back to an earlier term",
    "monotonic_term",
)
def late_response_lowers_term(current_term: int, response: ServerMessage) -> int:
    """Correct: a server only adopts a response's term if it's higher than the server's current term.

    Mistake: the code compares the term of an AppendEntries response with the term of its request. But the
    server may have moved on to an even higher term while it waited for the response.

    Effect: the “Monotonic Term” property is violated. The server goes back to an earlier term and forgets
    its vote, so it can vote twice in a term.
    """
    if not isinstance(response, AppendEntriesResponse):
        return current_term
    # A rejection without a conflict index means that the request had a lower term than the response.
    is_newer_than_request = not response.success and not response.conflict_index
    return response.term if is_newer_than_request else current_term


@replaces(
    "answers_pre_vote",
    "dissertation §9.6",
    "With PreVote, servers in different terms ignore each other",
    "liveness",
    safety=False,
    slowdown="how long the cluster has no leader (forever, if no majority is in the same term)",
    progress=Liveness.STUCK,
)
def pre_vote_needs_same_term(current_term: int, proposed_term: int) -> bool:
    """Correct: a server answers every pre-vote request, even if the sender is in a different term.

    Mistake: a pre-vote doesn't change anyone's term, so the code drops requests from other terms. etcd and
    Canonical's raft library had a similar bug: they ignored the pre-vote of a server with a stale term.

    Effect: the cluster can't make progress. A server that comes back with a stale term never learns the
    current one. If the others need its vote, no one ever starts an election.

    Safe: it's as if the network had lost those requests, which Raft tolerates. But without a leader, only
    a pre-vote can bring a stale term up to date. If no majority is in the same term, no election starts.
    """
    return proposed_term == current_term + 1
