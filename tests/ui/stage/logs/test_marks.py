"""What the rows mark: knowledge, committed entries, the subject and harm."""

import attrs
import pytest
from msgspec.structs import replace
from PySide6.QtGui import QFont

from raftviz.core.explain.events.subject import NO_SUBJECT, SentenceSubject
from raftviz.core.explain.findings.unsound_commits import unsound_committer
from raftviz.core.session.selection import PickedEntry, PickedServer
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.ui.base.theme.answer_mark import BADGE
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.panels.selection.model import inspect
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.marks import answer_marks, user_marks
from raftviz.ui.stage.logs.pieces import (
    SUBJECT,
    BandLook,
    CapsuleLook,
    HeadLook,
    MachineLook,
    NoteLook,
    OutlineLook,
    TextLook,
)
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.cards.figures import figure_table
from raftviz.ui.stage.model.cards.focus import Deletion
from raftviz.ui.stage.model.cards.heads import RowHead
from raftviz.ui.stage.model.cards.moves import CardMoves
from raftviz.ui.stage.model.cards.notes import RowNote
from raftviz.ui.stage.model.cards.offers import VisibleCards
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.cards.vote_notes import compared_logs
from raftviz.ui.stage.model.frame import still_frame
from tests.core.sim.whiteboards import COMMITTED, FIGURE_8_C, board
from tests.core.sim.worlds import a_world
from tests.ui.fixed_typeface import FixedTypeface
from tests.ui.stage.descriptions import cell_words
from tests.ui.stage.logs.tables import moments, now, pieces, repair, starting_with, table_at

ELECTED = f"{COMMITTED}; elect S5; elect S5 with S3 S4"
REPLACED = f"{ELECTED}; request x=B to S5; copy S5 -> S3 S4"
BUG = "5\nvariant no_log_check"


def drawn(table, kind, width=900):
    """Return the pieces of a kind, without those of the key."""
    grid = grid_for(table, LogsRoom(width, 500))
    shown = [piece for piece in logs_pieces(table, grid) if piece.box.y < grid.footer.y]
    return [piece for piece in shown if isinstance(piece.look, kind)]


def after(moves, cluster="5"):
    session = board(moves, cluster)
    return logs_table(still_frame(session.moment, session.violations).state, NO_SUBJECT)


def words(table, kind):
    looks = (piece.look for piece in drawn(table, CapsuleLook))
    return [look.lines[-1] for look in looks if look.kind == kind and look.lines]


def test_an_entry_is_pale_until_its_own_server_knows_of_the_commit():
    tiles = drawn(after(COMMITTED), TileLook)
    assert [tile.look.commit for tile in tiles] == ["known", "open", "open"]


def test_a_commit_that_no_server_knows_stands_only_above_its_column():
    table = after(f"{COMMITTED}; crash S1")
    assert drawn(table, BandLook)
    assert "known" not in {tile.look.commit for tile in drawn(table, TileLook)}


def test_the_tiles_of_a_crashed_server_are_neutral():
    tiles = drawn(after(f"{COMMITTED}; crash S1"), TileLook)
    assert [tile.look.commit for tile in tiles] == ["hidden", "open", "open"]


def test_a_question_that_builds_on_a_commit_does_not_show_who_knows_it():
    secrecy = Secrecy(given=frozenset({"commits"})).only_facts
    table = logs_table(still_frame(attrs.evolve(board(COMMITTED).moment, secrecy=secrecy)).state)
    assert drawn(table, BandLook)
    assert not any(row.body.known or row.machine for row in table.rows)


OLD_ENTRY = (
    "elect S1 with S2; request x=A to S1; crash S1; restart S1; elect S1 with S2; copy S1 -> S2"
)


