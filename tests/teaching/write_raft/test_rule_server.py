"""Tests of the process that runs a student's rules while a cluster runs in the window."""

import time
from collections.abc import Callable, Iterator

import pytest

from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.raft.log import Log
from raftviz.teaching.write_raft import rule_server
from raftviz.teaching.write_raft.exercises import EXERCISES
from raftviz.teaching.write_raft.rule_file import find_rules
from raftviz.teaching.write_raft.rule_server import RuleServer

pytestmark = pytest.mark.slow

LIMIT_S = 300

Start = Callable[[str], RuleServer]


@pytest.fixture
def start(monkeypatch: pytest.MonkeyPatch) -> Iterator[Start]:
    """Return a function that starts a server for the text of a file.

    The server has much time for its answers, because the computer can be busy.
    """
    monkeypatch.setattr(rule_server, "_BLOCKED_S", LIMIT_S)
    servers = []

    def begin(text: str) -> RuleServer:
        server = RuleServer(text, "raft.py", find_rules(text, "raft.py"))
        servers.append(server)
        until_s = time.monotonic() + LIMIT_S
        while not server.poll():
            assert time.monotonic() < until_s
            time.sleep(0.01)
        return server

    yield begin
    for server in servers:
        server.stop()


def copies_of_all_rules() -> str:
    rules = "\n".join(
        f"def {rule}(*arguments): return correct_rule({rule!r})(*arguments)" for rule in EXERCISES
    )
    return f"from raftviz.core.sim.message_rules import correct_rule\n{rules}\n"


def test_a_cluster_with_copies_of_the_correct_rules_behaves_like_a_correct_cluster(
    start: Start,
) -> None:
    settings = Settings(seed=4, requests_us=ms(50))
    own, correct = new_history(settings), new_history(settings)
    server = start(copies_of_all_rules())
    own.own_rules = server.rules
    for history in (own, correct):
        World.at(history).run_until(ms(900))
    assert list(own.root.records()) == list(correct.root.records())
    assert len(own.root) > 100
    assert not server.failures


def test_the_function_of_the_student_is_called(start: Start) -> None:
    server = start("def may_vote(voted_for, candidate_id): return candidate_id == 3")
    assert server.rules["may_vote"](1, 3) is True
    assert server.rules["may_vote"](0, 2) is False


def test_an_unchanged_log_is_the_same_object(start: Start) -> None:
    server = start("def merge_entries(log, entries): return Log(log)")
    log = Log.of_terms(1, 1, 2)
    assert server.rules["merge_entries"](log, ()) is log


def test_a_rule_that_raises_an_exception_is_replaced_by_the_correct_rule(start: Start) -> None:
    text = "def may_vote(voted_for, candidate_id):\n    return 1 / voted_for > 2\n"
    server = start(text + "def accepts_leader(current_term, leader_term): return False\n")
    assert server.rules["may_vote"](0, 2) is True
    assert server.failures["may_vote"].line == 2
    assert "ZeroDivisionError" in server.failures["may_vote"].message
    assert server.rules["accepts_leader"](1, 1) is False, "the other rules are still used"


def test_an_endless_loop_stops_the_window_only_for_a_short_time(start: Start) -> None:
    server = start("def may_vote(voted_for, candidate_id):\n    while True:\n        pass\n")
    assert server.rules["may_vote"](0, 2) is True
    assert server.has_ended
    assert server.failures["may_vote"].is_certain, "the window waited until its own time limit"
    assert server.failures["may_vote"].line in (2, 3)


def test_a_calculation_that_cannot_be_interrupted_is_ended(
    start: Start, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(rule_server, "_BLOCKED_S", 0.1)
    server = start("import itertools\ndef may_vote(v, c): return sum(itertools.count()) > 0")
    assert server.rules["may_vote"](0, 2) is True
    assert server.has_ended


def test_a_process_that_exits_is_reported(start: Start) -> None:
    server = start("import os\ndef may_vote(voted_for, candidate_id): os._exit(0)")
    assert server.rules["may_vote"](0, 2) is True
    assert "may_vote" in server.failures


def test_a_result_that_cannot_be_sent_is_reported(start: Start) -> None:
    text = "def merge_entries(log, entries): return Log([Entry(1, 1, lambda: 0)])"
    server = start(text)
    log = Log.of_terms(1, 2)
    assert server.rules["merge_entries"](log, ()) is log
    assert "merge_entries" in server.failures


def test_code_that_cannot_be_loaded_is_reported(start: Start) -> None:
    server = start("import missing_module\ndef may_vote(voted_for, candidate_id): return True")
    assert server.failures["may_vote"].line == 1
    assert server.rules["may_vote"](1, 2) is False


def test_a_named_tuple_arrives_as_a_tuple(start: Start) -> None:
    server = start(
        "from collections import namedtuple\n"
        "Indexes = namedtuple('Indexes', 'match next')\n"
        "def indexes_after_success_reply(*numbers): return Indexes(7, 8)\n"
    )
    assert server.rules["indexes_after_success_reply"](2, 3, 3, 2, 1) == (7, 8)
