"""Tests that variants violate the properties of Figure 3, and that the algorithm does not."""

from collections.abc import Callable, Mapping
from typing import Any

import attrs
import pytest
from msgspec.structs import replace

from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import (
    ELECTION_SAFETY,
    LEADER_APPEND_ONLY,
    LEADER_COMPLETENESS,
    LOG_MATCHING,
    PROPERTIES,
    STATE_MACHINE_SAFETY,
    Property,
    Violation,
)
from raftviz.core.sim.events import Wrote
from raftviz.core.sim.host import Host
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World, new_history
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.reasons import RAFTVIZ_RULE
from raftviz.raft.rules import RULES, Rules
from raftviz.raft.server import Leader, Persistent
from tests.core.sim.worlds import a_world, do, led_by, run, wait

FIGURE_3 = (
    ELECTION_SAFETY,
    LEADER_APPEND_ONLY,
    LOG_MATCHING,
    LEADER_COMPLETENESS,
    STATE_MACHINE_SAFETY,
)


@attrs.frozen
class Watched:
    """A simulated cluster with a checker."""

    world: World
    checker: Checker

    def violated(self) -> list[Property]:
        """Return the violated properties in the order of their violations."""
        return [violation.property for violation in self.checker.violations]

    def first(self, violated: Property) -> Violation:
        """Return the first violation of a property."""
        return next(v for v in self.checker.violations if v.property is violated)


def watched(rules: Rules, servers: int, **changes: Any) -> Watched:
    """Return a new cluster with these rules."""
    settings = Settings(servers=servers, **changes)
    history = new_history(settings)
    checker = Checker(history)
    cluster = Cluster.of_size(servers, settings.options, rules)
    return Watched(World.at(history, cluster=cluster, watcher=checker), checker)


def starting(logs: Mapping[int, tuple[int, tuple[int, ...]]]) -> dict[int, Persistent]:
    """Return initial disks. For each server, ``logs`` contains its term and the terms of its log."""
    return {n: Persistent(term, 0, Log.of_terms(*terms)) for n, (term, terms) in logs.items()}


Script = Callable[[Rules], Watched]


def two_candidates_of_a_term(rules: Rules) -> Watched:
    """Two servers start an election at the same time."""
    it = watched(rules, 5)
    do(it.world, "timeout S1", "timeout S2")
    run(it.world, 100)
    return it


def two_leaders_of_a_term_append(rules: Rules) -> Watched:
    """Two candidates of a term receive different commands."""
    it = two_candidates_of_a_term(rules)
    do(it.world, "request a=1 to S1", "request b=1 to S2")
    run(it.world, 100)
    return it


def a_server_without_the_committed_entry_requests_votes(rules: Rules) -> Watched:
    """S1 and S2 commit x=1 while S3 is crashed. Then S3 requests the vote of S2."""
    it = watched(rules, 3)
    do(it.world, "timeout S1")
    wait(it.world, "leader == S1 and S3.last_log_index == 1")
    run(it.world, 3)
    do(it.world, "crash S3", "request x=1 to S1")
    wait(it.world, "committed x=1")
    do(it.world, "crash S1", "restart S3", "timeout S3")
    run(it.world, 100)
    return it


def an_old_election_is_won_late(rules: Rules) -> Watched:
    """S5 lacks x=1. It receives its votes for term 2 after commits in term 3."""
    it = watched(rules, 5)
    do(it.world, "timeout S1")
    wait(it.world, "leader == S1 and logs_agree and messages == 0")
    do(it.world, "crash S4", "crash S5", "request x=1 to S1")
    wait(it.world, "S2.commit_index == 2 and S3.commit_index == 2")
    do(it.world, "crash S1", "restart S4", "restart S5", "timeout S5")
    wait(it.world, "S2.term == 2 and S3.term == 2 and S4.term == 2")
    run(it.world, 3)
    do(
        it.world,
        "delay RequestVoteResponse S3 -> S5 by 9s",
        "delay RequestVoteResponse S4 -> S5 by 9s",
        *(f"cut S{other} <-> S5" for other in (2, 3, 4)),
        "timeout S2",
    )
    wait(it.world, "leader == S2 and S2.commit_index == 3", 120)
    do(it.world, "deliver RequestVoteResponse S3 -> S5", "deliver RequestVoteResponse S4 -> S5")
    assert it.world.hosts[5].server.current_term == 2
    return it


