"""Tests that no command destroys a file: every command that writes, with every kind of existing file."""

import errno
import io
import os
import stat
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import attrs
import click
import pytest
from PIL import Image, ImageDraw
from PIL.PngImagePlugin import PngInfo

from raftviz.cli import lab, search
from raftviz.cli.command_list import SECTIONS
from raftviz.cli.commands import main
from raftviz.extras.check.report import CheckVerdict, Report
from raftviz.files.session_file import as_saved
from raftviz.resources import asset_path
from raftviz.system import atomic_write
from raftviz.teaching.homework import grading
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.write_raft.exercises import VIOLATES
from raftviz.teaching.write_raft.rule_search import RuleResult
from raftviz.tools.search.results import SearchFinding
from tests.cli.command_line import raftviz
from tests.cli.sample_inputs import LOG, PATTERN, SCENARIO
from tests.extras.check.findings import finding_in
from tests.teaching.exams.stored_exam import STORED
from tests.teaching.homework.graded_class import PLAN, hand_in, submission
from tests.teaching.homework.sample_assignments import QUESTION, as_page

pytestmark = pytest.mark.usefixtures("qapp")
links = pytest.mark.not_in_wine("Wine has no symbolic links")
pipes = pytest.mark.posix("needs named pipes or devices")
LESSON = "---\ntitle: My lesson\n---\n# A step\n\nA text.\n"
RECORDING = asset_path("traces", "two-leaders.jsonl").read_text(encoding="utf-8")
SITUATION = "vote-for-equal-log"

WRITERS = {
    "out.txt": "run a.raft --trace out.txt",
    "out.jsonl": "trace a.raft out.jsonl",
    "out.shiviz": "trace a.raft out.shiviz",
    "page.html": "export a.raft page.html",
    "out.gif": "export a.raft out.gif --to 3 --size 640x480",
    "out.svg": "export a.raft out.svg",
    "picture.pdf": "export a.raft picture.pdf",
    "picture.png": "export a.raft picture.png",
    "homework.html": "export quiz.plan.md homework.html",
    "out.png": "screenshot out.png --session a.raft --size 640x480",
    "handout.html": "lessons handout a.md handout.html",
    "out.pdf": "lessons handout a.md out.pdf",
    "answers.html": "lessons handout a.md answers.html --answers",
    "answers.pdf": "lessons handout a.md answers.pdf --answers",
    "out.raft": "search --variant no_log_check --jobs 1 --out out.raft",
    "verdict.raft": "verdict --variant half_of_votes_wins --save verdict.raft",
    "logs.raft": "analyze 1,2|1|1,3 --save logs.raft",
    "grades.csv": "lessons grades week.plan.md class --csv grades.csv",
    "moodle.csv": "lessons grades week.plan.md class --for moodle --csv moodle.csv",
    "saved/a-01-opening.png": "lessons check a.md --pictures saved --step 1",
    f"saved/{SITUATION}.jsonl": "check class --save saved",
    "saved/rule.jsonl": "lab check a.py --save saved",
    "data/applications/raftviz.desktop": "desktop install",
}
"""For each command that can replace its own output: the file that it writes, and the command."""
if sys.platform != "linux":
    del WRITERS["data/applications/raftviz.desktop"]

EXAM = "lessons exam exam.pdf --topics elections --questions 1 --groups 1"
CREATORS = {
    "new.md": "lessons new new.md",
    "new.py": "lab new new.py",
    **dict.fromkeys(["exam.raftviz-exam", "exam.pdf", "exam-key.pdf"], EXAM),
}
"""The same for commands whose output is a user's work."""
ALL = WRITERS | CREATORS

WITHOUT_OUTPUT = {
    *("actions", "bench", "campaign", "experiment failover", "experiment sweep", "futures"),
    *("desktop remove", "lessons list", "lessons play", "lessons report", "report", "variants"),
    "experiment outcomes",  # Its CSV goes to standard output.
    "open",  # Without a screen, it picks a free name for its screenshot.
    *SECTIONS["For running a real cluster"],  # They create a cluster only in an empty folder.
}

