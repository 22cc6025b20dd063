"""Logs in folders, archives and pipes give the same report as plain files, or an error that names the cause."""

import bz2
import gc
import gzip
import io
import json
import lzma
import os
import random
import tarfile
import tempfile
import tracemalloc
import zipfile
from contextlib import suppress
from pathlib import Path

import pytest
from click.testing import CliRunner

import raftviz
from raftviz.cli.commands import main
from raftviz.extras.report import log_choice
from raftviz.extras.report.patterns.log_pattern import shipped_patterns
from raftviz.extras.report.reading import log_source, source_search
from raftviz.extras.report.reading.file_notes import file_note
from raftviz.extras.report.reading.log_source import LogSource
from raftviz.extras.report.reading.source_names import LogOrigin, set_stems
from raftviz.extras.report.reading.source_search import SourceSearch
from raftviz.files.scenario_files import UnreadableError
from raftviz.live.folder import create_or_open
from raftviz.live.settings import live_settings
from raftviz.system import archives as log_archives
from raftviz.system import input_copy, packed_files
from raftviz.system.input_errors import ScriptError
from raftviz.system.platforms import IS_WINDOWS
from tests.extras.report.sample_logs import IDS, etcd_lines, opened

LOGS = {f"{name}.log": etcd_lines(name).encode() for name in IDS}
LEADERS = [(2, "n1"), (3, "n2")]
BINARY = random.Random(1).randbytes(3_000)


def zipped(files, method=zipfile.ZIP_DEFLATED):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w", method) as archive:
        for name, content in files.items():
            archive.writestr(zipfile.ZipInfo(name), content, method)
    return data.getvalue()


def tarred(files):
    """Return a tar archive. A text instead of bytes is the target of a link."""
    data = io.BytesIO()
    with tarfile.open(fileobj=data, mode="w") as archive:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            if isinstance(content, str):
                entry.type, entry.linkname = tarfile.SYMTYPE, content
                archive.addfile(entry)
            else:
                entry.size = len(content)
                archive.addfile(entry, io.BytesIO(content))
    return data.getvalue()


def gzipped(data):
    return gzip.compress(data, mtime=0)


def write(folder, files):
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content)
    return [folder / name for name in files]


def leaders_in(told):
    return [(election["term"], election["leader"]) for election in told["elections"]]


def fault(*paths):
    with pytest.raises(UnreadableError) as error:
        opened(*paths)
    return str(error.value)


def texts_in(*paths):
    search = SourceSearch([str(path) for path in paths])
    for _ in search.working():
        pass
    texts = {}
    for source in search.places:
        with source.open() as file:
            texts[source.name] = file.read()
    return texts


ARCHIVES = {
    "zip": zipped(LOGS),
    "tar": tarred(LOGS),
    "tar.gz": gzipped(tarred(LOGS)),
    "tar.bz2": bz2.compress(tarred(LOGS)),
    "tar.xz": lzma.compress(tarred(LOGS), preset=0),
    "zip.gz": gzipped(zipped(LOGS)),
    "members.gz": zipped({f"{name}.gz": gzipped(text) for name, text in LOGS.items()}),
    "nested": zipped({f"{name}.tgz": gzipped(tarred({name: text})) for name, text in LOGS.items()}),
    "macos": zipped(LOGS | {"__MACOSX/._n1.log": b"x", "core": BINARY, "a/": b""}),
    "utf-16": tarred({name: text.decode().encode("utf-16") for name, text in LOGS.items()}),
}


@pytest.mark.parametrize("kind", ARCHIVES)
def test_an_archive_gives_the_texts_of_its_logs(tmp_path, kind):
    assert list(texts_in(*write(tmp_path, {"logs": ARCHIVES[kind]})).values()) == [*LOGS.values()]


