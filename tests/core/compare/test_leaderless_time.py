"""The time without a leader in a branch."""

import pytest

from raftviz.core.compare.leaderless_time import LeaderlessTime
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms


def session_with_leader() -> tuple[Session, int]:
    session = Session.of_settings(Settings(seed=4))
    while not any(host.server.leader_id == host.id for host in session.moment.state.hosts.values()):
        session.step()
    leader = next(
        host.server.leader_id
        for host in session.moment.state.hosts.values()
        if host.server.leader_id
    )
    return session, leader


def lost_us(session: Session, start_us: int, end_us: int) -> int:
    return LeaderlessTime(session.history, session.branch).between(start_us, end_us)


def test_the_time_before_the_first_leader_counts():
    session, _ = session_with_leader()
    now = session.moment.time_us
    assert lost_us(session, 0, now) == now


@pytest.mark.parametrize("act", [acts.Crash, lambda leader: acts.Partition(((leader,),))])
def test_a_leader_that_crashes_or_is_isolated_is_lost(act):
    session, leader = session_with_leader()
    session.dispatch(act(leader))
    start = session.moment.time_us
    session.advance_to(start + ms(30))
    assert lost_us(session, start, start + ms(30)) == ms(30)


def test_a_running_leader_is_no_lost_time():
    session, _ = session_with_leader()
    start = session.moment.time_us
    session.advance_to(start + ms(100))
    assert lost_us(session, start, start + ms(100)) == 0