SAME_KINDS = [
    {"out.jsonl", "saved/rule.jsonl", f"saved/{SITUATION}.jsonl"},
    {"out.png", "picture.png", "saved/a-01-opening.png"},
    {"out.raft", "verdict.raft", "logs.raft"},
]


def image(form: str) -> bytes:
    data = io.BytesIO()
    Image.new("RGB", (8, 8)).save(data, form)
    return data.getvalue()


OWN_WORK = {
    ".pdf": image("PDF"),
    ".png": image("PNG"),
    ".gif": image("GIF"),
    ".svg": b'<?xml version="1.0"?>\n<svg xmlns="http://www.w3.org/2000/svg">\n<title>raftviz</title>\n</svg>',
    ".html": b'<!DOCTYPE html><html><head><meta charset="utf-8"><title>Mine</title><style>body { font: serif }',
    ".txt": b"My notes\n",
    ".csv": b"ID number,Full name,Midterm\r\n17,Ada,3\r\n",
    ".jsonl": RECORDING.encode(),
    ".shiviz": b"(?<host>\\S*) (?<clock>{.*})\n",
    ".raft": as_saved(SCENARIO).encode(),
    ".md": LESSON.encode(),
    ".py": b"def may_vote(): ...\n",
    ".raftviz-exam": STORED.read_bytes(),
    ".desktop": b"[Desktop Entry]\nName=raftviz\nExec=my-script\n",
}
"""For each format, a file that a user made in the window or with another program."""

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
    for name in ("class", "saved", "data/applications"):
        Path(name).mkdir(parents=True)
    texts = {"a.raft": SCENARIO, "a.md": LESSON, "a.py": "", "p.toml": PATTERN}
    texts |= {"week.plan.md": PLAN, "quiz.plan.md": as_page(QUESTION)}
    for name, text in (texts | {f"n{n}.log": LOG.format(f"a{n}") for n in (1, 2, 3)}).items():
        Path(name).write_text(text, encoding="utf-8")
    hand_in(Path("class"), submission())
    finding = SearchFinding(found=True, variant="no_log_check", session=SCENARIO)
    monkeypatch.setattr(search, "run_until_stopped", lambda *_, **__: finding)
    result = RuleResult("rule", VIOLATES, "election_safety", session=RECORDING)
    monkeypatch.setattr(lab, "find_rules", lambda *_: [result])
    monkeypatch.setattr(lab, "check_rules", lambda *_, **__: [result])
    monkeypatch.setattr(grading, "grade_files", partial(grading.grade_files, jobs=0))
    monkeypatch.setattr("raftviz.extras.check.check.check", lambda *_, **__: check_report())


def check_report() -> Report:
    return Report(CheckVerdict.FAULTS, (finding_in(SITUATION),))


def files() -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()}


def write(out: str, *options: str) -> None:
    result = raftviz(*ALL[out].split(), *options)
    finds_fault = ALL[out].startswith(("lab check", "check", "verdict"))
    assert result.exit_code == (1 if finds_fault else 0), result.stderr


def assert_refused(command: str) -> str:
    """Assert that a command prints one error and changes no file. Return the error."""
    before = files()
    result = raftviz(*command.split())
    assert (result.exit_code, len(result.stderr.splitlines())) == (2, 1), result.stderr
    assert files() == before
    return result.stderr


def commands_in(group: click.Group, start: str = "") -> Iterator[tuple[str, click.Command]]:
    context = click.Context(group)
    for name in group.list_commands(context):
        command = group.get_command(context, name)
        if isinstance(command, click.Group):
            yield from commands_in(command, f"{start}{name} ")
        else:
            yield start + name, command


@pytest.mark.slow
def test_every_command_is_in_a_table_and_every_writer_has_force() -> None:
    lines = [*ALL.values(), "desktop install"]
    for name, command in commands_in(main):
        writes = any(f"{line} ".startswith(f"{name} ") for line in lines)
        assert writes != (name in WITHOUT_OUTPUT), f"add “{name}” to a table in this file"
        assert writes == any("--force" in option.opts for option in command.params), name


