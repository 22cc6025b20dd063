"""Writes log lines, and reads the account of a cluster from them."""

from raftviz.extras.report.account import ClusterAccount
from raftviz.extras.report.cluster_log import clusters_in
from raftviz.extras.report.reading.log_file import read_log
from raftviz.extras.report.reading.log_source import LogSource
from tests.extras.report.sample_logs import _patterns, _result


def account_of(folder, program, *lines, file="one.log"):
    path = folder / file
    path.write_text("\n".join(lines) + "\n", encoding="utf-8")
    *_, file = read_log(LogSource.of(path), _patterns()[program])
    account = ClusterAccount(_result(clusters_in([file]))[-1])
    list(account.reading())
    return account


def at(seconds, text, source="raft"):
    return f"2026-01-06 10:{int(seconds // 60):02}:{seconds % 60:09.6f} I | {source}: {text}"
