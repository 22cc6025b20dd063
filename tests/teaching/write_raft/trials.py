"""Try a rule in this process, without limits on time and memory."""

from raftviz.teaching.write_raft.own_rule import CallClock
from raftviz.teaching.write_raft.rule_file import find_rules
from raftviz.teaching.write_raft.rule_search import RuleRequest, search_with_rule
from raftviz.tools.search.results import SearchFinding
from raftviz.tools.search.search_process import SearchFailed

FILE = "my_raft.py"


def try_rule(text: str, runs: int = 16) -> SearchFinding | SearchFailed:
    """Return the first verdict on the last rule of a file, before the run becomes shorter."""
    rule = find_rules(text, FILE)[-1]
    search = search_with_rule(RuleRequest(text, FILE, rule.name, rule.line, runs), CallClock())
    while True:
        try:
            progress = next(search)
        except StopIteration as end:
            verdict: SearchFinding | SearchFailed = end.value
            return verdict
        if progress.best is not None and progress.best.found:
            search.close()
            return progress.best
