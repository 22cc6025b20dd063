"""Whatever other programs put around the lines of a log, it gives the observations of the clean log."""

import csv
import io
import json
import tracemalloc
from datetime import datetime, timedelta
from pathlib import Path

import pytest

from raftviz.extras.report.observations import Writer
from raftviz.extras.report.patterns.log_pattern import read_pattern
from raftviz.extras.report.reading import log_blocks, log_lines
from raftviz.extras.report.reading.file_notes import file_note
from raftviz.extras.report.reading.log_lines import CUT_LINES, HIDDEN_LINES, LONG_LINES
from raftviz.files.scenario_files import UnreadableError
from tests.extras.report.sample_logs import etcd_lines, opened, read_file, read_text

HCLOG = """\
2026-05-06T07:08:01.100Z [WARN]  raft: heartbeat timeout reached, starting election: last-leader-addr=10.0.0.2:8300
2026-05-06T07:08:01.101Z [INFO]  raft: entering candidate state: node="Node at 10.0.0.1:8300 [Candidate]" term=7
2026-05-06T07:08:01.151Z [INFO]  raft: entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"
"""

CLEAN = {"etcd": etcd_lines("n1"), "hashicorp-raft": HCLOG}

TIME = "2026-05-06T07:08:09.123456789Z"
JOURNAL = {"__CURSOR": "s=1f;i=2", "__REALTIME_TIMESTAMP": "1778051289123456", "_HOSTNAME": "h"}


def docker(line: str, end: str = "\n") -> str:
    return json.dumps({"log": line + end, "stream": "stderr", "time": TIME}, separators=(",", ":"))


def row(*cells: str) -> str:
    text = io.StringIO()
    csv.writer(text, quoting=csv.QUOTE_ALL).writerow(cells)
    return text.getvalue().rstrip()


def rewritten(line: str, **options) -> str:
    return json.dumps(json.loads(line), **options) if line.startswith("{") else line


def before(prefix: str):
    return lambda line: "\n".join(prefix + line for line in line.split("\n"))


WRAPPERS = {
    "docker": docker,
    "docker, split": lambda line: f"{docker(line[:30], '')}\n{docker(line[30:])}",
    "CRI": before(f"{TIME} stderr F "),
    "CRI, split": lambda line: f"{TIME} stderr P {line[:30]}\n{TIME} stderr F {line[30:]}",
    "compose": before("n1-1  | "),
    "compose -t": before(f"n1-1  | {TIME} "),
    "kubectl --timestamps": before(f"{TIME} "),
    "kubectl --prefix --timestamps": before(f"[pod/n1/etcd] {TIME} "),
    "stern": before("\x1b[32metcd-0\x1b[0m \x1b[36metcd\x1b[0m "),
    "stern -A -t": before(f"kube-system etcd-0 etcd {TIME} "),
    "name": before("srv-1 "),
    **{
        f"journal, {time}": before(f"{time} h etcd[12]: ")
        for time in (
            *("May 06 07:08:09", "May 06 07:08:09.123456", "Mai 06 07:08:09", "мая 06 07:08:09"),
            *(
                " 5月 06 07:08:09",
                "févr. 06 07:08:09",
                "Xyz 06 07:08:09",
                "2026-05-06T09:08:09+0200",
            ),
            *(
                "2026-05-06T09:08:09.123456+02:00",
                "Wed 2026-05-06 09:08:09 CEST",
                "1778051289.123456",
            ),
            "[  812.123456]",
        )
    },
    "journal, with-unit": before("Wed 2026-05-06 07:08:09 UTC h etcd.service[12]: "),
    "journal, --no-hostname": before("May 06 07:08:09 etcd[12]: "),
    "journal, boots": lambda line: f"-- Boot 1f2e --\nMay 06 07:08:09 h etcd[12]: {line}",
    "journal, json": lambda line: json.dumps({**JOURNAL, "MESSAGE": line}),
    "journal, json-seq": lambda line: "\x1e" + json.dumps({**JOURNAL, "MESSAGE": line}),
    "diff": before("+"),
    "journal, json-pretty": lambda line: json.dumps(
        {"MESSAGE": line, **JOURNAL}, indent="\t", separators=(",", " : ")
    ),
    "journal, verbose": lambda line: (
        f"Wed 2026-05-06 07:08:09.123456 UTC [s=1f;i=2]\n    _PID=12\n    MESSAGE={line}\n    _HOSTNAME=h"
    ),
    "journal, export": lambda line: (
        "".join(f"{key}={value}\n" for key, value in JOURNAL.items()) + f"MESSAGE={line}\n_PID=12\n"
    ),
    "syslog": before("<30>May  6 07:08:09 h etcd: "),
    "grep": before("logs/n1.log:"),
    "grep -n": before("17:"),
    "grep -Hn": before("n1.log.1:17:"),
    "grep -C": before("n1.log-17-"),
    "grep --color": lambda line: line.replace("came", "\x1b[01;31m\x1b[Kcame\x1b[m\x1b[K"),
    "tail": lambda line: f"\n==> n1.log <==\n{line}",
    "jq -S": lambda line: rewritten(line, sort_keys=True),
    "jq": lambda line: rewritten(line, indent=2),
    "JSON in JSON in JSON": lambda line: json.dumps({"_source": {"message": docker(line)}}),
    "Kibana": lambda line: f'"@timestamp",message\n{row("May 6, 2026 @ 09:08:09.123", line)}',
    "Grafana": lambda line: f"labels,Time,Line\n{row('{}', '2026-05-06 07:08:09', line)}",
    "CSV with spaces": lambda line: f"Host, Message,\nn1, {row(line)},",
    "CSV without header": lambda line: row(TIME, "n1", line),
    "CRLF": lambda line: f"{line}\r",
    "terminal": lambda line: f"\x1b]0;title\x07\x1b[?25l\x1b(B\x1b[2K{line}\x1b[0m",
    "Markdown": lambda line: f"> ```\n> > {line}\n> ```",
    "indented": before("\t  "),
    "byte order mark": before("\ufeff"),
    "grep of docker": lambda line: f"n1-json.log:3:{docker(line)}",
    "quoted grep of a journal": before("> n1.log:May 06 07:08:09 h etcd[12]: "),
    "quoted jq": lambda line: before("> ")(rewritten(line, indent=2, sort_keys=True)),
}


