"""A sprite atlas: one pixmap that contains the symbols of the diagram, such as messages and labels.

Qt can then draw thousands of symbols with one call of ``drawPixmapFragments``. Create a new atlas
if the theme, the font or the device pixel ratio changes.
"""

from array import array
from collections.abc import Hashable, Sequence
from itertools import accumulate
from math import ceil, cos, pi, sin
from typing import Any, NamedTuple

import shiboken6
from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QPainter, QPixmap

from raftviz.ui.base.theme.primitive_painter import paint_placed
from raftviz.ui.base.theme.shape import Shape
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stage.ring.message_data import Dots, MessageFace, MessageLook, Trajectory
from raftviz.ui.stage.ring.symbol_data import ServerSign

_Fragment = QPainter.PixmapFragment

_WIDE = 1024
_MOST_USED = 3_600
"""If the symbols fill more than this height of the atlas, in pixels, the atlas is emptied."""


class Cell(NamedTuple):
    """The position and size of one symbol in the shared pixmap, in device pixels."""

    x: int
    y: int
    w: int
    h: int


class Atlas:
    """Paints each symbol when it is first needed, and returns its position in the shared pixmap.

    ``generation`` counts how often the atlas was emptied. After the atlas was emptied, never use an
    old ``Cell``, because Qt could read invalid memory.
    """

    def __init__(self, theme: Theme, family: str, ratio: float) -> None:
        self.theme = theme
        self.family = family
        self.ratio = ratio
        self.pixmap = self._blank(_WIDE, 256)
        self.generation = 0
        self._cells: dict[Hashable, Cell] = {}
        self._x = self._y = self._row = 0

    def _blank(self, wide: int, high: int) -> QPixmap:
        pixmap = QPixmap(wide, high)
        pixmap.fill(Qt.GlobalColor.transparent)
        return pixmap

    def make_room(self) -> None:
        """Empty the atlas if it is almost full. Call this function only between two frames."""
        if self._y + self._row > _MOST_USED:
            self._cells.clear()
            self._x = self._y = self._row = 0
            self.pixmap = self._blank(_WIDE, 256)
            self.generation += 1

    def sprite(self, shape: Shape) -> Cell:
        """Return the position of a symbol. If the atlas does not contain the symbol yet, paint it."""
        cell = self._cells.get(shape.key)
        if cell is None:
            wide, high = (round(side * self.ratio) for side in self.size_of(shape))
            cell = self._cells[shape.key] = self._place(wide, high)
            with self._painter(cell) as p:
                paint_placed(p, (shape, 0, 0), self.theme, self.family)
        return cell

    def size_of(self, shape: Shape) -> tuple[float, float]:
        """Return the size of a symbol's image. An even number of device pixels has its center between two."""
        pair = 2 / self.ratio
        return pair * ceil(shape.wide / pair), pair * ceil(shape.high / pair)

    def _place(self, w: int, h: int) -> Cell:
        """Reserve room for a new symbol. If necessary, make the pixmap larger."""
        if self._x + w + 1 > _WIDE:
            self._x, self._y, self._row = 0, self._y + self._row + 1, 0
        if self._y + h > self.pixmap.height():
            self._grow(self.pixmap.width(), max(2 * self.pixmap.height(), self._y + h))
        if w > self.pixmap.width():
            self._grow(w, self.pixmap.height())
        cell = Cell(self._x, self._y, w, h)
        self._x += w + 1
        self._row = max(self._row, h)
        return cell

    def _grow(self, wide: int, high: int) -> None:
        larger = self._blank(wide, high)
        with QPainter(larger) as p:
            p.drawPixmap(QPointF(0, 0), self.pixmap)
        self.pixmap = larger

    def _painter(self, cell: Cell) -> QPainter:
        """Return a painter for the area ``cell``, with (0, 0) at the center of this area."""
        p = QPainter(self.pixmap)
        p.setRenderHint(QPainter.RenderHint.Antialiasing)
        p.setClipRect(QRectF(*cell))
        p.translate(cell.x + cell.w / 2, cell.y + cell.h / 2)
        p.scale(self.ratio, self.ratio)
        return p


