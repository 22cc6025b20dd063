"""Names of time zones in logs, and clocks that jump by years."""

import pytest

from raftviz.extras.report.log_files import LogOpening
from raftviz.extras.report.patterns.log_pattern import read_pattern
from tests.extras.report.sample_logs import IDS, etcd_lines, opened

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


def test_a_time_without_a_zone_is_not_passed_off_as_utc(tmp_path):
    old, new = resigns("2025-06-01 10:00:00.000Z"), wins("2025-06-01 10:05:00.000")
    found = report(tmp_path, one=old, two=new)
    assert found.as_json()["state"]["since"] == "2025-06-01T10:05:00.000"
    assert "UTC" not in found.summary()[0]


def test_no_duration_is_counted_from_a_time_with_a_zone_to_one_without(tmp_path):
    old, new = resigns("2025-06-01 10:00:00.000Z"), wins("2025-06-01 10:05:00.000")
    (outage,) = report(tmp_path, one=old, two=new).as_json()["outages"]
    assert (outage["min_ms"], outage["max_ms"]) == (0, None)


def test_local_clocks_are_corrected_to_utc_even_if_they_are_the_majority(tmp_path):
    for name in IDS:
        text = etcd_lines(name) if name == "n1" else etcd_lines(name, 7_200).replace('Z","', '","')
        (tmp_path / f"{name}.log").write_text(text)
    data = opened(*sorted(tmp_path.iterdir())).report.as_json()
    assert data["elections"][0]["time"] == "2026-05-06T07:08:01.000Z"


def own_outage(folder, *times):
    """Return the outage of S1, which leads, resigns, asks for votes and wins again at these times."""
    states = "leader in term 1", "follower in term 1", "candidate in term 2", "leader in term 2"
    lines = [f"[{time}] S1 is {state}" for time, state in zip(times, states, strict=True)]
    (outage,) = report(folder, n1=lines).as_json()["outages"]
    return outage


def test_the_hour_that_summer_time_can_have_skipped_is_no_proven_outage(tmp_path):
    times = "01:59:50.000", "01:59:59.000", "03:00:01.000", "03:00:02.000"
    assert own_outage(tmp_path, *(f"2026-03-29 {time}" for time in times))["min_ms"] <= 3_000


def test_an_outage_in_which_the_clock_went_back_has_no_upper_limit(tmp_path):
    times = "10:00:10.000", "10:00:20.000", "10:00:15.000", "10:00:21.000"
    assert own_outage(tmp_path, *(f"2026-06-01 {time}" for time in times))["max_ms"] is None
