"""Draw the small diagrams of *Explore*: ``python -m tests.ui.home.thumbnails``.

A thumbnail has the events of the full diagram of a scenario's first branch, in their order. It draws
requests but no responses. It has no words, so the files do not depend on fonts.
"""

from collections.abc import Iterator
from itertools import accumulate, groupby, pairwise

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.sim.history import Moment
from raftviz.files.scenario_files import read_scenario, shipped_scenarios
from raftviz.ui.base.theme.cluster_symbols import CROWN
from raftviz.ui.base.theme.theme import first_with_color
from raftviz.ui.home.thumbnail import HEIGHT, WIDTH, thumbnail_path
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.lanes import (
    are_neighbors,
    lane_state,
    lanes_in_order,
    sides_of,
)
from raftviz.ui.stage.diagram.events.model import NETWORK, TILE_FORMS, Diagram, EventMark
from raftviz.ui.stage.diagram.events.scope import DiagramScope

_MARGIN = 6
_BOLT = (0.2, -0.7), (-0.4, 0.12), (-0.04, 0.12), (-0.2, 0.7), (0.4, -0.12), (0.04, -0.12)
_SYMBOLS = {
    Kind.WIN: [(4.8 * x, 4.8 * y - 0.3) for x, y in CROWN],
    Kind.CRASH: [(6 * x, 6 * y) for x, y in _BOLT],
}
_SYMBOL_ROOM = 4
"""The gap beside a symbol, in multiples of the gap between other events."""


def _element(name: str, **attributes: float | str) -> str:
    pairs = (
        f'{key.replace("_", "-")}="{value if isinstance(value, str) else round(value, 1)}"'
        for key, value in attributes.items()
    )
    return f"<{name} {' '.join(pairs)}/>"


def _points(points: list[tuple[float, float]]) -> str:
    return " ".join(f"{x:.1f},{y:.1f}" for x, y in points)


def _line(points: list[tuple[float, float]], color: str, width: float, **style: float | str) -> str:
    return _element("polyline", points=_points(points), stroke=color, stroke_width=width, **style)


def _color(part: str, term: int) -> str:
    return f"${part}{first_with_color(term)}"


