"""The timeline widget with mouse and keyboard input."""

import attrs
import numpy as np
import pytest
from PySide6.QtCore import QEvent, QPoint, QPointF, Qt
from PySide6.QtGui import QImage, QMouseEvent, QWheelEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QWidget
from pytestqt.qtbot import QtBot

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.session.selection import PickedMessage, PickedServer
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.details import BASIC_DETAILS
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.theme import DARK, LIGHT
from raftviz.ui.base.theme.time_axis import TimeScale
from raftviz.ui.stage.timeline.chart_cache import PaintedChart
from raftviz.ui.stage.timeline.scene import arrows, legs_in
from raftviz.ui.stage.timeline.widget import HINT, TimelineView
from tests.ui.worlds import timeline_index

LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def world() -> World:
    world = World.at(new_history(Settings(requests_us=ms(80))))
    world.run_until(ms(300))
    perform(world, acts.Crash("leader"))
    world.run_until(ms(400))
    return world


@pytest.fixture
def view(qtbot: QtBot, world: World) -> TimelineView:
    view = TimelineView()
    qtbot.addWidget(view)
    view.resize(1_600, 220)
    with qtbot.waitExposed(view):
        view.show()
    view.show_moment(now(world))
    return view


def now(world: World) -> Moment:
    return Moment(world.history, world.branch, len(world.branch), world.time_us)


def at(world: World, time_us: int) -> Moment:
    return Moment(world.history, world.branch, world.branch.count_at(time_us), time_us)


def gutter(view: TimelineView) -> float:
    return Style.of(LIGHT, view.font()).gutter


def place(view: TimelineView, time_us: float, lane: int = 0) -> QPoint:
    lanes = Style.of(LIGHT, view.font()).lanes(5, view.height())
    return QPoint(round(gutter(view) + view.scale.x(time_us)), round(lanes.y(lane)))


def grabbed(view: TimelineView) -> QImage:
    return view.grab().toImage()


def colors_at(view: TimelineView, time_us: int) -> set[str]:
    """Return the colors along the lanes at one time. The font decides which parts labels cover."""
    image, top, bottom = grabbed(view), place(view, time_us, 1), place(view, time_us, 5)
    columns, rows = range(top.x() - 1, top.x() + 2), range(top.y(), bottom.y())
    return {image.pixelColor(x, y).name().upper() for x in columns for y in rows}


def turn(view: TimelineView, x: float, notches: float, *, shift: bool = False) -> None:
    held = Qt.KeyboardModifier.ShiftModifier if shift else Qt.KeyboardModifier.NoModifier
    event = QWheelEvent(
        QPointF(x, 100),
        view.mapToGlobal(QPointF(x, 100)),
        QPoint(),
        QPoint(0, round(120 * notches)),
        Qt.MouseButton.NoButton,
        held,
        Qt.ScrollPhase.NoScrollPhase,
        False,
    )
    QApplication.sendEvent(view.viewport(), event)


def move(view: TimelineView, spot: QPoint, held: Qt.MouseButton) -> None:
    event = QMouseEvent(
        QEvent.Type.MouseMove,
        QPointF(spot),
        view.mapToGlobal(QPointF(spot)),
        Qt.MouseButton.NoButton,
        held,
        Qt.KeyboardModifier.NoModifier,
    )
    QApplication.sendEvent(view.viewport(), event)


def arrow_spot(view: TimelineView, world: World) -> tuple[int, QPoint]:
    """Return the flight and the middle of an arrow that has no other arrows nearby."""
    view.look_like(TimeScale(0, 250, view.scale.width))
    index = timeline_index(world.history, world.branch)
    lanes = Style.of(LIGHT, view.font()).lanes(5, view.height())
    rows = legs_in(index, 0, ms(290), world.time_us)
    some = arrows(index, rows, view.scale, lanes, world.time_us)
    row = int(np.flatnonzero(index.legs.column("source")[rows] == 0)[0])
    x, y = (some.x0[row] + some.x1[row]) / 2, (some.y0[row] + some.y1[row]) / 2
    flight = index.legs.value(int(rows[row]), "id")
    return flight, QPoint(round(gutter(view) + float(x)), round(float(y)))


def test_an_empty_timeline_can_be_painted(qtbot: QtBot) -> None:
    view = TimelineView()
    qtbot.addWidget(view)

    assert not view.grab().isNull()


