"""The plots panel in the window."""

import errno
import os
import sys
from collections.abc import Iterator
from fractions import Fraction
from pathlib import Path

import numpy as np
import pytest
from PySide6.QtCore import QPoint, QPointF, Qt
from PySide6.QtGui import QImage, QWheelEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QFileDialog, QWidget
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.ui.base.theme.theme import DARK, LIGHT
from raftviz.ui.panels.plots.data_series import PLOTS
from raftviz.ui.panels.plots.panel import PlotsView
from raftviz.ui.panels.plots.plot_grid import Panel, PlotGrid
from tests.ui.user import Person, SharedWindow

LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def person(shared_window: SharedWindow, shared_plots: None) -> Iterator[Person]:
    person = shared_window.open(Session.of_settings(Settings(seed=4, requests_us=ms(60))))
    yield person
    for plots in person.window.findChildren(PlotsView):
        plots.choose(PLOTS[:2])


def view(person: Person) -> PlotsView:
    found = person.window.panels["plots"].view
    assert isinstance(found, PlotsView)
    return found


def canvas(person: Person) -> PlotGrid:
    return view(person).canvas


def played(person: Person) -> None:
    """Simulate two seconds."""
    person.session.advance_to(ms(2_000))
    person.window.controller.refresh()
    QApplication.processEvents()


def points(plot: Panel) -> int:
    """Return the number of points in the longest line of a plot."""
    return max(len(line.getOriginalDataset()[0]) for line in plot._lines.values())


def spot(person: Person, plot: int, time_ms: float) -> QPoint:
    """Return a position in a plot, in coordinates of the canvas's viewport."""
    box = canvas(person).panels[PLOTS[plot]].box
    low, high = box.viewRange()[1]
    scene = box.mapViewToScene(QPointF(time_ms, (low + high) / 2))
    return QPoint(canvas(person).mapFromScene(scene))


@pytest.mark.slow
def test_an_empty_panel_explains_what_to_do(person: Person) -> None:
    person.press("F6")

    assert view(person)._empty.isVisible()
    assert view(person)._empty.text() == PlotsView.EMPTY


@pytest.mark.slow
def test_a_branch_that_begins_at_time_zero_has_lines(person: Person) -> None:
    played(person)
    for key in ("Home", "N", "F6"):
        person.press(key)
    played(person)

    assert all(points(panel) > 1 for panel in canvas(person).shown.values())


@pytest.mark.slow
def test_all_six_plots_have_a_title_lines_and_a_cursor(person: Person) -> None:
    person.press("F6")
    played(person)

    for plot in PLOTS:
        view(person).choose((plot,))
        (panel,) = canvas(person).shown.values()
        assert panel._label.text == plot.title
        assert panel.cursor.value() == pytest.approx(2_000, abs=30)
        assert points(panel) > 1


@pytest.mark.slow
def test_a_click_goes_to_that_time(person: Person) -> None:
    person.press("F6")
    played(person)
    QTest.mouseClick(canvas(person).viewport(), LEFT, pos=spot(person, 1, 800))

    assert person.session.time_us == pytest.approx(ms(800), abs=ms(15))
    assert canvas(person).panels[PLOTS[1]].cursor.value() == pytest.approx(800, abs=15)


@pytest.mark.slow
def test_the_wheel_zooms_all_plots_and_a_double_click_shows_the_whole_branch(
    person: Person,
) -> None:
    person.press("F6")
    played(person)
    at = QPointF(spot(person, 0, 1_000))
    event = QWheelEvent(
        at,
        canvas(person).viewport().mapToGlobal(at),
        QPoint(),
        QPoint(0, 480),
        Qt.MouseButton.NoButton,
        Qt.KeyboardModifier.NoModifier,
        Qt.ScrollPhase.NoScrollPhase,
        False,
    )
    all_of_it = canvas(person).span_ms
    QApplication.sendEvent(canvas(person).viewport(), event)
    first, last = canvas(person).span_ms
    assert last - first < 0.5 * (all_of_it[1] - all_of_it[0])
    assert first < 1_000 < last
    for panel in canvas(person).shown.values():
        assert panel.box.viewRange()[0] == pytest.approx([first, last])
    QTest.mouseDClick(canvas(person).viewport(), LEFT, pos=at.toPoint())
    assert canvas(person).span_ms == all_of_it


