"""The draft of a page of a run.

Hours of heartbeats can lie between two broadcasts. So the draft reads only the events near those that
change something.
"""

from collections.abc import Sequence
from functools import cached_property

from raftviz.ui.stage.diagram.events.model import MessageArrow
from raftviz.ui.stage.diagram.events.silences import TimedDraft

_NEAR = 8
"""A draft reads this number of events per server before and after each change."""

_MOST_READ = 1_000
"""A page with at most this number of events reads all of them."""


class RecentDraft(TimedDraft):
    """A draft that reads only the events near the ``changes`` of its scope."""

    def _read(self) -> None:
        super()._read()
        if self.scope.continues:
            self.arrows = [it for it in self.arrows if it.fate != "flying" or self._goes_on(it)]

    def _goes_on(self, arrow: MessageArrow) -> bool:
        """Return whether the next page is sure to draw a message in flight. It draws others if they have an effect."""
        return bool(arrow.note) or self._says_something(arrow.flight)

    @cached_property
    def _numbers(self) -> Sequence[int]:
        scope, branch = self.scope, self._branch
        reach, events = _NEAR * len(scope.end.servers), range(scope.first, scope.end.count)
        anchors = *scope.changes, *(harm.event for harm in scope.harms)
        near = {at for it in anchors for at in range(it - reach, it + reach) if at in events}
        if not events[_MOST_READ:]:
            near.update(events)
        near = {at for at in near if not any(at in it.events for it in scope.skipped)}
        # A slow request and its response can end in a silence.
        flying = {id_ for at in near if at + 1 not in near for id_ in branch.flights(at + 1)}
        for _ in ("requests", "responses"):
            ended = flying - scope.end.state.flights.keys()
            endings = {at for at in map(branch.ending_of, ended) if at and at in events}
            flying = {flight.id for at in endings for flight in branch[at].flights}
            near |= endings
        return sorted(near)
