"""The inspector omits the fields that would reveal what an author hides."""

import attrs
import pytest

from raftviz.core.session.selection import PickedMessage, PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.details import USUAL_DETAILS, Detail
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.ui.panels.selection.inspection import Inspection, shown_inspection
from raftviz.ui.panels.selection.model import inspect


def leader_without(*hidden: Detail) -> Inspection:
    session = Session.of_settings(Settings(servers=3))
    session.advance_to(ms(400))
    secrecy = Secrecy(details=USUAL_DETAILS - {*hidden}, withheld=frozenset(hidden))
    moment = attrs.evolve(session.moment, secrecy=secrecy)
    return shown_inspection(inspect(moment, PickedServer(leader_of(moment.state.hosts).id)), moment)


def test_the_fields_of_the_paper_have_its_spelling() -> None:
    titles = [row.title for row in leader_without().rows if row.comes_first]
    assert titles == ["currentTerm", "votedFor", "log", "commitIndex", "lastApplied"]


@pytest.mark.parametrize(
    ("detail", "title"),
    [("commit_index", "commitIndex"), ("voted_for", "votedFor"), ("timers", "next heartbeat in")],
)
def test_a_hidden_detail_has_no_row(detail: Detail, title: str) -> None:
    assert title in [row.title for row in leader_without().rows]
    assert title not in [row.title for row in leader_without(detail).rows]


@pytest.mark.parametrize(
    ("untaught", "name", "has_id"), [((), "AppendEntries", True), (("terms",), "Heartbeat", False)]
)
def test_a_heartbeat_has_the_words_of_the_paper_once_terms_are_taught(untaught, name, has_id):
    session = Session.of_settings(Settings(servers=3))
    session.advance_to(ms(600))
    heartbeat = [
        flight
        for record in session.moment.branch.records(0, session.count)
        for flight in record.flights
        if isinstance(flight.message, AppendEntriesRequest) and not flight.message.entries
    ][-1]
    moment = attrs.evolve(session.moment, secrecy=Secrecy(untaught=frozenset(untaught)))
    inspection = inspect(moment, PickedMessage(heartbeat.id))

    assert str(inspection.title).split()[0] == name
    assert ("leaderId" in [row.title for row in inspection.rows]) == has_id


def test_hidden_roles_do_not_reveal_the_leader() -> None:
    inspection = leader_without("roles")
    assert "leader" not in str(inspection.subtitle)
    assert not inspection.followers