def test_a_click_on_an_empty_position_goes_to_that_time(qtbot: QtBot, view: TimelineView) -> None:
    with qtbot.waitSignal(view.seek_wanted) as asked:
        QTest.mouseClick(view.viewport(), LEFT, pos=QPoint(place(view, ms(60)).x(), 205))

    assert asked.args[0] == pytest.approx(ms(60), abs=1_000)


@pytest.mark.slow
def test_dragging_beyond_the_edge_scrolls_until_the_button_is_released(
    view: TimelineView, world: World
) -> None:
    world.run_until(ms(20_000))
    view.show_moment(now(world))
    times: list[int] = []
    view.seek_wanted.connect(times.append)
    view.seek_wanted.connect(lambda time_us: view.show_moment(at(world, time_us)))
    outside = QPoint(round(gutter(view)) - 30, 205)
    QTest.mousePress(view.viewport(), LEFT, pos=outside + QPoint(200, 0))
    move(view, outside, LEFT)
    for _ in range(3):
        view._edge.timeout.emit()
    assert times == sorted(times, reverse=True)
    assert len(set(times[-4:])) == 4
    QTest.mouseRelease(view.viewport(), LEFT, pos=outside)
    assert not view._edge.isActive()


@pytest.mark.slow
def test_dragging_to_the_right_edge_scrolls_to_the_end_of_the_simulation(
    view: TimelineView, world: World
) -> None:
    world.run_until(ms(2_000))
    view.show_moment(at(world, ms(100)))
    view.seek_wanted.connect(lambda time_us: view.show_moment(at(world, time_us)))
    inside = QPoint(view.viewport().width() - 6, 205)
    QTest.mousePress(view.viewport(), LEFT, pos=inside - QPoint(200, 0))
    move(view, inside, LEFT)
    assert view.scale.end_us < ms(1_000)
    for _ in range(300):
        view._edge.timeout.emit()
    assert view.scale.end_us == pytest.approx(ms(2_000))


def test_a_click_at_the_edge_does_not_scroll(view: TimelineView) -> None:
    QTest.mousePress(view.viewport(), LEFT, pos=QPoint(view.viewport().width() - 6, 205))
    assert not view._edge.isActive()


def test_dragging_moves_the_cursor(view: TimelineView) -> None:
    asked: list[int] = []
    view.seek_wanted.connect(asked.append)
    QTest.mousePress(view.viewport(), LEFT, pos=QPoint(place(view, ms(60)).x(), 205))
    for time in (80, 100, 120):
        move(view, QPoint(place(view, ms(time)).x(), 205), LEFT)
    QTest.mouseRelease(view.viewport(), LEFT, pos=QPoint(place(view, ms(120)).x(), 205))

    assert asked == pytest.approx([ms(60), ms(80), ms(100), ms(120)], abs=1_000)


def test_seeking_stops_at_the_end_of_the_simulation(qtbot: QtBot, view: TimelineView) -> None:
    with qtbot.waitSignal(view.seek_wanted) as asked:
        QTest.mouseClick(view.viewport(), LEFT, pos=QPoint(view.width() - 5, 205))

    assert asked.args == [ms(400)]


def test_signals_can_carry_times_above_32_bits(view: TimelineView) -> None:
    heard: list[int] = []
    view.seek_wanted.connect(heard.append)
    view.message_picked.connect(heard.append)
    view.seek_wanted.emit(1 << 40)
    view.message_picked.emit(1 << 41)

    assert heard == [1 << 40, 1 << 41]


def test_a_click_on_an_arrow_selects_its_message(
    qtbot: QtBot, view: TimelineView, world: World
) -> None:
    flight, spot = arrow_spot(view, world)
    with qtbot.waitSignal(view.message_picked) as picked, qtbot.assertNotEmitted(view.seek_wanted):
        QTest.mouseClick(view.viewport(), LEFT, pos=spot)

    assert picked.args == [flight]


def test_a_click_on_an_action_selects_its_event(
    qtbot: QtBot, view: TimelineView, world: World
) -> None:
    number = next(
        n
        for n, r in enumerate(world.branch.records())
        if type(r.event).__name__ == "ActionPerformed"
    )
    with qtbot.waitSignal(view.event_picked) as picked:
        QTest.mouseClick(view.viewport(), LEFT, pos=place(view, ms(300), world.branch[number].part))

    assert picked.args == [number]


def test_the_tooltip_of_a_message_describes_it(view: TimelineView, world: World) -> None:
    _, spot = arrow_spot(view, world)

    assert view.words_at(QPointF(spot)).startswith("The command “z=1” from C1 to S")


