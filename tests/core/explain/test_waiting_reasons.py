"""The caption says why a client waits, as soon as the servers have nothing left to do."""

import pytest

from raftviz.core.explain.wordings import waiting_clients as waiting
from raftviz.core.session.session import Session
from raftviz.core.sim.staging import Staging
from raftviz.core.sim.units import ms
from raftviz.files.startup_document import FIRST_CLUSTER
from tests.core.sim.whiteboards import play

pytestmark = pytest.mark.slow

BOOK = "request book Ann to S1 wait"


def after(*rounds, each_ms=600):
    session = Session.of_settings(FIRST_CLUSTER)
    session.advance_to(ms(300))
    for actions in rounds:
        play(session, actions).advance_to(session.time_us + ms(each_ms))
    return session


@pytest.mark.parametrize(
    ("rounds", "reason"),
    [
        ([f"partition S1 S2; {BOOK}"], waiting.CUT_OFF),
        ([f"cut S2 -> S1; cut S3 -> S1; cut S4 -> S1; {BOOK}"], waiting.UNHEARD),
        ([f"partition S1 S2; {BOOK}", "heal"], waiting.DELETED),
        ([f"partition S1 S2; {BOOK}", "heal", "timeout S1"], waiting.DELETED),
        ([f"partition S1 S2; {BOOK}", "heal", "whiteboard on", "whiteboard off"], waiting.DELETED),
        ([f"partition S1 S2; {BOOK}", "timeout S2"], waiting.DEPOSED),
        ([f"{BOOK}; crash S1"], waiting.HAS_CRASHED),
        ([f"{BOOK}; pause S1"], waiting.IS_PAUSED),
        ([f"{BOOK}; drop ClientRequest * -> S1"], waiting.LOST),
        ([f"{BOOK}; hold ClientRequest * -> S1"], waiting.HELD),
        ([f"crash S1; restart S1; {BOOK}"], waiting.REJECTED),
    ],
)
def test_the_note_gives_the_reason(rounds, reason):
    moment = after(*rounds).moment
    words = {"clients": moment.naming.name(-1), "wait": "waits", "request": "request"}
    assert waiting.waiting_note(moment) == reason.format(server="S1", **words)


def test_a_booking_that_succeeds_never_has_a_reason():
    session = after(BOOK, each_ms=0)
    while session.moment.state.clients[-1].operation:
        assert not waiting.waiting_reasons(session.moment)
        session.step()


def test_the_note_waits_for_a_coming_election():
    moment = after(f"partition S1 S2; {BOOK}", each_ms=60).moment
    assert waiting.waiting_reasons(moment)
    assert not waiting.waiting_note(moment)


@pytest.mark.parametrize("unrest", ["cut S1 -> S2", "timeout S2", "requests every 20ms"])
def test_a_lost_response_is_told_while_the_servers_are_still_busy(unrest):
    session = after(BOOK, each_ms=0)
    while all(flight.target > 0 for flight in session.moment.state.flights.values()):
        session.step()
    play(session, f"drop ClientResponse S1 -> *; {unrest}").advance_to(session.time_us + ms(20))
    words = {"clients": session.moment.naming.name(-1), "wait": "waits", "server": "S1"}
    assert waiting.waiting_note(session.moment) == waiting.RESPONSE_LOST.format(**words)


def test_a_shared_reason_is_said_once():
    moment = after(f"partition S1; {BOOK}; request book Bob to S1 wait").moment
    assert waiting.waiting_note(moment).count("S1") == 1


def test_a_lesson_gets_no_note():
    session = after(f"partition S1; {BOOK}")
    session.spoilers.staged = lambda: Staging(is_lesson=True)
    assert not waiting.waiting_note(session.moment)
