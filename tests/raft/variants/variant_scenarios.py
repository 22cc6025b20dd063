"""Scenarios in which a variant slows the cluster down or violates a property.

A variant with the field ``unsafe_if`` also needs a scenario in ``UNSAFE_IF`` (``test_progress.py``). If random runs
find its effect only in a rare situation, add it to ``RARE`` (``test_found_by_random_runs.py``).
"""

from collections.abc import Callable

import attrs

from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.sim.events import TimedOut
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import US_PER_MS
from raftviz.raft.server import Candidate, Leader

Measure = Callable[[ScenarioRunner], int]


def leaderless_ms(player: ScenarioRunner) -> int:
    """Return how long the cluster had no leader, in milliseconds."""
    world = player.world
    total, since, leaders = 0, 0, set[int]()
    for record in world.branch.records():
        now = record.time_us
        if isinstance(record.after, Host):
            before = bool(leaders)
            (leaders.add if _leads(record.after) else leaders.discard)(record.part)
            if before and not leaders:
                since = now
            elif leaders and not before:
                total += now - since
    return (total + (0 if leaders else world.time_us - since)) // US_PER_MS


def _leads(host: Host) -> bool:
    return host.is_up and isinstance(host.server.role, Leader)


def elections(player: ScenarioRunner) -> int:
    """Return how many elections began because an election timeout expired."""
    return sum(map(_begins, player.world.branch.records()))


def _begins(record: Record) -> bool:
    after = record.after
    return (
        isinstance(record.event, TimedOut)
        and isinstance(after, Host)
        and isinstance(after.server.role, Candidate)
    )


def leaders(player: ScenarioRunner) -> int:
    """Return how many times a server became the leader."""
    return sum(
        isinstance(record.after, Host)
        and isinstance(record.before, Host)
        and _leads(record.after)
        and not _leads(record.before)
        for record in player.world.branch.records()
    )


def commit_index_difference(player: ScenarioRunner) -> int:
    """Return the difference between the highest and the lowest commit index."""
    servers = [host.server for host in player.world.hosts.values()]
    return max(s.commit_index for s in servers) - min(s.commit_index for s in servers)


def uncommitted(player: ScenarioRunner) -> int:
    """Return how many entries of its log the leader has not committed."""
    return max(
        host.server.log.last_index - host.server.commit_index
        for host in player.world.hosts.values()
        if _leads(host)
    )


@attrs.frozen
class Case:
    """A scenario that shows how a variant slows the cluster down.

    Without the variant, ``measure`` returns at most ``without_variant``. With the variant, it returns
    at least ``with_variant``.
    """

    variant: str
    scenario: str
    measure: Measure
    without_variant: int
    with_variant: int


LED = "cluster 3\ntimeout S1\nuntil leader == S1\nuntil logs_agree\nrun 200ms\n"

WITH_LEADER = "timeout S1\nuntil leader == S1\nrun 120ms\n"
"""The beginning of the scenarios with extensions. Servers that are not members have no log."""