def test_a_folder_gives_the_report_of_its_logs(tmp_path):
    clean = opened(*write(tmp_path, LOGS)).report.as_json()
    others = {
        "a/db": BINARY,
        "a/empty.log": b"",
        "n1.log.1": b"compacted\n",
        ".git/x": LOGS["n1.log"],
    }
    write(tmp_path, others)
    if not IS_WINDOWS:  # its pipes are never in a folder
        os.mkfifo(tmp_path / "pipe")
    opening = opened(tmp_path)
    assert opening.report.as_json() | {"notes": []} == clean | {"notes": []}
    text = "\n".join(opening.report.as_text())
    assert all(name in text for name in ("a/db", "a/empty.log", "n1.log.1"))


def test_a_recording_in_a_folder_is_not_read_as_a_log(tmp_path):
    write(tmp_path, LOGS)
    for _ in range(2):
        result = CliRunner().invoke(main, ["trace", str(tmp_path), str(tmp_path / "run.jsonl")])
        assert result.exit_code == 0
    assert log_choice.OWN_FILE.format("run.jsonl") in result.stderr


def test_python_opens_an_archive(tmp_path):
    (path,) = write(tmp_path, {"logs.zip": ARCHIVES["zip"]})
    assert list(raftviz.open(path).servers) == list(IDS)


def test_links_that_leave_a_folder_are_not_followed(tmp_path):
    write(tmp_path, {"in/n1.log": b"one\n", "out/n2.log": b"two\n"})
    for name, target in {
        "file": "../out/n2.log",
        "folder": "../out",
        "same": "n1.log",
        "loop": "loop",
    }.items():
        (tmp_path / "in" / name).symlink_to(target)
    assert texts_in(tmp_path / "in") == {"n1.log": b"one\n"}


def test_an_archive_neither_reads_nor_writes_other_files(tmp_path):
    (other,) = write(tmp_path, {"other.log": b"other\n"})
    files = {"link": str(other), str(other): b"one\n", "../../other.log": b"two\n"}
    assert list(texts_in(*write(tmp_path, {"a.tar": tarred(files)})).values()) == [
        b"one\n",
        b"two\n",
    ]
    assert other.read_bytes() == b"other\n"


def test_unpacked_files_are_deleted(tmp_path, monkeypatch):
    (path,) = write(tmp_path, {"logs.zip": ARCHIVES["zip"]})
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    texts_in(path)
    gc.collect()
    assert list(tmp_path.iterdir()) == [path]


def test_logs_with_equal_names_get_different_names(tmp_path):
    paths = write(tmp_path, {"a/raft.log": b"a\n", "b/raft.log": b"b\n"})
    assert len(texts_in(*paths, paths[0])) == 2


@pytest.mark.parametrize(
    ("names", "stems"),
    [
        ("n1.log n1.log.2.gz n1.log-20260304 n1-2026-03-04T10-00-00.000.log n1.1.log", "n1 " * 5),
        ("a/logs/raft.log a/logs/raft.log.1 b/logs/raft.log", "a a b"),
        ("n1.zip/etcd.log n2.tar.gz/etcd.log", "n1 n2"),
        ("10.0.0.1.log 10.0.0.2.log n3.example.org.log", "10.0.0.1 10.0.0.2 n3"),
        ("server.1.log server.2.log", "server.1 server.2"),
        ("n1.log n2.log old/n1.log.1 old/n2.log.1", "n1 n2 n1 n2"),
        ("a/n1.log a/n2.log b/n1.log b/n2.log", "a/n1 a/n2 b/n1 b/n2"),
        ("a/etcd/0.log a/etcd/1.log b/etcd/0.log", "a a b"),
    ],
)
def test_the_names_of_files_and_folders_name_the_servers(names, stems):
    places = {
        LogSource(name, Path(name), "", 0): LogOrigin(name, name, ("logs", *name.split("/")))
        for name in names.split()
    }
    set_stems(places)
    assert [source.stem for source in places] == stems.split()


@pytest.mark.parametrize(
    "data", [LOGS["n1.log"], gzipped(LOGS["n1.log"]), ARCHIVES["zip"]], ids=len
)
def test_the_standard_input_is_read(data):
    result = CliRunner().invoke(main, ["report", "--json", "-"], input=data)
    assert leaders_in(json.loads(result.stdout))[0] == LEADERS[0]


