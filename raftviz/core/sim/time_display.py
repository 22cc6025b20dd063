"""Write the times of a history: as ms since its start, or as the time of day in logs."""

import attrs

from raftviz.core.sim.units import US_PER_MS, US_PER_S, ms_text

DAY_US = 86_400 * US_PER_S

UNKNOWN_TIME = "time unknown"


def time_of_day_text(time_us: int, decimals: int = 3) -> str:
    """Return a time since a midnight as text, such as ``01:33:47.738``."""
    seconds, part = divmod(time_us % DAY_US, US_PER_S)
    text = f"{seconds // 3_600:02}:{seconds // 60 % 60:02}:{seconds % 60:02}"
    return f"{text}.{part:06}"[: len(text) + 1 + decimals] if decimals else text


def decimals_of(precision_us: int) -> int:
    """Return how many decimals of a second a time with this precision shows: at most 3."""
    return sum(precision_us < US_PER_S // 10**place for place in range(3))


def clock_text(time_us: int, precision_us: int) -> str:
    """Return a time of day with only the digits that its precision allows: ``01:33:47``."""
    text = time_of_day_text(time_us, decimals_of(precision_us))
    return text if precision_us < 60 * US_PER_S else text[:-3]


@attrs.frozen
class TimeDisplay:
    """How the times of a history are shown.

    If ``day_us`` is not None, the history begins this long after midnight. Otherwise, it begins at
    ``start_us``. If the times are not known, they only give the order of the events.
    """

    day_us: int | None = None
    is_known: bool = True
    start_us: int = 0
    precision_us: int = US_PER_MS
    """The precision of the times. Many logs have only whole seconds."""

    @property
    def unit(self) -> str:
        """The unit of ``number``, or ""."""
        return "ms" if self.is_known and self.day_us is None else ""

    @property
    def is_exact(self) -> bool:
        """Whether the difference of two times is a duration in ms."""
        return self.is_known and self.precision_us <= US_PER_MS

    def number(self, time_us: float, decimals: int = 2) -> str:
        """Return a time without a unit, or "" if it is unknown. ``decimals`` are those of the milliseconds."""
        if not self.is_known:
            return ""
        if self.day_us is None:
            return ms_text(self.start_us + time_us, decimals)
        return clock_text(self.day_us + int(time_us), self.precision_us)

    def text(self, time_us: float, decimals: int = 2) -> str:
        """Return a time, such as ``1,284.20 ms`` or ``01:33:47.738``."""
        return f"{self.number(time_us, decimals)} {self.unit}".strip() or UNKNOWN_TIME

    def when(self, word: str, time_us: float, decimals: int = 2) -> str:
        """Return words such as “ at 1,284.20 ms”, or "" if the time is unknown."""
        return f" {word} {self.text(time_us, decimals)}" if self.is_known else ""


SINCE_START = TimeDisplay()
"""The times of a simulation."""
