"""What both forms of the logs mark: knowledge, committed entries, the subject and harm."""

import attrs
import pytest

from raftviz.core.explain.subject import NO_SUBJECT, SentenceSubject
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.moves import last_move
from raftviz.core.session.selection import PickedEntry
from raftviz.core.sim.details import LEVELS
from raftviz.core.sim.secrecy import Secrecy
from raftviz.raft.log import Command, Entry, Log
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.logs.forms import grid_of, pieces_of
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.layout import LogsRoom
from raftviz.ui.stage.logs.model import logs_table
from raftviz.ui.stage.logs.pieces import BandLook, CapsuleLook, CommitLook, SignLook, TextLook
from raftviz.ui.stage.logs.scene import answer_marks
from raftviz.ui.stage.logs.tile_marks import is_repeated
from raftviz.ui.stage.logs.whiteboard.model import figure_table, whiteboard_table
from raftviz.ui.stage.model.frame import still_frame
from tests.core.sim.whiteboards import COMMITTED, FIGURE_8_C, board
from tests.core.sim.worlds import a_world
from tests.ui.stage.logs.tables import moments, now, pieces, repair, starting_with, table_at

ELECTED = f"{COMMITTED}; elect S5; elect S5 with S3 S4"
REPLACED = f"{ELECTED}; request x=B to S5; copy S5 -> S3 S4"
BUG = "5\nvariant no_log_check"

both_forms = pytest.mark.parametrize("form", [logs_table, whiteboard_table])


def drawn(table, kind):
    shown = pieces_of(table, grid_of(table, LogsRoom(900, 500)))
    return [piece for piece in shown if isinstance(piece.look, kind)]


def after(form, moves, cluster="5"):
    session = board(moves, cluster)
    return form(still_frame(session.moment, session.violations).state, NO_SUBJECT)


def words(table, kind):
    return [piece.look.lines[0] for piece in drawn(table, CapsuleLook) if piece.look.kind == kind]


@both_forms
def test_an_entry_is_dashed_until_its_own_server_knows_of_the_commit(form):
    tiles = drawn(after(form, COMMITTED), TileLook)
    assert [tile.look.is_dashed for tile in tiles] == [False, True, True]


@both_forms
@pytest.mark.parametrize("mark", ["right", "wrong", "missed"])
def test_the_ring_of_an_answer_is_dashed_like_its_entry(form, mark):
    table = after(form, COMMITTED)
    marks = {PickedEntry(server, 1, 1): mark for server in (1, 2)}
    rings = answer_marks(table, grid_of(table, LogsRoom(900, 500)), marks)
    assert [ring.look.is_dashed for ring in rings] == [False, True]


@both_forms
def test_a_commit_that_no_server_knows_stands_only_above_its_column(form):
    table = after(form, f"{COMMITTED}; crash S1")
    assert [piece.look.text for piece in drawn(table, CommitLook | BandLook)] == ["t1"]


@both_forms
def test_a_question_that_builds_on_a_commit_does_not_show_who_knows_it(form):
    secrecy = Secrecy(given=frozenset({"commits"})).only_facts
    table = form(still_frame(attrs.evolve(board(COMMITTED).moment, secrecy=secrecy)).state)
    assert drawn(table, CommitLook)
    assert not any(row.band_end or row.values for row in table.rows)


@both_forms
def test_a_conflicting_entry_is_on_the_band_of_the_server_that_committed_it(form):
    table = after(form, REPLACED, BUG)
    bands = [band.box for band in drawn(table, BandLook)]
    rivals = [tile for tile in drawn(table, TileLook) if tile.entry and tile.look.text == "x=B"]
    assert [any(map(tile.box.touches, bands)) for tile in rivals] == [False, False, True]
    assert [bar.look.text for bar in drawn(table, CommitLook)] == ["t1 x=A"]


@both_forms
def test_a_conflicting_entry_is_solid_only_on_the_server_that_executed_it(form):
    tiles = drawn(after(form, REPLACED, BUG), TileLook)
    rivals = [tile.look for tile in tiles if tile.entry and tile.look.text == "x=B"]
    assert [look.is_dashed for look in rivals] == [True, True, False]


@both_forms
@pytest.mark.usefixtures("qapp")
def test_the_halo_of_an_entry_leaves_the_band_visible(form):
    state = still_frame(board(COMMITTED).moment).state
    subject = SentenceSubject(entries=(state.cluster.hosts[1].server.log[1],), copies=((1, 1),))
    halo = drawn(form(state, subject), SignLook)[0]
    assert not any(figure.fill for figure in draw_look(halo.look, halo.box, LIGHT, QtTypeface("")))


@pytest.mark.usefixtures("qapp")
def test_a_command_gets_smaller_before_it_is_shortened():
    typeface, look = QtTypeface(""), TileLook(4, "new=4", (24, 12))
    box = Box(0, 0, typeface.width("new=4", 18), 80)
    assert [*draw_look(look, box, LIGHT, typeface)][-1].text == "new=4"


