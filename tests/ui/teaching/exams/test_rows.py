"""The logs of an exam are rows of the stage."""

import pytest

from raftviz.raft.log import Log
from raftviz.teaching.exams.question_part import MOST_ENTRIES
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.stage.logs.pieces import BandLook, CommittedLook
from raftviz.ui.stage.model.cards.heads import RowHead
from raftviz.ui.teaching.exams.rows import printed_rows, printed_tiles


@pytest.mark.parametrize("servers", [1, 5, 7])
def test_every_entry_of_the_longest_logs_has_a_tile_with_its_term(servers: int) -> None:
    terms = range(1, MOST_ENTRIES + 1)
    rows = printed_rows({RowHead(f"S{at}"): Log.of_terms(*terms) for at in range(servers)})
    looks = [piece.look for piece in rows if isinstance(piece.look, TileLook)]
    assert [look.term for look in looks if look.has_term] == [*terms] * servers


def test_a_tile_tells_neither_a_command_nor_a_commit() -> None:
    assert {(tile.look.text, tile.look.commit) for tile in printed_tiles((1, 2))} == {
        ("", "hidden")
    }


def test_even_equal_logs_have_no_committed_log_above_them() -> None:
    rows = printed_rows({RowHead(f"S{at}"): Log.of_terms(1, 1) for at in (1, 2, 3)})
    assert not any(isinstance(piece.look, BandLook | CommittedLook) for piece in rows)


def test_a_message_without_entries_has_no_tiles() -> None:
    assert printed_tiles(()) == []