def test_a_message_is_marked_while_the_mouse_is_over_it(
    qtbot: QtBot, view: TimelineView, world: World
) -> None:
    _, spot = arrow_spot(view, world)
    window = QWidget()
    qtbot.addWidget(window)
    window.resize(view.width(), view.height() + 50)
    view.setParent(window)
    view.show()
    with qtbot.waitActive(window):
        window.show()
    plain = grabbed(view)
    QTest.mouseMove(window.windowHandle(), spot)
    assert grabbed(view) != plain
    assert view.viewport().cursor().shape() is Qt.CursorShape.PointingHandCursor
    QTest.mouseMove(window.windowHandle(), QPoint(10, view.height() + 20))
    assert grabbed(view) == plain
    view.setParent(None)


def test_the_tooltip_of_a_lane_describes_the_server(view: TimelineView) -> None:
    assert view.words_at(QPointF(place(view, ms(20), 3))).startswith("S3: ")


def test_the_wheel_zooms_at_the_mouse_position(view: TimelineView) -> None:
    before = view.scale
    x = 400 - gutter(view)
    turn(view, 400, 2)

    assert view.scale.us_per_px < before.us_per_px
    assert view.scale.time_us(x) == pytest.approx(before.time_us(x))


def test_zooming_left_of_time_zero_keeps_the_branch_in_view(view: TimelineView) -> None:
    turn(view, gutter(view), 50)
    grabbed(view)

    assert 0 <= view.scale.x(0) <= view.scale.width


def test_shift_and_the_wheel_scroll(view: TimelineView) -> None:
    before = view.scale
    turn(view, 400, -1, shift=True)

    assert view.scale.start_us > before.start_us
    assert view.scale.us_per_px == before.us_per_px


def test_a_double_click_shows_the_whole_branch(view: TimelineView) -> None:
    turn(view, 400, 8)
    QTest.mouseDClick(view.viewport(), LEFT, pos=QPoint(300, 205))

    assert view.scale.x(0) >= 0
    assert view.scale.x(ms(400)) <= view.scale.width


def test_the_zoom_stays_during_playback(view: TimelineView, world: World) -> None:
    turn(view, 400, 3)
    closeness = view.scale.us_per_px
    world.run_until(ms(900))
    view.show_moment(now(world))

    assert view.scale.us_per_px == closeness


def test_the_cursor_stays_visible_during_playback(view: TimelineView, world: World) -> None:
    for time in range(400, 2_000, 16):
        world.run_until(ms(time))
        view.show_moment(now(world))

        assert 0 <= view.scale.x(ms(time)) <= view.scale.width


def test_a_scrolled_view_stays_during_playback(view: TimelineView, world: World) -> None:
    world.run_until(ms(3_000))
    view.show_moment(now(world))
    turn(view, 400, 30, shift=True)
    elsewhere = view.scale
    world.run_until(ms(3_016))
    view.show_moment(now(world))

    assert view.scale is elsewhere


def test_a_jump_brings_the_cursor_back_into_view(view: TimelineView, world: World) -> None:
    world.run_until(ms(3_000))
    view.show_moment(now(world))
    view.show_moment(at(world, ms(50)))

    assert 0 <= view.scale.x(ms(50)) <= view.scale.width


def test_moving_the_cursor_does_not_repaint_the_chart(view: TimelineView, world: World) -> None:
    grabbed(view)
    kept = view._renderer  # the cached chart is the only evidence that nothing was painted again
    view.show_moment(at(world, ms(390)))

    assert view._renderer is kept


def test_another_branch_can_be_shown(view: TimelineView, world: World) -> None:
    other = World.at(world.history, world.branch, count=40)
    perform(other, acts.Crash(3))
    other.run_until(ms(500))
    view.show_moment(now(other))

    assert view.words_at(QPointF(place(view, ms(470), 3))).startswith("S3: crashed")


def test_a_violation_is_red(view: TimelineView) -> None:
    assert LIGHT.broken not in colors_at(view, ms(350))
    view.set_violations([(ms(350), (1, 2), "election_safety")])

    assert LIGHT.broken in colors_at(view, ms(350))


@pytest.mark.parametrize("theme", [LIGHT, DARK], ids=lambda theme: theme.name)
def test_the_theme_sets_the_background_color(view: TimelineView, theme: object) -> None:
    view.set_theme(theme)

    assert grabbed(view).pixelColor(3, 130).name().upper() == theme.surface


