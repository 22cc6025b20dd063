"""The times of lines: their forms, and their order if the clock wraps or jumps."""

from datetime import datetime
from pathlib import Path

import pytest

from raftviz.extras.report.patterns.log_pattern import read_pattern
from raftviz.extras.report.reading.file_notes import file_note
from raftviz.extras.report.reading.log_file import NO_TIMES, SOME_TIMES, align_days
from raftviz.extras.report.times import line_order
from raftviz.extras.report.times.log_times import read_time
from tests.extras.report.sample_logs import read_text

PATTERN = read_pattern(
    """time = '^(?P<time>.*?) S\\d'
[[line]]
expression = '(?P<server>S\\d) (?P<role>\\w+) (?P<term>\\d+)'
[[line]]
expression = '^Test'
event = "boundary"
""",
    "own",
)


def log(folder: Path, *times: str, terms=(1, 2, 3, 4), servers=(1, 1, 1, 1)):
    lines = (
        f"{time} S{n} leader {term}\n" for time, n, term in zip(times, servers, terms, strict=False)
    )
    return read_text(folder, "".join(lines), PATTERN)


def seconds(file) -> list[float | None]:
    first = next(observation.time_us for observation in file.observations if observation.is_timed)
    return [
        (observation.time_us - first) / 1e6 if observation.is_timed else None
        for observation in file.observations
    ]


@pytest.mark.parametrize(
    "text",
    [
        *("2026-03-04T10:00:01.25Z", "2026/03/04 10:00:01,250", "2026-03-04T15:30:01.250+05:30"),
        *(
            "04.03.2026 10:00:01.250",
            "04/Mar/2026:05:00:01.250 -0500",
            "Mar 4, 2026 @ 10:00:01.250",
        ),
        *(
            "Wed 2026-03-04 11:00:01.25 CET",
            "Wed Mar  4 10:00:01.25 UTC 2026",
            "20260304T100001.250Z",
        ),
        *(
            "1772618401.25",
            "1772618401250",
            "1772618401250000",
            "1772618401250000000",
            "1.77261840125e9",
        ),
    ],
)
def test_forms_of_a_time(text: str) -> None:
    wanted = datetime.fromisoformat("2026-03-04T10:00:01.25Z").timestamp()
    assert read_time(text.encode())[:2] == (wanted * 1_000_000, "date")


@pytest.mark.parametrize(
    "text",
    [
        "",
        "nan",
        "inf",
        "1e99",
        "9" * 30,
        "9999-12-31T23:59:59Z",
        "0001-01-01T00:00:00Z",
        "25:00:00",
        "Xyz 04 10:00:00",
    ],
)
def test_texts_that_are_no_time(text: str) -> None:
    assert read_time(text.encode()) is None


@pytest.mark.parametrize("month", ["Oct", "Okt", "oct.", "out", "paź", "окт", "10月", "loka"])
def test_months_in_other_languages(month: str) -> None:
    assert read_time(f"{month} 04 10:00:00".encode()) == read_time(b"1004 10:00:00")


@pytest.mark.parametrize(
    "times",
    [
        ("23:59:58.0", "23:59:59.5", "00:00:00.7"),
        ("Dec 31 23:59:58.0", "Dec 31 23:59:59.5", "Jan  1 00:00:00.7"),
        ("Feb 29 23:59:58.0", "Feb 29 23:59:59.5", "Mar  1 00:00:00.7"),
        ("2026-10-25 02:59:58.0", "2026-10-25 02:59:59.5", "2026-10-25 02:00:00.7"),
        (
            "2026-10-25T02:59:58.0+02:00",
            "2026-10-25T02:59:59.5+02:00",
            "2026-10-25T02:00:00.7+01:00",
        ),
        ("1970-01-01 00:00:00.0", "1970-01-01 00:00:01.5", "1970-01-01 00:00:02.7"),
        ("0ms", "1.5s", "2700ms"),
    ],
)
@pytest.mark.parametrize("step", [1, -1], ids=["oldest first", "newest first"])
def test_time_continues_if_the_clock_wraps(tmp_path: Path, times, step: int) -> None:
    file = log(tmp_path, *times[::step], terms=(1, 2, 3)[::step])
    assert seconds(file) == [0, 1.5, 2.7]
    assert [
        (observation.facts["term"], observation.section) for observation in file.observations
    ] == [
        ("1", 0),
        ("2", 0),
        ("3", 0),
    ]


