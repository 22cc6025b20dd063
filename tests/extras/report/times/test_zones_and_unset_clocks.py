"""Names of time zones in logs, and clocks that jump by years."""

import pytest

from raftviz.extras.report.log_files import LogOpening
from raftviz.extras.report.patterns.log_pattern import read_pattern

PATTERN = read_pattern(
    r"""time = '^\[(?P<time>[^\]]+)\]'
[[line]]
expression = '(?P<server>S\d) is (?P<role>\w+) in term (?P<term>\d+)'
""",
    "mine",
)


def report(folder, **logs):
    """Return the report about logs in which S1 loses its role at the first time, and S2 wins at the second."""
    for name, lines in logs.items():
        (folder / f"{name}.log").write_text("\n".join(lines) + "\n")
    opening = LogOpening([str(folder / f"{name}.log") for name in logs], PATTERN)
    list(opening.working())
    return opening.report


def resigns(time):
    return [f"[{time}] S1 is {role} in term 1" for role in ("leader", "follower")]


def wins(time):
    return [f"[{time}] S2 is {role} in term 2" for role in ("candidate", "leader")]


def span_ms(found):
    return (found.account.end_us - found.account.start_us) / 1_000


@pytest.mark.parametrize(
    ("winter", "summer"),
    [
        ("PST", "PDT"),
        ("CST", "CDT"),
        ("GMT", "BST"),
        ("GMT", "IST"),
        ("ACST", "ACDT"),
        ("MEZ", "MESZ"),
    ],
)
def test_the_start_of_summer_time_takes_no_time(tmp_path, winter, summer):
    lines = resigns(f"2025-03-09 01:59:59.500 {winter}") + wins(f"2025-03-09 03:00:00.250 {summer}")
    assert span_ms(report(tmp_path, all=lines)) == 750


def test_the_end_of_summer_time_takes_no_time(tmp_path):
    lines = resigns("2025-11-02 01:59:59.500 CDT") + wins("2025-11-02 01:00:00.250 CST")
    assert span_ms(report(tmp_path, all=lines)) == 750


def test_the_other_season_of_a_zone_can_be_in_another_file(tmp_path):
    old, new = resigns("2025-03-09 01:59:59.500 PST"), wins("2025-03-09 03:00:00.250 PDT")
    assert span_ms(report(tmp_path, one=old, two=new)) == 750


def test_the_times_of_an_unknown_zone_are_not_compared_with_others(tmp_path):
    lines = resigns("2025-06-01 18:00:00.000 CST") + wins("2025-06-01 10:00:01.000 UTC")
    found = report(tmp_path, all=lines)
    assert (span_ms(found), "CST" in " ".join(found.notes)) == (0, True)


def test_the_times_of_one_unknown_zone_stay_as_they_are(tmp_path):
    lines = resigns("2025-06-01 18:00:00.000 CST") + wins("2025-06-01 18:00:01.000 CST")
    assert report(tmp_path, all=lines).as_json()["state"]["since"] == "2025-06-01T18:00:01.000"


def test_a_file_from_1970_gives_no_duration(tmp_path):
    old, new = resigns("1970-01-01 00:00:07.000"), wins("2025-06-01 10:00:00.000")
    found = report(tmp_path, one=old, two=new)
    assert span_ms(found) == 0
    assert not any(outage["min_ms"] for outage in found.as_json()["outages"])


def test_logs_that_cover_more_years_than_a_recording_are_reported(tmp_path):
    lines = resigns("2019-02-14 10:00:00.000") + wins("2025-06-01 10:00:00.000")
    assert report(tmp_path, all=lines).as_json()["state"]["leader"] == "S2"
