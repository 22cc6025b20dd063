"""Bugs in leader election (§5.2, §5.4.1), and in rules that protect or replace a working leader."""

from collections.abc import Collection

from raftviz.raft.log import Log
from raftviz.raft.messages import ServerMessage
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Server
from raftviz.raft.transition import ELECTION, KEEP, SAME, Timer
from raftviz.raft.variants.variant import PROGRESS, Extension, Liveness, replaces


@replaces(
    "last_log",
    "§5.4.1",
    "A candidate sends a last log index that is one too low",
    "liveness",
    safety=False,
    slowdown="how long the cluster has no leader (forever, if all logs are equal and not empty)",
    progress=Liveness.STUCK,
    lesson="off-by-one",
)
def last_index_off_by_one(log: Log) -> tuple[int, int]:
    """Correct: a candidate sends the index and term of its last entry.

    Mistake: the paper counts entries from 1, but most programming languages count from 0. So the
    code sends a last log index that is one too low.

    Effect: the cluster makes no progress. A voter with an equal log rejects the request, because
    the candidate's log seems to be shorter. If all logs are equal and not empty, no server can win
    an election.

    Safe: a candidate only understates its log, so each winner would also win in Raft. But a log that equals
    the voter's log seems to be one entry shorter. So servers with the same entries refuse each other, and
    elect no leader.
    """
    return max(log.last_index - 1, 0), log.last_term


@replaces(
    "add_vote",
    "§5.2",
    "A duplicated vote counts twice",
    "election_safety",
    lesson="a-leader-falls",
)
def votes_counted_not_set(
    granted: frozenset[int], voter: int, configuration: Configuration
) -> frozenset[int]:
    """Correct: a candidate stores which servers voted for it, so each vote counts only once.

    Mistake: a candidate stores only the number of votes and adds 1 for each response. This is
    correct only if the network never duplicates a message.

    Effect: Election Safety is violated. A candidate can win without a majority. Another candidate
    can then win in the same term.
    """
    if voter not in granted:
        return granted | {voter}
    others = (other for other in configuration.members if other not in granted)
    return granted | {next(others, voter)}


@replaces(
    "quorum",
    "§5.2",
    "Half of the votes are enough to become the leader",
    "election_safety",
    lesson="a-leader-falls",
    counts_like="wins: 2 * votes >= servers and (votes > 1 or servers == 1)",
)
def half_of_votes_wins(voters: Collection[int], configuration: Configuration) -> bool:
    """Correct: a candidate needs the votes of more than half of the servers, such as 3 of 4.

    Mistake: a candidate wins with half of the votes. Most tests miss this, because their clusters
    always have 3 or 5 members. If the division is exact, 2 of 5 votes are still too few.

    Effect: Election Safety is violated. With four servers, two candidates can win in the same term,
    each with two votes. Then they can commit different entries at the same index.
    """
    return all(
        2 * sum(voter in voters for voter in members) >= len(members)
        for members in (configuration.voters, configuration.outgoing)
    )


