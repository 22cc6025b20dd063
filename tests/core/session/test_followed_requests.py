"""Playback follows a typed request until its client has a response."""

from fractions import Fraction

import pytest

from raftviz.core.session.followed_requests import MESSAGE_S
from raftviz.core.session.selection import PickedClient, PickedEntry
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash, Partition, Request
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.raft.cluster import Options

FRAME_S = 0.05


def led_by_s1(**settings) -> Session:
    session = Session.of_settings(Settings(seed=4, **settings))
    session.advance_to(ms(600))
    assert session.moment.state.hosts[2].server.leader_id == 1
    return session


def send(session: Session, command: str, server: int) -> int:
    """Send and follow a request. Return the address of its client."""
    record = session.dispatch(Request(command, server))
    session.follow_request()
    return record.part


def play(session: Session, most_s: float = 60) -> float:
    """Play until playback pauses. Return the real time in seconds that has passed."""
    session.playback.playing, frames = True, 0
    while session.playback.playing and frames * FRAME_S < most_s:
        session.tick(FRAME_S)
        frames += 1
    return frames * FRAME_S


def waits(session: Session, client: int) -> bool:
    return session.moment.state.clients[client].operation is not None


@pytest.mark.parametrize(
    "settings",
    [{}, {"requests_us": ms(20)}, {"options": Options(batch=4)}, {"options": Options(sessions=3)}],
)
@pytest.mark.parametrize("server", [1, 3])
def test_playback_pauses_at_the_response(settings, server) -> None:
    session = led_by_s1(**settings)
    client = send(session, "q=5", server)
    play(session)
    assert (session.moment.last.part, waits(session, client)) == (client, False)
    assert session.moment.state.hosts[1].server.replica.values["q"] == "5"


@pytest.mark.parametrize("speed", [None, Fraction(100)])
def test_each_of_the_four_messages_is_slow_enough_to_watch(speed) -> None:
    session = led_by_s1()
    session.playback.speed = speed
    send(session, "x=5", 1)
    assert 3 * MESSAGE_S < play(session) < 6 * MESSAGE_S


def test_the_user_can_choose_a_higher_speed_during_a_request() -> None:
    session = led_by_s1()
    client = send(session, "x=5", 1)
    session.playback.choose_speed(Fraction(1))
    assert play(session) < MESSAGE_S
    assert not waits(session, client)


def test_the_client_and_each_copy_of_its_entry_are_highlighted() -> None:
    session = led_by_s1()
    client = send(session, "x=5", 1)
    assert session.followed.highlighted() == {PickedClient(client)}
    play(session)
    entry = session.moment.state.hosts[1].server.log.last_index
    copies = {PickedEntry(server, entry, 1) for server in range(1, 6)}
    assert session.followed.highlighted() == {PickedClient(client), *copies}


def test_after_the_response_playback_is_as_before() -> None:
    session = led_by_s1()
    send(session, "x=5", 1)
    play(session)
    play(session, 2)
    assert session.playback.playing
    assert (session.playback.limit, session.followed.highlighted()) == (None, frozenset())


def test_a_leader_without_a_majority_pauses_playback_once_before_the_response() -> None:
    session = led_by_s1()
    session.dispatch(Partition(((1, 2), (3, 4, 5))))
    session.advance_to(ms(1200))
    client = send(session, "x=5", 1)
    assert play(session) < 10
    assert waits(session, client)
    assert session.time_us == ms(1200) + session.history.settings.client_timeout_us
    assert "S1" in session.followed.reason_to_pause()
    play(session)
    assert not waits(session, client)


def test_a_late_response_to_an_earlier_request_does_not_count() -> None:
    session = Session.of_settings(Settings(seed=4))
    session.advance_to(ms(400))
    send(session, "x=5", 1)
    play(session)
    # The followers do not learn of the commit, so their next leader responds to x=5 again.
    session.dispatch(Partition(((1, 2), (3, 4, 5))))
    session.advance_to(ms(600))
    send(session, "y=1", 1)
    play(session)
    assert session.time_us == ms(600) + session.history.settings.client_timeout_us


def test_a_request_is_followed_on_the_branch_of_a_later_action() -> None:
    session = led_by_s1()
    client = send(session, "x=5", 1)
    play(session)
    session.seek(ms(605))
    session.dispatch(Crash(5))
    play(session)
    assert (session.moment.last.part, waits(session, client)) == (client, False)


def test_going_back_before_the_request_ends_the_following() -> None:
    session = led_by_s1()
    send(session, "x=5", 1)
    session.seek(ms(590))
    play(session, 5)
    assert session.playback.playing
