"""Rules that cannot be used lead to a sentence and a line, and unusual but correct rules survive."""

from textwrap import dedent

import pytest

from raftviz.teaching.write_raft import own_rule
from raftviz.tools.search.results import SearchFinding
from raftviz.tools.search.search_process import SearchFailed
from tests.teaching.write_raft.trials import try_rule

UNUSABLE = {
    "raises an exception": ("def may_vote(v, c):\n    return [][0]", 2, "IndexError"),
    "misspells an attribute": ("def last_log(log):\n    return log.last_indx, 1", 2, "last_index"),
    "fails in another function": ("def f(v):\n    return v.x\ndef may_vote(v, c):\n    return f(v)", 2, "x"),
    "calls an unwritten rule": (
        "def quorum(v, c):\n    raise NotImplementedError\ndef replicated_index(l, c):\n    return quorum(1, c)",
        2, "quorum",
    ),
    "calls itself": ("def may_vote(v, c):\n    return may_vote(v, c)", 2, ""),
    "raises an exception without a text": (
        "class E(Exception):\n    def __str__(self): return 1\ndef may_vote(v, c):\n    raise E", 4, "E",
    ),
    "exits": ("import sys\ndef may_vote(v, c):\n    sys.exit()", 3, ""),
    "fails when the file is loaded": ("x = 1\nx.y\ndef may_vote(v, c): return True", 2, "y"),
    "imports a missing module": ("import missing\ndef may_vote(v, c): return True", 1, "missing"),
    "is deleted": ("x = 1\ndef may_vote(v, c): return True\ndel may_vote", 2, "may_vote"),
    "is a class": ("x = 1\nclass may_vote: pass", 2, "may_vote"),
    "is a number": ("x = 1\nmay_vote = 3", 2, "may_vote"),
    "is asynchronous": ("x = 1\nasync def may_vote(v, c): return True", 2, "async"),
    "yields": ("x = 1\ndef may_vote(v, c): yield True", 2, "yield"),
    "has too few parameters": ("x = 1\ndef may_vote(v): return True", 2, "candidate_id"),
    "has a wrong lambda": ("x = 1\nmay_vote = lambda v, c: v.x", 2, "x"),
    "returns nothing": ("x = 1\ndef may_vote(v, c): v == c", 2, "return"),
    "returns a number as truth": ("x = 1\ndef may_vote(v, c): return v or c", 2, "returned 1"),
    "returns truth as a number": ("x = 1\ndef vote_in_term(v, c, n): return True", 2, "True"),
    "returns a fraction": ("x = 1\ndef vote_in_term(v, c, n): return v / 1", 2, "3.0"),
    "returns a list": ("x = 1\ndef merge_entries(log, entries): return [*log]", 2, "Log"),
    "returns an impossible log": (
        "x = 1\ndef merge_entries(log, entries): return Log([Entry(1, '1')])", 2, "merge_entries",
    ),
    "is random": ("import random\ndef may_vote(v, c): return random.random() < 0.5", 2, ""),
    "counts its calls": ("n = []\ndef may_vote(v, c): n.append(1); return len(n) % 2 > 0", 2, ""),
    "remembers calls in a parameter": (
        "x = 1\ndef may_vote(v, c, n=[]): n.append(1); return len(n) % 2 > 0", 2, "",
    ),
    "changes a dictionary": ("x = 1\ndef replicated_index(l, c): l.match_index[1] = 9; return 0", 2, ""),
    "changes a server": ("x = 1\ndef must_persist(b, a): b.log = a.log; return True", 2, ""),
    "cannot be cached": (
        "from functools import cache\n@cache\ndef must_persist(b, a): return True", 3, "unhashable",
    ),
    "changes its mind later": (
        "n = []\ndef may_vote(v, c): n.append(1); return len(n) < 900 and v in (0, c)", 2, "",
    ),
    "is wrong only for an example": ("x = 1\ndef may_vote(v, c): return v == 0", 2, "may_vote(voted_for=2, candidate_id=2)"),
}  # fmt: skip
"""Files with the expected line of the mistake and a part of the message."""


@pytest.mark.long
@pytest.mark.parametrize("case", UNUSABLE)
def test_an_unusable_rule_is_reported_with_its_line(case: str) -> None:
    text, line, part = UNUSABLE[case]
    verdict = try_rule(text, runs=120)
    assert isinstance(verdict, SearchFailed), verdict
    assert verdict.line == line
    assert part in verdict.sentence
    assert "\n" not in verdict.sentence


def test_a_slow_rule_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(own_rule, "_SLOW_AFTER_S", 0.02)
    call_s = 2 * own_rule._SLOW_MS / 1_000
    text = f"import time\ndef may_vote(v, c): time.sleep({call_s}); return v in (0, c)"
    verdict = try_rule(text)
    assert isinstance(verdict, SearchFailed)
    assert verdict.line == 2


CORRECT = {
    "lambda": "may_vote = lambda v, c: v in (0, c)",
    "variable with a type": "from typing import Any\nmay_vote: Any = lambda v, c: v in (0, c)",
    "default value": "def may_vote(voted_for, candidate_id=0): return voted_for in (0, candidate_id)",
    "any number of parameters": "def may_vote(*numbers): return numbers[0] in (0, numbers[1])",
    "decorator": """
        from functools import cache
        @cache
        def may_vote(v, c): return v in (0, c)
        """,
    "helper function": """
        def is_free(v): return v == 0
        def may_vote(v, c): return is_free(v) or v == c
        """,
    "another rule": """
        def quorum(v, c): return 2 * len(v) > len(c.voters)
        def replicated_index(l, c):
            return max(i for i in l.match_index.values()
                       if quorum([s for s in l.match_index if l.match_index[s] >= i], c))
        """,
    "defined twice": "def may_vote(v, c): return 1\ndef may_vote(v, c): return v in (0, c)",
    "future import": """
        from __future__ import annotations
        def may_vote(v: Unknown, c: Unknown) -> Unknown: return v in (0, c)
        """,
    "truthy value": "def may_vote(v, c): return not v or v == c and c",
    "None for no": "def may_vote(v, c):\n    if v in (0, c): return True",
    "False for 0": "def vote_in_term(v, c, n): return n == c and v",
    "list for a tuple": """
        def indexes_after_success_reply(m, n, last, p, count):
            return [max(m, p + count), max(m, p + count) + 1]
        """,
    "followers from next_index": """
        def replicated_index(l, c):
            (me,) = {*c.voters} - {*l.next_index}
            return sorted(l.match_index[s] for s in (me, *l.next_index))[(len(c.voters) - 1) // 2]
        """,
    "whole entries compared": """
        def merge_entries(log, entries):
            new = [entry for entry in entries if entry not in log]
            return log.truncate_from(new[0].index).append(new) if new else log
        """,
    "entries of the leader's own term trusted": """
        def commit_index_from(r, log, commit):
            known = max([r.last_new_index, *(e.index for e in log if e.term == r.term)])
            return max(commit, min(r.leader_commit, known))
        """,
    "code for the command line": """
        def may_vote(v, c): return v in (0, c)
        if __name__ == "__main__": raise SystemExit
        """,
}


@pytest.mark.long
@pytest.mark.parametrize("case", CORRECT)
def test_an_unusual_but_correct_rule_violates_no_property(case: str) -> None:
    verdict = try_rule(dedent(CORRECT[case]))
    assert isinstance(verdict, SearchFinding), verdict
    assert not verdict.found