def test_the_end_of_summer_time_is_named(tmp_path: Path) -> None:
    file = log(tmp_path, "2026-10-25 02:59:59.5", "2026-10-25 02:00:00.7")
    assert file.notes == [file_note(line_order.SUMMER_TIME_ENDS, "x.log", line=2)]


def test_a_clock_that_is_set_back_keeps_the_order(tmp_path: Path) -> None:
    file = log(tmp_path, "10:00:00.0", "10:00:09.0", "10:00:04.0", "10:00:10.0")
    assert seconds(file) == [0, 9, None, 10]
    assert file.notes == [file_note(line_order.CLOCK_WENT_BACK, "x.log", line=3, seconds=5)]


def test_another_log_begins_a_section(tmp_path: Path) -> None:
    times = ("10:00:00.0", "10:00:09.0") * 2
    file = log(tmp_path, *times, servers=(1, 1, 2, 2))
    assert {observation.line: observation.section for observation in file.observations} == {
        1: 0,
        2: 0,
        3: 1,
        4: 1,
    }


def test_a_boundary_begins_a_section(tmp_path: Path) -> None:
    file = read_text(
        tmp_path, "Test A\n1 S1 leader 1\n2 S1 leader 2\nTest B\n3 S2 leader 1\n", PATTERN
    )
    assert [observation.section for observation in file.observations] == [0, 0, 0, 1, 1]
    assert file.boundaries == {0, 1}


@pytest.mark.parametrize("bad", ["soon", "1970-01-01 00:00:05.0", "9999-01-01 00:00:05.0"])
def test_a_time_that_cannot_be_used_is_unknown(tmp_path: Path, bad: str) -> None:
    file = log(
        tmp_path, "2026-03-04 10:00:00.0", bad, "2026-03-04 10:00:02.0", "2026-03-04 10:00:03.0"
    )
    assert seconds(file) == [0, None, 2, 3]
    assert file.notes == [file_note(SOME_TIMES, "x.log", count=1, line=2)]


def test_a_log_without_times_says_so(tmp_path: Path) -> None:
    file = log(tmp_path, "soon", "later")
    assert (file.time_kind, file.notes) == ("none", [file_note(NO_TIMES, "x.log")])
    assert [(observation.line, observation.is_timed) for observation in file.observations] == [
        (1, False),
        (2, False),
    ]


def test_the_wrapper_supplies_the_date_and_the_zone(tmp_path: Path) -> None:
    file = log(tmp_path, "00:59:58.5", "2026-03-04T23:59:59.9Z stdout F 00:59:59.5", "01:00:00.5")
    assert (file.time_kind, seconds(file)) == ("date", [0, 1, 2])
    assert file.span_us[1] == read_time(b"2026-03-05T00:00:00.5Z").time_us


@pytest.mark.parametrize(
    ("time", "precision_us"), [("10:00:00", 1_000_000), ("10:00:00.000", 1_000)]
)
def test_the_precision_is_that_of_the_digits(tmp_path: Path, time: str, precision_us: int) -> None:
    assert log(tmp_path, time).precision_us == precision_us


@pytest.mark.parametrize(
    ("first", "two"), [("23:59:59", "00:00:01"), ("Dec 31 23:59:59", "Jan 01 00:00:01")]
)
def test_one_file_can_begin_before_midnight_and_another_after_it(
    tmp_path: Path, first: str, two: str
) -> None:
    files = [log(tmp_path, first), log(tmp_path, two)]
    align_days(files)
    assert files[1].span_us[0] - files[0].span_us[0] == 2_000_000


def test_a_line_that_a_thread_wrote_late_is_no_jump(tmp_path: Path) -> None:
    text = "1.0 S1 leader 1\n5.0 S1 writes\n2.0 S1 waited\n6.0 S1 leader 2\n"
    file = read_text(tmp_path, text, PATTERN)
    assert (seconds(file), file.notes, len(file.alive)) == ([0, 5], [], 1)
