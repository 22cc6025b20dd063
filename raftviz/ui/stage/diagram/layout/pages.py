"""Cut a run into *pages*: consecutive stretches of events, each of which fills a sheet.

A run that plays::

    index = Indexes(PageIndex).read_on(branch, SLICE, count)  # None until all slices are read
    pages = index.fitted_pages(now, violations, width, height, sizes, shown_event)
    scope = index.scope_of(pages[-1], now, violations)
    sheet = lay_out([draft_of(scope)], width, height, sizes)
    tab = " · ".join(page_nouns(scope))  # from events/nouns.py

One or two runs of a story::

    pages = story_pages(scopes, width, height, sizes)  # the scopes of each page

The cuts of a run rest on estimates. Only the first pages and the shown one are measured, and cut anew if
their estimates were wrong. A page never begins later than its scope: if nothing else helps, its sheet is
wider than was asked, and must be scrolled.
"""

from bisect import bisect_left, bisect_right, insort
from collections.abc import Iterator, Sequence
from functools import lru_cache, partial
from operator import itemgetter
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
from raftviz.ui.stage.diagram.layout.fitting import filled_part, lay_out
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes

# These lengths are multiples of the text size.
_MARGINS, _STARTS, _GAP, _LEAST_ROOM = 10, 14, 5, 20

_FEW_ROUNDS = 3
"""Up to this number of failed rounds of elections in a row are all drawn."""

_MEASURED = 4
"""This number of first pages are measured in advance, so that the tabs of a short run never move."""

_LONG_RUN = 2_000
"""From this number of drawn events on, cutting takes so long that only the shown page is measured."""

_FULL, _SPARSE = 0.95, 0.8
"""A page that is cut anew aims at the first part of its room. Below the second part, it takes more events."""

_ROOMY_SHARE = 0.7
"""The estimates are those of the narrowest form. A roomy page holds about this part of its events."""

_LEAST_FILL = 0.4
"""A page gives up at most the rest of its room to end at an instant without messages in flight."""


class DiagramPage(NamedTuple):
    """The ``events`` of a page, and those of them for which a gap stands."""

    events: range
    skipped: tuple[FailedTerms, ...] = ()


class _Cutter:
    """Cuts the drawn events into pages of one width. It reads each once, and never looks ahead."""

    def __init__(self, events: Sequence[DrawnEvent], room: float, *, is_roomy: bool) -> None:
        self._events, self.room, self._read = events, room * (_ROOMY_SHARE if is_roomy else 1), 0
        self._finished: list[DiagramPage] = []
        self._states: list[tuple[int, int, tuple[FailedTerms, ...]]] = [(-1, 0, ())]
        """After each event that changes them, the number of finished pages, and the gaps of the last page."""
        self.rooms: dict[int, float] = {}
        """The corrected room of each page whose estimate was wrong, by its first event."""
        self.measured: set[DiagramPage] = set()
        self._drawn: list[DrawnEvent] = []
        """The drawn events of the last page. A gap counts as one."""
        self._used, self._limit = 0.0, self.room_of(0)
        self._skipped: tuple[FailedTerms, ...] = ()
        self._rounds: list[int] = []
        """The timeouts since which only elections have failed."""
        self._unfolded: tuple[list[DrawnEvent], tuple[FailedTerms, ...]] | None = None
        """The drawn events and gaps with the last failed round, which is drawn if the next round has a winner."""

    def room_of(self, start: int) -> float:
        return self.rooms.get(start) or max(self.room - _STARTS * bool(start), _LEAST_ROOM)

    def correct(self, place: int, start: int, room: float) -> None:
        """Give another room to the page at a place, and forget it and all later ones."""
        self.rooms[start], self._read = room, bisect_left(self._events, (start,))
        del self._finished[place:]
        del self._states[bisect_left(self._states, place, key=itemgetter(1)) + 1 :]
        self._rounds, self._unfolded = [], None
        self._set([], ())

    def pages(self, count: int, most: int = NEVER) -> list[DiagramPage]:
        """Return the pages of the first ``count`` events. Only the first ``most`` of them are sure to be cut."""
        events, stop = self._events, bisect_left(self._events, (count,))
        while self._read < stop and len(self._finished) < most:
            event = events[self._read]
            self._read += 1
            if event.opens_round or (self._rounds and not event.is_electing):
                self._follow_rounds(event)
            self._drawn.append(event)
            self._used += event.width
            if self._used > self._limit and len(self._drawn) > 1:
                self._finish(self._limit)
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
        self._drawn, self._skipped, self._used = drawn, skipped, sum(it.width for it in drawn)
        self._limit = self.room_of(self._start)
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

    def _finish(self, room: float) -> None:
        """End the page at the latest instant with the fewest messages in flight."""
        events, origins, moved = self._drawn, list[int](), 0.0
        cuts: list[tuple[int, float, int, int]] = []
        for place in range(len(events) - 1, 0, -1):
            last = events[place - 1]
            insort(origins, events[place].origin)
            moved += events[place].width
            if cuts and (not cuts[-1][0] or self._used - moved < _LEAST_FILL * room):
                break
            flying = bisect_left(origins, last.number + 1)
            stop = min([events[place].number, *origins[flying : flying + 1]])
            cuts.append((flying + last.is_action, moved, place, stop))
        *_, place, stop = min(cuts)
        own = tuple(it for it in self._skipped if it.events.start < stop)
        self._finished.append(DiagramPage(range(self._start, stop), own))
        self._set(events[place:], self._skipped[len(own) :])
        self._unfolded = None


