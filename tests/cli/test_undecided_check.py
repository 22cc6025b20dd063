"""A linearizability check that gave up is never reported as a pass."""

import pytest

import raftviz as api
from tests.cli.command_line import raftviz

pytestmark = pytest.mark.slow

STALE_READ_UNDER_LOAD = """raft 2
cluster 3 machine=counter reads=local
run 500ms
load 200 deadline 100ms
run 300ms
partition leader
run 800ms
request get to S2 from C2
run 300ms
"""


@pytest.fixture
def path(tmp_path):
    (tmp_path / "load.raft").write_text(STALE_READ_UNDER_LOAD, "utf-8")
    return tmp_path / "load.raft"


def test_the_exit_code_is_not_zero(path):
    result = raftviz("run", str(path))
    assert ("NOT CHECKED" in result.output, result.exit_code) == (True, 2)


@pytest.mark.parametrize("condition", ["linearizable", "not linearizable"])
def test_neither_expectation_is_met(path, condition):
    with pytest.raises(api.Error, match="overlap"):
        api.open(path).do(f"expect {condition}")


def test_python_gets_no_empty_list_of_violations(path):
    with pytest.raises(api.Error, match="overlap"):
        _ = api.open(path).violations