@pytest.mark.slow
def test_the_plus_and_minus_keys_zoom(person: Person) -> None:
    person.press("F6")
    played(person)
    first, last = canvas(person).span_ms
    QTest.keyClick(canvas(person), Qt.Key.Key_Plus)
    nearer = canvas(person).span_ms
    assert nearer[1] - nearer[0] < last - first
    QTest.keyClick(canvas(person), Qt.Key.Key_Minus)
    assert canvas(person).span_ms[1] - canvas(person).span_ms[0] == pytest.approx(last - first)


@pytest.mark.slow
def test_the_lines_of_servers_are_gray_because_colors_mean_terms(person: Person) -> None:
    person.press("F6")
    played(person)

    assert set(colors(person).values()) == {LIGHT.muted.lower()}


def colors(person: Person) -> dict[int, str]:
    lines = canvas(person).panels[PLOTS[0]]._lines
    return {server: line.opts["pen"].color().name() for server, line in lines.items()}


@pytest.mark.slow
def test_only_the_selected_server_has_the_color_of_a_selection(person: Person) -> None:
    person.press("F6")
    played(person)
    before = colors(person)
    person.press("3")
    assert [
        server for server, color in colors(person).items() if color == LIGHT.accent.lower()
    ] == [3]
    person.press("Esc")
    assert colors(person) == before


@pytest.mark.slow
def test_the_line_of_a_crashed_server_ends(person: Person) -> None:
    person.press("F6")
    person.session.dispatch(Crash(2))
    played(person)
    lines = canvas(person).panels[PLOTS[0]].data

    assert [server for server, (_, y) in lines.items() if np.isnan(y[-1])] == [2]


@pytest.mark.slow
def test_one_to_three_plots_can_be_chosen(person: Person) -> None:
    person.press("F6")
    choices = view(person).choices
    for click, shown in ((0, [1]), (1, [1]), (5, [1, 5]), (3, [1, 3, 5]), (0, [0, 3, 5])):
        choices[PLOTS[click]].trigger()
        checked = [plot for plot, action in choices.items() if action.isChecked()]
        assert list(canvas(person).shown) == checked == [PLOTS[at] for at in shown]


@pytest.mark.slow
def test_the_tooltip_of_the_commit_rate_has_the_plotted_value(person: Person) -> None:
    person.press("F6")
    view(person).choose(PLOTS[5:])
    played(person)
    _, rates = canvas(person).panels[PLOTS[5]].data[0]

    assert f"{rates[-1]:.1f}" in canvas(person).words_at(QPointF(spot(person, 5, 2_100)))


def test_the_times_have_a_unit(qtbot: QtBot) -> None:
    panel = Panel(PLOTS[0])
    axis = panel._time
    ((spacing, values),) = axis.tickValues(0, 4_000, 4_000)

    assert "2,000 ms" in axis.tickStrings(values, 1, spacing)


@pytest.mark.slow
def test_the_tooltip_of_a_plot_contains_its_value(person: Person) -> None:
    person.press("F6")
    played(person)

    assert canvas(person).words_at(QPointF(spot(person, 0, 1_000))).startswith(PLOTS[0].title)
    assert canvas(person).words_at(QPointF(1, 1)) == ""
    assert "term 1" in canvas(person).accessibleDescription()


@pytest.mark.slow
def test_lines_grow_during_playback(person: Person) -> None:
    person.press("F6")
    played(person)
    before = points(canvas(person).panels[PLOTS[1]])
    person.press("Space")
    person.wait(4.0, frames=40)
    person.press("Space")
    person.press("Alt+Shift+Right")

    assert points(canvas(person).panels[PLOTS[1]]) > before


@pytest.mark.slow
def test_the_panel_uses_the_dark_theme(person: Person) -> None:
    person.press("F6")
    played(person)
    person.window.set_theme(DARK)
    image = canvas(person).grab().toImage()

    assert image.pixelColor(2, 2).name().upper() == DARK.surface


