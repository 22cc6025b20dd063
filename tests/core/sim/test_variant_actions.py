"""Tests of the variants of a cluster, and of the actions that enable and disable them."""

import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import NO_PANIC
from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.sim import world as worlds
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import ActionError
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.disks import disk_writer
from raftviz.core.sim.fault_reasons import PANIC
from raftviz.core.sim.host import Status
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World, new_history
from raftviz.raft.reasons import Explanation
from raftviz.raft.rules import RULES
from raftviz.raft.variants import VARIANTS, variant_rules
from raftviz.system.input_errors import ScriptError
from raftviz.tools.search.random.campaign import random_settings
from raftviz.tools.search.random.random_user import RandomUser
from tests.core.sim.worlds import (
    HEAD,
    a_world,
    do,
    led_by,
    note_of,
    played,
    replay_actions,
    run,
    wait,
)
from tests.random_runs import runs
from tests.tools.search.random_run import WITH_RULES

ONE, OTHER, RIVAL = "ack_before_commit", "no_sessions", "log_not_persisted"


def followed(world: World, *variants: str) -> bool:
    """Return whether exactly these variants are enabled."""
    return world.network.variants == variants and world.cluster.rules == variant_rules(*variants)


# From the beginning


def test_a_cluster_uses_the_variants_of_its_settings() -> None:
    assert followed(a_world(variants=(ONE, OTHER)), ONE, OTHER)


def test_a_cluster_without_variants_uses_the_correct_rules() -> None:
    assert a_world().cluster.rules is RULES


def test_a_variant_in_the_first_lines_of_a_scenario_changes_the_simulation() -> None:
    text = "cluster 3 seed=4\n{}until leader\nrequest x=1\nuntil answered == 1\n"
    right, wrong = (played(text.format(line)).world for line in ("", f"variant {ONE}\n"))

    assert [right.hosts[1].server.commit_index, wrong.hosts[1].server.commit_index] == [2, 1]


@pytest.mark.parametrize(
    ("lines", "message", "line", "column"),
    [
        (
            "cluster 3\nvariant no_session",
            "unknown variant “no_session”. Did you mean “no_ses",
            3,
            9,
        ),
        ("cluster 3\nvariant zzz", "unknown variant “zzz”", 3, 9),
        ("cluster 3\nvariant", "expected a variant, such as “commit_any_term”", 3, 8),
        (f"cluster 3\nvariant {ONE}\nvariant {ONE}", "is already enabled", 4, 9),
        (
            f"cluster 3\nvariant vote_not_persisted\nvariant {RIVAL}",
            "change the same rule",
            4,
            9,
        ),
        (f"variant {ONE}", "the “cluster” line is missing", 2, 1),
        (f"cluster 3\nrun 1s\nvariant {ONE}", "must come before any actions", 4, 1),
        (f"cluster 3\nvariant {ONE} on", "at the end of the statement", 3, 27),
        ("cluster 3\nvariant-on zzz", "unknown variant “zzz”", 3, 12),
    ],
)
def test_an_invalid_variant_line_is_an_error(
    lines: str, message: str, line: int, column: int
) -> None:
    with pytest.raises(ScriptError, match=message) as refused:
        parse_scenario(HEAD + lines)
    assert (refused.value.line, refused.value.column) == (line, column)


# In the middle


def test_actions_enable_and_disable_a_variant() -> None:
    world = led_by(1)
    do(world, f"variant-on {OTHER}", f"variant-on {ONE}")
    assert followed(world, ONE, OTHER)
    do(world, f"variant-off {OTHER}")
    assert followed(world, ONE)
    do(world, f"variant-off {ONE}")
    assert world.cluster.rules is RULES


def test_the_explanation_of_an_enabled_variant_contains_its_title() -> None:
    because = do(a_world(), f"variant-on {ONE}").because
    assert VARIANTS[ONE].title in reason_sentence(because[0])
    assert because[0].reason.notable


@pytest.mark.parametrize(
    ("before", "act", "note"),
    [
        (f"variant-on {ONE}", f"variant-on {ONE}", "is already enabled"),
        ("variant-on vote_not_persisted", f"variant-on {RIVAL}", "change the same rule"),
        ("heal", f"variant-off {ONE}", "is not enabled"),
    ],
)
def test_a_variant_action_without_an_effect_is_recorded_with_the_reason(
    before: str, act: str, note: str
) -> None:
    world = a_world()
    do(world, before)
    on = world.network.variants
    assert note in note_of(do(world, act))
    assert followed(world, *on)


