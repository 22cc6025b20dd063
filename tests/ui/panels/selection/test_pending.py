"""Choosing next events at random never violates a property of Raft.

Every pending event can really happen, because networks, clocks and disks are asynchronous.
"""

from hypothesis import given
from hypothesis import strategies as st

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import selector_of
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost, TimedOut, Woke, Wrote
from raftviz.core.sim.history import Record
from raftviz.core.sim.links.network import HeldFlight
from raftviz.core.sim.pending_events import PendingEvent, PendingEventKind, pending_events
from raftviz.core.sim.settings import Settings
from raftviz.raft.server import Candidate
from raftviz.tools.search.random.campaign import random_settings
from raftviz.ui.panels.selection.pending import action_to_run
from tests.core.sim.worlds import replay_actions

picks = st.lists(st.tuples(st.integers(0, 10_000), st.integers(0, 9)), max_size=120)


def choices(row: PendingEvent) -> list[acts.Action]:
    """Return the action that runs an event, and the actions that the user can perform on a message."""
    every = [action_to_run(row)]
    if row.flight is not None:
        message = selector_of(row.flight)
        every.append(
            acts.Release(message) if isinstance(row.flight, HeldFlight) else acts.Hold(message)
        )
        every += [acts.Drop(message), acts.Duplicate(message)]
    return every


def pick(session: Session, row: PendingEvent, choice: int) -> Record:
    """Perform one of the actions that are possible for an event."""
    every = choices(row)
    record = session.dispatch(every[choice % len(every)])
    assert record is not None
    return record


def run_first_event(
    session: Session, kind: PendingEventKind, address: int, source: int = 0
) -> None:
    """Run the first event of a kind at ``address``, from ``source`` if given."""
    (row, *_) = (
        row
        for row in pending_events(session.moment.state)
        if (row.kind, row.address) == (kind, address)
        and (not source or (row.flight is not None and row.flight.source == source))
    )
    session.dispatch(action_to_run(row))


# Random choices


@given(st.integers(0, 5_000), picks)
def test_random_choices_keep_all_properties_and_can_be_replayed(
    seed: int, picked: list[tuple[int, int]]
) -> None:
    session = Session.of_settings(random_settings(seed))
    for number, choice in picked:
        rows = pending_events(session.moment.state)
        if choice > 7:  # sometimes let the simulation run
            session.step()
        elif rows:
            # Choose early events more often, so that leaders can be elected.
            row = rows[min(number % len(rows), number % 7)]
            pick(session, row, 0 if choice < 4 else choice)
    assert session.checker.violations == []
    history = session.history
    again = replay_actions(history.root, history)
    assert list(again.root.records()) == list(history.root.records())
    assert trace_hash(again) == trace_hash(history)


@given(st.integers(0, 5_000), picks)
def test_only_the_chosen_event_happens_and_the_time_does_not_advance(
    seed: int, picked: list[tuple[int, int]]
) -> None:
    session = Session.of_settings(random_settings(seed))
    for number, choice in picked[:60]:
        if choice > 7:
            session.step()
        rows = pending_events(session.moment.state)
        if not rows:
            continue
        row, time_us, count = rows[number % len(rows)], session.time_us, session.count
        record = pick(session, row, choice)
        assert isinstance(record.event, ActionPerformed)
        assert not record.event.note
        new = list(session.branch.records(count))
        assert {record.time_us for record in new} == {time_us} == {session.time_us}
        assert len(new) <= 2
        if choice % len(choices(row)) == 0:
            assert happened(new) == (row.kind, row.flight.id if row.flight else row.address)


def happened(records: list[Record]) -> tuple[PendingEventKind, int] | None:
    """Return the key of the event that an action ran."""
    act, *effect = records
    match effect[0].event if effect else act.event:
        case Delivered(flight=flight) | Lost(flight=flight):
            return PendingEventKind.ARRIVAL, flight.id
        case Wrote(server=server):
            return PendingEventKind.WRITE, server
        case Woke(address=address):
            return PendingEventKind.CLIENT, address
        case ActionPerformed(act=acts.Timeout(target=int(server))) | TimedOut(server=server):
            return PendingEventKind.TIMER, server
        case ActionPerformed(act=acts.SendBatch(target=int(server))):
            return PendingEventKind.BATCH, server
    return None


def do(session: Session, *lines: str) -> None:
    for line in lines:
        session.dispatch(act_from_text(line, session.history.settings.servers))


def session_of_three(**changes: object) -> Session:
    return Session.of_settings(Settings(servers=3, disk_us=(0, 0), **changes))


def test_a_branch_name_identifies_one_of_several_equal_messages() -> None:
    session = session_of_three(latency_us=(10_000, 10_000))
    do(session, "timeout S1", "duplicate RequestVote S1 -> S2")
    rows = [row for row in pending_events(session.moment.state) if row.address == 2 and row.flight]
    session.step()
    session.step_back()
    session.dispatch(choices(rows[1])[2])
    assert session.branch.name == "drop 2nd RequestVote S1 -> S2"


# Split votes


def test_a_vote_can_be_split_without_advancing_the_time() -> None:
    session = Session.of_settings(Settings(servers=5))
    for candidate in (1, 2):
        run_first_event(session, PendingEventKind.TIMER, candidate)
        run_first_event(session, PendingEventKind.WRITE, candidate)
    for candidate, voter in ((1, 3), (2, 4)):
        run_first_event(session, PendingEventKind.ARRIVAL, voter, candidate)
        run_first_event(session, PendingEventKind.WRITE, voter)
        run_first_event(session, PendingEventKind.ARRIVAL, candidate, voter)
    run_first_event(session, PendingEventKind.TIMER, 5)
    run_first_event(session, PendingEventKind.WRITE, 5)
    hosts = session.moment.state.hosts
    assert {host.server.current_term for host in hosts.values()} == {1}
    assert [host.disk.durable.voted_for for host in hosts.values()] == [1, 2, 1, 2, 5]
    roles = [host.server.role for host in hosts.values()]
    assert [sorted(role.granted) for role in roles if isinstance(role, Candidate)] == [
        [1, 3],
        [2, 4],
        [5],
    ]
    assert session.time_us == 0
