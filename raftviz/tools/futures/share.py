"""A count among all futures, such as “23 of 100”, with its uncertainty."""

from math import ceil, floor, sqrt

import attrs

_Z = 1.959964
"""95% of a normal distribution are at most this many standard deviations away from its mean."""


@attrs.frozen
class Share:
    """Something has happened in ``count`` of ``total`` futures."""

    count: int
    total: int

    @property
    def fraction(self) -> float:
        """The observed probability, from 0 to 1."""
        return self.count / self.total if self.total else 0.0

    @property
    def interval(self) -> tuple[float, float]:
        """The 95% confidence interval of the true probability.

        This is Wilson's interval, which is also useful if the count is 0 or the total.
        """
        count, total = self.count, self.total
        if not total:
            return 0.0, 1.0
        middle = count + _Z**2 / 2
        spread = _Z * sqrt(count * (total - count) / total + _Z**2 / 4)
        low, high = ((middle + side * spread) / (total + _Z**2) for side in (-1, 1))
        return low if count else 0.0, high if count < total else 1.0

    @property
    def words(self) -> str:
        """The count as text, such as “23 of 100”."""
        return f"{self.count:,} of {self.total:,}"

    @property
    def interval_words(self) -> str:
        """The confidence interval as text, such as “15–33%”. Its ends are rounded outwards."""
        low, high = self.interval
        scale = 1 if high - low >= 0.03 else 10
        return f"{floor(low * 100 * scale) / scale:g}–{ceil(high * 100 * scale) / scale:g}%"
