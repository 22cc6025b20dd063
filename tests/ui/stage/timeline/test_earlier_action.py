"""The label that leads back to the last action before the visible time range of the timeline."""

import pytest
from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtTest import QTest
from pytestqt.qtbot import QtBot

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.events import Acted
from raftviz.core.sim.history import Moment
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.ui.base.theme.time_axis import Lanes, TimeScale
from raftviz.ui.stage.timeline.hit_test import EarlierAction, earlier_action
from raftviz.ui.stage.timeline.labels import LabelSizes
from raftviz.ui.stage.timeline.widget import TimelineView
from tests.ui.worlds import timeline_index


@pytest.fixture
def world() -> World:
    """Return a cluster in which S1 crashed at 300 ms and S2 crashed at 400 ms."""
    world = World.at(new_history(Settings()))
    for server, time_us in ((1, ms(300)), (2, ms(400))):
        world.run_until(time_us)
        perform(world, acts.Crash(server))
    world.run_until(ms(5_000))
    return world


def label(world: World, start_us: int) -> EarlierAction | None:
    """Return the label of a timeline that begins at ``start_us``."""
    scale, lanes = TimeScale(start_us, 100, 800), Lanes(servers=5, top=20, height=170, strip=20)
    sizes = LabelSizes(lambda text: 6.0 * len(text), 12, 1)
    return earlier_action(timeline_index(world.history, world.branch), scale, lanes, sizes)


def test_the_label_names_the_last_action_before_the_visible_range(world: World) -> None:
    first, second = label(world, ms(350)), label(world, ms(450))

    assert first is not None
    assert second is not None
    assert (first.time_us, second.time_us) == (ms(300), ms(400))
    assert "S1" in first.pill.text
    assert "S2" in second.pill.text


def test_there_is_no_label_if_no_action_is_out_of_view(world: World) -> None:
    assert label(world, ms(250)) is None


def test_a_click_goes_to_the_event_before_the_action_and_shows_the_action(
    qtbot: QtBot, world: World
) -> None:
    view = TimelineView()
    qtbot.addWidget(view)
    view.resize(900, 220)
    with qtbot.waitExposed(view):
        view.show()
    view.show_moment(Moment(world.history, world.branch, len(world.branch), world.time_us))
    (thing,) = (thing for thing in view.accessible_things() if thing.key == "earlier action")
    spot = QRectF(*thing.box).toRect().center()
    assert "S2" in view.words_at(QPointF(spot))

    with qtbot.waitSignal(view.event_picked) as asked:
        QTest.mouseClick(view.viewport(), Qt.MouseButton.LeftButton, pos=spot)

    assert isinstance(next(world.branch.records(asked.args[0] + 1)).event, Acted)
    assert 0 <= view.scale.x(ms(400)) <= view.scale.width
