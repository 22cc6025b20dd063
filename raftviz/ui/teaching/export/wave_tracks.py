"""Groups the events of a shared page into the waves that the window's free play shows."""

from collections.abc import Mapping, Sequence

from raftviz.core.explain.captions.caption import Caption, wave_caption
from raftviz.core.properties.properties import Violation
from raftviz.core.session.significance import after_last_significant, age_us
from raftviz.core.session.stretch import Stretch
from raftviz.core.session.waves import Wave, belongs_to_wave, continues_wave, is_side_event, wave_at
from raftviz.core.sim.history import Moment


class WaveTracks:
    """Finds the waves in one pass. Pass all moments that tell waves to ``observe``, in order."""

    def __init__(self, stretch: Stretch) -> None:
        self._start, self._milestones = stretch.start.count, stretch.cursor.milestones
        self._violating = {violation.event for violation in stretch.violations}
        self._numbers: tuple[int, ...] = ()
        """The events of the newest wave so far."""
        self._has_side_events = False
        self._to_next = [0] * (len(stretch) + 1)
        """For each moment, the number of events until its wave continues, or 0."""
        self._since_main = [0] * (len(stretch) + 1)
        """For each moment, the number of events since the main event of its wave."""
        self._is_current = [0] * (len(stretch) + 1)
        """For each moment, whether this main event counts as the present one, so that it has no age."""

    @property
    def data(self) -> dict[str, object]:
        """The tracks, as the script of the page reads them."""
        return {
            "toNext": self._to_next,
            "sinceMain": self._since_main,
            "isCurrent": self._is_current,
        }

    def observe(
        self, moments: Sequence[Moment], violations: Mapping[int, Sequence[Violation]]
    ) -> dict[int, Caption | None]:
        """Return for each count the caption of the wave up to it, or None if its event is in no wave."""
        waves = [*map(self._next_wave, moments)]
        return {
            at.count: self._caption(wave, at, violations.get(at.count, ())) if wave else None
            for at, wave in zip(moments, waves, strict=True)
        }

    def _next_wave(self, moment: Moment) -> Wave | None:
        wave, count = self._wave_until(moment), moment.count - self._start
        if wave is None:
            return None
        if self._numbers and self._numbers[-1] in wave.numbers:
            previous = max(0, self._numbers[-1] + 1 - self._start)
            self._to_next[previous] = count - previous
        self._numbers, self._has_side_events = wave.numbers, bool(wave.side_events)
        return wave

    def _caption(self, wave: Wave, moment: Moment, violated: Sequence[Violation]) -> Caption:
        caption, count = wave_caption(wave, violated), moment.count - self._start
        main = caption.explained or moment
        self._since_main[count] = min(count, moment.count - main.count)
        self._is_current[count] = int(not age_us(caption.newest or moment, moment))
        return caption

    def _wave_until(self, moment: Moment) -> Wave | None:
        if moment.count == self._start:
            return wave_at(
                after_last_significant(moment, self._milestones), self._violating, moment.count
            )
        previous = self._numbers[-1] if self._numbers else -1
        has_violation = any(previous <= number < moment.count for number in self._violating)
        is_main = belongs_to_wave(moment)
        # Only these cases need to look back.
        if (
            previous < self._start
            or has_violation
            or self._has_side_events
            or (not is_main and is_side_event(moment))
        ):
            return wave_at(moment, self._violating)
        if not is_main:
            return None
        earlier = self._numbers if continues_wave(previous, moment) else ()
        return Wave((*earlier, moment.count - 1), moment)
