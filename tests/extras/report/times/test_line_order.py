"""The direction of a log, the reasons for jumps in its time, and the places of lines without a time."""

import pytest

from raftviz.extras.report.times.line_order import (
    CLOCK_WENT_BACK,
    SUMMER_TIME_BEGINS,
    SUMMER_TIME_ENDS,
)
from tests.extras.report.times.short_lines import known_us, ordered, times_us

FORWARD = "10.000", "11.000", "12.000"
"""Lines that show that the oldest line is first."""


def is_reversed(times: str, terms: str = "", server: str = "S1") -> bool:
    words = [f"{server} t{term}" for term in terms.split()] or [""] * len(times.split())
    return ordered(*map(";".join, zip(times.split(), words, strict=True)))[1].is_reversed


@pytest.mark.parametrize(
    ("times", "terms", "expected"),
    [
        ("1 2 3 2", "4 3 2 1", False),
        ("4 3 2 1", "1 2 3 4", True),
        ("5 4 3 2 1 6", "1 2 3 4 5 6", True),
        ("2 1", "", True),
        ("3001 1", "", True),
        ("3002 1", "", False),
        ("1.5 1", "", False),
        ("9.5 9 8.0 7.0", "", True),
        ("00:00:01 23:59:59", "", True),
    ],
)
def test_the_steps_in_time_show_whether_the_newest_line_is_first(times, terms, expected):
    assert is_reversed(times, terms) is expected


@pytest.mark.parametrize(
    ("times", "terms", "expected"),
    [
        ("3 2 1 4", "1 2 3 3", False),
        ("7 6 5 4 3 2 1 8 9", "1 2 3 3 3 3 3 3 3", False),
        ("3 2 1 4", "1 2 2 2", True),
        ("3 2 1 4", "1 2 3 1", True),
    ],
)
def test_terms_that_only_rise_show_a_chain_of_short_logs(times, terms, expected):
    assert is_reversed(times, terms) is expected


@pytest.mark.parametrize(
    ("times", "terms", "expected"),
    [
        ("3 2 1", "1 2 3", False),
        ("1 2", "2 1", False),
        ("1 2 3", "3 2 1", False),
        ("1 1", "2 1", False),
        ("1 1 1", "2 1 0", True),
        ("1 1 1 1", "3 2 1 2", False),
        ("1 1 1 1 1", "4 3 2 1 2", True),
        ("1 2 1 1 1", "4 3 2 1 2", False),
        ("1 2 1", "2 1 1", True),
        ("1 2 1", "1 1 1", False),
    ],
)
def test_the_terms_decide_if_the_time_has_few_steps(times, terms, expected):
    assert is_reversed(times, terms) is expected


def test_terms_without_a_server_count_less():
    assert is_reversed("3 2 1 4", "1 2 3 3", server="")
    assert not is_reversed("1 2 1", "2 1 1", server="")


def jump_in(*lines: str, pid: str = "") -> str:
    """Return what explains a jump back in lines that follow ``FORWARD``."""
    _, order = ordered(*FORWARD, *lines, pid=pid)
    return "log" if any(order.sections) else "clock" if CLOCK_WENT_BACK in order.notes else "thread"


@pytest.mark.parametrize(
    ("lines", "cause"),
    [
        (["20.000", "19.951; start"], "thread"),
        (["20.000", "19.950; start"], "log"),
        (["20", "19; start"], "thread"),
        (["20.5", "19; start"], "thread"),
        (["20", "18; start"], "log"),
        (["20.000", "19.001"], "thread"),
        (["20.000", "19.000", "19.500"], "log"),
        (["20.000", *["15.000"] * 7, "20.000"], "thread"),
        (["20.000", *["15.000"] * 8, "20.000"], "log"),
        (["20.000", "15.000", "-; start", "21.000"], "log"),
        (["20.000", "15.000", "30.000 > -"], "log"),
        (["20.000; t1", "15.000; t1", "21.000"], "clock"),
        (["15.000; t1", "20.000", "16.000", "-; t1", "21.000"], "thread"),
        (["15.000; t1", "20.000", "15.000; t1", "21.000"], "thread"),
    ],
)
def test_a_thread_can_write_a_few_lines_late(lines, cause):
    assert jump_in(*lines) == cause


