"""The tokens of messages: what they say, and what stands beside them."""

from math import hypot

import attrs
import pytest
from msgspec.structs import replace

from raftviz.core.explain.captions.caption import wave_caption
from raftviz.core.explain.event_words.message_words import stage_words
from raftviz.core.explain.events.subject import SentenceSubject, subject_of
from raftviz.core.session.selection import PickedServer
from raftviz.core.session.waves import wave_at
from raftviz.core.sim.details import BASIC_DETAILS
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.ring.link_curves import tokens_have_words
from raftviz.ui.stage.ring.message_data import TokenTile
from raftviz.ui.stage.ring.picture import Marks
from raftviz.ui.stage.ring.tally_places import tally_room
from tests.core.sim.worlds import played, sent_messages
from tests.ui.stage.random_runs import every_moment
from tests.ui.stage.token_check import token_faults
from tests.ui.worlds import now, picture, world

STAGE = (580.0, 460.0)
"""The size of the ring in a picture of 1000×520."""

LEADER = "timeout S1\nuntil leader == S1\nrun 100ms\n"


def shown_after(text, **looks):
    return picture(played(text).world, size=STAGE, **looks)


def words_of(shown):
    return [token.face.words for token in shown.tokens]


def said(text):
    """Return the words of all messages that a scenario sends."""
    moment = now(played(text).world)
    sent = sent_messages(moment.branch)
    return {stage_words(moment, flight, has_terms=True).text for *_, flight in sent}


@pytest.mark.parametrize("disk", ["0ms", "5ms"])
@pytest.mark.parametrize(
    ("scenario", "words"),
    [
        ("timeout S1", {"vote for me?", "yes"}),
        ("timeout S1\ntimeout S2", {"no: voted for itself"}),
        ("server S2 term=1 log=1\nserver S1 term=1\ntimeout S1", {"no: my log is newer"}),
        ("server S2 term=5\ntimeout S1", {"no: I'm in term 5"}),
        ("server S1 term=1 log=1,1,1\ntimeout S1", {"no: I'm missing #3"}),
        ("server S1 term=2 log=2\nserver S2 term=2 log=1\ntimeout S1", {"no: my #1 differs"}),
        (f"{LEADER}request x=5 to S1", {"write x=5", "store #2", "stored #2", "ok: x=5"}),
        (f"{LEADER}request x=5 to S2", {"no: ask S1"}),
        (f'{LEADER}request x=1 to S1\nrun 99ms\nrequest "get x" to S1', {"x is 1"}),
        (f'{LEADER}request "get y" to S1', {"y is not set"}),
    ],
)
def test_messages_say_what_they_are(scenario, words, disk):
    assert words <= said(f"cluster 3 seed=1 disk={disk}\n{scenario}\nrun 120ms")


@pytest.mark.parametrize(("later", "text"), [("", "#2"), ("request y=1 to S1\n", "#2+")])
def test_a_token_without_room_for_words_names_its_entry(later, text):
    start = f"cluster 5 seed=1\n{LEADER}whiteboard on\nrequest x=1 to S1\n"
    run = played(f"{start}{later}copy S1 -> S2 but hold request")
    shown = picture(run.world, size=(490.0, 460.0), text_scale=1.7)
    assert not tokens_have_words(shown.plan)
    assert [tile.text for token in shown.tokens for tile in token.face.tiles] == [text]


def test_the_heartbeats_for_a_read_say_why_they_are_sent():
    text = f'cluster 3 seed=1 reads=index\n{LEADER}request "get x" to S1\nrun 100ms'
    assert {"am I still leader?", "yes, still leader"} <= said(text)


def test_while_time_passes_heartbeats_and_their_responses_have_no_words():
    seen, count = world(until_ms=1_000), 0
    for _ in range(20):
        seen.step()
        shown = picture(seen, is_still=False)
        count += len(shown.messages)
        assert not shown.tokens
    assert count


