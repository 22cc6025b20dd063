"""Tests that a count predicts what the simulated server does."""

from collections import Counter
from random import Random

import pytest

from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.moment_counts import counts_at, event_counts
from raftviz.core.sim.quorum_counts import Counted, VoterGroup
from raftviz.raft import reasons as why
from raftviz.raft.cluster import Options
from raftviz.raft.extensions.reasons import (
    ANSWER_READS,
    APPEND_CONFIGURATION,
    START_AFTER_PRE_VOTES,
)
from raftviz.raft.server import Follower
from tests.core.explain.moments import moments
from tests.core.sim.whiteboards import FIGURE_8_C, board
from tests.core.sim.worlds import do, led_by, run
from tests.random_runs import runs

DECIDED_BY = {
    why.WIN_ELECTION: Counted.VOTES,
    START_AFTER_PRE_VOTES: Counted.PRE_VOTES,
    why.LEADER_COMMITS: Counted.COPIES,
    ANSWER_READS: Counted.READ,
}
RULE_SETS = [
    (),
    ("half_of_votes_wins",),
    ("even_majority",),
    ("commit_needs_all",),
    ("commit_any_term", "read_unconfirmed"),
    ("wins: 3 * votes > 2 * servers", "commits: copies >= 2 and entryTerm == currentTerm"),
]


def count_of(moment, server, what):
    return counts_at(moment, moment.state.hosts[server])[what]


def now(world):
    return Moment(world.history, *world.place, world.time_us)


def random_run(seed, variants):
    rng, servers = Random(seed), ["S1", "S2", "S3", "S4", "S5"]
    options = Options(
        pre_vote=seed % 2 == 0, no_op=seed % 3 > 0, reads="index", snapshot_every=seed % 4
    )
    world = led_by(1, 5, members=4, seed=seed, variants=variants, options=options)
    for _ in range(20):
        one, some = rng.choice(servers), " ".join(rng.sample(servers, rng.randint(2, 4)))
        faults = [f"timeout {one}", f"partition {some}", "heal", "heal"]
        do(world, rng.choice([*faults, f"members {some}", f"members {some}", f"learners {one}"]))
        do(world, f"request {rng.choice(['x=1', 'get x'])} to {one}")
        run(world, rng.choice([10, 60, 200]))
    return world


def server_events(seed, variants):
    history = random_run(seed, variants).history
    return (moment for moment in moments(history) if isinstance(moment.last.after, Host))


@pytest.mark.long
@pytest.mark.parametrize("variants", RULE_SETS, ids=str)
def test_a_server_acts_only_when_its_count_is_reached(variants):
    seen = Counter()
    for seed in range(runs(6, 100)):
        for moment in server_events(seed, variants):
            record = moment.last
            for what in (DECIDED_BY[reason] for reason in DECIDED_BY if record.has(reason)):
                if not isinstance(record.before.server.role, Follower):  # Its leader has counted.
                    count = event_counts(moment, record)[what]
                    assert count.is_reached, (seed, moment.count)
                    seen[what] += 1
                    seen["joint"] += len(count.groups) == 2
    assert all(seen[kind] for kind in (*DECIDED_BY.values(), "joint"))


@pytest.mark.long
@pytest.mark.parametrize("variants", RULE_SETS, ids=str)
def test_a_server_waits_only_while_its_count_is_not_reached(variants):
    for seed in range(runs(6, 100)):
        has_new_members = {}  # A leader counts among them only at the next response.
        for moment in server_events(seed, variants):
            record, host = moment.last, moment.last.after
            if record.has(APPEND_CONFIGURATION, why.COUNT_COPY, why.STEP_DOWN):
                has_new_members[host.id] = record.has(APPEND_CONFIGURATION)
            for count in counts_at(moment, host).values():
                if not (has_new_members.get(host.id) or waits_for_more(host.server, count)):
                    assert not (count.is_plain and count.is_reached), (seed, moment.count)


def waits_for_more(server, count):
    """A server that is enough on its own acts only in a later event. A read also waits for the state machine."""
    if {*count.agreed} <= {server.id}:
        return True
    return count.what is Counted.READ and server.role.tasks.reads[0].index > server.last_applied


def test_a_leader_that_removes_itself_does_not_count():
    world = led_by(1, 3)
    run(world, 100)
    do(world, "partition S1", "members S2 S3")
    run(world, 20)
    count = count_of(now(world), 1, Counted.COPIES)
    assert (count.groups, count.uncounted) == ((VoterGroup((2, 3), (), 2),), (1,))


def test_no_number_of_copies_commits_an_entry_of_an_earlier_term():
    counts = [
        count
        for moment in moments(board(FIGURE_8_C).history)
        if (count := counts_at(moment, moment.state.hosts[1]).get(Counted.COPIES))
        if (server := moment.state.hosts[1].server).log.term_at(count.number) < server.current_term
    ]
    assert {(count.missing, count.is_plain) for count in counts} == {((None,), False)}


@pytest.mark.parametrize(
    ("variant", "what", "is_plain"),
    [
        ("half_of_votes_wins", Counted.VOTES, True),
        ("wins: votes == 3", Counted.VOTES, False),
        ("responses_are_votes", Counted.VOTES, False),
        ("refusal_is_veto", Counted.VOTES, False),
        ("votes_counted_not_set", Counted.VOTES, False),
        ("commit_needs_all", Counted.COPIES, True),
        ("count_next_index", Counted.COPIES, False),
    ],
)
def test_a_rule_that_is_no_threshold_has_no_plain_count(variant, what, is_plain):
    found = {
        count.is_plain
        for moment in moments(led_by(1, 5, variants=(variant,)).history)
        if (count := counts_at(moment, moment.state.hosts[1]).get(what))
    }
    assert found == {is_plain}


def test_a_count_does_not_reveal_a_hidden_bug():
    world = led_by(1, 4, variants=("half_of_votes_wins",))
    world.history.hidden_variants = frozenset({"half_of_votes_wins"})
    do(world, "timeout S2")
    count = count_of(now(world), 2, Counted.VOTES)
    assert (count.needs_majority, count.is_plain) == (True, False)
