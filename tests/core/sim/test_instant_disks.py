"""The window's new clusters save at once, but a user can still interrupt a write."""

import attrs
import pytest

from raftviz.core.offers.mishaps import failing_moves
from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.events import Wrote
from raftviz.core.sim.links.reach import Mishap
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.files.startup_document import FIRST_CLUSTER
from tests.core.sim.whiteboards import board, logs, play, server

BOOKED = 'elect S1 with S2 S3; request "book Ann" to S1'
HELD = f"{BOOKED}; copy S1 -> S2 but hold write"


def new_board(moves, **changes):
    return play(Session.of_whiteboard(attrs.evolve(FIRST_CLUSTER, **changes)), moves)


def offers_to_hold(session, move):
    return Mishap.HOLD_WRITE in {failing.mishap for failing in failing_moves(move, session.moment)}


@pytest.mark.parametrize(("action", "is_delayed"), [("", False), ("disk 2ms", True)])
def test_only_the_setting_for_disks_delays_a_write(action, is_delayed):
    session = play(Session.of_settings(FIRST_CLUSTER), action)
    session.advance_to(ms(300))
    assert any(isinstance(record.event, Wrote) for record in session.branch.records()) == is_delayed


@pytest.mark.parametrize(
    ("moves", "expected"),
    [
        ("", "1 1 - - -"),
        ("crash S2", "1 - - - -"),
        ("tear S2; restart S2", "1 - - - -"),
        ("finish-write S2; crash S2", "1 1 - - -"),
        ("copy S1 -> S2; crash S2", "1 1 - - -"),
    ],
)
def test_a_crash_loses_an_entry_only_while_its_write_is_held(moves, expected):
    assert logs(new_board(f"{HELD}; {moves}")) == expected


def test_the_response_waits_for_a_held_write():
    session = new_board(f"{HELD}; copy S1 -> S3")
    assert server(session, 1).commit_index == 0
    assert server(play(session, "finish-write S2"), 1).commit_index == 1


def test_a_server_with_two_writes_stops_between_them():
    moves = "elect S1 with S2 but hold write; crash S2; restart S2"
    voter = server(new_board(moves, variants=("vote_saved_before_term",)), 2)
    assert (voter.current_term, voter.voted_for) == (0, 1)


@pytest.mark.parametrize(("answer", "vote"), [("no", 0), ("yes", 1)])
def test_a_server_that_responds_too_early_can_crash_before_saving(answer, vote):
    world = World.aside(new_board("elect S1 with S2 but hold request").moment)
    perform(world, act_from_text(f"decide RequestVote S1 -> S2 with save {answer}", 5))
    perform(world, acts.Crash(2))
    assert world.hosts[2].disk.durable.voted_for == vote


def test_holding_is_offered_only_if_the_receiver_writes():
    session = new_board(f"{BOOKED}; copy S1 -> S2")
    assert [offers_to_hold(session, acts.Copy(1, (to,))) for to in (2, 3)] == [False, True]


def test_holding_is_not_offered_where_it_is_refused():
    assert not offers_to_hold(board("elect S1", "5 disk=0"), acts.ReachVoters(1, (2,)))
