"""Tests that cached pixmaps look the same as a new painting."""

from array import array
from math import cos, pi, sin

import attrs
import numpy as np
import numpy.typing as npt
import pytest
from PySide6.QtGui import QColor, QImage, QPainter, QPixmap
from pytestqt.qtbot import QtBot

from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.host import Status
from raftviz.core.sim.world import World
from raftviz.ui.base.theme.primitive_painter import paint_placed
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stage.ring import sprites as atlas
from raftviz.ui.stage.ring.painter import Painter
from raftviz.ui.stage.ring.picture import Marks
from raftviz.ui.stage.ring.sprites import Arcs, Atlas, DotLayer, draw_fragments
from raftviz.ui.stage.ring.symbol_data import ServerFace, ServerSign
from tests.ui.worlds import candidate, election_world, picture, quiet_world, step_until, world

UNUSED_COLOR = QColor("#FF00FF")
"""A colour that no theme uses."""


@pytest.fixture(autouse=True)
def application(qtbot: QtBot) -> None:
    """Create the QApplication, which pixmaps need."""


def new_image(width: int, height: int, ratio: float) -> QImage:
    image = QImage(
        round(width * ratio), round(height * ratio), QImage.Format.Format_ARGB32_Premultiplied
    )
    image.setDevicePixelRatio(ratio)
    image.fill(UNUSED_COLOR)
    return image


@pytest.mark.slow
@pytest.mark.parametrize("ratio", [1.0, 1.25, 1.5, 2.0])
@pytest.mark.parametrize("size", [(803, 601), (1600, 1000), (240, 200)])
def test_the_background_covers_every_pixel(size: tuple[int, int], ratio: float) -> None:
    seen = quiet_world()
    image = new_image(*size, ratio)
    with QPainter(image) as p:
        Painter(LIGHT, "", ratio).paint(p, picture(seen, size=size))
    assert not (np.frombuffer(image.constBits(), np.uint32) == UNUSED_COLOR.rgb()).any()


def painted(painter: Painter, seen: World) -> QImage:
    image = new_image(900, 700, 1.0)
    with QPainter(image) as p:
        painter.paint(p, picture(seen, size=(900.0, 700.0)))
    return image


def channels(image: QImage) -> npt.NDArray[np.int64]:
    """Return blue, green, red and alpha of each pixel, from 0 to 255, by row and column."""
    values = np.frombuffer(image.constBits(), np.uint8).astype(np.int64)
    return values.reshape(image.height(), image.width(), 4)


def largest_difference(image: QImage, other: QImage) -> int:
    """Return the largest difference between two pixels, per channel, from 0 to 255."""
    return int(np.abs(channels(image) - channels(other)).max())


def red_green_difference(image: QImage, other: QImage) -> npt.NDArray[np.int64]:
    """Return by row and column how much the red or the green of two images differs."""
    difference = np.abs(channels(image) - channels(other))
    larger: npt.NDArray[np.int64] = np.maximum(difference[..., 1], difference[..., 2])
    return larger


@pytest.mark.slow
def test_a_reused_painter_paints_the_same_as_a_new_painter() -> None:
    seen, used = quiet_world(), Painter(LIGHT, "", 1.0)
    for _ in range(40):
        seen.run_until(seen.time_us + 2_000)
        painted(used, seen)
    perform(seen, acts.Partition(((1, 2), (3, 4, 5))))
    seen.run_until(seen.time_us + 2_000)
    painted(used, election_world())
    assert largest_difference(painted(used, seen), painted(Painter(LIGHT, "", 1.0), seen)) < 8
    perform(seen, acts.Heal())
    assert largest_difference(painted(used, seen), painted(Painter(LIGHT, "", 1.0), seen)) < 8


def test_the_solid_part_of_a_curve_shrinks_when_the_time_goes_back() -> None:
    seen, used = election_world(), Painter(LIGHT, "", 1.0)
    seen.run_until(seen.time_us + 4_000)
    fresh = painted(used, seen)
    image = new_image(900, 700, 1.0)
    with QPainter(image) as p:
        used.paint(p, picture(seen, seen.time_us + 5_000, size=(900.0, 700.0)))
    assert largest_difference(image, fresh) > 50
    assert largest_difference(painted(used, seen), fresh) < 8


def test_the_highlight_of_a_server_does_not_cover_messages() -> None:
    seen = step_until(election_world(), lambda it: len(it.flights) >= 3)
    images = []
    for highlighted in (frozenset(), frozenset({PickedServer(candidate(seen))})):
        image = new_image(900, 700, 1.0)
        shown = picture(seen, size=(900, 700), marks=Marks(highlighted=highlighted))
        with QPainter(image) as p:
            Painter(LIGHT, "", 1.0).paint(p, shown)
        images.append(image)
    server = shown.server(candidate(seen))
    for sign in shown.messages:
        # The message has just left the server. Compare its side that is inside the highlight.
        x, y = (round(0.95 * a + 0.05 * b) for a, b in ((sign.x, server.x), (sign.y, server.y)))
        assert images[0].pixelColor(x, y) == images[1].pixelColor(x, y)