def figure_8(rules: Rules) -> Watched:
    """(c): S1 leads term 4 and its entry of term 2 is on a majority; (d): S5 replaces it."""
    logs = {1: (3, (1, 2)), 2: (3, (1, 2)), 3: (3, (1,)), 4: (3, (1,))}
    start = starting(logs)
    start[5] = Persistent(3, 5, Log([*Log.of_terms(1), Entry(2, 3, Command("z=9"))]))
    it = watched(rules, 5, start=start, options=Options(no_op=False))
    do(it.world, "crash S4", "crash S5", "timeout S1")
    wait(it.world, "leader == S1 and S3.last_log_index == 2")
    do(
        it.world, "cut S1 -> S2", "cut S1 -> S3"
    )  # they respond, but do not receive the commit index
    run(it.world, 60)
    do(it.world, "crash S1", "restart S4", "restart S5", "timeout S5", "timeout S5")
    wait(it.world, "leader == S5", 200)
    do(it.world, "request w=1 to S5")
    run(it.world, 200)
    return it


def an_old_append_arrives_late(rules: Rules) -> Watched:
    """S2 receives a copy of the request that appends x=1 after y=1 was committed."""
    it = watched(rules, 3)
    do(it.world, "timeout S1")
    wait(it.world, "leader == S1 and logs_agree and messages == 0")
    do(it.world, "crash S3", "request x=1 to S1")
    wait(it.world, "S1.last_log_index == 2")
    run(it.world, 3)
    do(it.world, "duplicate AppendEntries S1 -> S2", "delay 2nd AppendEntries S1 -> S2 by 90ms")
    wait(it.world, "committed x=1")
    do(it.world, "request y=1 to S1")
    wait(it.world, "committed y=1")
    do(it.world, "crash S1")
    run(it.world, 100)
    do(it.world, "restart S3", "timeout S2")
    run(it.world, 100)
    return it


def a_follower_stores_an_entry_that_is_then_replaced(rules: Rules) -> Watched:
    """S2 stores x=1, but the leader crashes. S3, S4 and S5 continue without this entry."""
    it = watched(rules, 5, options=Options(no_op=False))
    do(it.world, "timeout S1")
    wait(it.world, "leader == S1 and followers == 4 and messages == 0")
    do(it.world, "cut S1 -> S3", "cut S1 -> S4", "cut S1 -> S5", "request x=1 to S1")
    wait(it.world, "S2.last_log_index == 1")
    run(it.world, 3)
    do(it.world, "crash S1", "crash S2", "timeout S3")
    wait(it.world, "leader == S3")
    do(it.world, "request y=1 to S3 from C9")
    wait(it.world, "committed y=1")
    return it


def a_voter_crashes(rules: Rules) -> Watched:
    """S3 votes for S1 and restarts. Then S2 requests its vote in the same term."""
    it = watched(rules, 3)
    do(it.world, "cut S1 <-> S2", "timeout S1")
    wait(it.world, "leader == S1")
    do(it.world, "crash S3", "restart S3", "timeout S2")
    run(it.world, 60)
    return it


def an_append_after_a_conflicting_entry(rules: Rules) -> Watched:
    """S1 appends after an entry of term 2. S2 has an entry of term 1 at this index."""
    it = watched(rules, 3, start=starting({1: (2, (1, 2)), 2: (2, (1, 1)), 3: (2, (1,))}))
    do(it.world, "crash S3", "timeout S1")
    run(it.world, 100)
    return it


def with_rule(**rule: Callable[..., Any]) -> Rules:
    """Return the correct rules, except for one replacement."""
    assert len(rule) == 1
    return attrs.evolve(RULES, **rule)


ANY_VOTE = with_rule(may_vote=lambda voted_for, candidate_id: True)
ANY_LOG = with_rule(log_is_up_to_date=lambda log, index, term: True)
ANY_TERM = with_rule(
    leader_commit_index=lambda log, replicated, term, commit: max(replicated, commit)
)
CUT_OFF = with_rule(
    merge_entries=lambda log, entries: log.truncate_from(entries[0].index).append(entries)
)
AT_ONCE = with_rule(
    commit_index_from=lambda request, log, commit: max(commit, request.last_new_index)
)
NO_DISK = with_rule(must_persist=lambda before, after: False)
NO_CHECK = with_rule(entries_match=lambda log, index, term: True)

