"""Tests of the search for the next or previous event, condition or time."""

import pytest

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.typed_text import TypedTextError
from raftviz.core.session.event_search import (
    BY_ID,
    EVENT_FILTERS,
    ConditionSearch,
    EventPosition,
    EventSearch,
    PositionSearch,
    TimePosition,
    TimeSearch,
    applies,
    changes_role,
    commits,
    parse_position,
)
from raftviz.core.session.selection import (
    PickedClient,
    PickedEntry,
    PickedLink,
    PickedMessage,
    PickedServer,
    PickedVote,
)
from raftviz.core.session.session import Session
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.files.scenario_files import read_scenario
from raftviz.files.trace_files import open_recording
from raftviz.resources import asset_path


def a_session(**settings: object) -> Session:
    return Session.of_settings(Settings(seed=4, **settings))


def recorded() -> Session:
    return Session.of_scenario(read_scenario("leader-crashes"))


def run(search: PositionSearch) -> None:
    for _ in search.working():
        pass


def to_kind(
    session: Session, kind: str, *, back: bool = False, selected: object = None
) -> PositionSearch:
    wanted = BY_ID[kind].wanted(session, selected)
    search = EventSearch(session, wanted, back=back)
    run(search)
    return search


def until(session: Session, condition: str, *, back: bool = False) -> ConditionSearch:
    servers = len(session.history.start.hosts)
    search = ConditionSearch(session, parse_condition(condition, servers), back=back)
    run(search)
    return search


def holds(session: Session, condition: str, count: int | None = None) -> bool:
    at = session.count if count is None else count
    scene = StateCursor(session.history, session.branch, at)
    return parse_condition(condition, len(scene.hosts)).holds(scene)


