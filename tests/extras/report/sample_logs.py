"""Short logs of clusters with three servers, in the forms of several programs."""

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from functools import cache
from pathlib import Path

from raftviz.extras.report.cluster_log import ClusterLog, clusters_in
from raftviz.extras.report.log_files import LogOpening
from raftviz.extras.report.log_report import LogReport
from raftviz.extras.report.patterns.log_pattern import LogPattern, shipped_patterns
from raftviz.extras.report.reading.log_file import LogFile, read_log
from raftviz.extras.report.reading.log_source import LogSource

START = datetime(2026, 5, 6, 7, 8, 0, tzinfo=UTC)

IDS = {"n1": "a1b2c3d4e5f60001", "n2": "a1b2c3d4e5f60002", "n3": "a1b2c3d4e5f60003"}

ETCD = (
    # seconds, server, text; the names of servers become their ids
    *((0.0, name, "became follower at term 1") for name in IDS),
    (1.0, "n1", "is starting a new election at term 1"),
    (1.0, "n1", "became candidate at term 2"),
    (1.0, "n1", "received MsgVoteResp from n1 at term 2"),
    (1.0, "n1", "[logterm: 1, index: 3] sent MsgVote request to n2 at term 2"),
    (1.002, "n2", "[logterm: 1, index: 3, vote: 0] cast MsgVote for n1 [logterm: 1, index: 3] at term 2"),
    (1.004, "n1", "received MsgVoteResp from n2 at term 2"),
    (1.005, "n1", "became leader at term 2"),
    (5.0, "n2", "is starting a new election at term 2"),
    (5.0, "n2", "became candidate at term 3"),
    (5.003, "n3", "[logterm: 2, index: 4, vote: 0] cast MsgVote for n2 [logterm: 2, index: 4] at term 3"),
    (5.006, "n2", "received MsgVoteResp from n3 at term 3"),
    (5.007, "n2", "became leader at term 3"),
)  # fmt: skip
"""n1 leads from term 2 on, and n2 from term 3 on."""


def etcd_lines(
    name: str, shift_s: float = 0, lines: Iterable[tuple[float, str, str]] = ETCD
) -> str:
    """Return the log of one server, whose clock is ahead by ``shift_s``."""
    told = [_etcd_line(shift_s, "embed/etcd.go:1", f'starting an etcd server","name":"{name}')]
    told.append(
        _etcd_line(
            shift_s,
            "etcdserver/raft.go:1",
            f'starting local member","local-member-id":"{IDS[name]}","cluster-id":"c0ffee',
        )
    )
    told.append(
        _etcd_line(
            shift_s,
            "etcdserver/server.go:1",
            f'published local member","local-member-id":"{IDS[name]}","local-member-attributes":"{{Name:{name} X}}',
        )
    )
    for seconds, server, text in lines:
        if server == name:
            for other_server, number in IDS.items():
                text = text.replace(other_server, number)  # noqa: PLW2901
            told.append(_etcd_line(seconds + shift_s, "raft/raft.go:1", f"{IDS[name]} {text}"))
    return "".join(told)


def _etcd_line(seconds: float, caller: str, text: str) -> str:
    time = (START + timedelta(seconds=seconds)).isoformat(timespec="milliseconds")
    return f'{{"level":"info","ts":"{time.replace("+00:00", "Z")}","caller":"{caller}","msg":"{text}"}}\n'


def write_etcd_logs(folder: Path, **shifts_s: float) -> list[Path]:
    """Write the logs of all servers to ``folder``."""
    paths = []
    for name in IDS:
        paths.append(folder / f"{name}.log")
        paths[-1].write_text(etcd_lines(name, shifts_s.get(name, 0)))
    return paths


def report(*paths: Path) -> LogReport:
    """Read logs, and return the report about them."""
    return opened(*paths).report


def opened(*paths: Path) -> LogOpening:
    """Open logs as a session."""
    opening = LogOpening([str(path) for path in paths])
    for _ in opening.working():
        pass
    return opening


def read_text(folder: Path, text: str, pattern: LogPattern | str) -> LogFile:
    """Read a text as a log, with a pattern or with the shipped pattern of this name."""
    (folder / "x.log").write_bytes(text.encode())
    return read_file(folder / "x.log", pattern)


def read_file(path: Path, pattern: LogPattern | str) -> LogFile:
    *_, file = read_log(
        LogSource.of(path), _shipped()[pattern] if isinstance(pattern, str) else pattern
    )
    return file


@cache
def _shipped() -> dict[str, LogPattern]:
    return {pattern.name: pattern for pattern in shipped_patterns()}


def cluster_logs(folder: Path, **texts: str) -> list[ClusterLog]:
    """Write logs with these names, and return their clusters with corrected clocks."""
    files = []
    for name, text in texts.items():
        path = folder / f"{name}.log"
        path.write_text(text, encoding="utf-8")
        program = "hashicorp-raft" if "storage.raft" in text else "etcd"
        *_, file = read_log(LogSource.of(path), _patterns()["lab" if name == "lab" else program])
        files.append(file)
    logs = _result(clusters_in(files))
    for log in logs:
        _result(log.correct_clocks())
    return logs


@cache
def _patterns():
    return {pattern.name: pattern for pattern in shipped_patterns()}


def _result(steps):
    try:
        while True:
            next(steps)
    except StopIteration as end:
        return end.value
