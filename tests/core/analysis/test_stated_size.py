"""If ignored text contradicts the number of logs, no answer depends on this number."""

import pytest

from raftviz.core.analysis.answers import answers_about
from raftviz.core.analysis.position_text import read_position
from raftviz.system.generators import result_of
from tests.cli.command_line import raftviz

LOGS = "S1: 1 2 (leader)\nS2: 1 2\nS3: 1"
LEADER_ALONE = "leader for term 3: [1, 3]\nmatchIndex: [1, 0]"


def answers(text):
    return result_of(answers_about(read_position(text))).as_json()


@pytest.mark.parametrize(
    "text",
    [
        LEADER_ALONE,
        "S1: 1 2 (leader)\nnextIndex[2] = 2",
        "S1: 1 2 2 (leader)\nS2: 1 2\nmatchIndex: [2, 1]",
        f"{LOGS}\nnextIndex = [3, 2, 1, 1]",
        f"{LOGS}\nmatchIndex = {{S2: 2, S5: 0}}",
        f"Consider a five-node cluster.\n{LOGS}",
        f"These are the logs of 3 of the 5 servers.\n{LOGS}",
        f"This exercise has a cluster of two servers.\n{LOGS}",
        f"The leader sends heartbeats to its four followers.\n{LOGS}",
        f"In this exercise, a majority is 3.\n{LOGS}",
        f"{LOGS}\nThe other servers are not shown.",
        f"{LOGS}\nCan S5 win the next election?",
        f"{LOGS}\nThe election was won with 4 votes.",
        f"The system tolerates two failures.\n{LOGS}",
        "A: 1\nB: 1\nC: 1\nD and E have not responded yet.",
        f"{LOGS} (votedFor=S4)",
    ],
)
def test_a_contradicted_size_leaves_all_answers_unknown(text):
    found = answers(text)
    losses = {entry["can_be_lost"] for entry in found["entries"]}
    assert (found["can_occur"], found["can_win"], losses) == (None, None, {None})


@pytest.mark.parametrize(
    "line",
    [
        "matchIndex: [2, 1]",
        "matchIndex: [2, 2, 1]",
        "Consider a three-node cluster.",
        "Only two servers have the last entry.",
        "Suppose that in term 7 server S2 times out.",
        "What happens if S4 joins the cluster?",
        "Can the leader commit an entry with N = 4?",
    ],
)
def test_text_that_agrees_with_the_size_keeps_the_answers(line):
    assert answers(f"{LOGS}\n{line}")["can_win"] == ["S1", "S2"]


def test_falling_terms_cannot_occur_in_a_cluster_of_any_size():
    assert answers("Consider a five-node cluster.\nS1: 1 3 2")["can_occur"] is False


def test_the_terminal_gives_no_verdict():
    output = raftviz("analyze", LEADER_ALONE).output
    assert "safe" not in output
    assert "Nobody" not in output
