"""The times of logs on the time axis, and in the dialog *Go to*."""

import pytest

from raftviz.core.session.event_search import TimePosition, parse_position
from raftviz.core.sim.time_display import DAY_US, UNKNOWN_TIME, TimeDisplay
from raftviz.ui.base.theme.time_axis import TimeScale, ticks

LATE = TimeDisplay(DAY_US - 1_500_000)
"""A history that begins 1.5 s before midnight."""


def test_ticks_stand_at_round_times_of_day():
    found = ticks(TimeScale(0, 10_000, 300), 80, LATE)
    assert [(tick.time_us, tick.label) for tick in found] == [
        (500_000, "23:59:59"),
        (1_500_000, "00:00:00"),
        (2_500_000, "00:00:01"),
    ]


@pytest.mark.parametrize("us_per_px", [0.5, 30, 4e4, 3e5, 2e7, 1e8])
def test_neighboring_ticks_differ_at_each_zoom(us_per_px):
    labels = [tick.label for tick in ticks(TimeScale(0, us_per_px, 400), 80, LATE)]
    assert len(labels) == len(set(labels)) > 1


def test_unknown_times_are_not_shown():
    times = TimeDisplay(is_known=False)
    assert ticks(TimeScale(0, 100, 400), 80, times) == ()
    assert (times.text(5), times.when("at", 5)) == (UNKNOWN_TIME, "")


@pytest.mark.parametrize(("text", "time_us"), [("00:00:01.25", 2_750_000), ("23:59", 0)])
def test_a_time_of_day_can_be_typed(text, time_us):
    assert parse_position(text, LATE) == TimePosition(time_us)


def test_an_excerpt_keeps_the_numbers_of_its_log():
    times = TimeDisplay(start_us=86_004_000)
    first, *_ = ticks(TimeScale(0, 100, 400), 80, times)
    assert (first.time_us, first.label) == (6_000, times.number(6_000, 0))
    assert parse_position("86010", times) == TimePosition(6_000)
