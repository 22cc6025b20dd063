"""Tests of sessions whose cluster uses rules that the user wrote."""

from types import SimpleNamespace

import pytest

from raftviz.core.session import branch_simulator
from raftviz.core.session.auto_speed import EventLookahead
from raftviz.core.session.session import Session
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.fault_reasons import PANIC
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.files.session_writer import SessionWriter, UnwritableError, outline_of
from raftviz.raft.log import Log
from raftviz.raft.server import Leader


def refuse(voted_for: int, candidate_id: int) -> bool:
    return False


def has_leader(session: Session) -> bool:
    hosts = session.moment.state.hosts.values()
    return any(isinstance(host.server.role, Leader) for host in hosts)


def test_new_rules_apply_only_to_new_events() -> None:
    session = Session.of_settings(Settings(seed=4))
    session.set_own_rules({"may_vote": refuse})
    session.advance_to(ms(1000))
    assert not has_leader(session)
    before = list(session.branch.records())
    session.set_own_rules({})
    session.advance_to(ms(3000))
    assert has_leader(session)
    assert list(session.branch.records(0, len(before))) == before


def test_the_rules_apply_to_all_branches() -> None:
    session = Session.of_settings(Settings(seed=4))
    session.set_own_rules({"may_vote": refuse})
    session.advance_to(ms(100))
    session.seek(ms(50))
    session.open_branch("other")
    session.advance_to(ms(1000))
    assert not has_leader(session)
    session.set_own_rules({})
    for branch in session.history.branches:
        session.switch_to_branch(branch)
        session.advance_to(ms(3000))
        assert has_leader(session)


def test_predicted_events_are_outdated_after_a_change_of_the_rules() -> None:
    session = Session.of_settings(Settings(seed=4))
    events = EventLookahead(session, 0)
    assert events.read(ms(500)) is not None
    assert events.are_current()
    session.set_own_rules({"may_vote": refuse})
    assert not events.are_current()


def test_slow_rules_do_not_block_the_window(monkeypatch: pytest.MonkeyPatch) -> None:
    calls = []
    clock = SimpleNamespace(monotonic=lambda: 60.0 * len(calls))
    monkeypatch.setattr(branch_simulator, "time", clock)

    def slow(voted_for: int, candidate_id: int) -> bool:
        calls.append(candidate_id)
        return False

    session = Session.of_settings(Settings(seed=4))
    session.set_own_rules({"may_vote": slow})
    assert not session.advance_to(ms(60_000))
    assert 0 < session.time_us < ms(60_000)
    assert len(calls) == 1


def test_a_rule_that_causes_an_error_in_the_algorithm_stops_the_server() -> None:
    def raises(log: Log, entries: tuple[object, ...]) -> Log:
        raise ValueError("the entries have a gap")

    session = Session.of_settings(Settings(seed=4, requests_us=ms(50)))
    session.set_own_rules({"merge_entries": raises})
    session.advance_to(ms(1000))
    reasons = {because.reason for record in session.branch.records() for because in record.because}
    assert PANIC in reasons
    assert not any(isinstance(record.event, ActionPerformed) for record in session.branch.records())


def test_a_session_that_uses_code_of_the_user_cannot_be_saved() -> None:
    session = Session.of_settings(Settings(seed=4))
    session.set_own_rules({"may_vote": refuse})
    session.advance_to(ms(100))
    session.set_own_rules({})
    with pytest.raises(UnwritableError):
        SessionWriter(session.history).write(outline_of(session))