VIOLATIONS: list[tuple[Property, Rules, Script]] = [
    (ELECTION_SAFETY, ANY_VOTE, two_candidates_of_a_term),
    (ELECTION_SAFETY, NO_DISK, a_voter_crashes),
    (LOG_MATCHING, ANY_VOTE, two_leaders_of_a_term_append),
    (LOG_MATCHING, NO_CHECK, an_append_after_a_conflicting_entry),
    (LEADER_COMPLETENESS, ANY_LOG, a_server_without_the_committed_entry_requests_votes),
    (LEADER_COMPLETENESS, ANY_LOG, an_old_election_is_won_late),
    (LEADER_COMPLETENESS, CUT_OFF, an_old_append_arrives_late),
    (LEADER_COMPLETENESS, ANY_TERM, figure_8),
    (STATE_MACHINE_SAFETY, ANY_TERM, figure_8),
    (STATE_MACHINE_SAFETY, AT_ONCE, a_follower_stores_an_entry_that_is_then_replaced),
]

IDS = [f"{violated.name}-{script.__name__}" for violated, _, script in VIOLATIONS]


@pytest.mark.parametrize(("violated", "rules", "script"), VIOLATIONS, ids=IDS)
def test_a_variant_violates_its_property(violated: Property, rules: Rules, script: Script) -> None:
    assert violated in script(rules).violated()


@pytest.mark.parametrize(("violated", "rules", "script"), VIOLATIONS, ids=IDS)
def test_the_algorithm_violates_no_property(
    violated: Property, rules: Rules, script: Script
) -> None:
    assert script(RULES).violated() == []


@pytest.mark.parametrize(("violated", "rules", "script"), VIOLATIONS, ids=IDS)
def test_a_violation_names_servers_time_and_reason(
    violated: Property, rules: Rules, script: Script
) -> None:
    it = script(rules)
    violation = it.first(violated)
    record = it.world.branch[violation.event]
    assert record.time_us == violation.time_us
    assert record.part in violation.servers
    assert all(f"S{server}" in violation.explanation for server in violation.servers)
    assert violation.explanation.endswith(".")


@pytest.mark.parametrize(("violated", "rules", "script"), VIOLATIONS, ids=IDS)
def test_a_violation_names_the_event_that_it_contradicts(
    violated: Property, rules: Rules, script: Script
) -> None:
    it = script(rules)
    violation = it.first(violated)
    assert violation.earlier < violation.event
    if violation.earlier >= 0:
        (other,) = {it.world.branch[violation.earlier].part}
        assert other in violation.servers


def test_a_violation_in_an_initial_log_names_the_event_of_the_leader() -> None:
    script = an_append_after_a_conflicting_entry(NO_CHECK)
    violation = script.first(LOG_MATCHING)
    assert script.world.branch[violation.earlier].part == 1
    assert violation.index == 3


def test_all_properties_but_one_are_violated_by_a_variant() -> None:
    """No variant makes a leader delete its entries, because a leader accepts no entries from others."""
    assert {violated.name for violated, _, _ in VIOLATIONS} == {
        p.name for p in FIGURE_3 if p is not LEADER_APPEND_ONLY
    }


def test_a_leader_that_loses_an_entry_of_its_own_log_is_reported() -> None:
    it = Watched(world := led_by(1), Checker(world.history))
    world.watcher = it.checker
    _forget(world, 1)
    violation = it.first(LEADER_APPEND_ONLY)
    assert (violation.index, violation.servers) == (1, frozenset({1}))


def test_a_follower_may_lose_entries() -> None:
    it = Watched(world := led_by(1), Checker(world.history))
    world.watcher = it.checker
    _forget(world, 2)
    assert LEADER_APPEND_ONLY not in it.violated()


def test_a_crashed_leader_may_lose_entries_that_are_not_on_its_disk() -> None:
    it = Watched(world := led_by(1), Checker(world.history))
    world.watcher = it.checker
    do(world, "request x=1 to S1")
    wait(world, "S1.last_log_index == 2")
    do(world, "crash S1")
    assert world.hosts[1].server.log.last_index == 1
    assert it.violated() == []


