"""Tests of the condition ``ticket_is_lost``."""

import pytest

from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.runner import ScenarioRunner

START = """raft 1
cluster 3 machine=seats no_op=off
variant no_log_check
whiteboard on
elect S1 with S2
request book Ann to S1
"""
RIVAL = "elect S3; elect S3 with S2; request book Bob to S3"


@pytest.mark.parametrize(
    ("moves", "is_lost"),
    [
        (f"copy S1 -> S2; {RIVAL}; copy S3 -> S2 but lose response", True),
        ("copy S1 -> S2; elect S3; elect S3 with S2", True),
        ("copy S1 -> S2; elect S2 with S3", False),
        (f"copy S1 -> S2 but lose result; {RIVAL}; copy S3 -> S1 S2", False),
        (f"copy S1 -> S2; crash S1; restart S1; {RIVAL}; copy S3 -> S1 S2 but lose response", True),
        (f"copy S1 -> S2; {RIVAL}; copy S3 -> S2 but lose result", True),
        (f"copy S1 -> S2; crash S1; {RIVAL}; copy S3 -> S2; crash S3", True),
    ],
    ids=[
        "one copy deleted",
        "leader without it",
        "leader with it",
        "no ticket",
        "no copy left",
        "another entry applied",
        "two tickets",
    ],
)
def test_a_ticket_is_lost_if_its_booking_is_gone_or_replaced(moves: str, is_lost: bool) -> None:
    lines = f"{moves}; expect ticket_is_lost == {is_lost}".replace("; ", "\n")
    runner = ScenarioRunner(parse_scenario(START + lines))
    runner.watch(Checker(runner.history))
    runner.play()
    assert runner.failures == []
