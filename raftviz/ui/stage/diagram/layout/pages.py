"""Cut a run into *pages*: consecutive stretches of events, each of which fills a sheet.

A run that plays::

    index = Indexes(PageIndex).read_on(branch, SLICE, count)  # None until all slices are read
    pages = index.fitted_pages(now, violations, width, height, sizes)
    scope = index.scope_of(pages[-1], now, violations)
    sheet = lay_out([draft_of(scope)], width, height, sizes)
    tab = " · ".join(page_nouns(scope))  # from events/page_nouns.py

One or two runs of a story::

    pages = story_pages(scopes, width, height, sizes)  # the scopes of each page

The pages depend only on the run and the room, never on which of them were shown. The first pages are
measured as they fill. Measuring a whole long run would take seconds, so its later pages are cut by estimates,
with the margin that the first ones needed. A page never begins later than its scope: if nothing else helps,
its sheet is wider than was asked, and must be scrolled.
"""

from bisect import bisect_left, insort
from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache, partial
from typing import NamedTuple

import attrs

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.properties.properties import Violation
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.history import Branch, Moment
from raftviz.core.sim.units import NEVER
from raftviz.ui.stage.diagram.events.answer_draft import draft_of
from raftviz.ui.stage.diagram.events.drawn_events import DrawnEvent, DrawnEventIndex
from raftviz.ui.stage.diagram.events.scope import DiagramScope, FailedTerms
from raftviz.ui.stage.diagram.layout.fitting import filled_part, page_fits
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes

# These lengths are multiples of the text size.
_MARGINS, _STARTS, _GAP, _LEAST_ROOM = 10, 14, 5, 20

_LEAST_CUT = 10
"""No page is cut for less room. If that much doesn't fit, the lanes' starting states are too wide."""

_FEW_ROUNDS = 3
"""Up to this number of failed rounds of elections in a row are all drawn."""

_MEASURED = 8
"""How many pages at the start of a run are measured."""

_FULL = 0.9
"""A page that's still too full after a cut aims at this part of its room."""

_FIRST_CHECK, _NEXT_CHECK = 0.4, 0.6
"""A page is measured at this part of its estimated room, and again after this part of the room that's left.

A roomy page can shorten its labels, so it's first measured when it's as full as an earlier page.
"""

_LEAST_STEP = 0.08
"""A page grows by at least this part between two measurements."""

_USABLE = 0.95
"""A page uses this part of its room, because it keeps growing between two measurements.

A roomy page needs no reserve, because it can shorten its labels.
"""

_SAFE_SHARE = 0.75
"""A page that isn't measured gets this part of the least room that a measured page had."""

_ROOMY_SHARE = 0.7
"""The estimates are those of the narrowest form. A roomy page holds about this part of its events."""

_LEAST_FILL = 0.4
"""A page gives up at most the rest of its room to end at an instant without messages in flight."""


class DiagramPage(NamedTuple):
    """The ``events`` of a page, and those of them for which a gap stands."""

    events: range
    skipped: tuple[FailedTerms, ...] = ()


_Measure = Callable[[DiagramPage], float]
"""Returns the part of its room that a page fills."""


