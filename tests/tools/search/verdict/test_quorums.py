"""The arithmetic of quorums agrees with sets of servers, and with the simulator."""

from itertools import combinations, product

import pytest

from raftviz.raft.variants import variant_named
from raftviz.raft.variants.proofs.arguments import safety_argument
from raftviz.raft.variants.proofs.quorums import SIZES, Quorums, proven_quorums
from raftviz.system.generators import result_of
from raftviz.tools.search.verdict.judge import checked_changes, judge
from raftviz.tools.search.verdict.model import Safety
from raftviz.tools.search.verdict.quorum_stories import harm_scripts
from raftviz.tools.search.verdict.story import harm_story

COUNTS = (
    "{} >= 1", "{} >= 2", "{} == 3", "{} >= 4", "{} != 1", "{} >= servers / 2", "{} > servers / 2",
    "{} >= servers - 1", "{0} * {0} > servers", "false",
)  # fmt: skip


def rules(wins: str, commits: str) -> tuple[str, str]:
    copies = commits.format("copies")
    return f"wins: {wins.format('votes')}", f"commits: {copies} and entryTerm == currentTerm"


def groups_that_satisfy(change: str, servers: int) -> list[set[int]]:
    holds = variant_named(change).condition.holds
    groups = (group for size in range(servers + 1) for group in combinations(range(servers), size))
    return [{*group} for group in groups if holds((len(group), servers, 4, 4, 4))]


@pytest.mark.long
@pytest.mark.parametrize("servers", range(1, 8))
def test_the_arithmetic_agrees_with_all_sets_of_servers(servers: int) -> None:
    for changes in (rules(*pair) for pair in product(COUNTS, repeat=2)):
        electing, committing = (groups_that_satisfy(change, servers) for change in changes)
        electing = [group for group in electing if group]  # A candidate votes for itself.
        all_meet = all(group & other for group in electing for other in electing + committing)
        assert proven_quorums(changes, servers).are_safe == all_meet, changes


@pytest.mark.long
@pytest.mark.parametrize("servers", [*range(2, 8), 15])
def test_each_unsafe_pair_of_counts_has_a_story_that_replays_to_its_harm(servers: int) -> None:
    for votes, copies in product(range(1, servers + 1), repeat=2):
        changes = checked_changes(rules(f"votes >= {votes}", f"copies >= {copies}"))
        stories = [harm_story(changes, script) for script in harm_scripts(changes, servers)]
        assert any(stories) != Quorums(servers, votes, copies).are_safe, changes


def test_a_leader_that_counts_old_entries_gets_no_arithmetic() -> None:
    assert proven_quorums(["wins: votes >= 4", "commits: copies >= 3"], 5) is None


def test_a_count_that_shrinks_in_later_terms_gets_no_arithmetic() -> None:
    assert proven_quorums(rules("votes >= 3", "copies + currentTerm >= 4"), 5) is None


def test_another_bug_beside_safe_counts_gets_no_arithmetic() -> None:
    assert proven_quorums([*rules("votes >= 4", "copies >= 2"), "no_log_check"], 5) is None


def test_counts_that_meet_in_all_sizes_have_a_proof_for_all_sizes() -> None:
    assert safety_argument(rules("3 * votes > 2 * servers", "3 * copies >= servers")).sizes is None


def test_without_such_a_proof_the_argument_names_its_sizes() -> None:
    assert safety_argument(("wins: votes >= 8",)).sizes == SIZES


@pytest.mark.slow
def test_a_verdict_is_unsafe_if_one_of_its_sizes_is() -> None:
    verdict = result_of(judge(["commits: copies >= 3 and entryTerm == currentTerm"]))
    assert [size.safety for size in verdict.sizes] == [Safety.SAFE] * 6 + [Safety.UNSAFE] * 9
    assert (verdict.basic.safety, verdict.story.servers) == (Safety.UNSAFE, 7)


def test_four_votes_survive_one_crash_of_five_and_two_copies_survive_three() -> None:
    quorums = proven_quorums(rules("votes >= 4", "copies >= 2"), 5)
    assert [*map(quorums.crashes_survived, (quorums.votes, quorums.copies))] == [1, 3]