@pytest.mark.slow
def test_plots_are_saved_as_png_svg_and_csv(person: Person, tmp_path: Path) -> None:
    person.press("F6")
    played(person)
    for ending in (".png", ".svg", ".csv"):
        view(person).export(tmp_path / f"plots{ending}")
        assert f"plots{ending}" in person.status

    assert not QImage(str(tmp_path / "plots.png")).isNull()
    drawing = (tmp_path / "plots.svg").read_text(encoding="utf-8")
    assert "<svg" in drawing
    assert all(plot.title in drawing for plot in canvas(person).shown)
    assert (tmp_path / "plots.csv").read_text(encoding="utf-8").startswith("time_ms,measure,")


@pytest.mark.slow
def test_a_shortcut_opens_the_export_dialog(person: Person, tmp_path: Path) -> None:
    played(person)
    person.press("Shift+F6")
    dialog = view(person).findChild(QFileDialog)
    assert isinstance(dialog, QFileDialog)
    dialog.selectNameFilter(next(kind for kind in dialog.nameFilters() if "*.csv" in kind))
    dialog.fileSelected.emit(str(tmp_path / "mine"))
    dialog.close()

    assert (tmp_path / "mine.csv").exists()


@pytest.mark.slow
def test_an_unwritable_path_is_reported(person: Person, tmp_path: Path) -> None:
    person.press("F6")
    played(person)
    for ending in (".png", ".svg", ".csv"):
        view(person).export(tmp_path / "nowhere" / f"plots{ending}")
        assert os.strerror(errno.ENOENT) in person.status


def test_pyqtgraph_is_imported_when_the_panel_is_first_shown(person: Person) -> None:
    hook = sys.excepthook
    person.press("F6")

    assert "pyqtgraph" in sys.modules
    assert sys.excepthook is hook


@pytest.mark.slow
def test_another_session_resets_the_panel(person: Person) -> None:
    person.press("F6")
    played(person)
    QTest.keyClick(canvas(person), Qt.Key.Key_Plus)
    person.window.controller.open(Session.of_settings(Settings(seed=5)))

    assert view(person)._empty.isVisible()
    assert canvas(person).span_ms[0] == 0.0


@pytest.mark.slow
def test_the_lines_reach_the_last_event_when_playback_is_paused(person: Person) -> None:
    person.press("F6")
    person.window.controller.set_speed(Fraction(1))
    person.press("Space")
    person.wait(1.2, frames=12)
    person.press("Space")
    drawn = [points(panel) for panel in canvas(person).shown.values()]
    person.window.controller.refresh()

    assert drawn == [points(panel) for panel in canvas(person).shown.values()]


@pytest.mark.parametrize("highest", [0.3, 7.0, 34.0, 96_000.0])
def test_a_low_plot_has_several_labels(qtbot: QtBot, highest: float) -> None:
    axis = Panel(PLOTS[4])._axis
    ((step, _),) = axis.tickSpacing(0.0, highest, 70.0)
    assert 2 <= highest // step + 1 <= 4


@pytest.mark.slow
def test_all_plots_fit_into_the_panel(person: Person) -> None:
    person.window.resize(1230, 700)
    person.window.context.show_panel("plots")
    played(person)
    view(person).choose(PLOTS[3:])
    QApplication.processEvents()
    last = canvas(person).panels[PLOTS[-1]].box.sceneBoundingRect()
    assert last.right() <= canvas(person).viewport().width()


def test_no_axis_has_a_negative_label(qtbot: QtBot) -> None:
    panel = Panel(PLOTS[-1])
    assert panel._axis.tickStrings([-0.1, 0.0, 0.1], 1, 0.1) == ["", "0", "0.1"]


def test_a_narrow_time_axis_has_one_label_near_its_middle(qtbot: QtBot) -> None:
    panel = Panel(PLOTS[0])
    ((_, values),) = panel._time.tickValues(0, 55_000, 10)

    assert values == [30_000]


@pytest.mark.slow
def test_only_the_shown_plots_are_created(qtbot: QtBot, shared_plots: None) -> None:
    qtbot.addWidget(buttons := QWidget())
    qtbot.addWidget(grid := PlotGrid(buttons))
    grid.show_plots(PLOTS[:2])
    assert len(grid.panels) == 2
