"""A client has the name of its only passenger on the screen, and its number in files."""

import attrs
import pytest

from raftviz.core.scenario.action_grammar import act_from_text, act_to_text
from raftviz.core.session.detour import Detour
from raftviz.core.sim.actions.clients import Request, with_own_client
from raftviz.core.sim.clients.client_names import ClientPlan
from raftviz.raft.addresses import Naming
from tests.core.sim.whiteboards import board


def sale(*requests: str):
    moves = "".join(f"; request {request}; copy S1 -> S2" for request in requests)
    return board(f"elect S1 with S2{moves}", "3 machine=seats").moment


@pytest.mark.parametrize(
    ("requests", "names"),
    [
        (("book Ann", "book Bob from C2"), ["Ann", "Bob"]),
        (("book Ann", "book Ann", "get"), ["Ann"]),
        (("book Ann", "book Bob"), ["C1"]),
        (("book Ann", "book Ann from C2"), ["Ann", "Ann (2)"]),
        (("book Ann", "book Bob from C2", "book Eve from C2"), ["Ann", "Bob"]),
        (("book Ann from C1", "book Bob"), ["C1"]),
        (("book S2", "book C1 from C2"), ["C1", "C2"]),
    ],
)
def test_a_client_has_one_name_in_the_whole_branch(requests, names):
    end = sale(*requests)
    for count in range(end.count + 1):
        assert [*map(attrs.evolve(end, count=count).naming.name, end.state.clients)] == names


def test_a_client_that_a_student_reuses_is_not_named_after_another_passenger():
    end = sale("book Ann", "book Bob")
    end.history.client_plan = ClientPlan({-1: "Ann"}, reuses_clients=True)
    assert end.naming.name(-1) == "C1"


def test_files_keep_the_number():
    assert sale("book Ann").history.naming.name(-1) == "C1"


@pytest.mark.parametrize("name", ["Kim", "kim", '"Kim"', "C2"])
@pytest.mark.parametrize(
    "action", ["wake {}", "request get from {}", "drop ClientResponse S1 -> {}"]
)
def test_a_typed_name_is_saved_as_the_number(action, name):
    typed = act_from_text(action.format(name), 3, naming=Naming(clients={-2: "Kim"}))
    assert act_to_text(typed) == action.format("C2")


def before_booking(request: str):
    """Return a session between the booking of Ann and a later one."""
    session = board("elect S1 with S2; request book Ann; copy S1 -> S2", "3 machine=seats")
    between = session.cursor
    session.dispatch(act_from_text(f"request {request}", 3))
    session.restore_cursor(between)
    return session


@pytest.mark.parametrize(("passenger", "client"), [("Ann", 1), ("Bob", 2), ("Kim", 3)])
def test_a_booking_respects_the_clients_of_later_lines(passenger, client):
    moment = before_booking("book Bob from C2").moment
    assert with_own_client(Request(f"book {passenger}"), moment).client == client


def test_a_shared_client_stays_neutral_in_another_branch():
    session = before_booking("book Bob")
    session.open_branch()
    assert session.moment.naming.name(-1) == "C1"


def test_a_shared_client_stays_neutral_in_a_detour():
    assert Detour(before_booking("book Bob")).moment.naming.name(-1) == "C1"


def test_a_branch_knows_the_names_of_a_compared_branch():
    session = before_booking("book Bob from C2")
    session.open_branch()
    assert session.moment.naming.name(-2) == "Bob"
