"""Random conversations are real, accuse no correct program, and find what the situations miss."""

from itertools import count

import attrs
import pytest

from raftviz.core.reference.rulebook import RULES as RULE_BOOK
from raftviz.extras.check.conversations import campaign
from raftviz.extras.check.conversations.campaign import CONVERSATIONS, converse, run_conversation
from raftviz.extras.check.conversations.random_turns import moves_of
from raftviz.extras.check.situations.catalog import all_situations, situation_named
from raftviz.extras.check.situations.outcome import Result
from raftviz.extras.check.situations.runner import run_situation
from raftviz.extras.check.situations.situation_network import TESTED
from raftviz.raft.algorithm import step
from raftviz.raft.rules import RULES, first_conflict
from tests.extras.check.behaviors import program_with
from tests.extras.check.correct_programs import PLAIN, REAL_TIME
from tests.extras.check.program_settings import correct_settings, setting_of
from tests.extras.check.real_cluster import assert_real
from tests.extras.check.wrong_programs import wrong_program
from tests.random_runs import runs


def _skips_one_known_entry(log, entries):
    """Without a conflict, expect that the log contains all entries, none, or only the first."""
    known = sum(entry.index <= log.last_index for entry in entries)
    if first_conflict(log, entries) or known in (0, len(entries)):
        return RULES.merge_entries(log, entries)
    numbered = enumerate(entries[1:], log.last_index + 1)
    return log.append([attrs.evolve(entry, index=index) for index, entry in numbered])


OVERLAP_BUG = program_with(merge_entries=_skips_one_known_entry)


def first_failure(program, seeds):
    found = (run_conversation(*setting_of(program), moves_of(seed)) for seed in seeds)
    return next((run for run in found if run.outcome.result is Result.FAILED), None)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(runs(4, 60)))
def test_a_real_cluster_can_produce_the_conversation(seed):
    states = []

    def watched_step(cluster, server, happened):
        transition = step(cluster, server, happened)
        if server.id == TESTED:
            states.append(transition.server)
        return transition

    program, dialect, pace = setting_of(PLAIN)
    run = run_conversation(attrs.evolve(program, step=watched_step), dialect, pace, moves_of(seed))
    assert_real(run.outcome.transcript, states)


@pytest.mark.long
def test_no_correct_program_fails_a_conversation():
    seeds = count()
    for name, setting in correct_settings().items():
        for _ in range(runs(2, 8)):
            outcome = run_conversation(*setting, moves_of(seed := next(seeds))).outcome
            assert outcome.result is not Result.FAILED, (name, seed, outcome.sentence)
            assert outcome.error is None


@pytest.mark.slow
def test_the_conversations_find_a_mistake_that_no_situation_finds():
    setting = setting_of(OVERLAP_BUG)
    results = {run_situation(situation, *setting).result for situation in all_situations()}
    assert Result.FAILED not in results
    assert [outcome.result for outcome in converse(*setting)[CONVERSATIONS]] == [Result.FAILED] * 2


@pytest.mark.slow
def test_a_failure_is_shrunk():
    whole = first_failure(OVERLAP_BUG, range(campaign.SEEDS)).outcome
    shown = converse(*setting_of(OVERLAP_BUG))[CONVERSATIONS][0]
    assert shown.rule == whole.rule
    assert len(shown.transcript.events) < len(whole.transcript.events)


@pytest.mark.slow
def test_a_failure_that_does_not_repeat_is_no_failure(monkeypatch):
    failed = first_failure(OVERLAP_BUG, range(campaign.SEEDS))
    passed = run_conversation(*setting_of(PLAIN), [])
    results = iter([failed])
    monkeypatch.setattr(campaign, "run_conversation", lambda *_, **__: next(results, passed))
    assert converse(*setting_of(PLAIN)) == {CONVERSATIONS: [passed.outcome]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("mistake", "rule"),
    [
        ("vote-for-shorter-log", "up-to-date"),
        ("vote-twice", "vote-once"),
        ("vote-in-old-term", "refuse-old-candidate"),
        ("old-leader", "refuse-old-leader"),
        ("gap", "entries-match"),
        ("entries-survive", "persist-first"),
        ("win-with-minority", "win"),
        ("commit-with-minority", "apply"),
    ],
)
def test_a_failure_names_the_broken_rule(mistake, rule):
    run = first_failure(wrong_program(situation_named(mistake)), range(campaign.SEEDS))
    assert run.outcome.rule == rule
    assert rule in RULE_BOOK


@pytest.mark.slow
def test_more_time_continues_with_further_seeds(monkeypatch):
    seeds = []
    monkeypatch.setattr(campaign, "SEEDS", 2)
    monkeypatch.setattr(campaign, "moves_of", lambda seed: seeds.append(seed) or [])
    monkeypatch.setattr(campaign, "monotonic", lambda: len(seeds))
    converse(*setting_of(PLAIN), longer_s=3)
    assert seeds == [0, 1, 2, 3, 4]


def test_a_program_in_real_time_has_no_conversation_without_more_time():
    assert converse(*setting_of(REAL_TIME)) == {}
