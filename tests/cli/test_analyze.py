"""``raftviz analyze`` and ``raftviz.analyze``."""

import json

import pytest
from click.testing import CliRunner

import raftviz
from raftviz.cli.commands import main
from raftviz.core.analysis.answers import WHOLE_CLUSTER
from raftviz.core.analysis.position_text import COUNTING_ROW


def analyze(*arguments):
    return CliRunner().invoke(main, ["analyze", *map(str, arguments)])


def test_the_json_has_all_answers():
    found = json.loads(analyze("- | 1 | 1", "--down", "S2", "--json").stdout)
    assert found.pop("reason")
    assert found.pop("position")
    assert found == {
        "can_occur": True,
        "can_win": ["S3"],
        "entries": [{"index": 1, "term": 1, "can_be_lost": False, "can_be_committed": True}],
    }


def test_the_json_shows_the_position_as_it_was_read():
    found = raftviz.analyze("index 8 9\nS1: 2 3 leader\nS2: 2 (term 3)", down="S2", max_term=5)
    assert found["position"] == {
        "first_index": 8,
        "servers": [
            {"name": "S1", "log": [2, 3], "term": None, "is_leader": True, "is_down": False},
            {"name": "S2", "log": [2], "term": 3, "is_leader": False, "is_down": True},
        ],
        "highest_term": 5,
        "ignored": [],
    }


def test_logs_that_begin_at_a_later_index_keep_their_numbers():
    found = raftviz.analyze("   101 102\nS1: 4\nS2: 4   5\nS3: 4")
    assert [(entry["index"], entry["term"]) for entry in found["entries"]] == [(101, 4), (102, 5)]


def test_the_answer_says_what_it_assumes_about_earlier_entries():
    assert (
        "before index 8 are assumed to be from term 1 and identical"
        in analyze("index: 8\nS1: 4\nS2: 4").stdout
    )


def test_the_answer_quotes_the_prose_that_it_ignores():
    assert "“← a slow one”" in analyze("S1: 1 2\nS2: 1 ← a slow one").stdout


def test_the_answer_says_how_to_write_a_row_of_indexes():
    assert COUNTING_ROW in analyze("1 2 3\n1 1\n1").stdout


def test_the_entries_of_impossible_logs_are_called_unknown_once():
    assert analyze("1,3 | 2,3 | 1").stdout.count("unknown") == 1


@pytest.mark.parametrize(
    ("logs", "sentence"),
    [
        ("1,2,4 | 1,2 | 1,2 | 1 | 1,3 down", "S5 can win once it restarts."),
        ("1,2,4 | 1,2,4 | 1,2,4 | 1 | 1,3 down", "S5 can't win"),
        ("1 down | 1 down | 1,1", "S1 can win once it restarts, but only if other servers"),
    ],
)
def test_the_answer_says_whether_a_crashed_server_can_win(logs, sentence):
    assert sentence in analyze(logs).stdout


def test_a_paused_server_needs_no_restart(tmp_path):
    (tmp_path / "run.raft").write_text("raft 1\ncluster 3\npause S1\n", encoding="utf-8")
    assert "S1 can win once it resumes." in analyze(tmp_path / "run.raft").stdout


def test_a_typed_highest_term_acts_like_the_option():
    assert raftviz.analyze("1 2 | 1 | 1; highest term 1") == raftviz.analyze("1 2 | 1 | 1", (), 1)


def test_a_file_and_a_program_get_the_same_answers(tmp_path):
    (tmp_path / "logs.txt").write_text("S1: 1 2\nS2: 1\nS3: -", encoding="utf-16")
    printed = analyze(tmp_path / "logs.txt", "--max-term", 1, "--json").stdout
    assert json.loads(printed) == raftviz.analyze([[1, 2], [1], []], max_term=1)


def test_the_saved_moves_lead_to_the_logs(tmp_path):
    analyze("1,2 | 1 | 1,3", "--save", tmp_path / "run.raft")
    rows = analyze(tmp_path / "run.raft").stdout.splitlines()[:3]
    assert rows == ["S1: 1 2 (term 3)", "S2: 1 (term 3)", "S3: 1 3 (leader, term 3)"]


def test_impossible_logs_save_nothing(tmp_path):
    result = analyze("1 | 2 | 3", "--save", tmp_path / "run.raft")
    assert ("nothing was saved" in result.stderr, [*tmp_path.iterdir()]) == (True, [])


@pytest.mark.parametrize("arguments", [["112"], ["1 | 1", "--down", "S3"], ["missing.raft"]])
def test_bad_input_ends_with_code_2(arguments):
    assert analyze(*arguments).exit_code == 2


@pytest.mark.parametrize("logs", ["112", 5, [[1, "x"]], [[1.5]]])
def test_bad_input_of_a_program_raises_the_error_of_raftviz(logs):
    with pytest.raises(raftviz.Error):
        raftviz.analyze(logs)


@pytest.mark.parametrize(
    ("logs", "name"),
    [
        ("S0: 1\nS1: 1\nS2: 1", "S1"),
        ("Server,1\n0,1\n1,1\n2,1", "1"),
        ("Node 0: 1\nNode 1: 1\nNode 2: 1", "node 1"),
        ("(a) 1\n(b) 1\n(c) 1", "b"),
        ("(a) 1\n(b) 1\n(c) 1", "S2"),
        ("Leader: 1 1\nFollower 1: 1\nFollower 2: 1", "Follower 1"),
    ],
)
def test_down_means_the_typed_names(logs, name):
    servers = raftviz.analyze(logs, down=name)["position"]["servers"]
    assert [server["is_down"] for server in servers] == [False, True, False]


def test_an_unknown_name_gets_the_list_of_the_typed_names():
    assert "S0 and S1" in analyze("S0: 1\nS1: 1", "--down", "S2").stderr


def test_the_json_states_a_renaming():
    assert raftviz.analyze("S0: 1\nS1: 1")["position"]["renamed"] == {"S0": "S1", "S1": "S2"}


def test_the_text_states_a_renaming():
    assert "“S0”" in analyze("S0: 1\nS1: 1").stdout


@pytest.mark.parametrize(
    ("logs", "is_said"),
    [
        ("1 2 2 | 1 3 leader", True),
        ("1 3 | 1 (term 1)", True),
        ("2 1 | 1", False),
        ("1 | 1", False),
    ],
)
def test_only_a_lack_of_votes_assumes_that_all_logs_are_given(logs, is_said):
    assert (WHOLE_CLUSTER.format(count=2) in raftviz.analyze(logs)["reason"]) is is_said
