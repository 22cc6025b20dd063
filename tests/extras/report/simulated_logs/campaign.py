"""Create reports about simulated logs, and judge them."""

import random
import tempfile
import traceback
from collections import Counter
from pathlib import Path

import attrs

from raftviz.extras.report.log_files import LogOpening
from raftviz.files.scenario_files import UnreadableError
from tests.extras.report.simulated_logs.coverage import count_findings
from tests.extras.report.simulated_logs.damage import clean_logs, damaged_logs
from tests.extras.report.simulated_logs.oracle import Falsehood, Oracle
from tests.extras.report.simulated_logs.random_run import RandomRun

DAMAGED_PER_RUN = 5


@attrs.frozen
class Trial:
    """The report about one set of files."""

    name: str
    """The seed of the run and the number of the damage, such as “17.3”. Number 0 is the clean logs."""
    logs: object
    report: dict | None
    """The JSON data, or None if raftviz refused the files."""
    falsehoods: list
    counts: Counter

    @property
    def is_clean(self):
        return self.name.endswith(".0")


class _ReportOnly(LogOpening):
    """Opens logs without a session for the window, which would take a third of the time."""

    def _create_session(self, account, *, is_shown):
        return ()


def report_about(logs):
    """Return the JSON data of the report about these logs, or None if raftviz refuses them."""
    with tempfile.TemporaryDirectory() as folder:
        opening = _ReportOnly([str(path) for path in logs.save(Path(folder))])
        try:
            for _ in opening.working():
                pass
        except UnreadableError:
            return None
        return opening.report.as_json()


def logs_of(run, seed, number):
    chance = random.Random(f"{seed}.{number}")
    return (damaged_logs if number else clean_logs)(run, chance)


def trials(seed, numbers=range(DAMAGED_PER_RUN + 1)):
    """Simulate a run, and yield the trials with its clean logs and with several damaged ones."""
    run = RandomRun(seed)
    for number in numbers:
        logs = logs_of(run, seed, number)
        oracle = Oracle(run, logs)
        try:
            data = report_about(logs)
        except Exception as error:  # noqa: BLE001 - the campaign lists all failures at its end
            where = traceback.extract_tb(error.__traceback__)[-1]
            failure = Falsehood(
                f"{type(error).__name__} in {where.name}", traceback.format_exc(limit=-3)
            )
            yield Trial(f"{seed}.{number}", logs, None, [failure], Counter(reports=1))
            continue
        counts = count_findings(run, logs, oracle, data or {"elections": []})
        counts.update(reports=1, refused=data is None)
        yield Trial(f"{seed}.{number}", logs, data, oracle.falsehoods(data) if data else [], counts)
