"""The test of random pauses notices each kind of wrong text on a card."""

import re

import pytest

from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.scene import logs_pieces
from tests.core.sim.worlds import played
from tests.ui.stage.card_check import CardCheck
from tests.ui.stage.card_lines import painted_line_faults
from tests.ui.stage.logs.tables import now, table_at
from tests.ui.stage.machine_check import machine_faults

LED = "cluster 3 chunk=20 latency=10ms; timeout S1; run 100ms"
WRITE = "request x=1 to S1; run 100ms"
REPEATED = (
    f"{LED}; request x=1 to S1 from C1; until in_flight(ClientResponse) > 0; "
    "drop ClientResponse S1 -> *; wake C1; run 200ms"
)
COMPACTED = f"{LED}; crash S3; {WRITE}; compact S1"
PARTIAL = f"{COMPACTED}; restart S3; until in_flight(InstallSnapshotResponse) > 0"
ASKS = "cluster 5; whiteboard on; elect S1 with S2"
REMOVES = f"{LED}; partition S1; members S1 S2; run 20ms"


@pytest.mark.usefixtures("qapp")
@pytest.mark.parametrize(
    ("script", "true", "false", "kind"),
    [
        (REPEATED, "x=1", "x=2", "values"),
        (REPEATED, "x=1", "", "values"),
        (REPEATED, "(request )?1$", "2", "session"),
        (REPEATED, "ok", "none", "session"),
        (REPEATED, "no-op", "↺", "skipped"),
        (REPEATED, "↺|duplicate", "", "skipped"),
        (COMPACTED, "#2", "#1", "snapshot"),
        (COMPACTED, ", t1", ", t2", "snapshot"),
        (COMPACTED, "x=1", "x=2", "snapshot values"),
        (COMPACTED, "x=1", "", "snapshot values"),
        (PARTIAL, "[0-9]+%", "99%", "progress"),
        (PARTIAL, "#2", "#1", "progress"),
        (ASKS, "S1 S2", "S1 S3", "wrong line"),
        (ASKS, "needs 1", "needs 2", "wrong line"),
        (ASKS, ".*(from|needs).*", "", "no count"),
        (REMOVES, "by S1", "by S2", "wrong line"),
        (REMOVES, "#2", "#1", "wrong line"),
        (REMOVES, "S1–S3", "S1 S2", "wrong line"),
        (REMOVES, "uses.*", "", "no voters"),
    ],
)
def test_the_check_notices_a_wrong_or_missing_text(script, true, false, kind):
    def kinds(painted):
        lines = painted_line_faults(painted, table.rows, moment)
        return {fault[0] for fault in (*lines, *machine_faults(painted, grid, moment))}

    moment = now(played(script.replace("; ", "\n")).world)
    table = table_at(moment)
    grid = grid_for(table, LogsRoom(900, 600))
    painted = CardCheck().read(logs_pieces(table, grid), grid)
    spoiled = [
        (server, piece, [*filter(None, (re.sub(true, false, text) for text in texts))])
        for server, piece, texts in painted
    ]
    assert kinds(painted) == set()
    assert kind in kinds(spoiled)
