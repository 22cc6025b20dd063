"""Resting in a change of the members, and who can win there."""

import pytest

from raftviz.core.analysis.answers import possible_answers_at
from raftviz.core.explain.event_words.answer_text import candidacy_text
from raftviz.core.sim.actions.possible_moves import reachable, whole_copy
from raftviz.core.sim.actions.types import Copy
from raftviz.system.generators import result_of
from tests.core.sim.whiteboards import COMMITTED, board, play, server

ASKED = f"{COMMITTED}; members S1 S4 S5"
JOINT = f"{ASKED}; copy S1 -> S2 S3 S4 S5 up to 2"
SPARES = "5 members=3"


def candidacies(moves):
    answers = result_of(possible_answers_at(board(moves, SPARES).moment))
    return {found.server: found for found in answers.candidacies}


def test_each_offered_copy_delivers_one_configuration():
    session, seen = board(ASKED, SPARES), []
    for _ in range(3):
        state = session.moment.state
        session.dispatch(whole_copy(state, 1, reachable(state, Copy, 1)))
        seen.append(server(session, 4).log.configuration.text)
    assert seen == ["S1 S2 S3 + learner S4 S5", "S1 S2 S3 → S1 S4 S5", "S1 S4 S5"]
    assert session.count < 200


def test_a_copy_without_a_limit_runs_through_the_whole_change():
    session = board(f"{ASKED}; copy S1 -> S2 S3 S4 S5", SPARES)
    assert server(session, 4).log.configuration.text == "S1 S4 S5"


@pytest.mark.parametrize(
    ("moves", "winners"),
    [
        ("", [2, 3]),
        ("copy S1 -> S4 up to 3", [2, 3, 4]),
        ("copy S1 -> S2 up to 3; crash S5", []),
        ("copy S1 -> S2 S3 S4 S5 up to 3", [2, 3, 4, 5]),
        ("copy S1 -> S2 S3 S4 S5 up to 3; copy S1 -> S4", [4]),
    ],
)
def test_the_predicted_winners_are_those_of_real_elections(moves, winners):
    moves = f"{JOINT}; {moves}; crash S1"
    found = candidacies(moves)
    for candidate, candidacy in found.items():
        others = " ".join(f"S{other}" for other in found if other != candidate)
        session = play(board(moves, SPARES), f"elect S{candidate} with {others}")
        has_won = server(session, candidate).leader_id == candidate
        assert candidacy.can_win == has_won == (candidate in winners)


def test_a_learner_is_told_why_it_cannot_win():
    assert "its own log says it isn't a voter" in str(candidacy_text(candidacies(JOINT)[4]))


def test_a_term_is_taken_if_only_the_new_voters_have_used_it():
    moves = f"{JOINT}; copy S1 -> S2 S3 S4 S5 up to 3; crash S1; elect S5"
    assert candidacies(moves)[2].later_term == 3
