"""Highlights objects on the stage and in the comparison, and events on the timeline."""

from raftviz.core.session.selection import Picked
from raftviz.ui.panels.compare.controller import CompareController
from raftviz.ui.stage.timeline.widget import TimelineView
from raftviz.ui.stage.widget import Stage


class Highlights:
    """Highlights the objects in an explanation."""

    def __init__(self, stage: Stage, timeline: TimelineView, compare: CompareController) -> None:
        self._stage, self._timeline, self._compare = stage, timeline, compare

    def show_explained(self, things: frozenset[Picked], events: tuple[int, ...]) -> None:
        """Highlight the objects and events that *History* mentions."""
        self._stage.set_highlighted(things, by="window")
        self._timeline.set_lit(events)
        self._compare.light(things)