def test_the_focus_is_visible_to_keyboard_users(qtbot: QtBot, view: TimelineView) -> None:
    view.clearFocus()
    without = grabbed(view)
    view.setFocus(Qt.FocusReason.TabFocusReason)
    view.activateWindow()
    qtbot.waitUntil(view.hasFocus)

    assert grabbed(view) != without


def test_the_timeline_ignores_the_left_and_right_keys(qtbot: QtBot, view: TimelineView) -> None:
    before = view.scale
    with qtbot.assertNotEmitted(view.seek_wanted):
        QTest.keyClick(view, Qt.Key.Key_Left)

    assert view.scale is before


def test_the_timeline_has_an_accessible_name(view: TimelineView) -> None:
    assert view.accessibleName()
    assert view.accessibleDescription()


def test_a_larger_font_widens_the_column_of_server_names(view: TimelineView) -> None:
    narrow = gutter(view)
    font = view.font()
    font.setPointSizeF(font.pointSizeF() * 2)
    view.setFont(font)

    assert gutter(view) > 1.5 * narrow
    assert view.scale.width == pytest.approx(view.width() - gutter(view))


def test_violations_set_before_the_branch_is_shown_are_kept(view: TimelineView) -> None:
    fresh = World.at(new_history(Settings(seed=2)))
    fresh.run_until(ms(400))
    view.set_violations([(ms(350), (1, 2), "election_safety")])
    view.show_moment(now(fresh))

    assert LIGHT.broken in colors_at(view, ms(350))


def test_an_empty_branch_shows_enough_time_for_an_election(view: TimelineView) -> None:
    view.show_moment(now(World.at(new_history(Settings(seed=2)))))
    view.fit_all()

    assert view.scale.x(0) >= 0
    assert view.scale.end_us > ms(400)


def test_a_view_of_the_whole_branch_stays_complete_after_resizing(
    view: TimelineView, world: World
) -> None:
    world.run_until(ms(5_000))
    view.show_moment(now(world))
    view.fit_all()
    view.resize(700, 220)

    assert view.scale.x(0) >= 0
    assert view.scale.width * 0.9 < view.scale.x(ms(5_000)) <= view.scale.width


# The chart cache


def fresh(qtbot: QtBot, view: TimelineView, moment: Moment) -> QImage:
    """Return what a new widget paints for the same time range."""
    other = TimelineView()
    qtbot.addWidget(other)
    other.resize(view.size())
    with qtbot.waitExposed(other):
        other.show()
    other.show_moment(moment)
    other.look_like(view.scale)
    image = grabbed(other)
    other.close()
    return image


def largest_difference(left: QImage, other: QImage) -> int:
    """Return the largest difference of any color channel, up to 255.

    The edges are ignored, because they show the focus, and Qt restarts dashed lines at the clip.
    """
    first, second = (
        np.frombuffer(image.constBits(), np.uint8)
        .reshape(image.height(), image.width(), 4)[5:-5, 110:-5]
        .astype(int)
        for image in (left, other)
    )
    return int(np.abs(first - second).max())


@pytest.mark.long
def test_a_scrolled_chart_equals_a_newly_painted_one(qtbot: QtBot) -> None:
    world = World.at(new_history(Settings(seed=5, requests_us=ms(30), loss=0.05)))
    view = TimelineView()
    qtbot.addWidget(view)
    view.resize(900, 220)
    with qtbot.waitExposed(view):
        view.show()
    happens: dict[int, acts.Action] = {
        30: acts.Crash("leader"),
        45: acts.Restart(1),
        60: acts.Pause(2),
        75: acts.Resume(2),
    }
    painted = 0
    for frame in range(130):
        if frame in happens:
            perform(world, happens[frame])
        world.run_until(world.time_us + 1 + 3_700 * (1 + frame % 3))
        view.show_moment(now(world))
        image = grabbed(view)
        if frame % 9 == 8:
            painted += 1
            assert largest_difference(image, fresh(qtbot, view, now(world))) < 24, frame
    assert painted > 10
    assert view.scale.start_us > ms(200)


