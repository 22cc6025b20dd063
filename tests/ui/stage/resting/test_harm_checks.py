"""The check of resting pictures notices wrong tickets, and red in the wrong places."""

import attrs
import pytest
from msgspec.structs import replace

from raftviz.raft.sentences import say
from raftviz.ui.stage.logs.pieces import CapsuleLook, MachineLook
from raftviz.ui.stage.model.cards import table
from tests.core.sim.whiteboards import board
from tests.ui.stage.resting.picture_check import faults
from tests.ui.stage.resting.pictures import at_rest

pytestmark = pytest.mark.usefixtures("qapp")

ANN = "elect S1 with S2 S3 S4 S5; request book Ann to S1 from C1; copy S1 -> S2 S3 S4 S5"
TWICE = (
    f"{ANN}; request book Bob to S1 from C2; copy S1 -> S2 S3; elect S5 with S3 S4; "
    "request book Cy to S5 from C3; copy S5 -> S3 S4"
)


def seen_after(moves):
    return at_rest("", board(moves, "5 machine=seats\nvariant no_log_check"))


def with_looks(seen, change):
    return attrs.evolve(seen, pieces=[replace(it, look=change(it.look)) for it in seen.pieces])


@pytest.mark.parametrize("moves", [ANN, TWICE])
def test_an_unspoiled_picture_passes(moves):
    assert [*faults(seen_after(moves))] == []


def test_a_named_passenger_who_is_neither_on_the_ring_nor_on_the_seat_map_is_noticed():
    session = board(ANN, "5 machine=seats")
    seen = at_rest("", session, say("{who} has a seat.", who=session.moment.naming.mention(-1)))
    assert [*faults(seen)] == []
    pieces = [piece for piece in seen.pieces if not isinstance(piece.look, CapsuleLook)]
    spoiled = attrs.evolve(seen, pieces=pieces)
    assert ("not visible", "PickedClient(id=-1)") in [*faults(spoiled)]


def test_a_yellow_ticket_for_a_seat_that_was_sold_twice_is_noticed():
    def yellow(look):
        is_cys = isinstance(look, CapsuleLook) and look.meaning == "Cy: seat 2"
        return attrs.evolve(look, kind="receipt") if is_cys else look

    assert [*faults(with_looks(seen_after(TWICE), yellow))] == [("harm not red", "Cy: seat 2")]


def test_a_copy_of_an_entry_in_conflict_that_is_not_red_is_noticed(monkeypatch):
    monkeypatch.setattr(table, "_with_all_copies", lambda harm, *_: harm)
    assert ("harm not red", "tile (2, 2)") in [*faults(seen_after(TWICE))]


def test_a_red_state_machine_that_only_lags_is_noticed():
    seen = seen_after(TWICE)
    machines = (it for it in seen.in_logs if isinstance(it[0].look, MachineLook))
    red = next(piece.look for piece, drawn in machines if drawn.is_red)
    spoiled = with_looks(seen, lambda look: red if isinstance(look, MachineLook) else look)
    assert "red" in dict(faults(spoiled))
