"""Measure how long raftviz needs to find typical mistakes, from the start of the process.

``python -m tests.teaching.write_raft.measure_search`` tries each mistake ten times, with different random runs. It also tries
each correct solution in 1,000 runs. Use ``--only NAME`` to choose rules, mistakes or solutions.
"""

import argparse
import statistics
import time

from raftviz.teaching.write_raft.rule_search import RuleProcess, RuleRequest
from raftviz.tools.search.results import SearchFinding, SearchProgress
from raftviz.tools.search.search_process import SearchFailed
from tests.teaching.write_raft.correct_solutions import CORRECT_SOLUTIONS
from tests.teaching.write_raft.student_code import FILE, StudentCode
from tests.teaching.write_raft.typical_mistakes import TYPICAL_MISTAKES

LIMIT_S = 10.0
"""The time in which a mistake must be found in nine of ten tries."""

RUNS = 1_000
"""The number of runs that a correct solution must survive."""


def first_verdict(
    request: RuleRequest, limit_s: float
) -> tuple[SearchFinding | SearchFailed | None, float]:
    """Return the first report with a verdict, and the time until then in seconds."""
    began_s = time.monotonic()
    process = RuleProcess(request)
    try:
        while (taken_s := time.monotonic() - began_s) < limit_s:
            news = process.poll()
            verdict = news.best if isinstance(news, SearchProgress) else news
            if verdict is not None:
                return verdict, taken_s
            time.sleep(0.005)
    finally:
        process.stop()
    return None, limit_s


def measure_mistake(mistake: StudentCode, tries: int) -> str:
    """Return a line that says how often and how fast a mistake was found."""
    found, seconds = 0, []
    for seed in range(tries):
        request = RuleRequest(mistake.text, FILE, mistake.rule, seed=seed)
        verdict, taken_s = first_verdict(request, LIMIT_S)
        found += isinstance(verdict, SearchFailed) or (verdict is not None and verdict.found)
        seconds.append(taken_s)
    median, most = statistics.median(seconds), max(seconds)
    return f"found in {found} of {tries} tries, median {median:.1f} s, maximum {most:.1f} s"


def measure_solution(solution: StudentCode) -> str:
    """Return a line that says whether a correct solution survived."""
    request = RuleRequest(solution.text, FILE, solution.rule, runs=RUNS, limit_s=600)
    verdict, taken_s = first_verdict(request, 2 * request.limit_s)
    if isinstance(verdict, SearchFinding) and not verdict.found:
        return f"survived {verdict.runs} runs in {taken_s:.0f} s"
    return f"CALLED WRONG: {verdict}"


def main() -> None:
    """Print a line for each mistake and each solution."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", nargs="*", metavar="NAME")
    parser.add_argument("--tries", type=int, default=10)
    options = parser.parse_args()
    for code in (*TYPICAL_MISTAKES, *CORRECT_SOLUTIONS):
        if options.only and not {code.rule, code.name} & {*options.only}:
            continue
        is_mistake = code in TYPICAL_MISTAKES
        result = measure_mistake(code, options.tries) if is_mistake else measure_solution(code)
        print(f"{code.rule} · {code.name}: {result}", flush=True)  # noqa: T201 - the output of this command


if __name__ == "__main__":
    main()