DOUBLES = 10
"""The number of values for each symbol: position, source rectangle, scale, rotation and opacity."""


def fragment(
    x: float, y: float, cell: Cell, ratio: float, opacity: float = 1.0
) -> tuple[float, ...]:
    """Return the numbers that ``draw_fragments`` needs to draw a symbol centered on (x, y)."""
    return x, y, *cell, 1 / ratio, 1 / ratio, 0.0, opacity


def draw_fragments(p: QPainter, values: "array[float]", pixmap: QPixmap) -> None:
    """Draw symbols from a pixmap, with ``DOUBLES`` values for each symbol.

    PySide expects a pointer to the first fragment of a C array. ``values`` has the same memory
    layout as this array. Qt does not check the length of the array.

    PySide accepts no list of fragments. With one call for each symbol instead of the pointer, a frame
    with 50 servers and 5,000 messages takes 30 ms instead of 7 ms, which halves the frame rate.
    """
    if len(values) % DOUBLES:
        raise ValueError(
            f"The array has {len(values)} values. The length must be a multiple of {DOUBLES}."
        )
    if values:
        head: Any = shiboken6.Shiboken.wrapInstance(values.buffer_info()[0], _Fragment)
        p.drawPixmapFragments(head, len(values) // DOUBLES, pixmap)


class DotLayer:
    """Prepares the images of dots and of the tokens of a crowd, so that Qt can draw them with one call.

    Between two events, only the x and y values of the images change. They are written through a
    memoryview, which raises an error if the number of values is wrong. Without this check, Qt could
    read invalid memory.
    """

    def __init__(self, atlas: Atlas) -> None:
        self.atlas = atlas
        self._generation = atlas.generation
        self._trajectories: Sequence[Trajectory] | None = None
        self._images: dict[MessageFace, bytes] = {}
        self._values = array("d")
        self._nose_images: dict[MessageLook, bytes] = {}
        self._noses: list[int] = []
        """The indexes of the messages that have a nose."""

    def lay_out(self, dots: Dots) -> "array[float]":
        """Return the numbers that Qt needs to draw these messages. The next call overwrites the result."""
        if self._generation != self.atlas.generation:
            self._generation, self._trajectories, self._images = self.atlas.generation, None, {}
            self._nose_images = {}
        if dots.trajectories is not self._trajectories:
            faces, images = (
                [trajectory.look.token for trajectory in dots.trajectories],
                self._images,
            )
            for face in {*faces} - images.keys():
                images[face] = self._image(shapes.message(face))
            every = self._renew_noses(dots.trajectories) + [images[face] for face in faces]
            self._trajectories, self._values = dots.trajectories, array("d", b"".join(every))
        if dots.trajectories:
            values, xs, ys = memoryview(self._values), array("d", dots.xs), array("d", dots.ys)
            values[::DOUBLES] = array("d", [xs[at] for at in self._noses]) + xs
            values[1::DOUBLES] = array("d", [ys[at] for at in self._noses]) + ys
        return self._values

    def _renew_noses(self, trajectories: Sequence[Trajectory]) -> list[bytes]:
        self._noses = [at for at, trajectory in enumerate(trajectories) if trajectory.look.has_nose]
        looks, old = [trajectories[at].look for at in self._noses], self._nose_images
        self._nose_images = {
            look: old.get(look) or self._image(shapes.nose(look.token, look.curve))
            for look in looks
        }
        return [self._nose_images[look] for look in looks]

    def _image(self, shape: Shape) -> bytes:
        return array("d", fragment(0.0, 0.0, self.atlas.sprite(shape), self.atlas.ratio)).tobytes()


_QUARTERS = (
    (1, 0, "left", "top"),
    (1, 1, "top", "right"),
    (0, 1, "right", "bottom"),
    (0, 0, "bottom", "left"),
)
"""The four quarters of a timer's ring, clockwise from the top.

For each quarter: its column and row in the image of the ring, and two of its edges. If an arc ends
inside a quarter, ``strip`` copies only the part of the quarter beside one of these edges.
"""


class Arcs:
    """Draws the arcs around servers that show the remaining time of their timers.

    Painting a new arc in each frame would be slow. Therefore, a complete ring is painted once, and
    each frame copies a part of it.
    """

    def __init__(self, atlas: Atlas) -> None:
        self.atlas = atlas
        self._dials: dict[int, _Dial] = {}

    def lay_out(self, sign: ServerSign, left: float) -> list[float]:
        """Return the numbers that Qt needs to draw the arc of a server's timer.

        ``left`` is the remaining fraction of the timer, from 1 to 0.
        """
        face = sign.face
        dial = self._dials.get(sign.id)
        if dial is None or dial.of != (face, sign.x, sign.y, self.atlas.generation):
            dial = self._dials[sign.id] = _Dial(sign, self.atlas)
        return dial.arc(left)


class _Dial:
    """The cached ring of a server's timer."""

    def __init__(self, sign: ServerSign, atlas: Atlas) -> None:
        self.of = (sign.face, sign.x, sign.y, atlas.generation)
        self.x, self.y, self.ratio = sign.x, sign.y, atlas.ratio
        self.radius, ring, knob = shapes.timer(sign.face)
        self.ring, self.knob = atlas.sprite(ring), atlas.sprite(knob)
        quarters = (list(self.placed(self.quarter(number))) for number in range(4))
        self.wholes = list(accumulate(quarters, initial=list[float]()))
        """``wholes[n]`` contains the numbers that Qt needs to draw the first ``n`` quarters."""
        self._knob_look = fragment(0.0, 0.0, self.knob, self.ratio)[2:]
        self._arc: list[float] = []
        self._arc_of: tuple[int, bool, int] | None = None

    def arc(self, left: float) -> list[float]:
        """Return the arc and its round end. The arc changes only when it loses a whole pixel."""
        left = min(max(left, 0.0), 1.0)
        turn, quarters = 2 * pi * left, 4 * left
        across, up, whole = self.radius * sin(turn), self.radius * cos(turn), int(quarters)
        is_early = quarters - whole < 0.5
        # In each eighth of the ring, the end of the arc moves mostly along one axis.
        pixels = round(abs(up if is_early == whole % 2 else across) * self.ratio)
        if self._arc_of != (of := (whole, is_early, pixels)):
            self._arc_of, self._arc = of, self.wholes[whole]
            if pixels or not is_early:
                self._arc = [*self._arc, *self.placed(self.strip(whole, pixels, is_early=is_early))]
        return [*self._arc, self.x + across, self.y - up, *self._knob_look]

    def strip(self, quarter: int, pixels: int, *, is_early: bool) -> Cell:
        """Return the area of the ring's image that shows the first part of a quarter.

        If ``is_early`` is True, the part is less than half of the quarter, and ends ``pixels`` after
        its beginning. Otherwise, the part ends ``pixels`` before the end of the quarter.
        """
        x, y, half, _ = self.quarter(quarter)
        _, _, early, late = _QUARTERS[quarter]
        side, size = (early, pixels) if is_early else (late, half - pixels)
        if side in ("left", "right"):
            return Cell(x if side == "left" else x + half - size, y, size, half)
        return Cell(x, y if side == "top" else y + half - size, half, size)

    def quarter(self, number: int) -> Cell:
        half = self.ring.w // 2
        across, down, _, _ = _QUARTERS[number]
        return Cell(self.ring.x + across * half, self.ring.y + down * half, half, half)

    def placed(self, cell: Cell) -> tuple[float, ...]:
        """Return the numbers that Qt needs to draw a part of the ring, in whole device pixels."""
        ring, ratio = self.ring, self.ratio
        x = round(self.x * ratio) + cell.x - ring.x + (cell.w - ring.w) / 2
        y = round(self.y * ratio) + cell.y - ring.y + (cell.h - ring.h) / 2
        return fragment(x / ratio, y / ratio, cell, ratio)