CASES = [
    Case(
        # S3 lacks the entry that S1 and S2 have. S3 asks for votes repeatedly, and they reject it.
        "timer_reset_by_anyone",
        "cluster 3 seed=2\nserver S1 term=1 log=1\nserver S2 term=1 log=1\nserver S3 term=1\n"
        + "".join(f"at {at}ms timeout S3\n" for at in range(100, 3000, 100))
        + "at 3s",
        leaderless_ms,
        1500,
        3000,
    ),
    Case(
        # The election timeouts of S1 and S2 differ by 3 ms, so S3 and S4 vote for different servers.
        "same_timeout_again",
        "cluster 4 seed=301\nat 3s",
        elections,
        6,
        14,
    ),
    Case(
        "votes_one_by_one",
        LED + "crash S1\nrun 3s",
        leaderless_ms,
        1000,
        2500,
    ),
    Case(
        "heartbeats_one_by_one",
        "cluster 5\ntimeout S1\nuntil logs_agree\npause S2\nrequest x=1\nrun 3s",
        leaders,
        1,
        4,
    ),
    Case(
        # Entries 2 and 3 have term 2 on S3, but term 3 on the leader.
        "conflict_term_of_leader",
        "cluster 3\nserver S1 term=3 log=1,3,3\nserver S2 term=3 log=1,3,3\n"
        "server S3 term=3 log=1,2,2\ntimeout S1\nrun 2s",
        commit_index_difference,
        0,
        4,
    ),
    Case(
        "no_no_op",
        "cluster 3\nserver S1 term=1 log=1,1\nserver S2 term=1 log=1,1\ntimeout S1\nrun 2s",
        uncommitted,
        0,
        2,
    ),
    Case(
        "vote_never_reset",
        LED + "crash S1\nrun 3s",
        leaderless_ms,
        1000,
        2500,
    ),
    Case(
        "last_index_off_by_one",
        "cluster 3\nserver S1 term=1 log=1\nserver S2 term=1 log=1\nserver S3 term=1 log=1\nrun 3s",
        leaderless_ms,
        1000,
        3000,
    ),
    Case("single_node_no_win", "cluster 1\nrun 2s", leaderless_ms, 400, 2000),
    Case("next_index_is_len", "cluster 3\nrun 2s", leaderless_ms, 1000, 1500),
    Case(
        # The entry before the new one is in the snapshot. The leader sends the term 0 for this entry.
        "boundary_term_lost",
        LED + "compact S1\nrequest x=1\nrun 1s",
        uncommitted,
        0,
        1,
    ),
    Case(
        # S3 receives no heartbeats, so it wants to become the leader. S2 still hears from S1.
        "vote_despite_leader",
        f"cluster 3 check_quorum=on\n{WITH_LEADER}cut S1 -> S3\nrun 3s",
        leaders,
        1,
        2,
    ),
    Case(
        # Only S1 has the entry that removes S1. S2 has a shorter log and needs the vote of S1.
        "removed_too_early",
        f"cluster 2\n{WITH_LEADER}partition S1\nmembers S2\nrun 20ms\n"
        "crash S1\nrestart S1\nheal\nrun 4s",
        leaderless_ms,
        1500,
        4000,
    ),
    Case(
        # With S4, a majority needs three servers, but S3 has crashed and S4 cannot be reached.
        "learner_votes_at_once",
        f"cluster 4 members=3\n{WITH_LEADER}crash S3\npartition S4\nmembers S1 S2 S3 S4\n"
        "run 100ms\nrequest x=1\nrun 500ms",
        uncommitted,
        0,
        2,
    ),
    Case("commit_needs_all", LED + "crash S3\nrequest x=1 to S1\nrun 200ms", uncommitted, 0, 1),
    Case(
        # S1 misses an election and a command. After the partition, it never follows the new leader.
        "leader_ignores_higher_term",
        LED + "partition S1\ntimeout S2\nrun 100ms\nrequest x=1 to S2\nheal\nrun 1s",
        commit_index_difference,
        0,
        2,
    ),
    Case("vote_needs_better_log", "cluster 3\nrun 3s", leaderless_ms, 1000, 3000),
    Case(
        # S3 loses the election. S1 needs four round trips over a slow link to find where their logs match.
        "candidate_stays_after_rejection",
        "cluster 3 skip_terms=off\nserver S1 term=1 log=1,1,1,1\nserver S2 term=1 log=1,1,1,1\n"
        "server S3 term=1\nlatency 60ms on S1 <-> S3\ntimeout S1\ntimeout S3\nrun 2s",
        leaders,
        1,
        2,
    ),
    Case(
        # S3 has an empty log, and rejects both copies of the first request.
        "rejection_counted_twice",
        "cluster 3 no_op=off disk=0\nserver S1 term=1 log=1\nserver S2 term=1 log=1\nserver S3 term=1\n"
        "crash S2\ntimeout S1\nuntil leader\nduplicate AppendEntries S1 -> S3\nrun 2s",
        leaderless_ms,
        100,
        1500,
    ),
    Case(
        # S1 needs eight round trips to find where S3's log matches, which is longer than any timeout.
        "rejection_keeps_timer",
        "cluster 3 skip_terms=off latency=40..45ms disk=0\nserver S1 log=1,3,3,3,3,3,3,3,3\n"
        "server S2 log=1,3,3,3,3,3,3,3,3\nserver S3 term=3 log=1,2,2,2,2,2,2,2,2\ntimeout S1\nrun 2s",
        elections,
        0,
        3,
    ),
    Case(
        # S3 missed term 1, and S2 needs its vote.
        "pre_vote_needs_same_term",
        f"cluster 3 pre_vote=on\ncrash S3\n{WITH_LEADER}crash S1\nrun 20ms\nrestart S3\nrun 3s",
        leaderless_ms,
        1000,
        3000,
    ),
]


