"""Creates the tables and pictures of the logs for tests."""

from functools import cache

from raftviz.core.explain.events.subject import subject_of
from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.raft.log import Log
from raftviz.raft.server import Persistent
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.worlds import do, led_by
from tests.ui.stage.descriptions import cell_words, row_words

ROOM = LogsRoom(600, 440)


def now(world, *details) -> Moment:
    secrecy = Secrecy(details=USUAL_DETAILS | {*details})
    return Moment(world.history, world.branch, len(world.branch), world.time_us, secrecy)


def moments(world) -> list[Moment]:
    branch = world.branch
    return [Moment(world.history, branch, n, branch.time_at(n)) for n in range(1, len(branch) + 1)]


def table_at(moment, selected=None):
    """Return the table whose subject is the last event."""
    return logs_table(stage_state(moment), subject_of(moment), selected)


def pieces(moment, kind=object, room=ROOM):
    table = table_at(moment)
    return [
        piece for piece in logs_pieces(table, grid_for(table, room)) if isinstance(piece.look, kind)
    ]


def all_words(moment) -> list[str]:
    """Return the descriptions of all rows, and of their first entries."""
    state, table = stage_state(moment), table_at(moment)
    return [row_words(state, row, table) for row in table.rows] + [
        str(cell_words(state, table, row, index))
        for row in table.rows
        for index in range(1, min(row.body.log.last_index, 20) + 1)
    ]


def starting_with(*logs):
    return {n: Persistent(9, 0, Log.of_terms(*terms)) for n, terms in enumerate(logs, 1)}


def sending():
    """S1 has sent entry 2 to its four followers."""
    world = led_by()
    do(world, "request x=5 to S1")
    while not any(getattr(flight.message, "entries", ()) for flight in world.flights.values()):
        world.step()
    return world


@cache
def repair():
    """S2 lacks entries, and S3 has conflicting entries."""
    return led_by(1, 3, start=starting_with((1, 1, 3, 3), (1,), (1, 1, 2, 2, 2)))
