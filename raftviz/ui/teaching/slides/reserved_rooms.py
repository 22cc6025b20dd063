"""Looks at all stops of a slide in advance, to find one layout of the stage for them."""

from collections.abc import Callable, Collection, Generator, Iterator
from contextlib import suppress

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
"""Of a slide with more stops, about this number are looked at."""


class ReservedRooms:
    """The room that a slide reserves. Each step of a lesson has its own, because it can show another cluster."""

    def __init__(
        self,
        slide: PreparedSlide,
        copying: Callable[[], Generator[None, None, PreparedSlide | None]] | None = None,
    ) -> None:
        """Create the object. ``copying`` prepares a slide run again, because looking ahead answers its question.

        Without ``copying``, looking ahead moves the slide itself.
        """
        self.slide, self._copying = slide, copying
        self._copy = slide.rehearsal or (None if copying else slide)
        self._found: dict[tuple[int, Details], ReservedRoom | None] = {}

    def finding(self) -> Generator[None, None, ReservedRoom | None]:
        """Return the reserved room of the current step. If a changed file prevents this, return None."""
        slide = self.slide
        key = slide.run.number if slide.run else 0, slide.session.spoilers.level
        if key not in self._found:
            frames, needs = [], NO_NEEDS
            with suppress(SlideError):
                if slide.run and self._copy is None and self._copying:
                    self._copy = yield from self._copying()
                for stop, frame in self._frames(*key):
                    frames.append(frame)
                    needs |= slide.needs_at(stop)
                    yield
            selected = slide.slide_run.selected if slide.slide_run else None
            contents = slide_contents(frames, needs, selected) if frames else None
            reserved = contents and reserve_room(contents, has_ring=slide.picture != "logs")
            self._found.setdefault(key, reserved)
        return self._found[key]

    def _frames(self, step: int, level: Details) -> Iterator[tuple[Stop, StageFrame]]:
        slide = self._copy or self.slide
        stops = (self.slide if self.slide.rehearsal else slide).stops_of_step(step)
        for stop in (*stops[: -1 : 1 + len(stops) // _MOST_STOPS], *stops[-1:]):
            slide.session.spoilers.is_slide = True
            if slide is self._copy:
                slide.session.spoilers.level = level
                slide.restore(stop)
            yield stop, _frame_at(slide.session, stop.cursor)


def reserve_for_story(story: HistoryCursor) -> ReservedRoom:
    """Return one layout for all scenes of a story. Any other run has only its displayed position."""
    if not isinstance(story, ContinuationSession):
        return reserve_room(slide_contents([_frame_at(story, story.cursor)]))
    frames = [_frame_at(story, stop, story.harms) for stop in story.stops]
    return reserve_room(slide_contents(frames))


def _frame_at(
    session: HistoryCursor, stop: Cursor, harms: Collection[Property] | None = None
) -> StageFrame:
    cursor = session.second_cursor()
    cursor.restore_cursor(stop)
    cursor.come_to_rest()
    violations = (
        found for found in cursor.staged_violations if harms is None or found.property in harms
    )
    return still_frame(cursor.moment, violations, shown_caption(cursor, cursor.told_moment).subject)
