"""A card shows the entry that an arriving snapshot has contradicted."""

from tests.core.sim.whiteboards import board
from tests.ui.stage.logs.tables import table_at


def test_the_entry_that_conflicts_with_a_snapshot_is_among_the_deleted_ones():
    moment = board(
        "elect S1 with S2 S3; request x=1 to S1; request x=2 to S1; elect S2 with S3; "
        "request x=3 to S2; copy S2 -> S3; compact S2; copy S2 -> S1",
        "3",
    ).moment
    assert [entry.text for entry in table_at(moment).focus.deleted_by(1)] == ["x=1", "x=2"]