def seen(folder: Path, text: str, pattern) -> list:
    file = read_text(folder, text, pattern)
    return [
        (observation.time_us, observation.is_timed, observation.section, observation.facts)
        for observation in file.observations
    ]


def wrapped(text: str, *wrappers) -> str:
    lines = text.splitlines()
    return "".join(f"{wrappers[at % len(wrappers)](line)}\n" for at, line in enumerate(lines))


@pytest.fixture
def small_blocks(monkeypatch) -> None:
    for module in (log_blocks, log_lines):
        monkeypatch.setattr(module, "BLOCK", 1_500)
    monkeypatch.setattr(log_lines, "_EDGE", 1)


@pytest.mark.slow
@pytest.mark.parametrize("wrapper", WRAPPERS.values(), ids=WRAPPERS)
def test_a_wrapper_makes_no_difference(tmp_path: Path, wrapper) -> None:
    for name, text in CLEAN.items():
        assert seen(tmp_path, wrapped(text, wrapper), name) == seen(tmp_path, text, name) != []


def test_each_line_can_have_another_wrapper(tmp_path: Path) -> None:
    text = "".join(
        HCLOG.replace("07:08:01", f"07:08:{second:02}") for second in range(len(WRAPPERS) // 3 + 1)
    )
    found = seen(tmp_path, wrapped(text, *WRAPPERS.values()), "hashicorp-raft")
    assert found == seen(tmp_path, text, "hashicorp-raft")


@pytest.mark.slow
@pytest.mark.usefixtures("small_blocks")
@pytest.mark.parametrize("name", [name for name in WRAPPERS if "08:09" not in name])
def test_the_search_in_blocks_finds_the_same_lines(tmp_path: Path, name: str) -> None:
    lines = CLEAN["etcd"].splitlines()
    text = "".join(f"{line}\n" + (line.split(',"caller')[0] + "}\n") * 9 for line in lines)
    assert seen(tmp_path, wrapped(text, WRAPPERS[name]), "etcd") == seen(
        tmp_path, CLEAN["etcd"], "etcd"
    )


@pytest.mark.usefixtures("small_blocks")
def test_a_large_log_keeps_its_line_numbers_and_its_last_time(tmp_path: Path) -> None:
    other = "2026-05-06T07:08:{:02}.000Z [INFO]  http: request\n"
    file = read_text(
        tmp_path, other.format(0) * 500 + HCLOG + other.format(9) * 500, "hashicorp-raft"
    )
    assert sorted(file.observations.numbers()) == [501, 502, 503]
    assert file.line_count == 1_003
    assert timedelta(microseconds=file.span_us[1] - file.span_us[0]).total_seconds() == 9


@pytest.mark.parametrize(
    ("name", "writer"),
    [
        ("compose -t", Writer(host="n1-1")),
        ("stern -A -t", Writer(host="etcd-0", program="etcd")),
        ("journal, verbose", Writer(host="h", pid="12")),
        ("tail", Writer(file="n1.log")),
        ("quoted grep of a journal", Writer("n1.log", "h", "etcd", "12")),
        ("kubectl --timestamps", Writer()),
    ],
)
def test_the_wrapper_names_the_writer(tmp_path: Path, name: str, writer: Writer) -> None:
    file = read_text(tmp_path, wrapped(HCLOG, WRAPPERS[name]), "hashicorp-raft")
    assert {observation.writer for observation in file.observations} == {writer}


@pytest.mark.parametrize(
    ("time", "expression", "line"),
    [
        (
            r"(?P<time>\d{4}\S+)",
            r"^(?P<server>\S+) .*leader",
            "n1 2026-05-06T07:08:01Z is the leader",
        ),
        (
            r'"at": (?P<time>\d+)',
            r'"node": "(?P<server>\w+)"',
            '{"at": 5, "node": "n1", "message": "up"}',
        ),
        (r"^(?P<time>[^,]+)", r",(?P<server>\w+),", '2026-05-06 07:08:01,n1,"leader"'),
        (r"(?P<time>\d\d:\S+)", r"^(?P<server>\w+) \|", "n1 | 07:08:01 leader"),
    ],
)
def test_a_pattern_can_describe_what_looks_like_a_wrapper(
    tmp_path: Path, time, expression, line
) -> None:
    pattern = read_pattern(f"time = '{time}'\n[[line]]\nexpression = '{expression}'", "own")
    assert [(row[1], row[3]) for row in seen(tmp_path, line, pattern)] == [(True, {"server": "n1"})]


def test_the_time_of_the_wrapper_is_used_if_the_line_has_none(tmp_path: Path) -> None:
    ((time_us, is_timed, *_),) = seen(tmp_path, docker("a1 became leader at term 2"), "etcd")
    assert is_timed
    assert time_us // 1_000 == int(datetime.fromisoformat(TIME).timestamp() * 1_000)


def test_a_log_for_shiviz_can_have_the_line_ends_of_windows(tmp_path: Path) -> None:
    (observation,) = read_text(
        tmp_path, 'S1 {"S1":1}\r\nbecomes leader in term 2\r\n', "shiviz"
    ).observations
    assert (observation.writer.name, observation.facts["term"]) == ("S1", "2")


def test_lines_that_journalctl_hides_are_named(tmp_path: Path) -> None:
    file = read_text(
        tmp_path, f"{HCLOG}May 06 07:08:09 h vault[1]: [99B blob data]\n", "hashicorp-raft"
    )
    assert file.notes == [file_note(HIDDEN_LINES, "x.log", line=4)]


def test_a_number_that_a_pager_has_cut_is_not_used(tmp_path: Path) -> None:
    file = read_text(tmp_path, "May 06 07:08:09 h etcd[1]: a1 became leader at term 1>\n", "etcd")
    assert (file.recognized, file.notes) == (0, [file_note(CUT_LINES, "x.log", line=1)])


def test_the_refusal_of_a_log_names_its_hidden_lines(tmp_path: Path) -> None:
    (tmp_path / "x.log").write_text("May 06 07:08:09 h vault[1]: [99B blob data]\n")
    with pytest.raises(UnreadableError) as error:
        opened(tmp_path / "x.log")
    assert HIDDEN_LINES.format(file="x.log", line=1) in str(error.value)


def test_all_lines_can_be_one_json_list(tmp_path: Path) -> None:
    text = json.dumps([{"line": line} for line in reversed(HCLOG.splitlines())])
    assert seen(tmp_path, text, "hashicorp-raft") == seen(tmp_path, HCLOG, "hashicorp-raft")


@pytest.mark.slow
def test_a_line_beyond_the_limit_is_skipped_with_little_memory(tmp_path: Path) -> None:
    text = f"{HCLOG}{'x' * 20 * log_blocks.LONGEST_LINE}\n{HCLOG.replace(':01.', ':02.')}"
    path = tmp_path / "x.log"
    read_text(tmp_path, text, "hashicorp-raft")
    tracemalloc.start()
    file = read_file(path, "hashicorp-raft")
    _, most = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert sorted(file.observations.numbers()) == [1, 2, 3, 5, 6, 7]
    assert file.notes == [file_note(LONG_LINES, "x.log", line=4)]
    assert most < 8 * log_blocks.LONGEST_LINE
