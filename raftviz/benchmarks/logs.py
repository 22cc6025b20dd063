"""Measure how fast a large log is read if few of its lines are about Raft."""

import gzip
import json
import random
import statistics
import tempfile
import time
from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from typing import IO

from raftviz.benchmarks.workload import Figures, seconds
from raftviz.extras_loader.logs import log_opening

LINES = 1_000_000
_REPEATS = 3
_BETWEEN_ELECTIONS = 10_000
"""The number of other lines between two elections."""

_OTHERS = r"""
"caller":"mvcc/index.go:214","msg":"compact tree index","revision":{0}
"caller":"mvcc/kvstore_compaction.go:66","msg":"finished scheduled compaction","compact-revision":{0},"took":"{1}ms","hash":{0}
"caller":"etcdserver/util.go:170","msg":"apply request took too long","took":"{1}ms","request":"key:\"/registry/pods/default/web-{0:x}\" limit:500 "
"caller":"traceutil/trace.go:171","msg":"trace[{0}] range","detail":"{{range_begin:/registry/leases/kube-system/scheduler; range_end:; response_count:1; response_revision:{0}; }}","duration":"{1}ms"
""".strip().splitlines()

_FORMS: dict[str, Callable[[str, str], str]] = {
    "plain": lambda line, _: line,
    "docker": lambda line, now: json.dumps({"log": f"{line}\n", "stream": "stderr", "time": now}),
    "gzip": lambda line, _: line,
}


def _open(path: Path, mode: str) -> IO[str]:
    if path.stem == "gzip":
        return gzip.open(path, f"{mode}t", compresslevel=1, encoding="utf-8")  # type: ignore[return-value]
    return path.open(mode, encoding="utf-8")


def _write(path: Path, count: int) -> None:
    """Write the log of an etcd server."""
    numbers, start = random.Random(1), datetime(2026, 3, 4, tzinfo=UTC)
    with _open(path, "w") as file:
        for at in range(count):
            now = f"{start + timedelta(milliseconds=20 * at):%Y-%m-%dT%H:%M:%S.%f}Z"
            term, step = divmod(at, _BETWEEN_ELECTIONS)
            if step < 2:
                role = "leader" if step else "candidate"
                text = f'"logger":"raft","msg":"a1a1a1a1a1a1a1a1 became {role} at term {term + 2}"'
            else:
                text = numbers.choice(_OTHERS).format(
                    numbers.getrandbits(30), numbers.getrandbits(9)
                )
            print(_FORMS[path.stem](f'{{"level":"info","ts":"{now}",{text}}}', now), file=file)


def _search_lines(path: Path) -> None:
    with _open(path, "r") as file:
        for line in file:
            if "became" in line:
                continue


def _report(path: Path) -> None:
    for _ in log_opening([str(path)]).working():
        pass


def measure(count: int = LINES, repeats: int = _REPEATS) -> Figures:
    """Measure the processor time from a file to its report. The baseline searches each line for a word."""
    figures: Figures = {"lines": count}
    with tempfile.TemporaryDirectory() as folder:
        for form in _FORMS:
            path = Path(folder) / f"{form}.log"
            _write(path, count)
            rounds = [
                [
                    seconds(partial(task, path), time.process_time)
                    for task in (_report, _search_lines)
                ]
                for _ in range(repeats)
            ]
            report_s, baseline_s = map(statistics.median, zip(*rounds, strict=True))
            figures[form] = {
                "megabytes": path.stat().st_size / 1e6,
                "processor_s": report_s,
                "ratio": report_s / max(baseline_s, 1e-6),
            }
            path.unlink()
    return figures


def lines(figures: Figures) -> Iterator[str]:
    """Return the results as lines of text."""
    for form in _FORMS:
        yield (
            "logs: {lines:,} lines ({form}, {megabytes:.0f} MB) in {processor_s:.2f} seconds of CPU time, "
            "{ratio:.1f} times as long as searching each line for a word"
        ).format(lines=figures["lines"], form=form, **figures[form])