@replaces(
    "accepts_term",
    "§5.1",
    "Servers accept responses from an earlier term",
    "election_safety",
    lesson="terms-and-heartbeats",
)
def stale_response_accepted(current_term: int, message_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a server ignores a response from an earlier term, such as a vote in an earlier election.

    Mistake: the code does not compare the term of a response with the current term. Responses usually
    arrive quickly, so most tests do not find this mistake.

    Effect: Election Safety is violated. A candidate counts a late vote from its previous election. But in
    the current term, the voter can vote for another candidate. Then both candidates can win.
    """
    return True


@replaces(
    "log_is_up_to_date",
    "§5.4.1",
    "Servers vote for candidates with an outdated log",
    "leader_completeness",
    lesson="who-may-lead",
)
def no_log_check(log: Log, last_log_index: int, last_log_term: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a server rejects the vote request of a candidate whose log is less up-to-date.

    Mistake: the code does not compare the logs. It checks only that each server votes once per
    term. This is enough to elect at most one leader per term, so the mistake is easy to overlook.

    Effect: Leader Completeness is violated. A server whose log lacks a committed entry can become
    the leader. Then it replaces this entry on all other servers.
    """
    return True


@replaces(
    "wins_at_once",
    "§5.2",
    "A candidate counts votes only when a response arrives",
    "liveness",
    safety=False,
    slowdown="how long the cluster has no leader (forever)",
    progress=Liveness.STUCK,
    lesson="off-by-one",
)
def single_node_no_win(granted: frozenset[int], configuration: Configuration) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a candidate counts its own vote at once and checks whether this is a majority.

    Mistake: the code checks for a majority only when a response arrives. In a cluster of one
    server, the candidate's own vote is a majority, but no response ever arrives.

    Effect: the cluster makes no progress. The single server remains a candidate forever, and its
    clients receive no response.

    Safe: a winner still needs the votes of a majority. Larger clusters work as before. But a single server
    receives no response, so it never counts its own vote.
    """
    return False


@replaces(
    "timer_after_vote_request",
    "Figure 2, Followers; §5.2",
    "Refusing a vote resets the election timer",
    PROGRESS,
    safety=False,
    slowdown="how long the cluster has no leader while a server that cannot win requests votes",
    progress=Liveness.SLOWER,
    lesson="election-timer",
)
def timer_reset_by_anyone(granted: bool) -> Timer:  # noqa: ARG001, FBT001 - same signature as the rule
    """Correct: a server resets its timer if it hears from the leader, votes, or starts an election.

    Mistake: the code resets the timer for every vote request, even if the server rejects this
    request.

    Effect: the cluster makes no progress for a long time. A server with an outdated log requests
    votes again and again. Each request resets the timers of the servers that could win an election.

    Safe: timers only decide when elections start, and Raft's safety does not depend on timing. But a server
    that cannot win can delay the elections of all others.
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
    """Correct: a server chooses a new random timeout for each election.

    Mistake: when a server starts an election, the code restarts its timer with the previous timeout.

    Effect: the cluster makes no progress for a long time. If two servers have nearly equal
    timeouts, they start elections at the same time, and neither of them gets a majority. After the
    next timeout, the same happens again.

    Safe: timers only decide when elections start, and Raft's safety does not depend on timing. But servers
    with similar timeouts can split the votes again and again.
    """
    return SAME


@replaces(
    "vote_request_recipients",
    "§5.1, §5.2",
    "A candidate requests votes from one server at a time",
    PROGRESS,
    safety=False,
    slowdown="how long the cluster has no leader while one server does not respond",
    progress=Liveness.STUCK,
    lesson="a-leader-falls",
)
def votes_one_by_one(others: tuple[int, ...], answered: frozenset[int]) -> tuple[int, ...]:
    """Correct: a candidate sends its vote requests to all other servers at the same time.

    Mistake: the code sends a request to one server and waits for the response before it sends the
    next request. While all servers are running, this makes elections only a little slower.

    Effect: the cluster makes no progress. If the first server has crashed, its response never
    arrives. So the candidate never sends the other requests, although it could win a majority.

    Safe: this only delays requests, as the network can, and a winner still needs a majority. But if the
    first server is down, each candidate waits for its response, and never asks the others.
    """
    return tuple(other for other in others if other not in answered)[:1]


@replaces(
    "hears_from_leader",
    "dissertation §4.2.3",
    "Servers vote although they hear from a leader",
    PROGRESS,
    safety=False,
    slowdown="how often the cluster changes its leader, although the leader works",
    unsafe_if=Extension.LEASES,
    lesson="pre-vote-and-check-quorum",
)
def vote_despite_leader(server: Server, heard_recently: bool) -> bool:  # noqa: ARG001, FBT001 - same signature as the rule
    """Correct: a server that recently heard from a leader ignores vote requests and pre-vote requests.

    Mistake: the code responds to each of these requests, as the basic algorithm does. It does not check
    whether the server has a leader.

    Effect: the cluster changes its leader again and again. A server that receives no heartbeats
    requests votes, and the other servers elect it, although their leader works. If the old leader
    uses leases to answer reads, its clients can even read old values.
    """
    return False


@replaces(
    "keeps_leading",
    "dissertation §6.2",
    "With CheckQuorum, a leader needs responses from only one follower",
    "leader_keeps_a_majority",
    safety=False,
    progress=Liveness.STUCK,
    lesson="pre-vote-and-check-quorum",
)
def one_follower_is_enough(heard: Collection[int], configuration: Configuration) -> bool:
    """Correct: with CheckQuorum, a leader steps down if a majority of the servers no longer responds.

    Mistake: the code checks only whether any follower has responded. While a cluster has three
    members, this makes no difference.

    Effect: Leader Keeps a Majority is violated. In a cluster of five servers, a leader that reaches
    only one follower remains the leader. Its clients wait for responses that never arrive.

    Safe: a leader without a majority cannot commit or confirm a read, whether it steps down or not. But
    with CheckQuorum, its last follower ignores all candidates while the heartbeats arrive. If the other
    servers need the vote of this follower, they cannot elect a new leader.
    """
    return len(heard) > 1 or len(configuration.voters) == 1


@replaces(
    "may_take_over",
    "dissertation §3.10",
    "A leader hands over its role before its successor has all entries",
    "successor_has_all_entries",
    safety=False,
    progress=Liveness.SLOWER,
    lesson="changing-members",
)
def hand_over_too_early(match_index: int, last_index: int) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: to hand over its role, a leader first sends all entries to the next leader.

    Mistake: the code asks the next leader at once to start an election, because this server usually has
    all entries.

    Effect: Successor Has All Entries is violated. If the chosen server lacks an entry that a majority
    stores, it cannot win the election. But its vote requests force the leader to step down, so the
    cluster has no leader for some time.

    Safe: the successor must still win an ordinary election, in which the voters compare the logs. If it
    loses, the cluster has no leader for some time.
    """
    return True


@replaces(
    "log_is_up_to_date",
    "§5.4.1",
    "Servers vote only for candidates with a strictly better log",
    "liveness",
    safety=False,
    slowdown="how long the cluster has no leader (forever, if all logs are equal)",
    progress=Liveness.STUCK,
)
def vote_needs_better_log(log: Log, last_log_index: int, last_log_term: int) -> bool:
    """Correct: a server can also vote for a candidate whose log is exactly as up-to-date as its own.

    Mistake: the code compares with > instead of >=. So the candidate's log must be more up-to-date
    than the log of the voter.

    Effect: the cluster makes no progress if all logs are equal, as in a new cluster. Each candidate
    then has only its own vote. A candidate that does win would also win with the correct rule, so it
    has all committed entries.

    Safe: a voter accepts only logs that it would also accept in Raft, so each winner has all committed
    entries. But servers with equal logs refuse each other, and elect no leader.
    """
    return (last_log_term, last_log_index) > (log.last_term, log.last_index)


@replaces(
    "adopts_term",
    "§5.1",
    "A leader ignores messages with a higher term",
    "liveness",
    safety=False,
    slowdown="how long an old leader and its clients wait (until it restarts)",
    progress=Liveness.STUCK,
)
def leader_ignores_higher_term(leader: Server, message: ServerMessage) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader that receives a message with a higher term moves to this term.

    Mistake: the leader discards such a message, and stays the leader of its old term. Only followers and
    candidates compare the terms.

    Effect: the old leader makes no progress. The others reject its requests, so it commits nothing new.
    It also never votes or stores their entries, so the cluster has one server fewer.

    Safe: the effect is the same as if the network had lost these messages, which Raft tolerates. But the
    old leader never rejoins the cluster, and its clients get no response.
    """
    return False


@replaces(
    "steps_down",
    "§5.1",
    "A leader adopts a higher term, but stays the leader",
    "election_safety",
)
def leader_stays_in_higher_term(leader: Server, message: ServerMessage) -> bool:  # noqa: ARG001 - same signature as the rule
    """Correct: a leader that moves to a higher term becomes a follower, because it has not won this term.

    Mistake: the code stores the higher term, but does not change the role. For a follower, this is correct.

    Effect: Election Safety is violated. The old leader now leads a term that another server wins. Followers
    accept the entries of both leaders.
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
    """Correct: a candidate becomes a follower when it receives a request from the leader of its term.

    Mistake: the code checks the log first. If the logs differ, it rejects the request before it changes
    its role or resets its election timer.

    Effect: the cluster has unnecessary elections. The candidate can time out before the leader has found
    an entry that matches. The candidate's higher term then makes a working leader step down.

    Safe: the candidate cannot win in this term, because a majority has voted for the leader. It follows
    the leader as soon as a request matches its log. But if it times out first, the cluster needs another
    election.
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
