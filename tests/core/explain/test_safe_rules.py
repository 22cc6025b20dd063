"""Tests that rules which are proven safe for a run show no harm, and that no other run counts as safe."""

import pytest

from raftviz.core.explain.captions.caption import event_caption
from raftviz.core.explain.event_words.copy_tally import why_uncommitted
from raftviz.core.explain.harms.conflicts import harm_at
from raftviz.core.properties.checker import Checker
from raftviz.core.properties.liveness import check_liveness
from raftviz.core.properties.properties import Violation, harmful
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.partition import partition_sides
from raftviz.core.sim.moment_counts import known_variants
from raftviz.core.sim.proven_rules import quorums_at
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World, new_history
from tests.core.session.sample_runs import played
from tests.core.sim.worlds import do, run, wait

FLEXIBLE = "wins: votes >= 4", "commits: copies >= 2 and entryTerm == currentTerm"
WINS, COMMITS = (f'variant-on "{rule}"' for rule in FLEXIBLE)
HALF = "commits: 2 * copies >= servers and entryTerm == currentTerm"
REPLACE_S1 = "partition S1 S2", "timeout S3"


def after(
    *actions: str, variants: tuple[str, ...] = (), servers: int = 5
) -> tuple[World, list[Violation]]:
    """Elect S1, and perform actions with some time after each."""
    history = new_history(Settings(servers=servers, variants=variants))
    checker = Checker(history)
    world = World.at(history, watcher=checker)
    for action in ("timeout S1", *actions):
        do(world, action)
        run(world, 80)
    return world, checker.violations


def now(world: World) -> Moment:
    """Return the last moment of a run."""
    return Moment(world.history, world.branch, len(world.branch), world.time_us)


@pytest.mark.parametrize("switches", [(), (WINS, COMMITS), (COMMITS, WINS)])
def test_safe_quorums_violate_nothing(switches: tuple[str, ...]) -> None:
    actions = *switches, "partition S1 S2", "request x=1 to S1"
    world, violations = after(*actions, variants=() if switches else FLEXIBLE)
    assert now(world).committed.has_command("x=1")
    assert not violations


@pytest.mark.parametrize(
    "actions",
    [
        (COMMITS,),
        (f"{WINS} for S1", COMMITS),
        (WINS, COMMITS, "members S1 S2 S3 S4"),
        (WINS, COMMITS, "learners S5"),
        (WINS, COMMITS, "learners leader"),
        (COMMITS, "timeout S2", WINS),
        (*REPLACE_S1, WINS, COMMITS),
        (*REPLACE_S1, WINS, COMMITS, "request x=1 to S1", "heal"),
    ],
)
def test_the_proof_does_not_cover_other_runs(actions: tuple[str, ...]) -> None:
    assert quorums_at(now(after(*actions)[0])) is None


def test_the_proof_applies_when_a_replaced_leader_has_stepped_down() -> None:
    assert quorums_at(now(after(*REPLACE_S1, WINS, COMMITS, "heal")[0]))


def test_only_the_side_of_the_leader_can_commit() -> None:
    world, _ = after("partition S1 S2", variants=FLEXIBLE)
    sides = partition_sides(world.hosts, world.network, world.cluster, known_variants(now(world)))
    assert [side.can_commit for side in sides] == [True, False]


def test_an_entry_waits_for_the_copies_of_the_rule() -> None:
    world, _ = after("partition S1", "request x=1 to S1", variants=FLEXIBLE)
    assert str(why_uncommitted(now(world), 2, 1)).endswith("and it needs 2 in total.")


def test_the_sentence_about_a_commit_names_the_copies_of_the_rule() -> None:
    world, _ = after(variants=FLEXIBLE)
    do(world, "request x=1 to S1")
    wait(world, 'committed("x=1")')
    assert "needs 2 copies" in event_caption(now(world), ()).headline.sentence


def test_the_sentence_about_a_partition_names_both_quorums() -> None:
    world, _ = after(variants=FLEXIBLE)
    do(world, "partition S1 S2")
    assert "4 servers to elect a leader and 2" in event_caption(now(world), ()).headline.sentence


def test_liveness_expects_no_leader_without_enough_voters() -> None:
    assert check_liveness(after("crash S1", "crash S2", variants=FLEXIBLE)[0]) is None


def half_commits(*actions: str) -> tuple[World, list[Violation]]:
    """Let two of four servers commit."""
    return after(
        *actions, "partition S1 S2", "request x=1 to S1", variants=("even_majority",), servers=4
    )


def test_a_safe_bug_reports_its_property_as_a_difference() -> None:
    world, violations = half_commits()
    last = violations[-1]
    moment = Moment(world.history, world.branch, last.event + 1, last.time_us)
    headline = event_caption(moment, violations).headline
    assert headline.sentence.startswith("A safe difference from Raft (Commit Quorum)")
    assert not headline.is_violation
    assert not harm_at(moment, violations)


def test_a_violation_after_a_loss_of_data_is_harm() -> None:
    assert harmful(half_commits("crash S4", "wipe S4", "restart S4")[1])


def test_a_hidden_bug_does_not_show_its_quorums() -> None:
    world, _ = half_commits()
    world.history.hidden_variants = frozenset({"even_majority"})
    assert quorums_at(now(world)) is None


def test_the_proof_covers_a_learner_that_never_had_a_vote() -> None:
    actions = "timeout S1\nrun 100ms\nlearners S5\nrun 100ms"
    assert quorums_at(played(f'raft 1\ncluster 5 members=4\nvariant "{HALF}"\n{actions}').moment)


@pytest.mark.parametrize("change", ["learners S3 S4", "members S1 S2"])
def test_a_violation_counts_the_copies_for_the_present_voters(change: str) -> None:
    _, violations = after(change, "partition S1", "request x=1 to S1", variants=(HALF,), servers=4)
    assert str(violations[-1].explanation).endswith("the changed rule needs 1 copy.")


def test_a_violation_names_the_copies_that_do_not_count() -> None:
    actions = "learners S3 S4", "disk 50ms for S1", "partition S1 S3", "option parallel_write on"
    _, violations = after(*actions, "request x=1 to S1", variants=(HALF,), servers=4)
    assert "2 servers, not counting S3." in str(violations[-1].explanation)
