"""Logs that cannot be used: the error names the file, the line and the cause."""

import random
from pathlib import Path

import pytest

from raftviz.extras.report.log_files import LogOpening
from raftviz.extras.report.patterns.log_pattern import LogPattern, read_pattern
from raftviz.extras.report.reading.log_source import BINARY_FILE, EMPTY_FILE
from raftviz.files.scenario_files import UnreadableError
from raftviz.system.input_errors import ScriptError
from raftviz.system.packed_files import DAMAGED_FILE
from tests.extras.report.sample_logs import write_etcd_logs

LINE = "[[line]]\nexpression = '(?P<server>\\w+)'\n"


def fault(*paths: Path, pattern: LogPattern | None = None) -> str:
    with pytest.raises(UnreadableError) as error:
        for _ in LogOpening([str(path) for path in paths], pattern).working():
            pass
    return str(error.value)


def write(folder: Path, name: str, text: str) -> Path:
    path = folder / name
    path.write_text(text, encoding="utf-8")
    return path


def test_logs_of_different_clusters(tmp_path: Path) -> None:
    path, two, _ = write_etcd_logs(tmp_path)
    two.write_text(two.read_text().replace("c0ffee", "beef"))
    assert fault(path, two) == (
        "n2.log, line 2: this server is in cluster beef, but n1.log is from cluster c0ffee. Open logs from "
        "one cluster at a time."
    )


def test_a_log_without_a_line_about_raft(tmp_path: Path) -> None:
    path = write(tmp_path, "web.log", "GET / 200\n" * 20)
    assert "web.log has no lines about Raft" in fault(path)


def test_a_binary_file(tmp_path: Path) -> None:
    path = tmp_path / "n1.log"
    path.write_bytes(random.Random(1).randbytes(5_000))
    assert fault(path) == BINARY_FILE.format("n1.log")


def test_an_empty_file(tmp_path: Path) -> None:
    assert fault(write(tmp_path, "n1.log", "")) == EMPTY_FILE.format("n1.log")


def test_a_damaged_compressed_file(tmp_path: Path) -> None:
    path = tmp_path / "n1.log.gz"
    path.write_bytes(b"\x1f\x8b\x08\0 damaged")
    assert fault(path).startswith(DAMAGED_FILE.format("n1.log.gz", ""))


def test_a_missing_file(tmp_path: Path) -> None:
    assert "can't read" in fault(tmp_path / "n1.log")


def test_an_expression_that_needs_years(tmp_path: Path) -> None:
    pattern = read_pattern("[[line]]\nexpression = '^(?P<server>(a|aa)+)$'\n", "own")
    path = write(tmp_path, "n1.log", f"abc\n{'a' * 100}c\n")
    wanted = "n1.log, line 2: the expression “^(?P<server>(a|aa)+)$” takes too long on this line"
    assert wanted in fault(path, pattern=pattern)


@pytest.mark.parametrize(
    ("text", "line", "wanted"),
    [
        ("title = ", 1, "isn't a valid TOML file"),
        ("title = 'x'", 0, "at least one “[[line]]”"),
        (f"titel = 'x'\n{LINE}", 1, "unknown key “titel”"),
        (f"unit = 'min'\n{LINE}", 1, "unknown unit “min”"),
        (LINE.replace("server", "sever"), 2, "unknown group “sever”"),
        (LINE.replace("(?P", "((?P"), 2, "invalid expression"),
        (f"time = '(\\d+)'\n{LINE}", 1, "needs a “(?P<time>…)” group"),
    ],
)
def test_a_mistake_in_a_pattern_file(text: str, line: int, wanted: str) -> None:
    with pytest.raises(ScriptError, match=r".") as error:
        read_pattern(text, "own")
    assert wanted in error.value.message
    assert error.value.line == line