class PageIndex(DrawnEventIndex):
    """The pages of a branch. It remembers the cuts for the latest widths, such as that of the drawer."""

    def __init__(self, branch: Branch, parent: "PageIndex | None") -> None:
        super().__init__(branch, parent)
        self._cutters = lru_cache(maxsize=4)(partial(_Cutter, self.drawn_events))

    def _cutter_for(self, width: float, sizes: DiagramSizes, *, is_roomy: bool = False) -> _Cutter:
        return self._cutters(width / sizes.font - _MARGINS, is_roomy=is_roomy)

    def fitted_pages(
        self,
        now: Moment,
        violations: Sequence[Violation],
        width: float,
        height: float,
        sizes: DiagramSizes,
        shown: int = NEVER,
        *,
        is_roomy: bool = False,
    ) -> list[DiagramPage]:
        """Return the pages up to a moment. The one with the event ``shown``, or else the last one, fits the size.

        If the diagram ``is_roomy``, a page ends before its labels would be shortened or leave their pills.
        """
        cutter, place = self._cutter_for(width, sizes, is_roomy=is_roomy), 0
        in_advance = _MEASURED if self.place(now.count) < _LONG_RUN else 0
        while True:
            pages = cutter.pages(now.count, place + 1 if place < in_advance else NEVER)
            if place >= min(in_advance, len(pages)):
                place = bisect_right(pages, shown, key=lambda it: it.events.start) - 1
                if pages[place] in cutter.measured:
                    return cutter.pages(now.count)
            if (page := pages[place]) in cutter.measured:
                place += 1
                continue
            diagram = draft_of(self.scope_of(page, now, violations)).diagram()
            filled, start = (
                filled_part(diagram, width, height, sizes, is_roomy=is_roomy),
                page.events.start,
            )
            used = sum(it.width for it in self._drawn_events_of(page)) + _GAP * len(page.skipped)
            room, known = _FULL * used / (filled or 1), cutter.room_of(start)
            may_grow = place < min(in_advance, len(pages) - 1) and start not in cutter.rooms
            if filled > 1 and min(used, known) > _LEAST_ROOM / 2:
                cutter.correct(place, start, max(min(room, _FULL * known), _LEAST_ROOM / 2))
            elif may_grow and known < _SPARSE * room:
                cutter.correct(place, start, room)
            else:
                cutter.measured.add(page)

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
        return lay_out([*map(draft_of, page(told))], width, height, sizes).width > width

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
