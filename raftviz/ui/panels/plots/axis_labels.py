"""The labels on the two axes of a plot."""

from math import ceil, floor, log10

from raftviz.core.sim.time_display import TimeDisplay
from raftviz.ui.base.theme.time_axis import Tick, TimeScale, ticks

_LONGEST = 24
"""No label has this number of characters."""

_LABEL_PX = 25
"""The smallest distance in pixels between two labels of a vertical axis."""

_HIGH = 1_000_000
"""Labels with such high numbers do not fit beside a plot."""


def time_labels(scale: TimeScale, digit_px: float, times: TimeDisplay) -> dict[int, str]:
    """Return as many of the timeline's labels as fit, by their times in µs."""
    unit = f" {times.unit}".rstrip()
    found: tuple[Tick, ...] = ()
    for digits in range(4, _LONGEST):
        found = ticks(scale, digits * digit_px, times)
        last_px = scale.width - (digits / 2 - 2) * digit_px  # later labels would be cut off
        found = tuple(tick for tick in found if scale.x(tick.time_us) <= last_px)
        if len(found) < 2:  # the label 0 alone would not show the scale
            denser = ticks(scale, scale.width / 8, times)
            found = denser[len(denser) // 2 :][:1]
            break
        if all(len(tick.label + unit) < digits for tick in found):
            break
    return {tick.time_us: tick.label + unit for tick in found}


def value_labels(
    low: float, high: float, height: float, *, whole: bool = False, origin: int = 0
) -> dict[float, str]:
    """Return the labels of a vertical axis by their values, from which ``origin`` was subtracted.

    If ``whole`` is True, all values are integers. High terms and log indexes show only their last digits.
    """
    smallest = max((high - low) * _LABEL_PX / max(height, 2 * _LABEL_PX), 1 if whole else 1e-9)
    power = 10.0 ** floor(log10(smallest))
    step = next(power * factor for factor in (1, 2, 5, 10) if power * factor >= smallest)
    values = [number * step for number in range(ceil(low / step), floor(high / step) + 1)]
    if origin or (max(values, default=0) >= _HIGH and step < 1_000):
        return {value: f"…{round(value) % 1_000:03}" for value in values}
    decimals = max(0, ceil(-log10(step)))
    # No measure is negative, but the axis begins a little below the lowest value.
    return {
        value: f"{value:.{decimals}f}" if 0 < value < 10_000 else f"{value:g}"
        for value in values
        if value >= 0
    }