def test_enabling_an_unknown_variant_is_an_error() -> None:
    with pytest.raises(ActionError, match="“nonsense”"):
        acts.EnableVariant("nonsense").check_names(5)


def test_each_event_keeps_the_variants_that_were_enabled_at_its_time() -> None:
    world = led_by(1)
    history = world.history
    before = len(world.branch)
    do(world, f"variant-on {ONE}")
    run(world, 100)
    on = len(world.branch)
    do(world, f"variant-off {ONE}")
    run(world, 100)

    assert World.at(history, count=before).cluster.rules is RULES
    assert followed(World.at(history, count=on), ONE)
    assert World.at(history).cluster.rules is RULES


def test_a_variant_does_not_affect_a_branch_from_an_earlier_event() -> None:
    world = led_by(1)
    before = len(world.branch)
    do(world, f"variant-on {ONE}")
    other = World.at(world.history, count=before)
    run(other, 500)
    assert other.cluster.rules is RULES
    assert followed(world, ONE)


@pytest.mark.parametrize("seed", range(runs(3, 200)))
def test_replaying_random_variant_actions_gives_the_same_history(seed: int) -> None:
    history = new_history(random_settings(seed))
    visitor = RandomUser(World.at(history))
    visitor.kinds = WITH_RULES
    visitor.visit(60)
    again = replay_actions(history.root, history)

    assert trace_hash(again) == trace_hash(history)
    assert World.at(again).network.variants == World.at(history).network.variants


def test_a_condition_can_check_whether_a_variant_is_enabled() -> None:
    player = ScenarioRunner(
        parse_scenario(
            f"{HEAD}cluster 3\nexpect not plays({ONE})\nvariant-on {ONE}\nexpect plays({ONE})\n"
        )
    )
    player.play()
    assert player.failures == []


# Panic


def panicking() -> World:
    """Return a cluster with a leader, a variant and a checker."""
    world = a_world(3, variants=(ONE,))
    world.watcher = Checker(world.history)
    wait(world, "leader")
    return world


def nonsense(*_: object, **__: object) -> object:
    """Raise an exception, as an algorithm with a variant can."""
    raise ValueError("there is no such entry")


def panicked(world: World) -> Explanation:
    record = world.branch[len(world.branch) - 1]
    assert record.because[0].reason == PANIC
    return record.because[0]


@pytest.mark.parametrize("function", ["step", "receive"])
def test_a_server_stops_after_an_exception_in_the_algorithm_and_reports_it(
    monkeypatch: pytest.MonkeyPatch, function: str
) -> None:
    world = panicking()
    monkeypatch.setattr(worlds, function, nonsense)
    while not any(host.status is Status.CRASHED for host in world.hosts.values()):
        world.step()

    assert "there is no such entry" in reason_sentence(panicked(world))
    assert isinstance(world.watcher, Checker)
    (violation,) = world.watcher.violations
    assert violation.property is NO_PANIC
    assert violation.explanation == reason_sentence(panicked(world))


def test_a_server_that_stopped_after_an_exception_can_be_restarted(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    world = panicking()
    with monkeypatch.context() as patch:
        patch.setattr(worlds, "step", nonsense)
        do(world, "timeout S2")
    assert panicked(world).values["me"] == 2
    do(world, "restart S2")
    assert world.hosts[2].is_up


def test_without_a_variant_an_exception_in_the_algorithm_is_not_caught(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    world = led_by(1)
    monkeypatch.setattr(worlds, "step", nonsense)
    with pytest.raises(ValueError, match="no such entry"):
        perform(world, acts.Timeout(2))


def test_a_disk_without_latency_keeps_writes_from_before_an_exception(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    world = World.at(new_history(Settings(3, disk_us=(0, 0), variants=(ONE,))))
    monkeypatch.setattr(disk_writer, "note_durable", nonsense)
    perform(world, acts.Timeout(2))
    host = world.hosts[2]
    assert host.status is Status.CRASHED
    assert host.disk.durable.current_term == host.server.current_term == 1
