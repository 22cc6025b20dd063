"""A report shows a time with only the digits and the zone that its line has."""

from pathlib import Path

import pytest

from raftviz.extras.report.cluster_log import NO_ZONE
from raftviz.extras.report.log_report import LogReport
from raftviz.extras.report.sentences.wording import ReportWording
from raftviz.files.scenario_files import UnreadableError
from tests.extras.report.sample_logs import report

LINES = ("a1 became candidate at term 2", "a1 became leader at term 2")


def write(path: Path, *times: str, server: str = "a1") -> Path:
    lines = (f"{time} INFO: {line}\n" for time, line in zip(times, LINES, strict=False))
    path.write_text("".join(lines).replace("a1", server))
    return path


def report_of(folder: Path, *times: str) -> LogReport:
    return report(write(folder / "n1.log", *times))


@pytest.mark.parametrize(
    ("time", "shown"),
    [
        ("10:00:01", "10:00:01"),
        ("10:00:01.8", "10:00:01.8"),
        ("10:00:01.800", "10:00:01.800"),
        ("10:00:01.800900", "10:00:01.800"),
    ],
)
def test_a_time_has_the_digits_of_its_line(tmp_path: Path, time: str, shown: str) -> None:
    found = report_of(tmp_path, "2026/03/04 10:00:01.700", f"2026/03/04 {time}")
    assert found.headlines()[0].text.endswith(f" since {shown}.")
    assert found.as_json()["state"]["since"] == f"2026-03-04T{shown}"


def test_an_exact_time_keeps_its_digits_among_rough_ones(tmp_path: Path) -> None:
    found = report_of(tmp_path, "2026/03/04 10:00:00", "2026/03/04 10:00:01.700")
    assert found.as_json()["state"]["since"] == "2026-03-04T10:00:01.700"


def test_a_duration_between_whole_seconds_has_limits(tmp_path: Path) -> None:
    words = ReportWording(report_of(tmp_path, "2026/03/04 10:00:00", "2026/03/04 10:00:04").account)
    assert words.elapsed(4_000_000) == "3 s to 5 s"


def test_a_time_with_a_zone_is_in_utc(tmp_path: Path) -> None:
    found = report_of(tmp_path, "2026-03-04T12:00:00.100+02:00", "2026-03-04T12:00:01.700+02:00")
    assert found.as_json()["state"]["since"] == "2026-03-04T10:00:01.700Z"


@pytest.mark.parametrize(("zone", "is_noted"), [("Z", True), ("", False)])
def test_the_report_says_if_only_some_times_are_in_utc(
    tmp_path: Path, zone: str, *, is_noted: bool
) -> None:
    path = write(tmp_path / "n1.log", f"2026-03-04T10:00:00.100{zone}")
    two = write(tmp_path / "n2.log", "2026-03-04T10:00:00.200", server="b2")
    assert (NO_ZONE in report(path, two).notes) is is_noted


@pytest.mark.parametrize("control", ["\a", "\b", "\x01"])
def test_one_control_character_does_not_make_a_log_binary(tmp_path: Path, control: str) -> None:
    (path := tmp_path / "n1.log").write_text(f"INFO: a1 became leader at term 2\n{control}\n")
    assert report(path).as_json()["state"]["term"] == 2


def test_a_few_bytes_can_be_binary(tmp_path: Path) -> None:
    (path := tmp_path / "n1.log").write_bytes(b"\0\1\2")
    with pytest.raises(UnreadableError, match="isn't a text file"):
        report(path)


@pytest.mark.parametrize("prefix", ["[7] ", "Mar 04 10:00:00 host nats-server[7]: [7] "])
def test_a_subject_of_nats_is_no_cut_line(tmp_path: Path, prefix: str) -> None:
    path = write(tmp_path / "n1.log", "2026/03/04 10:00:00.100")
    with path.open("a") as file:
        file.write(f"{prefix}2026/03/04 10:00:00.200000 [DBG]      $JS.API.>\n")
    assert not any("--no-pager" in note for note in report(path).notes)


@pytest.mark.parametrize("zone", ["Z", ""])
def test_the_text_names_a_zone_only_if_the_lines_have_one(tmp_path: Path, zone: str) -> None:
    found = report_of(tmp_path, f"2026-03-04T10:00:00.100{zone}", f"2026-03-04T10:00:01.700{zone}")
    assert ("UTC" in found.summary()[0]) is bool(zone)


def test_the_history_has_the_digits_of_each_line(tmp_path: Path) -> None:
    found = report_of(tmp_path, "2026/03/04 10:00:00", "2026/03/04 10:00:01.700")
    assert [*map(found.time_of, found.sentences())] == ["10:00:00", "10:00:01.700"]
