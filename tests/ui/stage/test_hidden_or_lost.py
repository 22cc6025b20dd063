"""What is hidden is said to be hidden, and nothing that a server has looks lost."""

import attrs
import pytest
from msgspec.structs import replace

from raftviz.core.session.session import Session
from raftviz.ui.base.theme.entry_tile import TileLook, tile
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.primitives import Figure
from raftviz.ui.base.theme.snapshot_frame import SnapshotLook
from raftviz.ui.base.theme.theme import DARK, LIGHT, contrast
from raftviz.ui.base.theme.tile_shape import fill_and_ink
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.grid import CardNeeds, LogsRoom
from raftviz.ui.stage.logs.headings import heading_parts
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.pieces import MachineLook, Piece, TextLook
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.whiteboards import COMMITTED, board
from tests.teaching.lessons.sample_lessons import start_lesson, watching

pytestmark = pytest.mark.usefixtures("qapp")

HEAD = """---
title: Hidden
servers: 3
seed: 1
cluster: reads=index
start: |
  whiteboard on
  elect S1 with S2 S3
  request x=1 to S1
  copy S1 -> S2 S3
%s
---
"""

QUESTION = "\n```{predict} Which?\n- [x] One\n- [ ] Two\n```\n"


def pieces_of(session: Session, kind: type) -> list[Piece]:
    table = logs_table(stage_state(session.moment))
    pieces = logs_pieces(table, grid_for(table, LogsRoom(1000, 500, 13, 13)))
    return [piece for piece in pieces if isinstance(piece.look, kind)]


def hidden_words(session: Session) -> str:
    texts = (piece.look.text for piece in pieces_of(session, TextLook))
    return " ".join(text for text in texts if "hidden" in text)


def first_figure(piece: Piece) -> Figure:
    return next(iter(draw_look(piece.look, piece.box, LIGHT, QtTypeface(""))))


@pytest.mark.parametrize(("shown", "is_said"), [("commits", True), ("disks", False)])
def test_the_key_says_that_commits_are_hidden_if_an_earlier_step_showed_them(shown, is_said):
    run = start_lesson(watching(f"show: {shown}") + "\n# Later\n\nLook.\n", HEAD % "hide: commits")
    assert run.next()
    assert ("commits" in hidden_words(run.session)) is is_said


@pytest.mark.parametrize(
    ("shown", "part"), [("commit_index", "commits"), ("commits", "state machines")]
)
def test_the_picture_names_the_part_that_a_question_hides(shown, part):
    run = start_lesson(watching(f"show: {shown}") + QUESTION, HEAD % "")
    assert part in hidden_words(run.session)


def test_the_narrow_cards_of_a_slide_never_say_hidden_without_naming_the_part():
    run = start_lesson(watching("show: commit_index") + QUESTION, HEAD % "")
    table = logs_table(stage_state(run.session.moment))
    needs = CardNeeds(head=7, width=20, full_width=20, lines=1, headings=1, has_key=True)
    pieces = logs_pieces(table, grid_for(table, LogsRoom(600, 500, 18, 18, needs=needs)))
    assert "hidden" not in [piece.look.text for piece in pieces if isinstance(piece.look, TextLook)]


def test_a_stale_read_is_red_before_the_lesson_names_its_bug():
    moves = "variant-on read_unconfirmed; elect S2 with S3; request x=2 to S2; copy S2 -> S3"
    moves += '; request "get x" to S1'
    step = "\n# Read\n\nLook.\n\n```{do}\n" + moves.replace("; ", "\n") + "\n```\n"
    session = start_lesson(step, HEAD % "").session
    assert session.history.is_bug_hunt
    assert stage_state(session.moment, session.violations).harm.receipts


def test_a_snapshot_is_neutral():
    (snapshot,) = pieces_of(board(f"{COMMITTED}; compact S1"), SnapshotLook)
    assert first_figure(snapshot).fill == LIGHT.surface


def test_a_value_lacks_the_border_of_a_tile():
    assert first_figure(pieces_of(board(COMMITTED), MachineLook)[0]).stroke is None


def test_the_values_have_no_heading_before_the_first_one():
    table = logs_table(stage_state(board(COMMITTED).moment))
    empty = attrs.evolve(table, rows=tuple(replace(row, machine=None) for row in table.rows))
    grid = grid_for(table, LogsRoom(900, 700, 12, 12))
    parts = (heading_parts(it, grid)[0] for it in (table, empty))
    texts = [[piece.look.text for piece in it.arrange(*it.arguments)] for it in parts]
    assert [table.machine_title in it for it in texts] == [True, False]


def swatches() -> list[Piece]:
    return [piece for piece in pieces_of(board(COMMITTED), TileLook) if piece.look.is_sample]


def test_the_swatches_of_the_key_have_the_color_of_no_term():
    fills = [LIGHT.muted, LIGHT.raised]
    assert [first_figure(piece).fill for piece in swatches()] == fills


def test_the_swatches_of_the_key_are_solid_and_pale():
    known, unknown = (contrast(first_figure(it).fill, LIGHT.surface) for it in swatches())
    assert known > 4.5
    assert unknown < 1.5


@pytest.mark.parametrize("term", range(1, 7))
def test_a_pale_tile_is_nearly_as_dark_as_its_card_in_the_dark_theme(term):
    area, *_ = tile(Box(0, 0, 50, 40), TileLook(term, commit="open"), DARK, QtTypeface(""))
    assert contrast(area.fill, DARK.surface) < 1.15


@pytest.mark.parametrize("term", range(1, 7))
def test_a_neutral_tile_does_not_look_pale_in_the_dark_theme(term):
    pale, neutral = (fill_and_ink(term, commit, DARK)[0] for commit in ("open", "hidden"))
    assert contrast(pale, neutral) > 1.4