@pytest.mark.posix("opens a pipe by its path")
@pytest.mark.parametrize("data", [LOGS["n1.log"], b"raft 1\ncluster 3\nrun 1ms\n"], ids=len)
def test_a_pipe_can_contain_a_log_or_a_scenario(data):
    reading, writing = os.pipe()
    os.write(writing, data)
    os.close(writing)
    result = CliRunner().invoke(main, ["run", f"/dev/fd/{reading}"])
    os.close(reading)
    assert result.exit_code == 0


@pytest.mark.slow
@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-be", "utf-32"])
def test_other_encodings_are_converted_piece_by_piece(tmp_path, encoding):
    text = "S1 é 😀 becomes leader\n" * 250_000
    (path,) = write(tmp_path, {"n1.log": text.encode(encoding)})
    wanted = io.BytesIO(text.encode())
    tracemalloc.start()
    with LogSource.of(path).open() as file:
        assert all(
            file.read(len(chunk)) == chunk for chunk in iter(lambda: wanted.read(9_999), b"")
        )
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    assert peak < len(text)


def test_a_stray_byte_does_not_stop_the_report(tmp_path):
    line = b"raft2024/05/01 10:00:01 INFO: a1 became leader at term 2\n"
    (path,) = write(tmp_path, {"n1.log": b"started by J\xf6rg\n" + line})
    result = CliRunner().invoke(main, ["report", str(path)])
    assert (result.exit_code, "a1" in result.stdout) == (0, True)


def test_no_break_spaces_count_as_spaces(tmp_path):
    paths = write(tmp_path, {name: text.replace(b" ", b"\xc2\xa0") for name, text in LOGS.items()})
    assert leaders_in(opened(*paths).report.as_json()) == LEADERS


def test_zeros_before_a_rotated_log_are_skipped(tmp_path):
    assert texts_in(*write(tmp_path, {"a": bytes(500_000) + b"one\n"})) == {"a": b"one\n"}


def test_a_cut_file_is_read_up_to_its_last_whole_line(tmp_path):
    data = gzip.compress(
        LOGS["n2.log"] + LOGS["n2.log"].splitlines()[-1].replace(b"term 3", b"term 45"), 0
    )
    (path,) = write(tmp_path, {"n2.log.gz": data[: data.index(b"term 45") + len("term 4")]})
    assert texts_in(path) == {"n2.log.gz": LOGS["n2.log"]}
    assert opened(path).notes == [file_note(log_choice.CUT_FILE, "n2.log.gz")]


def test_a_cut_archive_gives_its_readable_logs(tmp_path):
    data = ARCHIVES["tar"]
    opening = opened(*write(tmp_path, {"a.tar": data[: data.index(b"n3.log") + 9]}))
    assert leaders_in(opening.report.as_json()) == LEADERS
    assert opening.notes == [file_note(log_choice.CUT_FILE, "a.tar")]


def test_a_damaged_log_among_others_is_skipped(tmp_path):
    damaged = gzip.compress(LOGS["n3.log"], 0).replace(b"term 1", b"term 7")
    opening = opened(*write(tmp_path, LOGS | {"n3.log": damaged}))
    assert leaders_in(opening.report.as_json()) == LEADERS
    assert "n3.log" in opening.notes[0]


def test_damage_near_the_end_is_not_taken_for_a_missing_end(tmp_path):
    data = gzipped(LOGS["n1.log"])
    for at in range(len(data) - 30, len(data) - 8):
        changed = data[:at] + bytes([data[at] ^ 0x55]) + data[at + 1 :]
        with suppress(ScriptError):
            assert texts_in(*write(tmp_path, {"a": changed})) in ({}, {"a": LOGS["n1.log"]})


