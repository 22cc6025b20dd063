"""Tokens give way to each other along their curves, and never jump."""

from itertools import combinations, pairwise
from math import dist
from random import Random

import attrs
import pytest

from raftviz.core.explain.events.subject import subject_of
from raftviz.ui.stage.model.state import quieted
from raftviz.ui.stage.ring.frames import RingPictures
from tests.core.sim.worlds import do, played
from tests.ui.stage.random_runs import every_moment, random_run
from tests.ui.stage.ring.frames import RING, frames
from tests.ui.worlds import frame_at, now


def contested(seed, servers=None):
    """Return an election with three candidates."""
    random = Random(seed)
    servers = servers or random.choice((3, 4, 5, 5, 5))
    candidates = random.sample(range(1, servers + 1), 3)
    starts = "".join(f"timeout S{at}\nrun {random.randint(1, 3000)}us\n" for at in candidates)
    return played(f"cluster {servers} seed={seed}\n{starts}run 60ms").world


def with_faults(seed, servers=None):
    return random_run(servers or 3 + seed % 3, Random(seed), actions=4)


def longest_jump(seen, times):
    scene = RingPictures()
    return max(
        dist((old.x, old.y), (sign.x, sign.y))
        for before, after in pairwise(scene.picture(frame, RING) for frame in frames(seen, times))
        for sign in after.messages
        # A curve moves with its client, when another client joins the row.
        if (old := before.message(sign.id)) and old.curve == sign.curve
    )


def places(picture):
    return {sign.id: (sign.x, sign.y) for sign in picture.messages}


@pytest.mark.long
@pytest.mark.parametrize("size", [RING, (240.0, 395.0)])
@pytest.mark.parametrize("run", [contested, with_faults])
@pytest.mark.parametrize("up_to_seven", [False, True])
def test_tokens_overlap_in_at_most_2_percent_of_the_pauses_on_a_whole_network(
    run, size, up_to_seven
):
    overlaps = []
    for seed in range(101, 131):
        seen, scene = run(seed, 3 + seed % 5 if up_to_seven else None), RingPictures()
        for frame in frames(seen, sorted(Random(seed).sample(range(seen.time_us), 40))):
            boxes = [sign.box for sign in scene.picture(frame, size).tokens]
            if boxes and not frame.state.backdrop.network.cuts:
                overlaps.append(any(box.touches(other) for box, other in combinations(boxes, 2)))
    assert len(overlaps) > 500
    assert sum(overlaps) <= 0.02 * len(overlaps)


@pytest.mark.long
@pytest.mark.parametrize("start", ["", "requests every 9ms", "partition S1 S2"])
def test_the_places_do_not_depend_on_the_way_to_a_moment(start):
    actions = "timeout S1\ntimeout S3\nrun 2ms\nhold RequestVote S1 -> S2\ntimeout S4\nrun 400ms"
    seen, scene = played(f"cluster 5 seed=2\n{start}\n{actions}").world, RingPictures()
    times = [*range(0, 24_000, 4_000), *range(400_000, 380_000, -4_000), 15_000, 9_000]
    for frame in frames(seen, times):
        assert places(scene.picture(frame, RING)) == places(RingPictures().picture(frame, RING))


def test_tokens_give_way_in_a_lesson_too():
    frame = frame_at(now(played("cluster 5 seed=2\ntimeout S5\nrun 4ms").world))
    picture = RingPictures().picture(attrs.evolve(frame, state=quieted(frame.state)), (322, 590))
    boxes = [sign.box for sign in picture.tokens]
    assert len(boxes) == 4
    assert not any(box.touches(other) for box, other in combinations(boxes, 2))


@pytest.mark.slow
def test_no_token_jumps_in_traffic_that_never_rests():
    seen = played(
        "cluster 5 seed=2\ntimeout S1\nrequests every 3ms\nrun 300ms\ntimeout S3\nrun 20ms"
    ).world
    assert longest_jump(seen, range(299_000, seen.time_us, 50)) < 8


