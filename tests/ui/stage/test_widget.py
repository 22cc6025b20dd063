"""Tests of the stage in the main window."""

from unittest.mock import patch

import attrs
import pytest
from PySide6.QtWidgets import QApplication

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.ui.base.session.player import SessionPlayer
from raftviz.ui.stage.motion.gestures import REGROUP, duration_ms
from raftviz.ui.stage.ring.painter import Painter
from raftviz.ui.stage.ring.partition_planner import PartitionBar
from raftviz.ui.stage.widget import Stage
from tests.core.sim.worlds import a_world, do
from tests.ui.stage.real_time import pass_real_time
from tests.ui.user import ManualClock, Person
from tests.ui.worlds import now


@pytest.fixture
def person(shared_window):
    session = Session.of_settings(Settings(seed=4, requests_us=ms(50)))
    session.advance_to(ms(1_500))
    user = shared_window.open(session)
    yield user
    user.window.layouts.choose("explore")


@pytest.mark.long
@pytest.mark.parametrize("layout", ["explore", "lesson", "presenter"])
@pytest.mark.parametrize(
    ("size", "scale"), [((1280, 720), 1.0), ((1280, 720), 1.5), ((1024, 768), 1.0)]
)
def test_five_logs_with_six_entries_are_beside_the_ring(
    person: Person, layout, size, scale
) -> None:
    window = person.window
    window.looks.choose_text_scale(scale)
    window.layouts.choose(layout)
    window.showNormal()
    window.resize(*size)
    QApplication.processEvents()
    grid = window.logs.grid
    assert window.logs.x() >= window.canvas.width() > 0
    assert len(grid.places.visible) == 5
    assert grid.column_count >= 5
    assert grid.shape.high >= 32


@pytest.mark.parametrize(("size", "entries"), [((1366, 768), 7), ((1920, 1080), 12)])
def test_the_default_window_unfolds_the_entries_of_five_servers(
    shared_window, size, entries
) -> None:
    session = Session.of_settings(Settings(seed=4, requests_us=ms(50)))
    session.step_to(lambda _: session.branch.committed(len(session.branch)).last_index == entries)
    window = shared_window.open(session).window
    window.resize(*size)
    QApplication.processEvents()
    tiles = [piece for piece in window.logs.pieces() if piece.entry]
    assert {piece.entry.index for piece in tiles} == set(range(1, entries + 1))
    assert all(piece.look.text or piece.look.is_no_op for piece in tiles)
    assert len(window.logs.grid.places.visible) == 5


def test_the_shortcut_and_the_id_of_the_logs_focus_them(person: Person) -> None:
    window = person.window
    for show in (lambda: person.press("Ctrl+5"), lambda: window.context.show_panel("logs")):
        window.canvas.setFocus()
        show()
        assert window.focusWidget() is window.logs


@pytest.mark.slow
def test_in_a_comparison_the_visible_logs_get_the_focus(person: Person) -> None:
    for key in ("N", "=", "Ctrl+5"):
        person.press(key)
    panes = person.window.compare.view.panes.values()
    assert [pane.logs is person.window.focusWidget() for pane in panes].count(True) == 1


@pytest.mark.slow
def test_the_bar_for_a_partition_is_below_the_ring_and_the_logs(person: Person) -> None:
    stage = person.window.stage
    person.window.command_actions["partition"].trigger()
    QApplication.processEvents()
    bar = stage.findChild(PartitionBar)
    assert bar.isVisible()
    assert bar.width() == stage.width()
    assert stage.logs.height() == bar.y()
    person.press("Esc")
    QApplication.processEvents()
    assert stage.logs.height() == stage.height()


# Motions

GLIDE_MS = duration_ms(REGROUP)


@pytest.fixture
def clock() -> ManualClock:
    return ManualClock()


@pytest.fixture
def stage(qtbot, clock: ManualClock) -> Stage:
    made = Stage()
    made.motion.source = SessionPlayer(Session.of_settings(Settings()), clock)
    qtbot.addWidget(made)
    made.resize(1000, 460)
    made.show()
    return made


def show_partition(stage: Stage):
    """Show a cluster, and then the moment in which it is partitioned. Return this moment."""
    world = a_world()
    stage.show_moment(now(world))
    stage.canvas.grab()
    do(world, "partition S1 S3")
    stage.show_moment(now(world))
    return now(world)


def test_a_screen_reader_hears_the_sides_of_a_partition(stage: Stage) -> None:
    show_partition(stage)
    assert "S1 and S3: 2 servers can't commit" in stage.canvas.accessibleDescription()


def arrived(stage: Stage) -> float:
    """Paint the ring. Return how far its servers have come on their way to the sides, from 0 to 1."""
    with patch.object(Painter, "paint") as paint:
        stage.canvas.grab()
    *_, cast = paint.call_args.args
    ways = [pose.way for actors in cast.actors.values() for _, pose in actors]
    return 1 - max(ways, default=0)


def test_during_playback_a_motion_follows_the_real_time(stage: Stage, clock: ManualClock) -> None:
    stage.set_playing(playing=True)
    moment, seen = show_partition(stage), []
    for time_us, part in enumerate((0, 0.5, 1)):
        clock.now_s = part * GLIDE_MS / 1000
        stage.show_moment(attrs.evolve(moment, time_us=time_us))
        seen.append(arrived(stage))
    assert 0 == seen[0] < seen[1] < seen[2] == 1


def test_a_motion_ends_when_time_goes_back(stage: Stage) -> None:
    moment = show_partition(stage)
    assert arrived(stage) == 0
    stage.show_moment(attrs.evolve(moment, count=moment.count - 1))
    assert arrived(stage) == 1


def test_a_paused_stage_comes_to_rest(stage: Stage, clock: ManualClock) -> None:
    show_partition(stage)
    seen = [arrived(stage)]
    for _ in range(2):
        pass_real_time(stage, clock, GLIDE_MS / 2)
        seen.append(arrived(stage))
    assert 0 == seen[0] < seen[1] < seen[2] == 1


def test_a_motion_that_has_come_to_rest_does_not_start_again_with_the_playback(
    stage: Stage, clock: ManualClock
) -> None:
    show_partition(stage)
    assert arrived(stage) == 0
    pass_real_time(stage, clock, GLIDE_MS)
    stage.set_playing(playing=True)
    assert arrived(stage) == 1


@pytest.mark.parametrize("playing", [False, True])
def test_with_reduced_motion_servers_are_on_their_sides_at_once(stage: Stage, playing) -> None:
    stage.set_reduced_motion(reduced=True)
    stage.set_playing(playing=playing)
    show_partition(stage)
    assert arrived(stage) == 1
