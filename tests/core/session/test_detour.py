"""A detour continues a copy of a position."""

import pytest

from raftviz.core.analysis.answers import winners_after_restart
from raftviz.core.offers.clients import write_offer
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.detour import Detour, detour_from
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash, Elect, Timeout
from raftviz.core.sim.details import BASIC_DETAILS
from raftviz.core.sim.secrecy.rules import OPEN_QUESTION, Secrecy, Viewpoint
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.staging import (
    Staging,
)
from raftviz.core.sim.units import ms
from tests.core.sim.whiteboards import WRITTEN, board


def test_an_action_has_the_same_effects_as_in_the_origin() -> None:
    origin = Session.of_settings(Settings())
    origin.advance_to(ms(900))
    origin.seek(ms(700))
    detour = Detour(origin)
    for session in (origin, detour):
        session.dispatch(Crash("leader"))
        session.advance_to(ms(1200))
    assert detour.moment.state == origin.moment.state


def test_the_origin_gets_no_event_and_no_branch() -> None:
    origin = Session.of_settings(Settings())
    Detour(origin).dispatch(Crash(1))
    assert [len(branch) for branch in origin.history.branches] == [0]


@pytest.mark.parametrize("has_clock", [True, False])
@pytest.mark.parametrize("sees_all", [True, False])
def test_the_message_of_an_open_decision_does_not_arrive_by_itself(
    *, has_clock: bool, sees_all: bool
) -> None:
    origin = Session.of_settings(Settings()) if has_clock else Session.of_whiteboard()
    origin.dispatch(Timeout(1) if has_clock else Elect(1, (2, 3)))
    origin.go_to_start()
    while not origin.moment.state.flights:
        origin.step()
    flight = next(iter(origin.moment.state.flights.values()))
    if sees_all:  # before the server follows a wrong vote
        origin.spoilers.staged = lambda: Staging(
            own_server=flight.target, decided_count=origin.count
        )
    else:
        origin.spoilers.viewpoint = Viewpoint(flight.target, flight.id)
    detour = Detour(origin)
    detour.dispatch(Crash(1))
    detour.advance_to(detour.time_us + ms(60))
    assert not detour.moment.state.hosts[flight.target].server.voted_for


def test_only_a_crashed_server_with_a_good_log_can_win_after_its_restart() -> None:
    logs = "server S1 term=2 log=1,2\nserver S2 term=2 log=1\n"
    session = Session.of_scenario(parse_scenario(f"raft 1\ncluster 3\n{logs}crash S1\ncrash S3\n"))
    session.go_to_end()
    assert winners_after_restart(session.moment) == [1]


@pytest.mark.parametrize("clock", ["", "whiteboard off"])
def test_a_client_that_was_made_to_wait_does_not_ask_again_by_itself(clock):
    detour = Detour(board(f"{WRITTEN} wait; crash S1; {clock}"))
    while not detour.standstill:
        detour.go_forward()
    assert detour.moment.state.clients[-1].operation.attempts == 1


@pytest.mark.parametrize("then", ["", "compact S1"])
def test_a_write_on_a_slide_changes_the_key_that_was_written_last(then):
    detour = Detour(board(f"{WRITTEN}; request gate=B to S1; copy S1 -> S2 S3; {then}"))
    detour.spoilers.is_slide = True
    assert write_offer(detour.moment, 1).action.command == "gate=C"


WITHOUT_RESULTS = Secrecy(details=BASIC_DETAILS, withheld=frozenset({"votes", "commits"}))


@pytest.mark.parametrize("secrecy", [OPEN_QUESTION, WITHOUT_RESULTS])
@pytest.mark.parametrize("clock", ["", "whiteboard off"])
def test_votes_and_commits_appear_when_raft_goes_on(secrecy, clock):
    detour = detour_from(board(f"{WRITTEN}; {clock}").moment, secrecy)
    if clock:
        detour.advance_to(detour.time_us + ms(200))
    else:
        detour.go_forward()
    shown = detour.moment.secrecy
    assert {"votes", "commits"} <= shown.details - shown.withheld
    assert not shown.hides_conclusions


def test_a_fault_alone_does_not_answer_an_open_question():
    detour = detour_from(board(WRITTEN).moment, OPEN_QUESTION)
    detour.dispatch(Crash(2))
    detour.finish_move()
    assert detour.moment.secrecy.hides_explanations
