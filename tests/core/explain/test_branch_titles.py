"""What the window calls a branch."""

import pytest

from raftviz.core.explain.history.branch_titles import branch_title
from raftviz.core.session.undo import Edit
from raftviz.core.sim.actions.action import MessageSelector
from raftviz.core.sim.actions.types import Crash, Drop, Partition, Request
from tests.core.session.sample_runs import ELECTED, played


def title(session):
    return branch_title(session.history, session.branch)


def forked(session, act, time_us=100_000):
    session.switch_to_branch(session.history.root)
    session.seek(time_us)
    session.dispatch(act)
    return session


@pytest.mark.parametrize(
    ("act", "words"),
    [
        (Crash(2), "S2 crashes"),
        (Request("x=1"), "A client sends x=1 to S1"),
        (Partition(((1, 2), (3, 4, 5))), "Separate S1 and S2 from S3, S4 and S5"),
    ],
)
def test_a_branch_is_called_by_its_number_and_its_first_action(act, words):
    assert title(forked(played(ELECTED), act)) == f"2 · {words}"


def test_a_dropped_message_is_named_in_plain_words():
    session = played(ELECTED)
    session.seek(10_000)
    session.dispatch(Drop(MessageSelector("RequestVote", 1, 2)))
    assert title(session).endswith("is lost")
    assert session.branch.name.startswith("drop ")


def test_a_request_without_a_leader_has_a_title():
    assert "x=1" in title(forked(played(ELECTED), Request("x=1"), 1_000))


def test_the_number_tells_equal_actions_apart():
    session = forked(forked(played(ELECTED), Crash(2)), Crash(2))
    assert (title(session), session.branch.name) == ("3 · S2 crashes", "crash S2 2")


def test_a_given_name_stays():
    session = played(ELECTED)
    assert title(session) == "As it was"
    session.open_branch("my idea")
    session.dispatch(Crash(2))
    assert title(session) == "my idea"


def test_a_new_branch_gets_its_title_from_the_first_action_that_was_not_undone():
    session = played(ELECTED)
    edits: list[Edit] = []
    session.on_edit = edits.append
    session.open_branch()
    assert title(session) == "2 · new branch"
    session.dispatch(Crash(2))
    assert title(session) == "2 · S2 crashes"
    edits[-1].undo()
    session.dispatch(Crash(3))
    assert title(session) == "2 · S3 crashes"
