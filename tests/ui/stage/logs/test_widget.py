"""The logs widget with mouse and keyboard input."""

import itertools
import sys

import pytest
from PySide6.QtCore import QPoint, QPointF, Qt
from PySide6.QtGui import QWheelEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QToolButton
from pytestqt.qtbot import QtBot

from raftviz.core.session.selection import PickedEntry, PickedServer
from raftviz.core.sim.history import Moment
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.server import Persistent
from raftviz.ui.base.theme.theme import DARK, LIGHT, Theme
from raftviz.ui.stage.logs.widget import LogsView
from raftviz.ui.stage.model.frame import StageFrame, still_frame
from tests.core.sim.worlds import led_by

LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def world() -> World:
    world = World.at(new_history(Settings(requests_us=ms(40))))
    world.run_until(ms(2_000))
    return world


@pytest.fixture
def view(qtbot: QtBot, world: World) -> LogsView:
    view = LogsView()
    qtbot.addWidget(view)
    view.resize(600, 410)
    with qtbot.waitExposed(view):
        view.show()
    view.show_frame(now(world))
    return view


def now(world: World) -> StageFrame:
    return still_frame(Moment(world.history, world.branch, len(world.branch), world.time_us))


def spot(view: LogsView, row: int, index: int = 0) -> QPoint:
    box = view.grid.cell(index, row) if index else view.grid.head(row)
    return QPoint(round(box.x + box.w / 2), round(box.y + box.h / 2))


def turn(view: LogsView, notches: int) -> None:
    swipe(view, QPoint(0, 120 * notches))


def swipe(view: LogsView, angle: QPoint) -> None:
    place = QPointF(300, 90)
    event = QWheelEvent(
        place,
        view.viewport().mapToGlobal(place),
        QPoint(),
        angle,
        Qt.MouseButton.NoButton,
        Qt.KeyboardModifier.NoModifier,
        Qt.ScrollPhase.NoScrollPhase,
        False,
    )
    QApplication.sendEvent(view.viewport(), event)


def in_view(view: LogsView, index: int) -> bool:
    return index in view.grid.indexes


def test_an_empty_logs_panel_can_be_painted(qtbot: QtBot) -> None:
    view = LogsView()
    qtbot.addWidget(view)

    assert not view.grab().isNull()


def test_the_newest_entry_is_visible(view: LogsView, world: World) -> None:
    assert in_view(view, max(h.server.log.last_index for h in world.hosts.values()))


def test_the_newest_entry_stays_visible_as_entries_are_added(view: LogsView, world: World) -> None:
    for until in range(2_000, 3_000, 100):
        world.run_until(ms(until))
        view.show_frame(now(world))

        assert in_view(view, max(h.server.log.last_index for h in world.hosts.values()))


def test_the_newest_entry_is_visible_if_its_index_is_very_high(view: LogsView) -> None:
    last = 2**52
    log = Log([Entry(last, 1, Command("x=1"))], last - 1, 1)
    history = new_history(Settings(start={1: Persistent(1, 0, log), 2: Persistent()}))
    view.show_frame(still_frame(Moment(history, history.root, 0, 0)))
    view.grab()

    assert "x=1" in view.words_at(QPointF(spot(view, 0, last)))
    for index in (1, last):
        view.set_selected(PickedEntry(1, index, 1))
    assert in_view(view, last)


def test_scrolling_back_stops_following_new_entries(view: LogsView, world: World) -> None:
    turn(view, 3)
    there = view.horizontalScrollBar().value()
    world.run_until(ms(3_000))
    view.show_frame(now(world))

    assert not view._follows
    assert view.horizontalScrollBar().value() == there


@pytest.mark.parametrize("angle", [(40, 2), (40, -2), (-2, 40)])
def test_the_larger_axis_of_a_swipe_scrolls(view: LogsView, angle: tuple[int, int]) -> None:
    bar = view.horizontalScrollBar()
    before = bar.value()
    for _ in range(6):
        swipe(view, QPoint(*angle))

    assert bar.value() == before - 4


def test_the_end_key_follows_new_entries_again(view: LogsView) -> None:
    turn(view, 3)
    QTest.keyClick(view, Qt.Key.Key_End)

    assert view._follows
    assert view.horizontalScrollBar().value() == view.horizontalScrollBar().maximum()


def test_a_button_follows_new_entries_again(view: LogsView) -> None:
    button = view.findChild(QToolButton)
    assert isinstance(button, QToolButton)
    assert not button.isVisible()
    turn(view, 3)
    assert button.isVisible()
    QTest.mouseClick(button, LEFT)

    assert view._follows
    assert not button.isVisible()


def test_scrolling_to_the_end_follows_new_entries_again(view: LogsView) -> None:
    turn(view, 2)
    turn(view, -9)

    assert view._follows


def test_a_click_on_an_entry_selects_it(qtbot: QtBot, view: LogsView) -> None:
    index = view.grid.indexes[0] + 2
    with qtbot.waitSignal(view.picked) as picked:
        QTest.mouseClick(view.viewport(), LEFT, pos=spot(view, 2, index))

    assert picked.args == [PickedEntry(3, index, 1)]


