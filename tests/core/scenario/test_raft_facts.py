"""Conditions about who can win or commit, and about single entries."""

import pytest

from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.session.state_cursor import StateCursor
from raftviz.system.input_errors import ScriptError


def logs(*terms: str) -> str:
    return "".join(f"server S{at} term=4 log={log}\n" for at, log in enumerate(terms, 1))


FIGURE_8C = logs("1,2,4", "1,2", "1,2", "1", "1,3")
FIGURE_8E = logs("1,2,4", "1,2,4", "1,2,4", "1", "1,3")
LEADS = "timeout S1\nrun 100ms\n"
SPLIT = LEADS + "partition S1 S2 | S3 S4 S5\nrequest x=1 to S1\nrun 50ms\n"
ELECTED = FIGURE_8C + "timeout S1\nuntil any_leader within 1s\n"


@pytest.mark.parametrize(
    ("scenario", "condition"),
    [
        (FIGURE_8C, "can_win(S5) and can_win(S2) and not can_win(S4)"),
        (FIGURE_8C + "crash S4\n", "not can_win(S2) and not can_win(S4) and can_win(S5)"),
        (FIGURE_8C, "would_vote(S2, S5) and not would_vote(S1, S5)"),
        (
            FIGURE_8C + "partition S2 | S1 S3 S4 S5\n",
            "up_to_date(S5, S2) and not would_vote(S2, S5)",
        ),
        (FIGURE_8C, "entry(S1, 2).on_majority and entry(S1, 2).can_be_lost"),
        (FIGURE_8E, "entry(S1, 2).copies == 3 and not entry(S1, 2).can_be_lost"),
        (FIGURE_8C, "entry(S5, 2).term == 3 and entry(S5, 2).server == S5 and not entry(S4, 2)"),
        (ELECTED, "entry(S5, 2).conflicts and not entry(S2, 2).conflicts"),
        (ELECTED, "prev_index(S4) == 3 and next_index(S4) == 4"),
        (
            LEADS + "request x=1 to S1 from C1\nwake C1\nrun 99ms\n",
            "entry(S1, 3).is_repeated and not entry(S1, 2).is_repeated",
        ),
        (LEADS + "request x=1 to S1\nrun 99ms\n", 'received("ok") and not received("1")'),
        (LEADS, "can_commit(S1) and not can_commit(S2)"),
        (SPLIT, "not can_commit(S1) and not reaches_majority(S1) and reaches_majority(S3)"),
        (
            SPLIT,
            "entry(S2, S2.last_log_index).on_disk and entry(S2, S2.last_log_index).can_be_lost",
        ),
        (SPLIT, "not entry(S2, S2.last_log_index).is_committed"),
        (LEADS + "request x=1 to S1\nrun 99ms\n", "entry(S2, S2.last_log_index).is_committed"),
    ],
)
def test_a_fact_follows_from_the_state(scenario: str, condition: str) -> None:
    session = Session.of_scenario(parse_scenario(f"raft 1\ncluster 5 seed=1\n{scenario}"))
    scene = StateCursor(session.history, session.branch, len(session.branch))
    assert parse_condition(condition, 5).holds(scene)


@pytest.mark.parametrize(
    "text",
    ["it.term > 1", "entry(S1, 1).role", "up(entry(S1, 1))", "entry(S1, 1) == 3", "S1.index"],
)
def test_an_entry_is_neither_a_server_nor_a_number(text: str) -> None:
    with pytest.raises(ScriptError):
        parse_condition(text, 5)
