"""Which zone, date, year and precision the lines of a log get from each other."""

from datetime import UTC, datetime
from types import SimpleNamespace

import pytest

from raftviz.extras.report.observations import Writer
from raftviz.extras.report.times import line_times
from raftviz.extras.report.times.line_times import LineTimes
from raftviz.extras.report.times.log_times import HOUR_US
from tests.extras.report.times.short_lines import known_us, ordered, times_us

DAY = "2026-03-04"


@pytest.mark.parametrize(
    ("wrapper", "completed"),
    [
        (f"{DAY} 10:02:00Z", f"{DAY} 10:00:00"),
        (f"{DAY} 10:02:01Z", f"{DAY} 12:00:00"),
        ("2026-03-05 14:00:00Z", "2026-03-05 14:00:00"),
        ("2026-03-05 14:15:00Z", f"{DAY} 12:00:00"),
    ],
)
def test_a_wrapper_supplies_the_zone_only_if_a_zone_explains_the_difference(wrapper, completed):
    assert known_us(ordered(f"{wrapper} > {DAY} 12:00:00")[0]) == times_us(completed)


def test_the_program_supplies_the_zone_for_lines_that_have_only_the_time_of_the_wrapper():
    rows, _ = ordered(f"{DAY} 12:00:00 > {DAY} 10:00:00Z", f"{DAY} 12:00:05 > -")
    assert known_us(rows) == times_us(f"{DAY} 10:00:00", f"{DAY} 10:00:05")


@pytest.mark.parametrize(
    ("lines", "hours"),
    [
        ([f"{DAY} 10:00:00Z > {DAY} 12:00:00"], 2),
        ([f"{DAY} 10:00:00Z > {DAY} 12:00:00", f"{DAY} 10:00:01Z > {DAY} 13:00:01"], 2),
        ([f"{DAY} 10:00:00+03:00 > 10:00:00"], 3),
        ([f"{DAY} 10:00:00+03:00 > -"], 3),
        ([f"{DAY} 10:00:00+03:00 > {DAY} 08:00:00+01:00"], 1),
        ([f"{DAY} 10:00:00", f"{DAY} 10:00:01+01:00"], 1),
        (["1.0", f"{DAY} 10:00:00+03:00 > -"], None),
        ([f"{DAY} 10:00:00 > 10:00:00"], None),
    ],
)
def test_the_zone_of_a_log_is_that_of_its_program(lines, hours):
    assert ordered(*lines)[0].utc_offset_us == (hours and hours * HOUR_US)


@pytest.mark.parametrize(
    ("lines", "zones"),
    [
        (["1.0"], set()),
        (["10:00:00Z", "10:00:01 > -"], {True}),
        (["10:00:00", "10:00:01Z"], {False, True}),
    ],
)
def test_a_log_knows_whether_its_times_of_day_have_zones(lines, zones):
    assert ordered(*lines)[0].zones() == zones


@pytest.mark.parametrize(
    "lines",
    [
        ["2026-12-31 23:59:59Z > Dec 31 23:59:59", "Jan 01 00:00:01"],
        ["2026-12-31 23:59:59Z > 23:59:59", "00:00:01"],
        ["2026-12-31 23:59:59", "Jan 01 00:00:01"],
    ],
)
def test_a_line_after_new_year_gets_the_next_year(lines):
    assert known_us(ordered(*lines)[0]) == times_us("2026-12-31 23:59:59", "2027-01-01 00:00:01")


@pytest.mark.parametrize(
    ("lines", "completed"),
    [
        ([f"{DAY} 10:00:00Z > 10:00:00", "2026-03-09 10:00:01Z > 10:00:01"], "2026-03-09 10:00:01"),
        ([f"{DAY} 10:00:00Z > Mar 04 10:00:00", "Mar 04 10:00:01"], f"{DAY} 10:00:01"),
        ([f"{DAY} 10:00:00Z > 12:00:00", "12:00:01; @b"], f"{DAY} 10:00:01"),
        (["2026-05-01 00:00:00", "Jan 01 00:00:01"], "2026-01-01 00:00:01"),
        (["2026-05-01 00:00:00", "Jan 01 00:00:00"], "2027-01-01 00:00:00"),
    ],
)
def test_a_line_gets_its_date_from_its_wrapper_or_from_the_line_before(lines, completed):
    assert known_us(ordered(*lines)[0])[1:] == times_us(completed)