@pytest.mark.parametrize(
    ("moves", "bug", "name"),
    [
        (OLD_ENTRY, "commit_any_term", "S1"),
        (f"{OLD_ENTRY}; request x=B to S1; copy S1 -> S2", "commit_any_term", ""),
        (COMMITTED, "commit_any_term", ""),
        (COMMITTED, "log_not_persisted", "S1"),
    ],
)
def test_only_a_leader_that_has_committed_too_early_is_named(moves, bug, name):
    moment = board(moves, f"3\nvariant {bug}").moment
    assert unsound_committer(moment, moment.state.hosts[1].server.log, 1) == name


def test_the_tooltip_of_an_entry_names_a_leader_that_has_committed_too_early():
    state = still_frame(board(COMMITTED, "3\nvariant log_not_persisted").moment).state
    table = logs_table(state, NO_SUBJECT)
    assert "S1 committed this" in str(cell_words(state, table, table.rows[0], 1))


def test_the_selected_entry_names_a_leader_that_has_committed_too_early():
    moment = board(COMMITTED, "3\nvariant log_not_persisted").moment
    assert "according to S1" in repr(inspect(moment, PickedEntry(1, 1, 1)))


def test_a_split_vote_on_the_whiteboard_keeps_the_votes_for_both_candidates():
    rows = after("elect S1 with S2; elect S3 with S4").rows
    assert [rows[at].note.lines[0] for at in (1, 3)] == ["✓ votes for S1", "✓ votes for S3"]


SOLD = 'elect S1 with S2; request "book Ann" to S1; copy S1 -> S2'
RESOLD = f'{SOLD}; elect S3; elect S3 with S2; request "book Bob" to S3; copy S3 -> S1 S2'
SEATS = "3 machine=seats\nvariant no_log_check"


@pytest.mark.parametrize("width", [330, 400, 900])
def test_each_ticket_has_room_for_its_name(width):
    sold = f'{SOLD}; request "book Dan" to S1; copy S1 -> S2'
    resold = RESOLD.replace(SOLD, sold).replace("copy S3", 'request "book Eve" to S3; copy S3')
    tickets = [
        piece
        for piece in drawn(after(resold, SEATS), CapsuleLook, width)
        if piece.look.kind in ("harm", "receipt")
    ]
    assert {"1 Ann", "2 Dan"} <= {it.look.lines[-1] for it in tickets if it.look.kind == "harm"}
    assert all(0.9 * text_width(it.look.lines[-1], it.look.size) <= it.box.w for it in tickets)


def test_empty_logs_have_no_index():
    table = after("elect S1 with S2 S3")
    shown = logs_pieces(table, grid_for(table, LogsRoom(900, 500, has_buttons=True)))
    assert "#1" not in [piece.look.text for piece in shown if isinstance(piece.look, TextLook)]


def stale_read():
    moves = f'{SOLD}; elect S2 with S3; request "book Bob" to S2; copy S2 -> S3; request get to S1'
    return after(moves, "3 machine=seats reads=local")


def test_a_stale_read_counts_seats_and_tears_no_ticket():
    assert words(stale_read(), "harm") == ["1 seat sold"]


def test_the_column_of_the_values_is_as_wide_as_its_texts():
    machines = drawn(stale_read(), MachineLook, 900)
    assert machines
    for piece in machines:
        machine, parts = (
            piece.look.machine,
            draw_look(piece.look, piece.box, LIGHT, FixedTypeface()),
        )
        texts = [part.text for part in parts if isinstance(part, Label)]
        assert texts == (
            [text for value in machine.values for text in (f"seat {value.seat}", value.text)]
        )