class ThumbnailDrawing:
    """Turns a diagram into SVG elements."""

    def __init__(self, diagram: Diagram) -> None:
        self._diagram, self._end = diagram, diagram.scope.end
        lanes = lanes_in_order([diagram])
        self._ys = {lane: HEIGHT * (row + 0.5) / len(lanes) for row, lane in enumerate(lanes)}
        self._requests = [arrow for arrow in diagram.arrows if not arrow.is_response]
        events = {mark.number for mark in diagram.marks}
        events |= {harm.event for harm in diagram.scope.harms}
        events |= {at for it in self._requests for at in (it.origin, it.end) if at is not None}
        wide = {mark.number for mark in diagram.marks if mark.kind in _SYMBOLS}
        gaps = (_SYMBOL_ROOM if wide & {*pair} else 1 for pair in pairwise(sorted(events)))
        places = [*accumulate(gaps, initial=0)]
        self._xs = {
            event: _MARGIN + (WIDTH - 2 * _MARGIN) * place / places[-1]
            for event, place in zip(sorted(events), places, strict=True)
        }

    def elements(self) -> Iterator[str]:
        """Yield the elements, from the back to the front."""
        yield from self._tints()
        for lane in self._ys:
            yield from self._lane(lane)
        yield from self._arrows()
        for upper, lower in pairwise(self._ys):
            yield from self._tears(upper, lower)
        for mark in sorted(self._diagram.marks, key=lambda mark: mark.kind in _SYMBOLS):
            if mark.lane != NETWORK:
                yield from self._mark(mark)
        for harm in self._diagram.scope.harms[:1]:
            yield self._harm(harm.event)

    def _periods(self, values: list[object]) -> Iterator[tuple[int, float, float]]:
        """Yield the first event and both edges of each period in which the events have equal values."""
        by_event = dict(zip(self._xs, values, strict=True))
        starts = [next(events) for _, events in groupby(by_event, by_event.get)]
        edges = [0, *(self._xs[event] for event in starts[1:]), WIDTH]
        yield from zip(starts, edges, edges[1:], strict=False)

    def _lane(self, lane: int) -> Iterator[str]:
        states = {event: lane_state(self._end, lane, event + 1) for event in self._xs}
        for event, left, right in self._periods([*states.values()]):
            state, points = states[event], [(left, self._ys[lane]), (right, self._ys[lane])]
            if state is None:
                continue
            if not state.is_up:
                yield _line(points, _color("line", 0), 1, stroke_dasharray="1 3")
                continue
            yield _line(points, _color("fill", state.term), 7)
            yield _line(points, _color("line", state.term), 3 if state.leads else 0.6)

    def _arrows(self) -> Iterator[str]:
        for arrow in self._requests:
            if arrow.end is None:
                continue
            source, target = (self._ys[lane] for lane in arrow.lanes)
            x, color = self._xs[arrow.end], _color("line", arrow.term)
            start = self._xs[arrow.origin], source
            if arrow.fate == "lost":
                target += 7 if source > target else -7
                for slope in (-1.6, 1.6):
                    yield _line([(x - 1.6, target - slope), (x + 1.6, target + slope)], color, 0.8)
            yield _line([start, (x, target)], color, 0.6, stroke_opacity=0.5)

    def _sides(self, event: int) -> dict[int, int]:
        network = self._end.history.network_at(self._end.branch, event + 1)
        return dict(zip(self._ys, sides_of([*self._ys], network), strict=True))

    def _tints(self) -> Iterator[str]:
        for event, left, right in self._periods([*map(self._sides, self._xs)]):
            sides = self._sides(event)
            if not are_neighbors([*sides.values()]):
                for lane, y in self._ys.items():
                    points = [(left, y), (right, y)]
                    yield _line(points, f"$side{sides[lane]}", 0.9 * HEIGHT / len(sides))

    def _tears(self, upper: int, lower: int) -> Iterator[str]:
        parted = {
            at: sides[upper] != sides[lower] and are_neighbors([*sides.values()])
            for at, sides in zip(self._xs, map(self._sides, self._xs), strict=True)
        }
        y = (self._ys[upper] + self._ys[lower]) / 2
        for event, left, right in self._periods([*parted.values()]):
            if parted[event]:
                corners = enumerate(range(round(left), round(right) + 1, 3))
                yield _line([(x, y + 1.5 * (-1) ** at) for at, x in corners], "$text", 1.1)

    def _mark(self, mark: EventMark) -> Iterator[str]:
        x, y = self._xs[mark.number], self._ys[mark.lane]
        state = lane_state(self._end, mark.lane, mark.number + 1)
        assert state is not None
        color = _color("line", state.term) if state.is_up else "$text"
        if mark.kind in _SYMBOLS:
            outline = [(x + dx, y + dy) for dx, dy in _SYMBOLS[mark.kind]]
            is_win = mark.kind is Kind.WIN
            fill, ink = (_color("solid", state.term), "$gold") if is_win else (color, "$surface")
            yield _element("circle", cx=x, cy=y, r=6, fill=fill, stroke=color)
            yield _element("polygon", points=_points(outline), fill=ink)
        elif mark.kind is Kind.ELECTION:
            yield _element("circle", cx=x, cy=y, r=3.2, fill="$surface", stroke=color)
        elif mark.kind is Kind.VOTE:
            yield _element("circle", cx=x, cy=y, r=1.8, fill=color)
        else:
            yield from self._tiles(mark, x, y)

    def _tiles(self, mark: EventMark, x: float, y: float) -> Iterator[str]:
        tiles = [sign for sign in mark.signs if sign.form in TILE_FORMS]
        first = min(x - 3 * len(tiles), WIDTH - 6 * len(tiles))
        for at, tile in enumerate(tiles):
            left, is_struck = first + 6 * at, tile.form == "struck"
            fill = "$surface" if is_struck else _color("fill", tile.term)
            stroke = _color("line", tile.term)
            yield _element(
                "rect", x=left, y=y - 4, width=5, height=8, rx=1, fill=fill, stroke=stroke
            )
            if is_struck:
                yield _line([(left - 1, y + 5), (left + 6, y - 5)], "$text", 1)

    def _harm(self, event: int) -> str:
        """Draw a ring around a harm. If a client has noticed it, the ring is at the server's response."""
        branch = self._end.branch
        while branch[event].part not in self._ys:
            event = branch[event].cause
        x, y = self._xs[event], self._ys[branch[event].part]
        return _element("circle", cx=x, cy=y, r=8, stroke="$broken", stroke_width=2)


def thumbnail(scenario: str) -> str:
    """Run a scenario, and return the text of its thumbnail's file."""
    runner = ScenarioRunner(read_scenario(scenario))
    checker = Checker(runner.history)
    runner.watch(checker)
    runner.play()
    branch = runner.history.branches[0]
    end = Moment(runner.history, branch, len(branch), branch.time_at(len(branch)))
    scope = DiagramScope(end, violations=tuple(checker.violations_at(branch, end.count)))
    elements = ThumbnailDrawing(DiagramDraft(scope).diagram()).elements()
    root = f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {HEIGHT}" fill="none">'
    return "\n".join([root, *elements, "</svg>\n"])


if __name__ == "__main__":
    for name in shipped_scenarios():
        thumbnail_path(name).write_text(thumbnail(name), encoding="utf-8", newline="\n")