def test_each_request_of_a_broadcast_has_its_words_and_its_curve():
    shown = shown_after("cluster 5 seed=1\ntimeout S1\nrun 8ms")
    assert words_of(shown) == ["vote for S1?"] * 4
    assert len({sign.curve for sign in shown.curves}) == 4


def test_a_request_is_solid_and_a_response_is_white():
    shown = shown_after("cluster 5 seed=1\ntimeout S1\nrun 15ms")
    kinds = {(sign.trajectory.look.source == 1, sign.face.is_request) for sign in shown.messages}
    assert kinds == {(True, True), (False, False)}


def tokens_during(text, size=STAGE):
    """Return the words of all tokens that a scenario shows."""
    moments = every_moment(played(text).world)
    return {words for moment in moments for words in words_of(picture(moment, size=size))}


@pytest.mark.parametrize(
    ("scenario", "words"),
    [
        ("\ntimeout S1\ntimeout S2", {"vote for S1?", "vote for S2?", "✓ yes", "✗ no"}),
        ("\nserver S2 term=5\ntimeout S1", {"vote for S1? (term 1)", "✗ term 5"}),
        ("\nserver S1 term=1 log=1,1\ntimeout S1", {"✗ rejects", "#1 #2 #3", "✓ #3"}),
        (f"\n{LEADER}request x=5 to S2", {"x=5", "✗ ask S1", "ok"}),
        (f'reads=index\n{LEADER}request "get x" to S1', {"leader?", "✓ leader", "x is not set"}),
    ],
)
def test_tokens_say_what_they_are(scenario, words):
    assert words <= tokens_during(f"cluster 3 seed=1 {scenario}\nrun 140ms")


@pytest.mark.parametrize("servers", [6, 7])
def test_on_a_laptop_the_tokens_of_up_to_seven_servers_have_words(servers):
    seen = played(f"cluster {servers} seed=1\ntimeout S1\nrun 8ms").world
    assert {*words_of(picture(seen, size=(385.0, 500.0)))} == {"vote?"}


def test_in_a_window_of_1280_by_720_the_tally_leaves_room_for_words():
    seen = played(f"cluster 5 seed=1\n{LEADER}request x=5 to S1\nrun 60ms\ntimeout S2\nrun 8ms")
    assert "vote for S2?" in words_of(picture(seen.world, size=(318.0, 494.0)))


def test_on_a_small_ring_all_tokens_have_only_their_marks():
    text = "cluster 5 seed=1\ntimeout S1\ntimeout S2\nrun 20ms"
    assert tokens_during(text, (220.0, 300.0)) == {"?", "✓", "✗"}


@pytest.mark.parametrize("action", ["timeout S1", "timeout S1\nuntil leader == S1"])
def test_only_a_named_message_shows_the_last_entry_or_the_previous_entry(action):
    seen = played(f"cluster 3 seed=1 disk=0ms\nserver S1 term=4 log=1,1,3\n{action}").world
    named = SentenceSubject(messages=frozenset({max(seen.flights)}))
    assert picture(seen, subject=named).fields.lines[-1].endswith("#3, t3")
    assert picture(seen, subject=subject_of(now(seen))).fields is None


def test_a_request_between_the_two_highlighted_servers_shows_its_fields():
    marks = Marks(highlighted=frozenset({PickedServer(1), PickedServer(3)}))
    shown = shown_after(
        "cluster 3 seed=1\nserver S1 term=1 log=1\ntimeout S1\nrun 6ms", marks=marks
    )
    (sign,) = (sign for sign in shown.tokens if sign.trajectory.look.target == 3)
    assert shown.fields.token == (sign.x, sign.y)


@pytest.mark.parametrize("receiver", [2, 3, 4, 5])
def test_the_fields_of_a_message_are_nearer_to_it_than_to_any_other(receiver):
    seen = played("cluster 5 seed=1\nserver S1 term=1 log=1\ntimeout S1\nrun 6ms").world
    (sign,) = (sign for sign in picture(seen).tokens if sign.trajectory.look.target == receiver)
    shown = picture(seen, marks=Marks(selected=sign.picked))
    nearest = min(shown.tokens, key=lambda it: hypot(*shown.fields.box.distances(it.x, it.y)))
    assert nearest.id == sign.id


