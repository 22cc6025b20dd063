"""Decides what a session keeps secret. All cursors of the session share one guard."""

from collections.abc import Callable

import attrs

from raftviz.core.sim.secrecy import NO_SECRETS, Secrecy


@attrs.define(eq=False)
class SpoilerGuard:
    """The owner of a session's ``Secrecy``. It stores no copy, so the value is never outdated."""

    of_lesson: Callable[[], Secrecy] | None = None
    """A function that returns what the questions of the open lesson require."""
    is_slide: bool = False
    """Whether a class watches the session. A slide is simulated in advance, but shows only its past."""

    @property
    def secrecy(self) -> Secrecy:
        """What must not be shown now."""
        secrecy = self.of_lesson() if self.of_lesson else NO_SECRETS
        if self.is_slide and not secrecy.hides_later_events:
            return attrs.evolve(secrecy, known_count=0, known_us=0)
        return secrecy
