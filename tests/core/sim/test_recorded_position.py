"""The whiteboard continues the position of a recording."""

import pytest

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.detour import Detour
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Copy, Request
from raftviz.core.sim.history import Recording
from raftviz.raft.server import role_name


def recording(options: str = "") -> Session:
    text = f"raft 1\ncluster 3 {options}\ntimeout S1\nrun 100ms\nrequest x=1 to S1\nrun 150ms\ncrash S3\n"
    session = Session.of_scenario(parse_scenario(text))
    session.seek_event(len(session.branch) - 1)
    session.history.recording = Recording({}, frozenset(), complete=True)
    return session


def position(session: Session) -> list[object]:
    return [
        (host.status, host.server.persistent, role_name(host.server), host.server.commit_index)
        for host in session.moment.state.hosts.values()
    ]


def test_the_servers_keep_their_logs_roles_and_commits():
    origin = recording()
    assert position(Detour(origin)) == position(origin)


@pytest.mark.parametrize("options", ["", "pre_vote=on check_quorum=on reads=lease"])
def test_a_new_command_does_not_count_as_a_repetition_of_a_recorded_one(options):
    detour = Detour(recording(options))
    for move in (Request("x=2", 1), Copy(1, (2,))):
        detour.dispatch(move)
        detour.finish_move()
    assert detour.moment.state.hosts[1].server.replica.values == {"x": "2"}


def test_a_scenario_cannot_store_the_continuation():
    assert not Detour(recording()).history.is_repeatable
