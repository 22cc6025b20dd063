"""Returns the descriptions and tooltips that the widgets of the stage have at a moment."""

from raftviz.ui.stage.logs import words
from raftviz.ui.stage.model import tooltips
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.cards.tooltips import card_details, cell_details
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.ring import screen_reader_text
from raftviz.ui.stage.ring.frames import cluster_picture


def summary(moment) -> str:
    frame = still_frame(moment)
    picture = cluster_picture(frame, (900.0, 700.0))
    return screen_reader_text.summary(picture, frame.state.servers, moment.naming)


def item_lines(moment, time_us, picked) -> str:
    return tooltips.item_lines(stage_state(moment), time_us, picked)


def row_words(state, row, table=None) -> str:
    return words.row_words(table or logs_table(state), row, card_details(state, row))


def cell_words(state, table, row, index) -> str:
    return words.cell_words(table, row, index, cell_details(state, row, index))
