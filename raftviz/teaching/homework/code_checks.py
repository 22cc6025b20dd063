"""Try the rules that students have handed in, with the same check and limits as in *Write Raft*."""

import tempfile
from collections.abc import Generator, Iterable
from contextlib import closing
from typing import NamedTuple

from raftviz.teaching.write_raft.exercises import ERROR, NOT_WRITTEN
from raftviz.teaching.write_raft.rule_file import RuleFileError, find_rules
from raftviz.teaching.write_raft.rule_search import RuleRequest, RuleResult, result_of, trying_rules

_FILE_NAME = "homework.py"


class RuleCode(NamedTuple):
    """The name of a rule, a student's code that defines it, and whether it has to survive attacks."""

    rule: str
    text: str
    has_attacks: bool = False


def checking_code(
    codes: Iterable[RuleCode], jobs: int = 1
) -> Generator[tuple[RuleCode, RuleResult] | None, None, None]:
    """Yield each code with its result. While no check ends, regularly yield None.

    Each code runs in its own process and its own temporary folder. Closing the generator ends them.
    """
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folders:
        requests = []
        for code in codes:
            if line := _line_of(code):
                folder = tempfile.mkdtemp(dir=folders)
                requests.append(
                    RuleRequest(
                        code.text,
                        _FILE_NAME,
                        code.rule,
                        line,
                        folder=folder,
                        attacks=code.has_attacks,
                    )
                )
            else:
                yield code, RuleResult(code.rule, ERROR, message=NOT_WRITTEN)
        with closing(trying_rules(requests, jobs)) as trying:
            for ended in trying:
                if ended is None:
                    yield None
                    continue
                request, news = ended
                result = result_of(request.rule, request.line, news)
                yield RuleCode(request.rule, request.text, request.attacks), result


def _line_of(code: RuleCode) -> int:
    """Return the line in which the rule begins, or 0 if it is not written. This runs no code."""
    try:
        rules = find_rules(code.text, _FILE_NAME)
    except RuleFileError:
        return 0
    return next((rule.line for rule in rules if rule.name == code.rule and rule.is_written), 0)