@pytest.mark.parametrize("kind", ["zip", "tar.gz", "tar.bz2", "tar.xz", "nested"])
def test_damage_never_gives_a_wrong_line(tmp_path, kind):
    data, chance = ARCHIVES[kind], random.Random(1)
    for _ in range(15):
        at = chance.randrange(len(data))
        changed = data[:at] + chance.choice([b"", chance.randbytes(1) + data[at + 1 :]])
        with suppress(ScriptError):
            for text in texts_in(*write(tmp_path, {"a": changed})).values():
                assert b"etcd" not in text or any(log.startswith(text) for log in LOGS.values())


@pytest.mark.parametrize(
    ("data", "message"),
    [
        (b"\x28\xb5\x2f\xfd" + BINARY, log_source.OTHER_FORMAT.format("a", "Zstandard")),
        (b"LPKSHHRH" + BINARY, log_source.JOURNAL_FILE.format("a")),
        (gzipped(gzipped(gzipped(b"x"))), log_source.TOO_DEEP.format("a")),
        (zipped({"b": zipped({"c": zipped(LOGS)})}), log_source.TOO_DEEP.format("a/b/c")),
        (zipped({"b": b"x"}, zipfile.ZIP_BZIP2), log_archives.OTHER_METHOD.format("a/b")),
    ],
    ids=["zstd", "journal", "gzip", "zip", "method"],
)
def test_a_file_that_cannot_be_unpacked_gets_its_reason(tmp_path, data, message):
    assert fault(*write(tmp_path, {"a": data})) == message


@pytest.mark.parametrize(
    "pack",
    [
        bz2.compress,
        lambda text: zipped({"b": text}),
        lambda text: gzipped(tarred({"b": text})),
        lambda text: zipped({str(number): gzipped(text[:600_000]) for number in range(5)}),
    ],
)
def test_data_that_grows_too_much_is_refused(tmp_path, monkeypatch, pack):
    monkeypatch.setattr(packed_files, "ANY_RATIO", 1_000_000)
    assert packed_files.TOO_DENSE.format("") in fault(
        *write(tmp_path, {"a": pack(b"x" * 2_000_000)})
    )


@pytest.mark.parametrize("files", [LOGS, {"a": ARCHIVES["zip"]}, {"a": ARCHIVES["tar"]}])
def test_too_many_files_are_refused(tmp_path, monkeypatch, files):
    monkeypatch.setattr(source_search, "MAX_FILES", 2)
    write(tmp_path, files)
    assert fault(tmp_path) == source_search.TOO_MANY.format(tmp_path)


def test_too_large_files_are_refused(tmp_path, monkeypatch):
    monkeypatch.setattr(source_search, "MAX_BYTES", 1_000)
    write(tmp_path, LOGS)
    assert fault(tmp_path) == packed_files.TOO_LARGE.format(tmp_path, 1_000)


def test_an_endless_pipe_is_refused(monkeypatch):
    monkeypatch.setattr(input_copy, "MAX_COPY", 1_000)
    result = CliRunner().invoke(main, ["report", "-"], input=LOGS["n1.log"])
    assert result.exit_code == 2
    assert "1,000" in result.stderr


def test_logs_of_different_programs_are_refused(tmp_path):
    other = b'2026-05-06T07:08:09.000Z [INFO]  raft: entering leader state: leader="Node at 10.0.0.1:8300 [Leader]"\n'
    write(tmp_path, LOGS | {"vault.log": other})
    assert fault(tmp_path) == log_choice.OTHER_PROGRAMS.format(
        "vault.log", "hashicorp/raft", "n1.log", "etcd"
    )


def test_an_unknown_log_gets_the_known_programs_and_the_option(tmp_path):
    message = fault(*write(tmp_path, {"web.log": b"GET / 200\n"}))
    assert all(pattern.title in message for pattern in shipped_patterns())
    assert "--pattern" in message


def test_the_folder_of_a_real_cluster_gets_its_hint(tmp_path):
    create_or_open(tmp_path, live_settings(1))
    assert "status --dir" in fault(tmp_path)