def test_clearing_a_full_atlas_does_not_change_the_diagram() -> None:
    seen, used = quiet_world(), Painter(LIGHT, "", 1.0)
    fresh = painted(used, seen)
    used.atlas._y = 4_000  # almost full
    assert largest_difference(painted(used, seen), fresh) < 8
    assert used.atlas.generation == 1


def test_a_diagram_without_messages_has_no_fragments_of_earlier_messages() -> None:
    swarm, many, none = DotLayer(Atlas(LIGHT, "", 1.0)), quiet_world(), world()
    assert swarm.lay_out(picture(many, is_still=False).dots)
    assert not swarm.lay_out(picture(none).dots)


def test_the_atlas_holds_a_wide_symbol_on_a_dense_screen() -> None:
    atlas = Atlas(LIGHT, "", 2.5)
    face = ServerFace("S1", 1, "follower", Status.UP, ARC_RADIUS, 13)
    cell = atlas.sprite(shapes.timer(face)[1]._replace(wide=500))
    assert cell.x + cell.w <= atlas.pixmap.width()


def test_messages_without_positions_are_rejected() -> None:
    layer, seen = DotLayer(Atlas(LIGHT, "", 1.0)), quiet_world()
    messages = picture(seen, is_still=False).dots
    assert layer.lay_out(messages)
    with pytest.raises(ValueError, match="different structures"):
        layer.lay_out(attrs.evolve(messages, xs=[], ys=[]))


def test_a_diagram_that_does_not_fit_into_the_atlas_is_painted_completely(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    seen = quiet_world()
    fresh = painted(Painter(LIGHT, "", 1.0), seen)
    monkeypatch.setattr(atlas, "_MOST_USED", 80)
    used = Painter(LIGHT, "", 1.0)
    for frame in range(3):
        assert largest_difference(painted(used, seen), fresh) < 8
        assert used.atlas.generation == frame


def test_an_array_with_an_incomplete_fragment_is_rejected() -> None:
    image = new_image(10, 10, 1.0)
    with QPainter(image) as p, pytest.raises(ValueError, match="multiple of 10"):
        draw_fragments(p, array("d", [0.0] * 19), QPixmap(1, 1))


@pytest.mark.parametrize("radius", [14, 38])
def test_a_long_name_stays_on_its_server(radius: int) -> None:
    face = ServerFace("raft-node-europe-west-12", 1, "follower", Status.UP, radius, 13)
    image = new_image(300, 100, 1.0)
    with QPainter(image) as p:
        paint_placed(p, shapes.server(ServerSign(1, face, 150, 50)), LIGHT, "")
    columns = np.flatnonzero(red_green_difference(image, new_image(300, 100, 1.0)).any(axis=0))
    assert columns[-1] - columns[0] <= 2 * radius + 4


ARC_RADIUS, THICK = 50, 3.3


@pytest.mark.parametrize("ratio", [1.0, 2.0])
@pytest.mark.parametrize(
    "left", [0.0, 0.02, 0.12, 0.13, 0.25, 0.3, 0.4, 0.5, 0.63, 0.75, 0.88, 1.0]
)
def test_a_timer_arc_made_of_sprites_equals_an_arc_drawn_by_qt(left: float, ratio: float) -> None:
    # The limit for differences is that of orange, the color of term 2.
    face = ServerFace("S1", 2, "follower", Status.UP, ARC_RADIUS, 13)
    used, sprites, drawn = (
        Atlas(LIGHT, "", ratio),
        new_image(160, 160, ratio),
        new_image(160, 160, ratio),
    )
    values = Arcs(used).lay_out(ServerSign(1, face, 80, 80), left)
    with QPainter(sprites) as p:
        draw_fragments(p, array("d", values), used.pixmap)
    with QPainter(drawn) as p:
        p.setRenderHint(QPainter.RenderHint.Antialiasing)
        paint_placed(p, (shapes.timer(face, left)[1], 80, 80), LIGHT, "")
    # Ignore both ends of the arc: the start is round, and a disc covers the end.
    turn = 2 * pi * left
    ends = [(80 + ARC_RADIUS * sin(turn), 80 - ARC_RADIUS * cos(turn)), (80, 80 - ARC_RADIUS)]
    y, x = np.indices((sprites.height(), sprites.width())) / ratio
    far = np.min([np.hypot(x - a, y - b) for a, b in ends], axis=0) > 1.45 * THICK + 2
    # Qt draws arcs only approximately.
    assert not (far & (red_green_difference(sprites, drawn) >= 70)).any()