@pytest.mark.parametrize("wrapper", ["1.0", f"{DAY} 10:07:00Z"])
def test_midnight_is_noticed_although_the_clock_of_the_wrapper_is_unrelated(wrapper):
    before_us, after_us = known_us(ordered(f"{wrapper} > 23:59:59", f"{wrapper} > 00:00:01")[0])
    assert after_us - before_us == 2_000_000


def test_the_times_of_an_unset_clock_are_unknown_even_if_most_lines_have_them():
    rows, _ = ordered("1970-01-01 00:00:01", "1970-01-01 00:00:02", f"{DAY} 10:00:00")
    assert known_us(rows) == times_us("-", "-", f"{DAY} 10:00:00")


def test_a_date_among_times_of_day_is_ignored():
    rows, _ = ordered("10:00:00", "10:00:01", f"{DAY} 10:00:02")
    assert known_us(rows) == times_us("10:00:00", "10:00:01", "10:00:02")


@pytest.mark.parametrize(
    ("today", "day", "year"),
    [
        ("2026-06-10", "Jun 12", 2026),
        ("2026-06-10", "Jun 13", 2025),
        ("2026-06-10", "Feb 29", 2024),
        ("2026-12-31", "Jan 01", 2027),
    ],
)
def test_a_day_without_a_year_is_the_latest_one_up_to_two_days_from_now(
    monkeypatch, today, day, year
):
    now = datetime.fromisoformat(today).replace(tzinfo=UTC)
    monkeypatch.setattr(line_times, "datetime", SimpleNamespace(now=lambda _: now))
    assert known_us(ordered(f"{day} 00:00:00")[0]) == times_us(f"{day} {year} 00:00:00")


def test_relative_times_can_be_decades_apart():
    assert known_us(ordered("1", "900000000")[0]) == times_us("1", "900000000")


@pytest.mark.parametrize(
    ("lines", "kind", "known"),
    [
        (["1", "2", "10:00:00"], "relative", ["1", "2", "-"]),
        (["-", "1 > -"], "relative", ["-", "1"]),
        (["10:00:00 > -", "10:00:01 > -", "1"], "relative", ["-", "-", "1"]),
        (["1 > -", "10:00:00 > -"], "time of day", ["-", "10:00:00"]),
    ],
)
def test_the_main_clock_is_the_usual_one_of_the_program_or_the_best_one_of_a_wrapper(
    lines, kind, known
):
    rows, _ = ordered(*lines)
    assert (rows.kind, known_us(rows)) == (kind, times_us(*known))


def test_the_times_of_a_wrapper_are_reliable_if_the_program_writes_none():
    assert ordered("1.5 > -", "2.5 > -")[0].precision_us == 100_000


@pytest.mark.parametrize(("precise_lines", "precision_us"), [(3, 100_000), (4, 1_000)])
def test_a_fifth_of_the_lines_can_omit_the_zeros_at_the_end(precise_lines, precision_us):
    assert ordered("1.5", *["2.123"] * precise_lines)[0].precision_us == precision_us


def test_lines_with_another_precision_are_listed():
    rows, _ = ordered("1.5", "-", *["2.123"] * 4, "2.123456", "3.5; ?")
    assert [*rows.other_precisions()] == [(1, 100_000)]


def test_a_line_without_a_time_has_no_other_precision():
    assert not [*ordered("1.5", "-")[0].other_precisions()]


@pytest.mark.parametrize(
    ("lines", "precision_us"),
    [(["-"], 0), (["1; ?", "2.123"], 1_000), (["1", *["2.123"] * 9], 1_000_000)],
)
def test_one_recognized_line_with_whole_seconds_decides_the_precision(lines, precision_us):
    assert ordered(*lines)[0].precision_us == precision_us


@pytest.mark.parametrize(
    ("words", "term"), [("", -1), ("tx", -1), (f"t{10**16}", 10**16), (f"t{10**17}", -1)]
)
def test_a_term_is_a_number_of_at_most_17_digits(words, term):
    assert [*ordered(f"1; {words}")[0].terms] == [term]


def test_a_name_an_id_or_an_address_identifies_a_server():
    rows = LineTimes()
    for key, name in [("server", "a"), ("id", "b"), ("address", "c"), ("id", "a"), ("text", "d")]:
        rows.add(1, Writer(), None, None, {"role": "leader", key: name})
    assert [*rows.servers] == [1, 2, 3, 1, 0]
