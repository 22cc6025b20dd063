"""Decides what a session keeps secret. All cursors of the session share one guard."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

import attrs

from raftviz.core.session.lesson_hooks import NO_LESSON, LessonHooks
from raftviz.core.sim.details import NO_CHANGE, USUAL_DETAILS, DetailChange, Details
from raftviz.core.sim.needs import NO_NEEDS, Needs
from raftviz.core.sim.secrecy.rules import Secrecy, Viewpoint
from raftviz.core.sim.secrecy.sources import given_by_slide, of_slide
from raftviz.core.sim.staging import Staging


@attrs.define(eq=False)
class SpoilerGuard:
    """The owner of a session's ``Secrecy`` and ``Staging``. Only ``reading`` stores a copy of them."""

    lesson: LessonHooks = NO_LESSON
    of_story: Callable[[], Secrecy] | None = None
    """A function that returns what a story or a detour hides. It takes precedence over the lesson."""
    staged: Callable[[], Staging] | None = None
    """A function that returns the audience and the permissions of a story or a detour."""
    add_diagram: Callable[[Staging], Staging] | None = None
    """A function that adds the diagram of the open slide."""
    is_slide: bool = False
    """Whether a class watches the session. A slide is simulated in advance, but shows only its past."""
    level: Details = USUAL_DETAILS
    """The level of detail that the user has chosen."""
    has_paper_words: bool = False
    """Whether a presenter has turned on the names of RPCs and the indexes."""
    of_slide: DetailChange = NO_CHANGE
    needs: Needs = NO_NEEDS
    """What a slide adds to ``Secrecy.needs``."""
    viewpoint: Viewpoint | None = None
    """The open decision, unless it belongs to a lesson."""
    decided_count: int = 0
    """The number of events before the last decision for a server that the user has taken over, or 0."""
    _read: tuple[Secrecy, Staging] | None = attrs.field(default=None, init=False)

    @contextmanager
    def reading(self) -> Iterator[None]:
        """Calculate the secrecy and the staging only once for a block that changes nothing."""
        before, self._read = self._read, (self.secrecy, self.staging)
        try:
            yield
        finally:
            self._read = before

    @property
    def has_author(self) -> bool:
        """Whether a lesson or a story decides what is hidden."""
        return self.lesson is not NO_LESSON or self.of_story is not None

    @property
    def is_prepared(self) -> bool:
        """Whether an author has prepared the session, for a lesson, a story or a slide."""
        return self.has_author or self.is_slide

    @property
    def of_author(self) -> Secrecy | None:
        """What the lesson or the story hides, or None in a free run."""
        return (self.of_story or self.lesson.secrecy)()

    @property
    def details(self) -> Details:
        """The details that the user and the slide ask for."""
        return self.level if self.of_slide is NO_CHANGE else self.of_slide.applied_to(self.level)

    @property
    def given(self) -> Details:
        """The conclusions that stay during the vote of a slide."""
        return given_by_slide(self.of_slide)

    @property
    def staging(self) -> Staging:
        """The current audience of the session, and its permissions."""
        if self._read:
            return self._read[1]
        staging = (self.staged or self.lesson.staging)()
        if self.add_diagram:
            staging = self.add_diagram(staging)
        if self.decided_count:
            staging = attrs.evolve(staging, decided_count=self.decided_count)
        return attrs.evolve(staging, is_slide=True) if self.is_slide else staging

    @property
    def secrecy(self) -> Secrecy:
        """What must not be shown now."""
        if self._read:
            return self._read[0]
        secrecy = of_slide(self.level, self.of_slide, self.needs, self.of_author)
        if self.viewpoint:
            return secrecy.seen_from(self.viewpoint)
        if self.has_paper_words:
            secrecy = secrecy.with_paper_words
        if self.is_slide and not secrecy.hides_later_events:
            return secrecy.known_until()
        return secrecy
