"""Each pending event is an action of its message, server or client."""

from collections.abc import Callable

import pytest

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.session.selection import Picked, PickedClient, PickedMessage, PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.pending_events import APPLY, BATCH, CLIENT, WRITE, pending_events
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.raft.cluster import Options
from raftviz.raft.server import Candidate
from tests.ui.user import Person, SharedWindow, quiet_session

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(servers=5)))


def owner(person: Person, act: str) -> Picked:
    """Return the server of “timeout S1”, or the message of “deliver RequestVote S1 -> S3”."""
    servers = tuple(int(word[1:]) for word in act.split() if word.startswith("S"))
    if len(servers) == 1:
        return PickedServer(*servers)
    flights = person.state.flights.values()
    return next(PickedMessage(f.id) for f in flights if (f.source, f.target) == servers)


def votes(person: Person) -> dict[int, list[int]]:
    """Return the candidates and the votes that each has received."""
    roles = {host.id: host.server.role for host in person.state.hosts.values()}
    return {
        server: sorted(role.granted)
        for server, role in roles.items()
        if isinstance(role, Candidate)
    }


def split_the_vote(pick: Callable[[str], None]) -> None:
    """Split the vote.

    S1, S2 and S5 become candidates. S1 and S2 receive one vote from another server each, so that no
    candidate has three votes.
    """
    for candidate in ("S1", "S2"):
        pick(f"timeout {candidate}")
        pick(f"finish-write {candidate}")
    for candidate, voter in (("S1", "S3"), ("S2", "S4")):
        pick(f"deliver RequestVote {candidate} -> {voter}")
        pick(f"finish-write {voter}")
        pick(f"deliver RequestVoteResponse {voter} -> {candidate}")
    pick("timeout S5")
    pick("finish-write S5")


def assert_split(person: Person) -> None:
    assert votes(person) == {1: [1, 3], 2: [2, 4], 5: [5]}
    hosts = person.state.hosts.values()
    assert [host.disk.durable.voted_for for host in hosts] == [1, 2, 1, 2, 5]
    assert {host.server.current_term for host in hosts} == {1}
    assert person.session.time_us == 0
    assert not person.session.violations


@pytest.mark.long
def test_a_vote_can_be_split_with_buttons(person: Person) -> None:
    def pick(act: str) -> None:
        person.window.controller.select(owner(person, act))
        person.click_offer(act.split(maxsplit=1)[0])

    split_the_vote(pick)
    assert_split(person)


@pytest.mark.long
def test_a_vote_can_be_split_with_two_keys(person: Person) -> None:
    def pick(act: str) -> None:
        for _ in pending_events(person.state):
            if person.window.controller.selected != owner(person, act):
                person.press("A")
        person.press("E")

    split_the_vote(pick)
    assert_split(person)


def test_the_key_pauses_and_selects_the_event_that_is_due_first(person: Person) -> None:
    person.window.controller.play()
    person.press("A")
    assert not person.session.playback.playing
    assert person.window.controller.selected_server == pending_events(person.state)[0].address


def test_after_a_delivery_the_next_event_is_selected(person: Person) -> None:
    person.press("A")
    for key in "EEAE":
        person.press(key)
    first = pending_events(person.state)[0]
    assert person.window.controller.selected == PickedServer(first.address)
    assert first.kind is WRITE


@pytest.mark.parametrize(
    ("kind", "command"), [(BATCH, "send-batch"), (APPLY, "finish-apply"), (CLIENT, "wake")]
)
def test_a_button_runs_a_pending_event(
    shared_window: SharedWindow, kind: int, command: str
) -> None:
    session = Session.of_settings(Settings(seed=4, options=Options(batch=50), batch_us=ms(5)))
    session.advance_to(ms(600))
    for line in ("apply 20ms", "request x=1"):
        session.dispatch(act_from_text(line, 5))
    session.step()
    for _ in range(200):
        if event := next((e for e in pending_events(session.moment.state) if e.kind is kind), None):
            break
        session.step()
    person, time_us = shared_window.open(session), session.time_us
    person.window.controller.select(
        (PickedClient if kind is CLIENT else PickedServer)(event.address)
    )
    person.click_offer(command)
    assert event not in pending_events(person.state)
    assert session.time_us == time_us


def test_a_leader_offers_its_heartbeats(shared_window: SharedWindow) -> None:
    person = shared_window.open(quiet_session())
    person.window.controller.select(PickedServer(person.leader().id))
    before = len(person.state.flights)
    person.click_offer("timeout")
    assert len(person.state.flights) == before + 4