@pytest.mark.parametrize(
    ("lines", "cause"),
    [
        (["20.000; t0", "15.000; t0"], "clock"),
        (["20.000; t1", "15.000; t0"], "log"),
        (["20.000; t2", "15.000; t0", "16.000; t3"], "log"),
        (["20.000; t2", "5.000; t2"], "log"),
        (["20.000; t2", "5.000; t3"], "clock"),
        (["20.000; t2", "5.000; t2", "10.000"], "clock"),
        (["20.000; t2", "-; start", "15.000; t2"], "log"),
        (["20.000; t0", "15.000; t0", "16.000; start"], "clock"),
        (["20.000; S1 t2", "15.000; S2 t2"], "log"),
    ],
)
def test_the_clock_was_set_back_if_the_same_server_continues(lines, cause):
    assert jump_in(*lines) == cause


@pytest.mark.parametrize(
    ("time", "pid", "cause"), [("15.000", "7", "clock"), ("15.000", "", "log"), ("5.000", "7", "log")]
)  # fmt: skip
def test_without_terms_the_process_id_shows_that_a_server_continues(time, pid, cause):
    assert jump_in("20.000", time, pid=pid) == cause


def test_times_are_known_again_as_soon_as_the_clock_has_caught_up():
    rows, _ = ordered(*FORWARD, "20.000; t1", "15.000; t1", "20.000")
    assert known_us(rows)[3:] == times_us("20", "-", "20")


def test_a_coarse_time_does_not_precede_the_precise_time_before_it():
    rows, _ = ordered(*FORWARD, "20.000001", "20", "21.000", "20")
    assert known_us(rows)[3:] == times_us("20.000001", "20.000001", "21", "20")


def notes_of(day: str, *times: str):
    lines = "00:00:01", "00:00:02", "00:00:03", *times
    return ordered(*(f"{day} {line}" for line in lines))[1].notes


@pytest.mark.parametrize(
    ("day", "before", "after", "expected"),
    [
        ("2026-10-25", "02:50:00", "02:19:59", True),
        ("2026-10-25", "02:50:00", "02:20:00", False),
        ("2026-10-25", "03:00:00.000", "01:59:59.950", True),
        ("2026-10-25", "03:00:00.000", "01:59:59.949", False),
        ("2026-10-25", "14:50:00", "14:10:00", False),
        ("2026-07-25", "02:50:00", "02:10:00", False),
        ("2026-07-25", "14:59:01", "14:00:00", True),
        ("2026-07-25", "14:59:00", "14:00:00", False),
        ("", "02:50:00", "02:10:00", True),
        ("", "02:50:00Z", "02:10:00Z", False),
        ("", "02:50:00", "02:10:00; start", False),
        ("", "02:50:00; S1 t1", "02:10:00; S2 t1", False),
        ("", "02:50:00; S1 t2", "02:10:00; S1 t1", True),
        ("", "02:50:00; S1 t2", "02:10:00; S1 t0", False),
        ("", "02:50:00; t2", "02:10:00; t0", True),
        ("", "02:50:00; S1 t2", "02:10:00; S1 t-", True),
    ],
)
def test_summer_time_ends_at_a_usual_hour_or_with_a_jump_of_an_hour(day, before, after, expected):
    assert (SUMMER_TIME_ENDS in notes_of(day, before, after)) is expected


def test_a_clock_can_be_set_back_after_the_end_of_summer_time():
    notes = notes_of("2026-10-25", "02:59:59; t1", "02:00:01; t1", "02:00:20.26", "02:00:15; t1")
    assert notes == {SUMMER_TIME_ENDS: {"line": 5}, CLOCK_WENT_BACK: {"line": 7, "seconds": 5.3}}