def on_a_slow_network(seed):
    """Return a run whose elections follow each other so closely that the network is never quiet."""
    network = "latency 40ms..90ms\nloss 25%\nrequests every 400ms"
    return played(f"cluster 7 seed={seed}\nrun 500ms\n{network}\nrun 2500ms").world


@pytest.mark.long
def test_tokens_give_way_on_a_slow_network_that_is_never_quiet():
    overlaps = []
    for seed in range(1, 6):
        seen, scene = on_a_slow_network(seed), RingPictures()
        for frame in frames(seen, range(600_000, seen.time_us, 20_000)):
            boxes = [sign.box.grown(-0.5, -0.5) for sign in scene.picture(frame, (436, 550)).tokens]
            overlaps.append(any(box.touches(other) for box, other in combinations(boxes, 2)))
    assert sum(overlaps) <= 0.09 * len(overlaps)


@pytest.mark.long
def test_on_a_slow_network_the_places_do_not_depend_on_the_way_to_a_moment():
    scene = RingPictures()
    times = [*range(1_500_000, 2_200_000, 70_000), 1_600_000]
    for frame in frames(on_a_slow_network(2), times):
        assert places(scene.picture(frame, RING)) == places(RingPictures().picture(frame, RING))


def test_a_short_curve_has_room_for_a_request_and_a_response():
    for frame in frames(contested(728), range(10_000, 20_000, 2_000)):
        tokens = RingPictures().picture(frame, (240.0, 395.0)).tokens
        assert not any(one.box.touches(other.box) for one, other in combinations(tokens, 2))


def test_pausing_moves_no_token():
    scene = RingPictures()
    for frame in frames(contested(5), range(0, 30_000, 3_000)):
        playing = scene.picture(attrs.evolve(frame, is_still=False), RING)
        assert scene.picture(frame, RING).messages == playing.messages


@pytest.mark.long
@pytest.mark.parametrize("start", ["", "server S2 term=3", "partition S1 S2", "requests every 9ms"])
@pytest.mark.parametrize("direction", [1, -1])
def test_no_token_jumps_while_it_flies(start, direction):
    seen = played(f"cluster 5 seed=2\n{start}\ntimeout S1\ntimeout S3\ntimeout S4\nrun 40ms").world
    assert longest_jump(seen, range(0, seen.time_us, 50)[::direction]) < 8


def test_holding_a_message_moves_no_token():
    seen, scene = played("cluster 5 seed=1\ntimeout S1\ntimeout S2\nrun 7ms").world, RingPictures()
    before = places(scene.picture(frame_at(now(seen)), RING))
    do(seen, "hold RequestVote S1 -> S3")
    after = scene.picture(frame_at(now(seen)), RING)
    assert any(sign.face.is_held for sign in after.tokens)
    assert all(dist(place, before[at]) < 0.01 for at, place in places(after).items())


def test_a_message_keeps_its_form_from_start_to_end():
    scene, faces = RingPictures(), {}
    for moment in every_moment(contested(5)):
        for sign in scene.picture(frame_at(moment), RING).messages:
            look = sign.trajectory.look
            assert faces.setdefault(sign.id, look.token) == look.token
            assert sign.face in (look.token, look.small)


def test_the_cross_of_a_lost_message_keeps_clear_of_a_token_on_its_curve():
    votes = "cluster 3 seed=1\ntimeout S1\ntimeout S1\nrun 5ms\ndrop RequestVote S1 -> S2"
    seen, crosses = played(votes).world, 0
    for moment in every_moment(seen):
        picture = RingPictures().picture(frame_at(moment, subject=subject_of(moment)), RING)
        for loss in picture.losses:
            crosses += 1
            for token in picture.tokens:
                if token.curve == loss.curve.curve:
                    moved = loss._replace(place=token.place).clear_of([token])
                    assert not token.box.contains(*token.curve.at(moved.place))
            assert loss == loss.clear_of(picture.tokens)
    assert crosses