@pytest.mark.usefixtures("qapp")
@pytest.mark.parametrize(
    ("text", "spare"),
    [
        ("✓ votes for S3 · same last term (1) · same log length (4)", 1),
        ("✓ votes for S3 · same last term · same length", 1),
        ("✓ votes for S3", 100),
    ],
)
def test_the_reason_for_a_vote_is_shortened_or_omitted_but_never_cut_off(text, spare):
    typeface = QtTypeface("")
    log = a_world(3, start=starting_with(*[[1] * 4] * 3)).hosts[1].server.log
    note = RowNote(("✓ votes for S3", *compared_logs("S3", 4, 1, log)))
    box = Box(0, 0, typeface.width(text, 12) + spare, 15)
    assert " ".join(it.text for it in draw_look(NoteLook(note, 12), box, LIGHT, typeface)) == text


def test_a_conflicting_entry_is_solid_only_on_the_server_that_executed_it():
    tiles = drawn(after(REPLACED, BUG), TileLook)
    rivals = [tile.look for tile in tiles if tile.entry and tile.look.text == "x=B"]
    assert [look.commit for look in rivals] == ["open", "open", "known"]


@pytest.mark.usefixtures("qapp")
def test_a_command_gets_smaller_before_it_is_shortened():
    typeface, look = QtTypeface(""), TileLook(4, "new=4", (24, 12))
    box = Box(0, 0, typeface.width("new=4", 18), 80)
    assert [*draw_look(look, box, LIGHT, typeface)][-1].text == "new=4"


def test_a_figure_shows_who_knows_of_a_commit():
    table = figure_table(still_frame(board(COMMITTED).moment).state)
    assert [tile.look.commit for tile in drawn(table, TileLook)] == ["known", "open", "open"]


def test_a_lost_command_shows_its_receipt_its_replacement_and_both_values():
    table = after(REPLACED, BUG)
    assert words(table, "harm") == ["ok: x=A", "ok: x=B"]
    assert "x=B" in {tile.look.text for tile in drawn(table, TileLook) if tile.look.is_harmed}
    values = [value for it in drawn(table, MachineLook) for value in it.look.machine.values]
    assert [value.text for value in values if value.is_harmed] == ["x=A", "x=B"]


def test_a_leader_without_a_committed_entry_has_a_gap():
    assert words(after(ELECTED, BUG), "conflict") == ["missing"]


def test_a_just_deleted_entry_is_red_instead_of_its_gap():
    table = after(ELECTED, BUG)
    deletion = Deletion(5, (table.rows[0].body.log[1],))
    table = attrs.evolve(table, focus=replace(table.focus, deletions=(deletion,)))
    (struck,) = (tile.look for tile in drawn(table, TileLook) if tile.look.is_struck)
    assert (struck.is_harmed, words(table, "conflict")) == (True, [])


def test_the_subject_is_marked_in_a_long_log():
    state = still_frame(now(a_world(3, start=starting_with([1] * 80)))).state
    table = logs_table(
        state, SentenceSubject(actors=(1,), entries=(state.cluster.hosts[1].server.log[9],))
    )
    assert [outline.look for outline in drawn(table, OutlineLook)] == [SUBJECT]


@pytest.mark.usefixtures("qapp")
def test_a_legal_deletion_is_not_red():
    moment = next(moment for moment in moments(repair()) if table_at(moment).focus.deletions)
    for piece in pieces(moment):
        assert LIGHT.broken not in repr([*draw_look(piece.look, piece.box, LIGHT, QtTypeface(""))])


@pytest.mark.parametrize("given", [frozenset(), frozenset({"commits"})])
def test_no_tile_looks_committed_while_a_question_hides_commits(given):
    moment = attrs.evolve(board(COMMITTED).moment, secrecy=Secrecy(given=given).only_facts)
    tiles = drawn(logs_table(still_frame(moment).state, NO_SUBJECT), TileLook)
    assert [tile.look.commit for tile in tiles] == ["hidden"] * 3


def test_the_tiles_of_a_figure_do_not_move_for_a_question():
    moment = board(FIGURE_8_C).moment
    told, asked = (
        drawn(figure_table(still_frame(shown).state, ()), TileLook)
        for shown in (moment, attrs.evolve(moment, secrecy=Secrecy().only_facts))
    )
    assert [tile.box for tile in told] == [tile.box for tile in asked]


