"""Tests of the moment from which an election is repeated."""

import pytest

from raftviz.core.explain.findings.election_start import election_start, is_win, leader_at, win_of
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import ms


def end_of(text: str) -> Moment:
    session = Session.of_scenario(parse_scenario(f"raft 1\ncluster 5 seed=7\n{text}"))
    session.go_to_end()
    return session.moment


@pytest.mark.parametrize(
    ("text", "start_ms"),
    [
        ("run 1s", 0),
        ("at 20ms crash S1\nrun 1s", 20),
        ("at 600ms crash leader\nat 650ms request x=1\nrun 1s", 600),
        ("at 600ms pause leader\nat 1500ms loss 1%\nrun 10ms", 600),
        ("at 600ms partition S1 | S2 | S3 | S4 | S5\nat 2s heal\nrun 1s", 2_000),
    ],
)
def test_an_election_starts_after_the_last_action_that_could_decide_it(text, start_ms) -> None:
    moment = end_of(text)
    win = win_of(moment, leader_at(moment))
    assert is_win(moment.branch[win])
    assert election_start(moment, win).time_us == ms(start_ms)


def test_after_lost_heartbeats_an_election_starts_at_the_last_one_that_arrived() -> None:
    moment = end_of("until leader\nloss 50%\nuntil leader.term >= 3 within 60s\n")
    win = win_of(moment, leader_at(moment))
    start = election_start(moment, win)
    sender = moment.branch[start.count - 1]
    assert leader_at(Moment(moment.history, moment.branch, start.count, sender.time_us))
    assert sender.flights
    assert start.count < win


def test_a_follower_has_no_win() -> None:
    moment = end_of("run 1s")
    assert win_of(moment, leader_at(moment) % 5 + 1) is None
