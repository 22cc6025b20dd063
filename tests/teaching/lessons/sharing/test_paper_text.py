"""Texts for paper keep their meaning, but not the instructions for the window."""

import pytest

from raftviz.teaching.lessons.sharing.paper_text import on_paper

COMMANDS = {"T": "Time out", "K": "Crash"}


@pytest.mark.parametrize(
    ("text", "printed"),
    [
        ("Crash S1: click S1, then press K.", "Crash S1."),
        ("Click S1 and press T.", "Let S1 time out."),
        ("Click the leader, then “Crash”.", "Crash the leader."),
        ("Click S1, then *Wipe the disk*.", "Use “Wipe the disk” on S1."),
        ("Click [S1](server:S1) and press `Shift+X` to isolate it.", "Isolate S1."),
        ("Press H to repair the network. Then press Space.", "Repair the network."),
        ("Click S1, then “Time out” (T) twice.", "Let S1 time out twice."),
        ("Only *Time out* (`T`) starts elections.", "Only *Time out* starts elections."),
        ("Click “Heal” (H), and play until S2 leads.", "Heal, and wait until S2 leads."),
        ("Press Space, and wait until S2 votes.", "Wait until S2 votes."),
        ("Crash S1 with `K`, and play until S2 leads.", "Crash S1, and wait until S2 leads."),
        ("S1 leads. Click the button\n*Sessions*.\n\nS2 follows.", "S1 leads. \n\nS2 follows."),
        ("Only `T` starts elections.", "Only the command “Time out” starts elections."),
    ],
)
def test_an_instruction_is_replaced_by_its_purpose(text: str, printed: str) -> None:
    assert on_paper(text, COMMANDS) == printed


@pytest.mark.parametrize(
    "text",
    [
        "Terms play a role. The servers select a [leader](word:leader), and `x` is 1.5.",
        "Code:\n\n```python\npress(K)  # click.\n```",
        "1. C1 sends x=2.\n2. C2 reads x.\n\n| a | b |\n|---|---|\n| 1 | 2 |",
    ],
)
def test_other_text_stays(text: str) -> None:
    assert on_paper(text, COMMANDS) == text