@pytest.mark.slow
@pytest.mark.parametrize("out", ALL)
def test_own_work_in_the_same_format_is_kept_and_the_error_names_force(out: str) -> None:
    Path(out).write_bytes(OWN_WORK[Path(out).suffix])
    error = assert_refused(ALL[out])
    assert Path(out).name in error
    assert "--force" in error


@pytest.mark.long
@pytest.mark.parametrize("out", ALL)
def test_force_replaces_own_work(out: str) -> None:
    Path(out).write_bytes(own := OWN_WORK[Path(out).suffix] + b"\n")
    write(out, "--force")
    assert Path(out).read_bytes() != own


@pytest.mark.long
@pytest.mark.parametrize("out", CREATORS)
def test_new_work_does_not_replace_earlier_work(out: str) -> None:
    write(out)
    assert_refused(ALL[out])


@pytest.mark.long
@pytest.mark.parametrize(
    ("out", "old", "new"),
    [
        ("out.raft", b"\nend", b"\n# my note\nend"),
        ("handout.html", b"A text.", b"My text."),
        ("answers.html", b"A text.", b"My text."),
        ("page.html", b"<title>", b"<title>My "),
        ("page.html", b" -->\n", b" -->\n<p>My note</p>\n"),
        ("out.svg", b"</svg>", b"<text>My note</text></svg>"),
        ("homework.html", b"</body>", b"<p>Due on Friday</p></body>"),
        ("out.txt", b"from event 0\n", b"from event 0\nMy note\n"),
        ("out.jsonl", b'"kind":"branch",', b'"kind":"branch","note":"Mine",'),
        ("out.shiviz", b"=== 1: ", b"=== 1: My "),
        ("out.gif", b"NETSCAPE2.0\3\1\0", b"NETSCAPE2.0\3\1\1"),
        ("picture.pdf", b"/MediaBox [0 0", b"/MediaBox [9 9"),
        ("grades.csv", b"\r\n", b",My note\r\n"),
        ("grades.csv", b",6,", b",7,"),
        ("moodle.csv", b",6\r\n", b",7\r\n"),
        ("out.pdf", b"%%EOF\n", b"%%EOF\n9 0 obj\n<< /Type /Annot >>\nendobj\n%%EOF\n"),
    ],
)
def test_an_edited_export_is_kept(out: str, old: bytes, new: bytes) -> None:
    write(out)
    Path(out).write_bytes(Path(out).read_bytes().replace(old, new))
    assert_refused(ALL[out])


@pytest.mark.long
@pytest.mark.parametrize("out", ["picture.png", "out.gif"])
def test_an_annotated_picture_is_kept_even_if_it_still_has_its_comments(out: str) -> None:
    write(out)
    with Image.open(out) as picture:
        picture.load()
        comments = PngInfo()
        for key, text in getattr(picture, "text", {}).items():
            comments.add_text(key, text)
        ImageDraw.Draw(picture).line((0, 0, 99, 99), "red")
        picture.save(out, pnginfo=comments)
    assert_refused(ALL[out])


@pytest.mark.long
@pytest.mark.parametrize("out", ["handout.html", "out.pdf", "answers.html", "answers.pdf"])
def test_the_message_says_whether_a_handout_has_the_answers(out: str) -> None:
    assert ("with answers" in raftviz(*ALL[out].split()).stdout) == ("--answers" in ALL[out])


@pytest.mark.slow
@pytest.mark.parametrize("form", ["spreadsheet", "moodle", "canvas"])
def test_a_late_hand_in_is_added_to_the_table(form: str) -> None:
    Path("roster.csv").write_text("Name,ID number\nAda,1\nMo,18\n")
    options = "--roster", "roster.csv", "--for", form
    write("grades.csv", *options)
    before = Path("grades.csv").read_bytes()
    hand_in(Path("class"), submission(name="Mo", student_id="18"))
    write("grades.csv", *options)
    assert Path("grades.csv").read_bytes() != before


