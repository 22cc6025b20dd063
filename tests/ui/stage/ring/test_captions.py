"""The captions of messages: what they say, and that they cover nothing."""

from itertools import combinations, product
from math import hypot

import attrs
import pytest

from raftviz.core.session.selection import PickedMessage
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.units import ms
from raftviz.ui.stage.ring.captions import MOST_CAPTIONS
from raftviz.ui.stage.ring.scene import cluster_picture
from tests.core.sim.worlds import played
from tests.ui.worlds import now, world

STAGE = (520.0, 410.0)
"""The size of the ring in a window of 1280×720."""

LEADER = "timeout S1\nuntil leader == S1\nrun 100ms\n"


def shown_after(text, **looks):
    seen = played(text).world
    return cluster_picture(now(seen), seen.time_us, STAGE, **looks)


def said(text):
    """Return the words of all messages that a scenario sends."""
    moment = now(played(text).world)
    moments = (
        attrs.evolve(moment, count=count, time_us=moment.branch.time_at(count))
        for count in range(moment.count + 1)
    )
    return {
        way.caption.face.words
        for one in moments
        for way in cluster_picture(one, one.time_us, STAGE).messages.ways
        if way.caption
    }


@pytest.mark.parametrize("disk", ["0ms", "5ms"])
@pytest.mark.parametrize(
    ("scenario", "words"),
    [
        ("timeout S1", {"vote for me?", "yes"}),
        ("timeout S1\ntimeout S2", {"no: voted for S2", "no: voted for S1"}),
        ("server S2 term=1 log=1\nserver S1 term=1\ntimeout S1", {"no: my log is newer"}),
        ("server S2 term=5\ntimeout S1", {"no: I am in term 5"}),
        ("server S1 term=1 log=1,1,1\ntimeout S1", {"no: I lack #3"}),
        ("server S1 term=2 log=2\nserver S2 term=2 log=1\ntimeout S1", {"no: my #1 differs"}),
        (f"{LEADER}request x=5 to S1", {"request x=5", "store #2", "stored #2", "done: x=5"}),
        (f"{LEADER}request x=5 to S2", {"no: ask S1"}),
        (f'{LEADER}request x=1 to S1\nrun 99ms\nrequest "get x" to S1', {"read x", "x is 1"}),
        (f'{LEADER}request "get y" to S1', {"y is not set"}),
    ],
)
def test_messages_say_what_they_are(scenario, words, disk):
    assert words <= said(f"cluster 3 seed=1 disk={disk}\n{scenario}\nrun 120ms")


def test_the_heartbeats_for_a_read_say_why_they_are_sent():
    text = f'cluster 3 seed=1 reads=index\n{LEADER}request "get x" to S1\nrun 100ms'
    assert {"am I still leader?", "yes, still leader"} <= said(text)


def test_heartbeats_and_their_responses_have_no_caption():
    seen, count = world(until_ms=1_000), 0
    for _ in range(40):
        seen.step()
        shown = cluster_picture(now(seen), seen.time_us, STAGE)
        count += len(shown.messages)
        assert not shown.captions
    assert count


def test_a_request_carries_the_entries_of_the_log():
    seen = played(f"cluster 5 seed=1\n{LEADER}request x=5 to S1\nrun 20ms").world
    captions = cluster_picture(now(seen), seen.time_us, STAGE).captions
    assert [one.face.tiles for one in captions] == [((seen.hosts[1].server.log[2], False),)] * 4


def test_an_arrow_leads_to_the_receiver_of_each_captioned_message():
    shown = shown_after("cluster 5 seed=1\ntimeout S1\nrun 6ms")
    ends = [route.line[2:] for route in shown.routes]
    nearest = [min(shown.servers, key=lambda s: hypot(s.x - x, s.y - y)).id for x, y in ends]
    assert sorted(nearest) == [2, 3, 4, 5]


