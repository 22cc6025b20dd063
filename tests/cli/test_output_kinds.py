"""Tests that no command destroys a file: every command that writes, with every kind of existing file."""

import errno
import os
import stat
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from raftviz.cli import lab, search
from raftviz.resources import asset_path
from raftviz.system import atomic_write
from raftviz.teaching.write_raft.exercises import VIOLATES
from raftviz.teaching.write_raft.rule_search import RuleResult
from raftviz.tools.search.results import SearchFinding
from tests.cli.command_line import raftviz
from tests.cli.sample_inputs import LOG, PATTERN, SCENARIO

pytestmark = pytest.mark.usefixtures("qapp")
links = pytest.mark.not_in_wine("Wine has no symbolic links")
pipes = pytest.mark.posix("needs named pipes or devices")
LESSON = "---\ntitle: My lesson\n---\n# A step\n\nA text.\n"
RECORDING = asset_path("traces", "two-leaders.jsonl").read_text(encoding="utf-8")

WRITERS = {
    "out.txt": "run a.raft --trace out.txt",
    "out.jsonl": "trace a.raft out.jsonl",
    "out.shiviz": "trace a.raft out.shiviz",
    "page.html": "export a.raft page.html",
    "out.gif": "export a.raft out.gif --to 3 --size 640x480",
    "out.svg": "export a.raft out.svg",
    "out.png": "screenshot out.png --session a.raft --size 640x480",
    "handout.html": "lessons handout a.md handout.html",
    "out.pdf": "lessons handout a.md out.pdf",
    "out.raft": "search --variant no_log_check --jobs 1 --out out.raft",
    "saved/rule.jsonl": "lab check a.py --save saved",
    "data/applications/raftviz.desktop": "desktop install",
}
"""For each command that can replace its own output: the file that it writes, and the command."""
if sys.platform != "linux":
    del WRITERS["data/applications/raftviz.desktop"]

CREATORS = {"new.md": "lessons new new.md", "new.py": "lab new new.py"}
ALL = WRITERS | CREATORS

OTHER_KINDS = {
    "scenario": SCENARIO.encode(),
    "lesson": LESSON.encode(),
    "log": LOG.format("a1").encode(),
    "log in JSON": b'{"level":"info","ts":"2024-05-01T10:00:00Z","msg":"a1 became leader at term 2"}\n',
    "other JSON": b'{"name": "my project"}\n',
    "other page": b"<!DOCTYPE html><html><body>My home page</body></html>",
    "progress": b"SQLite format 3\0" + bytes(100),
    "archive": b"PK\3\4\0\0\0\0",
}


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Work in a folder with inputs. The slow searches return a result at once."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("raftviz.cli.desktop_entry._data_folder", lambda: Path("data"))
    monkeypatch.setattr("raftviz.cli.desktop_entry._UPDATES", ())
    for name in ("saved", "data/applications"):
        Path(name).mkdir(parents=True)
    texts = {"a.raft": SCENARIO, "a.md": LESSON, "a.py": "", "p.toml": PATTERN}
    for name, text in (texts | {f"n{n}.log": LOG.format(f"a{n}") for n in (1, 2, 3)}).items():
        Path(name).write_text(text, encoding="utf-8")
    finding = SearchFinding(found=True, variant="no_log_check", session=SCENARIO)
    monkeypatch.setattr(search, "run_until_stopped", lambda *_, **__: finding)
    result = RuleResult("rule", VIOLATES, "election_safety", session=RECORDING)
    monkeypatch.setattr(lab, "find_rules", lambda *_: [])
    monkeypatch.setattr(lab, "check_rules", lambda *_, **__: [result])


def files() -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()}


def write(out: str) -> None:
    result = raftviz(*ALL[out].split())
    assert result.exit_code == (1 if ALL[out].startswith("lab check") else 0), result.stderr


def assert_refused(command: str) -> None:
    """Assert that a command prints one error, and changes no file."""
    before = files()
    result = raftviz(*command.split())
    assert (result.exit_code, len(result.stderr.splitlines())) == (2, 1), result.stderr
    assert files() == before


@pytest.mark.long
@pytest.mark.parametrize("out", ALL)
@pytest.mark.parametrize("kind", OTHER_KINDS)
def test_a_file_of_another_kind_is_kept(out: str, kind: str) -> None:
    Path(out).write_bytes(OTHER_KINDS[kind])
    assert_refused(ALL[out])


@pytest.mark.long
@pytest.mark.parametrize("out", WRITERS)
def test_only_commands_of_the_same_kind_replace_an_output(out: str) -> None:
    write(out)
    first = Path(out).stat().st_ino
    write(out)
    assert Path(out).stat().st_ino != first
    for other in ALL:
        if other != out and not (other.endswith(".jsonl") and out.endswith(".jsonl")):
            Path(other).write_bytes(Path(out).read_bytes())
            if (other, out) != ("out.txt", "out.shiviz") and not (
                other == "out.txt" and out.endswith((".desktop", ".svg"))
            ):  # these are plain texts
                assert_refused(ALL[other])


