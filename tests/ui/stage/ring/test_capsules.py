"""The capsules of messages: what they say, and which messages have one."""

import attrs
import pytest

from raftviz.core.explain.message_words import stage_words
from raftviz.core.explain.subject import subject_of
from raftviz.core.sim.details import BASIC_DETAILS
from raftviz.core.sim.secrecy import Secrecy
from raftviz.ui.stage.ring.picture import Marks
from tests.core.sim.worlds import played, sent_messages
from tests.ui.stage.random_runs import every_moment
from tests.ui.worlds import now, picture, world

STAGE = (580.0, 460.0)
"""The size of the ring in a picture of 1000×520."""

LEADER = "timeout S1\nuntil leader == S1\nrun 100ms\n"


def shown_after(text, **looks):
    return picture(played(text).world, size=STAGE, **looks)


def words_of(shown):
    return [capsule.face.words for capsule in shown.capsules]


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
        ("timeout S1\ntimeout S2", {"no: voted for S2", "no: voted for S1"}),
        ("server S2 term=1 log=1\nserver S1 term=1\ntimeout S1", {"no: my log is newer"}),
        ("server S2 term=5\ntimeout S1", {"no: I am in term 5"}),
        ("server S1 term=1 log=1,1,1\ntimeout S1", {"no: I lack #3"}),
        ("server S1 term=2 log=2\nserver S2 term=2 log=1\ntimeout S1", {"no: my #1 differs"}),
        (f"{LEADER}request x=5 to S1", {"write x=5", "store #2", "stored #2", "ok: x=5"}),
        (f"{LEADER}request x=5 to S2", {"no: ask S1"}),
        (f'{LEADER}request x=1 to S1\nrun 99ms\nrequest "get x" to S1', {"x is 1"}),
        (f'{LEADER}request "get y" to S1', {"y is not set"}),
    ],
)
def test_messages_say_what_they_are(scenario, words, disk):
    assert words <= said(f"cluster 3 seed=1 disk={disk}\n{scenario}\nrun 120ms")


def test_the_heartbeats_for_a_read_say_why_they_are_sent():
    text = f'cluster 3 seed=1 reads=index\n{LEADER}request "get x" to S1\nrun 100ms'
    assert {"am I still leader?", "yes, still leader"} <= said(text)


def test_while_time_passes_heartbeats_and_their_responses_have_no_words():
    seen, count = world(until_ms=1_000), 0
    for _ in range(20):
        seen.step()
        shown = picture(seen, is_still=False)
        count += len(shown.messages)
        assert not shown.capsules
    assert count


def test_each_request_of_a_broadcast_has_its_words_and_its_lane():
    shown = shown_after("cluster 5 seed=1\ntimeout S1\nrun 8ms")
    assert words_of(shown) == ["vote for me?"] * 4
    assert len({sign.lane for sign in shown.lanes}) == 4


def test_a_request_is_solid_and_a_response_is_white():
    shown = shown_after("cluster 5 seed=1\ntimeout S1\nrun 15ms")
    kinds = {(sign.way.look.source == 1, sign.face.is_request) for sign in shown.messages}
    assert kinds == {(True, True), (False, False)}


def selected_request(command):
    seen = played(f"cluster 3 seed=1\n{LEADER}request {command} to S1\nrun 20ms").world
    picked = picture(seen).capsules[0].picked
    return picture(seen, size=STAGE, marks=Marks(selected=picked)).sign(picked)


def test_a_selected_request_names_the_commands_of_its_entries():
    assert selected_request("x=5").face.lines[0] == "store #2 (x=5)"


def test_a_long_command_is_shortened():
    assert selected_request(f"x={'5' * 60}").face.lines[0] == "store #2 (x=55555555…)"


@pytest.mark.parametrize("action", ["timeout S1", "timeout S1\nuntil leader == S1"])
def test_only_the_subject_shows_the_last_entry_or_the_previous_entry(action):
    seen = played(f"cluster 3 seed=1 disk=0ms\nserver S1 term=4 log=1,1,3\n{action}").world
    subject = subject_of(now(seen))
    seen.run_until(seen.time_us + 5_000)
    assert "#3" in "".join(words_of(picture(seen, size=STAGE, subject=subject)))
    assert "#3" not in "".join(words_of(picture(seen, size=STAGE)))


def test_a_message_that_waited_for_the_disk_belongs_to_the_event_that_decided_it():
    seen = played("cluster 3 seed=1 disk=5ms\ntimeout S1\nrun 6ms").world
    assert {sign.way.event for sign in picture(seen).messages} == {0}


