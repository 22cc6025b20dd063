"""The scale of a slider: round values at equal distances."""

from bisect import bisect_left

import attrs

_ROUND = (10, 12, 15, 20, 25, 30, 40, 50, 60, 80)
"""Round numbers of one decade. Each is about a quarter larger than the previous number."""


@attrs.frozen
class Scale:
    """The values at which a slider stops, in increasing order."""

    stops: tuple[float, ...]

    @classmethod
    def logarithmic(cls, low: int, high: int, *, has_zero: bool = False) -> "Scale":
        """Return a scale from ``low`` to ``high`` on which each decade has the same length."""
        numbers = (number * 10**power // 10 for power in range(8) for number in _ROUND)
        stops = sorted({number for number in numbers if low <= number <= high})
        return cls((0, *stops) if has_zero else tuple(stops))

    @property
    def last(self) -> int:
        """The position of the highest value. The lowest value has the position 0."""
        return len(self.stops) - 1

    def position(self, number: float) -> float:
        """Return the position of a value. A typed value can be between two stops, or beyond the ends."""
        after = bisect_left(self.stops, number)
        if not 0 < after <= self.last:
            return min(after, self.last)
        low, high = self.stops[after - 1 : after + 1]
        return after - (high - number) / (high - low)

    def value_at(self, position: float) -> float:
        """Return the stop that is nearest to a position."""
        return self.stops[min(max(0, round(position)), self.last)]
