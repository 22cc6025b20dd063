"""Looks ahead at all stops of a slide to find one stage layout that fits them all.

Suppose a slide starts with empty logs, and S1 has three entries at its last stop. The cards then get room
for three entries from the first stop on, so nothing moves while the class is watching.
"""

from collections.abc import Callable, Collection, Generator
from contextlib import suppress
from typing import NamedTuple

from raftviz.core.explain.captions.caption import shown_caption
from raftviz.core.properties.properties import Property
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.details import Details
from raftviz.core.sim.needs import NO_NEEDS
from raftviz.teaching.slides.prepared_slide import PreparedSlide, SlideError, Stop
from raftviz.ui.stage.model.frame import StageFrame, still_frame
from raftviz.ui.stage.model.slide_contents import slide_contents
from raftviz.ui.stage.reserved_room import ReservedRoom, reserve_room
from raftviz.ui.stories.session import ContinuationSession

_MOST_STOPS = 40
"""If a step has more stops than this, only an evenly spaced sample is looked at."""


class _StepKey(NamedTuple):
    """What a layout depends on: the step of the lesson (or 0), and the level of detail."""

    number: int
    level: Details
    has_paper_words: bool


class ReservedRooms:
    """The room a slide reserves. Each step of a lesson has its own, because it can show another cluster."""

    def __init__(
        self,
        slide: PreparedSlide,
        copying: Callable[[], Generator[None, None, PreparedSlide | None]] | None = None,
    ) -> None:
        """Create the object. ``copying`` prepares the slide a second time.

        Looking ahead answers a slide's question, so a slide that a class will see needs such a copy,
        unless it has a rehearsal. Without either, looking ahead moves the slide itself.
        """
        self.slide, self._copying = slide, copying
        self._movable = slide.rehearsal
        """The version of the slide that may be moved from stop to stop, if there is one yet."""
        if self._movable is None and copying is None:
            self._movable = slide
        self._rooms: dict[_StepKey, ReservedRoom | None] = {}

    def finding(self) -> Generator[None, None, ReservedRoom | None]:
        """Return the current step's room, or None if a changed file prevents this. Yields after each stop."""
        run, guard = self.slide.run, self.slide.session.spoilers
        step = _StepKey(run.number if run else 0, guard.level, guard.has_paper_words)
        if step not in self._rooms:
            room = yield from self._measuring(step)
            # Another call may have finished meanwhile, and the stage may already be using its room.
            self._rooms.setdefault(step, room)
        return self._rooms[step]

    def _measuring(self, step: _StepKey) -> Generator[None, None, ReservedRoom | None]:
        slide = self.slide
        frames, needs = [], NO_NEEDS
        with suppress(SlideError):
            if slide.run and self._movable is None and self._copying:
                self._movable = yield from self._copying()
            visited = self._movable or slide
            # A slide with a rehearsal already returns the rehearsal's stops.
            stops = (slide if slide.rehearsal else visited).stops_of_step(step.number)
            for stop in _sample(stops):
                frames.append(self._visit(visited, stop, step))
                needs |= slide.needs_at(stop)
                yield
        if not frames:
            return None
        selected = slide.slide_run.selected if slide.slide_run else None
        contents = slide_contents(frames, needs, selected)
        return reserve_room(contents, has_ring=slide.picture != "logs")

    def _visit(self, slide: PreparedSlide, stop: Stop, step: _StepKey) -> StageFrame:
        """Return what the stage shows at a stop. A slide without a question needn't move for this."""
        slide.session.spoilers.is_slide = True
        if slide is self._movable:
            slide.session.spoilers.level = step.level
            slide.session.spoilers.has_paper_words = step.has_paper_words
            slide.restore(stop)
        return _frame_at(slide.session, stop.cursor)


def reserve_for_story(story: HistoryCursor) -> ReservedRoom:
    """Return one layout for all scenes of a story. For any other run, only its current position counts."""
    if isinstance(story, ContinuationSession):
        frames = [_frame_at(story, stop, story.harms) for stop in story.stops]
    else:
        frames = [_frame_at(story, story.cursor)]
    return reserve_room(slide_contents(frames))


def _sample(stops: list[Stop]) -> list[Stop]:
    """Return at most about ``_MOST_STOPS`` of the stops, always including the last one."""
    stride = 1 + len(stops) // _MOST_STOPS
    return stops[:-1:stride] + stops[-1:]


def _frame_at(
    session: HistoryCursor, stop: Cursor, harms: Collection[Property] | None = None
) -> StageFrame:
    """Return the frame at a stop without moving the session. ``harms`` limits the violations it shows."""
    cursor = session.second_cursor()
    cursor.restore_cursor(stop)
    cursor.come_to_rest()
    violations = [
        violation
        for violation in cursor.staged_violations
        if harms is None or violation.property in harms
    ]
    caption = shown_caption(cursor, cursor.told_moment)
    return still_frame(cursor.moment, violations, caption.subject)
