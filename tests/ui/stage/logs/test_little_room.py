"""The cards in a low area, and with enlarged text."""

import pytest
from PySide6.QtWidgets import QApplication

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for, least_height
from raftviz.ui.stage.logs.pieces import TextLook
from raftviz.ui.stage.logs.scene import logs_pieces
from tests.core.sim.worlds import played
from tests.ui.stage.logs.tables import now, table_at


def table_of(servers):
    text = f"cluster {servers}\ntimeout S1\nrun 200ms\nrequest x=1 to S1\nrun 100ms\n"
    return table_at(now(played(text).world))


def free_play(width, height, size=12):
    return LogsRoom(width, height, size, has_buttons=True, explains_timer=True)


def footer_texts(table, grid):
    below = [piece.look for piece in logs_pieces(table, grid) if piece.box.y >= grid.footer.y]
    return [look.text for look in below if isinstance(look, TextLook)]


@pytest.mark.parametrize("servers", [5, 9])
def test_the_lines_below_the_cards_give_way_before_a_card_does(servers):
    table, least = table_of(servers), least_height(servers, 12)
    for height in range(least, least + 60, 3):
        grid = grid_for(table, free_play(600, height))
        assert len(grid.places.visible) == servers


def test_nothing_stands_below_cards_that_fill_the_height():
    table = table_of(9)
    grid = grid_for(table, free_play(600, least_height(9, 12)))
    assert (grid.links, footer_texts(table, grid)) == ((), [])


@pytest.mark.parametrize(("scrolled", "arrows"), [(0, "↓"), (1, "↑↓"), (4, "↑")])
def test_the_line_below_the_cards_counts_the_hidden_ones(scrolled, arrows):
    table = table_of(9)
    grid = grid_for(table, free_play(600, 180), scroll=(None, scrolled))
    (text,) = footer_texts(table, grid)
    assert text.endswith(f"4 more servers {arrows}")


def test_the_text_grows_with_the_zoom_in_a_narrow_room():
    table = table_of(5)
    sizes = [grid_for(table, free_play(560, 435, size)).shape.small for size in (12, 18, 21, 24)]
    assert sizes == sorted(set(sizes))


@pytest.mark.slow
@pytest.mark.parametrize("panel", ["diagram", "timeline"])
def test_the_stage_keeps_room_for_nine_cards_above_the_drawer(shared_window, panel):
    window = shared_window.open(Session.of_settings(Settings(servers=9))).window
    window.resize(1366, 700)
    window.context.arrangement.open(panel)
    QApplication.processEvents()
    assert len(window.stage.logs.grid.places.visible) == 9


@pytest.mark.slow
def test_the_stage_makes_room_for_a_larger_cluster_while_the_drawer_is_open(shared_window):
    window = shared_window.open(Session.of_settings(Settings())).window
    window.resize(1366, 700)
    window.context.arrangement.open("diagram")
    window.controller.open(Session.of_settings(Settings(servers=9)))
    for _ in range(3):
        QApplication.processEvents()
    assert len(window.stage.logs.grid.places.visible) == 9
