"""The JSON has a full date for each time, so it must say if a part of this date is a guess."""

import pytest

from tests.extras.report.sample_logs import report

LINE = "raft: a1 became leader at term 2\n"


@pytest.mark.parametrize(
    ("prefix", "is_guessed"),
    [("Apr 29 10:17:51 host etcd[7]: ", True), ("2024-04-29 10:17:51.000000 I | ", False)],
)
def test_the_json_says_whether_the_year_is_guessed(tmp_path, prefix, is_guessed):
    (log := tmp_path / "n1.log").write_text(prefix + LINE, encoding="utf-8")
    assert report(log).as_json()["date_is_guessed"] is is_guessed
