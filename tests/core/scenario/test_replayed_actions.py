"""Tests that replaying the texts of recorded actions gives the same history.

A saved session contains actions only as texts. Therefore, each text must select the same message as
the original action, even if the user clicked one of several similar messages.
"""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from raftviz.core.scenario.action_grammar import act_from_text, act_to_text
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.types import MessageSelector
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Record
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.world import World
from raftviz.raft.messages import AppendEntriesRequest, ClientRequest
from tests.core.sim.worlds import a_world, do, flights, led_by, replay_actions
from tests.tools.search.random_run import run_random


@pytest.mark.long
@given(st.integers(0, 10_000))
def test_replaying_the_actions_of_a_history_gives_the_same_history(seed: int) -> None:
    first = run_random(seed, 60).history
    again = replay_actions(first.root, first)
    assert list(again.root.records()) == list(first.root.records())
    assert trace_hash(again) == trace_hash(first)


def with_similar_messages() -> World:
    """Return a cluster with a slow network and several heartbeats on the same link."""
    world = led_by(1)
    do(world, "latency 400ms")
    while len(flights(world, AppendEntriesRequest, 1, 2)) < 3:
        world.step()
    return world


def clicked(flight: Flight, kind: str = "AppendEntries") -> MessageSelector:
    """Return the selector for a message that the user clicked."""
    return MessageSelector(kind, flight.source, flight.target, id=flight.id)


def act_of(record: Record) -> acts.Action:
    """Return the recorded action of an event."""
    assert isinstance(record.event, ActionPerformed)
    return record.event.act


@pytest.mark.parametrize(("place", "nth"), [(0, ""), (1, "2nd "), (2, "3rd ")])
def test_the_text_of_a_recorded_action_identifies_the_selected_message(
    place: int, nth: str
) -> None:
    world = with_similar_messages()
    flight = flights(world, AppendEntriesRequest, 1, 2)[place]
    act = act_of(perform(world, acts.Drop(clicked(flight))))
    assert act_to_text(act) == f"drop {nth}AppendEntries S1 -> S2"
    assert flight.id not in world.flights


def test_a_recorded_action_contains_the_id_of_its_message() -> None:
    world = with_similar_messages()
    flight = flights(world, AppendEntriesRequest, 1, 2)[1]
    act = act_of(do(world, "duplicate 2nd Heartbeat leader -> S2"))
    assert act == acts.Duplicate(MessageSelector("Heartbeat", "leader", 2, 2, flight.id))


def test_an_action_on_a_missing_message_does_not_select_another_message() -> None:
    world = with_similar_messages()
    first, *others = flights(world, AppendEntriesRequest, 1, 2)
    while first.id in world.flights:
        world.step()
    left = len(flights(world, AppendEntriesRequest, 1, 2))
    act = act_of(perform(world, acts.Drop(clicked(first))))
    assert act == acts.Drop(MessageSelector("AppendEntries", 1, 2, left + 1))
    assert all(flight.id in world.flights for flight in others)


def test_an_action_on_a_missing_message_may_name_a_role_that_no_server_has() -> None:
    world = a_world(3)
    act = act_of(perform(world, acts.Drop(MessageSelector("message", "leader", 2, id=99))))
    assert act == acts.Drop(MessageSelector("message", "leader", 2))


def test_actions_can_select_messages_of_clients_above_c9() -> None:
    world = led_by(1)
    for number in range(12):
        do(world, f"request x={number} to S1")
    (flight,) = flights(world, ClientRequest, -12)
    act = act_of(perform(world, acts.Drop(clicked(flight, "ClientRequest"))))
    assert act_from_text(act_to_text(act), 5) == acts.Drop(MessageSelector("ClientRequest", -12, 1))