VIOLATIONS = {
    # S2 votes for S1, hears that it won, and is free again when the late request of S3 comes.
    "vote_reset_in_term": (
        "cluster 3 disk=0 no_op=off\ncut S1 -> S3\ntimeout S1\ntimeout S3\nhold RequestVote S3 -> S2\n"
        "until leader == S1\nrun 30ms\nrelease RequestVote S3 -> S2\nrun 60ms"
    ),
    # S1 and S3 win the same election, each with two of four votes.
    "half_of_votes_wins": "cluster 4\npartition S1 S2\ntimeout S1\ntimeout S3\nrun 60ms",
    # S3 appends entry 3, although its entry 2 differs from the leader's.
    "pipeline_unchecked": (
        "cluster 3\nserver S1 term=2 log=1,2\nserver S2 term=2 log=1,2\nserver S3 term=1 log=1,1\n"
        "timeout S1\nrun 500ms"
    ),
    # S2 votes for S3 in term 2. Then its late vote for S1, which is from term 1, also counts in term 2.
    "stale_response_accepted": (
        "cluster 3 disk=0 no_op=off\ncut S1 <-> S3\ntimeout S1\nuntil in_flight(RequestVoteResponse) == 1\n"
        "hold RequestVoteResponse S2 -> S1\ntimeout S3\ntimeout S3\nuntil leader == S3\ntimeout S1\n"
        "release RequestVoteResponse S2 -> S1\nrun 30ms"
    ),
    # The request of S2 moves the leader S1 to term 2, which S2 wins.
    "leader_stays_in_higher_term": LED + "timeout S2\nrun 100ms",
    "one_follower_is_enough": f"cluster 5 check_quorum=on\n{WITH_LEADER}partition S1 S2\nrun 1s",
    "hand_over_too_early": f"cluster 3\n{WITH_LEADER}partition S3\nrequest x=1\nrun 60ms\nheal\n"
    "transfer S3\nrun 500ms",
    "direct_switch": f"cluster 5 members=3\n{WITH_LEADER}members S1 S4 S5\nrun 500ms",
    "several_changes_at_once": f"cluster 4\n{WITH_LEADER}members S1 S2 S3\nmembers S1 S2\nrun 60ms",
    "change_without_own_entry": f"cluster 4\n{WITH_LEADER}transfer S2\nuntil leader == S2\n"
    "members S1 S2 S3\nrun 100ms",
    "read_unconfirmed": f"cluster 3 reads=index\n{WITH_LEADER}partition S1\ntimeout S2\n"
    "until leader == S2\nrun 60ms\nrequest get x to S1\nrun 60ms",
    "read_before_own_commit": f"cluster 3 reads=index no_op=off\n{WITH_LEADER}request x=1\n"
    "until S1.commit_index == 1\ncrash S1\ntimeout S2\nuntil leader == S2\n"
    "request get x to S2\nrun 100ms",
    "read_before_apply": f"cluster 3 reads=index heartbeat=140ms\n{WITH_LEADER}timeout S1\n"
    "fail-apply S1\nrequest x=1 to S1\nuntil S1.commit_index > S1.last_applied\n"
    "request get x to S1 from C2\nrun 200ms",
    "lease_never_ends": f"cluster 3 reads=lease\n{WITH_LEADER}partition S1\n"
    "until leader.term > 1\nrun 60ms\nrequest get x to S1\nrun 60ms",
    # Late copies of both requests of C1 arrive after the request of C2.
    "session_per_client": f"cluster 3 machine=counter sessions=1\n{WITH_LEADER}request +1 to S1 from C1\n"
    "duplicate ClientRequest C1 -> S1\ndelay ClientRequest C1 -> S1 by 400ms\n"
    "until in_flight(ClientResponse) == 1\nuntil in_flight(ClientResponse) == 0\n"
    "duplicate 2nd ClientRequest C1 -> S1\ndelay 2nd ClientRequest C1 -> S1 by 400ms\nrun 100ms\n"
    "request +1 to S1 from C2\nrun 600ms\nrequest +1 to S1 from C3\nrun 200ms",
    # The leader S1 learns of term 2, and crashes between its writes. Then it votes again in term 1.
    "vote_saved_before_term": "cluster 3 no_op=off\npartition S3\ntimeout S1\nrun 60ms\ntimeout S2\n"
    "run 5ms\ndrop RequestVote S2 -> S1\nuntil S1.term == 2\nfinish-write S1\ncrash S1\nrestart S1\n"
    "partition S2\ntimeout S3\nrun 60ms",
    # S2 confirms entry 2, and then receives a snapshot of entry 1.
    "snapshot_clears_log": "cluster 3 no_op=off\nwhiteboard on\nelect S1 with S2 S3\nrequest x=1 to S1\n"
    "request x=2 to S1\ncopy S1 -> S2 but hold response\ncopy S1 -> S3 up to 1\ncompact S1\n"
    "copy S1 -> S2 but lose response\nrelease AppendEntriesResponse S2 -> S1\nelect S3 with S2",
    # S3 misses the deletion of x, and then receives a snapshot without x.
    "snapshot_merged": LED + "request x=1\nrun 200ms\npartition S3\nrequest del x\nrun 60ms\n"
    "compact S1\nheal\nrun 100ms",
    # A snapshot of entry 1 arrives after S3 has committed entry 2.
    "old_snapshot_installed": "cluster 3 no_op=off\nwhiteboard on\nelect S1 with S2\nrequest x=1 to S1\n"
    "copy S1 -> S2\ncompact S1\ncopy S1 -> S3 but hold request\nrequest x=2 to S1\ncopy S1 -> S3\n"
    "copy S1 -> S3\nrelease InstallSnapshot S1 -> S3",
    # S1 has two entries of term 1, and receives a snapshot whose entry 1 has term 2.
    "snapshot_keeps_conflict": "cluster 3 no_op=off\nwhiteboard on\nelect S1 with S2\nrequest x=1 to S1\n"
    "request x=2 to S1\nelect S2 with S3\nrequest x=3 to S2\ncopy S2 -> S3\ncompact S2\ncopy S2 -> S1",
    # S2 does not know that entry 1 is committed, and deletes it together with the conflicting entry 2.
    "conflict_deletes_uncommitted": "cluster 5 no_op=off\nwhiteboard on\nelect S1 with S2 S3\n"
    "request p=1 to S1\nrequest q=1 to S1\ncopy S1 -> S2\ncopy S1 -> S3 up to 1\ncrash S1\n"
    "elect S3 with S4 S5\nrequest r=1 to S3\ncopy S3 -> S2 but lose response\ncrash S3\nelect S4 with S2 S5",
    # A request from before the commit arrives after S2 has committed entry 1.
    "commit_index_decreases": "cluster 3 no_op=off\nwhiteboard on\nelect S1 with S2 S3\nrequest x=1 to S1\n"
    "copy S1 -> S2 but hold request\ncopy S1 -> S2 S3\ncopy S1 -> S2\nrelease AppendEntries S1 -> S2",
    # S1 wins term 1, loses its majority and steps down. Then it grants S3's late request for term 1.
    "deposed_forgets_vote": "cluster 3 check_quorum=on disk=0 no_op=off\nelection-timeout 5s..6s for S2\n"
    "election-timeout 5s..6s for S3\ntimeout S1\ntimeout S3\nhold RequestVote S3 -> S1\npartition S3\n"
    'until leader\npartition S1 | S2 | S3\nuntil S1.role == "follower" within 2s\nheal\n'
    "release RequestVote S3 -> S1\nrun 60ms",
    # S4's rejection from term 3 reaches S1 in term 6.
    "late_response_lowers_term": "cluster 5 seed=4 disk=0ms\ntimeout S1\nuntil leader\nrun 40ms\n"
    "partition S1 S2 S3 | S4 | S5\ntimeout S4\ntimeout S4\ntimeout S5\ntimeout S5\ntimeout S5\ntimeout S5\n"
    "run 20ms\nheal\ntimeout S1\ndrop Heartbeat S1 -> S5\ndeliver Heartbeat S1 -> S4\n"
    "hold AppendEntriesResponse S4 -> S1\ntimeout S5\nuntil S1.term == 6\ndeliver AppendEntriesResponse S4 -> S1",
    # C1 waits on S1 for index 1, where S2 commits b=2.
    "result_matched_by_index": "cluster 3 seed=2 disk=0ms no_op=off\ntimeout S1\nuntil leader\nrun 40ms\n"
    'partition S1 | S2 S3\nrequest a=1 to S1 from C1 wait\nrun 20ms\ntimeout S2\nuntil S2.role == "leader"\n'
    'request b=2 to S2 from C2 wait\nuntil committed("b=2")\nheal\nuntil logs_agree\nrun 60ms',
    # S1 answers a heartbeat with the index of x=1, which S2 takes for a copy of y=2.
    "follower_reports_own_end": "cluster 3 no_op=off\nwhiteboard on\nelect S1 with S2\nrequest x=1 to S1\n"
    "elect S2 with S3\ncopy S2 -> S1 but hold response\nrequest y=2 to S2\n"
    "release AppendEntriesResponse S1 -> S2\ncrash S2\nelect S1 with S3\nrequest z=3 to S1\ncopy S1 -> S3",
}
"""Scenarios for the variants that violate a property and have no script."""