def test_a_click_on_a_server_name_selects_the_server(qtbot: QtBot, view: LogsView) -> None:
    with qtbot.waitSignal(view.picked) as picked:
        QTest.mouseClick(view.viewport(), LEFT, pos=QPoint(20, spot(view, 3).y()))

    assert picked.args == [PickedServer(4)]


def test_the_down_key_selects_the_next_server(qtbot: QtBot, view: LogsView) -> None:
    view.set_selected(PickedServer(2))
    with qtbot.waitSignal(view.picked) as picked:
        QTest.keyClick(view, Qt.Key.Key_Down)

    assert picked.args == [PickedServer(3)]


def test_the_tooltip_of_an_entry_describes_it(view: LogsView) -> None:
    index = view.grid.indexes[0] + 1
    words = view.words_at(QPointF(spot(view, 0, index)))

    assert words.startswith(f"Entry {index}, term 1, ")
    assert "S1" in words


def test_the_tooltip_of_a_server_name_describes_the_server(view: LogsView) -> None:
    words = view.words_at(QPointF(20, spot(view, 0).y()))

    assert words.startswith("S1: ")
    assert "commitIndex" in words


def test_the_selected_server_is_highlighted(view: LogsView) -> None:
    before = view.grab().toImage()
    view.set_selected(PickedServer(2))

    assert view.grab().toImage() != before


@pytest.mark.parametrize("theme", [LIGHT, DARK], ids=lambda theme: theme.name)
def test_the_theme_sets_the_background_color(view: LogsView, theme: Theme) -> None:
    view.set_theme(theme)

    assert view.viewport().grab().toImage().pixelColor(6, 6).name().upper() == theme.surface


def test_the_focus_is_visible(qtbot: QtBot, view: LogsView) -> None:
    view.clearFocus()
    without = view.grab().toImage()
    view.setFocus(Qt.FocusReason.TabFocusReason)
    view.activateWindow()
    qtbot.waitUntil(view.hasFocus)

    assert view.grab().toImage() != without


def test_the_accessible_description_names_the_leader(view: LogsView) -> None:
    assert view.accessibleName()
    leader = next(row.head.name for row in view.table.rows if row.head.is_leader)
    assert leader in view.accessibleDescription()


def test_the_logs_panel_ignores_the_left_and_right_keys(view: LogsView) -> None:
    there = view.horizontalScrollBar().value()
    QTest.keyClick(view, Qt.Key.Key_Left)

    assert view.horizontalScrollBar().value() == there


def view_of_long_logs(qtbot: QtBot, length: int) -> LogsView:
    log = Log.of_terms(*([1] * length))
    start = {server: Persistent(1, 0, log) for server in range(1, 6)}
    world = World.at(new_history(Settings(start=start)))
    world.run_until(ms(500))
    view = LogsView()
    qtbot.addWidget(view)
    view.resize(390, 410)
    with qtbot.waitExposed(view):
        view.show()
    view.show_frame(now(world))
    return view


def calls_to_paint(qtbot: QtBot, length: int) -> int:
    # Another view fills the shared caches of texts and shapes, so earlier tests do not matter.
    other = view_of_long_logs(qtbot, length)
    other.viewport().grab()
    view = view_of_long_logs(qtbot, length)
    calls = itertools.count()
    sys.setprofile(lambda *_: next(calls))
    view.viewport().grab()
    sys.setprofile(None)

    assert in_view(view, length + 1)
    return next(calls)


@pytest.mark.slow
def test_only_the_visible_entries_of_a_long_log_are_read(qtbot: QtBot) -> None:
    assert calls_to_paint(qtbot, 10_000) < calls_to_paint(qtbot, 1_000) + 100


def test_selecting_a_folded_entry_centers_it_and_stops_following(
    view: LogsView, world: World
) -> None:
    world.run_until(ms(3_000))
    view.show_frame(now(world))
    assert not in_view(view, 20)
    view.set_selected(PickedEntry(1, 20, world.hosts[1].server.log[20].term))
    world.run_until(ms(3_500))
    view.show_frame(now(world))

    assert not view._follows
    assert in_view(view, 20)
    assert spot(view, 0, 20).x() == pytest.approx(view.viewport().width() / 2, abs=150)


def test_heartbeats_do_not_arrange_the_logs(view: LogsView, monkeypatch) -> None:
    world = led_by()
    world.run_until(world.time_us + ms(100))
    view.show_frame(now(world))
    view.grab()
    monkeypatch.setattr(
        "raftviz.ui.stage.logs.widget.logs_pieces", lambda *_: calls.append(1) or []
    )
    calls: list[int] = []
    for _ in range(40):
        world.step()
        view.show_frame(now(world))
        view.grab()

    assert not calls


@pytest.mark.parametrize("offers_moves", [False, True])
def test_the_cards_are_painted_again_only_if_an_event_changes_them(view, monkeypatch, offers_moves):
    world, updates = World.at(new_history(Settings(servers=3))), []
    world.run_until(ms(1_000))
    view.offers_moves = offers_moves
    view.show_frame(now(world))
    before = view.pieces()
    monkeypatch.setattr(view.viewport(), "update", lambda: updates.append(len(world.branch)))
    world.step()
    view.show_frame(now(world))
    assert view.pieces() == before
    assert not updates