@pytest.mark.slow
def test_the_refusal_of_a_key_says_what_the_file_is_for() -> None:
    Path("exam-key.pdf").write_text("mine")
    assert "key would be saved there, so choose a different name for exam.pdf" in assert_refused(
        EXAM
    )


@pytest.mark.slow
def test_the_refusal_of_a_saved_exam_names_the_file_to_rename() -> None:
    Path("ex.raftviz-exam").write_bytes(STORED.read_bytes())
    error = assert_refused("lessons exam ex.pdf --from ex.raftviz-exam --replace 1")
    assert error.endswith("choose a different name for ex.pdf.\n")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "reason"), [("bad.md", "it has errors"), ("quiz.plan.md", "it isn't a lesson")]
)
def test_a_file_without_pictures_gets_its_reason(name: str, reason: str) -> None:
    Path("bad.md").write_text("---\n")
    result = raftviz("lessons", "check", name, "--pictures", "saved", "--step", "1")
    assert f"no pictures were saved for {name} because {reason}" in result.stderr


@pytest.mark.slow
def test_an_exported_run_is_kept_once_the_window_has_saved_it() -> None:
    write("out.raft")
    Path("out.raft").write_text(as_saved(Path("out.raft").read_text("utf-8")), "utf-8")
    assert_refused(ALL["out.raft"])


@pytest.mark.long
def test_the_page_of_another_assignment_is_kept() -> None:
    write("homework.html")
    other = attrs.evolve(read_plan(Path("quiz.plan.md").read_bytes()), head="", id="other")
    Path("other.plan.md").write_text(other.text, "utf-8")
    assert "this assignment" in assert_refused("export other.plan.md homework.html")


@pytest.mark.long
def test_an_export_keeps_the_sheets_of_an_exam() -> None:
    write("exam.pdf")
    assert_refused("export a.raft exam.pdf")


@pytest.mark.parametrize("command", ["run a.raft --trace a.raft", "lab new read-only.py"])
def test_force_replaces_no_input_and_no_read_only_file(command: str) -> None:
    Path("read-only.py").touch(0o444)
    assert "--force" not in assert_refused(f"{command} --force")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("out", "work"),
    [
        ("saved/rule.jsonl", "raftviz.cli.lab.check_rules"),
        (f"saved/{SITUATION}.jsonl", "raftviz.extras.check.check.check"),
        ("saved/a-01-opening.png", "raftviz.cli.lesson_pictures.saving_pictures"),
        ("exam-key.pdf", "raftviz.teaching.exams.exam.draw_exam"),
        ("grades.csv", "raftviz.teaching.homework.grading.grade_files"),
    ],
)
def test_a_refusal_comes_before_the_long_work(out: str, work: str, monkeypatch) -> None:
    monkeypatch.setattr(work, None)
    Path(out).write_text("mine")
    assert_refused(ALL[out])


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux has menu entries")
def test_an_own_icon_is_kept_and_no_menu_entry_is_written() -> None:
    icon = Path("data/icons/hicolor/scalable/apps/raftviz.svg")
    icon.parent.mkdir(parents=True)
    icon.write_bytes(OWN_WORK[".svg"])
    assert_refused("desktop install")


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
    data = Path(out).read_bytes()
    same = next((kind for kind in SAME_KINDS if out in kind), {out})
    for other in sorted(ALL.keys() - same):
        Path(other).write_bytes(data)
        assert_refused(ALL[other])
        Path(other).unlink()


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


@pytest.mark.long
def test_the_screenshot_without_a_screen_gets_a_free_name() -> None:
    Path("raftviz.png").write_bytes(OWN_WORK[".png"])
    for _ in range(2):
        assert raftviz("open", "a.raft").exit_code == 0
    assert Path("raftviz.png").read_bytes() == OWN_WORK[".png"]
    assert {path.name for path in Path().glob("*.png")} == {"raftviz.png", "raftviz-2.png"}
