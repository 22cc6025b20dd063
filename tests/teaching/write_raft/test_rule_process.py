"""The student's code can block or end its process in any way, and raftviz still names the line."""

import time

import pytest

from raftviz.system.platforms import IS_WINDOWS
from raftviz.teaching.write_raft import own_rule
from raftviz.teaching.write_raft.attack_search import RuleFailed
from raftviz.teaching.write_raft.own_rule import BLOCKED_S
from raftviz.teaching.write_raft.rule_file import find_rules
from raftviz.teaching.write_raft.rule_search import (
    CRASHED,
    ENDLESS,
    TOO_MUCH_MEMORY,
    VANISHED,
    RuleProcess,
    RuleRequest,
)
from raftviz.tools.search.results import SearchFinding, SearchProgress
from raftviz.tools.search.search_process import News, SearchFailed

pytestmark = pytest.mark.usefixtures("quick_processes")

LIMIT_S = 300


def last_news(
    text: str, file_name: str = "my_raft.py", call_s: float = LIMIT_S, blocked_s: float = LIMIT_S
) -> News:
    """Return the last report about the rule in a file.

    Only endless code needs lower limits. On a busy computer, other code could also reach them.
    """
    (rule,) = find_rules(text, file_name)
    request = RuleRequest(
        text, file_name, rule.name, rule.line, runs=16, call_s=call_s, blocked_s=blocked_s
    )
    process = RuleProcess(request)
    until_s = time.monotonic() + LIMIT_S
    try:
        while time.monotonic() < until_s:
            news = process.poll()
            if news is not None and not isinstance(news, SearchProgress):
                return news
            time.sleep(0.01)
    finally:
        process.stop()
    pytest.fail("the process sent no result")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("body", "line"),
    [
        ("while True: pass", 2),
        ("while True:\n  try: 1 / 0\n  except: pass", None),
        ("import time\n time.sleep(1000)", 3),
    ],
)
def test_a_call_that_does_not_end_is_reported(body: str, line: int | None) -> None:
    news = last_news(f"def may_vote(v, c):\n {body}", call_s=0.2)
    assert isinstance(news, SearchFailed)
    assert news.sentence == ENDLESS
    assert line is None or news.line == line


@pytest.mark.slow
def test_code_that_waits_for_a_busy_computer_is_not_endless() -> None:
    # While a process sleeps, it uses no processor time, as if other processes used the processor.
    text = "import time\ntime.sleep(0.8)\ndef may_vote(v, c): return v in (0, c)"
    assert isinstance(last_news(text, call_s=0.6), SearchFinding)


@pytest.mark.slow
def test_a_calculation_that_blocks_all_threads_is_reported() -> None:
    text = "def may_vote(v, c):\n import itertools\n return sum(itertools.count()) > v"
    assert last_news(text, blocked_s=BLOCKED_S) == SearchFailed(ENDLESS, 3)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("body", "sentence", "line"),
    [
        ("import os\n os._exit(0)", VANISHED, 1),
        ("import os\n os.abort()", CRASHED, 3),
        ("import faulthandler\n faulthandler._sigsegv()", CRASHED, 3),
    ],
)
def test_code_that_ends_the_process_is_reported(body: str, sentence: str, line: int) -> None:
    assert last_news(f"def may_vote(v, c):\n {body}") == SearchFailed(sentence, line)


@pytest.mark.slow
@pytest.mark.not_in_wine("Wine does not limit memory")
def test_code_that_needs_too_much_memory_is_reported() -> None:
    news = last_news("def may_vote(v, c):\n return len([0] * 10**10) > v")
    assert isinstance(news, SearchFailed)
    assert news.line == 2


@pytest.mark.slow
def test_memory_is_also_limited_if_the_system_does_not_limit_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(own_rule, "MEMORY", 300 << 20)  # only this process knows the lower limit
    text = "def may_vote(v, c):\n import itertools\n return sum(itertools.count(), len(x := b'x' * (400 << 20)))"
    # Windows ends a process without a report of its current line.
    assert last_news(text) == SearchFailed(TOO_MUCH_MEMORY, 1 if IS_WINDOWS else 3)


@pytest.mark.slow
def test_an_endless_loop_outside_of_the_rule_is_reported() -> None:
    text = "x = 1\nwhile x:\n pass\ndef may_vote(v, c): return True"
    assert last_news(text, call_s=0.2) in (RuleFailed(ENDLESS, 2), RuleFailed(ENDLESS, 3))


@pytest.mark.slow
def test_an_endless_loop_comes_with_the_arguments_of_its_call() -> None:
    news = last_news("def may_vote(v, c):\n while True: pass", call_s=0.2)
    assert news == RuleFailed(ENDLESS, 2, arguments=(("voted_for", "0"), ("candidate_id", "2")))


@pytest.mark.slow
def test_the_name_of_the_file_can_contain_any_characters() -> None:
    text = "def may_vote(v, c):\n import faulthandler\n faulthandler._sigsegv()"
    assert last_news(text, "Übung “3”.py") == SearchFailed(CRASHED, 3)


@pytest.mark.slow
def test_printed_text_is_discarded(capfd: pytest.CaptureFixture[str]) -> None:
    text = """
import os
os.system("echo echoed")
def may_vote(v, c):
    print("printed ✓")
    os.write(1, b"written")
    return v in (0, c)
"""
    assert isinstance(last_news(text), SearchFinding)
    assert capfd.readouterr() == ("", "")


@pytest.mark.slow
def test_a_thread_of_the_student_does_not_keep_the_process_alive() -> None:
    text = """
import threading
threading.Thread(target=threading.Event().wait).start()
def may_vote(v, c):
    return v in (0, c)
"""
    assert isinstance(last_news(text), SearchFinding)