def test_during_playback_only_the_end_of_the_chart_is_painted(
    view: TimelineView, world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    grabbed(view)
    begins: list[float] = []
    carry_on = PaintedChart.carry_on

    def noted(*args: object) -> float:
        begins.append(carry_on(*args))
        return begins[-1]

    monkeypatch.setattr(PaintedChart, "carry_on", noted)
    for _ in range(5):
        world.run_until(world.time_us + 800)
        view.show_moment(now(world))
        grabbed(view)
    assert len(begins) == 5
    assert min(begins) > 0.5 * view.scale.width


def cursor_x(view: TimelineView) -> int:
    """Return the last column of pixels in which the cursor's line crosses the lanes."""
    image, accent, y = grabbed(view), LIGHT.accent.lower(), round(view._shown().picture.lanes.y(3))
    # The frame of the keyboard focus has the same color.
    return max(x for x in range(image.width() - 5) if image.pixelColor(x, y).name() == accent)


@pytest.mark.slow
def test_the_cursor_moves_during_playback_if_no_messages_are_shown(
    view: TimelineView, world: World
) -> None:
    world.run_until(ms(20_000))
    view.show_moment(now(world))
    view.fit_all()
    view._shown()
    assert view.toolTip() == f"Zoom in to see all messages.\n{HINT}"
    view.show_moment(at(world, ms(10_000)))
    before = cursor_x(view)
    view.show_moment(at(world, ms(10_040)))
    assert cursor_x(view) > before


def test_the_selected_server_has_a_ring_around_its_name(view: TimelineView) -> None:
    def names() -> QImage:
        return view.grab().toImage().copy(0, 0, round(gutter(view)), view.height())

    before = names()
    view.set_selected(PickedServer(2))
    selected = names()
    view.set_selected(None)
    assert selected != before
    assert names() == before


def test_the_label_of_a_request_makes_room_for_the_result(view: TimelineView) -> None:
    world = World.at(new_history(Settings()))
    world.run_until(ms(400))
    perform(world, act_from_text("request x=1", 5))
    view.show_moment(now(world))
    view.look_like(TimeScale(0, 1_500, view.scale.width))
    assert view._shown().event_labels
    world.run_until(ms(600))
    view.show_moment(now(world))
    assert not view._shown().event_labels


def reopen_after_idle_time(view: TimelineView) -> World:
    """Open the timeline three seconds after a crash at 3 s."""
    world = World.at(new_history(Settings(servers=3)))
    view.hide()
    world.run_until(ms(3_000))
    perform(world, acts.Crash(world.hosts[1].server.leader_id % 3 + 1))
    world.run_until(ms(6_000))
    view.show_moment(now(world))
    view.show()
    return world


def test_the_timeline_opens_on_the_last_thing_that_happened(view: TimelineView) -> None:
    reopen_after_idle_time(view)
    view.resize(700, 220)

    assert ms(2_500) < view.scale.start_us < ms(3_000) < view.scale.end_us < ms(4_000)


@pytest.mark.slow
@pytest.mark.parametrize("requests_ms", [10, 100, 600])
def test_after_a_long_run_the_timeline_opens_on_few_messages(
    view: TimelineView, requests_ms: int
) -> None:
    world = World.at(new_history(Settings(requests_us=ms(requests_ms))))
    view.hide()
    world.run_until(ms(2_500))
    view.show_moment(now(world))
    view.show()

    assert 10 < len(view._shown().picture.arrows) < 120
    assert view.scale.start_us < world.time_us < view.scale.end_us


def test_at_the_start_of_a_long_run_the_timeline_opens_on_its_beginning(
    view: TimelineView, world: World
) -> None:
    view.hide()
    world.run_until(ms(2_000))
    view.show_moment(at(world, 0))
    view.show()

    assert view.scale.start_us < 0 < view.scale.end_us < ms(600)


def test_after_opening_a_step_brings_the_cursor_into_view(view: TimelineView) -> None:
    world = reopen_after_idle_time(view)
    world.run_until(ms(6_001))
    view.show_moment(now(world))

    assert view.scale.start_us < ms(6_001) < view.scale.end_us


def test_opening_keeps_a_range_that_the_user_chose(view: TimelineView) -> None:
    turn(view, 400, 3)
    chosen = view.scale
    view.hide()
    view.show()

    assert view.scale == chosen


def test_a_selected_message_is_shown_although_it_is_in_a_stream(view: TimelineView) -> None:
    view.look_like(TimeScale(-ms(2_000), 20_000, view.scale.width))
    before = grabbed(view)
    view.set_selected(PickedMessage(view._shown().index.legs.value(0, "id")))
    assert grabbed(view) != before


def test_without_terms_a_leader_has_a_label_without_a_number(
    view: TimelineView, world: World
) -> None:
    view.show_moment(attrs.evolve(now(world), secrecy=Secrecy(details=BASIC_DETAILS)))
    texts = [pill.text for pill in view._shown().pills]
    assert texts
    assert not any(map(str.isdigit, "".join(texts)))