def test_the_whiteboard_tells_members_from_other_servers():
    table = after("elect S1 with S2", "4 members=3")
    assert [row.head.role for row in table.rows[2:]] == ["follower", "not a member"]


def test_the_word_you_never_takes_the_place_of_the_crown(qapp) -> None:
    def crowns(label):
        look = HeadLook(RowHead("S1", "leader", 1, "1", label=label, is_leader=True), 12)
        drawings = (
            draw_look(look, Box(0, 0, width, 40), LIGHT, QtTypeface(QFont().family()))
            for width in range(60, 200, 4)
        )
        return [sum(not isinstance(part, Label) for part in drawing) for drawing in drawings]

    assert crowns("you") == crowns("")


@pytest.mark.parametrize("server", [1, 2])
def test_only_the_outline_of_a_crashed_card_is_dotted(server):
    table = after("crash S1")
    (mark,) = user_marks(table, grid_for(table, LogsRoom(900, 500)), [PickedServer(server)])
    *_, outline = draw_look(mark.look, mark.box, LIGHT, FixedTypeface())
    assert bool(outline.stroke.dashes) == (server == 1)


@pytest.mark.parametrize("before", ["", "request x=0 to S1; copy S1 -> S2 S3; "])
def test_the_verdict_on_a_replaced_entry_leaves_the_note_free(before):
    replaced = "request x=1 to S1; elect S2 with S3; request x=2 to S2; copy S2 -> S1"
    table = after(f"elect S1 with S2 S3; {before}{replaced}", "3")
    (entry,) = table.focus.deleted_by(1)
    grid = grid_for(table, LogsRoom(900, 500))
    (mark,) = answer_marks(table, grid, {PickedEntry(1, entry.index, entry.term): "right"})
    note = next(piece for piece in drawn(table, NoteLook) if piece.look.note == table.rows[0].note)
    tile = mark.box.grown(-BADGE, -BADGE)
    assert tile.x + tile.w + 0.7 * BADGE <= note.box.x


LOST = "elect S1 with S2 S3; request x=1 to S1; copy S1 -> S2 S3; elect S5 with S1 S2 S3 S4"


@pytest.mark.parametrize("later", ["", "elect S3"])
def test_a_candidate_that_cannot_win_never_seems_to_need_just_another_vote(later):
    assert after(f"{LOST}; {later}").rows[4].note.lines == ("votes from S4 S5", "S5 can't win")


def test_a_lost_election_does_not_move_the_buttons_of_the_next_one():
    state = still_frame(board(f"{LOST}; elect S3").moment).state
    moves = CardMoves(state, logs_table(state, NO_SUBJECT), is_guided=True)
    offers = moves.offers(VisibleCards([3], [1], has_buttons=True), adds_servers=False)
    assert [offer.beside for offer in offers if offer.spot == "note"] == [()]


@pytest.mark.parametrize(("bug", "is_offered"), [("", False), ("votes_counted_not_set", True)])
def test_a_lesson_offers_to_ask_a_voter_again_if_it_would_count_again(bug, is_offered):
    session = board("elect S1 with S2 S3; elect S5 with S4", f"5\nvariant {bug}" if bug else "5")
    state = still_frame(session.moment).state
    moves = CardMoves(state, logs_table(state, NO_SUBJECT), is_guided=True)
    offers = moves.offers(VisibleCards([4], [1], has_buttons=True), adds_servers=False)
    shown = [offer.words for offer in offers if not offer.is_quiet]
    assert (("Resend S5's request",) in shown) is is_offered


def test_a_vote_from_a_term_that_the_voter_has_left_names_this_term():
    table = after("elect S2 with S1; elect S4; elect S4 with S1 S5; reach S2 -> S3")
    assert table.rows[0].note.lines[0] == "✓ voted for S2 in term 1"
