"""A remark beside a typed log can say that its server is down, leads, or has a term."""

import pytest

from raftviz.core.analysis.position_text import UNREAD_CRASH, position_text, read_position


@pytest.mark.parametrize(
    "row",
    [
        "S1: 1 2 (crashed, was the leader)",
        "S1: 1 2 (was the leader, now down)",
        "S1: 1 2 (old leader; CRASHED)",
        "S1: 1 2 (was leader in term 2 but has crashed)",
        "S1: 1 2 (crashed after writing entry 2)",
        "S1: 1 2 (crashed and has not restarted)",
        "S1: 1 2 (crashed, will restart later)",
        "S1: 1 2 (the old leader, which has crashed)",
        "S1: 1 2 (voted for S2, S1 is offline)",
        "S1: 1 2 (crashed) (was the leader)",
        "S1: 1 2 (was the leader) (crashed)",
        "S1: 1 2 (stopped)",
        "S1: 1 2 [down - disk is fine]",
        "S1: 1 2 <- crashed a moment ago",
        "S1: 1 2  # crashed (was the leader)",
        "S1: 1 2 crashed, was the leader",
        "S1: 1 2 — former leader, dead",
        "S1 (crashed, was the leader): 1 2",
        "S1 (crashed, was the leader):\n1 2",
        "1. S1: 1 2 (crashed, was the leader)",
    ],
)
def test_a_crash_in_a_longer_remark_is_read(row):
    position = read_position(f"{row}\nS2: 1")
    assert (position_text(position), position.doubts) == ("S1: 1 2 (down)\nS2: 1", ())


@pytest.mark.parametrize(
    "text",
    [
        "1 2 (crashed, was the leader) | 1",
        "S1: 1 2 (crashed; was the leader); S2: 1",
        'Server,Log,Status\nS1,1 2,"crashed, was the leader"\nS2,1,up',
        "Server;1;2;Remark\nS1;1;2;crashed, was the leader\nS2;1;;slow",
        "S1: (1,1,put) (2,2,del) (crashed, was the leader)\nS2: (1,1,put)",
        "S1 (crashed, was the leader)\nIndex 1 2\nTerm 1 2\nS2\nIndex 1\nTerm 1",
    ],
)
def test_a_remark_counts_in_each_notation(text):
    assert position_text(read_position(text)) == "S1: 1 2 (down)\nS2: 1"


@pytest.mark.parametrize(
    ("text", "notes"),
    [
        ("S1: 1 2 (crashed, was the leader)\nS2: 1\nS1 is down", "down"),
        ("Leader: 1 2 # leader, cut off from the others\nFollower: 1", "leader"),
    ],
)
def test_a_remark_can_repeat_a_fact(text, notes):
    assert position_text(read_position(text)) == f"S1: 1 2 ({notes})\nS2: 1"


def test_only_the_rest_of_the_remark_is_listed_as_unread():
    position = read_position("S1: 1 2 (crashed, was the leader)\nS2: 1 2\nS3: 1")
    assert position.unread == ("was the leader",)


@pytest.mark.parametrize(
    ("remark", "notes"),
    [
        ("leader, has just been elected", " (leader)"),
        ("leader of term 3, cut off from S2", " (leader, term 3)"),
        ("term 4, has lost two elections", " (term 4)"),
        ("was a candidate, now the leader", " (leader)"),
        ("leader, but has been deposed", ""),
        ("was candidate and leader", ""),
    ],
)
def test_a_remark_gives_only_the_present_role_and_term(remark, notes):
    assert position_text(read_position(f"S1: 1 2 ({remark})\nS2: 1")) == f"S1: 1 2{notes}\nS2: 1"


@pytest.mark.parametrize(
    "rest",
    [
        "(crashed, and has restarted since)",
        "(crashed in term 2 and came back)",
        "(was down for a while)",
        "(crashed; restarted)",
        "(the leader crashed before sending more)",
        "(has never crashed)",
        "(S2 wrote these and crashed)",
        "(copied from S2, which has crashed)",
        "(failed to get a majority)",
        "\nThe second server has crashed by now.",
    ],
)
def test_a_doubtful_crash_is_pointed_out_instead_of_guessed(rest):
    position = read_position(f"S2: 1\nS1: 1 2 {rest}")
    assert (position.down, position.doubts) == (frozenset(), (UNREAD_CRASH,))


def test_two_numbers_and_a_word_are_a_log_with_a_remark():
    position = read_position("S1: (1, 2, slow)\nS2: (1, 1, fast)\nS3: (1, 1, slow)")

    assert position.logs == {1: (1, 2), 2: (1, 1), 3: (1, 1)}


def test_a_crash_that_is_read_is_not_listed_as_ignored():
    assert read_position("S1: 1 2 (offline since term 1)\nS2: 1").unread == ("since term 1",)
