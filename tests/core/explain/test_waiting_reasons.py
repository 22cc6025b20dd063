"""The caption says why a client waits, as soon as the servers have nothing left to do."""

import copy
import weakref

import attrs
import pytest

from raftviz.core.explain.causes.causality_index import causality_indexes
from raftviz.core.explain.pages import waiting_clients as waiting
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
        ([f"{BOOK}; drop ClientRequest * -> S1", "timeout S2"], waiting.LOST),
        ([f"{BOOK}; drop ClientRequest * -> S1", "crash S1"], waiting.LOST),
        ([f"{BOOK}; crash S1", "restart S1"], waiting.LOST),
        ([f"partition S1; {BOOK}", "crash S1; restart S1"], waiting.RESTARTED),
        ([f"{BOOK}; hold ClientRequest * -> S1"], waiting.HELD),
        ([f"crash S1; restart S1; {BOOK}"], waiting.REJECTED),
    ],
)
def test_the_note_gives_the_reason(rounds, reason):
    moment = after(*rounds).moment
    words = {
        "clients": moment.naming.name(-1),
        "wait": "is waiting",
        "request": "request",
        "was": "was",
    }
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
    words = {"clients": session.moment.naming.name(-1), "wait": "is waiting", "server": "S1"}
    assert waiting.waiting_note(session.moment) == waiting.RESPONSE_LOST.format(**words)


def test_a_leader_that_restarts_and_commits_the_request_has_lost_no_message():
    session = after(BOOK, each_ms=0)
    while not session.moment.state.hosts[2].server.log.last_index > 1:
        session.step()
    play(session, "crash S1; restart S1; timeout S1").advance_to(session.time_us + ms(600))
    moment = session.moment
    assert moment.state.hosts[1].server.commit_index == 3
    assert waiting.why_waiting(moment, moment.state.clients[-1]) == waiting.RESTARTED


def test_a_shared_reason_is_said_once():
    moment = after(f"partition S1; {BOOK}; request book Bob to S1 wait").moment
    assert waiting.waiting_note(moment).count("S1") == 1


def test_a_lesson_gets_no_note():
    session = after(f"partition S1; {BOOK}")
    session.spoilers.staged = lambda: Staging(is_lesson=True)
    assert not waiting.waiting_note(session.moment)


def test_a_run_with_a_reason_is_freed_without_the_garbage_collector():
    moment = after(f"partition S1; {BOOK}").moment
    history = copy.copy(moment.history)
    assert waiting.waiting_reasons(attrs.evolve(moment, history=history))
    reference = weakref.ref(history)
    del history
    assert reference() is None


def test_a_copy_of_a_history_has_its_own_indexes():
    history = after(BOOK).history
    assert causality_indexes(history) is causality_indexes(history)
    assert causality_indexes(copy.copy(history)) is not causality_indexes(history)


def test_a_request_becomes_overdue_between_two_events():
    moment = after(BOOK, each_ms=16).moment
    later = attrs.evolve(moment, time_us=ms(9000))
    assert not waiting.waiting_reasons(moment)
    assert waiting.why_waiting(later, later.state.clients[-1]) == waiting.OVERDUE
