"""The card of a new server and *Selection* name the same members."""

from raftviz.core.session.milestone_index import moment_after
from raftviz.raft.reasons import INSTALL
from raftviz.ui.panels.selection.model import inspect_server
from raftviz.ui.stage.model.detail_words import NO_MEMBERS, member_wordings
from tests.core.sim.whiteboards import COMMITTED, board

ADDING = f"{COMMITTED}; compact S1; members S1 S2 S3 S4"


def on_card_and_in_selection(moment):
    card = member_wordings(moment, moment.state.hosts[4], moment.history.cluster)[0]
    (row,) = (row for row in inspect_server(moment, 4).rows if row.title == "voters")
    return card, str(row.text)


def test_a_new_server_knows_of_no_members():
    assert on_card_and_in_selection(board(ADDING, "4 members=3").moment) == (NO_MEMBERS,) * 2


def test_a_snapshot_tells_a_new_server_the_first_members():
    session = board(f"{ADDING}; copy S1 -> S4", "4 members=3")
    (number,) = (at for at in range(session.count) if session.branch[at].has(INSTALL))
    installed = moment_after(session.moment, number + 1)
    assert on_card_and_in_selection(installed) == ("members: S1 S2 S3", "S1, S2 and S3")