def test_a_figure_can_keep_the_dashes_of_the_whiteboard():
    table = figure_table(still_frame(board(COMMITTED).moment).state, (), has_dashes=True)
    assert [tile.look.is_dashed for tile in drawn(table, TileLook)] == [False, True, True]


@both_forms
def test_a_lost_command_shows_its_receipt_its_replacement_and_both_values(form):
    table = after(form, REPLACED, BUG)
    assert words(table, "harm") == ["ok: x=A", "ok: x=B"]
    assert "x=B" in {tile.look.text for tile in drawn(table, TileLook) if tile.look.is_harmed}
    assert words(table, "conflict") == ["x is A", "x is B"]


@both_forms
def test_a_leader_without_a_committed_entry_has_a_gap(form):
    assert words(after(form, ELECTED, BUG), "conflict") == ["missing"]


@both_forms
def test_the_subject_is_marked_in_a_long_log(form):
    state = still_frame(now(a_world(3, start=starting_with([1] * 80)))).state
    table = form(
        state, SentenceSubject(actors=(1,), entries=(state.cluster.hosts[1].server.log[9],))
    )
    assert [sign.look.shape for sign in drawn(table, SignLook)] == ["halo", "entry_halo"]


@pytest.mark.usefixtures("qapp")
def test_a_legal_deletion_is_not_red():
    moment = next(moment for moment in moments(repair()) if table_at(moment).focus.deletion)
    for piece in pieces(moment):
        assert LIGHT.broken not in repr([*draw_look(piece.look, piece.box, LIGHT, QtTypeface(""))])


def test_the_last_entries_show_their_terms_during_an_election():
    moves = f"{COMMITTED}; request x=B to S1; copy S1 -> S2 S3"
    tables = after(logs_table, moves), after(logs_table, f"{moves}; elect S2")
    assert [drawn(table, TileLook)[1].look.has_term for table in tables] == [False, True]


def test_only_the_same_request_of_the_same_client_is_a_repetition():
    requests = (-1, 1), (-2, 1), (-1, 1), (-1, 2), (-1, 1), (-1, 2), (0, 0), (0, 0)
    log = Log(
        [Entry(index, 1, Command("x=1", *request)) for index, request in enumerate(requests, 1)]
    )
    assert [entry.index for entry in log if is_repeated(log, entry)] == [3, 5, 6]


@both_forms
@pytest.mark.parametrize("given", [frozenset(), frozenset({"commits"})])
def test_no_tile_looks_committed_while_a_question_hides_commits(form, given):
    moment = attrs.evolve(board(COMMITTED).moment, secrecy=Secrecy(given=given).only_facts)
    tiles = drawn(form(still_frame(moment).state, NO_SUBJECT), TileLook)
    assert [tile.look.hides_commit for tile in tiles] == [True] * 3


def test_the_tiles_of_a_figure_do_not_change_for_a_question():
    moment = board(FIGURE_8_C).moment
    told, asked = (
        drawn(figure_table(still_frame(shown).state, ()), TileLook)
        for shown in (moment, attrs.evolve(moment, secrecy=Secrecy().only_facts))
    )
    assert told == asked


READING = f"{COMMITTED}; request get x to S1", "5 reads=index"


@both_forms
def test_a_read_that_waits_marks_its_read_index(form):
    assert after(form, *READING).rows[0].body.pointers == (("read_index", 1),)


def test_the_whiteboard_says_what_a_read_waits_for():
    note = after(whiteboard_table, *READING).facts[0].note
    assert note.lines == ("read index: #1", "waits for a majority")


def test_an_open_question_hides_the_read_index():
    moment = attrs.evolve(board(*READING).moment, secrecy=Secrecy().only_facts)
    table = whiteboard_table(still_frame(moment).state)
    assert (table.rows[0].body.pointers, table.facts[0].note.lines) == ((), ("a read waits",))


def test_the_whiteboard_tells_members_from_other_servers():
    table = after(whiteboard_table, "elect S1 with S2", "4 members=3")
    assert [facts.server.role for facts in table.facts[2:]] == ["follower", "not a member"]


def with_all_details(session):
    return attrs.evolve(session.moment, secrecy=Secrecy(details=LEVELS[-1]))


def test_a_win_shows_which_voters_have_the_committed_entry():
    table = whiteboard_table(still_frame(with_all_details(board(ELECTED, BUG))).state)
    assert (table.overlap.holders.rows, table.overlap.voters.rows) == ({0, 1, 2}, {2, 3, 4})
    assert "both: S3" in [piece.look.text for piece in drawn(table, TextLook)]


def test_an_open_question_hides_the_overlap_of_majorities():
    moment = with_all_details(board(ELECTED, BUG))
    asked = attrs.evolve(moment, secrecy=moment.secrecy.only_facts)
    assert whiteboard_table(still_frame(asked).state).overlap is None


def test_a_heartbeat_shows_the_commit_index_that_its_receiver_lacks():
    end = board(f"{COMMITTED}; copy S1 -> S2").moment
    sent = moment_after(end, last_move(end).first + 1)
    assert "commit index: 1" in whiteboard_table(still_frame(sent).state).message[1].lines
