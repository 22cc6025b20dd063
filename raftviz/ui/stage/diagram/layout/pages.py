"""Cut a run into *pages*: consecutive stretches of events, each of which fills a sheet.

A run that plays::

    index = Indexes(PageIndex).read_on(branch, SLICE, count)  # None until all slices are read
    pages = index.pages(count, width, sizes)  # The last one ends at the present.
    scope = index.scope_of(pages[-1], now, violations)
    sheet = lay_out([draft_of(scope)], width, height, sizes)
    tab = " · ".join(page_nouns(scope))

One or two runs of a story::

    pages = story_pages(scopes, width, height, sizes)  # the scopes of each page

The cuts of a run rest on estimates, so only the shown page is laid out. A page never begins later than
its scope. If an estimate was far too low, the sheet is wider than was asked, and must be scrolled.
"""

from bisect import bisect_left, insort
from collections.abc import Iterator, Sequence
from typing import NamedTuple

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import changes_of
from raftviz.core.properties.properties import Violation
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.history import Branch, Moment
from raftviz.ui.stage.diagram.events.answer_draft import draft_of
from raftviz.ui.stage.diagram.events.scope import DiagramHeading, DiagramScope
from raftviz.ui.stage.diagram.events.steps import DrawnStep, StepIndex
from raftviz.ui.stage.diagram.events.visibility import shown_kinds
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes

# These lengths are multiples of the text size.
_MARGINS, _STARTS, _LEAST_ROOM = 10, 14, 20

_LEAST_FILL = 0.4
"""A page gives up at most the rest of its room to end at an instant without messages in flight."""


class DiagramPage(NamedTuple):
    """The ``events`` of a page."""

    events: range


class _Cutter:
    """Cuts the steps into pages of one width. It reads each step once, and never looks ahead."""

    def __init__(self, steps: Sequence[DrawnStep], room: float) -> None:
        self._steps, self.room = steps, room
        self._finished: list[DiagramPage] = []
        self._overflows: list[int] = []
        """For each finished page, the event that did not fit."""
        self._first = self._next = 0
        self._used = 0.0

    def pages(self, count: int) -> list[DiagramPage]:
        steps = self._steps
        while self._next < len(steps) and (step := steps[self._next]).number < count:
            self._used += step.width
            room = max(self.room - _STARTS * bool(self._finished), _LEAST_ROOM)
            if self._used > room and self._next > self._first:
                self._finish(room)
                self._overflows.append(step.number)
            self._next += 1
        finished = self._finished[: bisect_left(self._overflows, count)]
        return [*finished, DiagramPage(range(finished[-1].events.stop if finished else 0, count))]

    def _finish(self, room: float) -> None:
        """End the page at the latest instant with the fewest messages in flight."""
        steps, origins, moved = self._steps, list[int](), 0.0
        cuts = []
        for place in range(self._next, self._first, -1):
            insort(origins, steps[place].origin)
            moved += steps[place].width
            if cuts and self._used - moved < _LEAST_FILL * room:
                break
            flying = bisect_left(origins, steps[place - 1].number + 1)
            stop = min([steps[place].number, *origins[flying : flying + 1]])
            cuts.append((flying, moved, place, stop))
            if not flying:
                break
        _, self._used, self._first, stop = min(cuts)
        start = self._finished[-1].events.stop if self._finished else 0
        self._finished.append(DiagramPage(range(start, stop)))


class PageIndex(StepIndex):
    """The pages of a branch. It remembers the cuts for the latest width."""

    def __init__(self, branch: Branch, parent: "PageIndex | None") -> None:
        super().__init__(branch, parent)
        self._cutter = _Cutter(self.steps, 0)

    def pages(self, count: int, width: float, sizes: DiagramSizes) -> list[DiagramPage]:
        """Return the pages of the first ``count`` events. Later events change only the last page."""
        if (room := width / sizes.font - _MARGINS) != self._cutter.room:
            self._cutter = _Cutter(self.steps, room)
        return self._cutter.pages(count)

    def scope_of(
        self, page: DiagramPage, now: Moment, violations: Sequence[Violation] = ()
    ) -> DiagramScope:
        """Return the scope of a page. It hides the same details as the moment ``now``."""
        first, stop = page.events.start, page.events.stop
        steps = self.steps[self.place(first + 1) : self.place(stop)]
        return DiagramScope(
            moment_after(now, stop),
            first,
            tuple(it for it in violations if it.event < stop),
            changes=(first, *(step.number for step in steps)),
            is_page=True,
        )


def page_nouns(scope: DiagramScope) -> list[str]:
    """Return the words for the tab of a page, in the order of time, such as “term 2” and “crash S4”."""
    return [*dict.fromkeys(_nouns(scope))]


def _nouns(scope: DiagramScope) -> Iterator[str]:
    end, shown = scope.end, shown_kinds(scope.end)
    for number in scope.changes or range(scope.first, end.count):
        for change in changes_of(end.branch[number], number) if number < end.count else ():
            if change.kind is Kind.ELECTION and {change.kind, Kind.TERM} <= shown:
                yield f"term {change.term}"


def story_pages(
    scopes: Sequence[DiagramScope], width: float, height: float, sizes: DiagramSizes
) -> list[list[DiagramScope]]:
    """Return the scopes of each page of a story. A page has as many whole sentences as fit."""
    sentences = max(len(scope.story.stops) for scope in scopes) - 1
    if sentences < 1:
        return [[attrs.evolve(scope, is_page=True) for scope in scopes]]

    def page(told: range) -> list[DiagramScope]:
        return [_of_sentences(scope, told, is_last=told.stop == sentences) for scope in scopes]

    def is_too_long(told: range) -> bool:
        return lay_out([*map(draft_of, page(told))], width, height, sizes).width > width

    pages, first = [], 0
    while first < sentences:
        longer = [range(first, stop + 1) for stop in range(first + 1, sentences)]
        stop = first + 1 + bisect_left(longer, 1, key=is_too_long)
        pages.append(page(range(first, stop)))
        first = stop
    return pages


def _of_sentences(scope: DiagramScope, told: range, *, is_last: bool) -> DiagramScope:
    """Return a part of a story. Only its last page tells how it ends."""
    story = scope.story
    stops = story.stops[told.start : told.stop + 1] or (scope.end.count,)
    numbers = story.numbers or tuple(map(str, range(1, len(story.stops))))
    first = stops[0] if told.start else scope.first
    return attrs.evolve(
        scope,
        end=scope.end if is_last else moment_after(scope.end, stops[-1]),
        first=first,
        past=first if told.start else scope.past,
        violations=tuple(it for it in scope.violations if is_last or it.event < stops[-1]),
        heading=scope.heading if is_last else DiagramHeading(scope.heading.title),
        story=attrs.evolve(story, stops=stops, numbers=numbers[told.start : told.stop]),
        is_page=True,
    )
