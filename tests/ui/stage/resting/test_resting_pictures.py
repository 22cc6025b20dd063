"""Wherever a round comes to rest, the stage marks its caption, and can be read.

Each picture must mark what its sentence names, and have no overlaps.
"""

from functools import partial

import attrs
import pytest
from msgspec.structs import replace

from raftviz.compat.rounds.drawing import round_of_test
from raftviz.compat.rounds.recipes import FROZEN_RECIPES
from raftviz.core.explain.harms.harm import NO_HARM
from raftviz.teaching.lessons.exercises.rounds import round_step
from raftviz.teaching.rounds.situation import CLUSTER
from raftviz.teaching.rounds.topics import TOPICS
from tests.random_runs import runs
from tests.teaching.rounds.campaign import FURTHER_TOPICS
from tests.ui.stage.resting.picture_check import faults
from tests.ui.stage.resting.pictures import pictures_of_round

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("qapp")]


def check(pictures):
    found = {
        seen.name: [(*fault, str(seen.caption.phrase)) for fault in faults(seen)]
        for seen in pictures
    }
    assert found
    assert not (faulty := [f"{name}: {own}" for name, own in found.items() if own]), "\n".join(
        faulty
    )


@pytest.mark.long
@pytest.mark.parametrize("first", range(0, runs(500, 3000), 100))
def test_each_resting_picture_of_a_round_shows_its_caption(first):
    check(seen for number in range(first, first + 100) for seen in pictures_of_round(number))


@pytest.mark.long
def test_each_resting_picture_of_a_round_beyond_figure_2_shows_its_caption():
    numbers = range(runs(132, 800))
    check(seen for number in numbers for seen in pictures_of_round(number, topics=FURTHER_TOPICS))


def as_stored_test(drawn):
    """Unlike Practice, a stored test keeps its commands, and has no passengers."""
    cluster = f"servers: {drawn.servers}\nseed: {drawn.seed}\ncluster: {CLUSTER}"
    return f'---\ntitle: Test\n{cluster}\nstart: |\n  bookmark "start"\n---\n\n{round_step(drawn)}'


def pictures_on_the_ring(number):
    topics = [topic for topic in TOPICS if topic in FROZEN_RECIPES]
    return pictures_of_round(number, partial(round_of_test, 1), as_stored_test, topics)


@pytest.mark.long
def test_each_resting_picture_of_a_round_in_a_stored_test_shows_its_caption():
    check(seen for number in range(runs(44, 500)) for seen in pictures_on_the_ring(number))


@pytest.mark.parametrize(
    ("kind", "spoil"),
    [
        ("not visible", lambda seen: {"pieces": []}),
        ("not marked", lambda seen: {"ring": replace(seen.ring, subjects=())}),
        ("red", lambda seen: {"state": attrs.evolve(seen.state, harm=NO_HARM)}),
        (
            "overlap",
            lambda seen: {
                "pieces": [replace(piece, box=piece.box._replace(x=0)) for piece in seen.pieces]
            },
        ),
    ],
)
def test_the_check_notices_a_spoiled_picture(kind, spoil):
    pictures = (seen for number in range(20) for seen in pictures_on_the_ring(number))
    assert any(kind in dict(faults(attrs.evolve(seen, **spoil(seen)))) for seen in pictures)
