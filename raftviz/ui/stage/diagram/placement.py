"""Route the arrows of one diagram, and find a free place for each token and each label."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from itertools import pairwise
from math import copysign

import attrs

from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.base.theme.primitives import Point
from raftviz.ui.stage.diagram.exchanges import RESPONSES
from raftviz.ui.stage.diagram.model import Diagram, EventMark, MessageArrow
from raftviz.ui.stage.diagram.sizes import DiagramSizes
from raftviz.ui.stage.ring.message_data import MessageFace

_LONG_ARROW = 14
"""An arrow that is longer than this number of text sizes runs along its sender's lane first."""

_Choices = list[tuple[float, Box]]
"""The possible places of a label, each with its cost."""


@attrs.define(eq=False)
class PlacedMark:
    """A mark with the places of its symbol and of its words."""

    mark: EventMark
    symbol: Box
    label: Box | None = None


@attrs.define(eq=False)
class PlacedArrow:
    """An arrow with its corners. In a bundle, only one arrow has the place of the token as its ``label``."""

    arrow: MessageArrow
    path: tuple[Point, ...]
    face: MessageFace | None
    label: Box | None = None


PlacedItem = PlacedMark | PlacedArrow


class Placement:
    """The places of a diagram's parts in an ``area``. ``xs`` has those of its events, and ``ys`` of its lanes."""

    def __init__(
        self,
        diagram: Diagram,
        xs: Mapping[int, float],
        ys: Mapping[int, float],
        area: Box,
        pitch: float,
        sizes: DiagramSizes,
    ) -> None:
        self.diagram, self.xs, self.ys, self.area, self.pitch = diagram, xs, ys, area, pitch
        self.sizes = sizes
        self.reworded_marks: dict[EventMark, PlacedMark] = {}
        self.reworded_arrows: dict[object, PlacedArrow] = {}
        """The items with the words of an earlier moment. They are kept, because a selection compares identities."""
        self.marks = [
            PlacedMark(mark, sizes.symbol(mark).moved(xs[mark.number], ys[mark.lane]))
            for mark in diagram.marks
        ]
        self.arrows = [
            PlacedArrow(arrow, self._path(arrow), sizes.token(arrow, diagram.scope))
            for arrow in diagram.arrows
        ]
        self._fixed = [placed.symbol for placed in self.marks]
        for placed in self.arrows:
            if placed.arrow.end is not None:  # Heads and crosses stay visible.
                self._fixed.append(
                    Box.around(*placed.path[-1], 0.35 * sizes.font, 0.35 * sizes.font)
                )
        self.is_complete = self._place_labels()
        """Whether each label has found a place."""

    def _path(self, arrow: MessageArrow) -> tuple[Point, ...]:
        font, (sender, receiver) = self.sizes.font, arrow.lanes
        x, y, goal = self.xs[arrow.origin], self.ys[sender], self.ys[receiver]
        half = copysign(self.pitch / 2, goal - y)
        if arrow.end is None:
            end = x + 1.6 * font, (y + half if arrow.fate == "unsent" else goal - half)
            return (x, y), end
        if arrow.fate == "lost":
            beyond = self._lane_beyond_tear(arrow, arrow.end)
            goal = self.ys[beyond] - half if beyond else goal - copysign(0.6 * font, half)
        end = self.xs[arrow.end], goal
        if end[0] - x < _LONG_ARROW * font or not arrow.note:
            return (x, y), end
        return (x, y), (x + 1.5 * font, y + half), (end[0] - 3 * font, y + half), end

    def _lane_beyond_tear(self, arrow: MessageArrow, number: int) -> int | None:
        """If a partition separates the ends of a message in an event, return the first lane that it cannot reach."""
        end, (sender, receiver) = self.diagram.scope.end, arrow.lanes
        network = end.history.network_at(end.branch, number)
        if not (network.groups and network.is_parted(arrow.flight.source, arrow.flight.target)):
            return None
        lanes = [*self.ys][:: 1 if self.ys[sender] < self.ys[receiver] else -1]
        return next(
            lane for lane in lanes[lanes.index(sender) + 1 :] if network.is_parted(sender, lane)
        )

    def _place_labels(self) -> bool:
        bundles = defaultdict[object, list[PlacedArrow]](list)
        for placed in self.arrows:
            sender, receiver = placed.arrow.lanes
            is_apart = placed.arrow.note or placed.arrow.end is None
            goes_down = self.ys[sender] < self.ys[receiver]
            bundles[placed.arrow.bundle, goes_down, is_apart and placed.arrow.lanes].append(placed)
        wishes: dict[PlacedItem, _Choices] = {
            bundle[0]: self._rated(self._token_places(bundle, face), bundle)
            for bundle in bundles.values()
            if (face := bundle[0].face)
        }
        wishes |= {
            placed: self._rated(self._word_places(placed), [])
            for placed in self.marks
            if placed.mark.words
        }
        order = sorted(wishes, key=lambda item: len(wishes[item]))
        if not all(wishes.values()):
            return False
        # A label that finds no place chooses first in the next attempt.
        for _ in range(len(order) + 1):
            taken: list[Box] = []
            for item in order:
                free = (box for _, box in wishes[item] if not any(map(box.touches, taken)))
                item.label = next(free, None)
                if item.label is None:
                    order.remove(item)
                    order.insert(0, item)
                    break
                taken.append(item.label.grown(2, 0.5))
            else:
                return True
        return False

    def _rated(self, places: Iterator[tuple[float, Box]], own: list[PlacedArrow]) -> _Choices:
        """Return the places that cover no symbol, the best one first. Covering another arrow costs extra."""
        area, rated = self.area, []
        choices = [*places]
        left, right = min(box.x for _, box in choices), max(box.x + box.w for _, box in choices)
        others = (
            line for placed in self.arrows if placed not in own for line in pairwise(placed.path)
        )
        lines = [line for line in others if line[0][0] < right and line[1][0] > left]
        fixed = [box for box in self._fixed if box.x < right and box.x + box.w > left]
        for cost, box in choices:
            if (
                area.contains(box.x, box.y)
                and area.contains(*box.at(1, 1))
                and not any(map(box.touches, fixed))
            ):
                rated.append((cost + 2 * sum(box.meets(*line) for line in lines), box))
        return sorted(rated)

    def _word_places(self, placed: PlacedMark) -> Iterator[tuple[float, Box]]:
        words, (x, y) = self.sizes.words(placed.mark.words), placed.symbol.at(0.5, 0.5)
        away = (placed.symbol.h + words.h) / 2 + 2
        for side in (-1, 1):
            for shift in (0, -0.25, 0.25, -0.48, 0.48):
                yield 0.4 * side + 2 * abs(shift), words.moved(x + shift * words.w, y + side * away)

    def _token_places(
        self, bundle: list[PlacedArrow], face: MessageFace
    ) -> Iterator[tuple[float, Box]]:
        """Yield places between the lanes. The best ones are near the server at which the arrows meet."""
        token = Box.around(0, 0, face.half_w, face.half_h)
        longest = max(bundle, key=lambda placed: abs(placed.path[-1][1] - placed.path[0][1]))
        path = longest.path
        if longest.arrow.end is None:
            for shift in (0.9, 0.5, 0, -0.5, -0.9):
                yield -shift, token.moved(path[-1][0] + shift * face.half_w, path[-1][1])
                # Several messages to one server end in the same row, so try the sender's row, too.
                y = path[0][1] + copysign(self.pitch / 2, path[-1][1] - path[0][1])
                yield 4 - shift, token.moved(path[0][0] + shift * face.half_w, y)
            return
        if path[2:]:
            for part in (0.5, 0.35, 0.65, 0.2, 0.8, 0.05, 0.95):
                yield abs(part - 0.5), token.moved(*LineSegment(*path[1], *path[2]).at(part))
            return
        hub, far = path[0][1], path[-1][1]
        if isinstance(longest.arrow.flight.message, RESPONSES) and longest.arrow.fate == "arrived":
            hub, far = far, hub
        rows = (0.5, 0.3, 0.7) if self.pitch > 4.5 * self.sizes.font else (0.5,)
        for gap in range(max(1, round(abs(far - hub) / self.pitch))):
            for row in rows:
                y = hub + copysign((gap + row) * self.pitch, far - hub)
                ends = ((*placed.path[0], *placed.path[-1]) for placed in bundle)
                xs = [
                    x1 + (x2 - x1) * (y - y1) / (y2 - y1)
                    for x1, y1, x2, y2 in ends
                    if min(y1, y2) < y < max(y1, y2)
                ] or [path[0][0]]
                x = (min(xs) + max(xs)) / 2 if max(xs) - min(xs) < token.w else xs[0]
                for shift in (0, -0.4, 0.4, -0.75, 0.75):
                    cost = 0.2 * gap + len(bundle) - len(xs) + 1.5 * abs(shift) + abs(row - 0.5)
                    yield cost, token.moved(x + shift * face.half_w, y)
