"""The answers about given logs, and their examples."""

import pytest

from raftviz.core.analysis import work_limit
from raftviz.core.analysis.answers import answers_about, answers_at
from raftviz.core.analysis.clusters import NoPositionError
from raftviz.core.analysis.position_text import read_position
from raftviz.core.explain.event_words.answer_text import commit_text
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.session.positions import position_session
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import World
from raftviz.system.generators import result_of
from tests.core.analysis import brute_force
from tests.core.sim.move_campaign import random_session, reopened
from tests.core.sim.whiteboards import COMMITTED, board, play

FIGURE_8_C = "1,2,4 | 1,2 | 1,2 | 1 | 1,3"
NEEDS_TERM_4 = "1,2,2 | 1,3 | 1,2,2 | 1,2,2 | 1"
TWO_ELECTIONS = "2,4 | 2,4 | 1,5 | 3 | -"
"""S4 cannot win, until S3 has replaced the log of S1 by its entry of term 1."""


def about(text, max_term=NEVER):
    return result_of(answers_about(read_position(text), max_term))


def at(session):
    return result_of(answers_at(session.moment))


def fates(answers):
    return {(fate.index, fate.entry[-1]): fate.word for fate in answers.fates}


@pytest.mark.parametrize(
    ("text", "words", "tiles"),
    [
        ("2,1 | - | -", "term 1 comes after term 2", {(1, 1), (1, 2)}),
        ("1,3 | 2,3 | -", "S1's and S2's logs differ before", {(1, 2), (2, 2)}),
        ("1 | 2 | 3", "The leader of term 3 couldn't have won", {(1, 1), (2, 1), (3, 1)}),
        ("2 (term 1) | 2 | 2", "it has only reached term 1", {(1, 1)}),
        ("1 (leader, term 1) | 1,1 | 1", "a leader never deletes its own entries", {(2, 2)}),
        ("1 (leader) | 1,1 | 1,1", "The leader of term 2 couldn't have won", set()),
    ],
)
def test_impossible_logs_have_a_reason_with_its_tiles(text, words, tiles):
    origin = about(text).origin
    assert (origin.is_possible, origin.tiles) == (False, tiles)
    assert words in str(origin.reason)


def test_some_logs_occur_only_after_a_later_term():
    assert [about(NEEDS_TERM_4, term).origin.is_possible for term in (3, 4)] == [False, True]


def test_the_history_of_figure_8_has_the_leaders_of_the_paper():
    assert [reign.leader for reign in about(FIGURE_8_C).origin.reigns][1:] == [1, 5, 1]


def test_only_running_servers_vote():
    assert about("1,1 down | 1,1 | 1 | 1 | 1 down").as_json()["can_win"] == ["S2"]


def test_an_entry_of_the_current_term_on_a_majority_decides_all_fates():
    found = fates(about("1,2,4 | 1,2,4 | 1,2,4 | 1 | 1,3"))
    assert found == {(1, 1): "safe", (2, 2): "safe", (3, 4): "safe", (2, 3): "doomed"}


def test_an_entry_can_be_committed_after_several_elections():
    fate = next(fate for fate in about(TWO_ELECTIONS).fates if fate.entry == (3,))
    assert len(fate.committed.reigns) == 2


def test_a_stale_leader_that_writes_again_endangers_an_entry_on_a_majority():
    running, crashed = (
        about(f"1 (term 3) | 1 (term 3) | - ({state}, term 2)") for state in ("leader", "down")
    )
    assert (fates(running)[1, 1], fates(crashed)[1, 1]) == ("open", "safe")


def test_beyond_the_limit_of_steps_the_answer_is_unknown(monkeypatch):
    monkeypatch.setattr(work_limit, "MOST_UNITS", 1)
    answers = about(TWO_ELECTIONS)
    assert (answers.origin.is_possible, fates(answers)[1, 3]) == (None, "unknown")


@pytest.mark.parametrize(
    ("moves", "words"),
    [
        (
            f"{COMMITTED} but lose response",
            "It isn't committed yet because the leader hasn't learned that a majority has it.",
        ),
        (
            f"{COMMITTED} but lose response; elect S2 with S3 S4; copy S2 -> S1 S3 S4 S5",
            (
                "It isn't committed yet because a leader only counts copies of entries from its own term. A "
                "leader from a later term has to commit one of its own entries first."
            ),
        ),
        (COMMITTED, "It's committed, and S1 knows that."),
        (f"{COMMITTED}; crash S1", "It's committed, but right now no server knows that."),
    ],
)
def test_safe_is_kept_apart_from_committed_and_from_known(moves, words):
    session = board(moves)
    assert str(commit_text(at(session).fates[0], session.moment)) == words


def test_an_entry_whose_copies_are_not_on_disk_is_not_called_safe():
    assert fates(at(board(f"{COMMITTED} but hold write")))[1, 1] == "unknown"


@pytest.mark.parametrize(
    "moves", ["variant-on no_log_check", "crash S2; wipe S2", "members S1 S2 S3"]
)
def test_outside_its_assumptions_the_solver_does_not_answer(moves):
    with pytest.raises(NoPositionError):
        at(board(f"{COMMITTED}; {moves}; copy S1 -> S3"))


def test_a_condition_looks_several_elections_ahead():
    world = World.at(position_session(read_position("1,4 | 1,4 | 1,2,5 | 3 | -")).history)
    assert parse_condition("entry(S1, 1).can_be_lost", 5).holds(world)


def test_neither_an_unknown_condition_nor_its_negation_holds():
    session = board(f"{COMMITTED} but lose response", "5 members=3")
    condition, world = parse_condition("entry(S1, 1).can_be_lost", 5), World.at(session.history)
    assert not condition.holds(world)
    assert not condition.negated.holds(world)


def test_a_violation_after_impossible_logs_is_not_blamed_on_raft():
    session = position_session(read_position("1,3 | 2,3 | -"))
    play(session, "elect S1 with S2; request x=Z; copy S1 -> S2; copy S1 -> S2")
    assert {violation.assumption.name for violation in session.violations} == {"a possible start"}


@pytest.mark.parametrize("text", ["2,1 | 1 | -", "1,2 leader | 1 down | - (term 1)"])
def test_a_position_is_saved_and_opens_again(text):
    session = position_session(read_position(text))
    assert trace_hash(reopened(session).history) == trace_hash(session.history)


@pytest.mark.long
def test_logs_can_occur_exactly_if_real_moves_reach_them():
    assert not brute_force.wrong_origins(3, last_term=3, longest=2)


@pytest.mark.long
@pytest.mark.parametrize("seed", range(12))
def test_real_moves_refute_no_fate(seed):
    assert not brute_force.refuted_answers(brute_force.wandered(seed, 3, 10), more_terms=2)


@pytest.mark.long
@pytest.mark.parametrize("seed", range(12))
def test_each_example_of_a_random_position_plays(seed):
    typed = position_session(brute_force.random_position(seed, 3 + seed % 5, 5))
    for session in (typed, brute_force.wandered(seed, 5, 20), random_session(seed)):
        brute_force.replay_examples(session, at(session))


@pytest.mark.parametrize(
    "text",
    [
        TWO_ELECTIONS,
        "1 (term 3) | 1 (term 3) | - (leader, term 2)",
        "1,2",
        "1,3 leader | 1,2 down | 1",
    ],
)
def test_each_example_of_a_hard_position_plays(text):
    brute_force.replay_examples(position_session(read_position(text)), about(text))