def test_a_request_that_passes_behind_a_server_names_its_receiver():
    shown = shown_after("cluster 5 seed=1\nrequest a=1 to S1\nrequest y=2 to S4\nrun 3ms")
    assert {one.face.words: one.face.ends for one in shown.captions} == {
        "request a=1": "",
        "request y=2": "C2→S4",
    }


@pytest.mark.parametrize(
    ("fault", "count"), [("crash S2", 1), ("partition S2", 1), ("partition S1", 2)]
)
def test_each_lost_request_says_what_it_was(fault, count):
    shown = shown_after(f"cluster 3 seed=1\n{fault}\ntimeout S1\nrun 20ms")
    assert len(shown.lost) == count
    assert sum("lost" in one.face.words for one in shown.captions) == count


def test_a_click_on_a_caption_selects_its_message():
    shown = shown_after("cluster 5 seed=1\ntimeout S1\nrun 6ms")
    for one in shown.captions:
        assert shown.at(one.box.x + 3, one.y) == PickedMessage(one.flight_id)


CROWD = "cluster 9 seed=1\ntimeout S1\ntimeout S5\ntimeout S7\nrun 6ms"


def test_a_selected_message_keeps_its_caption_in_a_crowd():
    crowd = shown_after(CROWD)
    assert len(crowd.captions) <= MOST_CAPTIONS < len(crowd.messages)
    for sign in crowd.messages:
        captions = shown_after(CROWD, selected=sign.picked).captions
        assert captions[0].flight_id == sign.id


def test_the_message_of_a_client_keeps_its_caption_in_a_crowd():
    assert shown_after(f"{CROWD}\nrequest x=5 to S3").captions[0].face.shape == "ask"


@pytest.mark.parametrize("reduced_motion", [False, True])
@pytest.mark.parametrize("servers", [3, 5, 9])
def test_captions_cover_no_server_no_label_and_no_other_caption(servers, reduced_motion):
    seen, count = world(servers, loss=0.1, requests_us=ms(40), seed=servers), 0
    for step in range(180):
        seen.run_until(ms(140 + 5 * step))
        if step == 70:
            perform(seen, acts.Partition(((1,), tuple(range(2, servers + 1)))))
            perform(seen, acts.Timeout(2))
        shown = cluster_picture(now(seen), seen.time_us, STAGE, reduced_motion=reduced_motion)
        boxes = [one.box for one in shown.captions]
        count += len(boxes)
        assert not any(one.touches(other) for one, other in combinations(boxes, 2))
        for box in boxes:
            assert all(hypot(*box.distances(s.x, s.y)) > s.radius for s in shown.servers)
            assert not any(map(box.touches, shown.keep_free + [c.box for c in shown.clients]))
    assert count > 50


def test_a_caption_hides_no_heartbeat():
    seen, beside = world(5, requests_us=ms(40), seed=3), 0
    for step in range(400):
        seen.run_until(ms(300 + step))
        shown = cluster_picture(now(seen), seen.time_us, STAGE)
        quiet = [one for one in shown.messages if one.way.caption is None]
        for dot, sign in product(quiet, shown.captions):
            assert not sign.box.contains(dot.x, dot.y)
            beside += sign.box.grown(10, 10).contains(dot.x, dot.y)
    assert beside


def test_the_arrow_of_a_message_ends_at_the_partition_that_will_lose_it():
    shown = shown_after("cluster 5 seed=1\npartition S1 S2 | S3 S4 S5\ntimeout S1\nrun 4ms")
    ends = [(route.line.x2, route.line.y2) for route in shown.routes]
    assert sum(min(wall.distance(*end) for wall in shown.walls) < 10 for end in ends) == 3


def test_the_messages_of_an_election_name_their_senders_and_receivers():
    shown = shown_after("cluster 3 seed=1\ntimeout S1\nrun 5ms")
    assert {one.face.ends for one in shown.captions} == {"S1→S2", "S1→S3"}


def test_all_requests_of_two_candidates_have_a_caption():
    shown = shown_after("cluster 5 seed=1\ntimeout S2\ntimeout S4\nrun 6ms")
    assert len(shown.captions) == 8
