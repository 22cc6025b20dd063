"""The forms in which programs and people save logs."""

import bz2
import gzip
import lzma
from functools import partial
from pathlib import Path

import pytest

from raftviz.extras.report.patterns.log_pattern import shipped_patterns
from raftviz.extras.report.reading.log_file import read_log
from raftviz.extras.report.reading.log_source import LogSource
from raftviz.extras.report.times.log_times import read_time
from tests.extras.report.sample_logs import etcd_lines, report, write_etcd_logs
from tests.work_counter import work_of


def elections(*paths: Path) -> list[tuple[int, str | None]]:
    return [
        (election["term"], election["leader"]) for election in report(*paths).as_json()["elections"]
    ]


def write(folder: Path, name: str, text: str) -> Path:
    path = folder / name
    path.write_text(text, encoding="utf-8")
    return path


PREFIXES = {
    "docker compose logs": "{name}-1  | ",
    "docker compose logs --timestamps": "{name}-1  | 2026-05-06T07:08:00.000000001Z ",
    "kubectl logs --prefix": "[pod/{name}/etcd] ",
    "journalctl": "May 06 07:08:00 {name} etcd[812]: ",
    "journalctl -o short-iso": "2026-05-06T07:08:00+0000 {name} etcd[812]: ",
    "syslog": "<30>May  6 07:08:00 {name} etcd[812]: ",
    "syslog, RFC 5424": "<30>1 2026-05-06T07:08:00.000000Z {name} etcd 812 - - ",
}


@pytest.mark.parametrize("prefix", PREFIXES.values(), ids=PREFIXES)
def test_prefixes_of_other_programs_are_removed(tmp_path: Path, prefix: str) -> None:
    lines = []
    for name in ("n1", "n2", "n3"):
        start = prefix.format(name=name)
        lines += [f"{start}{line}\n" for line in etcd_lines(name).splitlines()]
    assert elections(write(tmp_path, "all.log", "".join(lines))) == [(2, "n1"), (3, "n2")]


@pytest.mark.parametrize("module", [gzip, bz2, lzma])
def test_compressed_logs_are_read(tmp_path: Path, module) -> None:
    for path in write_etcd_logs(tmp_path):
        path.write_bytes(module.compress(path.read_bytes()))
    assert elections(*sorted(tmp_path.iterdir())) == [(2, "n1"), (3, "n2")]


def test_rotated_logs_belong_to_one_server(tmp_path: Path) -> None:
    paths = write_etcd_logs(tmp_path)
    lines = paths[0].read_text().splitlines(keepends=True)
    older = write(tmp_path, "n1.log.1", "".join(lines[:6]))
    paths[0].write_text("".join(lines[6:]))
    assert report(older, *paths).as_json()["servers"] == ["n1", "n2", "n3"]


def test_a_line_that_is_cut_off_is_ignored(tmp_path: Path) -> None:
    paths = write_etcd_logs(tmp_path)
    paths[0].write_text(paths[0].read_text()[40:-40])
    assert elections(*paths) == [(2, None), (3, "n2")]


def test_zero_bytes_between_lines_are_ignored(tmp_path: Path) -> None:
    paths = write_etcd_logs(tmp_path)
    paths[0].write_bytes(paths[0].read_bytes().replace(b"\n", b"\n\0\0", 2))
    assert elections(*paths) == [(2, "n1"), (3, "n2")]


def test_windows_line_ends_make_no_difference(tmp_path: Path) -> None:
    for path in write_etcd_logs(tmp_path):
        path.write_bytes(path.read_bytes().replace(b"\n", b"\r\n"))
    assert elections(*sorted(tmp_path.iterdir())) == [(2, "n1"), (3, "n2")]


HCLOG = """\
{0}.000Z [INFO]  agent.server.raft: entering follower state: follower="Node at 10.0.0.1:8300 [Follower]" leader=
{0}.100Z [WARN]  agent.server.raft: heartbeat timeout reached, starting election: last-leader=10.0.0.2:8300
{0}.101Z [INFO]  agent.server.raft: entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=7
{0}.150Z [DEBUG] agent.server.raft: vote granted: from=b term=7 tally=2
{0}.151Z [INFO]  agent.server.raft: entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"
""".format("2026-05-06T07:08:01")