class _Cutter:
    """Cuts the drawn events into pages of one width. It reads each once, and never looks ahead."""

    def __init__(self, events: Sequence[DrawnEvent], room: float, *, is_roomy: bool) -> None:
        self._events, self.room, self._read = events, room * (_ROOMY_SHARE if is_roomy else 1), 0
        self._finished: list[DiagramPage] = []
        self._states: list[tuple[int, int, tuple[FailedTerms, ...]]] = [(-1, 0, ())]
        """After each event that changes them, the number of finished pages, and the gaps of the last page."""
        self._is_roomy = is_roomy
        self.measured: dict[DiagramPage, float] = {}
        """The part of its room that each tried page fills. Branches share it up to their fork."""
        self._rooms: list[float] = []
        """For each measured page, the estimated width of the events that fit."""
        self._drawn: list[DrawnEvent] = []
        """The drawn events of the last page. A gap counts as one."""
        self._used, self._limit = 0.0, self._first_limit()
        """The estimated width of the last page, and the width at which it's measured or cut."""
        self._fitting = 0
        """The last page is known to fit up to this event."""
        self._skipped: tuple[FailedTerms, ...] = ()
        self._rounds: list[int] = []
        """The timeouts since which only elections have failed."""
        self._unfolded: tuple[list[DrawnEvent], tuple[FailedTerms, ...]] | None = None
        """The drawn events and gaps with the last failed round, which is drawn if the next round has a winner."""

    def _first_limit(self) -> float:
        room = max(self.room - (_STARTS if self._finished else 0), _LEAST_ROOM)
        if len(self._finished) < _MEASURED:
            return min(self._rooms) if self._is_roomy and self._rooms else _FIRST_CHECK * room
        return min([room, *(_SAFE_SHARE * it for it in self._rooms)])

    def pages(self, count: int, measure: _Measure) -> list[DiagramPage]:
        """Return the pages of the first ``count`` events."""
        events, stop = self._events, bisect_left(self._events, (count,))
        while self._read < stop:
            event = events[self._read]
            self._read += 1
            if event.opens_round or (self._rounds and not event.is_electing):
                self._follow_rounds(event)
            self._drawn.append(event)
            self._used += event.width
            while self._used > self._limit and len(self._drawn) > 1:
                if len(self._finished) < _MEASURED:
                    self._check(measure)
                else:
                    self._finish(*_cut(self._drawn, self._limit))
        _, finished, skipped = self._states[bisect_left(self._states, (count,)) - 1]
        start = self._finished[finished - 1].events.stop if finished else 0
        return [*self._finished[:finished], DiagramPage(range(start, count), skipped)]

    def _follow_rounds(self, event: DrawnEvent) -> None:
        """Begin a round of elections, or end a series of failed ones."""
        if event.opens_round:
            if len(self._rounds) >= _FEW_ROUNDS:
                self._skip(event.number)
            self._rounds.append(event.number)
        else:
            if self._unfolded and event.kind is Kind.WIN:
                winning = (it for it in self._drawn if it.number >= self._rounds[-1])
                self._set([*self._unfolded[0], *winning], self._unfolded[1])
            self._rounds, self._unfolded = [], None

    def _set(self, drawn: list[DrawnEvent], skipped: tuple[FailedTerms, ...]) -> None:
        """Replace the content of the last page."""
        self._drawn, self._skipped, self._used, self._fitting = drawn, skipped, _width(drawn), 0
        now = self._events[self._read - 1].number if self._read else -1
        self._states.append((max(now, self._states[-1][0]), len(self._finished), skipped))

    def _skip(self, stop: int) -> None:
        """Let one gap stand for all failed rounds on this page, except for the first of their series."""
        first = max(self._rounds[1], self._start)
        first = self._rounds[min(bisect_left(self._rounds, first), len(self._rounds) - 1)]
        if first < self._start:
            return
        kept = [it for it in self._drawn if it.number < first]
        kinds = [it.kind for it in self._drawn[len(kept) :]]
        known = [it for it in self._skipped if it.events.start == first]
        gap = FailedTerms(
            range(first, stop),
            kinds.count(Kind.ELECTION) + sum(it.elections for it in known),
            kinds.count(Kind.PRE_ELECTION) + sum(it.pre_votes for it in known),
        )
        self._unfolded = self._drawn, self._skipped
        skipped = *(it for it in self._skipped if it not in known), gap
        self._set([*kept, DrawnEvent(stop - 1, first, _GAP, Kind.DETAIL)], skipped)

    @property
    def _start(self) -> int:
        return self._finished[-1].events.stop if self._finished else 0

    def _check(self, measure: _Measure) -> None:
        """Measure the last page. End it if it's too full, or else decide when to measure it again."""
        filled = measure(self._page_until(self._drawn[-1].number + 1))
        if filled <= 1:
            self._fitting = self._drawn[-1].number + 1
            step = _NEXT_CHECK * (1 / max(filled, 1 / 3) - 1)
            self._limit = self._used * (1 + max(step, _LEAST_STEP))
            return
        room = self._used / filled
        while True:
            room = max(room, _LEAST_CUT)
            place, stop = _cut(self._drawn, room)
            is_settled = place == 1 or room == _LEAST_CUT or stop <= self._fitting
            if is_settled or (filled := measure(self._page_until(stop))) <= 1:
                break
            room = _FULL * _width(self._drawn[:place]) / filled
        self._rooms.append(room)
        self._finish(place, stop)

    def _page_until(self, stop: int) -> DiagramPage:
        gaps = tuple(gap for gap in self._skipped if gap.events.start < stop)
        return DiagramPage(range(self._start, stop), gaps)

    def _finish(self, place: int, stop: int) -> None:
        page = self._page_until(stop)
        self._finished.append(page)
        self._set(self._drawn[place:], self._skipped[len(page.skipped) :])
        self._limit, self._unfolded = self._first_limit(), None