@pytest.mark.parametrize("out", ALL)
def test_a_read_only_file_is_kept(out: str) -> None:
    Path(out).touch(0o444)
    assert_refused(ALL[out])


@pytest.mark.parametrize("out", ALL)
def test_a_folder_is_kept(out: str) -> None:
    Path(out).mkdir()
    assert raftviz(*ALL[out].split()).exit_code == 2
    assert Path(out).is_dir()


@pytest.mark.long
@pytest.mark.parametrize("out", ALL)
def test_a_full_disk_changes_no_file(out: str, monkeypatch: pytest.MonkeyPatch) -> None:
    def full(_: int) -> None:
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    if out in WRITERS:
        write(out)
    monkeypatch.setattr(atomic_write, "sync_file", full)
    assert_refused(ALL[out])


@pytest.mark.long
@links
@pytest.mark.parametrize("out", WRITERS)
def test_a_symbolic_link_and_the_permissions_of_its_file_are_kept(out: str) -> None:
    target = Path("target").absolute()
    target.touch(0o600)
    Path(out).symlink_to(target)
    write(out)
    assert Path(out).is_symlink()
    assert target.read_bytes()
    assert stat.S_IMODE(target.stat().st_mode) == 0o600


@pytest.mark.slow
@pipes
@pytest.mark.parametrize("out", ALL)
def test_a_named_pipe_receives_the_data(out: str) -> None:
    os.mkfifo(out)
    reader = os.open(out, os.O_RDONLY | os.O_NONBLOCK)
    os.set_blocking(reader, True)
    with os.fdopen(reader, "rb") as pipe, ThreadPoolExecutor() as pool:
        with Path(out).open("wb"):  # without a writer, the reader would end at once
            received = pool.submit(pipe.read)
            write(out)
        assert received.result()
    assert Path(out).is_fifo()


@pytest.mark.long
@pytest.mark.parametrize("link", [None, os.link, pytest.param(os.symlink, marks=links)])
@pytest.mark.parametrize(
    ("source", "command"),
    [
        ("out.jsonl", "trace out.jsonl {}"),
        ("page.html", "export page.html {}"),
        ("p.toml", "trace n1.log n2.log --pattern p.toml --format jsonl {}"),
        ("notes.txt", "run n1.log --pattern notes.txt --trace {}"),
        ("out.png", "screenshot {} --lesson picture.md"),
        ("out.png", "screenshot {} --session picture.md"),
        ("out.png", "screenshot {} --session a.plan.md"),
    ],
)
def test_an_input_is_kept_even_if_it_is_of_the_written_kind(source, command, link) -> None:
    Path("notes.txt").write_text(PATTERN)
    Path("picture.md").write_text(f"{LESSON}\n![A picture](out.png)\n")
    Path("a.plan.md").write_text("---\ntitle: A plan\n---\n- 5 min: [A](lesson:picture)\n")
    if source in WRITERS:
        write(source)
    if link:
        link(source, f"link-{source}")
    assert_refused(command.format(f"link-{source}" if link else source))


@pytest.mark.parametrize("last", ["", LOG.format("a3")])
@pytest.mark.parametrize("form", ["jsonl", "shiviz"])
def test_the_last_log_is_kept_if_the_output_is_forgotten(form: str, last: str) -> None:
    Path("n3.log").write_text(last)
    assert_refused(f"trace --format {form} n1.log n2.log n3.log")


def test_a_list_of_events_replaces_a_plain_text() -> None:
    Path("out.txt").write_text("an old result\n")
    write("out.txt")
    assert "old result" not in Path("out.txt").read_text(encoding="utf-8")


def test_a_search_does_not_start_if_its_result_cannot_be_saved(monkeypatch) -> None:
    monkeypatch.setattr(search, "run_until_stopped", None)
    assert_refused("search --variant no_log_check --jobs 1 --out missing/out.raft")


@pytest.mark.long
@pipes
def test_the_standard_output_receives_only_the_data_after_its_earlier_content() -> None:
    write("out.jsonl")
    Path("link").symlink_to("/dev/stdout")
    Path("all").write_bytes(b"earlier\n")
    command = [sys.executable, "-m", "raftviz", "trace", "a.raft", "--format", "jsonl", "link"]
    with Path("all").open("ab") as output:
        subprocess.run(command, stdout=output, stderr=subprocess.DEVNULL, check=True)
    assert Path("all").read_bytes() == b"earlier\n" + Path("out.jsonl").read_bytes()


def test_the_screenshot_without_a_screen_keeps_a_file_of_another_kind() -> None:
    Path("raftviz.png").write_text(SCENARIO)
    assert_refused("open raftviz.png")