HCLOG_JSON = """\
{"@level":"info","@message":"entering candidate state","@module":"agent.server.raft","@timestamp":"2026-05-06T07:08:01.101Z","node":{},"term":7}
{"@level":"info","@message":"entering candidate state: node=\\"Node at 10.0.0.1:8300 [Candidate]\\" term=7","@module":"raft","@timestamp":"2026-05-06T07:08:01.101Z"}
{"@level":"info","@message":"entering leader state","@module":"agent.server.raft","@timestamp":"2026-05-06T07:08:01.151Z","leader":"Node at 10.0.0.1:8300 [Leader]"}
"""

OTHERS = {
    "hclog": HCLOG,
    "hclog, JSON": HCLOG_JSON,
    "etcd, old text": "2020-01-02 03:04:05.000001 I | raft: a1 became candidate at term 7\n"
    "2020-01-02 03:04:05.000002 I | raft: a1 became leader at term 7\n",
    "openraft": "2024-05-06T07:08:10.1Z DEBUG core: report metrics: Metrics{id:1, Candidate, term:7, vote:<T7-N1:->, "
    "last_log:3, last_applied:T1-N2.3, leader:None}\n"
    "2024-05-06T07:08:10.2Z DEBUG core: report metrics: Metrics{id:1, Leader, term:7, vote:<T7-N1:Q>, "
    "last_log:3, last_applied:T1-N2.3, leader:1}\n",
    "trace of etcd-io/raft": "".join(
        f'{{"ts":1700000000.{at},"event":{{"name":"X","nid":"1","state":{{"term":7,"vote":"1","commit":2}},'
        f'"role":"State{role}","log":2,"conf":[["1","2"],[]]}}}}\n'
        for at, role in enumerate(("Candidate", "Leader"), 1)
    ),
    "lab": "002114 TIMR S1 ELT expired, becoming candidate T:7\n002122 LEAD S1 Achieved majority for T7, converting to leader\n",
    "ShiViz": 'a {"a":1}\na timed out, candidate in term 7\na {"a":2}\na is now leader in term 7\n',
}


@pytest.mark.parametrize("text", OTHERS.values(), ids=OTHERS)
def test_the_logs_of_other_programs_show_elections(tmp_path: Path, text: str) -> None:
    (election,) = report(write(tmp_path, "n1.log", text)).as_json()["elections"]
    assert (election["term"], bool(election["leader"])) == (7, True)


def log_with_a_long_word(folder: Path, length: int) -> Path:
    return write(folder, "x.log", f"{'x' * length}{{}}\n{OTHERS['etcd, old text']} {{}}\n")


def test_a_long_line_without_spaces_is_skipped(tmp_path: Path) -> None:
    assert elections(log_with_a_long_word(tmp_path, 60_000)) == [(7, "a1")]


@pytest.mark.slow
def test_the_work_grows_linearly_with_the_length_of_a_word(tmp_path: Path) -> None:
    short, medium, long = (
        work_of(partial(elections, log_with_a_long_word(tmp_path, length)))
        for length in (200, 400, 600)
    )
    assert long - medium <= 1.2 * (medium - short)


@pytest.mark.slow
def test_a_log_without_recognized_lines_is_read_in_small_steps(tmp_path: Path) -> None:
    path = write(tmp_path, "x.log", "GET / 200\n" * 10_000)
    (etcd,) = (pattern for pattern in shipped_patterns() if pattern.name == "etcd")
    assert sum(1 for _ in read_log(LogSource.of(path), etcd)) >= 5


def test_a_time_does_not_depend_on_the_times_that_were_read_before() -> None:
    times = [read_time(b"20260304T100001.250Z") for _ in range(2)]

    assert times == [read_time(b"2026-03-04T10:00:01.250Z")] * 2
