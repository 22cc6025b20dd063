"""In random runs, each motion ends in the still picture, and crosses no tile and no text on its way."""

from collections.abc import Iterator
from itertools import combinations, product
from random import Random

import numpy as np
import pytest

from raftviz.ui.stage.logs import tile_motions
from raftviz.ui.stage.logs.pieces import FactsLook, HeadLook, MachineLook, NoteLook, TextLook
from tests.ui.stage.motion.watching import Sighting, Viewer, random_viewer

pytestmark = pytest.mark.slow

SEEDS = [1, 2, *(pytest.param(seed, marks=pytest.mark.long) for seed in range(3, 13))]
TEXTS = FactsLook, HeadLook, MachineLook, NoteLook, TextLook


def frames(viewer: Viewer, seed: int) -> Iterator[list[Sighting]]:
    """Yield frames in which something moves. Events often interrupt the motions of earlier ones."""
    chance = Random(seed)
    for _ in viewer.steps():
        for _ in range(chance.choice((1, 2, 3, 8))):
            if viewer.stage.logs.motions.is_busy:
                yield [*viewer.sightings()]
                viewer.wait(chance.uniform(10, 110))


def overlap(one: Sighting, other: Sighting) -> bool:
    return one.box.grown(-0.75, -0.75).touches(other.box.grown(-0.75, -0.75))


def collisions(seed: int) -> Iterator[tuple[Sighting, Sighting]]:
    for seen in frames(random_viewer(seed), seed):
        tiles = [sighting for sighting in seen if sighting.is_tile]
        yield from (pair for pair in combinations(tiles, 2) if overlap(*pair))


@pytest.mark.parametrize("seed", SEEDS)
def test_no_tile_ever_lies_over_another(seed):
    assert next(collisions(seed), None) is None


def test_tiles_that_follow_each_other_in_the_wrong_order_are_found_to_collide(monkeypatch):
    monkeypatch.setattr(tile_motions, "staggered", lambda place, count: 60 * (count - place))
    assert any(next(collisions(seed), None) for seed in (1, 2))


@pytest.mark.parametrize("seed", SEEDS)
def test_nothing_travels_over_text(seed):
    for seen in frames(random_viewer(seed), seed):
        travelers = [it for it in seen if it.is_traveling and (it.is_tile or it.look == "copy")]
        texts = [sighting for sighting in seen if isinstance(sighting.look, TEXTS)]
        assert not [pair for pair in product(travelers, texts) if overlap(*pair)]


@pytest.mark.parametrize("seed", SEEDS)
def test_each_motion_ends_in_exactly_the_still_picture(seed):
    moving, still = (random_viewer(seed, 4, moves=moves) for moves in (True, False))
    moved = 0
    for _ in zip(moving.steps(), still.steps(), strict=True):
        if moving.gestures:
            moved += not np.array_equal(moving.pixels(), still.pixels())
            moving.wait(1200)
            assert not moving.stage.motion.is_busy
            assert np.array_equal(moving.pixels(), still.pixels())
    assert moved >= 5


@pytest.mark.parametrize("seed", SEEDS)
def test_no_motion_ends_with_a_jolt(seed):
    viewer = random_viewer(seed, 4)
    for _ in viewer.steps():
        players = viewer.stage.canvas.motions, viewer.stage.logs.motions
        for end_ms in sorted({running.end_ms for player in players for running in player._running}):
            viewer.wait(end_ms - 0.01 - 1000 * viewer.clock.now_s)
            last = viewer.pixels()
            viewer.wait(0.02)
            assert (abs(viewer.pixels() - last).max(axis=1) > 128).sum() < 40
