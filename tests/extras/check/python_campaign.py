"""Check ``python_raft.py`` with each of its switches, and compare the reports with what the switch does."""

# ruff: noqa: T201 - a command

import argparse
import subprocess
import sys
import time
from contextlib import ExitStack

from raftviz.extras.check.check import check
from raftviz.extras.check.program import Trouble
from raftviz.extras.check.report import CheckVerdict, Severity
from raftviz.system.platforms.python_command import python_command
from tests.extras.check import python_raft

CORRECT = (
    "", "--no-op", "--one-way", "--other-names", "--first-index 0",
    "--no-op --one-way --other-names --first-index 0",
    "--misbehave grandchild", "--misbehave state-file",
)  # fmt: skip
TROUBLES = {
    "crash": Trouble.CRASH,
    "hang": Trouble.HANG,
    "no-flush": Trouble.HANG,
    "flood": Trouble.FLOOD,
    "long-line": Trouble.FLOOD,
    "other-text": Trouble.OTHER_TEXT,
    "service": Trouble.NOT_UNDERSTOOD,
    "only-elects": Trouble.UNFINISHED,
}


def is_expected(switches, report):
    """Return whether a report says what the switches do, and accuses a correct program of nothing."""
    name = switches.rpartition(" ")[2]
    faults = [finding for finding in report.findings if finding.severity is not Severity.NOTE]
    if name in python_raft.BUGS:
        return python_raft.BUGS[name] in [finding.rule for finding in report.findings]
    if name in TROUBLES:
        return TROUBLES[name] in [problem.trouble for problem in report.problems] and not faults
    if name == "crash-at-gap":
        return any("IndexError" in fault.sentence for fault in faults)
    return report.verdict is CheckVerdict.CLEAN and not report.findings


def try_switches(switches, timeout):
    """Print the result of one check, and return whether it was expected."""
    begun_s = time.monotonic()
    report = check(python_command(python_raft.__file__, "--timeout", timeout, *switches.split()))
    is_right = is_expected(switches, report)
    print(
        f"{'ok' if is_right else 'WRONG':5} {switches or '(no switch)'}: {report.verdict}, "
        f"{len(report.passed)} passed, {time.monotonic() - begun_s:.0f} s"
    )
    for finding in report.findings:
        print(f"      {finding.severity} {finding.rule} ({finding.situation}): {finding.sentence}")
    for problem in report.problems:
        print(f"      {problem.trouble}: {problem.sentence}")
    sys.stdout.flush()
    return is_right


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("words", nargs="*", help="try only the switches that contain such a word")
    parser.add_argument("--load", type=int, default=0, help="the number of busy processes")
    parser.add_argument("--timeout", default="0.3", help="the shortest election timeout in seconds")
    options = parser.parse_args()
    cases = [
        *CORRECT,
        *(f"--bug {name}" for name in python_raft.BUGS),
        *(f"--misbehave {name}" for name in (*TROUBLES, "crash-at-gap")),
    ]
    chosen = [case for case in cases if any(word in case for word in options.words or [""])]
    with ExitStack() as stack:
        for _ in range(options.load):
            busy = stack.enter_context(subprocess.Popen(python_command("-c", "while True: pass")))
            stack.callback(busy.kill)
        results = [try_switches(case, options.timeout) for case in chosen]
    print(f"{sum(results)} of {len(results)} reports are as expected.")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
