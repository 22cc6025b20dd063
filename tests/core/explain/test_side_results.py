"""What the sentence of a move tells besides its most important result, and in which order."""

import re

import attrs
import pytest

from raftviz.core.explain.events.outcomes import moment_headline
from raftviz.core.sim.staging import Staging
from tests.core.sim.whiteboards import COMMITTED, WRITTEN, board, sentence

UNAWARE = f"{COMMITTED}; crash S1; elect S2 with S3 S4; copy S2 -> S3 S4 S5"
RIVAL = f"{WRITTEN}; elect S3 with S4 S5; request x=B to S3"


@pytest.mark.parametrize(
    ("moves", "pattern"),
    [
        (UNAWARE, "S2 can't tell yet that entry 1 is committed.*an entry from its own term"),
        (
            (
                f"{COMMITTED}; request x=B to S1; copy S1 -> S2 S3; compact S2; crash S1; "
                "elect S2 with S3 S4; copy S2 -> S3 S4"
            ),
            "S4 installed.*S2 can't tell yet that entry 2",
        ),
        (f"{RIVAL}; copy S3 -> S1", "^S1 stepped down.*S1 deleted x=A"),
        ("elect S1 with S2 S3; elect S2 with S1 S3", "^S1 stepped down.*S2 won"),
        (f"{RIVAL}; copy S3 -> S1 S2", "S1 deleted x=A.*S3 committed x=B"),
        (
            f"{COMMITTED}; members S1 S2 S3; copy S1 -> S2 S3",
            "S1 committed.*S1 appended entry 3, which removes voters S4 and S5",
        ),
        ("partition S1 S2 | S3 S4 S5; crash S3; heal", "all running servers"),
    ],
)
def test_a_move_tells_its_results_in_their_order(moves, pattern):
    assert re.search(pattern, sentence(board(moves)))


def test_a_lesson_without_commits_does_not_tell_what_the_leader_waits_for():
    phrase = moment_headline(board(UNAWARE).moment, ()).phrase
    assert str(phrase.without("commits")).endswith("It was already committed.")


def test_a_lesson_does_not_give_away_the_rule_for_entries_from_earlier_terms():
    moment = board(UNAWARE).moment
    in_lesson = attrs.evolve(moment, staging=Staging(is_lesson=True))
    assert "own term" not in moment_headline(in_lesson, ()).sentence
