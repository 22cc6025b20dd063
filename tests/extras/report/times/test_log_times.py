"""The value, the kind, the precision and the zone of a single time or duration."""

from datetime import date

import pytest

from raftviz.extras.report.times.line_times import in_year
from raftviz.extras.report.times.log_times import HOUR_US, read_duration, read_time, start_of
from raftviz.extras.report.times.zone_names import hours_by_season, is_zone_name


@pytest.mark.parametrize(
    ("text", "hours"),
    [
        ("12:30:00 AM", 0.5),
        ("1:30:00 AM", 1.5),
        ("11:30:00 AM", 11.5),
        ("12:30:00 PM", 12.5),
        ("1:30:00 PM", 13.5),
        ("11:30:00 PM", 23.5),
        ("12:30:00", 12.5),
        ("23:30", 23.5),
    ],
)
def test_a_time_of_day_counts_from_midnight(text: str, hours: float) -> None:
    assert read_time(text.encode())[:2] == (hours * HOUR_US, "time of day")


@pytest.mark.parametrize(
    ("text", "time_us", "precision_us"),
    [
        ("01:02.5", 62_500_000, 100_000),
        ("100:02,1234567", 6_002_123_456, 1),
        ("300ms", 300_000, 1_000),
        ("1m2.50s", 62_500_000, 10_000),
        ("7us", 7, 1),
        ("7001ns", 7, 1),
        ("12", 12_000_000, 1_000_000),
        ("1.250", 1_250_000, 1_000),
        ("1.2345678", 1_234_567, 1),
        ("2e2", 200_000_000, 1_000_000),
    ],
)
def test_a_relative_time_is_as_precise_as_its_last_digit(
    text: str, time_us: int, precision_us: int
) -> None:
    assert read_time(text.encode())[:4] == (time_us, "relative", precision_us, None)


def test_digits_after_the_microseconds_are_ignored() -> None:
    assert read_time(b"00:00:01.123456789")[:3] == (1_123_456, "time of day", 1)


@pytest.mark.parametrize(
    ("text", "precision_us"),
    [("1772618401", 1_000_000), ("1772618401000", 1_000), ("1772618401000000000", 1)],
)
def test_a_large_number_is_a_date_in_utc(text: str, precision_us: int) -> None:
    assert read_time(text.encode())[:4] == (1_772_618_401_000_000, "date", precision_us, 0)


@pytest.mark.parametrize(
    ("zone", "hours"),
    [("+02", 2), ("-03:30", -3.5), ("UTC+0545", 5.75), ("ACST", 9.5), ("Z", 0), ("CST", None)],
)
def test_a_known_zone_is_subtracted(zone: str, hours: float | None) -> None:
    stamp = read_time(f"12:00:00 {zone}".encode())
    assert stamp.utc_offset_us == (hours and hours * HOUR_US)
    assert stamp.time_us == (12 - (hours or 0)) * HOUR_US


@pytest.mark.parametrize(
    "text", ["24:00:00", "10:60:00", "Feb 30 10:00:00", "1000000000s", "10:00:00" + " x" * 37]
)
def test_a_time_outside_its_limits_is_not_read(text: str) -> None:
    assert read_time(text.encode()) is None


def test_a_time_can_have_80_characters() -> None:
    assert read_time(b"10:00:00" + b" x" * 36) == read_time(b"10:00:00")


def test_a_date_whose_order_is_unclear_is_ignored() -> None:
    assert read_time(b"03/04/26 10:00:00") == read_time(b"10:00:00")


@pytest.mark.parametrize(
    ("text", "duration_us"),
    [("250", 250_000), ("1.5", 1_500), ("1h1m", 3_660_000_000), ("(3µs)", 3), ("", None), ("3 days", None)],
)  # fmt: skip
def test_forms_of_a_duration(text: str, duration_us: int | None) -> None:
    assert read_duration(text) == duration_us


@pytest.mark.parametrize(
    ("text", "day"),
    [("Feb 29", date(2024, 2, 29)), ("Feb 29", date(2025, 3, 1)), ("Feb 28", date(2025, 2, 28))],
)
def test_a_day_keeps_its_date_in_each_year_that_has_this_date(text: str, day: date) -> None:
    time_us = read_time(f"{text} 01:00:00".encode()).time_us
    assert in_year(time_us, day.year) == start_of(day) + HOUR_US


def test_only_short_words_that_end_with_t_can_be_unknown_zones() -> None:
    words = "IST", "CHST", "AT", "START", "CRIT", "INFO"
    assert [*filter(is_zone_name, words)] == ["IST", "CHST"]


@pytest.mark.parametrize(
    ("own", "others", "hours"),
    [
        (["CST"], ["CDT"], {"CST": -6}),
        (["CST"], [], {}),
        (["CDT"], ["CST"], {}),
        (["IST", "GMT"], [], {"IST": 1}),
        (["IST"], ["GMT"], {}),
    ],
)
def test_the_other_season_shows_what_an_unclear_zone_means(own, others, hours) -> None:
    assert hours_by_season(own, others) == hours
