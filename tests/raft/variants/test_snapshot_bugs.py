"""Tests of the bugs in how a follower installs a snapshot."""

import pytest

from raftviz.core.reason_words.table import reason_template, words_for
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.raft import reasons as why
from raftviz.raft.state_machine import KeyValueMachine, Replica
from raftviz.raft.variants import VARIANTS
from raftviz.tools.search.random.run_generator import generate_run
from raftviz.tools.search.run_plan import SearchGoal
from raftviz.tools.search.verdict.model import StoryMove
from raftviz.tools.search.verdict.story import harm_story
from tests.raft.variants.variant_scenarios import VIOLATIONS
from tests.tools.search.verdict.written_scripts import written_scripts


def played(bug: str) -> Session:
    cluster, _, actions = VIOLATIONS[bug].partition("\n")
    session = Session.of_scenario(parse_scenario(f"raft 1\n{cluster}\nvariant {bug}\n{actions}"))
    session.go_to_end()
    return session


def moves_of(bug: str) -> tuple[StoryMove, ...]:
    return harm_story((bug,), written_scripts(bug)[0]).story.moves


def test_a_merged_snapshot_overwrites_only_its_own_keys() -> None:
    old = Replica(KeyValueMachine({"x": "1", "y": "1"}))
    received = Replica(KeyValueMachine({"y": "2"}))
    assert VARIANTS["snapshot_merged"].replacement(old, received).values == {"x": "1", "y": "2"}


def test_a_conflicting_entry_that_a_snapshot_replaces_does_not_count_as_applied() -> None:
    violated = {found.property.name for found in played("snapshot_keeps_conflict").violations}
    assert violated.isdisjoint({"state_machine_safety", "applied_in_order"})


def test_no_reason_says_that_a_follower_needed_an_outdated_snapshot() -> None:
    records = played("old_snapshot_installed").branch.records()
    *_, installation = (record for record in records if record.has(why.INSTALL))
    assert reason_template(installation.because[-1]) == words_for(why.INSTALL_AND_DELETE).fact


@pytest.mark.parametrize(
    ("bug", "words"),
    [
        ("snapshot_merged", "x=1"),
        ("old_snapshot_installed", "snapshot"),
        ("snapshot_keeps_conflict", "log"),
    ],
)
def test_a_story_names_what_raft_discards(bug: str, words: str) -> None:
    assert any(words in move.in_raft for move in moves_of(bug))


def test_a_story_tells_the_deleted_value_that_a_client_reads() -> None:
    assert "“1”" in moves_of("snapshot_merged")[-1].text


@pytest.mark.slow
@pytest.mark.parametrize(
    "bug", ["snapshot_merged", "old_snapshot_installed", "snapshot_keeps_conflict"]
)
def test_the_search_finds_the_bug(bug: str) -> None:
    assert any(generate_run(seed, SearchGoal.of(bug)) for seed in range(100))