def test_a_lost_message_leaves_a_cross_while_the_sentence_is_about_it():
    seen = played("cluster 3 seed=1\ncrash S2\ntimeout S1\nrun 30ms").world
    moments = [*every_moment(seen)]
    crosses = [picture(moment, subject=subject_of(moment)).losses for moment in moments]
    ((cross,),) = filter(None, crosses)
    assert cross.about.endswith("from S1 to S2")
    assert not any(picture(moment).losses for moment in moments)


def test_each_loss_of_a_wave_has_a_cross_even_if_the_wave_ends_with_an_arrival():
    seen = played("cluster 4\nloss 100% for S2\nloss 100% for S3\ntimeout S1\nrun 19ms").world
    *_, wave = filter(None, map(wave_at, every_moment(seen)))
    subject = wave_caption(wave, ()).subject.shown_at(now(seen))
    assert len(picture(seen, subject=subject).losses) == 2


def test_a_message_that_waits_for_the_disk_is_not_on_the_wire():
    seen = played("cluster 3 seed=1\ntimeout S1").world
    assert seen.hosts[1].disk.writes[-1].messages
    assert not picture(seen).messages


@pytest.mark.parametrize(
    "secrecy", [Secrecy(untaught=frozenset({"terms"})), Secrecy(details=BASIC_DETAILS)]
)
def test_no_message_names_a_hidden_term(secrecy):
    seen = played("cluster 3 seed=1\nserver S2 term=5\ntimeout S1\nrun 40ms").world
    moments = [attrs.evolve(moment, secrecy=secrecy) for moment in every_moment(seen)]
    words = [
        text for moment in moments for text in words_of(picture(moment, subject=subject_of(moment)))
    ]
    assert "✗ no" in words
    assert not any(term in text for text in words for term in ("t1", "t5", "term"))


def test_a_request_to_another_side_has_words_and_stays_off_that_side():
    seen = played("cluster 5 seed=1\npartition S1 S2 S3\ntimeout S1\nrun 4ms").world
    for later_us in (0, 2_000):
        shown = picture(seen, seen.time_us + later_us, size=STAGE, is_still=False)
        boxes = [sign.box for sign in shown.tokens]
        assert boxes
        assert all(map(shown.plan.side_of(1).surrounds, boxes))


def test_a_click_on_the_edge_of_a_token_selects_its_message():
    shown = shown_after("cluster 5 seed=1\ntimeout S1\nrun 6ms")
    token = shown.tokens[0]
    assert shown.at(token.box.x + 3, token.y) == token.picked


CROWD = "cluster 7 seed=1\ntimeout S1\ntimeout S5\ntimeout S7\nrun 6ms"


@pytest.mark.long
def test_the_fields_of_a_selected_message_move_and_cover_nothing():
    seen = played(CROWD).world
    tokens = picture(seen).tokens
    for sign in tokens:
        shown = picture(seen, marks=Marks(selected=sign.picked))
        assert {it.id: it.place for it in shown.tokens} == {it.id: it.place for it in tokens}
        assert shown.fields.token == (shown.message(sign.id).x, shown.message(sign.id).y)
        assert shown.plan.is_free(shown.fields.box)
        assert not any(shown.fields.box.touches(other.box) for other in shown.tokens)


def test_a_selected_token_has_the_same_form_in_a_crowd():
    alone = shown_after("cluster 7 seed=1\ntimeout S1\nrun 6ms").tokens[0]
    sign = shown_after(CROWD).tokens[0]
    assert shown_after(CROWD, marks=Marks(sign.picked)).message(sign.id).face == alone.face