class TestKinds:
    def test_a_search_stops_at_every_event_of_its_kind_and_at_no_other_event(self) -> None:
        tests = {"role": changes_role, "commit": commits, "apply": applies}
        for kind, test in tests.items():
            session = recorded()
            wanted = [n for n, record in enumerate(session.branch.records()) if test(record)]
            found = []
            while to_kind(session, kind).found and session.count <= wanted[-1] + 1:
                found.append(session.count - 1)
                if session.count == wanted[-1] + 1:
                    break
            assert found == wanted

    def test_a_backward_search_finds_the_same_events_in_reverse_order(self) -> None:
        session = recorded()
        there, back = [], []
        for _ in range(5):
            to_kind(session, "role")
            there.append(session.count)
        for _ in range(4):
            to_kind(session, "role", back=True)
            back.append(session.count)
        assert back == there[-2::-1]

    def test_a_search_beyond_the_history_continues_the_simulation(self) -> None:
        session = a_session()
        search = to_kind(session, "role")
        assert search.found == session.count == len(session.branch)
        assert search.new == session.count
        assert changes_role(session.branch[session.count - 1])

    def test_an_unsuccessful_search_does_not_move_the_cursor(
        self, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr("raftviz.core.session.event_search.MAX_NEW_EVENTS", 300)
        session = a_session()
        to_kind(session, "role")
        before = session.cursor
        search = to_kind(session, "act")
        assert search.found is None
        assert search.new == 300
        assert session.cursor == before

    def test_an_unsuccessful_backward_search_does_not_move_the_cursor(self) -> None:
        session = a_session()
        to_kind(session, "role")
        before = session.cursor
        assert to_kind(session, "act", back=True).found is None
        assert session.cursor == before

    def test_the_search_finds_an_action(self) -> None:
        session = recorded()
        to_kind(session, "act")
        assert isinstance(session.branch[session.count - 1].event, ActionPerformed)

    def test_the_search_finds_violations_in_both_directions(self) -> None:
        from raftviz.core.properties.properties import ELECTION_SAFETY, Violation

        session = recorded()
        for event in (20, 60):
            found = Violation(ELECTION_SAFETY, 0, event, 0, "broken", frozenset({1}))
            session.checker.violations.append(found)
        to_kind(session, "violation")
        assert session.count == 21
        to_kind(session, "violation")
        assert session.count == 61
        to_kind(session, "violation", back=True)
        assert session.count == 21

    def test_the_search_finds_events_of_the_selected_server_client_or_entry(self) -> None:
        for picked, part in (
            (PickedServer(3), 3),
            (PickedClient(-1), -1),
            (PickedEntry(3, 1, 1), 3),
        ):
            session = recorded()
            for _ in range(4):
                to_kind(session, "selected", selected=picked)
                assert session.branch[session.count - 1].part == part

    def test_the_search_finds_when_the_selected_message_is_sent_and_received(self) -> None:
        session = recorded()
        flight = next(r for r in session.branch.records() if r.flights).flights[0]
        to_kind(session, "selected", selected=PickedMessage(flight.id))
        assert session.count - 1 == flight.cause
        to_kind(session, "selected", selected=PickedMessage(flight.id))
        assert session.branch[session.count - 1].ended == flight.id

    def test_the_search_finds_messages_between_the_two_servers_of_a_link_or_vote(self) -> None:
        for picked in (PickedLink(2, 4), PickedVote(2, 4, 1)):
            session = recorded()
            to_kind(session, "selected", selected=picked)
            event = session.branch[session.count - 1].event
            assert {event.flight.source, event.flight.target} == {2, 4}

    def test_each_event_filter_has_a_unique_id_and_a_title(self) -> None:
        assert len({kind.id for kind in EVENT_FILTERS}) == len(EVENT_FILTERS)
        assert all(kind.title for kind in EVENT_FILTERS)


class TestConditions:
    def test_the_search_stops_when_the_condition_becomes_true(self) -> None:
        session = recorded()
        until(session, "leader.term >= 2")
        assert holds(session, "leader.term >= 2")
        assert not holds(session, "leader.term >= 2", session.count - 1)

    @pytest.mark.slow
    def test_a_condition_that_is_true_must_first_become_false(self) -> None:
        session = recorded()
        until(session, "any_leader")
        first = session.count
        until(session, "any_leader")
        assert session.count > first
        assert any(not holds(session, "any_leader", n) for n in range(first, session.count))

    def test_a_backward_search_stops_where_the_condition_last_became_true(self) -> None:
        session = recorded()
        until(session, "any_leader")
        first = session.count
        until(session, "any_leader")
        second = session.count
        session.go_to_end()
        until(session, "any_leader", back=True)
        assert session.count == second
        until(session, "any_leader", back=True)
        assert session.count == first

    def test_a_backward_search_finds_a_condition_that_is_true_at_the_start(self) -> None:
        session = recorded()
        session.seek_event(200)
        search = until(session, "followers >= 1", back=True)
        assert search.found == 0
        assert session.count == 0

    def test_a_condition_that_never_becomes_true_does_not_move_the_cursor(
        self, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr("raftviz.core.session.event_search.MAX_NEW_EVENTS", 200)
        session = recorded()
        session.seek_event(100)
        before = session.cursor
        search = until(session, "term >= 99")
        assert search.found is None
        assert not search.held_at_start
        assert session.cursor == before
        assert until(session, "term >= 99", back=True).found is None
        assert session.cursor == before

    def test_the_simulation_continues_until_the_condition_is_true(self) -> None:
        session = a_session()
        search = until(session, "any_leader")
        assert search.new
        assert holds(session, "any_leader")

    def test_a_state_cursor_returns_the_same_states_as_the_history(self) -> None:
        session = recorded()
        branch, history = session.branch, session.history
        scenes = StateCursor(history, branch, 0)
        order = [*range(len(branch) + 1), *range(len(branch), -1, -1), 7, 200, 3]
        for count in order:
            scene, state = scenes.at(count), history.state_at(branch, count)
            assert scene.hosts == state.hosts
            assert scene.clients == state.clients
            assert scene.network == state.network
            assert scene.time_us == state.time_us
            if count % 40 == 0:
                assert scene.flights == state.flights


class TestPositions:
    @pytest.mark.parametrize(
        ("text", "position"),
        [
            ("1284.2ms", TimePosition(1_284_200)),
            ("1.2 s", TimePosition(1_200_000)),
            ("1 284.20", TimePosition(1_284_200)),
            ("1,284.2 ms", TimePosition(1_284_200)),
            ("250us", TimePosition(250)),
            ("2min", TimePosition(120_000_000)),
            ("0", TimePosition(0)),
            ("0,9 s", TimePosition(900_000)),
            ("0,900 s", TimePosition(900_000)),
            ("#412", EventPosition(411)),
            ("# 1,412", EventPosition(1411)),
            ("Event 1,412", EventPosition(1411)),
        ],
    )
    def test_the_parser_accepts_times_and_event_numbers_in_several_formats(
        self, text: str, position: object
    ) -> None:
        assert parse_position(text) == position

    @pytest.mark.parametrize(
        "text", ["", "soon", "1,500 s", "-3ms", "3 parsecs", "#", "#0", "1e99", "9" * 40]
    )
    def test_an_invalid_position_causes_an_error_message(self, text: str) -> None:
        with pytest.raises(TypedTextError, match=r"\.$"):
            parse_position(text)

    def test_going_to_a_future_time_continues_the_simulation(self) -> None:
        session = a_session()
        search = TimeSearch(session, ms(900))
        run(search)
        assert session.time_us == ms(900)
        assert session.at_end
        assert search.found == session.count > 0

    def test_going_to_an_earlier_time_simulates_no_events(self) -> None:
        session = recorded()
        session.go_to_end()
        count = len(session.branch)
        run(TimeSearch(session, ms(300)))
        assert session.time_us == ms(300)
        assert len(session.branch) == count


class TestOnARecording:
    def test_a_search_in_a_recording_stops_at_its_end(self) -> None:
        session = open_recording(str(asset_path("traces") / "two-leaders.jsonl"))
        to_kind(session, "violation")
        assert session.count == session.checker.violations[0].event + 1
        session.go_to_end()
        before = session.cursor
        search = to_kind(session, "role")
        assert search.found is None
        assert not search.new
        assert session.cursor == before

    def test_a_time_after_the_end_of_a_recording_is_not_found(self) -> None:
        session = open_recording(str(asset_path("traces") / "two-leaders.jsonl"))
        search = TimeSearch(session, ms(90_000))
        run(search)
        assert search.found is None


class TestEventsAtTheSameTime:
    def test_events_at_the_same_time_are_separate_steps_with_numbers(self) -> None:
        session = a_session(servers=3, latency_us=(ms(5), ms(5)), disk_us=(0, 0))
        for server in (1, 2, 3):
            session.dispatch(act_from_text(f"timeout S{server}", 3))
        for _ in range(20):
            session.step()
        seen = []
        session.go_to_start()
        while not session.at_end:
            session.step()
            instant = session.at_this_instant
            seen.append((session.time_us, instant.place, instant.all))
        several = [position for position in seen if position[2] > 1]
        assert several
        for time_us, place, of in several:
            same = [position for position in seen if position[0] == time_us]
            assert [position[1] for position in same] == list(range(1, len(same) + 1))
            assert of == len(same)
            assert place <= of

    def test_the_session_knows_if_more_events_follow_at_the_same_time(self) -> None:
        session = a_session(servers=3, latency_us=(ms(5), ms(5)), disk_us=(0, 0))
        session.dispatch(acts.Timeout(1))
        session.step()
        assert session.at_this_instant.more  # the other request arrives at the same time
        session.step()
        assert session.at_this_instant.place == 2

    def test_a_new_session_has_no_events_at_the_displayed_time(self) -> None:
        instant = a_session().at_this_instant
        assert (instant.place, instant.all, instant.more) == (0, 0, False)
