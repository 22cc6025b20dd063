"""Changing several members at once in the window."""

import pytest

from raftviz.ui.stage.ring.members_dialog import MembersDialog
from tests.core.sim.whiteboards import COMMITTED, WRITTEN, board, server
from tests.ui.stage.logs.whiteboard_clicks import click, thing

pytestmark = pytest.mark.slow


def toggled(person, *servers):
    thing(person, "Change membership…").press()
    dialog = next(found for found in person.window.findChildren(MembersDialog) if found.isVisible())
    for number in servers:
        dialog.boxes[number].click()
    return dialog


def change(person, *servers):
    toggled(person, *servers).confirm.click()
    person.return_to_window()
    person.wait(5)


def test_buttons_lead_a_cluster_that_grows_to_seven_into_joint_consensus(shared_window):
    person = shared_window.open(board(COMMITTED))
    change(person, 6, 7)
    for what in ("its log up to entry 2", "entry 3"):
        thing(person, f"S1 copies {what} to S2, S3, S4, S5, S6 and S7").press()
        person.window.controller.finish_move()
    assert server(person.session, 7).log.configuration.outgoing == (1, 2, 3, 4, 5)


def test_the_slot_that_commits_the_joint_entry_does_not_copy_the_next_one(shared_window):
    person = shared_window.open(board(COMMITTED))
    change(person, 4, 5)
    click(person, "S1 copies entry 2 to S2", "S1 copies entry 2 to S3")
    assert [server(person.session, number).log.last_index for number in (1, 3)] == [3, 2]


def test_one_undo_removes_all_new_servers(shared_window):
    person = shared_window.open(board(COMMITTED))
    change(person, 6, 7)
    person.window.command_actions["undo"].trigger()
    assert len(person.state.hosts) == 5


@pytest.mark.parametrize(
    ("servers", "words"), [((1, 2, 3, 4, 5), "at least one voter"), ((7,), "choose S6 first")]
)
def test_an_impossible_choice_says_why(shared_window, servers, words):
    dialog = toggled(shared_window.open(board(COMMITTED)), *servers)
    assert words in dialog.plan_label.text()
    assert not dialog.confirm.isEnabled()
    dialog.reject()


@pytest.mark.parametrize(("moves", "words"), [("", "Only a leader"), (WRITTEN, "has to commit")])
def test_a_cluster_that_is_not_ready_says_why_and_records_nothing(shared_window, moves, words):
    person = shared_window.open(board(moves))
    events = len(person.session.branch)
    thing(person, "Change membership…").press()
    assert words in person.status
    assert len(person.session.branch) == events
