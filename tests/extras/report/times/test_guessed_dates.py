"""The JSON leaves out the year that a log doesn't have."""

import pytest

from tests.extras.report.sample_logs import report

LINE = "raft: a1 became leader at term 2\n"


@pytest.mark.parametrize(
    ("prefix", "since", "is_guessed"),
    [
        ("Apr 29 10:17:51 host etcd[7]: ", "--04-29T10:17:51", True),
        ("2024-04-29 10:17:51.000000 I | ", "2024-04-29T10:17:51.000", False),
    ],
)
def test_the_json_invents_no_year(tmp_path, prefix, since, is_guessed):
    (log := tmp_path / "n1.log").write_text(prefix + LINE, encoding="utf-8")
    data = report(log).as_json()
    assert (data["state"]["since"], data["date_is_guessed"]) == (since, is_guessed)