def test_a_message_that_waits_for_the_disk_is_not_on_the_wire():
    seen = played("cluster 3 seed=1\ntimeout S1").world
    assert seen.hosts[1].disk.writes[-1].messages
    assert not picture(seen).messages


@pytest.mark.parametrize("secrecy", [Secrecy(hides_terms=True), Secrecy(details=BASIC_DETAILS)])
def test_no_message_names_a_hidden_term(secrecy):
    seen = played("cluster 3 seed=1\nserver S2 term=5\ntimeout S1\nrun 40ms").world
    moments = [attrs.evolve(moment, secrecy=secrecy) for moment in every_moment(seen)]
    words = [
        text for moment in moments for text in words_of(picture(moment, subject=subject_of(moment)))
    ]
    assert "no" in words
    assert not any("term" in text for text in words)


def test_a_request_to_another_island_has_words_and_stays_off_that_island():
    seen = played("cluster 5 seed=1\npartition S1 S2 S3\ntimeout S1\nrun 4ms").world
    for later_us in (0, 2_000):
        shown = picture(seen, seen.time_us + later_us, size=STAGE, is_still=False)
        boxes = [sign.box for sign in shown.capsules if sign.face.lines]
        touched = {sign.servers for sign in shown.islands if any(map(sign.box.touches, boxes))}
        assert touched == {(1, 2, 3)}


def test_a_click_on_the_edge_of_a_capsule_selects_its_message():
    shown = shown_after("cluster 5 seed=1\ntimeout S1\nrun 6ms")
    capsule = next(sign for sign in shown.capsules if sign.face.lines)
    assert shown.at(capsule.box.x + 3, capsule.y) == capsule.picked


CROWD = "cluster 7 seed=1\ntimeout S1\ntimeout S5\ntimeout S7\nrun 6ms"


def test_a_selected_message_is_the_first_to_get_room():
    seen = played(CROWD).world
    for sign in picture(seen).messages:
        assert picture(seen, marks=Marks(selected=sign.picked)).capsules[0].id == sign.id


def test_a_capsule_without_room_becomes_a_token_with_the_number_of_its_sender():
    tokens = [sign for sign in shown_after(CROWD).capsules if sign.face.number]
    assert {(sign.way.look.source, sign.face.number) for sign in tokens} == {
        (server, str(server)) for server in (1, 5, 7)
    }


@pytest.mark.slow
@pytest.mark.parametrize("size", [(410.0, 520.0), (300.0, 440.0)])
@pytest.mark.parametrize("servers", [3, 5, 9])
def test_each_message_is_at_its_position_and_no_text_covers_another_message(servers, size):
    start = f"cluster {servers} seed=3 loss=10%\ntimeout S1\ntimeout S3\nrequests every 30ms"
    for moment in every_moment(played(f"{start}\nat 90ms partition S1\nrun 60ms").world):
        shown, flights = (
            picture(moment, size=size, subject=subject_of(moment)),
            moment.state.flights,
        )
        assert sorted(sign.id for sign in shown.messages) == sorted(flights)
        for sign in shown.messages:
            if not sign.way.look.is_cut:
                place = sign.lane.at(flights[sign.id].position(moment.time_us))
                assert sign.box.grown(shown.plan.token, shown.plan.token).contains(*place)
            if sign.face.font:
                assert sign.face.font >= 12
                assert shown.plan.is_free(sign.box)
                assert [other for other in shown.messages if other.box.touches(sign.box)] == [sign]


def test_the_message_of_a_client_has_words_in_a_crowd():
    assert shown_after(f"{CROWD}\nrequest x=5 to S3").capsules[0].way.look.shape == "ask"


def test_a_leader_that_does_not_wait_for_a_confirmation_does_not_ask_for_one():
    start = f"cluster 3 seed=1 reads=index\nvariant read_unconfirmed\n{LEADER}"
    assert "am I still leader?" not in said(f'{start}request "get x" to S1\nrun 100ms')


def test_no_server_names_the_leader_while_roles_are_hidden():
    text = f"cluster 3 seed=1\n{LEADER}request x=5 to S2\nuntil in_flight(NotLeader) == 1"
    secrecy = Secrecy(details=BASIC_DETAILS - {"roles"})
    moment = attrs.evolve(now(played(text).world), secrecy=secrecy)
    (refusal,) = (flight for flight in moment.state.flights.values() if flight.target < 0)
    assert stage_words(moment, refusal, has_terms=False).text == "no"