@pytest.mark.parametrize(
    ("day", "before", "after", "expected"),
    [
        ("2026-03-29", "01:30:00", "02:30:00", True),
        ("2026-03-29", "01:59:00", "03:08:59", True),
        ("2026-03-29", "02:59:59", "04:00:00", True),
        ("2026-03-29", "01:59:00", "03:09:00", False),
        ("2026-03-29", "02:00:01", "03:00:00", False),
        ("2026-03-29", "03:59:59", "05:00:00", False),
        ("2026-03-29", "01:59:59Z", "03:00:00Z", False),
        ("2026-03-28", "01:59:59", "03:00:00", False),
        ("2026-04-05", "01:59:59", "03:00:00", False),
    ],
)
def test_summer_time_can_begin_in_the_night_of_a_sunday_in_march(day, before, after, expected):
    assert (SUMMER_TIME_BEGINS in notes_of(day, before, after)) is expected


@pytest.mark.parametrize(
    ("lines", "places"),
    [
        (["1.0", "-", "5.0"], "1 5 5"),
        (["0.5", "-", "5.0"], "0.5 5 5"),
        (["5.0", "-", "4.1 > -", "9.0"], "5 5 5 9"),
        (["5.0", "-", "4.0 > -", "9.0"], "5 9 9 9"),
        (["1.0", "9.0; @b", "-"], "1 9 1"),
        (["-; @b", "5.0", "-; @b"], "5 5 5"),
        (["1.0", "-"], "1 1"),
        (["-; stop", "5.0"], "5 5"),
        (["1.0", "-", "-; stop", "-", "5.0"], "1 1 1 5 5"),
        (["1.0", "-; start", "-; stop", "5.0"], "1 5 5 5"),
        (["1.0", "-", "3.0 > -", "-", "5.0"], "1 1 3 5 5"),
        (["1.0", "-; start", "3.0 > -", "5.0"], "1 3 3 5"),
    ],
)
def test_a_line_without_a_time_joins_the_next_line_unless_the_program_ends(lines, places):
    assert [*ordered(*lines)[0].times_us] == times_us(*places.split())


def test_the_next_log_begins_after_the_last_words_of_the_program():
    rows, order = ordered(*FORWARD, "-; stop", "-; start", "5.000")
    assert [*rows.times_us[3:]] == times_us("12", "5", "5")
    assert [*order.sections] == [0, 0, 0, 0, 1, 1]


def test_the_lines_of_a_log_without_times_keep_their_order():
    assert [*ordered("-", "-", "-")[0].times_us] == [0, 1, 2]


@pytest.mark.parametrize(
    ("wrapper", "known"),
    [("1.1", "1.1"), ("1.0", "-"), ("3.0", "3"), ("5.0", "5"), ("5.1", "-"), ("3", "-")],
)
def test_the_time_of_a_wrapper_counts_if_it_is_precise_and_fits_between_its_neighbors(
    wrapper, known
):
    rows, _ = ordered("1.100", f"{wrapper} > -", "5.000")
    assert known_us(rows) == times_us("1.1", known, "5")


def test_whole_seconds_of_a_wrapper_count_if_the_program_is_not_more_precise():
    assert known_us(ordered("1", "3 > -", "5")[0]) == times_us("1", "3", "5")


def test_a_time_that_is_ignored_does_not_limit_the_time_of_a_wrapper():
    rows, _ = ordered("1.0", "2.0", "10:00:00", "3.0 > -")
    assert known_us(rows) == times_us("1", "2", "-", "3")


def test_a_coarse_time_of_a_wrapper_does_not_precede_the_line_before_it():
    assert known_us(ordered("1.050", "1.0 > -")[0]) == times_us("1.05", "1.05")


def test_a_line_without_a_time_does_not_hide_the_start_of_summer_time():
    assert SUMMER_TIME_BEGINS in notes_of("2026-03-29", "01:59:59", "-", "03:00:00")


@pytest.mark.parametrize(
    ("lines", "sections"),
    [
        (["-", "-; start", "5.000"], [1, 1, 1]),
        (["-; stop", "5.000"], [0, 1]),
        (["-; boundary", "-; boundary", "13.000"], [1, 1, 1]),
    ],
)
def test_lines_without_a_time_belong_to_the_next_section_unless_they_end_a_program(lines, sections):
    assert [*ordered(*FORWARD, *lines)[1].sections[3:]] == sections