def _forget(world: World, server: int) -> None:
    host = world.hosts[server]
    log = host.server.log.truncate_from(1)
    after: Host = replace(host, server=attrs.evolve(host.server, log=log))
    world.record(Wrote(server), -1, server, after, ())


def test_a_single_server_may_lead_a_term_again_that_it_had_not_stored() -> None:
    it = watched(RULES, 1, disk_us=(50_000, 50_000))
    do(it.world, "timeout S1", "request x=1 to S1")
    run(it.world, 20)
    do(it.world, "crash S1", "restart S1", "request y=1 to S1 from C2", "timeout S1")
    run(it.world, 1_000)
    assert isinstance(it.world.hosts[1].server.role, Leader)
    assert it.violated() == []


# Branches


def test_a_violation_belongs_to_its_branch() -> None:
    world = a_world(5, rules=ANY_VOTE)
    checker = Checker(world.history)
    world.watcher = checker
    do(world, "timeout S1")
    count = len(world.branch)
    twin = World.at(world.history, new_branch="two", cluster=world.cluster, watcher=checker)
    do(twin, "timeout S2")
    for either_world in (world, twin):
        run(either_world, 100)
    assert {v.branch for v in checker.violations} == {twin.branch.number}
    assert checker.violations_at(world.branch, len(world.branch)) == []
    assert checker.violations_at(twin.branch, len(twin.branch)) == checker.violations
    assert checker.violations_at(twin.branch, count) == []


def test_a_branch_that_starts_after_a_violation_contains_it() -> None:
    it = two_candidates_of_a_term(ANY_VOTE)
    first = it.checker.violations[0]
    root = it.world.branch
    behind = World.at(it.world.history, root, count=first.event + 1, new_branch="behind").branch
    before = World.at(it.world.history, root, count=first.event, new_branch="before").branch
    assert first in it.checker.violations_at(behind, len(behind))
    assert it.checker.violations_at(before, len(before)) == []


def test_events_in_different_branches_do_not_contradict_each_other() -> None:
    """S2 leads term 2 in the first branch. S3 leads it in the second branch."""
    world = led_by(1)
    checker = Checker(world.history)
    world.watcher = checker
    do(world, "crash S1")
    other = World.at(world.history, new_branch="other", watcher=checker)
    for either_world, server in ((world, 2), (other, 3)):
        do(either_world, f"timeout S{server}", f"request who={server} to S{server}")
        wait(either_world, f"leader == S{server} and S{server}.last_applied >= 2")
    assert checker.violations == []


def test_an_event_can_contradict_an_earlier_event_of_the_parent_branch() -> None:
    """S1 leads term 1 in the parent. In the branch, S2 is also elected in term 1."""
    world = a_world(3, rules=NO_DISK)
    checker = Checker(world.history)
    world.watcher = checker
    do(world, "cut S1 <-> S2", "timeout S1")
    wait(world, "leader == S1")
    elected = len(world.branch) - 1
    branch = World.at(world.history, new_branch="x", cluster=world.cluster, watcher=checker)
    do(branch, "crash S3", "restart S3", "timeout S2")
    run(branch, 60)
    violation = Watched(branch, checker).first(ELECTION_SAFETY)
    assert violation.earlier == elected


# Texts


@pytest.mark.parametrize("raft_property", PROPERTIES, ids=lambda raft_property: raft_property.name)
def test_a_property_is_stated_in_a_sentence_with_its_section(raft_property: Property) -> None:
    assert raft_property.statement.endswith(".")
    is_own = raft_property.name in ("no_panic", "timely_replication", "bounded_messages")
    assert (raft_property.section == RAFTVIZ_RULE) == is_own
    assert is_own or "§" in raft_property.section or "Figure" in raft_property.section
    assert raft_property.name == raft_property.title.lower().replace(" ", "_").replace("-", "_")


def test_the_properties_include_those_of_figure_3() -> None:
    assert [raft_property.title for raft_property in PROPERTIES if raft_property in FIGURE_3] == [
        "Election Safety",
        "Leader Append-Only",
        "Log Matching",
        "Leader Completeness",
        "State Machine Safety",
    ]
