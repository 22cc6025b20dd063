"""Find the marks, arrows and columns of a sheet that the user points at."""

from bisect import bisect_left
from collections.abc import Sequence
from itertools import pairwise
from math import hypot, inf

import attrs

from raftviz.core.sim.history import Moment
from raftviz.ui.base.theme.geometry import Box, LineSegment
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.growth import shown_items
from raftviz.ui.stage.diagram.layout.placement import PlacedArrow, PlacedItem, PlacedMark, Placement
from raftviz.ui.stage.diagram.layout.roll_call import PlacedLine
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet

_REACH_PX = 7


@attrs.frozen(eq=False)
class DiagramTarget:
    """A mark or an arrow that is visible at the moment ``now``, in the diagram with the index ``panel``."""

    item: PlacedItem
    panel: int
    scope: DiagramScope
    now: Moment

    @property
    def key(self) -> tuple[int, str, int]:
        """A value that identifies the target in each layout of its scope."""
        if isinstance(self.item, PlacedLine):
            return self.panel, f"line {self.item.mark.words}", self.item.mark.lane
        if isinstance(self.item, PlacedMark):
            return self.panel, f"mark {self.item.mark.lane}", self.item.mark.number
        return self.panel, "arrow", self.item.arrow.flight.id

    @property
    def section(self) -> int:
        """The number of the sentence that tells it. A message from before the story counts where it ends."""
        item, section_of = self.item, self.scope.story.section_of
        if isinstance(item, PlacedMark):
            return section_of(item.mark.number)
        return section_of(item.arrow.origin) or section_of(item.arrow.end or 0)

    @property
    def is_gap(self) -> bool:
        """Whether it stands for many events."""
        return isinstance(self.item, PlacedMark) and bool(self.item.mark.covered)

    @property
    def box(self) -> Box:
        """The rectangle of its signs, of its token, or else of its line."""
        return self.item.box

    def distance(self, x: float, y: float) -> float:
        """Return the distance to a point. Symbols and labels cover lines, so it is negative on them."""
        item = self.item
        if any(box.contains(x, y) for _, box in item.notes):
            return -inf
        if isinstance(item, PlacedMark):
            return hypot(*item.box.distances(x, y)) - _REACH_PX / 2
        return min(LineSegment(*start, *end).distance(x, y) for start, end in pairwise(item.path))


def targets_of(sheet: DiagramSheet, present: Moment | None) -> list[DiagramTarget]:
    """Return what can be selected, diagram by diagram, in the order of the events. A roll call comes last."""
    targets: list[DiagramTarget] = []
    for index, panel in enumerate(sheet.panels):
        scope = panel.places.diagram.scope
        now = present or scope.end
        items = *shown_items(panel.places, now), *panel.frame.roll_call
        targets += (DiagramTarget(item, index, scope, now) for item in items)
    return targets


def found_boxes(places: Placement) -> list[Box]:
    """Return the boxes to outline for ``scope.step``: its marks, arrow tips or lane ends."""
    scope, font = places.diagram.scope, places.sizes.font
    if not scope.step or scope.end.secrecy.hides_marks:
        return []
    marks = [
        it.box if it.mark.signs or not it.notes else it.notes[0][1]
        for it in places.marks
        if it.mark.number in scope.step
    ]
    tips = [
        Box.around(*it.path[-1], 0.6 * font, 0.6 * font)
        for it in places.arrows
        if scope.step_concerns(it.arrow.flight, it.arrow.end)
    ]
    lanes = (scope.end.branch[number].part for number in scope.step)
    right = places.area.at(1, 0)[0] - font
    ends = [Box.around(right, places.ys[it], font, 0.6 * font) for it in lanes if it in places.ys]
    return marks or tips or ends


def target_at(targets: Sequence[DiagramTarget], x: float, y: float) -> DiagramTarget | None:
    """Return the nearest target, or None if all are too far from a point."""
    nearest = min(targets, key=lambda target: target.distance(x, y), default=None)
    return nearest if nearest and nearest.distance(x, y) <= _REACH_PX else None


def flight_of(target: DiagramTarget, sheet: DiagramSheet) -> int | None:
    """Return the id of an arrow's flight. A sign stands for its response, which a comb only implies."""
    item = target.item
    if isinstance(item, PlacedArrow):
        return None if item.arrow.fate == "unsent" else item.arrow.flight.id
    arrows, spot = sheet.panels[target.panel].places.diagram.arrows, item.mark.spot
    responses = [it for it in arrows if it.is_response and it.start == spot and it.fate != "unsent"]
    requests = [it for it in arrows if not it.is_response and it.goal == spot]
    return next((arrow.flight.id for arrow in (*responses, *requests)), None)


def section_at(sheet: DiagramSheet, x: float, y: float) -> int:
    """Return the number of the sentence whose column contains a point, or 0."""
    for panel in sheet.panels:
        is_inside = panel.frame.ruler.contains(x, y) or panel.places.area.contains(x, y)
        if is_inside and panel.places.diagram.scope.story.stops:
            return bisect_left(sheet.borders[:-1], x)
    return 0