@pytest.mark.long
@pytest.mark.parametrize("size", [(410.0, 520.0), (300.0, 440.0)])
@pytest.mark.parametrize("servers", [3, 5, 9])
def test_each_message_is_drawn_and_no_token_covers_a_server(servers, size):
    start = f"cluster {servers} seed=3 loss=10%\ntimeout S1\ntimeout S3\nrequests every 30ms"
    for moment in every_moment(played(f"{start}\nat 90ms partition S1\nrun 60ms").world):
        shown, flights = (
            picture(moment, size=size, subject=subject_of(moment)),
            moment.state.flights,
        )
        assert sorted(sign.id for sign in shown.messages) == sorted(flights)
        for sign in shown.tokens:
            assert sign.face.font >= 12
            assert shown.plan.is_free(sign.box)


def test_an_outdated_message_that_ends_at_a_partition_has_no_tag():
    shown = shown_after("cluster 3 seed=1\nserver S2 term=3\npartition S1\ntimeout S1\nrun 3ms")
    assert {sign.face.words for sign in shown.tokens} == {"vote?"}


def test_the_message_of_a_client_has_words_in_a_crowd():
    crowd = "cluster 5 seed=1\ntimeout S1\ntimeout S2\ntimeout S5\nrun 6ms"
    moment = now(played(f"{crowd}\nrequest x=5 to S3").world)
    assert "x=5" in words_of(picture(moment, size=STAGE, subject=subject_of(moment)))


@pytest.mark.slow
@pytest.mark.parametrize("width", range(380, 440, 15))
def test_in_a_partition_a_clients_token_keeps_off_the_tallies_that_it_passes(width):
    run = played("cluster 5 seed=1\npartition S2 | S4 | S1 S3 S5\nrequest y=6 to S3")
    shown = picture(run.world, size=(width, 440))
    (token,), room = shown.tokens, tally_room(shown.plan, 5)
    points = (
        token.trajectory.look.curve.at(token.trajectory.place_at(step / 20)) for step in range(21)
    )
    boxes = [Box.around(*point, token.face.half_w, token.face.half_h) for point in points]
    assert not any(map(room.touches, boxes))


def test_a_leader_that_does_not_wait_for_a_confirmation_does_not_ask_for_one():
    start = f"cluster 3 seed=1 reads=index\nvariant read_unconfirmed\n{LEADER}"
    assert "am I still leader?" not in said(f'{start}request "get x" to S1\nrun 100ms')


def test_no_server_names_the_leader_while_roles_are_hidden():
    text = f"cluster 3 seed=1\n{LEADER}request x=5 to S2\nuntil in_flight(NotLeader) == 1"
    secrecy = Secrecy(details=BASIC_DETAILS - {"roles"})
    moment = attrs.evolve(now(played(text).world), secrecy=secrecy)
    (refusal,) = (flight for flight in moment.state.flights.values() if flight.target < 0)
    assert stage_words(moment, refusal, has_terms=False).text == "no"


@pytest.mark.parametrize(
    "wrong",
    [
        {"mark": "no"},
        {"text": "no"},
        {"tag": "t1"},
        {"tiles": (TokenTile("#1", 1),)},
        {"is_request": True},
        {"is_routine": True},
    ],
)
def test_the_check_of_tokens_notices_a_wrong_token(wrong):
    moment = now(played("cluster 5 seed=1\ntimeout S1\nrun 15ms").world)
    shown = picture(moment)
    vote = next(sign for sign in shown.tokens if sign.face.words == "✓ yes")
    spoiled = attrs.evolve(vote, face=replace(vote.face, **wrong))
    assert not token_faults(shown, moment)
    assert token_faults(replace(shown, tokens=(spoiled,)), moment)


def test_the_check_of_tokens_notices_a_tagged_token_that_is_small_although_it_has_room():
    moment = now(played("cluster 3 seed=1\nserver S2 term=5\ntimeout S1\nrun 5ms").world)
    shown = picture(moment, size=STAGE)
    (tagged,) = (sign for sign in shown.tokens if sign.face.tag)
    spoiled = attrs.evolve(tagged, face=tagged.trajectory.look.small)
    assert not token_faults(shown, moment)
    assert token_faults(replace(shown, tokens=(spoiled,)), moment)