def _width(events: Sequence[DrawnEvent]) -> float:
    return sum(event.width for event in events)


def _cut(events: Sequence[DrawnEvent], room: float) -> tuple[int, int]:
    """Return how many of its drawn events a page keeps, and the number of the next page's first event.

    The page ends at the latest instant within ``room`` that has the fewest messages in flight.
    """
    origins, kept = list[int](), _width(events)
    cuts: list[tuple[int, float, int, int]] = []
    for place in range(len(events) - 1, 0, -1):
        last = events[place - 1]
        insort(origins, events[place].origin)
        kept -= events[place].width
        if kept > room and place > 1:
            continue
        if cuts and (not cuts[-1][0] or kept < _LEAST_FILL * room):
            break
        flying = bisect_left(origins, last.number + 1)
        stop = min([events[place].number, *origins[flying : flying + 1]])
        cuts.append((flying + 1 if last.is_action else flying, -kept, place, stop))
    *_, place, stop = min(cuts)
    return place, stop


def _new_cutter(
    events: Sequence[DrawnEvent], room: float, _conditions: object, *, is_roomy: bool
) -> _Cutter:
    """Return a cutter. ``_conditions`` is the cache key for everything else that changes a measurement."""
    return _Cutter(events, room, is_roomy=is_roomy)


class PageIndex(DrawnEventIndex):
    """The pages of a branch. It remembers the cuts for the latest sizes, such as that of the drawer."""

    def __init__(self, branch: Branch, parent: "PageIndex | None") -> None:
        super().__init__(branch, parent)
        self.cutter_for = lru_cache(maxsize=4)(partial(_new_cutter, self.drawn_events))

    def fitted_pages(
        self,
        now: Moment,
        violations: Sequence[Violation],
        width: float,
        height: float,
        sizes: DiagramSizes,
        *,
        is_roomy: bool = False,
    ) -> list[DiagramPage]:
        """Return the pages up to a moment.

        If the diagram ``is_roomy``, a page ends before its labels would be shortened or leave their pills.
        """
        room, conditions = width / sizes.font - _MARGINS, (height, sizes, now.secrecy, now.staging)

        def measure(page: DiagramPage) -> float:
            known = self._owner_of(page).cutter_for(room, conditions, is_roomy=is_roomy).measured
            if page not in known:
                scope = attrs.evolve(self.scope_of(page, now, violations), continues=True)
                diagram = draft_of(scope).diagram()
                known[page] = filled_part(diagram, width, height, sizes, is_roomy=is_roomy)
            return known[page] if is_roomy else known[page] / _USABLE

        return self.cutter_for(room, conditions, is_roomy=is_roomy).pages(now.count, measure)

    def _owner_of(self, page: DiagramPage) -> "PageIndex":
        """Return the index of the oldest branch that has all events of a page."""
        index = self
        while index.parent and page.events.stop <= index.branch.fork:
            index = index.parent
        return index

    def _drawn_events_of(self, page: DiagramPage) -> Iterator[DrawnEvent]:
        first = page.events.start
        for gap in (*(it.events for it in page.skipped), range(page.events.stop, NEVER)):
            yield from self.drawn_events[self.place(first) : self.place(gap.start)]
            first = gap.stop

    def scope_of(
        self, page: DiagramPage, now: Moment, violations: Sequence[Violation] = ()
    ) -> DiagramScope:
        """Return the scope of a page. It hides the same details as the moment ``now``."""
        first, stop = page.events.start, page.events.stop
        return DiagramScope(
            moment_after(now, stop),
            first,
            tuple(it for it in violations if it.event < stop),
            changes=(first, *(event.number for event in self._drawn_events_of(page))),
            continues=stop < now.count,
            skipped=page.skipped,
            is_page=True,
        )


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
        return not page_fits([*map(draft_of, page(told))], width, height, sizes)

    pages, first = [], 0
    while first < sentences:
        longer = [range(first, stop + 1) for stop in range(first + 1, sentences)]
        stop = first + 1 + bisect_left(longer, 1, key=is_too_long)
        pages.append(page(range(first, stop)))
        first = stop
    return pages


def _of_sentences(scope: DiagramScope, told: range, *, is_last: bool) -> DiagramScope:
    """Return a part of a story. Each page has the heading of the whole story."""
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
        continues=not is_last,
        story=attrs.evolve(story, stops=stops, numbers=numbers[told.start : told.stop]),
        is_page=True,
    )
